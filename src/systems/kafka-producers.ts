import { derived, memory, official, quoted, type System } from './system.ts';
import { sources } from './sources.ts';

export const kafkaIdempotentProducer = {
  id: 'kafka-idempotent-producer',
  name: 'Kafka idempotent producer (Java client)',
  summary: 'Adds sequence numbers to batches, so that the broker stores a client retry only once.',
  roles: ['producer'],
  hops: { hop1: 'removed-within-window', hop2: 'not-applicable', hop3: 'not-applicable' },
  boundary: 'Covers one producer session. Resends after a restart or by the application create new records.',
  defaults: {
    producer: [
      { path: 'producer.idempotent', value: 'true', fact: 'idempotence-default' },
      { path: 'producer.requestTimeout', value: '30 s', fact: 'request-timeout' },
      { path: 'producer.brokerWindowScope', value: 'producer session', fact: 'one-session' },
      { path: 'horizons.producerRetry', value: '2 min', fact: 'delivery-timeout' },
    ],
  },
  limits: [
    { name: 'batches tracked per partition', value: '5', fact: 'batches-remembered' },
    { name: 'producer id expiration', value: '24 h', fact: 'producer-id-expiration' },
    { name: 'requests in flight', value: '5', fact: 'in-flight' },
    { name: 'delivery timeout', value: '120 s', fact: 'delivery-timeout' },
  ],
  costs: [
    { what: 'producer throughput lost', low: '2%', high: '2%', fact: 'cost-throughput', design: 'idempotent-producer' },
    {
      what: 'added latency, 99th percentile',
      low: '1 ms',
      high: '1 ms',
      fact: 'cost-throughput',
      design: 'idempotent-producer',
    },
  ],
  window: {
    kind: 'session',
    scope: 'producer session',
    sliding: true,
    onByDefault: true,
    seconds: 86_400,
    minimumSeconds: 0.001,
    countLimit: 5,
    countOf: 'batch',
  },
  designs: ['idempotent-producer'],
  facts: [
    ...official(sources.kafka, {
      'idempotence-default':
        'The Java producer defaults to enable.idempotence=true, acks=all and effectively unlimited retries.',
      'request-timeout': 'A request times out after request.timeout.ms = 30000.',
      'delivery-timeout':
        'A send fails after delivery.timeout.ms = 120000. The producer then cannot tell whether the record was stored.',
      'batches-remembered':
        'The broker tracks the sequence numbers of the last 5 batches per producer id and partition.',
      'in-flight': 'At most 5 requests may be in flight. Since 4.0, a higher setting is rejected at startup.',
      'producer-id-expiration':
        'An idle producer id expires after producer.id.expiration.ms = 86400000 (24 h, minimum 1 ms). The broker checks every 10 minutes.',
      'producer-id-retention': 'A producer id expires earlier if retention deletes its last record.',
      'one-session':
        'Idempotence applies within one session. The client documentation warns against application-level resends.',
      'silent-conflict':
        'If acks is not all or retries=0, the client disables idempotence with only a log message. If enable.idempotence is set explicitly, the conflict is an error.',
      'minimum-replicas':
        'min.insync.replicas defaults to 1, so acks=all can acknowledge a record stored on only one broker.',
      'linger-default': 'linger.ms went from 0 to 5 in version 4.0.',
    }),
    ...official(sources.kafkaHistory, {
      'default-not-honoured':
        'Clients 3.0.0 and 3.1.0 do not apply the documented idempotence default. This is fixed in 3.0.1, 3.1.1 and 3.2.0.',
      'in-flight-silent': 'In 3.x, allowing more than 5 requests in flight disables idempotence with a warning.',
    }),
    ...quoted(sources.conduktor, {
      'cost-throughput':
        'In one benchmark, throughput fell from 100,000 to 98,000 msg/s, and p99 latency rose from 15 ms to 16 ms.',
    }),
    ...derived({
      'beyond-delivery-timeout':
        'Client retries end at the delivery timeout. Later duplicates come from the application.',
    }),
  ],
} satisfies System;

export const kafkaTransactions: System = {
  id: 'kafka-transactions',
  name: 'Kafka transactions (read, process, write)',
  summary: 'Commits output records and input offsets atomically, so read_committed consumers see each result once.',
  roles: ['producer', 'effect'],
  hops: { hop1: 'removed', hop2: 'removed', hop3: 'left' },
  boundary: 'Covers the topics of one cluster. It does not cover databases, APIs or other clusters.',
  defaults: {
    producer: [
      { path: 'producer.idempotent', value: 'true', fact: 'implies-idempotence' },
      { path: 'producer.transactional', value: 'true', fact: 'implies-idempotence' },
      { path: 'producer.transactionTimeout', value: '1 min', fact: 'transaction-timeout' },
      { path: 'producer.requestTimeout', value: '30 s', fact: 'request-timeout' },
      { path: 'horizons.producerRetry', value: '2 min', fact: 'delivery-timeout' },
    ],
    effect: [
      { path: 'effect.kind', value: 'broker-write', fact: 'one-cluster' },
      { path: 'effect.transactional', value: 'false', fact: 'one-cluster' },
    ],
  },
  limits: [
    { name: 'transaction timeout', value: '60 s', fact: 'transaction-timeout' },
    { name: 'transaction timeout maximum', value: '15 min', fact: 'transaction-maximum' },
    { name: 'transactional id expiration', value: '7 d', fact: 'transactional-id-expiration' },
  ],
  costs: [
    { what: 'producer throughput lost', low: '3%', high: '3%', fact: 'cost-confluent', design: 'broker-transactions' },
    { what: 'producer throughput lost', low: '10%', high: '20%', fact: 'cost-seed', design: 'broker-transactions' },
    {
      what: 'producer throughput lost',
      low: '40%',
      high: '40%',
      fact: 'cost-conduktor',
      design: 'broker-transactions',
    },
    { what: 'added latency', low: '100 ms', high: '200 ms', fact: 'cost-seed', design: 'broker-transactions' },
    {
      what: 'added latency per commit',
      low: '10 ms',
      high: '50 ms',
      fact: 'cost-conduktor',
      design: 'broker-transactions',
    },
    {
      what: 'added latency, one transaction per message',
      low: '20 ms',
      high: '50 ms',
      fact: 'cost-per-message',
      design: 'broker-transactions',
    },
  ],
  window: { kind: 'session', scope: 'transactional id', sliding: true, onByDefault: false, seconds: 604_800 },
  designs: ['broker-transactions', 'idempotent-producer'],
  facts: [
    ...official(sources.kafka, {
      'implies-idempotence': 'A producer with a transactional.id is idempotent as well; the id has no default.',
      'transaction-timeout': 'An open transaction is aborted after transaction.timeout.ms = 60000.',
      'transaction-maximum': 'The broker rejects a producer whose timeout exceeds transaction.max.timeout.ms = 900000.',
      'transactional-id-expiration':
        'An idle transactional id expires after transactional.id.expiration.ms = 604800000 (7 days).',
      'request-timeout': 'A request times out after request.timeout.ms = 30000.',
      'delivery-timeout': 'A send fails after delivery.timeout.ms = 120000.',
      'one-cluster':
        'A transaction includes only topics of the same cluster. Other destinations need their own deduplication.',
      'readers-uncommitted':
        'Consumers need isolation.level=read_committed. The Java client and Spring Boot default to read_uncommitted.',
      'state-replication':
        'The transaction state topic defaults to 50 partitions, 3 replicas and at least 2 in-sync replicas.',
      'version-two':
        'Since 4.0, transaction.version=2 bumps the epoch for each transaction. The application must abort after a timeout or abortable error.',
      'two-phase-commit':
        'With transaction.two.phase.commit.enable (4.1, off by default), transactions never time out. An external coordinator must complete them.',
    }),
    ...quoted(sources.kafkaTransactionsArticle, {
      'cost-confluent':
        'With 1 KB records and a commit every 100 ms, producer throughput falls by 3%. Consumer throughput is unaffected.',
    }),
    ...memory({
      'cost-seed': 'As a rule of thumb, transactions cost 10 to 20% of throughput and add 100 to 200 ms of latency.',
      'cost-per-message': 'As a rule of thumb, one transaction per message adds 20 to 50 ms per message.',
    }),
    ...quoted(sources.conduktor, {
      'cost-conduktor':
        'In one benchmark, throughput fell from 100,000 to 60,000 msg/s, p99 latency rose from 15 ms to 45 ms, and each commit added 10 to 50 ms.',
    }),
    ...derived({
      'reader-stall':
        "An open transaction blocks read_committed consumers for up to its timeout plus a 10 s check interval: about 15 min at the broker's maximum.",
      'overhead-by-transaction':
        'Each transaction writes one marker per partition and two or three coordinator records, so overhead scales with partitions times commits/s.',
    }),
  ],
};
