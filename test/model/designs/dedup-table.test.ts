import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { replaysWithoutEnd } from '../../../src/model/delivery/oldest-messages.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { fillTemplate } from '../../../src/report/template.ts';
import { type Given, withoutKind } from '../given.ts';
import { byEffort } from '../../effort.ts';
import { conditionsOf } from '../inspect.ts';

/** A balance in a database that the consumer controls. */
const booking: Given = { 'effect.kind': 'relative', 'effect.harm': 'financial', 'effect.transactional': 'yes' };
const planOf = (given: Given): Plan => plan(withoutKind({ ...booking, ...given }));
const value = ({ figures }: Plan, id: string): number => figures.get(id)?.value ?? Number.NaN;

const kinesis: Given = {
  'source.system': 'kinesis',
  'source.partitions': '24',
  'workload.throughput': '2000/s',
  'horizons.producerRetry': '2 min',
  'producer.upstreamShare': '1%',
  'producer.upstreamHorizon': '1 h',
  'inbox.rowSize': '120 B',
};
const stream: Given = {
  'source.system': 'rabbitmq-stream',
  'source.partitions': '3',
  'workload.throughput': '1500/s',
  'horizons.producerRetry': '5 min',
  'producer.upstreamShare': '20%',
  'producer.upstreamHorizon': '10 min',
};

describe('on a log without idempotent producers', () => {
  test.each<[string, number, Given]>([
    // 1,980 · (120 + 60) + 20 · (3,600 + 120) · 1.2
    ['Kinesis', 445_680, kinesis],
    // 1,200 · 300 · 1.2 + 300 · (600 + 300) · 1.2
    ['a RabbitMQ stream', 756_000, stream],
    // 1,980 · (120 + 60) + 20 · (60 + 120 + 60): the client can retry the last resend too.
    ['Kinesis, and upstream gives up before the client', 361_200, { ...kinesis, 'producer.upstreamHorizon': '1 min' }],
    ['Kinesis, and upstream resends nothing', 360_000, { ...kinesis, 'producer.upstreamHorizon': 'none' }],
    // (1,980 · 720 + 20 · 4,320) · 1.2: a relay that was away for ten minutes publishes any message again.
    ['Kinesis, and a relay that restarts', 1_814_400, { ...kinesis, 'outbox.outage': '10 min' }],
  ])('the dedup table of stored offsets covers every retry: %s, %d rows', (_about, rows, given) => {
    const planned = planOf(given);
    expect(value(planned, 'narrowCheck.rows')).toBeCloseTo(rows, 6);
    expect(planned.recommendation.design).toBe('stored-offsets');
    expect(planned.recommendation.parts.filter((part) => part !== 'outbox')).toEqual(['dedup-table']);
  });

  test('the dedup table stores 59 MB where the inbox stores 145 GB, and inserts a key for every message', () => {
    const planned = planOf(kinesis);
    // Eleven tenths at peak, and 24 positions.
    expect(value(planned, 'design.storedPositionUnnumbered.bytes')).toBeCloseTo((445_680 * 1.1 + 24) * 120, 3);
    expect(value(planned, 'inbox.bytes')).toBeCloseTo(145.152e9, 0);
    expect(value(planned, 'design.storedPositionUnnumbered.writesPerSecond')).toBe(2000 + 2 * 2000);
  });

  test('the same workload on Kafka needs the dedup table only for upstream resends', () => {
    const planned = planOf({ ...kinesis, 'source.system': 'kafka' });
    expect(value(planned, 'narrowCheck.rows')).toBeCloseTo(2000 * 0.01 * 3600 * 1.2, 6);
    expect(planned.recommendation.parts).toEqual(['idempotent-producer', 'dedup-table']);
    expect(planned.designs.map(({ name }) => name)).not.toContain('stored offsets + dedup table');
  });

  test('the dedup table retains each of two kinds of messages for as long as it can be repeated', () => {
    const seconds = fc.integer({ min: 1, max: 100_000 });
    fc.assert(
      fc.property(seconds, seconds, fc.integer({ min: 0, max: 100 }), (retry, upstream, percent) => {
        const planned = planOf({
          ...kinesis,
          'horizons.producerRetry': `${retry} s`,
          'producer.upstreamHorizon': `${upstream} s`,
          'producer.upstreamShare': `${percent}%`,
        });
        const pad = (delay: number) => Math.max(delay + 60, delay * 1.2);
        const resendable = 20 * percent * pad(retry + upstream);
        const others = 20 * (100 - percent) * pad(retry);
        expect(value(planned, 'narrowCheck.rows') / (resendable + others)).toBeCloseTo(1, 9);
      }),
      { numRuns: byEffort(4, 50) },
    );
  });

  test('the plan assumes 2 min of client retries if they are not set, and asks for them', () => {
    const { 'horizons.producerRetry': _retry, ...given } = kinesis;
    const planned = planOf(given);
    // 1,980 · (120 + 60) + 20 · (3,600 + 120) · 1.2
    expect(value(planned, 'narrowCheck.rows')).toBeCloseTo(445_680, 6);
    expect(planned.decisions).toContainEqual(
      expect.objectContaining({ input: 'horizons.producerRetry', kind: 'assumed', value: 120 }),
    );
    expect(planned.missing.map(({ input }) => input)).toContain('horizons.producerRetry');
    expect(conditionsOf(planned).find(({ id }) => id === 'retries-end')?.holds).toBeUndefined();
  });

  test('the plan assumes 1 d of upstream resends if they are not set, and keeps their keys longer', () => {
    const { 'producer.upstreamHorizon': _horizon, ...given } = kinesis;
    const planned = planOf({ ...given, 'producer.upstreamRetryRate': '1%' });
    // 1,980 · (120 + 60) + 20 · 1 d
    expect(value(planned, 'narrowCheck.rows')).toBeCloseTo(2_084_400, 6);
    // The client's retries of the last resend take 2 min of that day.
    expect(planned.decisions).toContainEqual(
      expect.objectContaining({ input: 'producer.upstreamHorizon', kind: 'assumed', value: 86_400 - 120 }),
    );
    expect(planOf(kinesis).decisions.map(({ input }) => input)).not.toContain('producer.upstreamHorizon');
    expect(planOf(kinesis).figures.get('narrowCheck.rows')?.bound).toBeUndefined();
  });
});

describe('the inbox stays the recommendation', () => {
  test.each<[string, Given, string]>([
    ['several consumers own a partition', { 'source.singleOwner': 'no' }, 'source.singleOwner is no'],
    ['the key changes with each attempt', { 'practices.key': 'random-per-attempt' }, 'practices.key is'],
    [
      'upstream resends for longer than the window',
      { 'producer.upstreamShare': '100%', 'producer.upstreamHorizon': '8 d', 'producer.stableEventTime': 'true' },
      'a quarter of an inbox',
    ],
  ])('where %s', (_why, given, reason) => {
    const planned = planOf({ ...kinesis, ...given });
    expect(planned.recommendation.design).toContain('inbox');
    expect(fillTemplate(planned.recommendation.reasons[0] ?? '', planned)).toContain(reason);
  });

  test('unless the effect is not transactional, which gets claims', () => {
    const planned = planOf({ ...kinesis, 'effect.transactional': 'no' });
    expect(planned.recommendation.design).toBe('claim');
  });
});

test('stored offsets without an idempotent producer always miss no duplicates and store less than an inbox', () => {
  const one = (...words: readonly string[]) => fc.constantFrom(...words);
  const given = fc.record<Given>({
    'source.system': one('kinesis', 'rabbitmq-stream', 'kinesis', 'rabbitmq-stream', 'event-hubs', 'sqs-standard'),
    'source.partitions': one('1', '24', '1000'),
    'source.singleOwner': one('yes', 'yes', 'no'),
    'workload.throughput': one('0.01/s', '30/s', '2000/s'),
    'producer.retryRate': one('0%', '1%'),
    'producer.upstreamRetryRate': one('0%', '0.1%'),
    'producer.upstreamShare': one('1%', '5%', '100%'),
    'producer.upstreamHorizon': one('none', '1 min', '1 d', '30 d'),
    'horizons.producerRetry': one('30 s', '1 h', '10 d'),
    'inbox.window': one('10 min', '1 d', '7 d'),
    'inbox.store': one('postgres', 'mysql', 'dynamodb'),
    'practices.key': one('business', 'content-hash'),
    'practices.publishes': one('after-commit', 'outbox'),
    'effect.transactional': one('yes', 'yes', 'no'),
  });
  const numRuns = byEffort(100, 500);
  let seen = 0;
  fc.assert(
    fc.property(given, (values) => {
      const planned = plan(withoutKind({ ...booking, 'inbox.small.bytes': '1 GB', ...values }), {
        flipPoints: 0,
        unused: false,
      });
      const [{ design, parts }, conditions] = [planned.recommendation, conditionsOf(planned)];
      if (design !== 'stored-offsets' || parts.includes('idempotent-producer')) return;
      seen += 1;
      const [chosen] = planned.designs;
      const of = (part: 'hop1Left' | 'hop2Left' | 'lost' | 'rows'): number =>
        value(planned, chosen?.figures[part] ?? '');
      expect([of('hop1Left'), of('hop2Left'), of('lost')]).toEqual([0, 0, 0]);
      const outbox = parts.includes('outbox') ? (planned.figures.get('outbox.rows')?.value ?? 0) : 0;
      // No inbox covers the replays of a log that deletes nothing.
      const covering = replaysWithoutEnd(planned.profile) ? Infinity : value(planned, 'inbox.coveringRows');
      expect(of('rows') - outbox - value(planned, 'position.rows')).toBeLessThan(covering);
      expect(conditions.filter(({ holds }) => holds === false)).toEqual([]);
      expect(values).toMatchObject({ 'source.singleOwner': 'yes', 'effect.transactional': 'yes' });
      expect(['kinesis', 'rabbitmq-stream']).toContain(values['source.system']);
    }),
    { numRuns, seed: 5 },
  );
  expect(seen).toBeGreaterThan(numRuns / 50);
});
