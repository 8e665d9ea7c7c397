// The schemas of the results that JSON documents contain as they are, and the fields that schemas are made of.
export { costEstimate } from './results/bill.ts';
export {
  budgetChange,
  budgetVerdict,
  checkedProfile,
  fault,
  fleetTotals,
  ignoredQueue,
  totalBudget,
} from './results/check.ts';
export { cure } from './results/cure.ts';
export { acceptance, figureChange, recommendationCause, snapshotFinding, unseenEdit } from './results/diff.ts';
export { count, described, flag, number, type Shape, text, texts, unit } from './results/fields.ts';
export { designIdentity, designName } from './results/named-design.ts';
export { origin } from './results/origin.ts';
export { correctedPlan, flipPoint, missingInput } from './results/plan.ts';
export { guarantee, protection } from './results/protection.ts';
export { comparedSummary, summaryFigures } from './results/summary.ts';
export { uncertainty } from './results/uncertainty.ts';
export { verdict } from './results/verdict.ts';
