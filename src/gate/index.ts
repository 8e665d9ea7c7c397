export { readConstraint } from './constraint.ts';
export { designKey, diffPlans } from './diff.ts';
export { type Budget, budgetReader, type BudgetStatement, readBudget } from './budget.ts';
export { faultyRow, fleetOf } from './fleet.ts';
export { findingsRow, fleetRow, type FleetRowOptions } from './fleet.ts';
export { type Baseline, type Figures, holds, judgeBudgets, judgePlan, noBaseline } from './judge.ts';
export type { BudgetProblem } from './problem.ts';
export { readSavedPlan, type SavedPlan } from './saved-plan.ts';
export { BudgetBook, fileStatements } from './budget-book.ts';
