import { parse } from 'csv-parse/sync';
import { describe, expect, test } from 'vitest';
import type { PlanDocument, SweepDocument } from '../../../src/index.ts';
import { runInMemory } from '../program.ts';

const preset = ['--preset', 'payments-ledger'];
const vary = ['--vary', 'inbox.window=1h..30d'];
const sweep = (...args: string[]) => runInMemory(['sweep', ...preset, ...args]);

test('the documented example prints two metrics and marks where the window starts to cover the delays', async () => {
  const { code, stdout, stderr } = await sweep(
    ...vary,
    '--design',
    'inbox-table',
    '--steps',
    '20',
    '--show',
    'inbox.bytes,window.coverage',
  );
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(stdout).toMatch(/^ +window +inbox\.bytes +window\.coverage +changes$/m);
  expect(stdout).toMatch(/^ +1 h +864 MB +0\.00595$/m);
  expect(stdout).toMatch(/7\.509 d +156 GB +1\.07 +− window\.not-covered/);
  expect(stdout).toMatch(/^ +30 d +622 GB +4\.29$/m);
});

test.each(['text', 'csv', 'json', 'chart', 'markdown'])('--format %s is the same on two runs', async (format) => {
  const once = await sweep(...vary, '--format', format);
  expect(once.code).toBe(0);
  expect(await sweep(...vary, '--format', format)).toEqual(once);
});

test('an input that the profile lacks may be the one that varies', async () => {
  const { code, stdout } = await runInMemory([
    'sweep',
    '--rebalance-rate=20/day',
    '--vary=workload.throughput=1k..10k/s',
    '--steps=2',
    '--format=csv',
  ]);
  expect(code).toBe(0);
  const rows: string[][] = parse(stdout);
  expect(rows.slice(1).map(([rate]) => rate)).toEqual(['1000', '10000']);
});

test('a varied input overrides the alternative input that the preset sets for the same thing', async () => {
  const { code, stdout } = await sweep(
    '--vary',
    'consumer.commitEvery=100..200 msg',
    '--show',
    'rebalance.replayMean',
    '--format',
    'csv',
    '--steps',
    '2',
  );
  expect(code).toBe(0);
  const rows: string[][] = parse(stdout);
  // Partitions times (n − 1) / 2: all messages of a batch but the one that commits it.
  expect(rows.slice(1).map((row) => row[1])).toEqual(['1188', '2388']);
});

test.each([
  ['window=1d,3d,7d', [86_400, 259_200, 604_800]],
  ['window=1 h, 90 min', [3600, 5400]],
  ['throughput=500/s,1,000/s,2,500/s', [500, 1000, 2500]],
  ['partitions=1,10,100', [1, 10, 100]],
  ['partitions=500,1,000', [500, 1000]],
  ['partitions=100, 1,500', [100, 1500]],
  ['retry-rate=0,0.5%,1%', [0, 0.005, 0.01]],
  ['replay=none,1d', [0, 86_400]],
])('the list %s has exactly its values', async (list, values) => {
  const { stdout } = await sweep('--vary', list, '--json');
  expect(JSON.parse(stdout)).toMatchObject({ vary: [{ scale: 'list', values }] });
});

test.each([[['throughput=2,000/s..10,000/s', 'window=1d,7d']], [['window=1d,7d', 'throughput=2,000/s..10,000/s']]])(
  'with %j, --steps divides the range and leaves the list',
  async (axes) => {
    const { stdout } = await sweep(...axes.map((axis) => `--vary=${axis}`), '--steps=3', '--json');
    expect(JSON.parse(stdout)).toHaveProperty(
      'vary',
      expect.arrayContaining([
        expect.objectContaining({ values: [2000, 6000, 10_000] }),
        expect.objectContaining({ values: [86_400, 604_800] }),
      ]),
    );
  },
);

test('the table of a list is not rounded', async () => {
  const { stdout } = await sweep('--vary', 'window=1d,11d,17d');
  expect(stdout.match(/^ *\d+(?= d )/gm)?.map(Number)).toEqual([1, 11, 17]);
});

test('a list of bare fractions says how it was read', async () => {
  const { stderr } = await sweep('--vary', 'retry-rate=0.001,0.005');
  expect(stderr).toContain('read as 0.1%,0.5%. If you meant 0.001%,0.005%');
});

describe('invalid arguments exit with 2 and name the flag', () => {
  test.each([
    [[], 'sweep: --vary is required'],
    [['--vary', 'inbox.windw=1h..30d'], 'did you mean window?'],
    [['--vary', 'inbox.window'], '--vary: "inbox.window" has no equals sign'],
    [['--vary', 'inbox.window=30d..1h'], 'did you mean "1h..30d"?'],
    [['--vary', 'inbox.window=1h-30d'], 'did you mean "1h..30d"?'],
    [['--vary', 'inbox.window=7d'], '--vary inbox.window: "7d" is a single value'],
    [['--vary', 'window=7d,1d'], 'the values 7d, 1d do not increase'],
    [['--vary', 'partitions=1,500,2,500'], 'the values 1, 500, 2, 500 do not increase'],
    [['--vary', 'batch-size=1,10,100msg'], '"1" has no unit'],
    [['--vary', 'window=1d,2GB,7d'], 'is a size, not a duration'],
    [['--vary', 'partitions=1,2.5,4'], 'whole number'],
    [['--vary', 'throughput=2,000/s'], 'is a single value'],
    [['--vary', 'window=1d,7d', '--steps', '5'], 'expected --steps only with a range'],
    [['--vary', 'window=1d,7d', '--scale', 'log'], 'expected --scale only with a range'],
    [['--vary', 'window=1d,7d', ...vary], 'the same input is varied twice'],
    [['--vary', 'inbox.window=7d..7d'], '--vary inbox.window: the lower and upper bounds are equal'],
    [['--vary', 'inbox.window=1h..1d..30d'], 'has three values'],
    [['--vary', 'inbox.window=1 GB..2 GB'], 'is a size, not a duration'],
    [['--vary', 'source.kind=log..queue'], '--vary source.kind: is not numeric'],
    [['--vary', 'source.lease=1s..30s'], 'does not apply to this profile: only with source.kind queue'],
    [[...vary, ...vary], '--vary inbox.window: the same input is varied twice'],
    [[...vary, '--vary', 'inbox.rowSize=1B..2B', '--vary', 'source.partitions=1..2'], '--vary: given 3 times'],
    [[...vary, '--show', 'inbox.byts'], 'did you mean inbox.bytes?'],
    [[...vary, '--show', ','], '--show: no metric specified'],
    [[...vary, '--steps', '1'], '--steps: "1" is not a whole number from 2 to 10,000'],
    [[...vary, '--steps', '20,5'], '--steps: has 2 numbers for one input'],
    [
      [...vary, '--vary', 'inbox.rowSize=1B..2kB', '--steps', '101'],
      '--steps: 10,201 combinations exceed the limit of 10,000',
    ],
    [
      [...vary, '--vary', 'inbox.rowSize=1B..2kB', '--steps', '10', '--format', 'chart'],
      '--format chart: would draw 10 charts',
    ],
    [['--vary', 'producer.retryRate=0..1%', '--scale', 'log'], '--scale log: producer.retryRate starts at zero'],
    [[...vary, '--scale', 'liner'], 'did you mean linear?'],
    [[...vary, '--format', 'cvs'], 'did you mean csv?'],
  ])('%j', async (args, message) => {
    const { code, stdout, stderr } = await sweep(...args);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toContain(message);
  });
});

test('the CSV has the id of the recommended design, as that of check does, and names the stated one', async () => {
  const { stdout } = await sweep('--vary', 'inbox.window=1h..7d', '--design', 'inbox-table', '--format', 'csv');
  const [head, ...rows] = stdout.trimEnd().split('\r\n');
  expect(head).toMatch(/,recommended,findings,changes,recommended\.design,design$/);
  expect(new Set(rows.map((row) => row.split(',').slice(-2).join()))).toEqual(new Set(['stored-offsets,inbox-table']));
});

describe('without --show', () => {
  const service = '--source kafka --database postgres --row-size 120B'.split(' ');
  const print = async (format: string): Promise<string> =>
    (await runInMemory(['sweep', ...service, '--vary', 'throughput=300/s,2000/s', '--format', format])).stdout;

  test('JSON has the design and the headline figures of the plan at each point', async () => {
    const { figures, cells }: SweepDocument = JSON.parse(await print('json'));
    expect(Object.keys(figures)).toEqual(['window', 'rows', 'size', 'disk', 'writes', 'vcpus', 'iops']);
    // 300 msg/s × 14 d × 120 B, and 2,000 msg/s × 1 d × 1.1 × 120 B
    expect(cells).toMatchObject([
      { design: 'inbox-table', figures: { window: 1_209_600, size: 43_545_600_000 } },
      { design: 'stored-offsets', figures: { window: 86_400, size: 22_809_600_000 } },
    ]);
    for (const cell of cells) {
      const rate = `--throughput=${cell.inputs['workload.throughput']}/s`;
      const { summary }: PlanDocument = JSON.parse((await runInMemory(['plan', ...service, rate, '--json'])).stdout);
      expect(summary).toMatchObject(cell.figures);
    }
  });

  test('the CSV has the same designs and figures as JSON', async () => {
    const { cells }: SweepDocument = JSON.parse(await print('json'));
    const [head, ...rows]: string[][] = parse(await print('csv'));
    expect(head?.slice(1, 8).join()).toBe('window [s],rows [row],size [B],disk [B],writes [row/s],vcpus,iops');
    expect(rows.map((row) => [...row.slice(1, 8).map(Number), row.at(-1)])).toEqual(
      cells.map(({ figures, design }) => [...Object.values(figures), design]),
    );
  });
});
