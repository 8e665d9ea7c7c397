import { describe, expect, test } from 'vitest';
import { presetNames, profileSources } from '../../../src/files/profile-files.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { Variation } from '../../../src/model/evaluation/variation.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { unscaled } from '../given.ts';
import { listRejections } from '../inspect.ts';
import { flatInbox, type Given, inbox, loadExample, planOn, valueOf } from './priced.ts';
import { selectedSheetFor } from '../../../src/model/explore/selected-sheet.ts';

describe('the recommendation', () => {
  test('prefers the inbox on DynamoDB, where offsets and a dedup table write twice as much', () => {
    const planned = plan(loadExample({ 'inbox.store': 'dynamodb' }));
    const [{ design }, rejected] = [planned.recommendation, listRejections(planned)];
    expect([design, planOn('aws-dynamodb').recommendation.design]).toEqual(['inbox-table', 'inbox-table']);
    expect(rejected).toContainEqual(expect.objectContaining({ design: 'stored-offsets', value: 4000, limit: 2000 }));
  });

  test('does not let a window that is too short win on price', () => {
    const dearStorage = 'services: {aws-rds: {prices: {storage: 1000}}}';
    const given = { 'inbox.window': '1 min', 'producer.upstreamHorizon': '5 min', 'horizons.replay': '7 d' };
    expect(planOn('aws-rds', given, dearStorage).recommendation.design).toBe('stored-offsets');
  });

  test('keeps a plain inbox when the difference is cents', () => {
    expect(planOn('aws-rds', { 'workload.throughput': '5/s' }).recommendation.name).toBe('inbox table');
  });

  // The price list has no SQL Server or RocksDB.
  const sources = profileSources('.');
  const priceable = presetNames().filter(
    (preset) => !/sqlserver|rocksdb/.test(loadProfile({ preset }, sources).inputs.get('inbox.store')?.written ?? ''),
  );

  test.each(priceable)('of %s keeps its guarantee when priced', (preset) => {
    const priced = plan(
      loadProfile({ preset, flags: [{ flag: '--cost', path: 'cost.service', text: 'aws' }] }, sources),
    );
    expect(priced.recommendation.guarantee).toBe(plan(loadProfile({ preset }, sources)).recommendation.guarantee);
    expect(priced.cost?.problem).toBeUndefined();
  });
});

test('lists cheaper stores after those that can join the transaction', () => {
  const services = planOn('aws', inbox, 'services: {aws-elasticache: {discount: 0.99}}').cost?.services ?? [];
  expect(services.slice(0, 3).map(({ weaker }) => weaker)).toEqual([false, false, false]);
  expect(services.slice(3).map(({ weaker }) => weaker)).toEqual(Array.from({ length: 6 }, () => true));
  expect(services[3]?.monthly).toBeLessThan(services[0]?.monthly ?? 0);
});

test('names the instance, and a smaller one that almost fits', () => {
  // 1.47 vCPUs against the 1.4 that a db.r6g.large carries.
  expect(planOn('aws-rds', { design: 'stored-offsets' }).cost?.instance).toMatchObject({
    name: 'db.m6g.xlarge',
    nearStep: '5% less load fits db.r6g.large.',
  });
  expect(planOn('aws-rds', { ...flatInbox, 'workload.throughput': '500/s' }).cost?.instance?.nearStep).toBeUndefined();
});

test.each<[string, string, Given]>([
  ['inbox.key.order', 'aws-rds', { design: 'time-partitioned-inbox', 'workload.throughput': '20000/s' }],
  [
    'inbox.shortWindow.retention',
    'aws-rds',
    {
      design: 'stored-offsets',
      'inbox.key.order': 'ascending',
      'inbox.messagesPerTransaction': '50',
      'producer.upstreamHorizon': '5 d',
      'producer.stableEventTime': 'true',
    },
  ],
  ['cost.service', 'aws-dynamodb', { design: 'stored-offsets' }],
  ['inbox.messagesPerTransaction', 'aws-dynamodb-provisioned', { design: 'stored-offsets' }],
  ['inbox.window', 'aws-elasticache', { ...inbox, 'horizons.replay': '1 d' }],
])('following the advice on %s saves the stated amount', (input, service, given) => {
  const workload = { 'horizons.replay': '7 d', ...given };
  const before = planOn(service, workload);
  const saving = before.cost?.saving;
  expect(saving?.input).toBe(input);
  const after = planOn(service, { ...workload, [input]: saving?.value ?? '' });
  expect(valueOf(before) - valueOf(after)).toBeCloseTo(saving?.monthly ?? 0, 6);
});

test('has no cost if nothing is large enough', () => {
  const { cost, figures } = planOn('aws-rds', { ...inbox, ...unscaled, 'workload.throughput': '120000/s' });
  expect(cost?.problem).toMatch(/^--set cost.service: no instance of aws-rds is large enough/);
  expect([cost?.monthly, figures.has('cost.monthly')]).toEqual([null, false]);
});

test.each(['aws-rds', 'aws-dynamodb', 'aws-elasticache'])(
  'a variation on %s selects the design and size again',
  (service) => {
    // A variation keeps the batch and the shards.
    const variation = new Variation(
      loadExample({ ...unscaled, 'cost.service': service }),
      ['workload.throughput'],
      selectedSheetFor,
    );
    const evaluate = variation.evaluatorOf(['cost.monthly']);
    for (const rate of [1, 300, 50_000, 2]) {
      variation.set(0, rate);
      evaluate();
      expect(variation.read('cost.monthly')).toBeCloseTo(
        valueOf(planOn(service, { ...unscaled, 'workload.throughput': `${rate}/s` })),
        6,
      );
    }
  },
);

test('projects growth and the first limit without prices', () => {
  const { provisioning, cost } = plan(
    loadExample({ ...flatInbox, 'workload.growth': '100%', 'inbox.freeDisk': '400 GB' }),
  );
  const growth = provisioning.designs[0]?.growth;
  expect(cost).toBeUndefined();
  expect(growth?.projections.map(({ diskBytes }) => diskBytes)).toEqual(
    [2, 4, 8].map((times) => times * 145.152e9 * 1.2),
  );
  expect(growth?.firstLimit).toMatchObject({
    month: Math.ceil(12 * Math.log2(400 / 145.152)),
    limit: 'inbox.disk-fills-first',
  });
});
