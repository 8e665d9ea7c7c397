// Compares designs by the resources that they need.
import { clearlyBelow, type Measure } from '../recommend/clear-saving.ts';
import type { HeadlineFigures, HeadlineId } from '../results/headline.ts';

/** The resources that a design needs in its dedup store. */
export interface Expenses {
  readonly figures: HeadlineFigures;
  /** The number of shards. RAM, disk, vCPUs and IOPS in `figures` are per shard. */
  readonly shards: number;
  /** Whether the design stores no keys, in which case a missing size means 0. */
  readonly isStateless?: boolean;
}

/** The measure that the comparison table uses to rank designs, in addition to their size. */
export type LoadMeasure = Extract<Measure, 'bill' | 'iops' | 'writes'>;

export const isPerShard = (measure: Measure | HeadlineId): boolean =>
  ['iops', 'vcpus', 'ram', 'disk'].includes(measure);

/** The total over all shards. NaN if it is unknown. */
export function readExpense({ figures, shards, isStateless }: Expenses, measure: Measure): number {
  const { value = isStateless && measure === 'size' ? 0 : Number.NaN } = figures[measure] ?? {};
  return isPerShard(measure) ? shards * value : value;
}

/** Whether `one` needs over 10% less than `other`. A smaller difference is within the accuracy of the estimates. */
export const needsLess = (one: Expenses, other: Expenses, measure: Measure): boolean =>
  readExpense(one, measure) < 0.9 * readExpense(other, measure);

/** Whether `one` needs so much less than `other`, as a fraction and as an amount, that switching is worthwhile. */
export const needsFarLess = (one: Expenses, other: Expenses, measure: Measure): boolean =>
  needsLess(one, other, measure) && readExpense(one, measure) <= clearlyBelow(readExpense(other, measure), measure);

/**
 * Whether `one` is far cheaper than `other`. A price already includes storage, so it decides alone. Without a price,
 * `one` must save a lot in load or in size, and be no worse in the other.
 */
export function isClearlyCheaper(one: Expenses, other: Expenses, load: LoadMeasure): boolean {
  const isPriced = load === 'bill' && !Number.isNaN(readExpense(one, load));
  const measures: readonly Measure[] = isPriced ? [load] : [load, 'size'];
  return (
    measures.some((each) => needsFarLess(one, other, each)) && !measures.some((each) => needsLess(other, one, each))
  );
}

/**
 * Whether `one` has the lower load. Row writes do not predict I/O, so fewer writes do not count if `other` has a far
 * smaller table.
 */
export const isCheaper = (one: Expenses, other: Expenses, load: LoadMeasure): boolean =>
  needsLess(one, other, load) && !(load === 'writes' && needsFarLess(other, one, 'size'));
