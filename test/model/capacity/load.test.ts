import { describe, expect, test } from 'vitest';
import { countShards } from '../../../src/model/index.ts';
import { fillTemplate } from '../../../src/report/template.ts';
import { type Given, inbox, planOn, valueOf } from '../cost/priced.ts';
import { planWith } from '../agreement/combinations.ts';
import { unscaled } from '../given.ts';
import { sampleCases } from '../../sample-cases.ts';
import { listLimits } from '../inspect.ts';

const partitions: Given = { design: 'time-partitioned-inbox' };
const ordered: Given = { ...inbox, 'inbox.key.order': 'time-ordered' };
const flat: Given = { 'inbox.rowSize': '120 B' };

const near = (expected: number, tolerance: number) => (actual: number) =>
  Math.abs(actual - expected) <= tolerance * Math.abs(expected);

// Calculated separately from the measured costs per message, with two nodes and the list prices. The share has the
// rates of db.m6g, which are 0.159 / 0.225 of those of db.r6g.
describe('the worked example on RDS', () => {
  test.each<[string, Given, number, number, string, number, number]>([
    ['stored offsets', { design: 'stored-offsets-only' }, 1.16, 333, 'db.r6g.large', 0, 39.6],
    ['daily partitions', partitions, 1.36, 2070, 'db.r6g.large', 43, 203],
    ['an inbox', inbox, 1.52, 4060, 'db.r6g.xlarge', 416, 449],
    ['an inbox with ordered keys', ordered, 1.23, 504, 'db.r6g.large', 37, 88.7],
  ])('with %s', (_, given, vcpus, iops, instance, bill, usage) => {
    const planned = planOn('aws-rds', { ...flat, ...given });
    expect(valueOf(planned, 'provision.vcpus')).toSatisfy(near(vcpus, 0.02));
    expect(valueOf(planned, 'provision.iops')).toSatisfy(near(iops, 0.03));
    expect(planned.cost?.instance?.name).toBe(instance);
    expect(Math.round(valueOf(planned))).toBe(bill);
    expect(valueOf(planned, 'cost.usageMonthly')).toSatisfy(near(usage, 0.02));
  });

  test('a batch of 10 saves the upgrade', () => {
    const [single, batched] = ['1', '10'].map((batch) =>
      planOn('aws-rds', { design: 'stored-offsets', 'inbox.messagesPerTransaction': batch }),
    );
    expect([single?.cost?.instance?.name, batched?.cost?.instance?.name]).toEqual(['db.m6g.xlarge', 'db.r6g.large']);
    expect(batched && valueOf(batched, 'provision.vcpus')).toSatisfy(near(0.48, 0.03));
  });

  test('draining at 6,000 msg/s needs 4.4 vCPUs', () => {
    const planned = planOn('aws-rds', { design: 'stored-offsets', 'consumer.drainRate': '6000/s' });
    expect(valueOf(planned, 'provision.drainVcpus')).toSatisfy(near(4.4, 0.01));
  });
});

describe('the purchase', () => {
  const rates = [10, 300, 2000, 7000, 20_000, 45_000];
  const services = ['aws-rds', 'aws-rds-mysql', 'aws-aurora', 'gcp-cloud-sql'];

  const cases = services.flatMap((service) => rates.map((rate) => [service, rate] as const));
  test.each(sampleCases(cases, 5))(
    'on %s at %d msg/s carries the load, and no other size is cheaper',
    (service, rate) => {
      const given = { ...partitions, 'workload.throughput': `${rate}/s` };
      const planned = planOn(service, given);
      const { cpu = 0, iops = 0, bandwidth = 0 } = planned.provisioning.designs[0]?.utilization ?? {};
      const total = valueOf(planned, 'cost.total');
      expect(Math.max(cpu, iops, bandwidth)).toBeLessThanOrEqual(0.7);
      // Stating a larger existing instance forces the plan onto it.
      const bought = planned.profile.pricing?.service.instances ?? [];
      const least = bought.find(({ name }) => name === planned.cost?.instance?.name)?.memory ?? 0;
      for (const { name } of bought.filter(({ memory }) => memory > least).slice(0, 3)) {
        const forced = planOn(service, { ...given, 'cost.existing.instance': name });
        expect(valueOf(forced, 'cost.total'), name).toBeGreaterThanOrEqual(total);
      }
    },
  );

  test('buys RAM instead of IOPS where IOPS are expensive', () => {
    const given = { ...partitions, 'workload.throughput': '10000/s' };
    const usual = planOn('aws-rds', given);
    const dear = planOn('aws-rds', given, 'services: {aws-rds: {prices: {iops: 5}}}');
    expect(valueOf(dear, 'provision.cacheBytes')).toBeGreaterThan(valueOf(usual, 'provision.cacheBytes'));
    expect(valueOf(dear, 'provision.iops')).toBeLessThan(valueOf(usual, 'provision.iops'));
  });

  test('buys io2 above the IOPS limit of gp3', () => {
    const planned = planOn('aws-rds', { ...inbox, 'workload.throughput': '32000/s' });
    const [iops, size] = [valueOf(planned, 'provision.iops') / 0.7, valueOf(planned, 'cost.volumeGiB')];
    expect(iops).toBeGreaterThan(64_000);
    expect(valueOf(planned, 'cost.volumes')).toBeCloseTo(2 * (size * 0.125 + iops * 0.1));
  });

  test.each([2000, 9000, 25_000])('at %d msg/s, cost.monthly is the change in the whole bill', (rate) => {
    const at = (design: string) => planOn('aws-rds', { design, 'workload.throughput': `${rate}/s` });
    const [priced, without] = [at('inbox-table'), at('at-least-once')];
    expect(valueOf(without)).toBe(0);
    // The unused part of the smallest volume is not credited.
    const unused = 2 * 20 * 0.115;
    const change = valueOf(priced, 'cost.total') - valueOf(without, 'cost.total');
    expect(Math.abs(valueOf(priced) - change)).toBeLessThanOrEqual(unused);
  });

  test('two shards cost twice as much as one with half the throughput', () => {
    const one = planOn('aws-rds', { ...inbox, ...unscaled, 'workload.throughput': '5000/s' });
    const two = planOn('aws-rds', { ...inbox, ...unscaled, 'workload.throughput': '10000/s', 'provision.shards': '2' });
    expect(valueOf(two, 'provision.iops')).toSatisfy(near(valueOf(one, 'provision.iops'), 0.001));
    expect(valueOf(two, 'cost.total')).toSatisfy(near(2 * valueOf(one, 'cost.total'), 0.001));
  });

  test('buys the cache shards that the commands need', () => {
    const planned = planOn('aws-elasticache', { ...inbox, 'workload.throughput': '200000/s', 'inbox.window': '10 s' });
    // Two shards exceed 70% of 100,000 commands/s. Each of four needs more than the 0.4 vCPU of a burstable node.
    expect(valueOf(planned, 'cost.shards')).toBe(4);
    expect(planned.cost?.instance?.name).toBe('4 shards of cache.r6g.large');
    expect(listLimits(planned)).toEqual([]);
  });

  test('assumes typical limits for an instance that has only a memory size', () => {
    const prices = `services: {own: {billing: instance, stores: [postgres], prices: {storage: 0.1},
      instances: {small: {memoryGiB: 16, hourly: 1}, large: {memoryGiB: 256, hourly: 9}}}}`;
    const { cost } = planOn('own', { design: 'stored-offsets' }, prices);
    expect(cost?.instance?.name).toBe('large');
    expect(cost?.instance?.reason).toContain('typical values for its memory are assumed');
  });
});

describe('the verdict', () => {
  const log: Given = {
    'source.kind': 'log',
    'source.partitions': '5000',
    'producer.upstreamHorizon': '10 min',
    'inbox.store': 'postgres',
  };
  const rulesOf = (given: Given) =>
    planWith({ ...unscaled, ...given })
      .findings.map(({ rule }) => rule)
      .filter((rule) => rule === 'store.overloaded' || rule === 'store.near-capacity');

  // Offsets and a dedup table take 0.735 CPU units per message. The largest node has 192 vCPUs. A priced
  // instance may use 70% of them, which carry 182,900 msg/s.
  test.each([
    [20_000, [], []],
    [180_000, ['store.near-capacity'], ['store.near-capacity']],
    [185_000, ['store.near-capacity'], ['store.overloaded']],
    [385_000, ['store.near-capacity'], ['store.overloaded']],
    [400_000, ['store.overloaded'], ['store.overloaded']],
  ])('at %d msg/s is %j, and %j with prices', (rate, rules, priced) => {
    const given = { ...log, 'workload.throughput': `${rate}/s` };
    expect([rulesOf(given), rulesOf({ ...given, 'cost.service': 'aws-rds' })]).toEqual([rules, priced]);
  });

  // In batches of 50, a message takes 0.2 units, and the commits are few.
  test.each([
    [450_000, []],
    [550_000, ['store.near-capacity']],
  ])('with ordered keys in batches at %d msg/s is %j', (rate, rules) => {
    const batched = { 'inbox.messagesPerTransaction': '50', 'inbox.key.order': 'time-ordered' };
    expect(rulesOf({ ...log, ...batched, 'workload.throughput': `${rate}/s` })).toEqual(rules);
  });

  test('names the bottleneck and the remedy', () => {
    const overloadOf = (given: Given): string => {
      const planned = planWith({ ...unscaled, ...given });
      const finding = planned.findings.find(({ rule }) => rule === 'store.overloaded');
      return fillTemplate(`${finding?.message} ${finding?.advice}`, planned);
    };
    expect(overloadOf({ ...log, 'workload.throughput': '500000/s' })).toMatch(/245 to 734 vCPUs.* 8 shards\./);
    const small = { 'inbox.store': 'postgres', 'provision.existing.iops': '1000', 'inbox.memory': '1 GB' };
    expect(overloadOf(small)).toMatch(/IOPS, and your database has 1,000\. Use time-ordered keys, or /);
    expect(overloadOf({ ...small, ...partitions })).toMatch(
      /IOPS, and your database has 1,000\. Use hourly partitions, or time-ordered keys, or /,
    );
  });

  test('counts the load of a design whose dedup window is assumed', () => {
    const { 'producer.upstreamHorizon': _, ...unsized } = log;
    expect(rulesOf({ ...unsized, 'workload.throughput': '500000/s' })).toEqual(['store.overloaded']);
  });

  test.each<[string, Given, string[]]>([
    ['redis', { design: 'inbox-table', 'workload.throughput': '45000/s' }, []],
    ['redis', { design: 'inbox-table', 'workload.throughput': '90000/s' }, ['store.near-capacity']],
    ['redis', { design: 'inbox-table', 'workload.throughput': '160000/s' }, ['store.overloaded']],
    ['redis', { design: 'inbox-table', 'workload.throughput': '160000/s', 'provision.shards': '4' }, []],
    // A claim takes two commands.
    ['redis', { design: 'claim', 'workload.throughput': '45000/s' }, ['store.near-capacity']],
    // Two write units per message, plus 10%, against 40,000.
    ['dynamodb', { 'workload.throughput': '18000/s' }, []],
    ['dynamodb', { 'workload.throughput': '19000/s' }, ['store.near-capacity']],
    ['dynamodb', { 'workload.throughput': '25000/s' }, ['store.near-capacity']],
    ['dynamodb', { 'workload.throughput': '500000/s' }, ['store.near-capacity']],
    ['dynamodb', { 'source.kind': 'log', 'source.partitions': '2', design: 'stored-offsets-only' }, []],
    [
      'dynamodb',
      { 'source.kind': 'log', 'source.partitions': '1', design: 'stored-offsets-only' },
      ['store.overloaded'],
    ],
  ])('on %s with %j is %j', (store, given, rules) => {
    // A short window keeps the keys within the memory of a cache node.
    const window: Given = store === 'redis' ? { 'inbox.window': '1 h' } : {};
    expect(rulesOf({ 'inbox.store': store, ...window, ...given })).toEqual(rules);
  });
});

test.each([
  ['stored-offsets-only', 50_000, 1],
  ['stored-offsets', 100_000, 2],
])('a stated batch does not lower the load of %s in Redis', (design, commands, shards) => {
  const planned = planOn('aws-elasticache', {
    design,
    'effect.system': 'redis',
    'workload.throughput': '50000/s',
    'inbox.window': '1 h',
    'inbox.messagesPerTransaction': '50',
  });
  expect([valueOf(planned, 'provision.commands'), countShards(planned.profile)]).toEqual([commands / shards, shards]);
  expect(planned.cost?.instance?.name).toMatch(/cache\.[mr]/);
});

test('only a design with offsets uses an offset item', () => {
  const { designs } = planOn('aws-dynamodb', { design: 'stored-offsets-only' }).provisioning;
  const itemOf = (key: string) => designs.find((design) => design.key === key)?.utilization?.item;
  // 2,000 msg/s over 24 partitions, at two write units each.
  expect(itemOf('storedPosition')).toBeCloseTo(((2000 / 24) * 2) / 1000);
  expect(designs.map(({ key }) => key)).toContain('keyedInboxExpiring');
  expect(itemOf('keyedInboxExpiring')).toBeUndefined();
});

describe('an existing database', () => {
  const database: Given = {
    'source.kind': 'log',
    'source.partitions': '100',
    'inbox.store': 'postgres',
    design: 'stored-offsets-only',
    'provision.existing.vcpus': '8',
    'provision.existing.iops': '12000',
    'provision.existing.utilization': '40%',
  };

  test('has the headroom and highest rate that 0.58 CPU units per message leave', () => {
    const { resource, fraction, maxThroughput } = planWith(database).provisioning.spare ?? {};
    expect(resource).toBe('cpu');
    expect(fraction).toBeCloseTo(0.6 - 0.58 / 8);
    expect(maxThroughput).toBeCloseTo((0.6 * 8 * 1000) / 0.58, 0);
  });

  test.each(['postgres', 'mysql'])('on %s is full at its highest rate', (store) => {
    const given = { ...database, 'inbox.store': store, design: 'inbox-table', 'workload.peakFactor': '2' };
    const rate = planWith(given).provisioning.spare?.maxThroughput;
    expect(planWith({ ...given, 'workload.throughput': `${rate}/s` }).provisioning.spare?.fraction).toBeCloseTo(0);
  });

  test('a calibrated CPU has a narrower range', () => {
    const planned = planWith({ ...database, 'provision.tpcbPerVcpu': '580' });
    const range = ['Low', '', 'High'].map((end) => valueOf(planned, `provision.vcpus${end}`));
    expect(range).toEqual([expect.closeTo(1 / 1.3), expect.closeTo(1), expect.closeTo(1.3)]);
  });

  test('a utilization without a size is reported', () => {
    const isReported = (given: Given) =>
      planWith(given).findings.some(({ rule }) => rule === 'store.utilization-unused');
    expect([isReported({ 'provision.existing.utilization': '40%' }), isReported(database)]).toEqual([true, false]);
  });
});

// The load of a table is declared again for each machine, and those formulas read steps of the table's own.
describe.each(['postgres', 'mysql'])('the load of an outbox in %s', (system) => {
  test.each<[string, Given]>([
    ['a consumer', { 'effect.system': system, 'effect.kind': '[append, external-call]' }],
    ['a producer', { 'effect.kind': 'none', 'outbox.store': system, 'outbox.rowRetention': '1 d' }],
  ])('of %s has CPU and page writes', (_, given) => {
    const { figures } = planWith(given);
    expect(figures.get('provision.addedVcpus')?.value).toBeGreaterThan(0);
    expect(figures.get('provision.table.pageWritesPerSecond')?.value).toBeGreaterThan(0);
  });
});
