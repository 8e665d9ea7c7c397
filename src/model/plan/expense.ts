import { clearlyBelow, matters, type Measure } from '../recommend/clear-saving.ts';
import type { HeadlineFigures, HeadlineId } from '../results/headline.ts';

/** What a design takes of a store. */
export interface Expenses {
  readonly figures: HeadlineFigures;
  /** RAM, vCPUs and IOPS are for each of them. */
  readonly shards: number;
  /** The whole bill in USD per month, if a service was priced. */
  readonly bill: number | undefined;
  /** It keeps no keys anywhere, so a missing size means 0. */
  readonly isStateless?: boolean;
}

/** The column by which a comparison weighs its designs, besides their size. */
export type LoadMeasure = Extract<Measure, 'bill' | 'cost' | 'iops' | 'writes'>;

export const isPerShard = (measure: Measure | HeadlineId): boolean =>
  ['iops', 'vcpus', 'ram', 'disk'].includes(measure);

/** Over all shards. NaN if it is unknown, or if it is only a growth per month. */
export function readExpense({ figures, shards, bill, isStateless }: Expenses, measure: Measure): number {
  if (measure === 'bill') return bill ?? Number.NaN;
  const { value = isStateless && measure === 'size' ? 0 : Number.NaN, basis } = figures[measure] ?? {};
  if (basis === 'per 30 d') return Number.NaN;
  return isPerShard(measure) ? shards * value : value;
}

/** A difference of less than a tenth is within the accuracy of the estimates, and a smaller share of the same bill saves nothing. */
export const needsLess = (one: Expenses, other: Expenses, measure: Measure): boolean =>
  readExpense(one, measure) < 0.9 * readExpense(other, measure) &&
  !(measure === 'cost' && readExpense(one, 'bill') >= readExpense(other, 'bill'));

/** Whether the first needs clearly less, by an amount that matters. */
export const needsFarLess = (one: Expenses, other: Expenses, measure: Measure): boolean =>
  needsLess(one, other, measure) && readExpense(one, measure) <= clearlyBelow(readExpense(other, measure), measure);

/** A price includes the storage. Without one, a saving in size or in load must not come at the expense of the other. */
export function isClearlyCheaper(one: Expenses, other: Expenses, load: LoadMeasure): boolean {
  const isPriced = (load === 'bill' || load === 'cost') && !Number.isNaN(readExpense(one, load));
  const measures: readonly Measure[] = isPriced ? [load] : [load, 'size'];
  return (
    measures.some((each) => needsFarLess(one, other, each)) && !measures.some((each) => needsLess(other, one, each))
  );
}

/** A design with the lower share can need the next larger instance, and one with a much lower share the same one. */
export const rankBillsDifferently = (rows: readonly Expenses[]): boolean =>
  rows.some((one) =>
    rows.some(
      (other) =>
        readExpense(one, 'cost') < readExpense(other, 'cost') &&
        readExpense(one, 'bill') >=
          readExpense(other, 'bill') + (matters(readExpense(other, 'cost') - readExpense(one, 'cost'), 'cost') ? 0 : 1),
    ),
  );

/** Whether the choice between these designs shows in the whole bill. */
export const changeBill = (rows: readonly Expenses[]): boolean =>
  rankBillsDifferently(rows) || rows.some((one) => rows.some((other) => needsLess(one, other, 'bill')));

/** Whether the first has the lower load. Row writes do not predict I/O, so fewer do not outweigh a far smaller table. */
export const isCheaper = (one: Expenses, other: Expenses, load: LoadMeasure): boolean =>
  needsLess(one, other, load) && !(load === 'writes' && needsFarLess(other, one, 'size'));
