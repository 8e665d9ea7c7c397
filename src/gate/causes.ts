// Explains the failures that a change introduces since its baseline, by searching for edits that remove them.
import {
  assessProtection,
  type Cause,
  type FixStep,
  isRegression,
  plan,
  type Plan,
  unprinted,
} from '../model/index.ts';
import type { Profile } from '../model/inputs.ts';
import type { Budget } from './budget.ts';
import type { FleetRowOptions } from './fleet.ts';
import { listCandidates, listReverts } from './fix-candidates.ts';
import { type Counterpart, type GateResult, judgeGate } from './judge-gate.ts';
import { isPassingOutcome } from './judge.ts';
import { compareProtection } from './regressions.ts';
import type { Candidate } from './setting-reverts.ts';

/** What a profile is checked against. */
interface Terms extends FleetRowOptions {
  readonly budgets: readonly Budget[];
  readonly baseline: Counterpart;
}

/** A candidate fix and the result of planning and checking the profile with it. */
interface Trial {
  readonly candidate: Candidate;
  readonly result: GateResult;
  /** The rules whose findings it removes. */
  readonly rules: readonly string[];
}

/**
 * The ids of the rules and the expressions of the budgets that fail. The level `failure` always counts, even under a
 * lenient `--fail-on`, and warnings count if the policy includes them.
 */
const listFailures = ({ plan: { findings }, gate }: GateResult, { policy }: Terms): readonly string[] => [
  ...findings.filter(({ level }) => level === 'failure' || policy.findings.includes(level)).map(({ rule }) => rule),
  ...gate.budgets
    .filter(
      ({ outcome, level }) => !isPassingOutcome(outcome) && (level === 'failure' || policy.budgets.includes(level)),
    )
    .map(({ expression }) => expression),
];

/** The rules that fail, and that the baseline does not report at the same level. */
function listNewRules(result: GateResult, terms: Terms): readonly string[] {
  const failures = listFailures(result, terms);
  const old = terms.baseline.kind === 'plan' ? terms.baseline.findings : [];
  return result.plan.findings
    .filter(
      ({ rule, level }) => failures.includes(rule) && !old.some((each) => each.rule === rule && each.level === level),
    )
    .map(({ rule }) => rule);
}

/**
 * Plans the profile with a candidate applied. Returns undefined if that causes a new failure. A candidate that only
 * undoes edits may bring back a finding that the baseline already had.
 */
function tryCandidate(candidate: Candidate, from: GateResult, terms: Terms): Trial | undefined {
  const planned = plan(candidate.apply(from.plan.profile), unprinted);
  const result = judgeGate(planned, terms.budgets, terms.baseline);
  const [before, after] = [listFailures(from, terms), listFailures(result, terms)];
  const isRevert = candidate.steps.every(({ kind }) => kind !== 'set');
  const fresh = listNewRules(result, terms);
  const isOld = (id: string): boolean =>
    isRevert && !fresh.includes(id) && result.plan.findings.some(({ rule }) => rule === id);
  if (after.some((id) => !before.includes(id) && !isOld(id))) return undefined;
  const rules = from.plan.findings
    .filter(({ rule, level }) => level !== 'info' && !after.includes(rule))
    .filter(({ rule, level }) => !result.plan.findings.some((each) => each.rule === rule && each.level === level))
    .map(({ rule }) => rule);
  return { candidate, result, rules };
}

/** The first candidate that removes a failure which the baseline does not have. */
function findFix(from: GateResult, terms: Terms): Trial | undefined {
  const base = terms.baseline.kind === 'plan' ? terms.baseline : undefined;
  const newRules = listNewRules(from, terms);
  if (newRules.length === 0) return undefined;
  // `protection` is absent if the baseline is a saved plan whose inputs this version cannot plan. No reverts to such a
  // baseline are tried.
  for (const candidate of listCandidates(from.plan, base?.protection && base.profile)) {
    const trial = tryCandidate(candidate, from, terms);
    if (newRules.some((rule) => trial?.rules.includes(rule))) return trial;
  }
  return undefined;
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
    const trial = tryCandidate(revert, from, terms);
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
    const alone = trials.length === 0 ? undefined : tryCandidate(next.candidate, judged, terms);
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
    alternative: base ? findUndo(trial, judged, base.profile, terms) : [],
    notes:
      base && trial === regressed
        ? compareProtection(base, assessProtection(stated)).notes.map((note) => terms.fill(note, stated))
        : [],
  }));
}
