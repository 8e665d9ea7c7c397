// Builds the plan that a report advises: the stated plan with its fixes and, where it helps, a shorter interval for the
// time partitions of the inbox.
import { printEstimate } from '../../units/index.ts';
import { designOf } from '../designs/index.ts';
import { type Profile, quantity } from '../inputs/profile.ts';
import { restate } from '../recommend/configuration.ts';
import { chooseInterval } from '../recommend/partition-interval.ts';
import { batchInput, shardInput } from '../recommend/scale.ts';
import type { Decision, Plan } from '../results/plan.ts';
import { partitionedTable } from '../tables/inbox.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import { plan, planCorrected } from './plan.ts';

/**
 * A partition interval that is recommended, but that a plan has only once it is stated. The primary key depends on the
 * interval, so a default that followed the load would change the SQL of tables that are installed.
 */
export interface IntervalAdvice {
  /** The interval, and any choice of the planner that would otherwise change with it. */
  readonly values: Readonly<Record<string, number>>;
  /** The plan with those values. */
  readonly plan: Plan;
}

/** Whether the user has a correct design, other than the recommended one. A design that a fix names is not theirs. */
export function keepsOwnDesign(stated: Plan): boolean {
  const { review } = planCorrected(stated) ?? stated;
  const isReplaced =
    stated.corrected?.changes.some(({ input }) => input === 'design') && stated.review?.key !== review?.key;
  return review?.verdict === 'acceptable' && isReplaced !== true;
}

/** Whether the user already has a time-partitioned inbox: the plan has one, and they stated its design or columns. */
const hasOwnPartitions = ({ review, assessment, profile }: Plan): boolean =>
  designOf(assessment).tables.includes(partitionedTable) &&
  (review !== undefined || profile.inputs.has('inbox.table.columns'));

/** The shard count and the batch size keep their planned values when the plan is redone with another interval. */
const heldInputs = [shardInput, batchInput] as const;

const readHeld = (profile: Profile, input: (typeof heldInputs)[number]): number => quantity(profile, input) ?? 1;

/**
 * Replanning passes `values` as stated inputs, so the new plan does not list them among its decisions (the values that
 * the planner supplied). The planner did choose them, so this lists them again.
 */
function restoreDecisions(
  before: Plan,
  values: IntervalAdvice['values'],
  withIntervalOnly: Profile,
): readonly Decision[] {
  return before.decisions.flatMap((decision) => {
    const value = values[decision.input];
    if (value === undefined) return [];
    const held = heldInputs.find((input) => input === decision.input);
    return held === undefined
      ? {
          ...decision,
          value,
          text: `Use partitions of ${printEstimate(value, 's')}.`,
          reason: 'Inserts into their smaller index need fewer IOPS.',
        }
      : {
          ...decision,
          reason: `That also suits daily partitions; hourly ones alone would get ${readHeld(withIntervalOnly, held)}.`,
        };
  });
}

function planWith(before: Plan, interval: number, details: boolean): IntervalAdvice {
  const replan = (values: IntervalAdvice['values']): IntervalAdvice => ({
    values,
    plan: plan(restate(before.profile, values), { details, unused: false, trials: false }),
  });
  const withIntervalOnly = replan({ [intervalInput]: interval });
  let advice = withIntervalOnly;
  // The batch size depends on the shard count, so it is compared only after the shard count has been restored.
  for (const input of heldInputs) {
    const held = readHeld(before.profile, input);
    if (readHeld(advice.plan.profile, input) !== held) advice = replan({ ...advice.values, [input]: held });
  }
  const decisions = [
    ...advice.plan.decisions,
    ...restoreDecisions(before, advice.values, withIntervalOnly.plan.profile),
  ];
  const order = ({ input }: Decision): number => before.decisions.findIndex((each) => each.input === input);
  return { ...advice, plan: { ...advice.plan, decisions: decisions.toSorted((a, b) => order(a) - order(b)) } };
}

/**
 * Caches `proposeInterval`, which every report format calls. The key is a part of the plan and not the plan itself, so
 * that it still matches in the shallow copies of a plan that add ranges or regressions.
 */
const proposals = new WeakMap<Plan['assessment' | 'recommendation'], IntervalAdvice | undefined>();

/** The interval for a design of this plan, whoever chose that design. Undefined if the default is good enough. */
export function proposeInterval(
  planned: Plan,
  role: 'assessment' | 'recommendation' = 'assessment',
  details = false,
): IntervalAdvice | undefined {
  if (!details && proposals.has(planned[role])) return proposals.get(planned[role]);
  const interval = chooseInterval(planned.profile, designOf(planned[role]));
  const tried = interval === undefined ? undefined : planWith(planned, interval, details);
  const advice = tried?.plan[role].key === planned[role].key ? tried : undefined;
  if (!details) proposals.set(planned[role], advice);
  return advice;
}

/**
 * The partition interval to recommend. Undefined if the user has a time-partitioned inbox or keeps another design of
 * their own, because the report then describes that design unchanged.
 * @param planned the plan to add the interval to; by default, the one with the fixes
 */
export const adviseInterval = (
  stated: Plan,
  planned = planCorrected(stated) ?? stated,
  details = false,
): IntervalAdvice | undefined =>
  hasOwnPartitions(stated) || keepsOwnDesign(stated) ? undefined : proposeInterval(planned, 'recommendation', details);

/** The plan of what to build: with the fixes, and with the recommended interval. */
export function planAdvised(stated: Plan, details = false): Plan {
  const fixed = planCorrected(stated, details) ?? stated;
  return adviseInterval(stated, fixed, details)?.plan ?? fixed;
}
