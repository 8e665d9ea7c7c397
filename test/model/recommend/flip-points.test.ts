import { describe, expect, test } from 'vitest';
import { evaluateProfile } from '../../../src/model/evaluation/evaluation.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import type { FlipPoint, Plan } from '../../../src/model/results/plan.ts';
import { type Given, log, profileOf, unscaled } from '../given.ts';
import { quantity, withValues } from '../../../src/model/inputs/profile.ts';
import { listLimits } from '../inspect.ts';

const call: Given = { 'effect.kind': 'external-call', 'effect.transactional': 'false' };
const topics: Given = { ...log, 'effect.kind': 'broker-write', 'effect.transactional': 'false' };
const busy: Given = { ...log, 'workload.throughput': '5000/s', 'effect.transactionTime': '4 ms' };
const priced: Given = {
  ...log,
  'source.system': 'kafka',
  'effect.system': 'postgres',
  'workload.throughput': '2000/s',
  'producer.upstreamRetryRate': '0.01%',
  'producer.upstreamHorizon': '1 h',
};

const profiles: Readonly<Record<string, Given>> = {
  'the worked example': {
    ...log,
    'workload.throughput': '2000/s',
    'source.partitions': '24',
    'consumer.rebalanceRate': '20/day',
    'producer.retryRate': '0.05%',
    'inbox.rowSize': '120 B',
  },
  'a log whose producers are not numbered': {
    ...log,
    'source.system': 'kinesis',
    'producer.retryRate': '0.05%',
    'producer.upstreamHorizon': '1 h',
    'horizons.producerRetry': '2 min',
  },
  'stored offsets that the bill keeps beyond the limit on their size': priced,
  'a position too slow already': { ...busy, ...unscaled },
  'a position that keeps up with a chosen batch': busy,
  'commits by count': { ...log, 'consumer.commitEvery': '500 msg', 'producer.retryRate': '0.05%' },
  'commits by a timer and a count': {
    ...log,
    'workload.throughput': '100/s',
    'source.partitions': '1',
    'consumer.commitInterval': '60 s',
    'consumer.commitEvery': '10,000 msg',
  },
  'a queue with a disk and a clean-up': {
    'inbox.rowSize': '120 B',
    'inbox.freeDisk': '20 GB',
    'inbox.retention.batch': '1000',
    'inbox.retention.batchTime': '2 s',
    'horizons.redelivery': '1 d',
    'horizons.outage': '4 h',
    'consumer.drainRate': '300/s',
    'source.lease': '1 min',
    'consumer.slowTime': '10 s',
  },
  'a lease that is renewed': {
    'source.lease': '1 min',
    'consumer.leaseRenewal': '5 min',
    'consumer.slowTime': '4 min',
    'consumer.slowShare': '1%',
  },
  'a back-off in place of a lease': {
    'source.backoff': '30 s, 5 min',
    'consumer.slowTime': '10 s',
    'consumer.slowShare': '1%',
  },
  'a commit after each message': { ...log, 'consumer.commitEvery': '1 msg', 'workload.throughput': '29,200/s' },
  'a queue whose window is too short': { 'inbox.window': '1 d', 'horizons.replay': '7 d', 'horizons.outage': '2 h' },
  'a count limit': { 'inbox.countLimit': '100M msg', 'horizons.redelivery': '1 d' },
  'a provider with keys': {
    ...call,
    'effect.idempotencyKeyWindow': '24 h',
    'horizons.redelivery': '5 min',
    'horizons.outage': '2 h',
  },
  'a provider that forgets': { ...call, 'effect.idempotencyKeyWindow': '24 h', 'horizons.deadLetter': '14 d' },
  'broker transactions': {
    ...topics,
    'producer.transactionTimeout': '1 min',
    'producer.openTransaction': '5 s',
    'horizons.outage': '10 s',
  },
  'reconciliation behind a broker window': {
    ...call,
    'producer.retryRate': '0.1%',
    'producer.brokerWindow': '5 min',
    'producer.brokerCountLimit': '1M msg',
    'horizons.producerRetry': '1 min',
  },
  'a broker window that is longer than the stated window': {
    ...call,
    'inbox.window': '2 min',
    'producer.retryRate': '0.1%',
    'producer.brokerWindow': '5 min',
    'horizons.producerRetry': '1 min',
  },
};

/** Just beside a value, well beyond its rounding. */
const beside = 1e-3;

const batchOf = ({ profile }: Plan): number => quantity(profile, 'inbox.messagesPerTransaction') ?? 1;

const every = Object.entries(profiles).flatMap(([about, given]) =>
  plan(profileOf(given)).recommendation.flipPoints.map((crossing): [string, string, Given, FlipPoint] => [
    about,
    `${crossing.input} ${crossing.side} ${crossing.value}`,
    given,
    crossing,
  ]),
);

describe.each(every)('%s: %s', (_about, _name, given, crossing) => {
  const side = (direction: 'above' | 'below'): Plan =>
    plan(
      withValues(profileOf(given), {
        [crossing.input]: crossing.value * (direction === 'above' ? 1 + beside : 1 - beside),
      }),
    );

  test('is where the plan changes', () => {
    const beyond = side(crossing.side);
    const before = side(crossing.side === 'above' ? 'below' : 'above');
    const { changes } = crossing;
    if (changes.kind === 'finding') {
      const speaks = ({ findings }: Plan): boolean => findings.some(({ rule }) => rule === changes.rule);
      expect([speaks(before), speaks(beyond)]).toEqual([!changes.appears, changes.appears]);
    } else if (changes.kind === 'figures') {
      // The planner avoids a finding with a larger batch.
      expect(batchOf(beyond)).toBeGreaterThan(batchOf(before));
      expect(crossing.text).toBe(`The plan needs ${batchOf(beyond)} messages per transaction.`);
      expect(beyond.recommendation.name).toBe(before.recommendation.name);
      expect(listLimits(beyond)).toEqual([]);
    } else {
      expect(changes.kind).toBe('design');
      expect(before.recommendation.name).toBe(plan(profileOf(given)).recommendation.name);
      expect(beyond.recommendation.name).not.toBe(before.recommendation.name);
      expect(crossing.text).toContain(beyond.recommendation.name);
    }
  });

  const today = evaluateProfile(profileOf(given)).read(crossing.input);
  // An input that is not set lies on neither side.
  if (!Number.isNaN(today))
    test('is beyond the current value, in the stated direction', () => {
      expect(crossing.side === 'above' ? today <= crossing.value : today >= crossing.value).toBe(true);
    });
});

test('every kind of design has thresholds, and together they cover the main inputs', () => {
  expect(new Set(every.map(([about]) => about))).toEqual(new Set(Object.keys(profiles)));
  const inputs = new Set(every.map(([, , , { input }]) => input));
  for (const input of [
    'workload.throughput',
    'inbox.window',
    'producer.upstreamHorizon',
    'horizons.outage',
    'horizons.producerRetry',
    'effect.idempotencyKeyWindow',
  ])
    expect(inputs, input).toContain(input);
});

test('there is no threshold for slow messages if all messages outlast the visibility timeout', () => {
  const given = { 'source.lease': '1 s', 'consumer.workTime': '4 s', 'consumer.slowShare': '1%' };
  const inputs = plan(profileOf(given)).recommendation.flipPoints.map(({ input }) => input);
  expect(inputs).not.toContain('consumer.slowTime');
});

test('the bill sets the longest resend delay for stored offsets if it outlasts the limit on their size', () => {
  const { flipPoints } = plan(profileOf(priced)).recommendation;
  const resend = flipPoints.find(({ input }) => input === 'producer.upstreamHorizon');
  // The dedup table takes a quarter of an inbox of 14 d at a delay of about 2.7 d, and as much at about 10.6 d.
  expect(resend?.value).toBeGreaterThan(3 * 86_400);
  expect(resend?.value).toBeLessThan(10.6 * 86_400);
});

test('the thresholds of the worked example match its formulas', () => {
  const { flipPoints } = plan(profileOf(profiles['the worked example'] ?? {})).recommendation;
  const value = (input: string): number | undefined => flipPoints.find((crossing) => crossing.input === input)?.value;
  // 2,000 msg/s over 24 partitions are 83.3 a partition: 12 ms each.
  expect(value('effect.transactionTime')).toBeCloseTo(0.012, 9);
  // The dedup table peaks at 1.1 times its window, which is 1.2 times the delay, and may take a quarter of the inbox.
  expect(value('producer.upstreamHorizon')).toBeCloseTo(604_800 / 4 / 1.1 / 1.2, 0);
  // The limit of 1,000 rows/s comes first: 100 GB of 120 B rows over seven days are 1,378 rows/s.
  expect(value('workload.throughput')).toBeCloseTo(1000, 3);
});
