import { type DefaultValue, derived, memory, official, quoted, type System } from './system.ts';
import { externalCall } from './payment-providers.ts';
import { sources } from './sources.ts';

/** The BatchSize of a stream is read as consumer.fetch. */
const lambdaBatch: DefaultValue = {
  path: 'consumer.batch',
  value: '100 msg',
  fact: 'lambda-batch',
  unless: 'consumer.fetch',
};

export const kinesis: System = {
  id: 'kinesis',
  name: 'Amazon Kinesis Data Streams with the Kinesis Client Library',
  summary: 'Stores a retried put as a second record, and replays from the last checkpoint after a failover.',
  roles: ['producer', 'source'],
  hops: { hop1: 'left', hop2: 'left', hop3: 'left' },
  boundary: 'Records after the last checkpoint are redelivered. A lost checkpoint replays all retained records.',
  defaults: {
    producer: [{ path: 'producer.idempotent', value: 'false', fact: 'no-producer-dedup' }],
    source: [
      { path: 'source.kind', value: 'log', fact: 'leases' },
      { path: 'source.singleOwner', value: 'true', fact: 'leases' },
      { path: 'source.retention', value: '24 h', fact: 'retention' },
      { ...lambdaBatch, onlyWith: ['consumer.functionTimeout', 'consumer.poisonBatch'] },
    ],
  },
  limits: [
    { name: 'retention', value: '24 h', fact: 'retention' },
    { name: 'retention maximum', value: '365 d', fact: 'retention' },
    { name: 'records/s per shard', value: '1000', fact: 'shard-throughput' },
    { name: 'bytes/s per shard', value: '1 MB/s', fact: 'shard-throughput' },
    { name: 'failover time', value: '10 s', fact: 'failover' },
  ],
  costs: [],
  window: { kind: 'none', scope: 'stream', sliding: false, onByDefault: false },
  designs: ['at-least-once', 'stored-position', 'keyed-inbox'],
  facts: [
    ...official(sources.awsApi, {
      'no-producer-dedup': 'A put retried after a timeout creates a second record with its own sequence number.',
      'shard-throughput':
        "A shard accepts 1,000 records/s and 1 MB/s. Newer API documentation also mentions 10 MiB, so check your region's quota.",
      'partial-failure':
        'PutRecords accepts up to 500 records, can fail partially, and does not guarantee their order.',
      retention: 'Retention is 24 h by default and at most 8760 h (365 days).',
      'lambda-batch': 'A Lambda event source passes up to BatchSize = 100 records to one invocation.',
      'lambda-retries':
        'A Lambda event source retries a failing batch until its records expire, unless retry attempts or record age are limited.',
    }),
    ...official(sources.kcl, {
      leases:
        'A shard is leased by one worker at a time, through a lease table in DynamoDB that also holds the checkpoint.',
      failover: 'A lease is taken over after failoverTimeMillis = 10000 without renewal.',
      'graceful-handoff':
        'Version 3 allows up to 30 s for a graceful lease handoff. This reduces duplicates if shutdownRequested() checkpoints.',
    }),
    ...derived({
      'replay-size': 'A failover redelivers roughly the throughput times the time since the last checkpoint.',
      'replay-horizon': 'After a lost checkpoint, reading restarts at the oldest retained record.',
    }),
  ],
};

export const dynamodbStreams: System = {
  id: 'dynamodb-streams',
  name: 'Amazon DynamoDB Streams with Lambda',
  summary: 'Records each change once, but retries a failing batch until its records expire after 24 hours.',
  roles: ['source'],
  hops: { hop1: 'left', hop2: 'left', hop3: 'left' },
  boundary:
    'An error or timeout in the function repeats its batch. A repeated write that changes the item is a new record.',
  defaults: {
    source: [
      { path: 'source.kind', value: 'log', fact: 'as-log' },
      { path: 'source.singleOwner', value: 'true', fact: 'as-log' },
      { path: 'source.retention', value: '24 h', fact: 'retention' },
      lambdaBatch,
      { path: 'consumer.poisonBatch', value: 'until-expiry', fact: 'lambda-retries', unless: 'consumer.retryLimit' },
    ],
  },
  limits: [
    { name: 'retention', value: '24 h', fact: 'retention' },
    { name: 'batch size maximum', value: '10000', fact: 'lambda-batch' },
  ],
  costs: [],
  window: { kind: 'none', scope: 'stream', sliding: false, onByDefault: false },
  designs: ['at-least-once', 'keyed-inbox'],
  facts: [
    ...official(sources.lambdaStreams, {
      retention: 'A stream keeps its records for 24 hours.',
      'lambda-batch': 'BatchSize is 100 by default and at most 10,000.',
      'lambda-retries':
        'MaximumRetryAttempts and MaximumRecordAgeInSeconds default to -1, so a failing batch is retried until its records expire.',
    }),
    ...quoted('AWS documentation, DynamoDB Streams and Lambda, as copied in public repositories', {
      'one-record': 'The stream has one record for each change, in order for each item.',
      'partial-batch':
        'With ReportBatchItemFailures, a retry starts at the first failed record and includes all later ones.',
    }),
    ...derived({ 'as-log': 'With the default ParallelizationFactor of 1, each shard is a log with one reader.' }),
  ],
};

export const eventbridgeClassic: System = {
  id: 'eventbridge-classic',
  name: 'Amazon EventBridge, default and classic buses',
  summary: 'Delivers to each target at least once, retries for 24 hours, and does not deduplicate.',
  roles: ['producer', 'source'],
  hops: { hop1: 'left', hop2: 'left', hop3: 'left' },
  boundary: 'Duplicates can arrive throughout the retry period and from archive replays.',
  defaults: {
    source: [
      { path: 'source.kind', value: 'queue', fact: 'push-delivery' },
      { path: 'source.singleOwner', value: 'false', fact: 'push-delivery' },
      { path: 'source.pushes', value: 'true', fact: 'push-delivery' },
      { path: 'horizons.redelivery', value: '24 h', fact: 'retry-policy' },
    ],
  },
  limits: [
    { name: 'retry time', value: '24 h', fact: 'retry-policy' },
    { name: 'retry attempts', value: '185', fact: 'retry-policy' },
  ],
  costs: [],
  window: { kind: 'none', scope: 'bus', sliding: false, onByDefault: false },
  designs: ['at-least-once', 'keyed-inbox'],
  facts: [
    ...official(sources.eventBridge, {
      'retry-policy': 'Delivery is retried with exponential backoff for 24 h, up to 185 attempts.',
      'dropped-after': 'When retries are exhausted, the event is dropped unless a dead-letter queue is configured.',
      'no-dedup': 'The bus does not deduplicate events.',
    }),
    ...memory({ 'archive-replay': 'An archive replay redelivers events with their original ids.' }),
    ...derived({
      'push-delivery': 'Events are pushed and acknowledged individually, so the bus is modelled as a queue.',
    }),
  ],
};

export const eventbridgeCustomBus: System = {
  id: 'eventbridge-custom-bus',
  name: 'Amazon EventBridge, custom event bus (2026)',
  summary:
    'Deduplicates publishes by content or key for five minutes, and makes five delivery attempts per subscriber.',
  roles: ['producer', 'source'],
  hops: { hop1: 'removed-within-window', hop2: 'left', hop3: 'left' },
  boundary: 'Does not cover publishes retried after five minutes, or delivery retries to subscribers.',
  defaults: {
    producer: [
      { path: 'producer.brokerWindow', value: '5 min', fact: 'window' },
      { path: 'producer.brokerWindowScope', value: 'bus', fact: 'window' },
    ],
    source: [
      { path: 'source.kind', value: 'queue', fact: 'push-delivery' },
      { path: 'source.singleOwner', value: 'false', fact: 'push-delivery' },
      { path: 'source.pushes', value: 'true', fact: 'push-delivery' },
      { path: 'horizons.redelivery', value: '5 min', fact: 'retry-policy' },
    ],
  },
  limits: [
    { name: 'window', value: '5 min', fact: 'window' },
    { name: 'retry time', value: '300 s', fact: 'retry-policy' },
    { name: 'retry time minimum', value: '60 s', fact: 'retry-policy' },
    { name: 'retry time maximum', value: '24 h', fact: 'retry-policy' },
    { name: 'retry attempts', value: '5', fact: 'retry-policy' },
    { name: 'retry attempts maximum', value: '185', fact: 'retry-policy' },
    { name: 'retention minimum', value: '1 d', fact: 'retention' },
    { name: 'retention maximum', value: '365 d', fact: 'retention' },
  ],
  costs: [],
  window: { kind: 'time', scope: 'bus', sliding: false, onByDefault: true, seconds: 300 },
  designs: ['broker-dedup', 'at-least-once', 'keyed-inbox'],
  facts: [
    ...official(sources.eventBridge, {
      window: 'Publishing is deduplicated by content or by key over 5 minutes.',
      'retry-policy':
        'Delivery is retried 5 times or for 300 s by default. The limits are configurable up to 185 attempts and from 60 s to 24 h.',
      'migration-trap': 'A rule migrated from a classic bus silently loses its 24 h retry period.',
      retention: 'Events are kept for 1 to 365 days.',
      'stable-id': 'The event id (aws:EventId) is stable across retries.',
      'blocked-group': 'With a FIFO subscriber, an event that cannot be delivered blocks its group for the retry time.',
    }),
    ...derived({
      'push-delivery': 'Events are pushed and acknowledged individually, so the bus is modelled as a queue.',
    }),
  ],
};

export const stepFunctions = externalCall({
  id: 'step-functions',
  name: 'AWS Step Functions, execution started by name',
  summary: 'Rejects a Standard execution whose name was used in the last 90 days.',
  boundary: 'Covers Standard workflows named after the business key. Express workflows are not deduplicated.',
  keyWindow: { path: 'effect.idempotencyKeyWindow', value: '90 d', fact: 'name-window' },
  seconds: 7_776_000,
  scope: 'state machine',
  limits: [
    { name: 'window', value: '90 d', fact: 'name-reuse' },
    { name: 'window of a redrive token', value: '15 min', fact: 'redrive-token' },
  ],
  facts: [
    ...official(sources.awsApi, {
      'while-running': 'Starting an execution with the name and input of a running one returns the original response.',
      'name-reuse': 'The name of a closed execution can be used again after 90 days.',
      'redrive-token': 'A RedriveExecution client token is valid for 15 minutes.',
      express: 'Express workflows are not idempotent.',
    }),
    ...derived({
      'name-window': 'A name starts only one execution in 90 days. The caller should treat the rejection as success.',
    }),
  ],
});
