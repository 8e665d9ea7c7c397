import { printMoney } from '../../units/money.ts';
import { quoteDesign } from '../cost/quote.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import type { Rejection } from '../results/plan.ts';
import { clearlyBelow } from './clear-saving.ts';

/** On demand, DynamoDB bills about as much for this storage as for one write unit per second. */
export const bytesPerWriteUnit = 7e9;

/**
 * Returns a function that says why `design` loses to a rival on price, if it does by a clear margin. Undefined if no
 * rival can save enough. The bill jumps at each instance size, so this compares `cost.usageMonthly` instead: what a
 * design would cost if any fraction of an instance could be bought.
 */
export function comparePrice(
  context: DesignContext,
  design: Design,
): ((rival: Design, rivalContext: DesignContext) => Rejection | undefined) | undefined {
  const service = context.profile.pricing?.service;
  if (service === undefined || design.ignoresPrice === true) return undefined;
  const { read } = quoteDesign(context, design, service);
  const usage = read('cost.usageMonthly');
  const limit = clearlyBelow(usage, 'cost');
  if (!(limit >= 0)) return undefined;
  return (rival, rivalContext) => {
    const other = quoteDesign(rivalContext, rival, service).read;
    if (!(other('cost.usageMonthly') <= limit && other('cost.usageHigh') < read('cost.usageLow'))) return undefined;
    const reason = `Costs more: its share of the bill is ${printMoney(usage)} per month, against ${printMoney(other('cost.usageMonthly'))}.`;
    return { step: 'cost', reason, figure: 'cost.usageMonthly', value: usage };
  };
}
