import { describe, expect, test } from 'vitest';
import { check, plan } from '../../src/index.ts';
import { evaluateDesign } from '../../src/model/cost/quote.ts';
import { contextOf } from '../../src/model/evaluation/evaluation.ts';
import { allDesigns, evaluateProfile, measureHeadline } from '../../src/model/index.ts';
import { withValues } from '../../src/model/inputs.ts';
import { loadProfile, noSources, readSetArgument } from '../../src/profile/index.ts';
import { runInMemory } from '../cli/program.ts';
import { workloadFor } from '../model/agreement/combinations.ts';
import type { Given } from '../model/given.ts';
import { profileWith } from '../model/stores/inbox-of.ts';

async function judge(given: Given, ...budgets: string[]) {
  const flags = Object.entries(given).map((entry) => readSetArgument(entry.join('=')));
  return (await check(plan(loadProfile({ flags }, noSources)), { budgets })).budgets;
}

const insert = {
  'source.system': 'sqs',
  'effect.system': 'postgres',
  'effect.kind': 'append',
  'workload.throughput': '250/s',
};
const log = { 'source.system': 'kafka', 'effect.system': 'postgres', 'source.partitions': '24' };

describe('a key in the inserted row', () => {
  test.each(['postgres', 'mysql', 'sqlserver', 'mongodb', 'dynamodb', 'clickhouse', 'bigquery'])(
    'is counted in %s for one year, or for the retention of the rows',
    async (system) => {
      const given = { ...insert, 'effect.system': system, 'inbox.key.length': '36 B' };
      const limits = ['provision.dataBytes <= 1 GB', 'provision.dataBytes <= 10 TB'];
      const note = expect.stringContaining('the keys of one year');
      expect(await judge(given, ...limits)).toMatchObject([
        { outcome: 'broken', note },
        { outcome: 'met', note },
      ]);
      const [small, large] = await judge({ ...given, 'inbox.rowRetention': '30 d' }, ...limits);
      expect([small?.outcome, large?.outcome]).toEqual(['broken', 'met']);
      // 648 million keys of 36 B. An index entry adds 15 B, in pages that are 69% full.
      const index = /sql|postgres/.test(system) ? (36 + 15) / 0.69 : 0;
      expect(Number(small?.measured?.value) / 648e6).toBeCloseTo(36 + index);
    },
  );

  test('has a price for its storage, but none for its load', async () => {
    const given = { ...insert, 'inbox.rowRetention': '30 d', 'cost.service': 'aws-rds' };
    const verdicts = await judge(
      given,
      'cost.monthly <= 1 USD',
      'cost.monthly <= 99 USD',
      'provision.addedVcpus < 9',
      'cost.storage <= 99 USD',
    );
    expect(verdicts.map(({ outcome }) => outcome)).toEqual(['broken', 'met', 'unknown', 'met']);
    expect(verdicts[1]?.note).toContain('but not writing them');
    expect(verdicts[2]?.note).toContain('limit cost or size instead');
    // 61.7 GB plus 20% on two nodes, at $0.115 per GiB.
    expect(verdicts[3]?.measured?.value).toBeCloseTo(((61.7e9 * 1.2 * 2) / 2 ** 30) * 0.115, 1);
  });

  test('in a warehouse does not pass a budget on the price of another service', async () => {
    const given = { ...insert, 'effect.system': 'clickhouse', 'cost.service': 'aws' };
    expect(await judge(given, 'cost.monthly <= 1 USD', 'provision.dataBytes <= 1 GB')).toMatchObject([
      { outcome: 'unknown' },
      { outcome: 'broken' },
    ]);
  });
});

/** These leave the consumer nothing to store. Any state is inside the broker, the sink or the provider. */
const stateless = new Set([
  'atMostOnce',
  'atLeastOnce',
  'brokerDedup',
  'idempotentProducer',
  'brokerTransactions',
  'sinkPosition',
  'externalIdempotencyKey',
  'naturalIdempotence',
  'reconcile',
  'reconcileIdempotentProducer',
  'reconcileBrokerDedup',
]);

describe.each(allDesigns)('$name', (design) => {
  const measure = (store: string, throughput: number | undefined) => {
    const given = { ...workloadFor(design, store, 'delete'), 'effect.system': store };
    const profile = withValues(profileWith(given), { 'workload.throughput': throughput });
    const { read } = evaluateDesign(contextOf(profile, evaluateProfile(profile).read), design);
    const { size } = measureHeadline({ profile, figures: { get: (id) => ({ value: read(id) }) } }, design);
    return { data: read('provision.dataBytes'), size: size?.value ?? Number.NaN };
  };

  test.each(['postgres', 'mysql', 'dynamodb', 'mongodb', 'redis'])(
    'has a complete size estimate or none, never a partial one, in %s',
    (store) => {
      const [low, high, unknown] = [measure(store, 100), measure(store, 1000), measure(store, undefined)];
      expect(Math.sign(low.data)).toBe(stateless.has(design.key) ? 0 : 1);
      // A size that follows the throughput cannot be known without it.
      const partial = (['data', 'size'] as const).filter((name) => high[name] > low[name] && unknown[name] >= 0);
      expect(partial).toEqual([]);
    },
  );
});

test('without a throughput, the size of stored offsets with a dedup table is unknown', async () => {
  const flags = '--source kafka --database postgres --set source.partitions=24'.split(' ');
  expect((await runInMemory(['explain', 'size', ...flags])).stdout).toMatch(/^Size: n\/a.*\nAdd --throughput/);
  expect((await runInMemory(['plan', ...flags])).stdout).not.toContain('not estimated for PostgreSQL');
  const verdicts = await judge(log, 'design.storedPositionNarrow.bytes <= 1 GB', 'provision.dataBytes <= 1 GB');
  expect(verdicts.map(({ outcome }) => outcome)).toEqual(['unknown', 'unknown']);
});

describe('a failed budget', () => {
  const busy = { ...log, 'workload.throughput': '2000/s' };

  test('names only the inputs that the planner chose and that affect the metric', async () => {
    const [size, traffic, met] = await judge(
      busy,
      'provision.dataBytes <= 1 GB',
      'traffic.perSecond < 5 msg/s',
      'provision.dataBytes <= 1 TB',
    );
    expect(size?.note).toContain('design (stored-offsets) and resend-window (1 d)');
    expect([traffic?.note, met?.note]).toEqual([undefined, undefined]);
    const stated = {
      ...busy,
      design: 'stored-offsets',
      'inbox.shortWindow.length': '6 h',
      'producer.upstreamHorizon': '10 min',
    };
    expect((await judge(stated, 'provision.dataBytes <= 1 GB'))[0]?.note).not.toContain('the planner chose');
  });

  test('names a batch size that the planner chose', async () => {
    const given = {
      ...insert,
      'effect.kind': 'relative',
      'workload.throughput': '2300/s',
      'workload.peakFactor': '5',
      design: 'time-partitioned-inbox',
      'inbox.window': '14d',
      'inbox.key.type': 'uuid',
      'cost.service': 'aws-rds',
    };
    const budget = 'cost.monthly <= 1335 USD';
    expect((await judge(given, budget))[0]?.note).toContain('inbox.messagesPerTransaction (50)');
    expect(await judge({ ...given, 'inbox.messagesPerTransaction': '1' }, budget)).toMatchObject([{ outcome: 'met' }]);
  });
});
