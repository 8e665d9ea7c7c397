import {
  describeBatch,
  describeTableConditions,
  describeShards,
  designOf,
  type DesignReview,
  findKeyTable,
  type Plan,
  storeName,
} from '../../model/index.ts';
import { findOwner, hasOneWindow, isOpen, quantity } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { awaitsLibrary } from '../sections/library.ts';
import { findProblem } from '../sections/problem.ts';
import { present, templateText } from '../template.ts';
import { describeResidual } from './limits.ts';
import type { Statement, Topic } from './parts.ts';
import { describeIdleWindow, describeRetention } from './retention.ts';
import { findResources } from '../headline.ts';

/** The other chosen values are in the headline or in the sentence on the window. */
const scaleInputs: ReadonlySet<string> = new Set(['inbox.messagesPerTransaction', 'provision.shards']);

/** A table for a plain insert always needs its reason. */
const rejectsUniqueKey = ({ recommendation }: Plan): boolean =>
  recommendation.rejected.some((design) => designOf(design).hasUniqueRow === true && design.step === 'cost');

/** Explains why there are more rows than messages. */
function countHandlers({ profile, recommendation }: Plan): string | undefined {
  const handlers = quantity(profile, 'workload.handlers') ?? 1;
  const hasKeys = findKeyTable(designOf(recommendation)) !== undefined;
  return handlers > 1 && hasKeys ? `Each of the ${handlers} handlers has its own keys.` : undefined;
}

/** The decisions of a plan are for the user's design, so another one has its batch and shards with its resources. */
function describeOtherScale(plan: Plan): readonly string[] {
  const { profile, recommendation } = plan;
  const { batch, shards } = findResources(plan, designOf(recommendation)) ?? {};
  return [
    ...(batch !== undefined && isOpen(profile, 'inbox.messagesPerTransaction') ? [describeBatch(batch)] : []),
    ...(shards !== undefined && isOpen(profile, 'provision.shards')
      ? [describeShards(shards, storeName(profile))]
      : []),
  ];
}

/** @param stated the plan before its fixes, or `plan` itself if it has none */
function describeReview(stated: Plan, plan: Plan, review: DesignReview): string | undefined {
  // A design that the fix names is not the user's.
  if (stated.corrected?.changes.some(({ input }) => input === 'design') && stated.review?.key !== review.key)
    return undefined;
  const yours = `${stated === plan ? 'Your' : 'With the fix, your'} design (${review.name})`;
  const condition = describeTableConditions(plan.profile, designOf(review));
  if (review.verdict === 'recommended')
    return `${yours} is the recommended one.${condition === undefined ? '' : ` It is correct ${condition}.`}`;
  const { objection } = review;
  if (objection === undefined) return `${yours} is ${present(['correct', condition]).join(' ')}.`;
  const problem = findProblem(stated);
  const isReported =
    problem !== undefined &&
    (problem.concerns?.role === 'reviewed' ||
      problem.inputs?.[0] === 'design' ||
      problem.rule === objection.requirement);
  return isReported ? undefined : `${yours} ${objection.text}`;
}

/**
 * The verdict on the user's design, and what to build with the values that the planner chose.
 * @param stated the plan before its fixes, or `plan` itself if it has none
 * @param assumed the inputs whose values the summary gives as assumptions
 */
export function listRecommendations(stated: Plan, plan: Plan, assumed: ReadonlySet<string>): readonly Statement[] {
  const { recommendation, review } = plan;
  const hasProblem = findProblem(stated) !== undefined;
  const condition = describeTableConditions(plan.profile, designOf(review ?? recommendation));
  const say = (templates: readonly (string | undefined)[]): readonly Text[] =>
    present(templates).flatMap((template) => (template === '' ? [] : [templateText(template, plan)]));
  const state = (isVerdict: boolean, ...templates: readonly (string | undefined)[]): Statement => ({
    kind: 'statement',
    topic: 'design',
    ...(isVerdict && stated.verdict.safe ? { mark: '✓', tone: 'good' } : { mark: '→' }),
    sentences: say(templates),
  });
  const residual = plan.designs
    .filter(({ key }) => key === recommendation.key)
    .flatMap((design) => describeResidual(plan, design));
  const withResidual = (statement: Statement): Statement => ({
    ...statement,
    sentences: [...statement.sentences, ...residual],
  });
  const retention = describeRetention(plan, designOf(recommendation), assumed);
  const decided = plan.decisions.filter(({ input }) => scaleInputs.has(input));
  const isSelected = plan.selected.key === recommendation.key;
  const scale = isSelected ? decided : [];
  // A fix can lengthen the window that --window has set, which does not make that flag idle.
  const idle = hasOneWindow(stated.profile) ? undefined : describeIdleWindow(plan);
  const details = [
    review?.verdict === 'acceptable' ? undefined : idle,
    countHandlers(plan),
    ...(isSelected ? scale.map(({ text }) => text) : describeOtherScale(plan)),
  ];
  const verdict = review ? describeReview(stated, plan, review) : condition && `Your table is correct ${condition}.`;
  const labelled = `Recommended: ${recommendation.instruction}`;
  const explain = (topic: Topic, templates: readonly (string | undefined)[]): readonly Statement[] =>
    say(templates).map((sentence) => ({ kind: 'statement', topic, sentences: [sentence] }));
  const isInsert = rejectsUniqueKey(plan);
  const usual = scale.length > 0 || isInsert ? scale.map(({ reason }) => reason) : [recommendation.reason];
  const reasons = [
    ...explain('reason', hasProblem ? [] : usual),
    ...explain('simpler-design', isInsert ? [recommendation.reason] : []),
  ];
  if (awaitsLibrary(stated))
    return [
      state(
        false,
        'Without the library, this plan knows neither its cleanup nor its writes, and sizes a table of your own.',
      ),
    ];
  // The design of a library was neither chosen by the user nor compared with others.
  if (findOwner(plan.profile) && isSelected)
    return [withResidual(state(true, recommendation.instruction, retention, ...details))];
  if (review?.verdict === 'acceptable') {
    const own = describeRetention(plan, designOf(review), assumed);
    const recommend = (opening: string): Statement =>
      withResidual(state(false, opening, retention === own ? '' : retention, ...details));
    return [
      state(true, verdict, own, idle, ...decided.map(({ text }) => text)),
      { ...recommend(labelled), shorter: recommend(`Recommended: ${recommendation.name}.`) },
      ...reasons,
    ];
  }
  if (review === undefined || review.verdict === 'recommended') {
    // A user who has named the design needs its load more than its description.
    const shorter =
      review && verdict !== undefined ? withResidual(state(true, verdict, retention, ...details)) : undefined;
    return [
      { ...withResidual(state(true, verdict, recommendation.instruction, retention, ...details)), shorter },
      ...reasons,
    ];
  }
  return [
    ...(verdict === undefined ? [] : [state(false, verdict)]),
    withResidual(state(false, labelled, retention, ...details)),
    ...reasons,
  ];
}
