import type { BudgetLevel, Level } from '../model/index.ts';

/** The values of `--fail-on`, from strict to lenient: the mildest finding that makes a run exit with 1. */
export const failOnLevels = ['warning', 'failure', 'never'] as const;

/** One of the values of `--fail-on`. */
export type FailOn = (typeof failOnLevels)[number];

const refusedLevels: Readonly<Record<FailOn, readonly Level[]>> = {
  warning: ['warning', 'failure'],
  failure: ['failure'],
  never: [],
};

/** The levels of findings that make a run fail: without `--fail-on` none does. */
export const refusedFindingLevels = (failOn: FailOn | undefined): readonly Level[] => refusedLevels[failOn ?? 'never'];

/** The levels of broken budgets that make a run fail: whoever sets a budget means it, unless `--fail-on` says less. */
export function refusedBudgetLevels(failOn: FailOn | undefined): readonly BudgetLevel[] {
  return refusedLevels[failOn ?? 'failure'].filter((level) => level !== 'info');
}
