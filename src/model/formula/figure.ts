import type { Unit } from '../../units/index.ts';

/** A metric, declared once for the evaluator, `explain`, budgets and the reference. */
export interface FigureDeclaration {
  readonly label: string;
  readonly unit: Unit;
  /** mathjs syntax over inputs, other metrics, the constants and the functions of `vocabulary.ts`. */
  readonly expression: string;
  /** One sentence: what the number means. */
  readonly note: string;
  readonly source: string;
  /** While this input is present, none of the metrics in the expression counts. */
  readonly statedBy?: string;
  /** A step towards other metrics. `explain` shows it, but its id is not public and can change in any release. */
  readonly isIntermediate?: true;
}

export const markIntermediate = (formula: FigureDeclaration): FigureDeclaration => ({
  ...formula,
  isIntermediate: true,
});

export type Declarations = Readonly<Record<string, FigureDeclaration>>;

/** Gives a group of formulas their source. One that has its own keeps it. */
export const cite = (
  source: string,
  formulas: Readonly<Record<string, Omit<FigureDeclaration, 'source'> & { readonly source?: string }>>,
): Declarations => Object.fromEntries(Object.entries(formulas).map(([id, formula]) => [id, { source, ...formula }]));

/** A formula that several tables share, with the id that each of its names stands for in one of them. */
export interface ScopedDeclaration extends FigureDeclaration {
  readonly scope?: (name: string) => string;
}

/** A metric with its value in the declared unit. */
export interface Figure extends FigureDeclaration {
  readonly id: string;
  readonly value: number;
  /** The inputs and metrics that the expression names, in order of appearance. */
  readonly reads: readonly string[];
  /** Present if the value is only a bound, because the metrics in `without` are unknown. */
  readonly bound?: Bound;
  readonly without?: readonly string[];
  /** It grows without limit, because a table is never cleaned. The value is that in one year, and a lower bound. */
  readonly grows?: true;
}

export type Bound = 'at-least' | 'at-most';
