export { readCondition } from './constraint.ts';
export { designKey, diffPlans, judgeSnapshot } from './diff.ts';
export {
  type Budget,
  createBudgetReader,
  type BudgetStatement,
  limitsTotal,
  omitTotals,
  readBudget,
} from './budget.ts';
export { buildErrorRow, summarizeFleet } from './fleet.ts';
export { buildFindingsRow, buildFleetRow, type FleetRowOptions } from './fleet.ts';
export { type Baseline, isPassingOutcome, judgeBudgets, noBaseline } from './judge.ts';
export { judgeWithFixes } from './budget-fix.ts';
export type { Counterpart } from './judge-gate.ts';
export { pairRenames, type Renames, type UnpairedProfile } from './renames.ts';
export { listUnselectedEdits } from './setting-edits.ts';
export { findCauses } from './causes.ts';
export { compareBudgets } from './budget-changes.ts';
export { affectsPlan, compareVersions, type ProfileVersion } from './profile-change.ts';
export type { BudgetProblem } from './problem.ts';
export { readSavedPlan, type SavedPlan } from './saved-plan.ts';
export { BudgetParser, extractBudgetStatements } from './budget-parser.ts';
export { solveKey } from './solve-key.ts';
