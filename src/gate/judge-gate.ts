import type { RuleId } from '../generated/ids.ts';
import {
  assessProtection,
  type BudgetVerdict,
  type Finding,
  type Gate,
  listAcceptEntries,
  type Plan,
  type PlanSnapshot,
  type Protection,
  withFindings,
} from '../model/index.ts';
import { isAsStrict } from './budget-changes.ts';
import type { Budget } from './budget.ts';
import { isListed, judgeAgainst, spentAdvice } from './judge-change.ts';
import { judgePlan } from './judge-plan.ts';
import { type Baseline, isPassingOutcome, judgeBudgets, summarizeBudgets } from './judge.ts';
import { readFigures } from './metric-lookup.ts';

/** The plan that a profile is compared with, or why there is none. */
export type Counterpart =
  | ({ readonly kind: 'plan'; readonly renamedFrom?: string } & PlanSnapshot)
  | (Extract<Baseline, { kind: 'missing' }> & { readonly isInvalid?: true });

/** A plan after its budgets and its baseline. */
export interface GateResult {
  readonly plan: Plan;
  readonly gate: Gate;
  /** Under the impact and the delays of the baseline, if there is one. */
  readonly protection?: Protection;
}

const growthRule = 'baseline.growth';

const exceedsBaseline = ({ outcome, baseline }: BudgetVerdict): boolean =>
  !isPassingOutcome(outcome) && baseline !== undefined;

/** The message of a finding is a template, in which braces would be placeholders. */
const toFinding = (rule: RuleId, level: Finding['level'], message: string, advice: string): Finding => ({
  rule,
  level,
  message: message.replaceAll('{', '(').replaceAll('}', ')'),
  advice,
  figures: [],
  basis: 'stated',
});

/** An entry under `accept` lets the change that adds it exceed the limits relative to its baseline. */
function acceptGrowth(plan: Plan, gate: Gate, base: PlanSnapshot): Pick<GateResult, 'plan' | 'gate'> {
  const entries = listAcceptEntries(plan.profile).filter(({ rule }) => rule === growthRule);
  const fresh = entries.find((entry) => !isListed(entry, base.profile));
  const exceeded = gate.budgets.filter(exceedsBaseline);
  const advice =
    entries.length > 0
      ? spentAdvice.slice(0, -1)
      : `If this is intended, add ${growthRule} and a reason under accept in the profile`;
  const budgets = gate.budgets.map((verdict): BudgetVerdict => {
    if (!exceedsBaseline(verdict)) return verdict;
    const note = [verdict.note ?? [], fresh === undefined ? advice : `Accepted: ${fresh.reason}`].flat().join('. ');
    return { ...verdict, note, ...(fresh && { outcome: 'met' }) };
  });
  const message = `The change exceeds ${exceeded.map(({ expression }) => expression).join(' and ')}.`;
  const accepted = entries.map((entry) => ({
    ...entry,
    ...(entry === fresh && exceeded.length > 0 && { finding: toFinding(growthRule, 'failure', message, '') }),
  }));
  return {
    plan: accepted.length === 0 ? plan : { ...plan, accepted: [...accepted, ...(plan.accepted ?? [])] },
    gate: { ...summarizeBudgets(budgets), ...(gate.replaced && { replaced: gate.replaced }) },
  };
}

/** Only a warning, because a profile that was wrong before must not keep its own repair from passing. */
function reportInvalid(plan: Plan, reason: string): Plan {
  const message = `The baseline is invalid, so nothing was compared: ${reason}.`;
  const finding = toFinding('baseline.invalid', 'warning', message, 'Review the whole profile, not only this change.');
  const entry = listAcceptEntries(plan.profile).find(({ rule }) => rule === finding.rule);
  const { findings, accepted = [] } = plan;
  if (entry !== undefined) return withFindings(plan, { findings, accepted: [{ ...entry, finding }, ...accepted] });
  const failures = findings.filter(({ level }) => level === 'failure');
  return withFindings(plan, { findings: [...failures, finding, ...findings.slice(failures.length)] });
}

/**
 * Judges a plan against its budgets and its baseline. `plan`, `check` and the library all use this.
 * @param inherited the budgets that the profile replaced, which are only reported
 */
export function judgeGate(
  stated: Plan,
  budgets: readonly Budget[],
  baseline: Counterpart,
  inherited: readonly Budget[] = [],
): GateResult {
  const dropped = inherited.filter(
    (budget, at) => ![...budgets, ...inherited.slice(0, at)].some((other) => isAsStrict(budget, other)),
  );
  const replaced =
    dropped.length === 0
      ? []
      : judgeBudgets(dropped, readFigures(stated), baseline).budgets.filter(({ outcome }) => outcome === 'broken');
  const judged = { ...judgePlan(budgets, stated, baseline), ...(replaced.length > 0 && { replaced }) };
  if (baseline.kind === 'missing') {
    const plan = baseline.isInvalid === true ? reportInvalid(stated, baseline.reason) : stated;
    return { plan, gate: judged };
  }
  const { protection, ...compared } = judgeAgainst<Finding>(baseline, {
    ...stated,
    protection: assessProtection(stated),
  });
  return { ...acceptGrowth(withFindings(stated, compared), judged, baseline), ...(protection && { protection }) };
}
