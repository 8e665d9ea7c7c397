// Apart from verdict.ts, which --version loads and which therefore must not import the planner.
import { choosePolicy, type FailOn } from '../../gate/fail-on.ts';
import { type BudgetVerdict, type Finding, type Gate, isBaselineRule } from '../../model/index.ts';
import { exitCodes, type Verdict } from '../verdict.ts';

type Judged = Pick<Finding, 'rule' | 'level'>;

/** The findings that `--fail-on` does not accept. */
export function refusedFindings(findings: readonly Judged[], failOn: FailOn | undefined): readonly Judged[] {
  return findings.filter(({ level }) => choosePolicy(failOn).findings.includes(level));
}

/** The budgets that make a run fail: those that do not hold, of the levels that `--fail-on` does not accept. */
function refusedBudgets(gate: Gate | undefined, failOn: FailOn | undefined): readonly BudgetVerdict[] {
  const levels = choosePolicy(failOn).budgets;
  return (gate?.budgets ?? []).filter(
    ({ outcome, level }) => (outcome === 'broken' || outcome === 'unknown') && levels.includes(level),
  );
}

/** The verdict on one plan and the budgets that it was held against. */
export function planVerdict(findings: readonly Judged[], gate: Gate | undefined, failOn: FailOn | undefined): Verdict {
  const regressions = choosePolicy(failOn).regressions ? findings.map(({ rule }) => rule).filter(isBaselineRule) : [];
  const refused = refusedFindings(findings, failOn).flatMap(({ rule }) => (isBaselineRule(rule) ? [] : rule));
  const broken = refusedBudgets(gate, failOn).map(({ expression }) => expression);
  const says = [
    ...(regressions.length > 0 ? [`Less safe than the baseline: ${regressions.join(', ')}`] : []),
    ...(refused.length > 0 ? [`Findings at or above --fail-on ${failOn}: ${refused.join(', ')}`] : []),
    ...(broken.length > 0 ? [`Failed budgets: ${broken.join(', ')}`] : []),
  ];
  return { code: says.length === 0 ? exitCodes.fine : exitCodes.limitBroken, says };
}
