import { designOf, type DesignReview, type Plan } from '../../model/index.ts';
import type { Text } from '../content.ts';
import { findProblem } from '../sections/problem.ts';
import { present, templateText } from '../template.ts';
import type { Statement } from './parts.ts';
import { describeRetention } from './retention.ts';

/** The other chosen values are in the headline or in the sentence on the window. */
const scaleInputs: ReadonlySet<string> = new Set(['inbox.messagesPerTransaction', 'provision.shards']);

const listScale = ({ decisions }: Plan): Plan['decisions'] => decisions.filter(({ input }) => scaleInputs.has(input));

/** Whether the user can keep their own design, so that the rest of the summary describes it. */
export const isKept = ({ verdict }: DesignReview): boolean => verdict === 'recommended' || verdict === 'acceptable';

/** @param stated the plan before its fixes, or `plan` itself if it has none */
function describeReview(stated: Plan, plan: Plan, review: DesignReview): string | undefined {
  const yours = `${stated === plan ? 'Your' : 'With the fix, your'} design (${review.name})`;
  if (review.verdict === 'recommended') return `${yours} is the recommended one.`;
  if (review.verdict === 'acceptable') return `${yours} is correct.`;
  const isReported =
    findProblem(stated)?.concerns?.role === 'reviewed' || findProblem(stated)?.inputs?.[0] === 'design';
  return isReported ? undefined : review.headline.replace('This design', yours);
}

/**
 * The verdict on the user's design, and what to build with the values that the planner chose.
 * @param stated the plan before its fixes, or `plan` itself if it has none
 * @param assumed the inputs whose values the summary gives as assumptions
 */
export function listRecommendations(stated: Plan, plan: Plan, assumed: ReadonlySet<string>): readonly Statement[] {
  const { recommendation, review } = plan;
  const hasProblem = findProblem(stated) !== undefined;
  const say = (...templates: readonly (string | undefined)[]): Text =>
    templateText(present(templates).join(' ').trim(), plan);
  const state = (isVerdict: boolean, sentences: readonly Text[]): Statement => ({
    kind: 'statement',
    topic: 'design',
    ...(isVerdict && !hasProblem ? { mark: '✓', tone: 'good' } : { mark: '→' }),
    sentences,
  });
  const retention = describeRetention(plan, designOf(recommendation), assumed);
  const scale = listScale(plan).map(({ text, reason }) => say(text, hasProblem ? undefined : reason));
  const verdict = review && describeReview(stated, plan, review);
  const reasons: readonly Statement[] =
    hasProblem || scale.length > 0 || recommendation.reason === undefined
      ? []
      : [{ kind: 'statement', topic: 'reason', sentences: [say(recommendation.reason)] }];
  if (review?.verdict === 'acceptable') {
    const own = describeRetention(plan, designOf(review), assumed);
    const first = say('Recommended:', recommendation.headline, retention === own ? undefined : retention);
    return [state(true, [say(verdict, own), ...scale]), state(false, [first]), ...reasons];
  }
  if (review === undefined || review.verdict === 'recommended') {
    const opening = verdict ?? (stated === plan ? undefined : 'With the fix:');
    return [state(true, [say(opening, recommendation.headline, retention), ...scale]), ...reasons];
  }
  return [
    ...(verdict === undefined ? [] : [state(false, [say(verdict)])]),
    state(false, [say('Recommended:', recommendation.headline, retention), ...scale]),
    ...reasons,
  ];
}
