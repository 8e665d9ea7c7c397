// Turns a capacity check, which compares a need with a capacity, into a rule that reports a finding when it is
// exceeded.
import { type Check, isExceeded, listNeeded, makesInfeasible } from '../capacity/check.ts';
import { listChecks, listWorkloadChecks } from '../capacity/checks.ts';
import type { Design } from '../designs/design.ts';
import type { Profile } from '../inputs/profile.ts';
import { designToBuild } from '../recommend/choice.ts';
import { failsAt } from '../recommend/criteria.ts';
import { metricOf } from '../tables/metric-ids.ts';
import type { ComputedFinding, RuleResult, Rule, RuleContext, RuleHeading } from './rule.ts';
import { concernOf } from './scope.ts';

/** What a rule gets to know about an exceeded check. */
export interface Excess {
  readonly rule: string;
  /** A clause that states the problem, for use in the finding's message. */
  readonly problem: string;
  readonly isFailure: boolean;
  /** Returns the full id of a metric of the table that was checked. */
  readonly metric: (name: string) => string;
}

export interface CheckRule extends RuleHeading {
  /**
   * Whether the profile states the capacity. Set if the check is about a design, and absent if it is about the
   * workload. It is tested first, because choosing a design is slow when a plan is evaluated for many sampled inputs.
   */
  readonly hasCapacity?: (profile: Profile) => boolean;
  readonly describe: (excess: Excess, context: RuleContext) => RuleResult | undefined;
}

/**
 * Creates the rule for a check. `describe` supplies the text; the check decides whether it is exceeded, and the level.
 */
export function reportCheck({ hasCapacity, describe, ...rule }: CheckRule): Rule {
  const findExceeded = (context: RuleContext, checks: readonly Check[]): Check | undefined => {
    const exceeded = checks.find((each) => each.rule === rule.id && isExceeded(context, each));
    const isImplied = exceeded && checks.some((each) => each.implies === rule.id && isExceeded(context, each));
    return isImplied ? undefined : exceeded;
  };
  const report = (context: RuleContext, check: Check, about?: Design): RuleResult | undefined => {
    const { table, problem } = check;
    const isFailure = makesInfeasible(context, check);
    const metric = (name: string): string => (table === undefined ? name : metricOf(table, name));
    const found = describe({ rule: rule.id, problem: problem(context), isFailure, metric }, context);
    const related = [...listNeeded(check).slice(0, table === undefined ? 0 : 1), ...(found?.related ?? [])];
    const level = isFailure ? 'failure' : 'warning';
    return found && { ...found, level, related, ...(about && table?.role !== 'outbox' && { about }) };
  };
  const check: ComputedFinding['check'] = (context) => {
    const { profile } = context;
    if (hasCapacity === undefined) {
      const exceeded = findExceeded(context, listWorkloadChecks(profile));
      return exceeded && report(context, exceeded);
    }
    if (!hasCapacity(profile)) return undefined;
    const inUse = [context.choice().selected, designToBuild(context.choice())];
    for (const about of new Set([...inUse, concernOf(rule, context) ?? context.choice().selected])) {
      const exceeded = findExceeded(context, listChecks(profile, about));
      if (exceeded && (inUse.includes(about) || !about.conditions(context).some(failsAt('possible'))))
        return report(context, exceeded, about);
    }
    return undefined;
  };
  return { ...rule, check };
}
