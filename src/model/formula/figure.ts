import type { Unit } from '../../units/index.ts';

/** A number of the plan, declared once: evaluated, explained, budgeted and documented from these five lines. */
export interface FigureDeclaration {
  /** The words of a table row. */
  readonly label: string;
  readonly unit: Unit;
  /** mathjs syntax over inputs, other figures, the constants and the functions of `vocabulary.ts`. */
  readonly expression: string;
  /** One sentence: what the number means. */
  readonly note: string;
  /** Where the formula comes from. */
  readonly source: string;
}

/** A figure with its value in the declared unit. */
export interface Figure extends FigureDeclaration {
  readonly id: string;
  readonly value: number;
  /** The inputs and figures that the expression names, in order of appearance. */
  readonly reads: readonly string[];
  /**
   * Set where a cause that can occur has no figure, so that the value is an end and not the whole: it would be higher
   * with that cause (`at-least`), or lower. `without` names the figures of those causes.
   */
  readonly bound?: Bound;
  readonly without?: readonly string[];
}

/** Which end of what is possible a value is. */
export type Bound = 'at-least' | 'at-most';
