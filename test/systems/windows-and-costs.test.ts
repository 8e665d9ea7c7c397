import { expect, test } from 'vitest';
import { findSystem, systemIds } from '../../src/systems/index.ts';

const hops = (id: string) => findSystem(id)?.hops;

test('a JetStream window is fixed: a repeated id does not restart it', () => {
  expect(findSystem('jetstream')?.window).toMatchObject({
    kind: 'time',
    scope: 'stream',
    sliding: false,
    seconds: 120,
  });
});

test('the window of a Kafka producer is its session, and slides while it sends', () => {
  expect(findSystem('kafka')?.window).toMatchObject({ kind: 'session', scope: 'producer session', sliding: true });
});

test('Redis Streams and ClickHouse end their windows by time or count, whichever comes first', () => {
  expect(findSystem('redis-streams')?.window).toMatchObject({ kind: 'time-and-count', countLimit: 100, countOf: 'id' });
  expect(findSystem('clickhouse')?.window).toMatchObject({
    kind: 'time-and-count',
    seconds: 3_600,
    countLimit: 10_000,
    countOf: 'block',
  });
});

test('RabbitMQ streams and Pulsar retain a sequence number for each producer, not ids', () => {
  expect(findSystem('rabbitmq-stream')?.window).toMatchObject({
    kind: 'sequence',
    countLimit: 255,
    countOf: 'producer',
  });
  expect(findSystem('pulsar')?.window).toMatchObject({ kind: 'sequence', countLimit: 10_000, countOf: 'producer' });
});

test('onByDefault is false for systems whose duplicate detection must be enabled', () => {
  for (const id of ['service-bus', 'pulsar', 'rabbitmq-stream', 'librdkafka', 'kafkajs'])
    expect(findSystem(id)?.window?.onByDefault).toBe(false);
  for (const id of ['sqs-fifo', 'jetstream', 'kafka']) expect(findSystem(id)?.window?.onByDefault).toBe(true);
});

test('the overhead of Kafka transactions is listed once for each of three sources that disagree', () => {
  const transactions = findSystem('kafka-transactions');
  const lost = transactions?.costs.filter((cost) => cost.what === 'producer throughput lost') ?? [];
  expect(lost.map((cost) => [cost.low, cost.high])).toEqual([
    ['3%', '3%'],
    ['10%', '20%'],
    ['40%', '40%'],
  ]);
  const sources = lost.map((cost) => transactions?.facts.find((fact) => fact.id === cost.fact)?.source);
  expect(new Set(sources).size).toBe(3);
  expect(sources).toContain('unverified');
});

test('Kafka Streams loses 15–30% of its throughput with a commit every 100 ms', () => {
  expect(findSystem('kafka-streams')?.costs[0]).toMatchObject({ low: '15%', high: '30%' });
});

test('no overhead is listed for Pub/Sub and Service Bus, for which none is published', () => {
  for (const id of ['pubsub', 'pubsub-exactly-once', 'service-bus']) expect(findSystem(id)?.costs).toEqual([]);
});

test('each system declares which producer-side, consumer-side and effect duplicates it removes', () => {
  expect(hops('kafka')).toEqual({ hop1: 'removed-within-window', hop2: 'left', hop3: 'left' });
  expect(hops('kafka-transactions')).toEqual({ hop1: 'removed', hop2: 'removed', hop3: 'left' });
  expect(hops('sqs-standard')).toEqual({ hop1: 'left', hop2: 'left', hop3: 'left' });
  expect(hops('sqs-fifo')).toEqual({ hop1: 'removed-within-window', hop2: 'left', hop3: 'left' });
  expect(hops('pubsub-exactly-once')).toEqual({ hop1: 'left', hop2: 'removed-within-window', hop3: 'left' });
  expect(hops('cap')).toEqual({ hop1: 'left', hop2: 'left', hop3: 'left' });
  expect(hops('stripe')?.hop3).toBe('removed-within-window');
});

test('a fact has the grade "memory" if and only if its source is "unverified"', () => {
  for (const id of systemIds)
    for (const fact of findSystem(id)?.facts ?? []) expect(fact.source === 'unverified').toBe(fact.grade === 'memory');
});
