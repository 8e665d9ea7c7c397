import { type Plan, proposeInterval } from '../model/index.ts';
import { writeValues } from '../profile/input-names.ts';
import { adoptionPage } from './adoption.ts';
import { chooseTarget, type DdlTarget, isDialect } from './targets.ts';

/** A script has the recommended interval only if that is stated, so it says what it lacks. */
export function describeDefaultInterval(plan: Plan): readonly string[] {
  const advice = proposeInterval(plan);
  if (advice === undefined) return [];
  return [
    `The inbox has daily partitions. Hourly ones need far fewer IOPS at this rate: for a new table, add ${writeValues(advice.values)}. For an installed one, see ${adoptionPage}.`,
  ];
}

/** The same for a reader of the command's messages, where it prints SQL. */
export const remarkOnInterval = (plan: Plan, requested: DdlTarget | undefined): readonly string[] =>
  isDialect(chooseTarget(plan, requested, 'consumer')) ? describeDefaultInterval(plan) : [];
