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
  type SnapshotAcceptance,
  withFindings,
} from '../model/index.ts';
import type { Budget } from './budget.ts';
import { addRegressions, isListed, judgeAgainst, spentAdvice } from './judge-change.ts';
import { judgePlan } from './judge-plan.ts';
import { type Baseline, isPassingOutcome, summarizeBudgets } from './judge.ts';

/** The plan that a profile is compared with, or why there is none. */
export type Counterpart =
  | ({ readonly kind: 'plan'; readonly renamedFrom?: string } & PlanSnapshot)
  | (Extract<Baseline, { kind: 'missing' }> & Partial<Uncompared>);

/** A baseline that exists, or may exist, but that nothing can be compared with. */
interface Uncompared {
  readonly isInvalid: true;
  readonly reason: string;
  /** A sentence that says how to get a comparison. */
  readonly remedy?: string | undefined;
  /** The entries under `accept` that could still be read there. */
  readonly spent?: readonly SnapshotAcceptance[];
}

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

export const growthRule = 'baseline.growth';

const exceedsBaseline = ({ outcome, baseline }: BudgetVerdict): boolean =>
  !isPassingOutcome(outcome) && baseline !== undefined;

/** The texts of a finding are templates, in which `{id}` is a placeholder. */
const replaceBraces = (text: string): string => text.replaceAll('{', '(').replaceAll('}', ')');

const toFinding = (rule: RuleId, message: string, advice: string): Finding => ({
  rule,
  level: 'failure',
  message: replaceBraces(message),
  advice: replaceBraces(advice),
  figures: [],
  basis: 'stated',
});

/**
 * Passes the failed budgets that are relative to the baseline, if the change adds a `baseline.growth` entry to the
 * profile's `accept` list. An entry that the baseline already has does not count.
 */
function acceptGrowth(plan: Plan, gate: Gate, base: PlanSnapshot): Pick<GateResult, 'plan' | 'gate'> {
  const entries = listAcceptEntries(plan.profile).filter(({ rule }) => rule === growthRule);
  const addedEntry = entries.find((entry) => !isListed(entry, listAcceptEntries(base.profile)));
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
    ...(entry === addedEntry && exceeded.length > 0 && { finding: toFinding(growthRule, message, '') }),
  }));
  return {
    plan: accepted.length === 0 ? plan : { ...plan, accepted: [...accepted, ...(plan.accepted ?? [])] },
    gate: summarizeBudgets(budgets),
  };
}

/** Adds the failure that nothing was compared. A change that repairs its baseline can also hide a regression. */
function reportInvalid(plan: Plan, { reason, remedy, spent = [] }: Omit<Uncompared, 'isInvalid'>): Plan {
  const rule = 'baseline.invalid';
  const accept = `To merge without a comparison, review the whole profile, and add ${rule} and a reason under accept in it.`;
  const advice = remedy === undefined ? accept : `${remedy} ${accept}`;
  const finding = toFinding(rule, `The change cannot be compared with its baseline: ${reason}.`, advice);
  return withFindings(plan, addRegressions(plan, [finding], plan.profile, spent));
}

/** Judges a plan against its budgets and its baseline. `plan`, `check` and the library all use this. */
export function judgeGate(stated: Plan, budgets: readonly Budget[], baseline: Counterpart): GateResult {
  const judged = judgePlan(budgets, stated, baseline);
  if (baseline.kind === 'missing') {
    const plan = baseline.isInvalid === true ? reportInvalid(stated, baseline) : stated;
    return { plan, gate: judged };
  }
  if (baseline.protection === undefined) {
    const reason = 'this version cannot plan the inputs of the saved plan';
    const spent = listAcceptEntries(baseline.profile);
    return { plan: reportInvalid(stated, { reason, remedy: 'Save the baseline again.', spent }), gate: judged };
  }
  const { protection, ...compared } = judgeAgainst<Finding>(baseline, {
    ...stated,
    protection: assessProtection(stated),
  });
  return { ...acceptGrowth(withFindings(stated, compared), judged, baseline), ...(protection && { protection }) };
}
