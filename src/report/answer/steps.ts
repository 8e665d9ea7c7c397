// Writes the numbered steps of a summary, which tell the user how to build a design.
import {
  adviseKey,
  cleanupOf,
  contextOf,
  describeBatch,
  describeCleanup,
  describeShards,
  type Design,
  designOf,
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
  storeName,
  describeSecondEffect,
} from '../../model/index.ts';
import { findOwningLibrary, flag, isOpen, namePartition, quantity } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { joinSentences, type Text } from '../content.ts';
import { classifyCause } from '../diagram/missed.ts';
import { omitUndefined, templateText } from '../template.ts';
import { form } from './form.ts';
import { boundsMerge } from './sizes.ts';
import { describeCovered, describeRedrive, describeRetention } from './retention.ts';

export interface Step {
  readonly text: Text;
  /** The causes that it removes. The first step has those that no step names. */
  readonly removes: readonly DuplicateCause[];
}

type Template = string | undefined;

function writeStep(plan: Plan, templates: readonly Template[], ...removes: Step['removes']): readonly Step[] {
  const sentences = omitUndefined(templates).filter((template) => template !== '');
  const text = joinSentences(sentences.map((template) => templateText(template, plan)));
  return sentences.length === 0 ? [] : [{ text, removes }];
}

const resend = 'a resend: an event that an application publishes again';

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
const qualifyWindow = (stated: Plan, fixed: Plan, design: Design): readonly Template[] => [
  describeShare(fixed, design).remark,
  describeRedrive(fixed, design),
  stated.verdict.safe && design.key === stated.selected.key ? describeCovered(fixed, design) : undefined,
  countHandlers(fixed, design),
];

function describeIdCleanup({ profile, figures }: Plan): string {
  if (isUncleaned(profile, dedupTable.role)) return 'As stated, ids are kept forever.';
  const method = cleanupOf(profile, dedupTable);
  // With a resend delay, the "Safe if" part of the summary explains the window, so it is not explained here.
  const isDerived =
    isOpen(profile, 'inbox.shortWindow.length') && !(inputNumber(profile, 'narrowCheck.upstreamDelay') > 0);
  const isOfRelay = figures.get('narrowCheck.relayDelay')?.value === figures.get('narrowCheck.required')?.value;
  const origin = ` (${isOfRelay ? 'a relay outage' : 'retries and outages'} of {narrowCheck.required} plus a margin)`;
  const window = `{narrowCheck.window}${isDerived ? origin : ''}`;
  if (method === 'ttl') return `Let ids expire after ${window}.`;
  return `${method === 'delete' ? 'Delete ids' : 'Drop partitions of ids'} after ${window}, but not during a backlog.`;
}

function listOffsetSteps(stated: Plan, fixed: Plan, design: Design): readonly Step[] {
  const { profile } = fixed;
  const resume = findOffsetsObjection(profile)
    ? 'Skip the records up to it.'
    : `Seek to it when a ${namePartition(profile)} is assigned.`;
  const offset = writeStep(fixed, [
    'Update the offset in the same transaction as your writes, and roll back if another consumer has moved it.',
    resume,
  ]);
  if (!hasDedupTable(design)) return offset;
  const { id, isUnknown, avoid } = adviseKey(profile);
  const place = hasSeparateKeys(profile, design) ? `In ${storeName(profile)}` : 'In that transaction';
  const { only } = describeShare(fixed, design);
  const keys = [
    isUnknown
      ? `${place}, record ${only ? `the ids of ${only}` : "each event's id"}, and skip known ids. This catches ${resend}.`
      : `${place}, record ${id}. Skip known ids.${only ? ` Only ${only} need a row.` : ''}`,
    avoid,
    describeIdCleanup(fixed),
    ...qualifyWindow(stated, fixed, design),
  ];
  return [...offset, ...writeStep(fixed, keys, 'producerRetry', 'upstreamResend', 'outboxRelay')];
}

function describeKey({ profile }: Plan): readonly Template[] {
  const { use, id, isUnknown, avoid } = adviseKey(profile);
  if (isUnknown) return [`Use the event's id as the key. It must stay the same in ${resend}.`, avoid];
  return [id === undefined ? `Dedup key: ${use}` : `As the key, use ${id}.`, avoid];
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

function listKeySteps(stated: Plan, fixed: Plan, design: Design): readonly Step[] {
  const { profile } = fixed;
  const context = contextOf(profile);
  const needsKey = design
    .conditions(context)
    .some(({ id, input }) => input === 'practices.key' || id === 'effect-has-a-key');
  const table = findOwningLibrary(profile) ? undefined : findKeyTable(design);
  const fence = table?.role === 'claims' ? 'Complete a claim only while you hold it.' : undefined;
  const cleanup = table && !isUncleaned(profile, table.role) ? describeCleanup(cleanupOf(profile, table)) : undefined;
  const { only } = describeShare(fixed, design);
  const retention = describeRetention(stated, fixed, design);
  const remarks = [only && `Only ${only} need a key.`, ...qualifyWindow(stated, fixed, design)];
  const seconds = findResources(fixed, design)?.partitionInterval;
  const interval = table && seconds !== undefined ? `Each covers ${printEstimate(seconds, 's')}.` : undefined;
  // The remarks are not a step by themselves. If there is no step on retention, they are appended to the first step.
  const window = writeStep(fixed, retention === '' ? [] : [retention, ...remarks, cleanup, interval]);
  return [
    ...writeStep(fixed, [
      ...(describeMergeBound(fixed, design) ?? listInstructions(context, design)),
      fence,
      ...(retention === '' ? remarks : []),
    ]),
    ...writeStep(fixed, needsKey ? describeKey(fixed) : []),
    ...window,
  ];
}

/**
 * Sentences on the batch size and the shards that the planner chose. `decisions` has them only for the selected design,
 * so those of another design are read from its resources.
 */
function describeScale(stated: Plan, fixed: Plan, design: Design): readonly Template[] {
  const { profile, decisions, selected } = fixed;
  const [batchInput, shardInput] = ['inbox.messagesPerTransaction', 'provision.shards'] as const;
  if (design.key === selected.key)
    return decisions.flatMap(({ input, text, reason }) => {
      // Shards are a large step to take without a reason. The reason for a batch is in the full report.
      if (input === shardInput) return stated.corrected === undefined ? [text, reason] : text;
      return input === batchInput ? text : [];
    });
  const { batch, shards } = findResources(fixed, design) ?? {};
  return [
    batch !== undefined && isOpen(profile, batchInput) ? describeBatch(batch) : undefined,
    shards !== undefined && isOpen(profile, shardInput) ? describeShards(shards, storeName(profile)) : undefined,
  ];
}

function describeProducer({ profile }: Plan, { components }: Design): Template {
  if (components?.includes(idempotentProducer) !== true) return undefined;
  return flag(profile, 'producer.idempotent') ? 'Keep the idempotent producer on.' : 'Enable the idempotent producer.';
}

/**
 * The steps that build the design with this key, the consumer's first.
 * @param stated the plan as the user stated it
 * @param fixed that plan with the suggested fixes applied, from which the numbers come
 */
export function listSteps(stated: Plan, fixed: Plan, key: string): readonly Step[] {
  const design = designOf({ key });
  const hasOffsets = design.explain === 'offsets' && findOwningLibrary(fixed.profile) === undefined;
  const own = (hasOffsets ? listOffsetSteps : listKeySteps)(stated, fixed, design);
  // The second effect follows the steps that make up the handler's transaction.
  const second = writeStep(fixed, describeSecondEffect(fixed.profile, design));
  const steps = [
    ...own.toSpliced(hasOffsets ? own.length : 1, 0, ...second),
    ...writeStep(fixed, describeScale(stated, fixed, design)),
    ...writeStep(fixed, [hasOffsets ? describeProducer(fixed, design) : undefined], 'producerRetry'),
  ];
  const last = form.design.steps - 1;
  const rest = steps.slice(last);
  return rest.length <= 1
    ? steps
    : [
        ...steps.slice(0, last),
        { text: joinSentences(rest.map(({ text }) => text)), removes: rest.flatMap(({ removes }) => removes) },
      ];
}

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
