import { type Plan, proposeInterval } from '../model/index.ts';
import { writeValues } from '../profile/input-names.ts';
import { adoptionPage } from './adoption.ts';
import { chooseTarget, type DdlTarget, isDialect } from './targets.ts';

/**
 * A note for a script whose inbox has the default daily partitions although hourly ones are recommended. The script
 * uses hourly partitions only if the profile states that interval, so the note says how to state it.
 */
export function describeDefaultInterval(plan: Plan): readonly string[] {
  const advice = proposeInterval(plan);
  if (advice === undefined) return [];
  return [
    `The inbox has daily partitions. Hourly ones need far fewer IOPS at this rate: for a new table, add ${writeValues(advice.values)}. For an installed one, see ${adoptionPage}.`,
  ];
}

/** The note of `describeDefaultInterval` as a message of the `ddl` command. Empty unless the output is SQL. */
export const remarkOnInterval = (plan: Plan, requested: DdlTarget | undefined): readonly string[] =>
  isDialect(chooseTarget(plan, requested, 'consumer')) ? describeDefaultInterval(plan) : [];
