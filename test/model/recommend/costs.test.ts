import { describe, expect, test } from 'vitest';
import type { Plan } from '../../../src/model/results/plan.ts';
import { fillTemplate } from '../../../src/report/template.ts';
import { type Given, planOf } from '../given.ts';

/** The worked example, with upstream resends for ten minutes and a partitioned dedup table. */
const example: Given = {
  'workload.throughput': '2000 msg/s',
  'source.kind': 'log',
  'source.partitions': '24',
  'consumer.rebalanceRate': '20/day',
  'consumer.commitInterval': '5 s',
  'producer.retryRate': '0.05%',
  'producer.upstreamHorizon': '10 min',
  'inbox.rowSize': '120 B',
  'inbox.shortWindow.retention': 'drop-partitions',
};

const value = ({ figures }: Plan, id: string): number => figures.get(id)?.value ?? Number.NaN;
const costs = (planned: Plan, design: string, part: string): number => value(planned, `design.${design}.${part}`);

describe('the recommended design of the worked example reports its overhead', () => {
  const planned = planOf(example);

  test('it keeps 173 MB where the inbox keeps 145 GB', () => {
    expect(value(planned, 'narrowCheck.bytes')).toBeCloseTo(2000 * 720 * 120, 3);
    expect(value(planned, 'inbox.bytes')).toBeCloseTo(145.152e9, 0);
    expect(value(planned, 'narrowCheck.peakRows')).toBeCloseTo(2000 * 720 * 1.1, 6);
  });

  test('it writes more than the inbox that it replaces, and no deletes', () => {
    expect(costs(planned, 'storedPositionNarrow', 'writesPerSecond')).toBe(2000 + 2000);
    expect(costs(planned, 'keyedInboxPartitioned', 'writesPerSecond')).toBe(2000);
    expect(costs(planned, 'keyedInbox', 'writesPerSecond')).toBe(4000);
  });
});

test('behind an outbox, it is not compared with an inbox that lacks one', () => {
  const planned = planOf({ ...example, 'producer.system': 'outbox-relay', 'outbox.restartTime': '1 min' });
  // Each event is inserted, marked and deleted in the outbox, whatever the consumer remembers.
  const inbox = 3 * 2000 + 2000;
  expect(costs(planned, 'outboxKeyedInbox', 'writesPerSecond')).toBe(inbox);
});

describe('the fraction of resendable traffic above which an inbox is cheaper, with B messages per transaction', () => {
  test.each([2, 10, 100])('in writes, with %d messages per transaction, is 1 − 1/B', (messages) => {
    const planned = planOf({
      ...example,
      'inbox.messagesPerTransaction': String(messages),
      'producer.upstreamShare': `${100 - 100 / messages}%`,
    });
    expect(costs(planned, 'storedPositionNarrow', 'writesPerSecond')).toBeCloseTo(2000, 5);
  });

  test.each([
    [1, '99%', true],
    [1, '100%', false],
    [2, '100%', true],
  ])('compared with row deletes is 2 − 1/B: %d per transaction, %s of the traffic', (messages, share, isCheaper) => {
    const planned = planOf({
      ...example,
      'inbox.messagesPerTransaction': String(messages),
      'producer.upstreamShare': share,
    });
    const [own, deleting] = [
      costs(planned, 'storedPositionNarrow', 'writesPerSecond'),
      costs(planned, 'keyedInbox', 'writesPerSecond'),
    ];
    expect(own < deleting).toBe(isCheaper);
  });

  test('in relative throughput is where an offset update and some inserts take as long as one insert per message', () => {
    // 0.79 ÷ (1 + s · (1 ÷ 0.31 − 1)) = 0.31
    const planned = planOf({ ...example, 'producer.upstreamShare': `${(100 * (0.79 - 0.31)) / (1 - 0.31)}%` });
    expect(costs(planned, 'storedPositionNarrow', 'throughputLow')).toBeCloseTo(0.31, 5);
  });
});

describe('the dedup table', () => {
  test.each([
    [{ 'producer.upstreamShare': '0%' }, 'producer.upstreamShare is 0%'],
    [{ 'producer.upstreamHorizon': 'none' }, '--resend-delay is none'],
  ])('is omitted if upstream never resends, with that as the reason: %o', (given, reason) => {
    const planned = planOf({ ...example, ...given });
    expect(planned.recommendation.parts).toEqual(['idempotent-producer']);
    expect(planned.recommendation.reasons.map((text) => fillTemplate(text, planned)).join(' ')).toContain(reason);
  });

  test.each([
    ['a rate of 0 today', { 'producer.upstreamRetryRate': '0%' }],
    ['a relay that publishes again', { 'producer.upstreamShare': '0%', 'outbox.restartTime': '1 min' }],
  ])('stays with %s', (_why, given) => {
    expect(planOf({ ...example, ...given }).recommendation.parts).toContain('dedup-table');
  });

  test('deletes row by row without partitions', () => {
    const planned = planOf({ ...example, 'inbox.shortWindow.retention': 'delete' });
    expect(value(planned, 'narrowCheck.writesPerSecond')).toBe(4000);
    expect(value(planned, 'narrowCheck.peakRows')).toBe(1_584_000);
  });
});

test('each update of a stored offset leaves a dead row while a transaction is open', () => {
  const open = { ...example, 'effect.longestTransaction': '1 min' };
  expect(value(planOf(open), 'position.deadRows')).toBe(120_000);
  expect(value(planOf({ ...open, 'inbox.messagesPerTransaction': '100' }), 'position.deadRows')).toBe(1200);
});

test('with a store model, designs are also compared by write-ahead log and page reads', () => {
  const { 'inbox.rowSize': _flat, ...modelled } = example;
  const planned = planOf({ ...modelled, 'inbox.store': 'postgres', 'inbox.memory': '8 GiB' });
  // The index of seven days does not fit in memory, that of ten minutes does.
  expect(costs(planned, 'keyedInbox', 'pagesPerInsert')).toBeGreaterThan(0.8);
  expect(costs(planned, 'storedPositionNarrow', 'pagesPerInsert')).toBe(0);
  // The misses take about a fifth more time per insert; the rate does not collapse.
  expect(costs(planned, 'keyedInbox', 'throughputLow')).toBeCloseTo(0.31 / (0.31 + 0.69 / 0.83), 2);
  expect(costs(planned, 'storedPositionNarrow', 'throughputLow')).toBeCloseTo(0.79 * 0.31, 9);
  expect(costs(planned, 'keyedInbox', 'walPerSecond')).toBeGreaterThan(
    costs(planned, 'storedPositionNarrow', 'walPerSecond'),
  );
});
