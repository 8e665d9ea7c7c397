import { describe, expect, expectTypeOf, it } from 'vitest';
import {
  check,
  type DesignName,
  diff,
  type FigureId,
  InputError,
  type InputPath,
  loadProfile,
  plan,
  readSettings,
  renderDdl,
  renderDdlFiles,
  renderJson,
  solve,
  sweep,
  type SweepRange,
} from '../../src/index.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

// 2,000 msg/s at 120 bytes per row: 240,000 bytes per second of window, 145.152 GB for 7 days.
const preset = 'payments-ledger';
const profile = loadProfile({ preset });
const week = plan(profile);
const day = plan(loadProfile({ preset, values: { inbox: { window: '1 d' } } }));

const runCli = async (...argv: string[]): Promise<string> => (await runInMemory([...argv, '--preset', preset])).stdout;

describe('check', () => {
  it('fails on an exceeded budget', async () => {
    expect(await check(week, { budgets: ['inbox.bytes <= 146 GB', 'inbox.bytes <= 145 GB'] })).toMatchObject({
      passes: false,
      budgets: [{ outcome: 'met' }, { outcome: 'broken', measured: { value: 145_152_000_000 } }],
    });
  });

  it('fails an unsafe plan, unless failOn says otherwise', async () => {
    const values = { source: 'sqs', database: 'postgres', throughput: '50/s', design: 'inbox-table', window: '1h' };
    const unsafe = plan(loadProfile({ values }));
    expect((await check(unsafe)).passes).toBe(false);
    for (const failOn of ['budget', 'never'] as const) expect((await check(unsafe, { failOn })).passes).toBe(true);
  });

  it("applies failOn to the profile's own budgets", async () => {
    const budgeted = plan(
      loadProfile({ preset, text: 'budgets: [{expression: inbox.bytes <= 1 GB, level: warning}]' }),
    );
    expect(await check(budgeted)).toMatchObject({ passes: true, budgets: [{ outcome: 'broken' }] });
    expect(await check(budgeted, { failOn: 'warning' })).toMatchObject({ passes: false, budgets: [{ refused: true }] });
  });

  it('compares with a baseline, and fails without one', async () => {
    const budgets = [{ expression: 'inbox.bytes', baseline: '+10%' }];
    expect(await check(day, { budgets, baseline: week })).toMatchObject({ passes: true });
    expect(await check(week, { budgets, baseline: renderJson(day) })).toMatchObject({
      budgets: [{ outcome: 'broken' }],
    });
    expect(await check(week, { budgets })).toMatchObject({ passes: false, budgets: [{ outcome: 'unknown' }] });
  });

  it('names an invalid budget or option', async () => {
    await expect(check(week, { budgets: ['inbox.bytes <= 5 s'] })).rejects.toThrow('budgets[0]');
    // @ts-expect-error -- a JavaScript caller's mistake
    await expect(check(week, { failOn: 'error' })).rejects.toThrow('failOn');
  });
});

describe('diff', () => {
  it.each([
    ['a plan', week],
    ['a saved plan', renderJson(week)],
  ])('lists the changes from %s', (_, base) => {
    const { inputs, figures } = diff(base, day);
    expect(inputs.map(({ path }) => path)).toEqual(['inbox.window']);
    expect(figures.find(({ id }) => id === 'inbox.bytes')).toMatchObject({
      base: 145_152_000_000,
      head: 20_736_000_000,
    });
  });

  it('rejects text that is not a saved plan', () => {
    expect(() => diff('plan.json', day)).toThrow(InputError);
  });
});

describe('solve', () => {
  it('finds the longest window that fits, as the command does', async () => {
    const condition = 'inbox.bytes <= 41.472 GB';
    const solution = await solve(profile, 'inbox.window', condition);
    expect(solution.intervals[0]?.to?.value).toBe(2 * 86_400);
    expect(solution).toEqual(
      JSON.parse(await runCli('solve', 'inbox.window', '--such-that', condition, '--format', 'json')),
    );
  });

  it('rejects an unknown input and an invalid condition', async () => {
    // @ts-expect-error -- a typo must not compile
    await expect(solve(profile, 'inbox.windw', 'inbox.bytes < 1 GB')).rejects.toThrow('inbox.window');
    await expect(solve(profile, 'inbox.window', 'inbox.bytes')).rejects.toThrow(InputError);
  });
});

describe('sweep', () => {
  const window: SweepRange = { input: 'inbox.window', range: '1h..3h' };

  it('evaluates every step', () => {
    const { cells } = sweep(profile, { vary: [{ ...window, steps: 3 }], show: ['inbox.bytes'] });
    expect(cells.map(({ figures }) => figures['inbox.bytes'])).toEqual([864e6, 1728e6, 2592e6]);
  });

  it('decides anew at each step, and returns the design with its headline figures', () => {
    const values = { source: 'sqs', database: 'postgres', window: '7d', throughput: '1/s' };
    const service = loadProfile({ values });
    const vary: SweepRange[] = [{ input: 'throughput', range: '100/s..10000/s', steps: 2 }];
    const stable = loadProfile({ values: { ...values, 'stable-event-time': true } });
    expect(sweep(service, { vary }).cells.map(({ design }) => design)).toEqual(['inbox-table', 'inbox-table']);
    expect(sweep(stable, { vary }).cells).toMatchObject([
      { design: 'inbox-table', figures: { window: 604_800, rows: 100 * 604_800 } },
      { design: 'time-partitioned-inbox', figures: { window: 604_800, rows: 10_000 * 604_800 } },
    ]);
  });

  it('has the defaults of the command', async () => {
    const printed = await runCli(
      'sweep',
      '--vary',
      'inbox.window=1h..3h',
      '--vary',
      'workload.throughput=1..100/s',
      '--format',
      'json',
    );
    expect(sweep(profile, { vary: [window, { input: 'workload.throughput', range: '1..100/s' }] })).toEqual(
      JSON.parse(printed),
    );
  });

  it.each<[string, SweepRange[]]>([
    ['one or two', []],
    ['different inputs', [window, window]],
    ['vary[0].range', [{ ...window, range: '1h' }]],
    ['"1GB', [{ ...window, range: '1GB..2GB' }]],
    ['vary[0].steps', [{ ...window, steps: 1 }]],
    ['vary[0].scale', [{ input: 'producer.retryRate', range: '0%..1%', scale: 'log' }]],
    [
      'fewer steps',
      [
        { ...window, steps: 5000 },
        { input: 'workload.throughput', range: '1..100/s' },
      ],
    ],
  ])('rejects invalid ranges with "%s"', (message, vary) => {
    expect(() => sweep(profile, { vary })).toThrow(message);
  });
});

describe('renderDdl', () => {
  it.each(['postgres', 'mysql'] as const)('returns what the command prints for %s', async (dialect) => {
    expect(renderDdl(week, dialect, { schema: 'billing' })).toBe(
      await runCli('ddl', '--for', dialect, '--schema', 'billing'),
    );
  });

  it("defaults to the profile's store, as one script or as files", async () => {
    expect(renderDdl(week)).toBe(await runCli('ddl'));
    expect(renderDdlFiles(week).map(({ name }) => name)).toEqual([
      'consumer.schema.sql',
      'consumer.queries.sql',
      'alerts.yaml',
    ]);
  });
});

describe('readSettings', () => {
  const queue = (name: string, seconds: number): string =>
    `resource "aws_sqs_queue" "${name}" {\n  visibility_timeout_seconds = ${seconds}\n}\n`;
  const files = { 'main.tf': queue('orders', 90) + queue('refunds', 45) };
  const values = { workload: { throughput: 10 } };

  it('returns the document of the command', async () => {
    const cwd = folderWith(files);
    const { stdout } = await runInMemory(['settings', '.', '--format', 'json'], { cwd });
    expect((await readSettings('.', { cwd })).document).toEqual(JSON.parse(stdout));
  });

  it('its result can be used in a profile once a queue is selected', async () => {
    const cwd = folderWith(files);
    const both = await readSettings('main.tf', { cwd });
    expect(() => loadProfile({ settings: both, values })).toThrow('orders, refunds');
    const { inputs } = loadProfile({ settings: await readSettings(['main.tf#refunds'], { cwd }), values });
    expect([...inputs.values()].find(({ value }) => value === 45)?.origin).toMatchObject({ file: 'main.tf', line: 5 });
  });

  it('applies only the settings of the stated broker, and rejects a clone, which could not', async () => {
    const cwd = folderWith({
      'main.tf': queue('orders', 90),
      'consumer.properties': 'group.id=a\nmax.poll.records=7\n',
    });
    const [settings, kafka] = [await readSettings('.', { cwd }), { ...values, source: 'kafka' }];
    for (const each of [settings, { ...settings }]) {
      const { inputs, ignoredQueues } = loadProfile({ settings: each, values: kafka });
      expect([inputs.get('consumer.fetch')?.value, ignoredQueues?.length]).toEqual([7, 1]);
    }
    const clone = structuredClone(settings);
    expect(clone.document).toEqual(settings.document);
    expect(() => loadProfile({ settings: clone, values: kafka })).toThrow('not a copy');
  });

  it('rejects a missing file', async () => {
    await expect(readSettings('main.tf', { cwd: folderWith() })).rejects.toThrow(InputError);
  });
});

it('a misspelled design does not compile', () => {
  // @ts-expect-error -- stored-offsets
  expect(() => loadProfile({ values: { throughput: 10, design: 'stored-offset' } })).toThrow(InputError);
  const design: string = 'stored-offsets';
  const { selected } = plan(loadProfile({ values: { throughput: 10, design } }));
  // @ts-expect-error -- stored-offsets
  expect(selected.design === 'stored-offset').toBe(false);
  expect(selected.design).toBe('stored-offsets' satisfies DesignName);
});

// Ids are exported as union types. The compiler checks this; there is nothing to run.
expectTypeOf<'inbox.bytes'>().toExtend<FigureId>();
expectTypeOf<'inbox.byte'>().not.toExtend<FigureId>();
expectTypeOf<'inbox.windw'>().not.toExtend<InputPath>();
