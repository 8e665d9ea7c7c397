import {
  describeBatch,
  describeShards,
  describeTableConditions,
  type Design,
  designOf,
  type DesignReview,
  findKeyTable,
  findResources,
  isOwnPreferred,
  type Plan,
  storeName,
} from '../../model/index.ts';
import { findOwner, isOpen, lowerFirst, quantity } from '../../model/inputs.ts';
import { joinSentences, plainText, type Text } from '../content.ts';
import { awaitsLibrary } from '../sections/library.ts';
import { findProblem } from '../sections/problem.ts';
import { present, templateText } from '../template.ts';
import { describeResidual } from './limits.ts';
import type { Statement } from './parts.ts';
import { describeCovered, describeIdleWindow, describeRetention } from './retention.ts';
import { summarizeLimits } from './safe-if.ts';
import { endorseOwn, offerInbox, weighChange } from './second-choice.ts';

/** The other chosen values are in the headline or in the sentence on the window. */
const scaleInputs: ReadonlySet<string> = new Set(['inbox.messagesPerTransaction', 'provision.shards']);

/** Explains why there are more rows than messages. */
function countHandlers({ profile }: Plan, design: Design): string | undefined {
  const handlers = quantity(profile, 'workload.handlers') ?? 1;
  const hasKeys = findKeyTable(design) !== undefined;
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

/** A design that is only reviewed has no instruction, which would say this. */
function describeAtomicity({ verdict }: Plan): string | undefined {
  const condition = verdict.requirements.find(
    ({ kind, inputs }) => kind === 'condition' && inputs.includes('practices.marker'),
  );
  return condition?.state === 'open' ? `Check that ${lowerFirst(condition.text)}` : undefined;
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

/** Templates with the window of a design, and the other values that the planner chose for it. */
function describeValues(stated: Plan, plan: Plan, design: Design): readonly (string | undefined)[] {
  const isSelected = design.key === plan.selected.key;
  const scale = plan.decisions.filter(({ input }) => scaleInputs.has(input));
  return [
    describeRetention(stated, plan, design),
    describeIdleWindow(plan, design),
    stated.verdict.safe && design.key === stated.verdict.key ? describeCovered(plan, design) : undefined,
    countHandlers(plan, design),
    ...(isSelected
      ? scale.flatMap(({ text, reason }) => (stated === plan ? [text, reason] : text))
      : describeOtherScale(plan)),
  ];
}

/** Some templates as one paragraph, or none if they are empty. */
function writeParagraph(plan: Plan, ...templates: readonly (string | undefined)[]): readonly Text[] {
  const sentences = present(templates).filter((template) => template !== '');
  return sentences.length === 0 ? [] : [joinSentences(sentences.map((template) => templateText(template, plan)))];
}

/** What to build, why, and what it leaves. */
function describeRecommended(stated: Plan, plan: Plan): readonly Text[] {
  const { recommendation, designs } = plan;
  const offer = offerInbox(plan);
  const values = describeValues(stated, plan, designOf(recommendation));
  // The offer already weighs the design against an inbox, but not against a unique key.
  const hasReason =
    offer === undefined || recommendation.rejected.some((each) => designOf(each).hasUniqueRow && each.step === 'cost');
  return [
    ...writeParagraph(plan, recommendation.instruction, ...values, hasReason ? recommendation.reason : undefined),
    ...designs.filter(({ key }) => key === recommendation.key).flatMap((design) => describeResidual(plan, design)),
    ...(offer === undefined ? [] : [offer]),
  ];
}

/** "Safe if" describes the user's design, so whoever follows the recommendation needs the conditions that it adds. */
function describeOtherLimits(plan: Plan, key: string): Text {
  const shared = new Set(summarizeLimits(plan, key).sentences.map(plainText));
  const added = summarizeLimits(plan, plan.recommendation.key).sentences.filter((text) => !shared.has(plainText(text)));
  return joinSentences([
    ...(added.length === 0 ? [] : ['It has conditions of its own:', ...added]),
    'The settings and conditions below are for your design.',
  ]);
}

/**
 * The verdict on the user's design, and what to build. Each statement starts with the name of its design.
 * @param stated the plan before its fixes, or `plan` itself if it has none
 */
export function listRecommendations(stated: Plan, plan: Plan): readonly Statement[] {
  const { recommendation, review, profile } = plan;
  const state = (isVerdict: boolean, ...sentences: readonly Text[]): Statement => ({
    kind: 'statement',
    topic: 'design',
    ...(isVerdict && stated.verdict.safe ? { mark: '✓', tone: 'good' } : { mark: '→' }),
    sentences,
  });
  if (awaitsLibrary(stated))
    return [
      state(
        false,
        'Without the library, this plan knows neither its cleanup nor its writes, and sizes a table of your own.',
      ),
    ];
  const recommend = (isVerdict: boolean, role = 'Recommended', ...rest: readonly Text[]): Statement => ({
    ...state(isVerdict, { strong: `${role}: ${recommendation.name}` }, ...describeRecommended(stated, plan), ...rest),
    startsWithName: true,
  });
  const library = findOwner(profile);
  // The design of a library was neither chosen by the user nor compared with others.
  if (library && plan.selected.key === recommendation.key) return [recommend(true, `Built into ${library.name}`)];
  if (review === undefined) {
    const condition = describeTableConditions(profile, designOf(recommendation));
    return [
      recommend(true, 'Recommended', ...writeParagraph(plan, condition && `Your table is correct ${condition}.`)),
    ];
  }
  const [verdict] = writeParagraph(plan, describeReview(stated, plan, review));
  if (verdict === undefined) return [recommend(false)];
  if (review.verdict === 'recommended') return [state(true, verdict, ...describeRecommended(stated, plan))];
  if (review.verdict !== 'acceptable') return [state(false, verdict), recommend(false)];
  const own = [describeAtomicity(plan), ...describeValues(stated, plan, designOf(review))];
  return isOwnPreferred(plan)
    ? [state(true, verdict, ...writeParagraph(plan, ...own, endorseOwn(plan)))]
    : [
        state(true, verdict, ...writeParagraph(plan, ...own, weighChange(plan))),
        recommend(false, 'Recommended', describeOtherLimits(plan, review.key)),
      ];
}
