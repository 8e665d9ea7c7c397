import { readdirSync, readFileSync } from 'node:fs';
import { Chalk } from 'chalk';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { loadProfile, readSetArgument } from '../../src/profile/index.ts';
import { renderSystemsJson } from '../../src/report/reference/catalogue.ts';
import { findSystem, systemIds, listSystems } from '../../src/systems/index.ts';
import { sourcesOf } from '../profile/sources.ts';

const systems = listSystems();

const dataFile = v.object({ systems: v.array(v.object({ id: v.string() })) });

test('finds a system by its id', () => {
  expect(findSystem('sqs-fifo')?.name).toBe('Amazon SQS FIFO queue');
});

test('finds no system for an unknown id or an inherited property such as toString', () => {
  expect(findSystem('sqs-fif0')).toBeUndefined();
  expect(findSystem('toString')).toBeUndefined();
  expect(findSystem('')).toBeUndefined();
});

test('lists the ids in the order of the files, and of the systems in each', () => {
  const folder = new URL('../../src/systems/data/', import.meta.url);
  const files = readdirSync(folder).filter((file) => file !== 'sources.yaml');
  const written = files.toSorted().flatMap((file) => {
    const { systems: records } = v.parse(dataFile, parse(readFileSync(new URL(file, folder), 'utf8'), { merge: true }));
    return records.map(({ id }) => id);
  });
  expect(systemIds).toEqual(written);
});

test('describes Stripe as webhooks if it is the source and as an API otherwise, with the same facts', () => {
  const api = findSystem('stripe', 'effect');
  const webhooks = findSystem('stripe', 'source');
  expect(api).toMatchObject({ name: 'Stripe API v1', window: { seconds: 86_400 } });
  expect(webhooks).toMatchObject({ name: 'Stripe webhooks', roles: ['source'], facts: api?.facts });
  expect(webhooks?.window).toBeUndefined();
});

test('traits are in the loaded profile, but not in the JSON report', () => {
  const kafka = systems.filter(({ traits }) => traits?.includes('kafka-protocol'));
  expect(kafka.map(({ id }) => id)).toEqual(expect.arrayContaining(['kafka', 'librdkafka', 'flink-kafka-sink']));
  const layout = { width: 80, color: new Chalk({ level: 0 }), version: '1.0.0' };
  for (const system of kafka) expect(renderSystemsJson(system, layout)).not.toContain('traits');
  const flags = ['workload.throughput=1/s', 'source.system=kafkajs'].map(readSetArgument);
  expect(loadProfile({ flags }, sourcesOf({})).systems?.source?.traits).toContain('kafka-protocol');
});

test.each([
  ['the Kafka pair', ['kafka', 'kafka-idempotent-producer', 'kafka-consumer']],
  ['Kafka transactions and Streams', ['kafka-transactions', 'kafka-streams']],
  ['share groups', ['kafka-share-group']],
  ['other Kafka clients', ['librdkafka', 'kafkajs', 'spring-kafka']],
  ['Amazon queues and topics', ['sqs-standard', 'sqs-fifo', 'sqs-fifo-high-throughput', 'sns-fifo']],
  ['Amazon streams and buses', ['kinesis', 'eventbridge-classic', 'eventbridge-custom-bus']],
  ['Pub/Sub with and without exactly-once delivery', ['pubsub', 'pubsub-exactly-once']],
  ['Azure', ['service-bus', 'event-hubs']],
  ['other brokers', ['jetstream', 'rabbitmq', 'rabbitmq-stream', 'pulsar', 'redis-streams']],
  ['webhook senders', ['webhook', 'stripe', 'github', 'shopify', 'slack']],
  ['Redis as a dedup store', ['redis-set-nx', 'redis-set']],
  ['stream processors', ['flink-kafka-sink', 'spark', 'kafka-connect', 'debezium']],
  ['the outbox relay', ['outbox-relay']],
  [
    'providers',
    ['stripe', 'stripe-v2', 'adyen', 'paypal', 'square', 'truelayer', 'qonto', 'ppro', 'epay', 'check', 'privy'],
  ],
  ['keys and tokens', ['idempotency-key-api', 'dynamodb-transaction-token', 'step-functions']],
  ['warehouses and lakes', ['snowflake', 'bigquery', 'iceberg', 'delta', 'hudi', 'druid', 'clickhouse']],
  ['.NET libraries', ['masstransit', 'nservicebus', 'wolverine', 'cap']],
  ['databases', ['postgres', 'mysql', 'sqlserver', 'sqlite', 'mongodb', 'dynamodb']],
  ['compensation', ['saga']],
])('covers %s', (_what, ids) => {
  for (const id of ids) expect(findSystem(id)?.id).toBe(id);
});

test('common systems support their usual roles', () => {
  const pairs = {
    producer: ['kafka', 'sqs-fifo', 'service-bus'],
    source: ['kafka', 'pubsub'],
    effect: ['kafka', 'stripe'],
  };
  for (const id of pairs.producer) expect(findSystem(id)?.roles).toContain('producer');
  for (const id of pairs.source) expect(findSystem(id)?.roles).toContain('source');
  for (const id of pairs.effect) expect(findSystem(id)?.roles).toContain('effect');
});
