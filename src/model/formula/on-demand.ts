// Evaluates only those formulas of a sheet that a caller reads.
import type { Evaluate, Sheet } from './compile.ts';

/** Returns a reader that computes each metric when it is first needed. `readGiven` supplies any other name. */
export function evaluateLazily(
  { formulas, inputs, positions }: Sheet,
  readGiven: (id: string) => number,
): (id: string) => number {
  const values = new Float64Array(formulas.length + inputs.length);
  const isKnown: boolean[] = Array<boolean>(values.length).fill(false);
  const fill = (slot: number): void => {
    const formula = slot < formulas.length ? formulas[slot] : undefined;
    isKnown[slot] = true;
    if (formula === undefined) {
      values[slot] = readGiven(inputs[slot - formulas.length] ?? '');
      return;
    }
    for (const read of formula.at) if (!isKnown[read]) fill(read);
    formula.compute(values, formula.at, slot);
  };
  return (id) => {
    const slot = positions.get(id);
    if (slot === undefined) return readGiven(id);
    if (!isKnown[slot]) fill(slot);
    return values[slot] ?? Number.NaN;
  };
}

/** Evaluates a sheet, and returns a reader of its metrics, which gives undefined for any other name. */
export type EvaluateOnDemand = (...args: Parameters<Evaluate>) => (id: string) => number | undefined;

/**
 * Like `Sheet.narrowed`, for a caller that cannot name the metrics that it will read. Reading one for the first time
 * evaluates all of them, and adds it to those of later evaluations.
 */
export function narrowToReads(
  sheet: Sheet,
  ...[wanted, changing, absent = []]: Parameters<Sheet['narrowed']>
): EvaluateOnDemand {
  const [ids, absentInputs] = [[...wanted], [...absent]];
  const isEvaluated = new Uint8Array(sheet.figures.length);
  for (const id of ids) isEvaluated[sheet.positions.get(id) ?? -1] = 1;
  const evaluateAll = sheet.narrowed(sheet.positions.keys(), changing, absentInputs);
  let evaluate: Evaluate | undefined;
  return (inputs, results) => {
    (evaluate ??= sheet.narrowed(ids, changing, absentInputs))(inputs, results);
    return (id) => {
      const position = sheet.positions.get(id);
      if (position === undefined) return undefined;
      if (isEvaluated[position] === 0) {
        if (evaluate !== undefined) evaluateAll(inputs, results);
        evaluate = undefined;
        isEvaluated[position] = 1;
        ids.push(id);
      }
      return results[position];
    };
  };
}
