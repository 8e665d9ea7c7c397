// Explains the failures that a change introduces since its baseline, by searching for edits that remove them.
import {
  assessProtection,
  type BudgetVerdict,
  type Cause,
  type FixStep,
  isRegression,
  type Level,
  type Plan,
  type Problem,
} from '../model/index.ts';
import type { Profile } from '../model/inputs.ts';
import type { FleetRowOptions } from './fleet.ts';
import { listCandidates, listReverts } from './fix-candidates.ts';
import type { GateResult } from './judge-gate.ts';
import { isPassingOutcome } from './judge.ts';
import { compareProtection } from './regressions.ts';
import type { Candidate } from './setting-reverts.ts';
import { type Terms as GateTerms, tryGated } from './try-gated.ts';

type Terms = GateTerms & FleetRowOptions;

/** A candidate fix and the result of planning and checking the profile with it. */
interface Trial {
  readonly candidate: Candidate;
  readonly result: GateResult;
  /** The rules whose findings it removes. */
  readonly rules: readonly string[];
  /** The budgets that fail with it, and did not before. */
  readonly budgets: readonly BudgetVerdict[];
}

/** The level `failure` always counts, even under a lenient `--fail-on`, and warnings count if the policy includes them. */
const fails = ({ kind, level }: Pick<Problem, 'kind' | 'level'>, { policy }: Terms): boolean =>
  level === 'failure' || (kind === 'budget' ? policy.budgets : policy.findings).some((each) => each === level);

const isInBaseline = (id: string, level: Level, { baseline }: Terms): boolean =>
  baseline.kind === 'plan' && baseline.findings.some((each) => each.rule === id && each.level === level);

/** The ids of the rules and the expressions of the budgets that fail. */
const listFailures = ({ plan, gate }: GateResult, terms: Terms): readonly string[] => [
  ...plan.findings.filter(({ level }) => fails({ kind: 'finding', level }, terms)).map(({ rule }) => rule),
  ...gate.budgets
    .filter(({ outcome, level }) => !isPassingOutcome(outcome) && fails({ kind: 'budget', level }, terms))
    .map(({ expression }) => expression),
];

/** The rules that fail, and that the baseline does not report at the same level. */
const listNewRules = ({ plan }: GateResult, terms: Terms): readonly string[] =>
  plan.findings
    .filter(({ rule, level }) => fails({ kind: 'finding', level }, terms) && !isInBaseline(rule, level, terms))
    .map(({ rule }) => rule);

/**
 * Undefined if the candidate causes a new failure other than that of a budget. One that only undoes edits may bring back what the baseline had. A
 * loss of protection against the baseline is a regression, and so a failure.
 */
function attempt(candidate: Candidate, from: GateResult, terms: Terms): Trial | undefined {
  const { result, added, removed } = tryGated(from, candidate.apply, terms);
  const isRevert = candidate.steps.every(({ kind }) => kind !== 'set');
  const isExcused = ({ kind, id, level }: Problem): boolean =>
    kind === 'protection' ? isRevert || terms.baseline.kind === 'plan' : isRevert && isInBaseline(id, level, terms);
  const harms = added.filter((each) => (each.kind === 'protection' || fails(each, terms)) && !isExcused(each));
  if (harms.some(({ kind }) => kind !== 'budget')) return undefined;
  // The baseline's design is no fix for a handler that has outgrown it, although a regression for that exists already.
  const setsDesign = candidate.steps.some(({ kind, path }) => kind === 'set' && path === 'design');
  const isWorse = added.some(({ kind, level }) => kind !== 'budget' && level !== 'info');
  if (setsDesign && isWorse && result.plan.findings.some(({ rule }) => isRegression(rule))) return undefined;
  const budgets = result.gate.budgets.filter(({ expression }) => harms.some(({ id }) => id === expression));
  const failures = listFailures(result, terms);
  const rules = from.plan.findings
    .map(({ rule }) => rule)
    .filter((rule) => removed.some(({ id }) => id === rule) && !failures.includes(rule));
  return { candidate, result, rules, budgets };
}

/** The first candidate that removes a failure which the baseline does not have, if possible within the budgets. */
function findFix(from: GateResult, terms: Terms): Trial | undefined {
  const base = terms.baseline.kind === 'plan' ? terms.baseline : undefined;
  const newRules = listNewRules(from, terms);
  if (newRules.length === 0) return undefined;
  // `protection` is absent if the baseline is a saved plan whose inputs this version cannot plan. No reverts to such a
  // baseline are tried.
  let overBudget: Trial | undefined;
  for (const candidate of listCandidates(from.plan, base?.protection)) {
    const trial = attempt(candidate, from, terms);
    if (trial === undefined || !newRules.some((rule) => trial.rules.includes(rule))) continue;
    if (trial.budgets.length === 0) return trial;
    overBudget ??= trial;
  }
  return overBudget;
}

/**
 * Finds an alternative to a fix: the edits to configuration files that could be reverted instead, which shows what
 * caused the failure. Empty if the fix already reverts a setting or changes the same lines.
 */
function findUndo({ candidate, rules }: Trial, from: GateResult, base: Profile, terms: Terms): readonly FixStep[] {
  if (candidate.steps.some(({ kind, text }) => kind !== 'set' && text !== undefined)) return [];
  const reverts = listReverts(base, from.plan.profile).filter(({ steps }) =>
    steps.some(({ text }) => text !== undefined),
  );
  const failures = listNewRules(from, terms).filter((rule) => rules.includes(rule));
  const works = (revert: Candidate): boolean => {
    const trial = attempt(revert, from, terms);
    return failures.every((id) => trial?.rules.includes(id));
  };
  const steps = reverts.find(works)?.steps ?? [];
  return steps.every(({ place }) => candidate.steps.some((step) => place && step.place === place)) ? [] : steps;
}

/**
 * Groups the new failures of a profile by the fix that removes them. Each fix is checked on top of the earlier ones,
 * against the same baseline and budgets.
 * @param stated the plan of the changed profile, before the comparison with its baseline and budgets
 */
export function findCauses(stated: Plan, judged: GateResult, terms: Terms): readonly Cause[] {
  let trials: readonly Trial[] = [];
  for (let next = findFix(judged, terms); next !== undefined; next = findFix(next.result, terms)) {
    // A fix that also does the work of the earlier ones replaces them.
    const alone = trials.length === 0 ? undefined : attempt(next.candidate, judged, terms);
    const left = listFailures(next.result, terms);
    if (alone !== undefined && listFailures(alone.result, terms).every((id) => left.includes(id)))
      [trials, next] = [[], alone];
    trials = [...trials, next];
  }
  const base = terms.baseline.kind === 'plan' ? terms.baseline.protection : undefined;
  const regressed = trials.findLast(({ rules }) => rules.some(isRegression));
  return trials.map((trial) => ({
    rules: trial.rules,
    fix: trial.candidate.steps,
    budgets: trial.budgets,
    alternative: base ? findUndo(trial, judged, base.profile, terms) : [],
    notes:
      base && trial === regressed
        ? compareProtection(base, assessProtection(stated)).notes.map((note) => terms.fill(note, stated))
        : [],
  }));
}
