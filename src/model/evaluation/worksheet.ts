import type { Unit } from '../../units/index.ts';
import { compileSheet, type Sheet } from '../formula/compile.ts';
import type { Figure, ScopedDeclaration } from '../formula/figure.ts';
import { evaluateLazily } from '../formula/on-demand.ts';

/** A value that comes from a price file or a decision instead of a formula. */
export interface FixedValue {
  readonly label: string;
  readonly unit: Unit;
  readonly value: number;
  readonly source: string;
  /** List the value among the plan's metrics even if no formula reads it. */
  readonly isListed?: boolean;
}

/** By id, how to look up each fixed value for a subject, such as a machine or a purchase. */
export type Lookups<Subject> = ReadonlyMap<string, (subject: Subject) => FixedValue>;

export const defineLookups = <Subject>(
  lookups: Readonly<Record<string, (subject: Subject) => FixedValue>>,
): Lookups<Subject> => new Map(Object.entries(lookups));

/**
 * The results of a small set of formulas (a `Sheet`) for one design. The formulas can also read the workload's metrics
 * and inputs.
 */
export interface Worksheet {
  /** Reads a metric of this worksheet, a fixed value, or a metric or input of the workload. NaN if unknown. */
  readonly read: (id: string) => number;
  /**
   * The metrics of this worksheet, including those with unknown values, and the fixed values that are read or listed.
   */
  readonly listFigures: () => readonly Figure[];
}

const compiled = new Map<string, Sheet>();

/** Compiles the declarations on first use. Any name that they do not declare is an input. */
export function compileOnce(key: string, declare: () => Readonly<Record<string, ScopedDeclaration>>): Sheet {
  const known = compiled.get(key);
  if (known !== undefined) return known;
  const sheet = compileSheet(new Map(Object.entries(declare())), () => true);
  compiled.set(key, sheet);
  return sheet;
}

/**
 * Evaluates each formula when it is first read, because the search for a machine reads only a few of them. A name that
 * the formulas do not declare comes from `lookups`, or else from `below`.
 */
export function evaluateWorksheet<Subject>(
  sheet: Sheet,
  lookups: Lookups<Subject>,
  subject: Subject,
  below: Worksheet['read'],
): Worksheet {
  const read = evaluateLazily(sheet, (id) => lookups.get(id)?.(subject).value ?? below(id));
  return {
    read,
    listFigures: () => [
      ...Array.from(lookups, ([id, lookUp]) => ({ id, ...lookUp(subject) }))
        .filter(({ id, isListed }) => isListed === true || sheet.inputPositions.has(id))
        .map(({ isListed: _, ...fixed }) => ({
          ...fixed,
          expression: String(fixed.value),
          note: 'A fixed value for this design and service.',
          reads: [],
        })),
      ...sheet.figures.map((figure) => ({ ...figure, value: read(figure.id) })),
    ],
  };
}
