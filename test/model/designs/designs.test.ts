import { describe, expect, test } from 'vitest';
import type { DesignPart } from '../../../src/model/results/design.ts';
import { designs } from '../../../src/model/designs/index.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { type Given, log, planOf } from '../given.ts';

/** 8,640 from the producer, 864 from upstream, 200 from a relay; 2,500 redelivered. */
const everyCause: Given = {
  ...log,
  'producer.retryRate': '0.1%',
  'producer.upstreamRetryRate': '0.01%',
  'outbox.restartRate': '4/day',
  'inbox.rowSize': '100 B',
};

function numbersOf(planned: Plan, name: string): Partial<Record<DesignPart, number>> {
  const verdict = planned.designs.find((design) => design.name === name);
  if (verdict === undefined) throw new Error(`${name} is not judged`);
  const entries = Object.entries(verdict.figures).map(([part, id]) => [part, planned.figures.get(id)?.value]);
  return Object.fromEntries(entries);
}

/** The share of throughput left beside the business update alone, measured on PostgreSQL 15 and 18. */
const undisturbed = { throughputLow: 1, throughputHigh: 1 } as const;
const withInsert = { throughputLow: 0.31, throughputHigh: 0.76 } as const;
const withUpdate = { throughputLow: 0.79, throughputHigh: 0.95 } as const;

describe('the duplicates that each design misses, of 8,640 + 864 + 200 producer-side and 2,500 consumer-side', () => {
  const planned = planOf(everyCause);
  test.each<[string, Partial<Record<DesignPart, number>>]>([
    ['at-most-once', { hop2Left: 0, lost: 2500, ...undisturbed }],
    ['at-least-once, no dedup', { hop1Left: 9704, hop2Left: 2500, lost: 0, ...undisturbed }],
    ['broker send-side dedup', { hop1Left: 9704, hop2Left: 2500, lost: 0 }],
    ['idempotent producer', { hop1Left: 1064, hop2Left: 2500, lost: 0 }],
    ['broker transactions', { hop1Left: 1064, hop2Left: 0, lost: 0 }],
    [
      'inbox table',
      {
        hop1Left: 0,
        hop2Left: 0,
        lost: 0,
        rows: 60_480_000,
        bytes: 6_048_000_000,
        writesPerSecond: 200,
        ...withInsert,
      },
    ],
    [
      'time-partitioned inbox',
      {
        hop1Left: 0,
        hop2Left: 0,
        lost: 0,
        rows: 69_120_000,
        bytes: 6_912_000_000,
        writesPerSecond: 100,
        ...withInsert,
      },
    ],
    [
      'stored offsets',
      {
        hop1Left: 9704,
        hop2Left: 0,
        lost: 0,
        rows: 12,
        bytes: 1200,
        writesPerSecond: 100,
        pagesPerInsert: 0,
        ...withUpdate,
      },
    ],
    ['naturally idempotent effect', { hop1Left: 0, hop2Left: 0, lost: 0, ...undisturbed }],
    ['idempotency key at the provider', { hop1Left: 9704, hop2Left: 2500, lost: 0 }],
  ])('%s', (name, numbers) => {
    expect(numbersOf(planned, name)).toEqual(numbers);
  });
});

describe('a dedup window removes a cause entirely or not at all', () => {
  const given: Given = {
    ...everyCause,
    'horizons.producerRetry': '2 min',
    'producer.upstreamHorizon': '1 h',
    'outbox.restartTime': '30 s',
    'horizons.redelivery': '5 min',
  };
  test.each<[string, string, number]>([
    ['10 s', 'none of them', 9704],
    ['1 min', 'the relay', 9504],
    ['2 min', 'the relay and the client, at the very end of its retries', 864],
    ['1 h', 'all of them', 0],
  ])('a broker window of %s removes %s', (window, _what, hop1Left) => {
    const numbers = numbersOf(planOf({ ...given, 'producer.brokerWindow': window }), 'broker send-side dedup');
    expect(numbers).toMatchObject({ hop1Left, hop2Left: 2500 });
  });

  test.each([
    ['1 min', 9504, 2500],
    ['3 min', 864, 2500],
    ['5 min', 864, 0],
    ['2 h', 0, 0],
  ])('an inbox window of %s misses %s producer-side and %s consumer-side duplicates', (window, hop1Left, hop2Left) => {
    expect(numbersOf(planOf({ ...given, 'inbox.window': window }), 'inbox table')).toMatchObject({
      hop1Left,
      hop2Left,
    });
  });
});

describe('the external call', () => {
  const given: Given = {
    ...everyCause,
    'effect.kind': 'external-call',
    'effect.transactional': 'false',
    'effect.idempotencyKeyWindow': '1 h',
    'inbox.window': '7 d',
    'producer.upstreamHorizon': '1 d',
    'horizons.redelivery': '2 h',
  };

  test('a stored result covers keys that the provider has expired, but not a call that a crash interrupted', () => {
    const planned = planOf(given);
    expect(numbersOf(planned, 'idempotency key at the provider')).toMatchObject({ hop1Left: 864, hop2Left: 2500 });
    expect(numbersOf(planned, 'idempotency key at the provider + stored call results')).toMatchObject({
      hop1Left: 0,
      hop2Left: 2500,
      rows: 60_480_000,
      writesPerSecond: 300,
    });
  });
});

describe('combinations', () => {
  test('stored offsets, idempotent producer and dedup table have the expected storage and writes', () => {
    const planned = planOf({
      ...everyCause,
      'outbox.restartRate': '0/day',
      'producer.upstreamShare': '20%',
      'producer.upstreamHorizon': '10 min',
    });
    const numbers = numbersOf(planned, 'stored offsets + idempotent producer + dedup table');
    // 12 positions, and 20 % of 100 msg/s for ten minutes with a margin of two, plus a tenth until the cleanup.
    expect(numbers).toMatchObject({ hop1Left: 0, hop2Left: 0, lost: 0, writesPerSecond: 140 });
    expect(numbers.rows).toBeCloseTo(12 + 15_840, 6);
    expect(numbers.bytes).toBeCloseTo(1_585_200, 4);
    // The product of both: an update in every transaction, and an insert in one of five.
    expect(numbers.throughputLow).toBeCloseTo(0.79 / (0.8 + 0.2 / 0.31), 9);
    expect(numbers.throughputHigh).toBeCloseTo(0.95 / (0.8 + 0.2 / 0.76), 9);
  });

  test('a queue has no dedup table, because it has no stored offsets', () => {
    const { figures } = planOf({ 'producer.upstreamHorizon': '10 min', 'outbox.restartTime': '1 min' });
    expect([...figures.keys()].filter((id) => id.startsWith('narrowCheck.'))).toEqual([]);
  });

  test('behind an outbox, the dedup table retains every key while the relay restarts', () => {
    const planned = planOf({
      ...everyCause,
      'producer.upstreamShare': '20%',
      'producer.upstreamHorizon': '10 min',
      'outbox.outage': '1 min',
      'outbox.rowRetention': '1 h',
      'outbox.oldestUnpublished': '2 s',
    });
    // 20 of 100 msg/s for (10 + 1) × 1.2 minutes, the other 80 for 1 + 1.
    expect(planned.figures.get('narrowCheck.rows')?.value).toBeCloseTo(15_840 + 9600, 6);
    // An hour of published rows and a minute of waiting ones.
    expect(planned.figures.get('outbox.rows')?.value).toBeCloseTo(100 * 3660, 6);
    const numbers = numbersOf(planned, 'outbox + stored offsets + idempotent producer + dedup table');
    expect(numbers.rows).toBeCloseTo(12 + 25_440 * 1.1 + 366_000, 6);
    // Position 100, check 200 (insert and delete), outbox 300: in, marked and out.
    expect(numbers.writesPerSecond).toBeCloseTo(600, 6);
  });

  test.each<[string, Given, string]>([
    ['no broker window', {}, 'time-partitioned inbox + broker send-side dedup'],
    ['no outbox', {}, 'outbox + time-partitioned inbox'],
    ['a store without expiry', {}, 'inbox table with TTL'],
    ['an effect in a database', {}, 'at-least-once, reconciled'],
    ['an effect that is no call', {}, 'idempotency key at the provider + stored call results'],
  ])('with %s, %s makes no sense and is not judged', (_why, given, name) => {
    const planned = planOf(given);
    expect(planned.designs.map((design) => design.name)).not.toContain(name);
    expect([...planned.figures.keys()].filter((id) => id.startsWith('design.reconcile'))).toEqual([]);
  });

  test('a broker window is combined with an inbox if it removes duplicates that the inbox misses', () => {
    const planned = planOf({
      'producer.retryRate': '0.1%',
      'inbox.window': '1 min',
      'horizons.producerRetry': '5 min',
      'producer.brokerWindow': '10 min',
    });
    const name = 'time-partitioned inbox + broker send-side dedup';
    expect(numbersOf(planned, name)).toMatchObject({ hop1Left: 0 });
    expect(numbersOf(planned, 'time-partitioned inbox')).toMatchObject({ hop1Left: 8640 });
  });
});

describe('declarations', () => {
  const all = Object.entries(designs);

  test('names and keys are unique', () => {
    expect(new Set(all.map(([, { name }]) => name)).size).toBe(all.length);
    expect(new Set(all.map(([, { key }]) => key)).size).toBe(all.length);
  });

  test.each(all)('%s says how it works, and what it does not cover', (_key, design) => {
    for (const words of [design.summary, design.uncovered]) expect(words).toMatch(/\S{3,}/);
  });

  test('the conditions of a design have unique ids, and a full sentence each', () => {
    const planned = planOf(everyCause);
    for (const { conditions } of planned.designs) {
      const ids = conditions.map(({ id }) => id);
      expect(new Set(ids).size).toBe(ids.length);
      for (const { text } of conditions) expect(text).toMatch(/^[A-Z].*\.$/);
    }
  });
});

test('a system that does not support a design rules it out', () => {
  const verdict = (given: Given, name: string) =>
    planOf(given).designs.find((design) => design.name === name)?.possible;
  expect(verdict({ ...log, 'effect.system': 'postgres' }, 'stored offsets')).toBe(true);
  expect(verdict({ ...log, 'effect.system': 'nservicebus' }, 'stored offsets')).toBe(false);
  expect(verdict({ ...log, 'producer.system': 'kafka' }, 'idempotent producer')).toBe(true);
  expect(verdict({ ...log, 'producer.system': 'kinesis' }, 'idempotent producer')).toBe(false);
});

test('a sink that stores offsets removes replays, but not producer-side duplicates', () => {
  const given = { ...everyCause, 'effect.kind': 'append', 'effect.transactional': 'no' };
  expect(numbersOf(planOf({ ...given, 'effect.system': 'snowflake' }), 'offsets stored by the sink')).toEqual({
    hop1Left: 9704,
    hop2Left: 0,
    lost: 0,
  });
  const elsewhere = planOf({ ...given, 'effect.system': 'clickhouse' });
  expect(elsewhere.designs.map(({ name }) => name)).not.toContain('offsets stored by the sink');
});
