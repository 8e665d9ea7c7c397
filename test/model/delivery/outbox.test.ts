import { describe, expect, test } from 'vitest';
import { fillTemplate } from '../../../src/report/template.ts';
import { type Given, planOf } from '../given.ts';

const figureOf = (given: Given, id: string): number | undefined => planOf(given).figures.get(id)?.value;

/** Figures of an outbox, from reports of working ones. */
describe.each<[string, Given, Readonly<Record<string, number>>]>([
  [
    'three relays that claim nothing, at 10 events a second',
    { 'workload.throughput': '10 msg/s', 'outbox.relays': '3', 'outbox.claim': 'none' },
    { 'outbox.copiedPerDay': 1_728_000, 'duplicates.outboxRelayWorst': 1_728_000 },
  ],
  ...[20, 2, 1].map((relays): [string, Given, Readonly<Record<string, number>>] => [
    `50 publishes of 50 s under a claim of 300 s, ${relays} relays`,
    {
      'outbox.relays': String(relays),
      'outbox.batch': '50 msg',
      'outbox.publishTime': '50 s',
      'outbox.claimLease': '300 s',
    },
    { 'outbox.copies': Math.min(relays, 9) },
  ]),
  [
    '900 events a second that are deleted as they are published, beside a transaction of an hour',
    { 'workload.throughput': '900 msg/s', 'outbox.mark': 'delete', 'effect.longestTransaction': '1 h' },
    { 'outbox.deadRows': 3_240_000, 'outbox.deadEntries': 3_240_000 },
  ],
  [
    '900 status changes a second in partitions that are dropped',
    {
      'workload.throughput': '900 msg/s',
      'outbox.mark': 'update',
      'outbox.retention.kind': 'drop-partitions',
      'outbox.longestTransaction': '1 h',
    },
    { 'outbox.deadRows': 3_240_000, 'outbox.deadEntries': 3_240_000 },
  ],
  [
    '900 events a second that are marked and then deleted',
    { 'workload.throughput': '900 msg/s', 'outbox.mark': 'update', 'outbox.longestTransaction': '1 h' },
    { 'outbox.deadRows': 6_480_000, 'outbox.deadEntries': 6_480_000 },
  ],
  [
    'the same where marks leave the indexes alone: only deletes leave entries',
    {
      'workload.throughput': '900 msg/s',
      'outbox.mark': 'update',
      'outbox.heapOnlyUpdates': 'yes',
      'outbox.longestTransaction': '1 h',
    },
    { 'outbox.deadRows': 6_480_000, 'outbox.deadEntries': 3_240_000 },
  ],
  [
    'a connector that is away for 4 h, with 100 GB free and 20 GB of log an hour',
    { 'outbox.freeDisk': '100 GB', 'outbox.databaseWal': '20 GB/h', 'outbox.restartTime': '4 h' },
    { 'outbox.slot.timeToFull': 5 * 3600, 'outbox.slot.held': 80e9 },
  ],
  [
    'the same at 50 GB an hour',
    { 'outbox.freeDisk': '100 GB', 'outbox.databaseWal': '50 GB/h', 'outbox.restartTime': '4 h' },
    { 'outbox.slot.timeToFull': 2 * 3600, 'outbox.slot.held': 200e9 },
  ],
  [
    'Kafka Connect at 100 events a second, one crash a day',
    { 'outbox.flushInterval': '60 s', 'outbox.restartRate': '1/day' },
    { 'outbox.replayWorst': 6000, 'outbox.replayMean': 3000, 'duplicates.outboxRelay': 3000 },
  ],
  [
    'the same as an exactly-once source',
    { 'outbox.flushInterval': '60 s', 'outbox.restartRate': '1/day', 'outbox.exactlyOnce': 'yes' },
    { 'outbox.replayWorst': 0, 'duplicates.outboxRelay': 0 },
  ],
  [
    'a batch of 150 in parts of 100, the second of them refused',
    { 'outbox.batch': '150 msg', 'outbox.part': '100 msg' },
    { 'outbox.refusedSend': 100, 'outbox.replayWorst': 150 },
  ],
  [
    'the same where each part is marked',
    { 'outbox.batch': '150 msg', 'outbox.part': '100 msg', 'outbox.markedAfter': 'part' },
    { 'outbox.refusedSend': 0, 'outbox.replayWorst': 100 },
  ],
])('%s', (_about, given, figures) => {
  test.each(Object.entries(figures))('%s is %d', (id, value) => {
    expect(figureOf(given, id)).toBeCloseTo(value, 6);
  });
});

describe('the consequence of a lost replication slot', () => {
  const lost = { 'outbox.slotCap': '10 GB', 'outbox.databaseWal': '20 GB/h', 'outbox.restartTime': '4 h' };
  test.each([
    ['never', 'never published'],
    ['no_data', 'never published'],
    ['initial', 'fails or skips the missing changes'],
    ['when_needed', 'republishes whole tables'],
    ['always', 'republishes whole tables'],
  ])('depends on the snapshot mode: %s', (snapshot, words) => {
    const planned = planOf({ ...lost, 'outbox.snapshot': snapshot });
    const finding = planned.findings.find(({ rule }) => rule === 'outbox.slot-lost');
    expect(fillTemplate(finding?.message ?? '', planned)).toContain(words);
  });
});

test('a plan without an outbox has no outbox metrics', () => {
  const ids = [...planOf({ 'effect.longestTransaction': '1 h', 'horizons.outage': '2 h' }).figures.keys()];
  expect(ids.filter((id) => id.startsWith('outbox.'))).toEqual([]);
});
