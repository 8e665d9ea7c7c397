// Computes the metrics of a profile. As in a spreadsheet, a `Sheet` holds the compiled formulas in dependency order,
// and each of its `figures` is one metric.
import type { DesignContext } from '../designs/design.ts';
import { readResult, type SheetFigure } from '../formula/compile.ts';
import type { Lookup } from '../inputs/ids.ts';
import { type Profile, type Values, withValues } from '../inputs/profile.ts';
import { inputNumber, readInputs } from './input-values.ts';
import { sheetFor } from './sheet.ts';
import { Variation } from './variation.ts';

/** Returns the value of a metric or input: NaN if it does not apply, Infinity if it is unbounded. */
export type FigureReader = Lookup<number>;

/** The formulas evaluated for one profile. */
export interface Evaluation {
  /** The metrics of this profile, in dependency order. */
  readonly figures: readonly SheetFigure[];
  /** Their values, in the same order. */
  readonly results: Float64Array;
  readonly read: FigureReader;
  /**
   * Returns the results as a function of some inputs, one argument per path, in base units. A reader stays valid after
   * later calls. Passing `wanted` makes repeated calls much faster; any other id then reads as NaN.
   */
  readonly vary: (
    paths: readonly string[],
    wanted?: readonly string[],
  ) => (...values: readonly number[]) => FigureReader;
}

/** @param sheetOf Pass `selectedSheetFor` to include the provisioning and cost of the selected design. */
export function evaluateProfile(profile: Profile, sheetOf: typeof sheetFor = sheetFor): Evaluation {
  const sheet = sheetOf(profile);
  const inputs = readInputs(profile, sheet);
  const results = new Float64Array(sheet.figures.length);
  sheet.evaluate(inputs, results);
  return {
    figures: sheet.figures,
    results,
    read: (id) => readResult(sheet, results, id) ?? inputNumber(profile, id),
    vary: (paths, wanted) => {
      const variation = new Variation(profile, paths, sheetOf, { sheet, inputs, results });
      const evaluate = wanted === undefined ? () => variation.evaluate() : variation.evaluatorOf(wanted);
      return (...values) => {
        values.forEach((value, index) => variation.set(index, value));
        evaluate();
        return wanted === undefined ? snapshotAll(variation) : snapshot(variation, wanted);
      };
    },
  };
}

function snapshot(variation: Variation, ids: readonly string[]): FigureReader {
  const values = ids.map((id) => variation.read(id));
  return (id) => values[ids.indexOf(id)] ?? Number.NaN;
}

function snapshotAll(variation: Variation): FigureReader {
  const results = variation.numbers.slice();
  const changed = new Map(variation.changingInputs.map((name) => [name, variation.read(name)]));
  return (id) => readResult(variation.sheet, results, id) ?? changed.get(id) ?? variation.read(id);
}

/** Pairs a profile with its metrics, as designs and checks need it. `value` is undefined unless a metric is finite. */
export function contextOf(profile: Profile, read: FigureReader = evaluateProfile(profile).read): DesignContext {
  return { profile, value: (id) => finite(read(id)), assumed: [] };
}

/** Like `contextOf`, with some inputs replaced. The planner's earlier choices, such as the batch size, are kept. */
export const evaluateWith = (profile: Profile, values: Values): DesignContext => contextOf(withValues(profile, values));

const finite = (value: number): number | undefined => (Number.isFinite(value) ? value : undefined);
