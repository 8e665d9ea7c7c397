import { type Check, isExceeded, listNeeded, makesInfeasible } from '../capacity/check.ts';
import { listChecks, listWorkloadChecks } from '../capacity/checks.ts';
import type { Design } from '../designs/design.ts';
import type { Profile } from '../inputs/profile.ts';
import { designToBuild } from '../recommend/choice.ts';
import { failsAt } from '../recommend/criteria.ts';
import { metricOf } from '../tables/metric-ids.ts';
import type { ComputedFinding, RuleResult, Rule, RuleContext, RuleHeading } from './rule.ts';
import { concernOf } from './scope.ts';

/** An exceeded check: its clause, and the ids of the metrics of its table. */
export interface Excess {
  readonly rule: string;
  readonly problem: string;
  readonly isFailure: boolean;
  readonly metric: (name: string) => string;
}

export interface CheckRule extends RuleHeading {
  /** For a check of a design: whether the profile gives the capacity. Testing it first spares sampling a decision. */
  readonly hasCapacity?: (profile: Profile) => boolean;
  readonly describe: (excess: Excess, context: RuleContext) => RuleResult | undefined;
}

/** A rule that words the result of a check. The check alone decides whether there is a finding, and its level. */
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
