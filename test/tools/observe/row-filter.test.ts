import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'csv-stringify/sync';
import { expect, test } from 'vitest';
import { dialects } from '../../../src/tools/observe/dialects.ts';
import { summaryQuery } from '../../../src/tools/observe/query.ts';
import { parseCondition } from '../../../src/tools/observe/row-filter.ts';
import { buildSummary } from '../../../src/tools/observe/summary.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { options, queryDuckDb } from './reference-log.ts';
import { events, expected, observeFile, runOnFile } from './small-log.ts';

const records = events.flatMap(({ id, ms }) => [
  { id, ts: ms, msg: 'received', log: { note: String.raw`it's\50%` } },
  { id, ts: ms + 8, msg: 'done', log: {} },
]);
const ndjson = records.map((record) => `${JSON.stringify(record)}\n`).join('');
const csv = stringify(records, { header: true });
const skipped = [{ reason: 'filtered', count: 33 }];

test('warns of two lines per delivery and does not save them as retries', async () => {
  const cwd = folderWith({ 'app.log': ndjson });
  const flags = ['--key', 'id', '--time', 'ts', '--write', 'service.yaml'];
  const { stdout, stderr } = await runInMemory(['observe', 'app.log', ...flags], { cwd });
  expect(stdout).toContain('Nearly every key');
  expect(stderr).toContain('--where');
  expect(readFileSync(join(cwd, 'service.yaml'), 'utf8')).not.toMatch(/retry/i);
});

test.each([
  ['msg=received', csv],
  ['msg!=done', ndjson],
  [String.raw`log.note~'s\50%'`, csv],
  [String.raw`log.note='it''s\50%'`, ndjson],
  ['msg=received --where msg=absent --where id!~x', ndjson],
])('--where %s keeps one line per delivery', async (where, content) => {
  expect(await observeFile(content, `--key id --time ts --where ${where}`)).toMatchObject({ ...expected, skipped });
});

test('the printed query applies the filter', async () => {
  const path = join(folderWith({ 'log.csv': csv }), 'log.csv');
  const columns = { key: ['id'], time: ['ts'], where: [parseCondition("msg = 'received'")] };
  const query = summaryQuery('log', columns, options, dialects.duckdb);
  const rows = await queryDuckDb(`CREATE TABLE log AS FROM '${path}'; ${query}`);
  expect(buildSummary(rows)).toMatchObject({ events: 33, skipped });
});

test.each([
  ["msg=x');SELECT(1);--", 'excluded by --where'],
  ['mgs=received', 'no column "mgs"'],
  ['upper(msg)=RECEIVED', 'no column "upper(msg)"'],
])('--where %s is read as a field name and a literal, not as SQL', async (where, message) => {
  expect(await runOnFile(ndjson, `--key id --time ts --where ${where}`)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(message),
  });
});

test.each(['msg', '=a', 'n>=1', 'a=~b', "a!='x' AND b='y'", 'a!=x or b=y', 'a=x\ny'])('rejects %j', (text) => {
  expect(() => parseCondition(text)).toThrow('not a single comparison');
});
