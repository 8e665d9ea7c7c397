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

/** Whether a row has hourly partitions because of a flag, and not because its window is short. */
export const isHourly = ({ design, plan: { profile } }: ComparedDesign): boolean =>
  design.tables.includes(partitionedTable) &&
  !isOpen(profile, intervalInput) &&
  quantity(profile, intervalInput) === SECONDS.hour;

function measureRecommended(plan: Plan): Expenses {
  const design = designOf(plan.recommendation);
  return { figures: measureDesign(plan, design), shards: findResources(plan, design)?.shards ?? 1, bill: undefined };
}

/**
 * The recommended interval, and what the other commands give until it is stated.
 * @param daily the plan without these values
 */
export const describeInterval = (daily: Plan, values: Readonly<Record<string, number>>): Text =>
  [
    'Use hourly partitions (',
    { code: writeValues(values) },
    '), because the default daily ones need ',
    printExpense(measureRecommended(daily), 'iops'),
    ' IOPS.',
  ].flat();
