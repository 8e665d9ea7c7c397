import { adaptPlan } from '../../ddl/adapt.ts';
import { renderDdl } from '../../ddl/index.ts';
import { chooseTarget, isDialect } from '../../ddl/targets.ts';
import { InputError } from '../../errors/input-error.ts';
import { type Plan, planToBuild } from '../../model/index.ts';
import { listDesignProblems } from '../plan/design-problems.ts';
import { fillRounded } from '../template.ts';

export function titleScript(plan: Plan): string {
  const target = chooseTarget(planToBuild(plan), undefined, 'consumer');
  if (isDialect(target)) return 'SQL';
  return target === 'steps' ? 'Handler steps' : 'Handler code';
}

/** What `ddl` prints for the plan, or why it prints nothing. */
export function printScript(stated: Plan): string {
  const plan = planToBuild(stated);
  if (plan.review?.verdict === 'impossible') return fillRounded(plan.review.headline, plan);
  try {
    const { printed, judged } = adaptPlan(plan, undefined, {});
    return renderDdl(printed, undefined, {}, listDesignProblems(judged));
  } catch (error) {
    // The rest of the report is valid even if `ddl` rejects the table, so show the error in place of the script.
    if (error instanceof InputError) return error.message;
    throw error;
  }
}
