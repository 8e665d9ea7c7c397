import { expect, test } from 'vitest';
import { bufferOf } from '../../../src/model/delivery/deliveries.ts';
import { type Given, planOf, profileOf } from '../given.ts';

const rulesOf = (given: Given): string[] => planOf(given).findings.map(({ rule }) => rule);

test.each<Given>([{ 'source.system': 'sqs-standard' }, {}, { 'consumer.concurrency': '3' }])(
  'four of a batch of ten miss a timeout of six processing times: %o',
  (source) => {
    const given = {
      ...source,
      'workload.throughput': '0.5/s',
      'source.lease': '60 s',
      'consumer.workTime': '10 s',
      'consumer.batch': '10',
      'consumer.acknowledge': 'each',
    };
    expect(planOf(given).figures.get('lease.lateShare')?.value).toBeCloseTo(0.4);
    expect(rulesOf(given)).toContain('lease.buffer-outlives-lease');
  },
);

test.each<[Given, number]>([
  [{ 'consumer.renewEvery': '20 s' }, 233],
  [{ 'consumer.renewEvery': '90 s' }, 133],
  [{ 'consumer.renewEvery': 'none' }, 133],
  [{ 'consumer.leaseRenewal': 'none' }, 133],
])('only a renewal before expiry raises the safe prefetch: %o', (renewal, prefetch) => {
  const { figures } = planOf({
    ...renewal,
    'source.system': 'service-bus',
    'source.lease': '60 s',
    'consumer.workTime': '45 s',
    'consumer.concurrency': '100',
  });
  expect(figures.get('lease.safePrefetch')?.value).toBe(prefetch);
});

const rabbitmq = { 'source.system': 'rabbitmq', 'consumer.workTime': '10 ms', 'consumer.instances': '20' };

test.each<Given>([{}, { 'source.queueType': 'classic' }, { 'source.queueType': 'classic', 'source.deliveries': '5' }])(
  'a classic queue does not cap an unlimited prefetch: %o',
  (type) => {
    expect(bufferOf(profileOf({ ...rabbitmq, ...type }))).toBe(Infinity);
  },
);

test.each<Given>([
  { 'source.queueType': 'quorum' },
  { 'source.queueType': 'quorum', 'practices.unknown': '[source.deliveries]' },
  { 'source.deliveries': '21' },
])('a quorum queue caps an unlimited prefetch at 2,000: %o', (type) => {
  const given = { ...rabbitmq, ...type };
  expect(planOf(given).figures.get('crash.redeliveredWorst')?.value).toBe(2000);
  expect(rulesOf(given)).not.toContain('lease.buffer-outlives-lease');
  expect(rulesOf({ ...given, 'consumer.workTime': '1 s' })).toContain('lease.buffer-outlives-lease');
});

test('a processing time without an instance count lists the count as missing', () => {
  const { missing } = planOf({ 'source.system': 'pubsub', 'consumer.workTime': '1 s', 'consumer.concurrency': '10' });
  expect(missing.find(({ input }) => input === 'consumer.instances')?.changes).toContain('consumer.capacity');
});

test.each<Given>([{}, { 'practices.reliesOn': 'broker-dedup' }, { 'producer.system': 'outbox-relay' }])(
  'the publish limit of a FIFO queue applies when it is only named as the source: %o',
  (given) => {
    const fifo = { ...given, 'source.system': 'sqs-fifo' };
    expect(rulesOf({ ...fifo, 'workload.throughput': '100000/s' })).toContain('broker.dedup-ceiling');
    expect(rulesOf(fifo)).not.toContain('broker.dedup-ceiling');
  },
);
