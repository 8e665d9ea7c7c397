import type { FigureId } from '../../generated/ids.ts';
import { markedBy } from '../delivery/relay.ts';
import { choice, flag, quantity } from '../inputs/profile.ts';
import type { Condition } from '../results/design.ts';
import { outboxTable } from '../tables/outbox.ts';
import { listAssumedDelays, dedupTable } from '../tables/dedup-table.ts';
import { cleanupOf } from '../tables/table.ts';
import {
  brokerHasWindow,
  businessKey,
  defineCoverage,
  explainMissingIdempotence,
  keysExpire,
  listEvictionConditions,
  definePractice,
  producerIsIdempotent,
  unless,
} from './condition.ts';
import { letsThrough } from './coverage.ts';
import type { Design, DesignContext, Mechanism } from './design.ts';
import { listEventTimeConditions } from './inbox.ts';
import { memoizeContext } from './memoize-context.ts';
import { atLeastOnce, explainNoDedup } from './stateless.ts';
import { keyTableCrossing, transactionCrossings } from './crossings.ts';

export const idempotentProducer: Design = {
  id: 'idempotent-producer',
  parts: [],
  key: 'idempotentProducer',
  tables: [],
  name: 'idempotent producer',
  summary: 'The broker removes client retries by sequence number, within one producer session.',
  passes: letsThrough({ producerRetry: 'none' }),
  leaves: 'resends by the application or by a restarted producer',
  uncovered: 'resends by a restarted producer, the application or an outbox relay, and every redelivery',
  conditions: memoizeContext((context) => [
    {
      id: 'broker-offers-it',
      text: 'The broker supports idempotent producers.',
      ...unless(
        choice(context.profile, 'source.kind') === 'log' || flag(context.profile, 'producer.idempotent') === true
          ? undefined
          : 'the source is a queue',
        explainMissingIdempotence(context),
      ),
    },
    producerIsIdempotent(context),
  ]),
  drawback: () => 'Does not remove redeliveries ({duplicates.hop2}) or upstream resends.',
  explain: explainNoDedup,
};

const withinBrokerWindow = { within: ['broker.window'] } as const;

export const brokerDedup: Design = {
  id: 'broker-dedup',
  parts: [],
  key: 'brokerDedup',
  name: 'broker send-side dedup',
  summary: 'The broker retains message ids for a window and drops a second publish with the same id.',
  passes: letsThrough({
    producerRetry: withinBrokerWindow,
    upstreamResend: withinBrokerWindow,
    outboxRelay: withinBrokerWindow,
  }),
  tables: [],
  otherState: [{ rows: 'broker.ids', bytes: 'broker.bytes * either(source.replicas, 1)' }],
  leaves: "resends after the broker's window or in another scope",
  uncovered: 'every redelivery, and resends after the window or in another scope (queue, group, partition key)',
  conditions: memoizeContext((context) => [
    brokerHasWindow(context),
    brokerWindowCovers(context),
    {
      ...businessKey(context),
      id: 'id-is-the-business-key',
      text: 'The message id is the business key, created before the first attempt.',
    },
  ]),
  drawback: ({ value }) =>
    value('broker.window') === undefined
      ? 'Does not remove redeliveries ({duplicates.hop2}).'
      : 'Retains {design.brokerDedup.rows} for {broker.window}, and does not remove redeliveries ({duplicates.hop2}).',
  explain: explainNoDedup,
  crossings: () => transactionCrossings,
};

const brokerWindowCovers = defineCoverage(
  'broker-window-covers-the-retries',
  'correct',
  ["The broker's dedup window", 'broker.window'],
  ['the longest resend delay', 'broker.required'],
);

const dedupTableCoversResends = defineCoverage(
  'short-window-covers-resends',
  'sizing',
  ['The short dedup window', 'narrowCheck.window'],
  ['the longest resend delay', 'narrowCheck.required'],
);

/**
 * Leaves a met window condition open (not verified) if a resend delay is only assumed. An assumed delay can show that a
 * window is too short, but not that it is long enough.
 */
const confirmIfStated = (context: DesignContext, condition: Condition): Condition =>
  condition.holds === true && listAssumedDelays(context).length > 0
    ? {
        ...condition,
        text: 'The short dedup window ({narrowCheck.window}) covers the longest resend delay.',
        holds: undefined,
      }
    : condition;

/**
 * The metric of the shortest window in use. If upstream can resend only some messages, the rest can have a dedup table
 * of their own, whose window is `narrowCheck.otherWindow`.
 */
const findShorterWindow = ({ profile, value }: DesignContext): FigureId =>
  (quantity(profile, 'producer.upstreamShare') ?? 1) < 1 &&
  (value('narrowCheck.otherWindow') ?? Infinity) < (value('narrowCheck.window') ?? 0)
    ? 'narrowCheck.otherWindow'
    : 'narrowCheck.window';

/** What the dedup table needs in order to still hold a key when its resend arrives. */
const listRetentionConditions = (context: DesignContext): readonly Condition[] => [
  keysExpire(context),
  ...listEvictionConditions(context),
  confirmIfStated(context, dedupTableCoversResends(context)),
  // Only a time-partitioned table has conditions on the event time. Switching to an unpartitioned table removes them,
  // so they are marked `isPractice`: failing them does not rule the design out.
  ...(cleanupOf(context.profile, dedupTable) === 'drop-partitions'
    ? listEventTimeConditions(context, findShorterWindow(context)).map(
        (each) => ({ ...each, isPractice: true }) as const,
      )
    : []),
];

export const dedupTableForResends: Mechanism = {
  id: 'dedup-table',
  name: 'dedup table',
  summary: 'A small table of recent keys detects resends from upstream or from a restarted relay.',
  passes: letsThrough({ upstreamResend: 'none', outboxRelay: 'none' }),
  tables: [dedupTable],
  leaves: 'resends whose key has expired or changed',
  conditions: memoizeContext((context) => [businessKey(context), ...listRetentionConditions(context)]),
  crossings: () => [keyTableCrossing('producer.upstreamHorizon')],
};

/** Without an idempotent producer, the dedup table also detects producer retries. */
export const dedupTableForRetries: Mechanism = {
  ...dedupTableForResends,
  summary: 'A small table of recent keys detects client retries and resends from upstream or from a restarted relay.',
  passes: letsThrough({ producerRetry: 'none', upstreamResend: 'none', outboxRelay: 'none' }),
  conditions: memoizeContext((context) => [
    retriesEnd(context),
    keyIsStable(context),
    ...listRetentionConditions(context),
  ]),
  crossings: (context) => [
    keyTableCrossing('horizons.producerRetry'),
    ...(dedupTableForResends.crossings?.(context) ?? []),
  ],
};

function retriesEnd({ value }: DesignContext): Condition {
  const isKnown = value('horizon.producerRetry') !== undefined;
  return {
    id: 'retries-end',
    text: isKnown
      ? 'The producer stops retrying within {horizon.producerRetry}, and every key is retained that long.'
      : 'The producer stops retrying within a known time (horizons.producerRetry), and every key is retained that long.',
    holds: isKnown ? true : undefined,
  };
}

/**
 * The condition that every retry has the same key. The dedup table relies on the key alone, so a key that changes rules
 * the design out.
 */
function keyIsStable(context: DesignContext): Condition {
  const { isPractice: _, ...condition } = businessKey(context);
  return { ...condition, step: 'correct' };
}

export const outbox: Mechanism = {
  id: 'outbox',
  name: 'outbox',
  summary: 'Each event is written to an outbox in the business transaction and published at least once.',
  tables: [outboxTable],
  comesFirst: true,
  conditions: memoizeContext((context) => [
    {
      id: 'event-in-the-business-transaction',
      text: 'The event is written in the transaction of the business change, with an id that never changes.',
      holds: undefined,
    },
    definePractice(context, 'practices.relayOrder', ['publish-then-mark'], {
      id: 'publish-then-mark',
      text: 'The relay marks a row only after publishing it.',
    }),
    // A single relay has no competitor for rows, so it may also run without claiming them (`none`).
    definePractice(
      context,
      'outbox.claim',
      [
        'single',
        'session-lock',
        'skip-locked',
        'lease',
        ...(quantity(context.profile, 'outbox.relays') === 1 ? ['none' as const] : []),
      ],
      {
        id: 'claim-comes-free',
        text: 'Relays claim rows, and a claim is released when its relay dies.',
      },
    ),
  ]),
};

const publishing = {
  update: 'Let a relay publish it and then mark it, and delete rows after {outbox.rowRetention}.',
  delete: 'Let a relay publish it and then delete it.',
  connector: 'Let the connector publish it, and delete rows after {outbox.rowRetention}.',
};

/**
 * The condition that the relay waits for the broker's acknowledgement. It is omitted for a change data capture
 * connector, which marks no rows and waits by itself.
 */
function listConfirmation({ profile }: DesignContext): readonly Condition[] {
  if (markedBy(profile) === undefined) return [];
  const limit =
    'Let the relay wait until the broker confirms each event, because a send that only reached a buffer can be lost';
  return [{ id: 'publish-is-confirmed', text: `${limit}.`, limit, isAction: true, holds: undefined }];
}

/** The only design for a profile that describes a producer and no consumer. */
export const outboxAlone: Design = {
  ...outbox,
  id: atLeastOnce.id,
  parts: [outbox.id],
  key: 'outboxAlone',
  passes: letsThrough({}),
  conditions: memoizeContext((context) => [...outbox.conditions(context), ...listConfirmation(context)]),
  uncovered: 'every duplicate',
  drawback: () => 'Leaves duplicates to the consumers.',
  explain: ({ profile }) => ({
    instructions: `Write each event to an outbox in the business transaction. ${publishing[markedBy(profile) ?? 'connector']} Events can be published twice, so consumers must deduplicate by event id.`,
    reason:
      'Without an outbox, a crash between the commit and the publish loses the event. Publishing first would announce a change that can roll back.',
    reasons: ['The profile has no consumer, so only the outbox is sized and checked.'],
    uncovered: ['Every duplicate reaches the consumers.'],
  }),
};
