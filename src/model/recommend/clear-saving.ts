/**
 * The smallest saving that is worth changing a service for. `bill` is in USD per month, `writes` in writes/s, and `ram`
 * and `size` in bytes.
 */
const leastSavings = { bill: 100, iops: 500, vcpus: 2, writes: 500, ram: 10e9, size: 20e9 } as const;

const leastFraction = 0.25;

/** The least saving of the bill that counts as clear, for a report that quotes it. */
export const clearBillSaving = { fraction: leastFraction, amount: leastSavings.bill } as const;

export type Measure = keyof typeof leastSavings;

export const matters = (saving: number, measure: Measure): boolean => saving >= leastSavings[measure];

/**
 * The largest value that counts as clearly less than `amount`: 25% less. The choice of a design and the text that
 * explains it both use this margin.
 * @param measure if given, the saving must also reach the `leastSavings` of this measure
 */
export const clearlyBelow = (amount: number, measure?: Measure): number =>
  Math.min(amount * (1 - leastFraction), measure === undefined ? Infinity : amount - leastSavings[measure]);
