/** A smaller saving is not worth changing a service for. In the units of the headline, and a bill in USD per month. */
const leastSavings = { bill: 100, cost: 100, iops: 500, vcpus: 2, writes: 500, ram: 10e9, size: 20e9 } as const;

const leastFraction = 0.25;

export type Measure = keyof typeof leastSavings;

export const matters = (saving: number, measure: Measure): boolean => saving >= leastSavings[measure];

/**
 * The most that is clearly less than this amount. The decision and its explanation use the same margin.
 * @param measure if given, the saving must also be large enough to matter
 */
export const clearlyBelow = (amount: number, measure?: Measure): number =>
  Math.min(amount * (1 - leastFraction), measure === undefined ? Infinity : amount - leastSavings[measure]);
