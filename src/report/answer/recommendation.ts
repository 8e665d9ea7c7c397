import {
  adviseInterval,
  describeBatch,
  describeShards,
  describeTableConditions,
  type Design,
  designOf,
  type DesignReview,
  findKeyTable,
  findResources,
  type Plan,
  planCorrected,
  storeName,
} from '../../model/index.ts';
import { findOwner, isOpen, lowerFirst, quantity } from '../../model/inputs.ts';
import { joinSentences, type Text } from '../content.ts';
import { awaitsLibrary } from '../sections/library.ts';
import { findProblem } from '../sections/problem.ts';
import { present, templateText } from '../template.ts';
import { describeInterval } from './interval.ts';
import { describeResidual } from './limits.ts';
import type { Statement } from './parts.ts';
import { describeCovered, describeIdleWindow, describeRetention } from './retention.ts';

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

function describeReview(stated: Plan, fixed: Plan, review: DesignReview): string | undefined {
  // A design that the fix names is not the user's.
  if (stated.corrected?.changes.some(({ input }) => input === 'design') && stated.review?.key !== review.key)
    return undefined;
  const yours = `${stated.corrected === undefined ? 'Your' : 'With the fix, your'} design (${review.name})`;
  const condition = describeTableConditions(fixed.profile, designOf(review));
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

/** Templates with the window of a design. */
const describeWindow = (stated: Plan, fixed: Plan, design: Design): readonly (string | undefined)[] => [
  describeRetention(stated, fixed, design),
  describeIdleWindow(fixed, design),
  stated.verdict.safe && design.key === stated.verdict.key ? describeCovered(fixed, design) : undefined,
  countHandlers(fixed, design),
];

/** Some templates as one paragraph, or none if they are empty. */
function writeParagraph(plan: Plan, ...templates: readonly (string | undefined)[]): readonly Text[] {
  const sentences = present(templates).filter((template) => template !== '');
  return sentences.length === 0 ? [] : [joinSentences(sentences.map((template) => templateText(template, plan)))];
}

/** The instructions with the window, and then a step each for the batch and the shards. */
function listSteps(stated: Plan, fixed: Plan, design: Design, instructions: readonly string[]): readonly Text[] {
  const scale = fixed.decisions
    .filter(({ input }) => scaleInputs.has(input))
    // Shards are a large step to take without a reason. That of a batch is in the full report.
    .map(({ input, text, reason }) =>
      stated.corrected === undefined && input === 'provision.shards' ? [text, reason] : [text],
    );
  const write = (templates: readonly (string | undefined)[]): readonly Text[] => writeParagraph(fixed, ...templates);
  const advice = adviseInterval(stated);
  const cleanup = present([
    ...write([instructions.at(-1), ...describeWindow(stated, fixed, design)]),
    advice && describeInterval(planCorrected(stated) ?? stated, advice.values),
  ]);
  return [
    ...instructions.slice(0, -1).flatMap((step) => write([step])),
    ...(cleanup.length === 0 ? [] : [joinSentences(cleanup)]),
    ...(design.key === fixed.selected.key ? scale : [describeOtherScale(fixed)]).flatMap(write),
  ];
}

/** The verdict on the user's design, and what to build. Each statement starts with the name of its design. */
export function listRecommendations(stated: Plan, fixed: Plan): readonly Statement[] {
  const { recommendation, review, profile } = fixed;
  const state = (
    isVerdict: boolean,
    opening: Text,
    steps: readonly Text[] = [],
    ...rest: readonly Text[]
  ): Statement => ({
    kind: 'statement',
    topic: 'design',
    ...(isVerdict && stated.verdict.safe ? { mark: '✓', tone: 'good' } : { mark: '→' }),
    ...(steps.length > 1 ? { steps, sentences: [opening, ...rest] } : { sentences: [opening, ...steps, ...rest] }),
  });
  const steps = listSteps(
    stated,
    fixed,
    designOf(recommendation),
    recommendation.steps ?? [recommendation.instruction],
  );
  const residual = fixed.designs.flatMap((each) =>
    each.key === recommendation.key ? describeResidual(fixed, each) : [],
  );
  if (awaitsLibrary(stated))
    return [
      state(
        false,
        'Without the library, this plan knows neither its cleanup nor its writes, and sizes a table of your own.',
      ),
    ];
  const recommend = (isVerdict: boolean, role = 'Recommended', ...rest: readonly Text[]): Statement => ({
    ...state(isVerdict, { strong: `${role}: ${recommendation.name}` }, steps, ...residual, ...rest),
    startsWithName: true,
  });
  const library = findOwner(profile);
  // The design of a library was neither chosen by the user nor compared with others.
  if (library && fixed.selected.key === recommendation.key) return [recommend(true, `Built into ${library.name}`)];
  if (review === undefined) {
    const condition = describeTableConditions(profile, designOf(recommendation));
    return [
      recommend(true, 'Recommended', ...writeParagraph(fixed, condition && `Your table is correct ${condition}.`)),
    ];
  }
  const [verdict] = writeParagraph(fixed, describeReview(stated, fixed, review));
  if (verdict === undefined) return [recommend(false)];
  if (review.verdict === 'recommended') return [state(true, verdict, steps, ...residual)];
  if (review.verdict !== 'acceptable') return [state(false, verdict), recommend(false)];
  return [state(true, verdict, listSteps(stated, fixed, designOf(review), present([describeAtomicity(fixed)])))];
}
