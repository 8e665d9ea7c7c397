import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runInMemory } from '../../cli/program.ts';

const folder = mkdtempSync(join(tmpdir(), 'dedup-planner-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

// A relative path would put the run's directory in the working directory of the process.
const store = `sqlite:${join(folder, 'app.db')}`;
const sqlite = ['measure', '--store', store, '--rows', '20k', '--order', 'ascending'];

test('prints the estimated and measured sizes', async () => {
  const { code, stdout, stderr } = await runInMemory(sqlite, { cwd: folder });
  expect(stderr).toBe('');
  expect(code).toBe(0);
  expect(
    stdout
      .replaceAll(/[-+]?\d+\.\d+%/g, 'N%')
      .replaceAll(/\d+\.\d+/g, 'N')
      .replaceAll(/ {2,}/g, ' '),
  ).toMatchInlineSnapshot(`
    "SQLite N.4: 20,000 rows, inbox table, key text 30, ascending
     Measured after the initial load, with no deletes.

     part estimated B/row measured B/row error page fill
     clustered row N N N% N%
     cleanup index N N N% N%
     all N N N%
    "
  `);
});

test('prints Markdown', async () => {
  const { stdout } = await runInMemory([...sqlite, '--format', 'markdown'], { cwd: folder });
  expect(stdout).toMatch(
    /^## SQLite [\d.]+: 20,000 rows, inbox table, key text 30, ascending\n\nMeasured after the initial load, with no deletes\.\n\n\| part \| /,
  );
});

test('loads the table that a profile describes, and writes the row size into the profile', async () => {
  const before = `# our ledger
workload:
  throughput: 2000 msg/s
source:
  kind: queue
inbox:
  window: 7 d
  rowSize: 120 B # a guess
  key:
    type: uuid # v7
    order: time-ordered
`;
  writeFileSync(join(folder, 'service.yaml'), before);
  const flags = ['measure', 'service.yaml', '--store', store, '--rows', '20k', '--churn', '1'];
  const { code, stderr } = await runInMemory([...flags, '--write', 'service.yaml'], { cwd: folder });
  expect(code).toBe(0);
  expect(stderr).toMatch(
    /^Updated row-size in service\.yaml to [\d.]+ B: planned [\d.]+ B × [\d.]+ \(measured ÷ estimated\)\.\n$/,
  );
  const after = readFileSync(join(folder, 'service.yaml'), 'utf8');
  const changed = after.split('\n').filter((line) => !before.split('\n').includes(line));
  expect(changed).toEqual([
    '  # a guess',
    expect.stringMatching(
      /^ {2}rowSize: \d+\.\d B # measured \d{4}-\d\d-\d\d on SQLite [\d.]+: 20,000 rows, inbox table, key uuid, time-ordered, after 1 window of churn; planned [\d.]+ B × [\d.]+ \(measured ÷ estimated\)$/,
    ),
  ]);
  const planned = await runInMemory(['plan', 'service.yaml', '--format', 'json'], { cwd: folder });
  expect(planned.code).toBe(0);
  expect(readdirSync(folder)).toEqual(['service.yaml']);
});

test.each([
  [['--rows', '10'], '--rows: "10" is out of range\n  expected from 1,000 rows to 50,000,000 rows\n'],
  [['--rows', 'many'], '--rows: "many" '],
  [['--churn', '-1'], '--churn: '],
  [['--vacuum', 'never'], '--vacuum: unknown value "never"\n  expected one of after-batch, autovacuum\n'],
  [['--key-type', 'float'], '--key-type: '],
  [
    ['--set', 'inbox.table.columns=[{name: done, type: boolean}]'],
    'the declared table has no column that identifies every row',
  ],
])('rejects %j with an explanation', async (flags, message) => {
  const { code, stdout, stderr } = await runInMemory(['measure', ...flags], { cwd: folder });
  expect([2, 3]).toContain(code);
  expect(stdout).toBe('');
  expect(stderr).toContain(message);
});

test('loads the partition column of a time-partitioned inbox, with unique keys in every stream', async () => {
  const flags =
    '--rows 5k --churn 1 --order ascending --streams 4 --set inbox.retention.kind=drop-partitions --set inbox.window=6h'.split(
      ' ',
    );
  const { stdout, stderr } = await runInMemory(['measure', ...flags], { cwd: folder });
  expect(stderr).toBe('');
  expect(stdout).toContain('time-partitioned inbox, key (timestamp, text 30)');
  expect(stdout).toContain('with no deletes');
});
