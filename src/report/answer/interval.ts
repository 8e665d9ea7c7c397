// Text for the summary on the partition interval, which is the time span of one partition of a time-partitioned inbox.
import {
  type ComparedDesign,
  designOf,
  type Expenses,
  findResources,
  intervalInput,
  measureDesign,
  partitionedTable,
  type Plan,
} from '../../model/index.ts';
import { isOpen, quantity } from '../../model/inputs.ts';
import { writeValues } from '../../profile/input-names.ts';
import { SECONDS } from '../../units/index.ts';
import type { Text } from '../content.ts';
import { printExpense } from '../headline.ts';

/**
 * Whether a design in the comparison table has hourly partitions because that interval was set, and not because the
 * planner chose it for a short window.
 */
export const isHourly = ({ design, plan: { profile } }: ComparedDesign): boolean =>
  design.tables.includes(partitionedTable) &&
  !isOpen(profile, intervalInput) &&
  quantity(profile, intervalInput) === SECONDS.hour;

function measureRecommended(plan: Plan): Expenses {
  const design = designOf(plan.recommendation);
  return { figures: measureDesign(plan, design), shards: findResources(plan, design)?.shards ?? 1, bill: undefined };
}

/**
 * Advises hourly partitions, and gives the IOPS of daily ones, which other commands assume until the interval is set.
 * @param daily the plan with the default daily partitions
 * @param values the input values that select hourly partitions
 */
export const describeInterval = (daily: Plan, values: Readonly<Record<string, number>>): Text =>
  [
    'Use hourly partitions (',
    { code: writeValues(values) },
    '), because the default daily ones need ',
    printExpense(measureRecommended(daily), 'iops'),
    ' IOPS.',
  ].flat();
