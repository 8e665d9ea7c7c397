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
import type { Budget } from './budget.ts';
import { isListed, judgeAgainst, spentAdvice } from './judge-change.ts';
import { judgePlan } from './judge-plan.ts';
import { type Baseline, isPassingOutcome, summarizeBudgets } from './judge.ts';

/** The plan that a profile is compared with, or why there is none. */
export type Counterpart =
  | ({ readonly kind: 'plan'; readonly renamedFrom?: string } & PlanSnapshot)
  | (Extract<Baseline, { kind: 'missing' }> & { readonly isInvalid?: true });

/** The result of checking a plan against its budgets and its baseline. `plan` includes the findings of that check. */
export interface GateResult {
  readonly plan: Plan;
  readonly gate: Gate;
  /**
   * How well the design protects the effect, assessed with the baseline's impact and maximum delays so that editing
   * those inputs cannot hide a regression. Absent without a baseline.
   */
  readonly protection?: Protection;
}

const growthRule = 'baseline.growth';

const exceedsBaseline = ({ outcome, baseline }: BudgetVerdict): boolean =>
  !isPassingOutcome(outcome) && baseline !== undefined;

/** Replaces braces in the message, because a finding's message is a template in which `{id}` is a placeholder. */
const toFinding = (rule: RuleId, level: Finding['level'], message: string, advice: string): Finding => ({
  rule,
  level,
  message: message.replaceAll('{', '(').replaceAll('}', ')'),
  advice,
  figures: [],
  basis: 'stated',
});

/**
 * Passes the failed budgets that are relative to the baseline, if the change adds a `baseline.growth` entry to the
 * profile's `accept` list. An entry that the baseline already has does not count.
 */
function acceptGrowth(plan: Plan, gate: Gate, base: PlanSnapshot): Pick<GateResult, 'plan' | 'gate'> {
  const entries = listAcceptEntries(plan.profile).filter(({ rule }) => rule === growthRule);
  const addedEntry = entries.find((entry) => !isListed(entry, base.profile));
  const exceeded = gate.budgets.filter(exceedsBaseline);
  const advice =
    entries.length > 0
      ? spentAdvice.slice(0, -1)
      : `If this is intended, add ${growthRule} and a reason under accept in the profile`;
  const budgets = gate.budgets.map((verdict): BudgetVerdict => {
    if (!exceedsBaseline(verdict)) return verdict;
    const note = [verdict.note ?? [], addedEntry === undefined ? advice : `Accepted: ${addedEntry.reason}`]
      .flat()
      .join('. ');
    return { ...verdict, note, ...(addedEntry && { outcome: 'met' }) };
  });
  const message = `The change exceeds ${exceeded.map(({ expression }) => expression).join(' and ')}.`;
  const accepted = entries.map((entry) => ({
    ...entry,
    ...(entry === addedEntry && exceeded.length > 0 && { finding: toFinding(growthRule, 'failure', message, '') }),
  }));
  return {
    plan: accepted.length === 0 ? plan : { ...plan, accepted: [...accepted, ...(plan.accepted ?? [])] },
    gate: summarizeBudgets(budgets),
  };
}

/**
 * Adds the finding that the baseline is invalid. It is only a warning, so that a change that repairs an invalid profile
 * can pass.
 */
function reportInvalid(plan: Plan, reason: string): Plan {
  const message = `The baseline is invalid, so nothing was compared: ${reason}.`;
  const finding = toFinding('baseline.invalid', 'warning', message, 'Review the whole profile, not only this change.');
  const entry = listAcceptEntries(plan.profile).find(({ rule }) => rule === finding.rule);
  const { findings, accepted = [] } = plan;
  if (entry !== undefined) return withFindings(plan, { findings, accepted: [{ ...entry, finding }, ...accepted] });
  const failures = findings.filter(({ level }) => level === 'failure');
  return withFindings(plan, { findings: [...failures, finding, ...findings.slice(failures.length)] });
}

/** Judges a plan against its budgets and its baseline. `plan`, `check` and the library all use this. */
export function judgeGate(stated: Plan, budgets: readonly Budget[], baseline: Counterpart): GateResult {
  const judged = judgePlan(budgets, stated, baseline);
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
