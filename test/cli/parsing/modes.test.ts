import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type CommandEntry, commands } from '../../../src/cli/commands/index.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const queue = 'source: sqs\ndatabase: postgres\nthroughput: 50/s\n';
const files = {
  'p.yaml': queue,
  'a/p.yaml': queue,
  'log.yaml': queue.replace('sqs', 'kafka'),
  'prices.yaml': 'discount: 0.2\n',
  'app/consumer.properties': 'group.id=orders\nmax.poll.records=50\n',
};

const run = (line: string, cwd = folderWith(files)) => runInMemory(line.split(' '), { cwd });

const loaded = await Promise.all(
  Object.entries<CommandEntry>(commands).map(async ([name, { load }]) => ({ name, ...(await load()) })),
);

test.each(loaded.filter(({ modes }) => modes !== undefined))(
  'each argument of $name belongs to a mode, and the last mode is the default',
  ({ positionals, flags, modes = [] }) => {
    const taken = new Set(modes.flatMap(({ takes }) => Object.keys(takes)));
    expect(taken).toEqual(new Set(Object.keys({ ...positionals, ...flags })));
    expect(modes.filter((mode) => !('isSelected' in mode))).toEqual(modes.slice(-1));
  },
);

const columns = '--key id --time ts';
const sql = `observe --sql duckdb --table events ${columns}`;

describe('an option without effect is an error before anything is opened', () => {
  test.each<readonly [line: string, mode: string, options: readonly string[]]>([
    [
      sql,
      '--sql',
      ['--write=w.yaml', '--zone=UTC', '--format=json', '--memory=1GB', '--timeout=1h', '--date-order=dmy'],
    ],
    [
      'observe --summary s.csv',
      '--summary',
      ['--zone=UTC', '--key=id', '--time=ts', '--partition=p', '--offset=o', '--where=a=b', '--sample=4', '--table=t'],
    ],
    [`observe postgres:///shop --table events ${columns}`, 'a PostgreSQL URL', ['--memory=1GB', '--date-order=dmy']],
    [`observe events.csv ${columns}`, 'log files', ['--table=events', '--timeout=1h']],
    [
      'measure --clean',
      '--clean',
      ['--write=w.yaml', '--rows=1M', '--key-type=uuid', '--preset=telemetry', '--output=m.md'],
    ],
    ['drill --clean', '--clean', ['--crashes=3', '--seed=1', '--throughput=5/s', '--format=json']],
    ['ddl p.yaml --directory dedup', '--directory', ['--output=a.sql']],
  ])('%s', async (line, mode, options) => {
    const cwd = folderWith(files);
    const before = readdirSync(cwd);
    for (const option of options) {
      const [flag] = option.split('=');
      expect(await run(`${line} ${option}`, cwd)).toEqual({
        code: 2,
        stdout: '',
        stderr: expect.stringContaining(`${flag}: does not apply to ${mode}\n  expected ${flag} only with `),
      });
    }
    expect(readdirSync(cwd)).toEqual(before);
  });

  const noSql = '--table: needs .sql files or a database URL';

  test.each([
    [`${sql} --write w.yaml`, 'expected --write only with --summary, a PostgreSQL URL or log files'],
    [`${sql} --summary s.csv`, '--summary: cannot be combined with --sql'],
    [`${sql} events.csv`, 'LOG: does not apply to --sql'],
    ['observe events.csv --summary s.csv', 'LOG: does not apply to --summary'],
    ['measure p.yaml --clean', 'PROFILE: does not apply to --clean'],
    ['drill p.yaml --clean', 'PROFILE: does not apply to --clean'],
    ['measure --vacuum autovacuum', '--vacuum: needs --churn above 0'],
    ['measure --churn 0 --delete-batch 5%', '--delete-batch: needs --churn above 0'],
    ['measure --store SQLite:a.db --timeout 1h', '--timeout: needs a server in --store'],
    ['plan p.yaml --table processed_events', noSql],
    ['check p.yaml --table processed_events', noSql],
    ['diff p.yaml log.yaml --table processed_events', noSql],
    ['diff a a --table processed_events', noSql],
  ])('%s', async (line, message) => {
    expect(await run(line)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(message) });
  });

  test('diff of two saved plans with --from', async () => {
    const cwd = folderWith(files);
    await run('plan p.yaml --output p.json', cwd);
    expect(await run('diff p.json p.json --from app', cwd)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('--from: does not apply to two saved plans'),
    });
  });
});

const prices = ['--prices prices.yaml', '--prices (needs --cost)'] as const;
const rebalances = ['--set rebalance-rate=3/day', '--rebalance-rate (used only with source.kind: log)'] as const;

test.each([
  ['check p.yaml', ...prices],
  ['check p.yaml', ...rebalances],
  ['diff p.yaml log.yaml', ...prices],
  ['ddl p.yaml', ...prices],
  ['explain size p.yaml', ...rebalances],
  ['solve window p.yaml --such-that size<=5GB', ...prices],
  ['sweep p.yaml --vary window=1d,2d', ...rebalances],
  ['sensitivity p.yaml --retry-rate 1%..2% --samples 100', ...prices],
  ['measure --store sqlite:a.db --rows 1000', '--set prices=prices.yaml', prices[1]],
  ['measure --store sqlite:a.db --rows 1000', '--jitter 0', '--jitter (needs --order ascending or time-ordered)'],
  ['check app --from app', '--budget size<=1GB', '--budget (needs a profile, or --throughput)'],
  ['sweep p.yaml --vary window=1d,2d', '--window 3d', '--window (--vary sets this input)'],
  ['ddl p.yaml', '--no-delimiter', '--no-delimiter (the output is the same without it)'],
  ['ddl p.yaml --library masstransit', '--upgrade', '--upgrade (the output is the same without it)'],
  ['diff a a', '--full', '--full (does not apply to two directories)'],
  ['explain backlog', '--preset telemetry', '--preset (does not apply to a search)'],
  ['explain window.not-covered', 'p.yaml', 'PROFILE (does not apply to a rule)'],
  ['plan p.yaml', '--force', '--force (needs a report to write)'],
  ['plan p.yaml --output markdown=-', '--json', '--format (--output names another format)'],
  ['check p.yaml --json', '--width 100', '--width (needs --format text)'],
  ['rules --json', '--color always', '--color (needs --format text)'],
  ['plan p.yaml', '--seed 3', '--seed (needs an input that is a range)'],
])('%s names %s as ignored, and prints the same without it', async (line, option, note) => {
  const [without, given] = [await run(line), await run(`${line} ${option}`)];
  expect(without.stderr).not.toContain('Ignored');
  expect(given).toEqual({ ...without, stderr: expect.stringContaining(`Ignored: ${note}.\n`) });
});

test.each([
  // One of the profiles uses it.
  'check p.yaml log.yaml --set rebalance-rate=3/day',
  'check p.yaml --cost aws --prices prices.yaml',
  // The plan has no inbox, but the metric has a value.
  'explain inbox.bytes log.yaml --design stored-offsets-only --row-size 90B',
  'ddl log.yaml --for mysql --no-delimiter',
  'check p.yaml --json --no-color',
  'check p.yaml --json --output report.txt --width 100 --force',
])('%s names nothing as ignored', async (line) => {
  const { code, stderr } = await run(line);
  expect(code, stderr).not.toBe(2);
  expect(stderr).not.toContain('Ignored');
});
