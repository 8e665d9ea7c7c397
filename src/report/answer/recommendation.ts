import {
  describeTableConditions,
  designOf,
  type DesignReview,
  type Plan,
  rateRequirement,
  switchesDesign,
} from '../../model/index.ts';
import { findOwningLibrary } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { joinSentences } from '../content.ts';
import { awaitsLibrary } from '../sections/library.ts';
import { findProblem } from '../sections/problem.ts';
import { omitUndefined, templateText } from '../template.ts';
import type { Statement } from './parts.ts';
import { describeRepeat } from './residual.ts';
import type { Step } from './steps.ts';

function describeReview(stated: Plan, fixed: Plan, review: DesignReview): string | undefined {
  // If the fix switches to another design, the reviewed design is no longer the user's, so say nothing about it.
  if (switchesDesign(stated, fixed.selected)) return undefined;
  const yours = `${stated.corrected === undefined ? 'Your' : 'With the fix, your'} design (${fixed.selected.name})`;
  const condition = describeTableConditions(fixed.profile, designOf(fixed.selected));
  if (review.verdict === 'recommended')
    return `${yours} is the recommended one.${condition === undefined ? '' : ` It is correct ${condition}.`}`;
  const { objection } = review;
  if (objection === undefined) return `${yours} is ${omitUndefined(['correct', condition]).join(' ')}.`;
  const problem = findProblem(stated);
  const isReported =
    problem !== undefined &&
    (problem.concerns?.role === 'reviewed' ||
      problem.inputs?.[0] === 'design' ||
      problem.rule === objection.requirement);
  return isReported ? undefined : `${yours} ${objection.text}`;
}

/**
 * The verdict on the user's design, and what to build. Each statement starts with the name of its design.
 * @param steps how to implement the user's design if they can keep it, and otherwise the recommended one
 */
export function listRecommendations(stated: Plan, fixed: Plan, steps: readonly Step[]): readonly Statement[] {
  const { recommendation, review, profile } = fixed;
  const texts = steps.map(({ text }) => text);
  // `isVerdict` marks the statement that judges the plan. It gets a ✓ if the plan is safe as stated.
  const state = (
    isVerdict: boolean,
    opening: Text,
    list: readonly Text[] = [],
    ...rest: readonly Text[]
  ): Statement => ({
    kind: 'statement',
    topic: 'design',
    ...(isVerdict && stated.verdict.safe ? { mark: '✓', tone: 'good' } : { mark: '→' }),
    ...(list.length > 1 ? { steps: list, sentences: [opening, ...rest] } : { sentences: [opening, ...list, ...rest] }),
  });
  if (awaitsLibrary(stated))
    return [
      state(
        false,
        'Without the library, this plan knows neither its cleanup nor its writes, and sizes a table of your own.',
      ),
    ];
  const recommend = (isVerdict: boolean, role = 'Recommended', ...rest: readonly Text[]): Statement => {
    const name = { strong: `${role}: ${recommendation.name}` };
    const repeat = describeRepeat(profile, designOf(recommendation));
    return repeat === undefined
      ? { ...state(isVerdict, name, texts, ...rest), startsWithName: true }
      : state(isVerdict, [name, `. ${repeat}`], texts, ...rest);
  };
  const library = findOwningLibrary(profile);
  // The design of a library was neither chosen by the user nor compared with others.
  if (library && fixed.selected.key === recommendation.key) return [recommend(true, `Built into ${library.name}`)];
  if (review === undefined) {
    const condition = describeTableConditions(profile, designOf(recommendation));
    const proviso = condition === undefined ? [] : [templateText(`Your table is correct ${condition}.`, fixed)];
    const awaitsRate = fixed.verdict.requirements.some(({ id }) => id === rateRequirement);
    const caveat = awaitsRate ? ['The rate, which is not set, can call for another design.'] : [];
    return [recommend(true, 'Recommended', ...caveat, ...proviso)];
  }
  const template = describeReview(stated, fixed, review);
  if (template === undefined) return [recommend(false)];
  const verdict = templateText(template, fixed);
  const isKept = review.verdict === 'recommended' || review.verdict === 'acceptable';
  const repeat = describeRepeat(profile, designOf(fixed.selected));
  return isKept
    ? [state(true, repeat ? joinSentences([verdict, repeat]) : verdict, texts)]
    : [state(false, verdict), recommend(false)];
}
