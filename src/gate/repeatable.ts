import type { BudgetVerdict, Gate } from '../model/index.ts';
import { readBudget } from './budget.ts';
import type { RepeatableGate, RepeatableVerdict } from './metric-limit.ts';

function addMetricLimit(verdict: BudgetVerdict): RepeatableVerdict {
  // The expression of a limit against the baseline is a sentence, which does not parse.
  const parsed = readBudget({ expression: verdict.expression, origin: verdict.origin });
  const [budget] = parsed.ok ? parsed.budgets : [];
  if (budget?.rule.kind !== 'comparison' || budget.rule.bound === undefined) return verdict;
  const { subject, ...bound } = budget.rule.bound;
  const metric = [...budget.figures.values()].find(({ id }) => id === subject);
  return metric ? { ...verdict, metricLimit: { ...metric, ...bound } } : verdict;
}

/** Adds to each verdict what the HTML page needs to judge its budget again, where that is possible. */
export const addMetricLimits = (gate: Gate): RepeatableGate => ({ ...gate, budgets: gate.budgets.map(addMetricLimit) });
