import { clearFraction, leastSavings } from './thresholds.ts';

/** The least saving of the bill that counts as clear, for a report that quotes it. */
export const clearBillSaving = { fraction: clearFraction, amount: leastSavings.bill } as const;

export type Measure = keyof typeof leastSavings;

export const matters = (saving: number, measure: Measure): boolean => saving >= leastSavings[measure];

/**
 * The largest value that counts as clearly less than `amount`. The choice of a design and the text that
 * explains it both use this margin.
 * @param measure if given, the saving must also reach the `leastSavings` of this measure
 */
export const clearlyBelow = (amount: number, measure?: Measure): number =>
  Math.min(amount * (1 - clearFraction), measure === undefined ? Infinity : amount - leastSavings[measure]);
