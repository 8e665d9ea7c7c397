import type { CheckDocument } from '../documents/check.ts';
import { checkLevel, choosePolicy, type FailOn, failOnLevels } from '../gate/fail-on.ts';
import type { BudgetLevel, Plan } from '../model/index.ts';
import { renewBaseline } from '../report/plan/snapshot.ts';
import { fillRounded } from '../report/template.ts';
import { requireOneOf } from './arguments.ts';
import { type PlanSource, readPlanSource } from './plan-source.ts';

/** A budget, with the same fields as in a profile. */
export interface BudgetDefinition {
  readonly expression: string;
  readonly level?: BudgetLevel;
  readonly message?: string;
  /** The allowed change from the baseline plan, such as `+10%`. */
  readonly baseline?: string;
  /** A change from the baseline plan that always passes, such as `1 GB`. */
  readonly floor?: string;
}

export interface CheckOptions {
  /** Checked in addition to the budgets in the profile. A budget on a total is left to the `check` command. */
  readonly budgets?: readonly (string | BudgetDefinition)[];
  /** The check fails if the plan protects messages less well than this one. */
  readonly baseline?: PlanSource;
  /**
   * The lowest level of finding or budget that fails the check, by default `failure`. With `budget`, neither findings
   * nor regressions fail it.
   */
  readonly failOn?: FailOn;
}

/** An entry of `profiles` in the JSON of `check`. */
export type CheckResult = CheckDocument['profiles'][number];

/**
 * Checks a plan for failures, and against budgets and a baseline. Asynchronous because the expression parser loads on first use.
 * @throws InputError if a budget or the baseline is invalid.
 */
export async function check(
  plan: Plan,
  { budgets = [], baseline, failOn = checkLevel }: CheckOptions = {},
): Promise<CheckResult> {
  const policy = choosePolicy(requireOneOf('failOn', failOn, failOnLevels));
  const { BudgetParser, buildFleetRow, judgeWithFixes, noBaseline, omitTotals } = await import('../gate/index.ts');
  const parser = new BudgetParser();
  const given = parser.parseStatements(
    budgets.map((budget, index) => ({
      ...(typeof budget === 'string' ? { expression: budget } : budget),
      origin: { kind: 'program' },
      place: `budgets[${index}]`,
    })),
  );
  const base = baseline === undefined ? undefined : renewBaseline(readPlanSource('baseline', baseline), plan.profile);
  const all = omitTotals([...given, ...parser.parseProfile(plan.profile)]);
  const judged = judgeWithFixes(plan, all, base === undefined ? noBaseline : { kind: 'plan', ...base });
  const options = { policy, fill: fillRounded };
  const { profileDocument } = await import('../report/fleet/csv-json.ts');
  return profileDocument(
    buildFleetRow(plan.profile.name ?? 'profile', judged.plan, judged.gate, options, judged.protection),
  );
}
