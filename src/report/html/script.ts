import { keysOwnRow, listSpecs } from '../../ddl/design.ts';
import { renderDdl } from '../../ddl/index.ts';
import { chooseTarget, isDialect, requireStore } from '../../ddl/targets.ts';
import { InputError } from '../../errors/input-error.ts';
import { type Plan, planToBuild } from '../../model/index.ts';
import { nameDownload } from '../plan/profile-files.ts';
import { fillRounded } from '../template.ts';
import { prepareScript } from '../steps/script-header.ts';
import { linkField } from './field-links.ts';
import { type Html, html } from './markup.ts';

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
    const { printed, preface } = prepareScript(plan, undefined, {});
    return renderDdl(printed, undefined, {}, preface);
  } catch (error) {
    // The rest of the report is valid even if `ddl` rejects the table, so show the error in place of the script.
    if (error instanceof InputError) return error.message;
    throw error;
  }
}

function namesStore(plan: Plan): boolean {
  try {
    requireStore(plan, undefined, {});
    return true;
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}

/** Says which command turns the downloaded profile into code. */
export function renderCommand(stated: Plan): Html {
  const plan = planToBuild(stated);
  if (plan.review?.verdict === 'impossible') return html`This design is not possible here, so it has no code.`;
  const command = `dedup-planner ddl ${nameDownload(stated.profile)}.yaml`;
  if (namesStore(plan)) {
    const output = chooseTarget(plan, undefined, 'consumer') === 'steps' ? 'handler steps' : 'code';
    return html`To get the ${output} from the downloaded profile, run <code>${command}</code>.`;
  }
  // A design without a table, such as Kafka transactions, needs no database.
  if (!keysOwnRow(plan) && listSpecs(plan, 'consumer').length + listSpecs(plan, 'producer').length === 0)
    return html`To get the handler steps from the downloaded profile, run <code>${command} --for steps</code>.`;
  return html`To get PostgreSQL code from the downloaded profile, run <code>${command} --for postgres</code>. For other
    code, select your ${linkField('effect.system', 'database')} and download the profile again.`;
}
