// This code is separate from ../verdict.ts, which `--version` loads and which therefore must not import the planner.
import { choosePolicy, type FailOn } from '../../gate/fail-on.ts';
import { listRefusals, type Objection } from '../../gate/refusals.ts';
import { type BudgetVerdict, type Gate, isRegression } from '../../model/index.ts';
import { exitCodes, type Verdict } from '../verdict.ts';

/** The budgets that fail the run: they are exceeded or cannot be evaluated, and `--fail-on` includes their level. */
function listFailedBudgets(gate: Gate | undefined, failOn: FailOn | undefined): readonly BudgetVerdict[] {
  const levels = choosePolicy(failOn).budgets;
  return (gate?.budgets ?? []).filter(
    ({ outcome, level }) => (outcome === 'broken' || outcome === 'unknown') && levels.includes(level),
  );
}

/**
 * Determines the exit code of one plan under `--fail-on`, with a message for each kind of failure.
 * @param objections The rule and level of each finding, including regressions against a baseline.
 * @param gate The results of the budget checks, if there were any.
 */
export function decidePlanVerdict(
  objections: readonly Objection[],
  gate: Gate | undefined,
  failOn: FailOn | undefined,
): Verdict {
  const rules = listRefusals(objections, choosePolicy(failOn)).map(({ rule }) => rule);
  const [regressions, failingRules] = [rules.filter(isRegression), rules.filter((rule) => !isRegression(rule))];
  const failedBudgets = listFailedBudgets(gate, failOn).map(({ expression }) => expression);
  const messages = [
    ...(regressions.length > 0 ? [`Less safe than the baseline: ${regressions.join(', ')}`] : []),
    ...(failingRules.length > 0 ? [`Findings at or above --fail-on ${failOn}: ${failingRules.join(', ')}`] : []),
    ...(failedBudgets.length > 0 ? [`Failed budgets: ${failedBudgets.join(', ')}`] : []),
  ];
  return { code: messages.length === 0 ? exitCodes.fine : exitCodes.limitBroken, messages };
}
