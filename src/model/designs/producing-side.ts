import { choice, flag } from '../inputs/profile.ts';
import type { Condition } from '../results/design.ts';
import { requestsShortWindowPartitions } from '../stores/table-layout.ts';
import {
  brokerHasWindow,
  businessKey,
  keptKeys,
  keysExpire,
  practice,
  producerIsIdempotent,
  shortWindowCovers,
  unless,
  explainMissingIdempotence,
} from './condition.ts';
import { letsThrough } from './coverage.ts';
import type { Design, DesignContext, Crossing, Mechanism } from './design.ts';
import { eventTimeIsStable } from './inbox.ts';
import { diskFlips, keyTableCrossing } from './thresholds.ts';

/** Where transactions of the broker are aborted, or its memory of ids ends too early. */
export const transactionCrossings: readonly Crossing[] = [
  {
    input: 'horizons.outage',
    larger: 'horizons.outage',
    smaller: 'producer.transactionTimeout',
    finding: {
      rule: 'outage.exceeds-transaction-timeout',
      appears:
        'The outage exceeds the transaction timeout of {producer.transactionTimeout}, so open transactions are aborted.',
      clears: 'Open transactions survive the outage.',
    },
  },
  {
    input: 'producer.openTransaction',
    larger: 'producer.openTransaction',
    smaller: 'producer.transactionTimeout',
    finding: {
      rule: 'transaction.open-beyond-timeout',
      appears: 'The broker aborts the transaction after {producer.transactionTimeout}.',
      clears: 'The transaction commits before its timeout.',
    },
  },
  {
    input: 'horizons.producerRetry',
    larger: 'broker.required',
    smaller: 'broker.window',
    finding: {
      rule: 'broker.window-too-short',
      appears: "Retries outlast the broker's dedup window ({broker.window}) and are stored again.",
      clears: "Retries end within the broker's dedup window ({broker.window}).",
    },
  },
  {
    input: 'workload.throughput',
    larger: 'workload.throughput',
    smaller: 'broker.countLimitRate',
    finding: {
      rule: 'broker.count-limit-first',
      appears: "The broker's count limit cuts its window of {producer.brokerWindow} short.",
      clears: 'The broker retains ids for its full window of {producer.brokerWindow}.',
    },
  },
];

/** The broker removes client retries by sequence number. */
export const idempotentProducer: Design = {
  id: 'idempotent-producer',
  parts: [],
  key: 'idempotentProducer',
  name: 'idempotent producer',
  summary: 'The broker removes client retries by sequence number, within one producer session.',
  passes: letsThrough({ producerRetry: 'none' }),
  where: 'one sequence number per producer, in the broker',
  window: 'one producer session',
  covers: 'client retries only',
  leaves: 'resends by the application or by a restarted producer',
  uncovered: 'resends by a restarted producer, the application or an outbox relay, and every redelivery',
  conditions: (context) => [
    {
      id: 'broker-offers-it',
      text: 'The broker supports idempotent producers.',
      ...unless(
        choice(context.profile, 'source.kind') === 'log' || flag(context.profile, 'producer.idempotent') === true
          ? undefined
          : 'source.kind is {source.kind}',
        explainMissingIdempotence(context),
      ),
    },
    producerIsIdempotent(context),
  ],
  drawback: () => 'Does not remove redeliveries ({duplicates.hop2}) or upstream resends.',
};

const withinBrokerWindow = { within: ['broker.window'] } as const;

/** The broker remembers the ids of published messages for a window. */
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
  keeps: [{ rows: 'broker.ids', bytes: 'broker.bytes * either(source.replicas, 1)' }],
  where: 'in the broker',
  window: 'minutes to days, set by the broker',
  covers: 'the producer side only, within the window and its scope',
  leaves: "resends after the broker's window or in another scope",
  uncovered: 'every redelivery, and resends after the window or in another scope (queue, group, partition key)',
  conditions: (context) => [
    brokerHasWindow(context),
    brokerWindowCovers(context),
    {
      ...businessKey(context),
      id: 'id-is-the-business-key',
      text: 'The message id is the business key, created before the first attempt.',
    },
  ],
  drawback: ({ value }) =>
    value('broker.window') === undefined
      ? 'Does not remove redeliveries ({duplicates.hop2}).'
      : 'Retains {design.brokerDedup.rows} for {broker.window}, and does not remove redeliveries ({duplicates.hop2}).',
  crossings: () => transactionCrossings,
};

function brokerWindowCovers({ value }: DesignContext): Condition {
  const window = value('broker.window');
  const required = value('broker.required');
  const known = window !== undefined && required !== undefined;
  return {
    id: 'broker-window-covers-the-retries',
    step: 'correct',
    compares: { needed: 'broker.required', available: 'broker.window' },
    text: known
      ? "The broker's dedup window ({broker.window}) covers the longest resend delay ({broker.required})."
      : "The broker's dedup window covers the longest resend delay.",
    holds: known ? window >= required : undefined,
  };
}

/** What the short-window dedup table needs in order to still hold a key when its resend arrives. */
export const listRetentionConditions = (context: DesignContext): readonly Condition[] => [
  keysExpire(context),
  shortWindowCovers(context),
  ...(requestsShortWindowPartitions(context.profile) ? [eventTimeIsStable(context)] : []),
];

/** A small keyed store beside a position or a transaction: it knows only what can be published again. */
export const shortWindowKeys: Mechanism = {
  id: 'narrow-key-check',
  name: 'short-window dedup table',
  summary: 'A small table of recent keys detects resends from upstream or from a restarted relay.',
  passes: letsThrough({ upstreamResend: 'none', outboxRelay: 'none' }),
  keeps: [
    keptKeys({
      rows: 'narrowCheck.peakRows',
      bytes: 'narrowCheck.peakBytes',
      among: 'narrowCheck.rows',
      insertsPerSecond: 'narrowCheck.insertsPerSecond',
      deletesPerSecond: 'narrowCheck.deletesPerSecond',
      share: 'narrowCheck.share',
    }),
  ],
  where: 'a small table of recent keys',
  window: 'keys for the longest resend delay, plus a margin',
  leaves: 'resends that arrive after their key has expired',
  conditions: (context) => [businessKey(context), ...listRetentionConditions(context)],
  crossings: (context) => [
    keyTableCrossing('producer.upstreamHorizon'),
    ...diskFlips(context, 'narrowCheck.outageBytes'),
  ],
};

/** Events leave through rows of the business transaction; the consumer recognises what the relay publishes twice. */
export const outbox: Mechanism = {
  id: 'outbox',
  name: 'outbox',
  summary: 'Each event is written to an outbox in the business transaction and published at least once.',
  keeps: [
    {
      rows: 'outbox.rows',
      bytes: 'outbox.bytes',
      writesPerSecond: 'outbox.insertsPerSecond + outbox.updatesPerSecond + outbox.deletesPerSecond',
    },
  ],
  where: 'an outbox in the producing database',
  window: 'events until they are published',
  comesFirst: true,
  conditions: (context) => [
    {
      id: 'event-in-the-business-transaction',
      text: 'The event is written in the transaction of the business change, with an id that never changes.',
      holds: undefined,
    },
    practice(context, 'practices.relayOrder', ['publish-then-mark'], {
      id: 'publish-then-mark',
      text: 'The relay marks a row only after publishing it.',
    }),
    practice(context, 'outbox.claim', ['single', 'session-lock', 'skip-locked', 'lease'], {
      id: 'claim-comes-free',
      text: 'Relays claim rows, and a claim is released when its relay dies.',
    }),
  ],
};
