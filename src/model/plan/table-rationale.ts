// Writes the rationale for recommending stored offsets or an inbox. The `weigh*` functions give the one reason that the
// summary shows under "Why".
import { isReadByLambda } from '../delivery/commits.ts';
import { usesOutbox } from '../delivery/relay.ts';
import { lacksIdempotentProducer, resendsNothing } from '../delivery/resends.ts';
import { knowsOnlyTimeout } from '../delivery/unknown-delays.ts';
import { explainMissingIdempotence, supportsDesign } from '../designs/condition.ts';
import { listTerms } from '../designs/design-figures.ts';
import {
  type Design,
  type DesignContext,
  findKeyTable,
  hasSeparateKeys,
  hasTable,
  type Rationale,
  describeRowsAndBytes,
  when,
  describeOtherEffects,
  scriptsOffsets,
} from '../designs/design.ts';
import { designs, hasDedupTable } from '../designs/index.ts';
import { idempotentProducer } from '../designs/producing-side.ts';
import { exceededSmallLimit } from '../designs/crossings.ts';
import { insertsRow } from '../designs/unique-row.ts';
import { choice, flag } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import { canRun } from '../recommend/alternative.ts';
import { compareDeployed } from '../recommend/deployment.ts';
import type { CleanupMethod } from '../schema/layout.ts';
import { keysAreSeparate, storeName, storeOf } from '../stores/index.ts';
import { plainTable } from '../tables/inbox.ts';
import { dedupTable } from '../tables/dedup-table.ts';
import { cleanupOf } from '../tables/table.ts';

const describeOutside = (unit: string): string => `Calls and messages that the handler sends outside the ${unit}.`;
const crashBetweenWrites =
  'A crash between the key write and the effect, which loses or repeats up to {inbox.atRiskPerCrash}.';

const withoutKeys =
  'Offsets alone apply a message twice if it is published twice, as after a producer restart. If that can happen, set producer.upstreamHorizon to add a dedup table.';

/** The reason for stored offsets with a dedup table, where the figures of the two designs do not give it. */
function weighDedupTable({ profile, value }: DesignContext, design: Design): string | undefined {
  if (hasSeparateKeys(profile, design))
    return `Offsets commit with your writes and catch every replay, so only resends depend on the keys in ${storeName(profile)}.`;
  return value('traffic.perSecond') === undefined
    ? 'An inbox table needs less code, but keeps each id for as long as a replay can go back. Offsets catch every replay, so ids are kept only for resends.'
    : undefined;
}

export function explainOffsets(context: DesignContext, design: Design): Rationale {
  const { profile } = context;
  const hasKeys = hasDedupTable(design);
  const unit = scriptsOffsets(profile, design) ? 'script' : 'transaction';
  const isIdempotent = design.components?.includes(idempotentProducer) === true;
  return {
    reason: weighUniqueKey(context, design) ?? (hasKeys ? weighDedupTable(context, design) : withoutKeys),
    reasons: [
      `Stored offsets remove every redelivery and replay with one row per partition; an inbox table would need ${describeRowsAndBytes(context, 'inbox.coveringRows', 'inbox.coveringBytes')}.`,
      ...when(
        !hasSeparateKeys(profile, design) && !isReadByLambda(profile),
        'Unlike an inbox, they need no rewind if a database failover loses commits.',
      ),
      ...when(hasTable(design, 'offsets'), describeCode(context, design)),
      'The offsets take {position.rows}, never expire, and remove {duplicates.hop2}.',
      isIdempotent
        ? 'The idempotent producer removes client retries, which arrive at new offsets.'
        : `Without an idempotent producer (${explainMissingIdempotence(context) ?? 'not available'}), a retry can be stored twice.`,
      ...(hasKeys
        ? explainKeyTable(context)
        : [`Upstream resends nothing: ${resendsNothing(profile) ?? 'none is expected'}.`]),
      ...when(
        usesOutbox(profile),
        'The outbox relay resends {duplicates.outboxRelay}, so the table must retain every key for the longest relay outage.',
      ),
    ],
    uncovered: [
      ...when(hasSeparateKeys(profile, design), crashBetweenWrites),
      ...when(hasKeys, 'Resends that arrive after their key has left the dedup table.'),
      'A recreated topic or a failover, after which offsets mean other records. Store the id of the log with each offset, and stop if it changes.',
      'Retry topics, unless every message has a dedup key and each retry topic has its own offset rows.',
      describeOtherEffects(profile, describeOutside(unit)),
    ],
  };
}

/** If the effect is an insert, a unique key on its row is the obvious alternative. Explains why that lost on cost. */
function weighUniqueKey(context: DesignContext, design: Design): string | undefined {
  const rejection = insertsRow(context) ? compareDeployed(context, designs.uniqueRow, design) : undefined;
  return rejection?.step === 'cost' ? rejection.reason : undefined;
}

/** The code that stored offsets require from the user, whereas an inbox requires only one insert. */
function describeCode({ profile }: DesignContext, design: Design): string {
  const reports = hasDedupTable(design) && cleanupOf(profile, dedupTable) !== 'ttl' ? ', progress reports' : '';
  return `They need code for seeking on assignment, log ids${reports} and dead letters.`;
}

function explainKeyTable(context: DesignContext): readonly string[] {
  const { profile } = context;
  const coversRetries = lacksIdempotentProducer(profile);
  return [
    ...when(coversRetries, 'The dedup table retains every key for the {horizon.producerRetry} in which clients retry.'),
    ...when(
      resendsNothing(profile) === undefined,
      'The dedup table covers the {producer.upstreamShare} of messages that upstream can resend for {horizon.upstream}.',
    ),
  ];
}

export function explainInbox(context: DesignContext, design: Design): Rationale {
  const { profile, value } = context;
  const table = findKeyTable(design) ?? plainTable;
  const method = cleanupOf(profile, table);
  const isShort = (value('window.coverage') ?? 1) < 1 && value('window.required') !== undefined;
  const isSeparate = hasSeparateKeys(profile, design);
  const late =
    method === 'drop-partitions' ? 'they are rejected once their partition is dropped' : 'they are applied again';
  return {
    reason: weighUniqueKey(context, design) ?? weighInbox(context, design, method),
    reasons: [
      ...explainInboxChoice(context, design, method),
      `It takes {${listTerms(table).bytes}} at {inbox.insertsPerSecond}.`,
      ...when((value('duplicates.total') ?? 0) > 0, 'It rejects {duplicates.total} as duplicates.'),
      ...when(
        isShort || !knowsOnlyTimeout(profile, value),
        `The window is ${isShort ? 'too short' : 'long enough'}: it is {window.effective}, and {window.required} is required.`,
      ),
      ...when(method !== 'drop-partitions', 'Each day of window adds {inbox.dayBytes}.'),
    ],
    uncovered: [
      ...when(isSeparate, crashBetweenWrites),
      `Duplicates that arrive after the window ({window.effective}): ${late}.`,
      `A database restore, which loses the messages since the backup unless you ${choice(profile, 'source.kind') === 'log' ? 'rewind the consumer group' : 'republish them'}.`,
      describeOtherEffects(profile, describeOutside('transaction')),
    ],
  };
}

const ruleOutOffsets = ({ profile }: DesignContext): string =>
  flag(profile, 'source.pushes') === true
    ? `${hasTrait(profile, 'source', 'answers-callers') ? 'Requests' : 'Pushed messages'} have no offsets to store instead.`
    : 'A queue has no offsets to store instead.';

/** Why a queue needs an inbox. If the broker can deduplicate, that is the obvious alternative, so it is ruled out. */
function weighOnQueue(context: DesignContext): string {
  const { profile } = context;
  const hasCacheAsRival = storeOf(profile).medium !== 'memory' && !keysAreSeparate(profile);
  if (supportsDesign(context, 'source', 'broker-dedup') !== true)
    return `${ruleOutOffsets(context)}${hasCacheAsRival ? ' Ids in a cache could not commit with your writes.' : ''}`;
  const isOff = context.profile.systems?.source?.window?.onByDefault === false && !context.value('broker.window');
  return isOff
    ? "Unless you enable the broker's own deduplication, it stores a producer retry twice, and even then it does not stop redeliveries."
    : "The broker's own deduplication does not stop redeliveries, and there are no offsets to store instead.";
}

function weighInbox(context: DesignContext, design: Design, method: CleanupMethod): string | undefined {
  if (choice(context.profile, 'source.kind') === 'queue')
    return method === 'drop-partitions' ? undefined : weighOnQueue(context);
  if (
    hasTrait(context.profile, 'effect', 'holds-keys') &&
    supportsDesign(context, 'effect', 'stored-position') === false
  )
    return 'A stored offset cannot commit together with writes to other partitions of this database.';
  const objection = designs.storedPosition.objection?.(context.profile);
  if (objection !== undefined) return objection;
  if (!canRun(context, designs.storedPosition)) return 'Stored offsets cannot be used for this service.';
  const isSmall = method !== 'drop-partitions' && exceededSmallLimit(context) === undefined;
  if (isSmall || context.value('traffic.perSecond') === undefined)
    return 'Stored offsets would need more code, and still a table for resends.';
  if (compareDeployed(context, findOffsets(context), design)?.step !== 'cost')
    return explainInboxChoice(context, design, method)[0];
  // The comparison table shows what they cost.
  return method === 'delete' ? 'Stored offsets would save too little for their code.' : undefined;
}

const findOffsets = ({ profile }: DesignContext): Design =>
  lacksIdempotentProducer(profile) ? designs.storedPositionUnnumbered : designs.offsetsWithDedupTable;

/** Why an inbox and not offsets, and why this layout, taken from the rejection of the closest alternatives. */
function explainInboxChoice(context: DesignContext, design: Design, method: CleanupMethod): readonly string[] {
  const { profile } = context;
  const isQueue = choice(profile, 'source.kind') === 'queue';
  if (method !== 'drop-partitions' && exceededSmallLimit(context) === undefined) {
    return [
      `The workload is small, so ${storeOf(profile).medium === 'memory' ? 'a key per message' : 'one table'} is enough.`,
      ...when(isQueue, ruleOutOffsets(context)),
    ];
  }
  const against = (other: Design, lead: string): readonly string[] => {
    const rejection = compareDeployed(context, other, design);
    return rejection === undefined ? [] : [`${lead} ${rejection.reason}`];
  };
  return [
    ...(isQueue ? [ruleOutOffsets(context)] : against(findOffsets(context), 'Stored offsets were rejected.')),
    ...(method === 'drop-partitions' ? against(designs.keyedInbox, 'Batched deletes were rejected.') : []),
    ...(method === 'delete' ? against(designs.keyedInboxPartitioned, 'Time partitions were rejected.') : []),
  ];
}
