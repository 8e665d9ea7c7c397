import { describe, expect, test } from 'vitest';
import { check, loadProfile, plan, type Plan, renderDdl, renderText } from '../../../src/index.ts';
import { planToBuild } from '../../../src/model/index.ts';
import { loadExample } from '../cost/priced.ts';
import type { Given } from '../given.ts';
import { readInstructions, tablesOf } from '../inspect.ts';
import { profileWith } from '../stores/inbox-of.ts';

const queue = (given: Given): Plan =>
  plan(profileWith({ 'inbox.window': '1 d', 'horizons.redelivery': '1 h', ...given }));
const onPostgres = { 'effect.system': 'postgres', 'inbox.store': 'postgres' };
const kafka = (given: Given): Plan =>
  plan(
    profileWith({
      ...onPostgres,
      'source.kind': 'log',
      'source.system': 'kafka',
      'workload.throughput': '2000/s',
      'source.partitions': '12',
      ...given,
    }),
  );
const valueOf = ({ figures }: Plan, id: string): number => figures.get(id)?.value ?? Number.NaN;
const problemsOf = ({ findings }: Plan): string[] =>
  findings.filter(({ level }) => level !== 'info').map(({ rule }) => rule);
const rowsPerDay = 86_400_000;

describe('size', () => {
  const daily = { design: 'inbox-table', 'inbox.retention.interval': '1 d' };

  test('rows that await cleanup are counted once', () => {
    const planned = queue({
      ...onPostgres,
      ...daily,
      'inbox.freeDisk': '40 GB',
      'provision.headroom': '0%',
      'cost.service': 'aws-rds',
    });
    // Heap, key index and time index, each with its bloat for one day of expired rows and 20% dead rows.
    const bytes = rowsPerDay * (68.27 * 2.2 + 64.58 * (1.188 + 1.25 * 1.2) + 22.41 * (1 + 2.5 * 1.2));
    expect(valueOf(planned, 'inbox.peakBytes') / bytes).toBeCloseTo(1, 3);
    expect(valueOf(planned, 'provision.diskBytes') / bytes).toBeCloseTo(1, 3);
    expect((valueOf(planned, 'cost.storageQuantity') * 2 ** 30) / bytes).toBeCloseTo(2, 2);
    expect(problemsOf(planned)).toEqual([]);
  });

  test.each<Given>([{ 'inbox.store': 'mysql' }, { ...onPostgres, 'inbox.rowSize': '100 B' }])(
    'a daily cleanup doubles a one-day table: %j',
    (given) => {
      const planned = queue({ ...daily, ...given });
      expect(valueOf(planned, 'provision.dataBytes')).toBeCloseTo(2 * valueOf(planned, 'inbox.bytes'));
    },
  );

  test('RocksDB needs room for a compaction', () => {
    const planned = queue({ 'inbox.store': 'rocksdb', 'inbox.freeDisk': '4 GB' });
    expect(valueOf(planned, 'provision.dataBytes') / (rowsPerDay * 37 * 1.11 * 2)).toBeCloseTo(1, 3);
    expect(problemsOf(planned)).toContain('inbox.disk-fills-first');
  });

  test('the hot index of a partitioned inbox is that of one partition', () => {
    const planned = queue({ ...onPostgres, design: 'time-partitioned-inbox', 'inbox.memory': '1 GB' });
    // One hour of 52-byte entries in pages that are 69% full, with page headers and inner pages.
    expect(valueOf(planned, 'provision.memoryBytes') / ((3_600_000 * 52 * 1.014) / 0.69)).toBeCloseTo(1, 2);
    expect(problemsOf(planned)).toEqual([]);
  });

  test('the hot index of the dedup table is checked', () => {
    const planned = kafka({ design: 'stored-offsets', 'producer.upstreamHorizon': '1 h', 'inbox.memory': '100 MB' });
    expect(planned.findings.find(({ rule }) => rule === 'store.index-exceeds-memory')?.figures).toContain(
      'shortTable.hotBytes',
    );
  });

  test.each([
    ['10 GB', '100%', false],
    ['12 GB', '100%', true],
    ['20 GB', '50%', false],
    ['24 GB', '50%', true],
  ])('Redis needs 11.6 GB with its rehash: %s at %s', (memory, share, feasible) => {
    const planned = queue({
      'inbox.store': 'redis',
      'inbox.key.length': '30 B',
      'inbox.memory': memory,
      'inbox.memoryShare': share,
      'consumer.workTime': '1 ms',
      'consumer.instances': '10',
    });
    expect(planned.recommendation.feasible).toBe(feasible);
    expect(problemsOf(planned).includes('store.exceeds-memory')).toBe(!feasible);
  });

  test('an outbox is checked and shown next to any design', () => {
    const planned = queue({
      'workload.throughput': '100/s',
      design: 'inbox-table',
      'outbox.store': 'postgres',
      'outbox.payload': '2 kB',
      'outbox.rowRetention': '7 d',
      'outbox.freeDisk': '50 GB',
    });
    expect(problemsOf(planned)).toContain('outbox.disk-fills-first');
    expect(valueOf(planned, 'outbox.timeToFull')).toBeLessThan(3 * 86_400);
    expect(renderText(planned)).toMatch(/Outbox +60,480,000 rows/);
  });
});

describe('provider calls', () => {
  const stripe = { 'effect.system': 'stripe', 'inbox.store': 'postgres' };

  test('are inserted, updated and deleted, and hold their result', () => {
    const planned = queue(stripe);
    expect(valueOf(planned, 'provision.writesPerSecond')).toBe(3000);
    expect(valueOf(planned, 'provision.dataBytes')).toBeGreaterThan(valueOf(planned, 'inbox.bytes') + 200 * rowsPerDay);
  });

  test('are left out everywhere if they do not fit', () => {
    const planned = queue({ ...stripe, 'inbox.freeDisk': '1 GB' });
    expect(tablesOf(planned)).toEqual([]);
    expect(readInstructions(planned)).not.toContain('store the result');
    expect(planned.findings.map(({ rule }) => rule)).not.toContain('inbox.disk-fills-first');
    expect(renderDdl(planned, 'postgres')).not.toContain('CREATE TABLE');
  });

  test('join no DynamoDB transaction', () => {
    const planned = queue({
      design: 'inbox-table',
      'effect.kind': 'external-call',
      'inbox.store': 'dynamodb',
      'cost.service': 'aws-dynamodb',
    });
    expect([valueOf(planned, 'provision.writeUnits'), valueOf(planned, 'cost.effectSurcharge')]).toEqual([1000, 0]);
  });
});

describe('cost', () => {
  test('is that of the chosen window if upstream resends are not set', () => {
    const { cost, recommendation } = kafka({ 'cost.service': 'aws-rds' });
    const costWith = (delay: string) => kafka({ 'cost.service': 'aws-rds', 'producer.upstreamHorizon': delay }).cost;
    expect(cost?.problem).toBeUndefined();
    // With its margin of 20%, this delay needs 1 d.
    expect(cost?.monthly).toBe(costWith('20 h')?.monthly);
    // The bill rises in steps, but the usage follows every change of the window.
    expect(cost?.usageMonthly).toBe(costWith('20 h')?.usageMonthly);
    expect(cost?.usageMonthly).toBeLessThan(costWith('1 d')?.usageMonthly ?? 0);
    expect(recommendation.key).toBe(kafka({}).recommendation.key);
  });

  test('is that of the design that runs today, while ddl prints the recommendation', async () => {
    const planned = plan(loadProfile({ preset: 'redis-dedup-set', values: { cost: { service: 'aws-elasticache' } } }));
    // Two nodes at $0.821 for 730 hours.
    expect(planned.cost?.monthly).toBeCloseTo(2 * 0.821 * 730);
    expect((await check(planned, { budgets: ['cost.monthly <= 1 USD'] })).passes).toBe(false);
    expect([planned.selected.design, planToBuild(planned).selected.design]).toEqual(['inbox-table', 'claim']);
    expect(renderDdl(planned)).toContain(`Design: ${planned.recommendation.name}.`);
  });

  test('a cheaper change is offered only if it is safe', () => {
    const savingWith = (stable: string) =>
      plan(
        loadExample({
          ...onPostgres,
          design: 'stored-offsets',
          'inbox.key.order': 'ascending',
          'inbox.messagesPerTransaction': '50',
          'producer.upstreamHorizon': '5 d',
          'cost.service': 'aws-rds',
          'producer.stableEventTime': stable,
        }),
      ).cost?.saving?.value;
    expect(savingWith('true')).toBe('drop-partitions');
    expect(savingWith('false')).toBeUndefined();
  });
});

describe('budgets', () => {
  test.each(['postgres', 'mysql', 'redis', 'dynamodb'])('on provisioning need no setup in %s', async (store) => {
    const budgets = ['data', 'disk', 'memory'].map((name) => `provision.${name}Bytes <= 1 TB`);
    expect((await check(queue({ 'inbox.store': store }), { budgets })).passes).toBe(true);
  });

  test('on a table that is not selected get a note', async () => {
    const budgets = ['inbox.peakBytes <= 15 GB', 'provision.dataBytes <= 15 GB', 'inbox.partitionedPeakBytes <= 15 GB'];
    const resultsOf = async (given: Given) =>
      (await check(queue({ ...onPostgres, ...given }), { budgets })).budgets.map(
        ({ outcome, note }) => `${outcome}${note?.includes('but the selected design is') ? ' with a note' : ''}`,
      );
    expect(await resultsOf({ 'inbox.freeDisk': '15 GB', 'producer.stableEventTime': 'true' })).toEqual([
      'broken with a note',
      'met',
      'met',
    ]);
    expect(await resultsOf({ design: 'inbox-table' })).toEqual(['broken', 'broken', 'met with a note']);
  });
});

test('a table that was read is selected, and its columns and indexes are printed', () => {
  const planned = kafka({
    'inbox.table.columns':
      '[{name: message_id, type: uuid}, {name: customer, type: bigint}, {name: created_at, type: timestamptz}]',
    'inbox.table.indexes': '[{columns: message_id, kind: primary}, {columns: "customer, created_at"}]',
  });
  expect([planned.selected.key, planned.recommendation.design]).toEqual(['keyedInbox', 'stored-offsets']);
  expect(valueOf(planned, 'provision.dataBytes')).toBe(valueOf(planned, 'inbox.peakBytes'));
  expect(renderDdl(planned, 'postgres')).toContain('ON inbox (column_1, received_at)');
});
