import { designOf, hasDedupTable } from '../designs/index.ts';
import { inputNumber } from '../evaluation/input-values.ts';
import type { Plan } from '../results/plan.ts';
import type { Requirement } from '../results/verdict.ts';

/** The requirements of the selected or the recommended design. */
export const findRequirements = ({ selected, verdict, recommendation }: Plan, key: string): readonly Requirement[] =>
  key === selected.key ? verdict.requirements : recommendation.requirements;

export const listOpenLimits = (plan: Plan, key: string): readonly Requirement[] =>
  findRequirements(plan, key).filter(({ state, limit }) => state === 'open' && limit !== undefined);

/**
 * Lists the open requirements that are not minor. With a dedup table, it also lists a stated resend delay, although
 * that requirement is met: the table's window has so little margin that the user must know the limit.
 */
export function listMainLimits(plan: Plan, key: string): readonly Requirement[] {
  const open = listOpenLimits(plan, key).filter(({ minor }) => minor !== true);
  const resend = inputNumber(plan.profile, 'narrowCheck.upstreamDelay');
  // An assumed delay adds to the resend delay, and its limit already includes the window's unused time. If there is
  // one, the resend requirement reuses its sentence.
  const partner = open.find(({ inputs: [input = ''] }) => plan.dedupTableWindow?.assumed.includes(input));
  return findRequirements(plan, key).flatMap((each) => {
    if (open.includes(each)) return each;
    if (each.id !== 'delay.upstream' || each.state !== 'met' || !(resend > 0) || !hasDedupTable(designOf({ key })))
      return [];
    return { ...each, limit: partner?.limit ?? each.text.slice(0, -1), ...(partner && { seconds: resend }) };
  });
}
