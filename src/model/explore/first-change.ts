import { bisect } from '../evaluation/intervals.ts';

/** Enough for the three digits of a threshold. */
const halvings = 14;

/** A value of an input, and a result for it. */
export interface Step {
  readonly value: number;
  readonly result: string;
}

/** The step just past the value at which the result stops being that of `from`. It must differ at `to`. */
export function findFirstChange(resultAt: (value: number) => string, from: Step, to: Step, isWhole = false): Step {
  let change = to;
  const isUnchanged = (value: number): boolean => {
    const result = resultAt(value);
    if (result !== from.result) change = { value, result };
    return result === from.result;
  };
  bisect(isUnchanged, from.value, to.value, { whole: isWhole, steps: halvings });
  return change;
}
