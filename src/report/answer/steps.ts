// Writes the numbered steps of a summary, which tell the user how to build a design.
import {
  adviseKey,
  cleanupOf,
  contextOf,
  describeBatch,
  dropsKeyPartitions,
  readsKafka,
  writesAfterCall,
  describeShards,
  type Design,
  type DuplicateCause,
  findKeyTable,
  findResources,
  hasSeparateKeys,
  hasDedupTable,
  hasTable,
  idempotentProducer,
  ignoresDuplicates,
  inputNumber,
  isUncleaned,
  limitsResends,
  listInstructions,
  findOffsetsObjection,
  type Plan,
  dedupTable,
  scriptsOffsets,
  storeName,
  describeSecondEffect,
} from '../../model/index.ts';
import { findOwningLibrary, flag, isOpen, namePartition, quantity } from '../../model/inputs.ts';
import { printEstimate, SECONDS } from '../../units/index.ts';
import { joinSentences, type Text } from '../content.ts';
import { classifyCause } from '../diagram/missed.ts';
import { omitUndefined, templateText } from '../template.ts';
import { describeAcknowledgement } from './acknowledgement.ts';
import type { Action } from './actions.ts';
import { form } from './form.ts';
import { boundsMerge } from './sizes.ts';
import { describeCovered, describeRedrive, describeRetention } from './retention.ts';

export interface Step {
  readonly text: Text;
  /** The causes that it removes. The first step has those that no step names. */
  readonly removes: readonly DuplicateCause[];
}

type Template = string | undefined;

/** A template, or a text that is filled in already. */
type Sentence = Template | Action;

function writeStep(plan: Plan, sentences: readonly Sentence[], ...removes: Step['removes']): readonly Step[] {
  const texts = omitUndefined(sentences)
    .filter((sentence) => sentence !== '')
    .map((sentence) => (typeof sentence === 'string' ? templateText(sentence, plan) : sentence.text));
  return texts.length === 0 ? [] : [{ text: joinSentences(texts), removes }];
}

/** The design to build, in the plan as stated and in that with its fixes, from which the numbers come. */
interface Subject {
  readonly stated: Plan;
  readonly fixed: Plan;
  readonly design: Design;
  readonly listActions: (place: Action['place']) => readonly Action[];
}

/** Explains why there are more rows than messages. */
function countHandlers({ profile }: Plan, design: Design): Template {
  const handlers = quantity(profile, 'workload.handlers') ?? 1;
  return handlers > 1 && findKeyTable(design) ? `Each of the ${handlers} handlers has its own keys.` : undefined;
}

/**
 * Explains a dedup table for a service in which only some events can be resent. If the other events need no row, `only`
 * is a phrase for those that do. If they need one for a shorter time, `remark` is a sentence that says so.
 */
function describeShare(
  { profile, figures }: Plan,
  design: Design,
): { readonly only?: string; readonly remark?: string } {
  const share = inputNumber(profile, 'producer.upstreamShare');
  if (!hasDedupTable(design) || !(share > 0 && share < 1)) return {};
  const only = `the events that can be resent (${printEstimate(share, 'share')} of them)`;
  return figures.has('narrowCheck.otherWindow')
    ? { remark: `Only ${only} need that long; the others need {narrowCheck.otherWindow}.` }
    : { only };
}

/** The remarks that follow the sentence on the window: which events need it, redrives, covered delays and handlers. */
const qualifyWindow = ({ stated, fixed, design }: Subject): readonly Template[] => [
  describeShare(fixed, design).remark,
  describeRedrive(fixed, design),
  stated.verdict.safe && design.key === stated.selected.key ? describeCovered(fixed, design) : undefined,
  countHandlers(fixed, design),
];

/** The cleanup counts from the oldest unprocessed message. A sender that pushes leaves none waiting. */
const canLag = ({ profile }: Plan): boolean => flag(profile, 'source.pushes') !== true;

function describeIdCleanup(plan: Plan): string {
  const { profile, figures } = plan;
  if (isUncleaned(profile, dedupTable.role)) return 'As stated, ids are kept forever.';
  const method = cleanupOf(profile, dedupTable);
  // With a resend delay, the headline of the summary explains the window, so it is not explained here.
  const isDerived =
    isOpen(profile, 'inbox.shortWindow.length') &&
    !['upstreamDelay', 'assumedDelay'].some((name) => inputNumber(profile, `narrowCheck.${name}`) > 0);
  const isOfRelay = figures.get('narrowCheck.relayDelay')?.value === figures.get('narrowCheck.required')?.value;
  const origin = ` (${isOfRelay ? 'a relay outage' : 'retries and outages'} of {narrowCheck.required} plus a margin)`;
  const window = `{narrowCheck.window}${isDerived ? origin : ''}`;
  if (method === 'ttl') return `Let ids expire after ${window}.`;
  return `${method === 'delete' ? 'Delete ids' : 'Drop partitions of ids'} after ${window}${canLag(plan) ? ' plus any consumer lag' : ''}.`;
}

/** Says which id is the event's. `isNamed` says whether the sentence before speaks of that id, and not of a dedup key. */
function describeKey({ profile }: Plan, design: Design, isNamed: boolean): readonly Template[] {
  const { use, id, isUnknown, avoid } = adviseKey(profile);
  const hasTime = dropsKeyPartitions(profile, design);
  const kept = hasTime ? 'the id and the time' : isNamed ? 'the id' : 'it';
  const duty = `The producer must keep ${kept} if it publishes the event again (a resend).`;
  if (isUnknown) return [isNamed ? undefined : "As the dedup key, use the event's id.", duty, avoid];
  const advice = id === undefined ? `Dedup key: ${use}` : isNamed ? use : `As the dedup key, use ${id}.`;
  return [advice, avoid, hasTime ? 'The time must be the same in every resend too.' : undefined];
}

const namePeriod = (seconds: number): string =>
  seconds === SECONDS.hour ? 'event hour' : seconds === SECONDS.day ? 'event day' : 'event time slot';

function describePrimaryKey(plan: Plan, design: Design): Template {
  if (!dropsKeyPartitions(plan.profile, design) || findOwningLibrary(plan.profile)) return undefined;
  const period = namePeriod(findResources(plan, design)?.partitionInterval ?? 0);
  return `The primary key is (${period}, event id). Take both from the payload.`;
}

const insertId = "insert the event's id, and skip your writes if the id exists.";

const transactionWords = {
  offset: 'Update the offset in the same transaction as your writes, and roll back if another consumer has moved it.',
  failure: 'a rollback',
  id: `In that transaction, ${insertId}`,
};

const scriptWords = {
  offset:
    'Run one script per record. It cannot roll back, so first check your input and that no other consumer has moved the offset. Then make your writes, and set the offset last.',
  failure: 'a failed script, a failover or a restore',
  id: "In that script, skip your writes if the event's id exists, or else set the id after them.",
};

function listOffsetSteps(subject: Subject): readonly Step[] {
  const { fixed, design, listActions } = subject;
  const { profile } = fixed;
  const words = scriptsOffsets(profile, design) ? scriptWords : transactionWords;
  const resume = findOffsetsObjection(profile)
    ? 'Skip the records up to it.'
    : `Seek to it after ${words.failure}, and when a ${namePartition(profile)} is assigned.`;
  const offset = writeStep(fixed, [
    words.offset,
    resume,
    ...listActions('progress'),
    ...describeScale(subject),
    ...describeAcknowledgement(fixed, design, true),
  ]);
  const { only } = describeShare(fixed, design);
  const keys = [
    hasSeparateKeys(profile, design) ? `In ${storeName(profile)}, ${insertId}` : words.id,
    describePrimaryKey(fixed, design),
    ...describeKey(fixed, design, true),
    only && `Only ${only} need a row.`,
    describeIdCleanup(fixed),
    ...qualifyWindow(subject),
  ];
  const producer = describeProducer(fixed, design);
  return [
    ...offset,
    ...writeStep(
      fixed,
      [...(hasDedupTable(design) ? keys : []), ...listActions('retention')],
      'producerRetry',
      'upstreamResend',
      'outboxRelay',
    ),
    ...writeStep(fixed, describeSecondEffect(profile, design)),
    ...writeStep(fixed, [producer, ...listActions('setup')], ...(producer ? (['producerRetry'] as const) : [])),
  ];
}

/**
 * The instructions for a warehouse MERGE, with one time bound that is safe for both live batches and replays. Undefined
 * if resends keep their event time, because the design's own instructions then give a cheaper bound.
 */
const describeMergeBound = (plan: Plan, design: Design): readonly Template[] | undefined =>
  boundsMerge(plan, design) && limitsResends(contextOf(plan.profile))
    ? [
        plan.profile.systems?.effect?.upsert,
        "Partition or cluster the target by event time. Limit each MERGE to the target rows that are at most {window.configured} older than the batch's oldest event.",
      ]
    : undefined;

function describeCleanup(plan: Plan, design: Design): Template {
  const table = findOwningLibrary(plan.profile) ? undefined : findKeyTable(design);
  if (table === undefined || isUncleaned(plan.profile, table.role)) return undefined;
  const method = cleanupOf(plan.profile, table);
  const interval = findResources(plan, design)?.partitionInterval;
  if (method === 'ttl')
    return `Let them expire by TTL${canLag(plan) ? ', so consumer lag counts towards that time' : ''}.`;
  const when = `after that time${canLag(plan) ? ' plus any consumer lag' : ''}`;
  return method === 'delete'
    ? `Delete them in batches ${when}.`
    : `Create partitions${interval === undefined ? '' : ` of ${printEstimate(interval, 's')}`} ahead, and drop them ${when}.`;
}

function listKeySteps(subject: Subject): readonly Step[] {
  const { stated, fixed, design, listActions } = subject;
  const { profile } = fixed;
  const context = contextOf(profile);
  const needsKey = design
    .conditions(context)
    .some(({ id, input }) => input === 'practices.key' || id === 'effect-has-a-key');
  const { only } = describeShare(fixed, design);
  const [retention, ...limits] = describeRetention(stated, fixed, design);
  const remarks = [only && `Only ${only} need a key.`, ...qualifyWindow(subject)];
  const instructions = describeMergeBound(fixed, design) ?? listInstructions(context, design);
  const id = needsKey
    ? describeKey(
        fixed,
        design,
        instructions.some((each) => /event's id|request's/.test(each ?? '')),
      )
    : [];
  // The remarks are no step by themselves. Without a step on retention, they join the first.
  const hasWindow = retention !== undefined || limits.length > 0;
  const key = [...id, ...(hasWindow ? [] : remarks)];
  const second = describeSecondEffect(profile, design);
  const progress = [
    ...describeScale(subject),
    ...describeAcknowledgement(fixed, design, listActions('progress').length > 0),
    ...listActions('progress'),
  ];
  const [first, held, ...ending] = instructions;
  // A claim has three moments, and each is a step. A write after the call completes the claim.
  const handler =
    hasTable(design, 'claims') && held !== undefined
      ? [
          [first, ...key],
          [held],
          writesAfterCall(profile) ? [...second, ...ending, ...progress] : [...ending, ...second, ...progress],
        ]
      : [[...instructions, describePrimaryKey(fixed, design), ...key], second, progress];
  const window = [
    retention,
    retention && describeCleanup(fixed, design),
    ...limits,
    ...(hasWindow ? remarks : []),
    ...listActions('retention'),
  ];
  return [...handler, window, listActions('setup')].flatMap((sentences) => writeStep(fixed, sentences));
}

/**
 * Sentences on the batch size and the shards that the planner chose. `decisions` has them only for the selected design,
 * so those of another design are read from its resources.
 */
function describeScale({ fixed, design }: Subject): readonly Template[] {
  const { profile, decisions, selected } = fixed;
  const [batchInput, shardInput] = ['inbox.messagesPerTransaction', 'provision.shards'] as const;
  const { batch, shards } = findResources(fixed, design) ?? {};
  const findChosen = (input: typeof batchInput | typeof shardInput, otherwise: Template): Template =>
    design.key === selected.key
      ? decisions.find((each) => each.input === input)?.text
      : isOpen(profile, input)
        ? otherwise
        : undefined;
  const ofBatch = findChosen(batchInput, batch === undefined ? undefined : describeBatch(batch));
  return [
    ofBatch,
    ofBatch && 'Retry a failed batch one by one.',
    findChosen(shardInput, shards === undefined ? undefined : describeShards(shards, storeName(profile))),
  ];
}

function describeProducer({ profile }: Plan, { components }: Design): Template {
  if (components?.includes(idempotentProducer) !== true) return undefined;
  if (flag(profile, 'producer.idempotent')) return 'Keep the idempotent producer on.';
  return readsKafka(profile) ? 'Set enable.idempotence=true on the producer.' : 'Enable the idempotent producer.';
}

/**
 * The steps that build a design, the consumer's first.
 * @param stated the plan as the user stated it
 * @param fixed that plan with the suggested fixes applied, from which the numbers come
 * @param actions what the design and the systems require besides
 */
export function listSteps(stated: Plan, fixed: Plan, design: Design, actions: readonly Action[]): readonly Step[] {
  const hasOffsets = design.explain === 'offsets' && findOwningLibrary(fixed.profile) === undefined;
  const listActions: Subject['listActions'] = (wanted) => actions.filter(({ place }) => place === wanted);
  const steps = (hasOffsets ? listOffsetSteps : listKeySteps)({ stated, fixed, design, listActions });
  const last = form.design.steps - 1;
  const rest = steps.slice(last);
  return rest.length <= 1
    ? steps
    : [
        ...steps.slice(0, last),
        { text: joinSentences(rest.map(({ text }) => text)), removes: rest.flatMap(({ removes }) => removes) },
      ];
}

/** Whether the broker's own deduplication outlasts the producer's retries, so that none reaches the consumer. */
const absorbsRetries = ({ figures }: Plan): boolean =>
  (figures.get('broker.window')?.value ?? -1) >= (figures.get('horizon.producerRetry')?.value ?? Infinity);

/** The step that removes the duplicates with this metric. Undefined if the design removes none. */
export function nameRemedies(
  plan: Plan,
  design: Design,
  steps: readonly Step[],
): ((figure: string) => string) | undefined {
  if (
    steps.length === 0 ||
    ignoresDuplicates(design) ||
    (design.guarantee?.(plan.profile) === 'reconciled' && design.tables.length === 0)
  )
    return undefined;
  return (figure) => {
    const cause = classifyCause(figure);
    if (cause === 'producerRetry' && absorbsRetries(plan)) return 'the broker';
    if (design.hasIdempotentEffect !== true && (design.passes?.[cause] ?? 'all') === 'all') return 'nothing';
    const at = Math.max(
      0,
      steps.findLastIndex(({ removes }) => removes.includes(cause)),
    );
    const hasGap =
      cause === 'redelivery' &&
      (hasTable(design, 'claims') || (hasTable(design, 'keys') && hasSeparateKeys(plan.profile, design)));
    return `${steps.length > 1 ? `step ${at + 1}` : 'this design'}${hasGap ? ', in part' : ''}`;
  };
}
