import type { BudgetLevel, Level } from '../model/index.ts';

/** The values of `--fail-on` for a command without budgets: the mildest finding that makes a run exit with 1. */
export const findingThresholds = ['warning', 'failure', 'never'] as const;

/** The values of `--fail-on`, from strict to lenient. */
export const failOnLevels = ['warning', 'failure', 'budget', 'never'] as const;

/** One of the values of `--fail-on`. */
export type FailOn = (typeof failOnLevels)[number];

/** What makes a run fail. */
export interface FailurePolicy {
  readonly findings: readonly Level[];
  readonly budgets: readonly BudgetLevel[];
  /** Whether a change that is less safe than its baseline does. */
  readonly regressions: boolean;
}

const policies: Readonly<Record<FailOn, FailurePolicy>> = {
  warning: { findings: ['warning', 'failure'], budgets: ['warning', 'failure'], regressions: true },
  failure: { findings: ['failure'], budgets: ['failure'], regressions: true },
  budget: { findings: [], budgets: ['failure'], regressions: false },
  never: { findings: [], budgets: [], regressions: false },
};

/** Without `--fail-on`, a budget or a baseline is enforced because the user asked for it. */
export const choosePolicy = (failOn: FailOn | undefined): FailurePolicy =>
  failOn === undefined ? { ...policies.budget, regressions: true } : policies[failOn];
