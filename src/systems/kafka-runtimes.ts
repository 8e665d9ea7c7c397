import { derived, memory, official, quoted, type System } from './system.ts';
import { logDefaults, logFacts, topicDefaults, topicFacts } from './kafka.ts';
import { sources } from './sources.ts';

export const kafkaStreams: System = {
  id: 'kafka-streams',
  name: 'Kafka Streams with exactly_once_v2',
  summary: "Commits a task's input offsets, state changelogs and output in one transaction every 100 ms.",
  roles: ['producer', 'source', 'effect'],
  hops: { hop1: 'removed', hop2: 'removed', hop3: 'left' },
  boundary:
    "Covers the application's topics and state stores in one cluster. External calls are repeated after an abort.",
  defaults: {
    producer: [
      { path: 'producer.idempotent', value: 'true', fact: 'transactional-producer' },
      { path: 'producer.transactionTimeout', value: '10 s', fact: 'transaction-timeout' },
    ],
    source: [
      ...logDefaults,
      { path: 'consumer.commitBy', value: 'timer', fact: 'commit-interval' },
      { path: 'consumer.commitInterval', value: '100 ms', fact: 'commit-interval' },
      { path: 'consumer.assignment', value: 'cooperative', fact: 'cooperative-tasks' },
      ...topicDefaults,
      { path: 'consumer.pollInterval', value: '5 min', fact: 'poll-interval' },
    ],
    effect: [
      { path: 'effect.kind', value: 'broker-write', fact: 'output-topics' },
      { path: 'effect.transactional', value: 'false', fact: 'output-topics' },
    ],
  },
  limits: [
    { name: 'transaction timeout', value: '10 s', fact: 'transaction-timeout' },
    { name: 'commit interval', value: '100 ms', fact: 'commit-interval' },
    { name: 'transaction timeout maximum', value: '15 min', fact: 'broker-maximum' },
  ],
  costs: [
    {
      what: 'throughput lost at a commit every 100 ms',
      low: '15%',
      high: '30%',
      fact: 'cost-short-commits',
      design: 'broker-transactions',
    },
    {
      what: 'throughput lost at a commit every 30 s',
      low: '0%',
      high: '0%',
      fact: 'cost-long-commits',
      design: 'broker-transactions',
    },
    {
      what: 'throughput lost by transactions',
      low: '10%',
      high: '20%',
      fact: 'cost-seed',
      design: 'broker-transactions',
    },
    { what: 'added latency', low: '100 ms', high: '200 ms', fact: 'cost-seed', design: 'broker-transactions' },
  ],
  window: { kind: 'session', scope: 'transactional id', sliding: true, onByDefault: false },
  designs: ['broker-transactions'],
  commits: { timer: { onRevoke: true, fact: 'cooperative-tasks' } },
  facts: [
    ...official(sources.kafka, {
      'poll-interval': 'A stream thread that does not poll for max.poll.interval.ms = 300000 loses its tasks.',
      'guarantee-setting':
        'Set processing.guarantee to exactly_once_v2, the only exactly-once value still supported. It requires brokers 2.5 or later.',
      'commit-interval': 'The default commit.interval.ms changes from 30000 to 100 with exactly_once_v2.',
      'transaction-timeout':
        'The producer uses transaction.timeout.ms = 10000 and an unlimited delivery timeout. A commit interval above the transaction timeout is rejected.',
      'transactional-producer':
        'Each stream thread writes through a transactional, and therefore idempotent, producer.',
      'output-topics': 'The guarantee covers output topics and changelog topics of the same cluster.',
      'broker-maximum': 'The broker accepts transaction timeouts up to transaction.max.timeout.ms = 900000.',
    }),
    ...official(sources.kafkaStreamsUpgrade, {
      'cooperative-tasks': 'Rebalancing is cooperative: tasks that are not reassigned keep running.',
    }),
    ...topicFacts,
    ...logFacts,
    ...quoted(sources.kafkaTransactionsArticle, {
      'cost-short-commits': 'Committing every 100 ms costs 15 to 30% of throughput.',
      'cost-long-commits': 'Committing every 30 s with records of 1 KB or more has negligible overhead.',
    }),
    ...memory({
      'cost-seed':
        'As a rule of thumb, Kafka transactions cost 10 to 20% of throughput and add 100 to 200 ms of latency.',
    }),
    ...derived({
      'output-waits': 'Output reaches read_committed consumers up to one commit interval later.',
    }),
  ],
};

export const kafkaConnect: System = {
  id: 'kafka-connect',
  name: 'Kafka Connect source connector with exactly-once support',
  summary:
    "Writes a task's records and source offsets in one transaction, if both the worker and connector support it.",
  roles: ['producer'],
  hops: { hop1: 'removed', hop2: 'not-applicable', hop3: 'not-applicable' },
  boundary: 'Covers writes to the Kafka cluster, not sink connectors. Workers are at-least-once by default.',
  defaults: {
    producer: [{ path: 'producer.idempotent', value: 'true', fact: 'transactional' }],
  },
  limits: [{ name: 'offset flush interval', value: '60 s', fact: 'boundary-setting' }],
  costs: [],
  window: { kind: 'session', scope: 'task', sliding: true, onByDefault: false },
  designs: ['broker-transactions', 'at-least-once'],
  facts: [
    ...official(sources.kafka, {
      'worker-setting':
        'exactly.once.source.support (3.3 and later, distributed mode) is disabled by default. Enabling it takes two rolling restarts: preparing, then enabled.',
      'connector-setting':
        'exactly.once.support=required rejects a connector without exactly-once support; requested skips the check.',
      'boundary-setting':
        'transaction.boundary defaults to poll. An interval boundary defaults to offset.flush.interval.ms = 60000.',
      transactional: 'With exactly-once support, each task uses a transactional, and therefore idempotent, producer.',
      'sink-isolation': 'Sink connectors need consumer.isolation.level=read_committed, or they read aborted records.',
    }),
    ...derived({
      'replay-size':
        'Without exactly-once support, a crashed task republishes up to 60 s of records since its last offset flush.',
    }),
  ],
};

export const debezium: System = {
  id: 'debezium',
  name: 'Debezium (change capture and outbox event router)',
  summary: 'Publishes each change at least once, with the outbox event id in a header for deduplication.',
  roles: ['producer'],
  hops: { hop1: 'left', hop2: 'not-applicable', hop3: 'not-applicable' },
  boundary: 'A crash republishes changes since the last offset flush. A new snapshot republishes the whole table.',
  defaults: {},
  limits: [{ name: 'offset flush interval', value: '60 s', fact: 'offset-flush' }],
  costs: [],
  window: { kind: 'none', scope: 'connector', sliding: false, onByDefault: false },
  designs: ['at-least-once', 'idempotent-producer'],
  facts: [
    ...official(sources.debezium, {
      'at-least-once':
        'Delivery is at-least-once unless Kafka Connect provides exactly-once. Debezium has no deduplication of its own.',
      'exactly-once-connectors':
        'Six connectors can be exactly-once through Connect, with transaction.boundary=poll: PostgreSQL, MySQL, MariaDB, SQL Server, Oracle and MongoDB.',
      'open-issues':
        'The documentation lists three open issues in the Kafka transaction protocol: KAFKA-17582, KAFKA-17734 and KAFKA-17754.',
      'event-id-header': 'The outbox router copies the column named by table.field.event.id to the id header.',
    }),
    ...official(sources.kafka, {
      'offset-flush': 'Connect flushes source offsets every offset.flush.interval.ms = 60000.',
      'idempotence-off':
        'Kafka Connect disables producer idempotence unless the worker or connector configuration enables it.',
    }),
    ...derived({
      'replay-size': 'A crash republishes up to 60 s of events since the last flush.',
      'snapshot-replay': 'A new snapshot replays the whole table. Include it in horizons.replay.',
    }),
  ],
};
