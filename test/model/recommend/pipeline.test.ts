import { describe, expect, test } from 'vitest';
import { type Given, unscaled } from '../given.ts';
import { listRemedies } from '../inspect.ts';
import { failuresOf, findingOf, planned, rejectionOf } from './planned.ts';
import { stores } from '../../../src/model/stores/index.ts';

const offsets = 'stored offsets + idempotent producer + dedup table';
const queue: Given = {
  'workload.throughput': '1000/s',
  'source.kind': 'queue',
  'effect.system': 'postgres',
  'inbox.window': '10 min',
  'inbox.rowSize': '100 B',
  'horizons.redelivery': '2 min',
};

describe('small workloads', () => {
  test.each<[Given, string]>([
    // 100 GB of 200 B rows over 7 d is 826.7 msg/s.
    [{ 'workload.throughput': '826/s', 'inbox.rowSize': '200 B' }, 'inbox table'],
    [{ 'workload.throughput': '827/s', 'inbox.rowSize': '200 B' }, offsets],
    // With the preset's 120 B, the limit of 1,000 rows/s comes first.
    [{ 'workload.throughput': '1000/s' }, 'inbox table'],
    [{ 'workload.throughput': '1001/s' }, offsets],
    [{ 'workload.throughput': '10/s', 'workload.peakFactor': '30' }, 'inbox table'],
    [{ 'workload.throughput': '10/s', 'workload.peakFactor': '300' }, 'inbox table'],
    [{ 'workload.throughput': '50/s', 'inbox.small.bytes': '3 GB' }, offsets],
    // The size is that of a window that covers the replay.
    [{ 'workload.throughput': '827/s', 'inbox.rowSize': '200 B', 'inbox.window': '1 h' }, offsets],
    [{ 'workload.throughput': '1/s', 'effect.system': 'dynamodb' }, 'inbox table with TTL'],
    [{ 'workload.throughput': '1/s', 'producer.upstreamHorizon': 'none' }, 'stored offsets + idempotent producer'],
  ])('%o gets: %s', (given, name) => {
    expect(planned(given, 'payments-ledger').recommendation.name).toBe(name);
  });

  test('a queue keeps its inbox table above the limits, unless a resend keeps its event time', () => {
    const large = { ...queue, 'workload.throughput': '10000/s', 'inbox.window': '7 d' };
    expect(planned(large).recommendation.name).toBe('inbox table');
    expect(rejectionOf(planned(large), 'time-partitioned inbox')?.reason).toContain('a new event time');
    const stable = planned({ ...large, 'producer.stableEventTime': 'true' });
    expect(stable.recommendation.name).toBe('time-partitioned inbox');
    expect(rejectionOf(stable, 'inbox table')?.reason).toMatch(/^Costs more: the monthly bill is \$/);
  });
});

describe('capacity', () => {
  const huge: Given = { 'workload.throughput': '200000/s', 'consumer.drainRate': '1M/s', 'source.partitions': '12' };

  test('each change is the smallest usual value that reaches the target utilization', () => {
    const large: Given = { ...huge, ...unscaled, 'workload.throughput': '6200/s' };
    const plan = planned(large, 'kafka-to-postgres');
    const [{ feasible }, changes] = [plan.recommendation, listRemedies(plan.model)];
    expect(feasible).toBe(false);
    // 18,600 msg/s at peak × 3 ms is 55.8 messages in progress, or 70% of 79.7. On 12 partitions,
    // b ÷ (2.8 ms + b × 0.2 ms) needs b = 11.1.
    expect(findingOf(plan, 'position.partition-ceiling')?.advice).toContain(
      '96 partitions, or 20 messages per transaction (about 6.8 ms each)',
    );
    expect(changes).toHaveLength(2);
    for (const { input, value } of changes) {
      const at = (count: number): Given => ({
        [input]: String(count),
        ...(input !== 'source.partitions' && { 'effect.transactionTime': `${2.8 + 0.2 * count} ms` }),
      });
      const fits = [input === 'source.partitions' ? 64 : 10, value].map(
        (count) =>
          (planned({ ...large, ...at(Number(count)) }, 'kafka-to-postgres').figures['position.busyShare']?.value ??
            1) <= 0.7,
      );
      expect(fits).toEqual([false, true]);
    }
  });

  test("a batch beyond DynamoDB's 100 items per transaction is not offered", () => {
    // Offsets write less than an inbox only if few messages need the dedup table.
    const given = { ...huge, 'effect.system': 'dynamodb', 'producer.upstreamShare': '20%' };
    const changes = listRemedies(planned(given, 'kafka-to-postgres').model);
    expect(changes).toMatchObject([
      // 600,000 msg/s at peak take two write units per batch of 49, and an offset item is sized for 70% of 1,000: 35.
      { limit: 'store.overloaded', input: 'source.partitions', value: 48 },
      // 600,000 msg/s ÷ 49 × (3 ms + 48 × 0.2 ms) ÷ 70% is 221.
      { limit: 'position.partition-ceiling', input: 'source.partitions', value: 250 },
    ]);
  });

  test('is unknown without a transaction or processing time', () => {
    expect(planned(queue).recommendation.feasible).toBeNull();
  });

  test('partitions that fill the disk lose to deletes, and fail when they are reviewed', () => {
    const daily = { ...queue, 'inbox.freeDisk': '2 GB', 'inbox.retention.partition': '1 d' };
    expect(planned(daily).recommendation.name).toBe('inbox table');
    expect(rejectionOf(planned(daily), 'time-partitioned inbox')).toMatchObject({
      step: 'capacity',
      value: 8.7e9,
      limit: 2e9,
    });
    const reviewed = planned({ ...daily, design: 'time-partitioned-inbox' });
    expect(failuresOf(reviewed)).toEqual(['inbox.disk-fills-first']);
    expect(findingOf(reviewed, 'window.partition-far-longer')?.concerns?.role).toBe('reviewed');
  });

  test('a shorter window is offered only if it covers every delay', () => {
    const small = { ...queue, 'inbox.freeDisk': '30 MB' };
    const [noResend, noRedrive] = [{ 'producer.upstreamHorizon': 'none' }, { 'horizons.deadLetter': 'none' }];
    const tight = { ...small, ...noResend, ...noRedrive };
    // 3 min would cover neither the assumed resend delay nor a redrive.
    for (const stated of [noResend, noRedrive])
      expect(listRemedies(planned({ ...small, ...stated }).model)).toHaveLength(1);
    expect(listRemedies(planned(tight).model)).toMatchObject([
      // The plain table comes closest: 600,000 rows of 100 B, plus 20%, rounded up.
      { input: 'inbox.freeDisk', value: 80e6 },
      { input: 'inbox.window', value: 180 },
    ]);
    expect(listRemedies(planned({ ...tight, 'horizons.replay': '1 h' }).model)).toMatchObject([
      { input: 'inbox.freeDisk', value: 500e6 },
    ]);
  });
});

describe('stores', () => {
  test.each(['mongodb', 'dynamodb', 'sqlite'])('%s is never told to drop partitions', (store) => {
    const plan = planned({ ...queue, 'effect.system': store });
    expect(plan.profile.inputs['inbox.store']?.value).toBe(store);
    expect(rejectionOf(plan, 'time-partitioned inbox')?.step).toBe('possible');
    expect(findingOf(plan, 'cleanup.drop-partitions-instead')).toBeUndefined();
  });

  test.each(stores)('a small inbox in $name makes one insert, and one delete unless it has a TTL', ({ id }) => {
    const given = { 'workload.throughput': '1/s', 'source.kind': 'queue', 'inbox.store': id, design: 'keyed-inbox' };
    const { figures, model } = planned(given);
    expect(figures[`design.${model.selected.key}.writesPerSecond`]?.value).toBe(
      ['redis', 'dynamodb', 'mongodb', 'cassandra'].includes(id) ? 1 : 2,
    );
  });

  test.each(['redis', 'valkey', 'cassandra', 'mysql'])(
    'keys in %s next to PostgreSQL are a weaker guarantee',
    (store) => {
      const given = { ...queue, 'inbox.store': store, 'consumer.crashRate': '4/day', 'consumer.unacked': '10' };
      expect(planned(given).model.recommendation).toMatchObject({ design: 'claim', guarantee: 'separate-store' });
      const plan = planned({ ...given, design: 'inbox-table' });
      expect(plan.figures[`design.${plan.model.selected.key}.lost`]?.value).toBe(40);
      expect(findingOf(plan, 'design.keys-in-another-store')?.message).toContain('A crash puts up to 10 msg');
    },
  );

  test('an unstable event time rules out time partitions', () => {
    const plan = planned({ ...queue, 'producer.stableEventTime': 'false' });
    expect(plan.recommendation.name).toBe('inbox table');
    expect(rejectionOf(plan, 'time-partitioned inbox')).toMatchObject({
      step: 'correct',
      condition: 'partition-time-is-stable',
    });
  });

  test.each(['spark', 'cassandra'])('%s has no transaction to hold offsets', (system) => {
    const plan = planned({ 'workload.throughput': '10/s', 'effect.system': system });
    expect(plan.model.recommendation.reasons[0]).toContain('not transactional');
    expect(rejectionOf(plan, 'stored offsets')?.condition).toBe('effect-is-transactional');
  });

  test('under an eviction policy, the window verdict and the finding agree', () => {
    const redis = { ...queue, 'inbox.store': 'redis', 'inbox.eviction': 'allkeys-random' };
    const roomy = planned({ ...redis, 'inbox.memory': '1 GB' });
    expect(roomy.model.horizons).toMatchObject([{ covered: true, proviso: 'nothing else fills the server' }]);
    expect(findingOf(roomy, 'inbox.evicts-keys')?.level).toBe('warning');
    const full = planned({ ...redis, 'inbox.memory': '10 MB' });
    expect(full.model.horizons.every(({ covered }) => covered)).toBe(false);
    expect(failuresOf(full)).toContain('inbox.evicts-keys');
  });
});

test('without a named broker, the plan gives the answer for a queue too', () => {
  const { onQueue } = planned({ 'workload.throughput': '2000/s' }).model;
  expect(onQueue).toMatchObject({ name: 'inbox table', bytes: 2000 * 7 * 86_400 * 120 });
});

test("a named system replaces a preset's kind of source and its store", () => {
  const { recommendation } = planned(
    { 'source.system': 'sqs-standard', 'effect.system': 'mongodb', 'workload.throughput': '2000/s' },
    'kafka-to-postgres',
  ).model;
  expect(recommendation).toMatchObject({ name: 'inbox table with TTL', guarantee: 'full' });
  expect(recommendation.reasons[0]).toContain('A queue has no offsets to store');
});
