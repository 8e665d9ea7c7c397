import {
  describeTableConditions,
  type Design,
  designOf,
  dropsKeyPartitions,
  hasDedupTable,
  hasSeparateKeys,
  findLaterCall,
  hasTable,
  listConsumerOutbox,
  publishesOnly,
  storeName,
  storeOf,
  type DesignReview,
  type Plan,
  rateRequirement,
  switchesDesign,
} from '../../model/index.ts';
import { findOwningLibrary, lowerFirst, sentenceCase } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { nameReviewed } from '../design-owner.ts';
import { joinSentences } from '../content.ts';
import { awaitsLibrary } from '../sections/library.ts';
import { findProblem } from '../sections/problem.ts';
import { nameKey } from '../steps/keys.ts';
import { omitUndefined, templateText } from '../template.ts';
import type { Conditions } from './conditions.ts';
import type { Statement } from './parts.ts';
import { describeResidual, describeScriptShards } from './residual.ts';
import { describeUnknownRetention, type WindowReason } from './window-reason.ts';

function describeReview(stated: Plan, fixed: Plan, review: DesignReview): string | undefined {
  // If the fix switches to another design, the reviewed design is no longer the user's, so say nothing about it.
  if (switchesDesign(stated, fixed.selected)) return undefined;
  const subject = nameReviewed(stated);
  const yours = `${stated.corrected === undefined ? sentenceCase(subject) : `With the fix, ${subject}`} (${fixed.selected.name})`;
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

/** A sentence as a clause. The name of a setting or a product keeps its capital. */
function toClause(text: Text): Text {
  const [first = '', ...rest] = [text].flat();
  return [typeof first === 'string' && /^[A-Z][a-z]*[ ,]/.test(first) ? lowerFirst(first) : first, ...rest];
}

/** One sentence on how a design works. */
function explainMechanism({ profile }: Plan, design: Design): string {
  const library = findOwningLibrary(profile, publishesOnly(profile) ? 'outbox' : 'inbox');
  if (library !== undefined) return library.summary;
  if (hasTable(design, 'offsets'))
    return `Offsets in your database catch replays, so ${hasDedupTable(design) ? 'ids are kept only for resends' : 'no ids are kept'}.`;
  if (hasTable(design, 'call-results')) return 'Each call carries an idempotency key, and its result is stored.';
  if (!hasTable(design, 'keys')) return (design.components?.at(-1) ?? design).summary;
  const key = sentenceCase(nameKey(profile));
  if (hasSeparateKeys(profile, design)) return `${key} is stored in ${storeName(profile)}, apart from the effect.`;
  const cleanup = dropsKeyPartitions(profile, design) ? ', and expires with its time partition' : '';
  return `${key} is stored in the same ${storeOf(profile).scripts ? 'script' : 'transaction'} as your writes${cleanup}.`;
}

/** What the headline says of the design to build, besides its name. */
export interface Headline {
  readonly condition: Text | undefined;
  /** How the design works, and what it leaves at risk. */
  readonly remarks: Text;
}

export function writeHeadline(
  plan: Plan,
  design: Design,
  { condition, explainsWindow }: Conditions,
  reason: WindowReason | undefined,
): Headline {
  const templates = omitUndefined([
    explainMechanism(plan, design),
    listConsumerOutbox(plan.profile, design).length > 0
      ? `The ${findLaterCall(plan.profile)} is made later, from an outbox.`
      : undefined,
    explainsWindow ? undefined : reason?.sentence,
    describeUnknownRetention(plan, design),
  ]);
  const risks = omitUndefined([describeResidual(plan, design), describeScriptShards(plan, design)]);
  return { condition, remarks: joinSentences([...templates.map((each) => templateText(each, plan)), ...risks]) };
}

/** The verdict on the user's design, and what to build. Each statement starts with the name of its design. */
export function listRecommendations(stated: Plan, fixed: Plan, { condition, remarks }: Headline): readonly Statement[] {
  const { recommendation, review, profile } = fixed;
  // `isVerdict` marks the statement that judges the plan. It gets a ✓ if the plan is safe as stated.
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
  const phrase = (opening: string): readonly Text[] => (condition ? [[opening, toClause(condition)].flat()] : []);
  const entitle = (isVerdict: boolean, name: Text, ...rest: readonly Text[]): Statement => ({
    ...state(isVerdict, ...phrase('if '), remarks, ...rest),
    title: [name, condition ? ',' : '.'].flat(),
  });
  const recommend = (isVerdict: boolean, role = 'Recommended', ...rest: readonly Text[]): Statement =>
    entitle(isVerdict, { strong: `${role}: ${recommendation.name}` }, ...rest);
  const library = findOwningLibrary(profile);
  // The design of a library was neither chosen by the user nor compared with others.
  if (library && fixed.selected.key === recommendation.key) return [recommend(true, `Built into ${library.name}`)];
  if (review === undefined) {
    const table = describeTableConditions(profile, designOf(recommendation));
    const ofTable = table === undefined ? [] : [templateText(`Your table is correct ${table}.`, fixed)];
    const awaitsRate = fixed.verdict.requirements.some(({ id }) => id === rateRequirement);
    const caveat = awaitsRate ? ['The rate, which is not set, can call for another design.'] : [];
    return [recommend(true, 'Recommended', ...caveat, ...ofTable)];
  }
  const template = describeReview(stated, fixed, review);
  if (template === undefined) return [recommend(false)];
  const verdict = templateText(template, fixed);
  if (review.verdict !== 'recommended' && review.verdict !== 'acceptable')
    return [state(false, verdict), recommend(false)];
  return template.endsWith(' is correct.')
    ? [entitle(true, templateText(template.slice(0, -1), fixed))]
    : [{ ...state(true, ...phrase('It is safe if '), remarks), title: verdict }];
}
