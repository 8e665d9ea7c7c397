import type { FigureDeclaration } from '../formula/figure.ts';
import { allDeclarations, declarations } from '../evaluation/sheet.ts';

let known: ReadonlyMap<string, FigureDeclaration> | undefined;

/** Every figure that some plan can have, including those of one store only. Use it to resolve an id that a user typed. */
export function listKnownFigures(): ReadonlyMap<string, FigureDeclaration> {
  known ??= new Map([...allDeclarations(), ...declarations]);
  return known;
}
