import { describe, expect, test } from 'vitest';
import {
  check,
  loadProfile,
  plan,
  type ProfileValues,
  renderJson,
  sensitivityOf,
  solve,
  summarize,
  sweep,
} from '../../src/index.ts';
import { presetNames } from '../../src/files/profile-files.ts';
import { headlineIds } from '../../src/model/index.ts';
import { inputs } from '../../src/model/inputs.ts';
import { findSystem, systemIds } from '../../src/systems/index.ts';
import { libraries } from '../../src/systems/libraries.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { combine, rotateCases, sampleCases } from '../sample-cases.ts';
import { byEffort } from '../effort.ts';

const planOf = (values: ProfileValues) => plan(loadProfile({ values }));
const judge = async (values: ProfileValues, budget: string) =>
  (await check(planOf(values), { budgets: [budget] })).budgets[0];

const example = {
  throughput: 2000,
  commitInterval: '5s',
  rebalanceRate: '20/day',
  retryRate: '0.05%',
  rowSize: 120,
  window: '7d',
  design: 'inbox',
};
const queue = { source: 'sqs', database: 'postgres', throughput: 250, cost: 'aws-rds' };
const named = (role: 'source' | 'effect') => systemIds.filter((id) => findSystem(id)?.roles.includes(role));

/** A sample names a source and a database at once. Without a price, each of these combinations is valid. */
const systems = byEffort<readonly ProfileValues[]>(
  rotateCases(combine(named('source'), named('effect'))).map(([source, database]) => ({ source, database })),
  [
    ...named('source').map((source) => ({ ...queue, source })),
    ...named('effect').map((database) => ({ source: 'kafka', database })),
  ],
);

const services: { preset?: string; values?: ProfileValues }[] = [
  ...sampleCases(presetNames(), 4).map((preset) => ({ preset })),
  ...[
    ...rotateCases(combine(inputs.design.choices, ['kafka', 'sqs'])).map(([design, source]) => ({
      ...queue,
      source,
      design,
    })),
    ...inputs['effect.kind'].choices.map((effect) => ({ ...queue, effect })),
    ...systems,
    // The planner assumes partitions for these.
    ...['mongodb', 'sqlserver'].map((database) => ({ source: 'kafka', database, 'effect.transactionTime': '10ms' })),
    ...sampleCases(libraries, 3).map(({ id }) => ({ source: 'sqs', library: id })),
  ].map((values) => ({ values })),
];

test.each(sampleCases(services, 2))('the summary, budgets and a sweep agree for %j', async (service) => {
  const profile = loadProfile({ ...service, values: { ...service.values, throughput: 700 } });
  const planned = plan(profile);
  const saved = renderJson(planned);
  const summary = summarize(planned);
  expect(saved.indexOf('"assessment"')).toBeLessThan(4000);
  expect(JSON.parse(saved)).toHaveProperty('summary', { ...summary, comparison: expect.any(Array) });
  expect([...inputs.design.choices, null]).toContain(summary.design);
  const ids = headlineIds.filter((id) => summary[id] !== null);
  const checked = await check(planned, {
    baseline: saved,
    budgets: ids.map((expression) => ({ expression, baseline: '±1%' })),
  });
  expect(checked.summary).toEqual({ ...summary, comparison: undefined, recommendedInterval: undefined });
  const [cell] = sweep(profile, { vary: [{ input: 'throughput', range: '700/s..9000/s', steps: 2 }], show: ids }).cells;
  for (const [index, id] of ids.entries()) {
    const value = expect.closeTo(summary[id] ?? Number.NaN, ['rows', 'size', 'disk', 'ram'].includes(id) ? -0.1 : 4);
    expect(checked.budgets[index]).toMatchObject({ outcome: 'met', measured: { value }, baseline: { value } });
    expect(cell?.figures).toMatchObject({ [id]: value });
  }
});

describe('the worked example', () => {
  const rows = 2000 * 7 * 86_400;

  test('has its documented metrics in the summary', () => {
    expect(summarize(planOf(example))).toMatchObject({
      design: 'inbox-table',
      recommended: 'stored-offsets',
      duplicates: 186_400,
      window: 604_800,
      rows,
      size: rows * 120,
      writes: 4000,
      cost: null,
      ram: null,
      qualifiers: { duplicates: 'at least' },
    });
  });

  test.each([
    ['size <= 146 GB', 'met'],
    ['size <= 145 GB', 'broken'],
    ['300 GB / size >= 2', 'met'],
    ['size / rows == 120 B/row', 'met'],
    ['rows <= 1000 rows', 'broken'],
    ['inbox.rows >= 1000 rows', 'met'],
    ['writes <= 4000 writes/s', 'met'],
    ['window >= 7 d', 'met'],
    ['duplicates <= 1M/day', 'unknown'],
    ['cost <= 1000 USD', 'unknown'],
    ['iops <= 3000 IOPS', 'unknown'],
  ])('%s is %s', async (budget, outcome) => {
    expect(await judge(example, budget)).toMatchObject({ outcome });
  });

  // The dedup table of stored offsets keeps a tenth more, in its oldest partition.
  test.each([
    ['inbox', 1],
    ['offsets', 1.1],
  ])('with the design %s lets solve, sweep and sensitivity vary the window', async (design, factor) => {
    const profile = loadProfile({ values: { ...example, design, window: '1d..2d' } });
    const perSecond = 2000 * 120 * factor;
    const { intervals } = await solve(profile, 'window', 'size <= 50 GB');
    expect(((intervals[0]?.to?.value ?? 0) * perSecond) / 50e9).toBeCloseTo(1, 2);
    const { cells } = sweep(profile, { vary: [{ input: 'window', range: '1d..2d', steps: 2 }], show: ['window'] });
    expect(cells.map(({ figures }) => figures['window'])).toEqual([86_400, 172_800]);
    const [size] = sensitivityOf(profile, ['size'], { samples: 100, seed: 1 }).figures;
    expect(size?.influences).toMatchObject([{ atLow: expect.closeTo(86_400 * perSecond, 0) }]);
  });
});

test.each([
  [{ effect: 'upsert' }, 'size <= 1 B', { outcome: 'met' }],
  [{ effect: 'insert' }, 'size <= 1 PB', { outcome: 'met', note: expect.stringContaining('the keys of one year') }],
  [{ effect: 'insert', 'inbox.rowRetention': '30d' }, 'size <= 1 TB', { outcome: 'met' }],
  [{ effect: 'insert', 'inbox.rowRetention': '30d' }, 'cost <= 9000 USD', { outcome: 'met' }],
  [{ window: 'forever' }, 'size <= 1 PB', { outcome: 'broken' }],
  [{ database: 'bigquery', cost: undefined }, 'size <= 1 PB', { outcome: 'met' }],
  [{ throughput: undefined }, 'size <= 1 PB', { outcome: 'unknown' }],
  [{}, 'duplicates <= 5/day', { outcome: 'unknown', note: expect.stringContaining('--crash-rate') }],
  [{}, 'size <= 1 GB', { outcome: 'broken', note: expect.stringContaining('window (14 d)') }],
  [
    { design: 'inbox', throughput: '100/s..300/s' },
    'size <= 30 GB',
    { note: expect.stringMatching(/fails in \d\d% of the samples/) },
  ],
])('with %j, the budget %s passes only on a known value', async (values, budget, verdict) => {
  expect(await judge({ ...queue, ...values }, budget)).toMatchObject(verdict);
});

test('a baseline limits growth, and a cost that it lacks passes as new', async () => {
  const baseline = planOf({ ...queue, cost: undefined, throughput: 200 });
  const { budgets } = await check(planOf(queue), {
    baseline,
    budgets: ['rows', 'window', 'cost'].map((expression) => ({ expression, baseline: '+10%' })),
  });
  expect(budgets.map(({ outcome }) => outcome)).toEqual(['broken', 'met', 'new']);
});

const bill = /The bill is \$([\d.]+) a month/;
const addedCost = /\$([\d.]+) is the added cost/;

test.each([
  ['bill', '', bill],
  ['bill', '--set cost.existing.instance=db.t4g.micro', bill],
  ['cost', '--full', addedCost],
  ['cost', '--full --set cost.existing.instance=db.t4g.micro', addedCost],
  // The user's own rows are not priced, so a unique key has no whole bill.
  ['cost', '--effect insert', /adds \$([\d.]+) to the monthly bill/],
])('summary.%s equals the price in the text report, with "%s"', async (figure, more, price) => {
  const argv = `--source sqs --database pg --throughput 290/s --cost aws-rds ${more}`.trim().split(' ');
  const { stdout } = await runInMemory(argv);
  const printed = Number(price.exec(stdout.replaceAll(/\s+/g, ' '))?.[1]);
  expect(JSON.parse((await runInMemory([...argv, '--json'])).stdout)).toHaveProperty(
    ['summary', figure],
    expect.toSatisfy((value: number) => Math.abs(printed / value - 1) < 0.005),
  );
});

test('check reads a file of plain budgets, and gives an invalid profile a summary too', async () => {
  const cwd = folderWith({ 'a.yaml': 'throughput: 5/s', 'b.yaml': 'throughput: many', 'limits.yaml': '- size <= 1 B' });
  const { stdout } = await runInMemory(['check', '.', '--budgets', 'limits.yaml', '--json'], { cwd });
  const { profiles } = JSON.parse(stdout);
  expect(profiles).toMatchObject([
    { summary: { rows: 5 * 7 * 86_400, safe: true }, budgets: [{ outcome: 'broken' }] },
    { summary: { design: null, safe: null, size: null } },
  ]);
});

test('sweep shows every requested metric, in the requested order', async () => {
  const { stdout } = await runInMemory(
    'sweep --database pg --vary throughput=10/s..20/s --width 200 --show iops,rows,size,disk,writes,window,vcpus'.split(
      ' ',
    ),
  );
  expect(stdout).toMatch(/IOPS +rows +size +disk +writes\/s +window +vCPUs\n +10 msg\/s .* 6,048,000 /);
});

test.each(sampleCases(['size <= 2 TB', 'cost <= 400 USD', 'writes <= 30000/s'], 3))(
  'a plan at the throughput that solve finds for %s has the value that solve reported',
  async (budget) => {
    const values = {
      ...queue,
      source: 'kafka',
      design: 'inbox',
      'inbox.messagesPerTransaction': 1,
      'provision.shards': 1,
    };
    const { intervals } = await solve(loadProfile({ values }), 'throughput', budget);
    const { value, figure = 0 } = intervals.at(-1)?.to ?? {};
    expect(await judge({ ...values, throughput: value }, budget)).toMatchObject({
      outcome: 'met',
      measured: { value: expect.closeTo(figure, 1) },
    });
  },
);

test('solve says if a plan at its limit would choose another batch size', async () => {
  const profile = loadProfile({ values: { ...queue, source: 'kafka', design: 'offsets', window: '1h' } });
  expect((await solve(profile, 'throughput', 'writes <= 90000/s')).reason).toContain('plan would choose others');
  expect((await solve(profile, 'throughput', 'writes <= 900/s')).reason).not.toContain('plan would choose others');
});
