import type { Given } from '../given.ts';

const on = (source: string, database: string, more: Given = {}): Given => ({
  'workload.throughput': '50/s',
  'source.system': source,
  'effect.system': database,
  ...more,
});

const outbox = { 'practices.publishes': 'outbox', 'outbox.store': 'postgres' };
const week = { 'inbox.window': '7d' };
const inbox = { design: 'inbox-table', ...week };
const partitioned = { design: 'time-partitioned-inbox', ...week };
const offsets = { design: 'stored-offsets', 'inbox.shortWindow.length': '1d' };
const noResends = { 'producer.upstreamHorizon': 'none' };
const publishedOnce = { ...noResends, 'producer.idempotent': 'true' };
const publishes = { 'effect.kind': 'broker-write', 'effect.transactional': 'false' };
const transactions = { ...publishes, design: 'broker-transactions' };
const unprotected = { ...publishes, design: 'at-least-once' };
const key = { design: 'provider-key', ...week };
const retries = { 'producer.retryRate': '0.1%' };
const byVersion = { 'effect.kind': 'versioned' };

/** No healthy service has these. Their last part removes only what a window that is long enough removes anyway. */
export const neverSelected = [
  'keyedInboxBrokerDedup',
  'keyedInboxIdempotentProducer',
  'keyedInboxExpiringBrokerDedup',
  'keyedInboxExpiringIdempotentProducer',
  'providerKeyIdempotentProducer',
  'providerKeyBrokerDedup',
];

/** For every other design, a service that states it, as a profile in CI would. */
export const healthy: Readonly<Record<string, Given>> = {
  atMostOnce: on('kafka', 'postgres', { design: 'at-most-once', 'effect.harm': 'none' }),
  atLeastOnce: on('sqs-standard', 'postgres', { design: 'at-least-once', ...byVersion }),
  brokerDedup: on('sqs-fifo', 'postgres', { design: 'broker-dedup', ...byVersion }),
  idempotentProducer: on('kafka', 'postgres', { design: 'idempotent-producer', ...byVersion }),
  brokerTransactions: on('kafka', 'kafka', { ...transactions, ...noResends }),
  brokerTransactionsNarrow: on('kafka', 'kafka', { ...transactions, 'inbox.shortWindow.length': '1d' }),
  keyedInbox: on('kafka', 'postgres', inbox),
  keyedInboxPartitioned: on('rabbitmq', 'mysql', partitioned),
  keyedInboxExpiring: on('kinesis', 'redis', inbox),
  outboxKeyedInbox: on('sqs-standard', 'postgres', { ...partitioned, ...outbox }),
  storedPosition: on('kafka', 'postgres', { design: 'stored-offsets-only', ...publishedOnce }),
  storedPositionIdempotentProducer: on('kafka', 'mysql', { design: 'stored-offsets', ...noResends }),
  storedPositionNarrow: on('kafka', 'postgres', offsets),
  outboxStoredPosition: on('kafka', 'postgres', { ...offsets, ...outbox }),
  storedPositionUnnumbered: on('kinesis', 'postgres', offsets),
  outboxStoredPositionUnnumbered: on('kinesis', 'postgres', { ...offsets, ...outbox }),
  sinkPosition: on('kafka', 'snowflake', { design: 'stored-offsets', ...publishedOnce }),
  externalIdempotencyKey: on('sqs-standard', 'adyen', { design: 'provider-key', 'practices.callResults': 'dropped' }),
  externalKeyStoredResults: {
    'workload.throughput': '50/s',
    'source.system': 'kafka',
    'effect.kind': 'external-call',
    'effect.transactional': 'false',
    ...key,
  },
  claim: on('sqs-standard', 'postgres', {
    design: 'claim',
    ...week,
    'effect.kind': 'external-call',
    'inbox.store': 'redis',
  }),
  naturalIdempotence: on('kafka', 'postgres', { design: 'natural-idempotence', 'effect.kind': 'absolute' }),
  idempotentUpsert: on('kafka', 'cassandra', { design: 'natural-idempotence', 'effect.kind': 'append' }),
  uniqueRow: on('service-bus', 'sqlserver', { design: 'natural-idempotence', 'effect.kind': 'append' }),
  // Druid ingests by itself, so no handler could claim a key.
  reconcile: on('sqs-standard', 'druid', unprotected),
  reconcileIdempotentProducer: on('event-hubs', 'druid', { ...unprotected, ...retries }),
  reconcileBrokerDedup: on('jetstream', 'druid', { ...unprotected, ...retries, 'producer.brokerWindow': '2min' }),
  reconcileProviderKey: on('sqs-standard', 'stripe', key),
  outboxAlone: { 'workload.throughput': '50/s', 'effect.kind': 'none', 'effect.system': 'postgres' },
};
