import type { Unit } from '../../units/index.ts';

/** A metric, declared once for the evaluator, `explain`, budgets and the reference. */
export interface FigureDeclaration {
  readonly label: string;
  readonly unit: Unit;
  /** The formula in mathjs syntax. It can use inputs, other metrics, constants and the functions of `vocabulary.ts`. */
  readonly expression: string;
  /** One sentence: what the number means. */
  readonly note: string;
  /** Where the formula comes from, such as a manual or a measurement. */
  readonly source: string;
  /**
   * The name of an input that shows that the user stated this value. If that input has a value, `explain` omits the
   * metrics in the expression, because they do not affect the result.
   */
  readonly statedBy?: string;
  /** A step towards other metrics. `explain` shows it, but its id is not public and can change in any release. */
  readonly isIntermediate?: true;
  /** An intermediate that only names a part of a longer formula. Only `explain` and the reference show it. */
  readonly isStep?: true | undefined;
}

/** Declares a named part of a longer formula. It has no source of its own, and its label is its meaning. */
export const step = (label: string, unit: Unit, expression: string): FigureDeclaration => ({
  label,
  unit,
  expression,
  note: 'A step of a longer formula.',
  source: 'the formula that reads it',
  isIntermediate: true,
  isStep: true,
});

export const markIntermediate = (formula: FigureDeclaration): FigureDeclaration => ({
  ...formula,
  isIntermediate: true,
});

export type Declarations = Readonly<Record<string, FigureDeclaration>>;

/** Sets the `source` of every formula in a group that does not have its own. */
export const cite = (
  source: string,
  formulas: Readonly<Record<string, Omit<FigureDeclaration, 'source'> & { readonly source?: string }>>,
): Declarations => Object.fromEntries(Object.entries(formulas).map(([id, formula]) => [id, { source, ...formula }]));

/** A formula that several tables share. `scope` maps a generic name such as `table.rows` to one table's metric id. */
export interface ScopedDeclaration extends FigureDeclaration {
  readonly scope?: (name: string) => string;
}

/** A metric with its value in the declared unit. */
export interface Figure extends FigureDeclaration {
  readonly id: string;
  readonly value: number;
  /** The inputs and metrics that the expression names, in order of appearance. A step is followed by its own. */
  readonly reads: readonly string[];
  /** Present if the value is only a lower or upper bound, because the metrics in `without` are unknown. */
  readonly bound?: Bound;
  readonly without?: readonly string[];
  /**
   * The metric grows without limit, because a table is never cleaned up. `value` is a lower bound: that after one year.
   */
  readonly grows?: true;
}

export type Bound = 'at-least' | 'at-most';
