import { expect, test } from 'vitest';
import { findSystem, type Role } from '../../src/systems/index.ts';

const filledIn = (id: string, role: Role, path: string) =>
  findSystem(id)?.defaults[role]?.find((entry) => entry.path === path)?.value;

/** What a profile gets when it names the system and says nothing more. */
test.each<[string, Role, string, string]>([
  ['kafka', 'producer', 'producer.idempotent', 'true'],
  ['kafka', 'producer', 'horizons.producerRetry', '2 min'],
  ['kafka', 'producer', 'producer.requestTimeout', '30 s'],
  ['kafka', 'source', 'source.kind', 'log'],
  ['kafka', 'source', 'consumer.commitInterval', '5 s'],
  ['kafka', 'source', 'source.retention', '7 d'],
  ['kafka', 'source', 'consumer.pollInterval', '5 min'],
  ['kafka', 'effect', 'effect.kind', 'broker-write'],
  ['kafka-transactions', 'producer', 'producer.transactionTimeout', '1 min'],
  ['kafka-streams', 'source', 'consumer.commitInterval', '30 s'],
  ['kafka-share-group', 'source', 'source.kind', 'queue'],
  ['kafka-share-group', 'source', 'source.lease', '30 s'],
  ['kafka-share-group', 'source', 'source.deliveries', '5'],
  ['librdkafka', 'producer', 'producer.idempotent', 'false'],
  ['librdkafka', 'producer', 'horizons.producerRetry', '5 min'],
  ['kafkajs', 'producer', 'producer.idempotent', 'false'],
  ['spring-kafka', 'source', 'consumer.commitBy', 'fetch'],
  ['spring-kafka', 'source', 'consumer.fetch', '500 msg'],
  ['kafkajs', 'source', 'consumer.commitBy', 'fetch'],
  ['kafka-streams', 'source', 'consumer.assignment', 'cooperative'],
  ['sqs-standard', 'source', 'source.kind', 'queue'],
  ['sqs-standard', 'source', 'source.lease', '30 s'],
  ['sqs-standard', 'source', 'source.retention', '4 d'],
  ['sqs-standard', 'source', 'source.lateAcknowledgement', 'until-redelivered'],
  ['sqs-standard', 'source', 'source.leaseMaximum', '12 h'],
  ['sqs-standard', 'source', 'consumer.receive', 'whole'],
  ['sqs-fifo', 'source', 'source.lateAcknowledgement', 'refused'],
  ['sqs-fifo', 'producer', 'producer.brokerWindow', '5 min'],
  ['sqs-fifo', 'producer', 'producer.brokerWindowScope', 'queue'],
  ['sqs-fifo-high-throughput', 'producer', 'producer.brokerWindowScope', 'message group'],
  ['sns-fifo', 'producer', 'producer.brokerWindow', '5 min'],
  ['kinesis', 'source', 'source.retention', '24 h'],
  ['eventbridge-classic', 'source', 'horizons.redelivery', '24 h'],
  ['eventbridge-custom-bus', 'source', 'horizons.redelivery', '5 min'],
  ['eventbridge-custom-bus', 'producer', 'producer.brokerWindow', '5 min'],
  ['pubsub', 'source', 'source.lease', '10 s'],
  ['pubsub', 'source', 'consumer.prefetch', '1000 msg'],
  ['pubsub', 'source', 'consumer.leaseRenewal', '60 min'],
  ['pubsub-exactly-once', 'source', 'source.lease', '60 s'],
  ['service-bus', 'source', 'source.lease', '1 min'],
  ['service-bus', 'source', 'source.deliveries', '10'],
  ['service-bus', 'source', 'consumer.renewsFrom', 'handler'],
  ['event-hubs', 'producer', 'producer.requestTimeout', '60 s'],
  ['jetstream', 'producer', 'producer.brokerWindow', '2 min'],
  ['jetstream', 'source', 'source.lease', '30 s'],
  ['rabbitmq', 'source', 'source.lease', '30 min'],
  ['rabbitmq', 'source', 'source.deliveries', '21'],
  ['jetstream', 'source', 'source.lateAcknowledgement', 'counts'],
  ['rabbitmq-stream', 'source', 'source.kind', 'log'],
  ['pulsar', 'producer', 'producer.brokerWindow', '6 h'],
  ['redis-streams', 'producer', 'producer.brokerWindow', '100 s'],
  ['redis-streams', 'producer', 'producer.brokerCountLimit', '100 msg'],
  ['flink-kafka-sink', 'producer', 'producer.transactionTimeout', '1 h'],
  ['flink-kafka-sink', 'effect', 'effect.kind', 'broker-write'],
  ['stripe', 'effect', 'effect.kind', 'external-call'],
  ['stripe', 'effect', 'effect.idempotencyKeyWindow', '24 h'],
  ['adyen', 'effect', 'effect.idempotencyKeyWindow', '7 d'],
  ['dynamodb-transaction-token', 'effect', 'effect.idempotencyKeyWindow', '10 min'],
  ['postgres', 'effect', 'effect.transactional', 'true'],
  ['dynamodb', 'effect', 'effect.transactional', 'true'],
  ['snowflake', 'effect', 'effect.kind', 'append'],
  ['masstransit', 'effect', 'inbox.window', '30 min'],
  ['nservicebus', 'effect', 'inbox.window', '7 d'],
  ['wolverine', 'effect', 'inbox.window', '5 min'],
])('%s as %s defaults %s to %s', (id, role, path, value) => {
  expect(filledIn(id, role, path)).toBe(value);
});

test.each<[string, Role, string]>([
  ['jetstream', 'source', 'horizons.redelivery'],
  ['paypal', 'effect', 'effect.idempotencyKeyWindow'],
  ['square', 'effect', 'effect.idempotencyKeyWindow'],
  ['idempotency-key-api', 'effect', 'effect.idempotencyKeyWindow'],
  ['cap', 'effect', 'inbox.window'],
])('%s as %s has no default for %s, because no published value applies', (id, role, path) => {
  expect(filledIn(id, role, path)).toBeUndefined();
});

test('Service Bus requires a stated window, because its published defaults disagree', () => {
  const open = findSystem('service-bus')?.unsettled;
  expect(open).toEqual([
    { path: 'producer.brokerWindow', values: ['1 min', '10 min'], fact: 'window-defaults-disagree' },
  ]);
  const fact = findSystem('service-bus')?.facts.find((entry) => entry.id === 'window-defaults-disagree');
  expect(fact?.text).toContain('Set the window explicitly');
});

test('TrueLayer requires a stated window, because two pages of its documentation disagree', () => {
  expect(findSystem('truelayer')?.unsettled?.map((entry) => entry.values)).toEqual([['6 h', '30 d']]);
});
