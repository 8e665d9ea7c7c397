import type { Unit } from '../../units/index.ts';
import { compileSheet, type Sheet } from '../formula/compile.ts';
import type { Figure, ScopedDeclaration } from '../formula/figure.ts';
import { isHeadlineId } from '../results/headline.ts';

/** A value that comes from a price file or a decision instead of a formula. */
export interface FixedValue {
  readonly label: string;
  readonly unit: Unit;
  readonly value: number;
  readonly source: string;
  /** It is a metric of the plan even if no formula reads it. */
  readonly isListed?: boolean;
}

export type FixedValues = Readonly<Record<string, FixedValue>>;

/** A small sheet evaluated for one design, on top of the metrics of the workload. */
export interface Worksheet {
  /** Reads its own metrics and everything below them; NaN if unknown. */
  readonly read: (id: string) => number;
  /** Its own metrics, including unknown ones. */
  readonly listFigures: () => readonly Figure[];
}

const compiled = new Map<string, Sheet>();

/** Compiles the declarations on first use. Any name that they do not declare is an input. */
export function compileOnce(key: string, declare: () => Readonly<Record<string, ScopedDeclaration>>): Sheet {
  const sheet = compiled.get(key) ?? compileSheet(new Map(Object.entries(declare())), () => true);
  compiled.set(key, sheet);
  return sheet;
}

export function evaluateWorksheet(sheet: Sheet, lookups: FixedValues, below: Worksheet['read']): Worksheet {
  const readInput = (id: string): number => lookups[id]?.value ?? below(id);
  const results = new Float64Array(sheet.figures.length);
  sheet.evaluate(sheet.inputs.map(readInput), results);
  const read = (id: string): number => {
    const position = sheet.positions.get(id);
    return position === undefined ? readInput(id) : (results[position] ?? Number.NaN);
  };
  return {
    read,
    listFigures: () => [
      ...Object.entries(lookups)
        .filter(([id, { isListed }]) => isListed === true || sheet.inputs.includes(id))
        .map(([id, { isListed: _, ...lookup }]) => ({
          ...lookup,
          id,
          expression: String(lookup.value),
          note: 'A fixed value for this design and service.',
          reads: [],
        })),
      ...sheet.figures.map((figure) => ({ ...figure, value: read(figure.id) })),
    ],
  };
}

/** Whether a metric describes whichever design is selected. */
export const isOfSelectedDesign = (id: string): boolean =>
  /^(?:provision|cost|price|billing)\./.test(id) || isHeadlineId(id);
