import type { Unit } from '../../units/index.ts';
import { compileSheet, readResult, type Sheet } from '../formula/compile.ts';
import type { Figure, ScopedDeclaration } from '../formula/figure.ts';

/** A value that comes from a price file or a decision instead of a formula. */
export interface FixedValue {
  readonly label: string;
  readonly unit: Unit;
  readonly value: number;
  readonly source: string;
  /** List the value among the plan's metrics even if no formula reads it. */
  readonly isListed?: boolean;
}

export type FixedValues = Readonly<Record<string, FixedValue>>;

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

/** Evaluates the formulas. A name that they do not declare is read from `lookups`, or else with `below`. */
export const evaluateWorksheet = (sheet: Sheet, lookups: FixedValues, below: Worksheet['read']): Worksheet =>
  prepareWorksheet(sheet, below)(lookups);

/** Like `evaluateWorksheet`, for several sets of lookups with the same names. The other names are read only once. */
export function prepareWorksheet(sheet: Sheet, below: Worksheet['read']): (lookups: FixedValues) => Worksheet {
  let given: readonly number[] | undefined;
  return (lookups) => {
    const known = given;
    given = sheet.inputs.map((id, at) => lookups[id]?.value ?? known?.[at] ?? below(id));
    const results = new Float64Array(sheet.figures.length);
    sheet.evaluate(given, results);
    return toWorksheet(sheet, lookups, (id) => readResult(sheet, results, id) ?? lookups[id]?.value ?? below(id));
  };
}

function toWorksheet(sheet: Sheet, lookups: FixedValues, read: Worksheet['read']): Worksheet {
  return {
    read,
    listFigures: () => [
      ...Object.entries(lookups)
        .filter(([id, { isListed }]) => isListed === true || sheet.inputPositions.has(id))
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
