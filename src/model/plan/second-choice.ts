import { designOf } from '../designs/index.ts';
import { withValues } from '../inputs/profile.ts';
import { findPlainInbox, isInboxEnough } from '../recommend/alternative.ts';
import { isKept } from '../recommend/review.ts';
import type { Plan } from '../results/plan.ts';
import type { Verdict } from '../results/verdict.ts';
import { plan, unprinted } from './plan.ts';

const isManageable = ({ profile, figures, recommendation }: Plan): boolean =>
  isInboxEnough({ profile, value: (id) => figures.get<string>(id)?.value, assumed: [] }, designOf(recommendation));

/** Whether the user has a plain inbox that is safe, and not worth replacing with the recommended design. */
export function hasSimplerInbox(planned: Plan): boolean {
  const { profile, review } = planned;
  return review?.key === findPlainInbox(profile).key && isKept(review) && isManageable(planned);
}

/** Whether to offer such an inbox. Planning with it must add no failure or warning. */
export function allowsSimplerInbox(planned: Plan): boolean {
  if (planned.review !== undefined || !isManageable(planned)) return false;
  const other = plan(withValues(planned.profile, { design: 'inbox-table' }), unprinted);
  return (
    hasSimplerInbox(other) &&
    other.findings.every(
      ({ rule, level }) =>
        level === 'info' || planned.findings.some((each) => each.rule === rule && each.level === level),
    )
  );
}

const exceedsWindow = ({ requirements }: Pick<Verdict, 'requirements'>): boolean =>
  requirements.some(({ kind, problem }) => kind === 'delay' && problem !== undefined);

/** Whether to advise no change: the user's design is such an inbox, or the stated window is too short only for the recommended one. */
export const isOwnPreferred = (planned: Plan): boolean =>
  hasSimplerInbox(planned) ||
  (planned.review?.verdict === 'acceptable' &&
    exceedsWindow(planned.recommendation) &&
    !exceedsWindow(planned.verdict));
