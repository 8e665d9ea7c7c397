// The simplest safe design wins unless another is a clear saving. The bills are those of release 0.8.0 with the
// offered values stated.
import { describe, expect, test } from 'vitest';
import { loadProfile, plan, renderText } from '../../../src/index.ts';
import { summarizeDesign, unprinted } from '../../../src/model/index.ts';
import { readPart } from '../../report/plan/summary-parts.ts';
import type { Given } from '../given.ts';

const [hour, day] = [3600, 86_400];
const stable = { 'stable-event-time': 'true' };

const planOf = (values: Given) => plan(loadProfile({ values }), unprinted);
const print = (values: Given) => renderText(plan(loadProfile({ values })));
const flatten = (text: string) => text.replaceAll(/\s+/g, ' ');
const read = (values: Given, label: string) => flatten(readPart(print(values), label));

describe('the protection', () => {
  const shortWindows: readonly Given[] = [
    { source: 'nats', database: 'postgres', design: 'inbox-table', window: '15min' },
    { source: 'kafka', database: 'postgres', design: 'stored-offsets', 'resend-window': '15min' },
    { source: 'kafka', database: 'mysql', window: '15min' },
    { source: 'kafka', database: 'redis', design: 'stored-offsets', 'resend-window': '23h' },
    { source: 'rabbitmq', store: 'redis', effect: 'call', window: '2h' },
  ];

  test.each(shortWindows)('warns of a window below the assumed day, and keeps it: %j', (service) => {
    const values = { throughput: '2000/s', ...service };
    const { findings, verdict, corrected } = planOf(values);
    const finding = findings.find(({ rule }) => rule === 'window.resend-not-covered');
    expect([finding?.level, verdict.safe, corrected]).toEqual(['warning', false, undefined]);
    expect(finding?.advice).toMatch(/to [12] d\. If resends end sooner, set producer.upstreamHorizon/);
    const rules = planOf({ ...values, 'resend-delay': '1min', outage: 'none' }).findings.map(({ rule }) => rule);
    expect(rules).not.toContain('window.resend-not-covered');
  });

  test.each<Given>([
    { source: 'nats', database: 'postgres', design: 'inbox-table', window: '1d' },
    { source: 'kafka', database: 'dynamodb', design: 'stored-offsets', 'resend-window': '1d' },
    { source: 'shopify', database: 'postgres', window: '6h' },
  ])("accepts one day, or a webhook sender's retries: %j", (service) => {
    expect(planOf({ throughput: '5/s', ...service }).verdict.safe).toBe(true);
  });

  test.each<[Given, number]>([
    [{ source: 'kafka', partitions: '12', 'message-size': '1kB' }, 14],
    [{ source: 'kafka', partitions: '1', 'message-size': '1MB', 'source.segmentBytes': '1MB' }, 14],
    [{ source: 'eventbridge' }, 15],
    [{ source: 'sqs', 'resend-delay': '14d' }, 14],
    [{ source: 'sqs', database: 'dynamodb', 'resend-delay': '14d' }, 15],
    [{ source: 'sqs', database: 'dynamodb', 'resend-delay': '14d', outage: 'none' }, 14],
  ])('gives %j a window of %i d', (service, days) => {
    const { window } = summarizeDesign(planOf({ database: 'postgres', throughput: '200/s', ...service }));
    expect(window).toBe(days * day);
  });

  test.each<Given>([
    { source: 'kafka', database: 'redis', design: 'stored-offsets' },
    { source: 'kinesis', database: 'mongodb', design: 'stored-offsets', outage: '6h' },
    { source: 'rabbitmq', database: 'dynamodb', outage: '8d' },
  ])('has the same TTL for a stated resend delay of 1 d as for the assumed one: %j', (service) => {
    const [assumed, stated] = [{}, { 'resend-delay': '1d' }].map(
      (delay) => summarizeDesign(planOf({ throughput: '50/s', ...service, ...delay })).window,
    );
    expect(stated).toBeGreaterThan(day + hour);
    expect(assumed).toBe(stated);
  });
});

describe('the design', () => {
  const log = { throughput: '5000/s', 'row-size': '90B', window: '3d' };
  const kafka = { source: 'kafka', throughput: '2000/s' };
  const job = { ...kafka, database: 'kafka', effect: 'publish' };
  const queue = { source: 'rabbitmq', database: 'postgres', throughput: '900/s', ...stable };

  test.each<[Given, string, number | null]>([
    [log, 'inbox-table', 3 * day],
    [{ ...log, cost: 'aws' }, 'inbox-table', 3 * day],
    [{ ...log, database: 'postgres' }, 'stored-offsets', day],
    // The dedup table holds 1.1 d, which is a quarter of 4.4 d.
    [{ ...log, window: '105h' }, 'inbox-table', 105 * hour],
    [{ ...log, window: '106h' }, 'stored-offsets', day],
    // On Kafka, the inbox is compared at the 14 d of a replay.
    [{ ...log, source: 'kafka' }, 'stored-offsets', day],
    [{ ...kafka, database: 'redis', 'resend-delay': '10min' }, 'stored-offsets', 84 * 60],
    [{ ...kafka, database: 'redis', throughput: '100/s' }, 'stored-offsets', 30 * hour],
    [{ ...kafka, database: 'redis', throughput: '2/s' }, 'inbox-table', 14 * day],
    [{ ...kafka, database: 'dynamodb' }, 'inbox-table', 14 * day],
    [{ source: 'kinesis', database: 'postgres', throughput: '3000/s' }, 'stored-offsets', day],
    [queue, 'inbox-table', 7 * day],
    [{ ...queue, 'inbox.memory': '16GB' }, 'time-partitioned-inbox', 7 * day],
    [{ ...job, store: 'rocksdb' }, 'broker-transactions', day],
    [{ ...job, window: '3d' }, 'broker-transactions', 3 * day],
    [job, 'broker-transactions', null],
  ])('for %j is %s with a window of %s s', (values, design, window) => {
    expect(summarizeDesign(planOf(values))).toMatchObject({ design, window });
  });

  test.each<[Given, string]>([
    [job, '--resend-delay 1d'],
    [{ ...kafka, database: 'postgres', effect: 'insert' }, '--design unique-key'],
  ])('for %j rests on a fact that the summary asks for', (values, flag) => {
    expect(read(values, 'Decide')).toContain(flag);
  });

  test.each<Given>([
    { source: 'sqs', database: 'sqlserver' },
    { source: 'sqs', database: 'mongodb' },
    { source: 'sqs' },
    { ...job, store: 'rocksdb', 'resend-delay': '30d' },
  ])('is divided if no volume holds it: %j', (service) => {
    const shards = (throughput: string) =>
      planOf({ ...service, throughput }).decisions.find(({ input }) => input === 'provision.shards')?.value;
    expect([shards('60000/s'), shards('600000/s')]).toEqual([undefined, expect.any(Number)]);
  });

  test('is compared with a rival on the stated server, if only it needs a larger one', () => {
    const values = { ...queue, 'inbox.memory': '16GB', cost: 'aws' };
    const bill = Math.round(planOf(values).cost?.totalMonthly ?? 0);
    expect(print({ ...values, design: 'inbox-table' })).toMatch(new RegExp(`partitioned inbox .* \\$${bill} `));
  });

  test('has no tick with more shards of Redis than partitions', () => {
    const busy = { ...kafka, database: 'redis', throughput: '50000/s', 'resend-delay': '10min' };
    expect(['1', '12'].map((partitions) => planOf({ ...busy, partitions }).verdict.safe)).toEqual([false, true]);
  });

  test('has the age of an event in its headline if the dedup table is partitioned', () => {
    const stated = { design: 'stored-offsets', 'inbox.shortWindow.retention': 'drop-partitions' };
    const [headline] = flatten(print({ ...kafka, database: 'postgres', ...stable, ...stated })).split(' 1. ');
    expect(headline).toContain('no event, not even a new one, is older than 1 d');
  });

  test('has no fix with more memory than a node', () => {
    const busy = { source: 'sqs', throughput: '20000/s', 'inbox.memory': '16GB' };
    expect(flatten(print({ ...busy, database: 'redis' }))).toContain('Use 32 shards with 200 GB of memory each.');
    expect(planOf({ ...busy, database: 'postgres' }).corrected).toBeUndefined();
  });
});

test.each<[Given, RegExp]>([
  [
    { source: 'kafka', database: 'postgres', throughput: '12000/s', ...stable },
    /partitioned dedup table \(.*drop-partitions\), the bill is \$556\b.* if no new event is older than 1 d/,
  ],
  [
    { source: 'kafka', database: 'mysql', throughput: '2000/s', 'resend-delay': '10min' },
    /inbox.messagesPerTransaction=50\), the bill is \$319\b/,
  ],
  [{ source: 'sqs', database: 'postgres', throughput: '50000/s' }, /provision.shards=4\), the bill is \$21,654\b/],
  [
    { source: 'sqs', database: 'postgres', throughput: '250/s', effect: 'insert' },
    /--design inbox-table\), the bill after a year .* if duplicates come within 14 d/,
  ],
  [
    { source: 'pubsub', database: 'mysql', throughput: '9000/s', ...stable },
    /--partition-interval 1h\), the bill is \$1,041\b.* if no backup runs during a drop/,
  ],
  [{ source: 'rabbitmq', store: 'redis', effect: 'call', throughput: '100/s', 'key-size': '4kB' }, /digest of the key/],
])('the summary of %j offers a clear saving, with or without prices', (values, offer) => {
  expect(read(values, 'Saving')).toMatch(offer);
  expect(read({ ...values, cost: 'aws' }, 'Saving')).toMatch(offer);
});

test('a cheaper billing mode is named next to a larger saving', () => {
  const saving = read({ source: 'kafka', database: 'aurora-postgres', throughput: '60000/s', cost: 'aws' }, 'Saving');
  expect(saving).toMatch(/aws-aurora-io-optimized.*UUIDv7/);
});
