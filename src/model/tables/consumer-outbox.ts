// The consumer's own outbox, for a handler that writes and then calls or publishes. It is in the consumer's database,
// and has nothing to do with the outbox of a producer upstream, which the `outbox.*` inputs describe.
import { effectPaths, findLaterCall, keysLaterCall } from '../delivery/effects.ts';
import { cite, type FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { type DerivedInput, type Profile, quantity } from '../inputs/profile.ts';
import { countCharacters, defineColumn, type Layout, defineIndex } from '../schema/layout.ts';
import { hasTransactions } from '../stores/index.ts';
import { created, indexMarkedRows, published, relayCommits, routing, sequence } from './outbox.ts';
import { readColumns } from './stated-columns.ts';
import { chooseRowCleanup, type TableContext, type TableSpec } from './table.ts';

/** Whether the output of the handler goes through the outbox of its library. */
export const publishesThroughLibrary = (profile: Profile): boolean =>
  findLaterCall(profile) === 'publish' && profile.library?.hasOutbox === true;

/** Whether the handler records its call or its output in the transaction of its write. */
export const needsConsumerOutbox = (profile: Profile): boolean =>
  findLaterCall(profile) !== undefined && hasTransactions(profile) && !publishesThroughLibrary(profile);

/** How workers retry the calls in the outbox. */
export interface CallRetries {
  /** How long a worker has for an attempt, in seconds. The wait for the next attempt starts at this, and doubles. */
  readonly leaseSeconds: number;
  readonly attempts: number;
  /** No attempt starts later than this after the first. Absent if the provider has no idempotency key. */
  readonly deadlineSeconds: number | undefined;
}

const mostAttempts = 10;

/** The last attempt ends before the provider expires the key of the first. Even a short window has four attempts. */
export function scheduleCalls(profile: Profile): CallRetries {
  const window = keysLaterCall(profile) ? quantity(profile, 'effect.idempotencyKeyWindow') : undefined;
  const slowest = quantity(profile, 'consumer.slowTime') ?? quantity(profile, 'consumer.workTime') ?? 0;
  const leaseSeconds = Math.max(1, Math.floor(Math.min(Math.max(60, 2 * slowest), (window ?? Infinity) / 8)));
  const fitting = 1 + Math.floor(Math.log2((window ?? Infinity) / leaseSeconds));
  return {
    leaseSeconds,
    attempts: Math.max(1, Math.min(mostAttempts, fitting)),
    deadlineSeconds: window === undefined ? undefined : Math.max(0, Math.floor(window - leaseSeconds)),
  };
}

/** The events that a relay publishes in one transaction. */
export const relayBatch = 100;

const usualPayload = 1000;

const readPayload = (profile: Profile): number => quantity(profile, 'source.messageSize') ?? usualPayload;

const due = defineColumn('due_at', 'timestamp', { nulls: 0, default: 'clock' });
const completed = defineColumn('completed_at', 'timestamp', { nulls: 0 });

/**
 * The event's id is not unique here: the dedup key decides what is new, and an event that outlasts its window must not
 * fail for ever on a row that is still kept. The id is sent on, so it is text.
 */
function layOutConsumerOutbox(context: TableContext): Layout {
  const { profile, store, cleanup } = context;
  const isCall = findLaterCall(profile) === 'call';
  const retries = [defineColumn('attempts', 'int'), defineColumn('first_attempt_at', 'timestamp', { nulls: 0 }), due];
  const [mark, order] = isCall ? [completed, due] : [published, sequence];
  return {
    columns: [
      sequence,
      created,
      ...(isCall ? retries : []),
      mark,
      defineColumn('event_id', 'text', { use: 'label', length: countCharacters(readColumns(context).key) }),
      ...(isCall ? [] : routing),
      defineColumn('payload', 'bytes', { length: readPayload(profile) }),
    ],
    primaryKey: [sequence],
    indexes: cleanup === 'delete' ? indexMarkedRows(store, mark, order) : [defineIndex([order])],
  };
}

export const consumerOutboxInputs = {
  'consumerOutbox.payload': {
    label: 'payload in the consumer outbox',
    unit: 'B/row',
    note: 'source.messageSize, or else 1 kB.',
    from: ['source.messageSize'],
    value: readPayload,
  },
  'consumerOutbox.leasesRows': {
    label: 'workers lease the rows of the consumer outbox',
    unit: '1',
    note: '1 for calls, which workers take one at a time, and 0 for a relay that publishes.',
    from: effectPaths,
    value: (profile) => Number(findLaterCall(profile) === 'call'),
  },
} as const satisfies Record<string, DerivedInput>;

const declareSwitch = (label: string, value: 0 | 1, note: string): Omit<FigureDeclaration, 'source'> => ({
  label,
  unit: '1',
  expression: `ifGiven(table.insertsPerSecond, ${value})`,
  note,
  isIntermediate: true,
});

/** One row per new event, until a worker has made its call or a relay has published it, and for a day after that. */
export const consumerOutboxTable: TableSpec = {
  key: 'consumerOutbox',
  // Without these, the names would mean the inputs of the inbox.
  ids: { window: 'consumerOutbox.window', rowSize: 'consumerOutbox.rowSize' },
  name: 'consumer_outbox',
  label: 'consumer outbox',
  role: 'consumer-outbox',
  from: ['effect.then', 'source.messageSize'],
  cleanup: chooseRowCleanup,
  steps: (profile) => [
    'write-event',
    ...(findLaterCall(profile) === 'call' ? (['lease-event'] as const) : []),
    'mark-event',
  ],
  layOut: layOutConsumerOutbox,
  bindings: { insertsPerSecond: 'inbox.insertsPerSecond', longestTransaction: 'effect.longestTransaction' },
  figures: cite(sections.outbox, {
    'table.window': {
      label: 'retention of sent rows',
      unit: 's',
      expression: 'ifGiven(table.insertsPerSecond, oneDay)',
      note: 'The rows remove no duplicates, so they are kept only for inspection.',
    },
    'table.rowSize': {
      label: 'bytes per row without a store model',
      unit: 'B/row',
      expression: 'ifGiven(table.insertsPerSecond, consumerOutbox.payload + consumerOutboxRowBytes)',
      note: 'The payload, and the other columns with their index entries.',
      isIntermediate: true,
    },
    'table.pollsPerSecond': {
      label: 'polls per second',
      unit: '1',
      expression: `longest(table.insertsPerSecond / oneRow / (table.leasesRows ? 1 : ${relayBatch}), 1 / usualPollInterval) * oneSecond`,
      note: `One per call, or per ${relayBatch} published events, and at least one per second.`,
    },
    'table.relayPolls': declareSwitch('the table is polled', 1, 'Workers or a relay poll it.'),
    'table.deletesAtOnce': declareSwitch('rows are deleted on sending', 0, 'They are marked, and cleaned up later.'),
    'table.heapOnlyUpdates': declareSwitch('updates are heap-only', 0, 'Each update changes an indexed column.'),
    ...relayCommits,
  }),
  appliesTo: needsConsumerOutbox,
  isOptional: true,
};
