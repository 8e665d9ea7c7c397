// Apart from verdict.ts, which --version loads and which therefore must not import the planner.
import { choosePolicy, type FailOn } from '../../gate/fail-on.ts';
import { listRefusals, type Objection } from '../../gate/refusals.ts';
import { type BudgetVerdict, type Gate, isRegression } from '../../model/index.ts';
import { exitCodes, type Verdict } from '../verdict.ts';

/** The budgets that make a run fail: those that do not hold, of the levels that `--fail-on` does not accept. */
function refusedBudgets(gate: Gate | undefined, failOn: FailOn | undefined): readonly BudgetVerdict[] {
  const levels = choosePolicy(failOn).budgets;
  return (gate?.budgets ?? []).filter(
    ({ outcome, level }) => (outcome === 'broken' || outcome === 'unknown') && levels.includes(level),
  );
}

/** The verdict on one plan and the budgets that it was held against. */
export function planVerdict(
  objections: readonly Objection[],
  gate: Gate | undefined,
  failOn: FailOn | undefined,
): Verdict {
  const rules = listRefusals(objections, choosePolicy(failOn)).map(({ rule }) => rule);
  const [regressions, refused] = [rules.filter(isRegression), rules.filter((rule) => !isRegression(rule))];
  const broken = refusedBudgets(gate, failOn).map(({ expression }) => expression);
  const says = [
    ...(regressions.length > 0 ? [`Less safe than the baseline: ${regressions.join(', ')}`] : []),
    ...(refused.length > 0 ? [`Findings at or above --fail-on ${failOn}: ${refused.join(', ')}`] : []),
    ...(broken.length > 0 ? [`Failed budgets: ${broken.join(', ')}`] : []),
  ];
  return { code: says.length === 0 ? exitCodes.fine : exitCodes.limitBroken, says };
}
