// The one test of a suggestion. The searches for fixes, savings and questions only propose values.
import { designOf } from '../designs/index.ts';
import { findAssumedResend } from '../evaluation/assumed-resend.ts';
import { evaluateProfile } from '../evaluation/evaluation.ts';
import type { Profile, Values } from '../inputs/profile.ts';
import { configure } from '../recommend/decision.ts';
import { restate } from '../recommend/restate.ts';
import type { Configuration } from '../recommend/sizing.ts';
import { weaknessOf } from '../recommend/guarantee.ts';
import type { Gate } from '../results/check.ts';
import { type Acceptance, type Finding, type Level, levels } from '../results/finding.ts';
import type { NamedDesign } from '../results/named-design.ts';
import { judgeRule } from '../rules/assumptions.ts';
import { rules } from '../rules/index.ts';
import { createRuleContext, type RuleContext } from '../rules/rule.ts';
import { listUncovered } from '../verdict/delays.ts';
import { reportRequirements } from '../verdict/requirements.ts';

/** What a change is judged by. A `Plan` has it. */
export interface Outcome {
  readonly profile: Profile;
  readonly selected: Pick<NamedDesign, 'key'>;
  readonly findings: readonly Finding[];
  readonly accepted?: readonly Acceptance[];
  readonly gate?: Gate;
}

export interface Problem {
  /** A weaker guarantee, or a window that falls further short of a delay, need not have a finding of its own. */
  readonly kind: 'finding' | 'budget' | 'protection';
  /** The id of a rule, the expression of a budget, `guarantee`, or the id of a delay. */
  readonly id: string;
  readonly level: Level;
  /** Compares the problems with one id. More is worse. */
  readonly severity: number;
}

export interface Trial<Result> {
  readonly result: Result;
  /** The problems that the change causes or makes worse. */
  readonly added: readonly Problem[];
  /** The problems that it removes or makes milder. */
  readonly removed: readonly Problem[];
}

const rate = (kind: Problem['kind'], id: string, level: Level, severity = levels.indexOf(level)): Problem => ({
  kind,
  id,
  level,
  severity,
});

/** An accepted finding counts, because a suggestion must not rest on a waiver that was given for something else. */
function listProblems({ profile, selected, findings, accepted = [], gate }: Outcome): readonly Problem[] {
  const [context, design] = [createRuleContext(profile, evaluateProfile(profile).read), designOf(selected)];
  const failed = gate?.budgets.filter(({ outcome }) => outcome === 'broken' || outcome === 'unknown') ?? [];
  return [
    ...[...findings, ...accepted.flatMap(({ finding }) => finding ?? [])].map(({ rule, level }) =>
      rate('finding', rule, level),
    ),
    ...failed.map(({ expression, level }) => rate('budget', expression, level)),
    rate('protection', 'guarantee', 'warning', weaknessOf(context, design)),
    ...[...listUncovered(context, design), findAssumedResend(context, design) ?? []]
      .flat()
      .map(({ id, delay, window }) =>
        rate('protection', id, 'warning', Math.min(delay, Number.MAX_SAFE_INTEGER) / window),
      ),
  ].filter(({ severity }) => severity > 0);
}

const listWorse = (these: readonly Problem[], others: readonly Problem[]): readonly Problem[] =>
  these.filter(({ id, severity }) => !others.some((other) => other.id === id && other.severity >= severity));

/**
 * Plans with a change, as if the user had made it, and compares the problems.
 * @param planWith `runRules` if the problems and metrics are enough, or else a function that makes a whole plan
 */
export function tryChange<Result extends Outcome>(
  from: Outcome,
  change: Values | ((profile: Profile) => Profile),
  planWith: (profile: Profile) => Result,
): Trial<Result> {
  const result = planWith(typeof change === 'function' ? change(from.profile) : restate(from.profile, change));
  const [before, after] = [listProblems(from), listProblems(result)];
  return { result, added: listWorse(after, before), removed: listWorse(before, after) };
}

/** The findings of a context, without the fixes and the order that `diagnose` adds. */
export function judgeContext(
  context: RuleContext,
  found: readonly Finding[] = rules.flatMap((rule) => judgeRule(rule, context) ?? []),
): Outcome {
  const findings = [...found, ...reportRequirements(context, found)];
  return { profile: context.profile, selected: context.choice().selected, findings };
}

/** Makes the decision and runs every rule, which takes a fraction of the time of a plan. */
export function runRules(profile: Profile): Outcome & Configuration {
  const configuration = configure(profile);
  const { context, evaluation, choice } = configuration;
  return { ...configuration, ...judgeContext(createRuleContext(context.profile, evaluation.read, () => choice)) };
}
