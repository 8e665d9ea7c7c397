import { afterAll, beforeAll, expect, test } from 'vitest';
import { dialects } from '../../../src/tools/observe/dialects.ts';
import { estimateDuplicates } from '../../../src/tools/observe/estimate.ts';
import { summaryQuery } from '../../../src/tools/observe/query.ts';
import { buildSummary } from '../../../src/tools/observe/summary.ts';
import { type Outcome, runInMemory } from '../../cli/program.ts';
import { createDecoys, type Decoys } from '../connections/decoys.ts';
import { markedColumns, markedRows, markedSummary } from './missing-values.ts';
import { options, referenceCsv, summarizeReference } from './reference-log.ts';
import { expectReference, printQuery, queryCases } from './warehouse-queries.ts';

/** Every relation name that the query defines. */
const queryNames = [...printQuery(queryCases[0], dialects.postgres).matchAll(/(\w+) AS \(/g)].map(
  ([, name = '']) => name,
);
let database: Decoys;

beforeAll(async () => {
  database = await createDecoys(
    'pgbouncer',
    {
      log: 'event_id text, ms bigint, part int, position bigint',
      ...Object.fromEntries(queryNames.map((name) => [name, 'k text, t bigint'])),
    },
    [
      ...queryNames.map((name) => `INSERT INTO ${name} VALUES ('decoy', 1793491200)`),
      `CREATE VIEW events AS SELECT *, zoned AT TIME ZONE 'UTC' AS naive, ms / 1000.0 AS seconds,
         (zoned AT TIME ZONE 'Asia/Tokyo')::date AS day, (zoned AT TIME ZONE 'Asia/Tokyo')::time AS clock,
         jsonb_build_object('id', event_id) AS payload
       FROM (SELECT *, to_timestamp(ms / 1000.0) AS zoned FROM log) AS timed`,
      `CREATE FUNCTION write_row() RETURNS text LANGUAGE sql AS $$ INSERT INTO kinds VALUES ('new', 1) RETURNING k $$`,
      'CREATE VIEW writing AS SELECT write_row() AS k, now() AS t',
      `CREATE VIEW slow AS SELECT 'a' AS k, now() AS t FROM pg_sleep(30)`,
      `SET TimeZone = 'America/New_York'`,
    ],
  );
  await database.query(
    `INSERT INTO log SELECT cell[1], cell[2]::bigint, cell[3]::int, cell[4]::bigint FROM unnest($1::text[]) AS line, string_to_array(line, ',', '') AS cell`,
    [referenceCsv.trim().split('\n').slice(1)],
  );
});
afterAll(() => database.remove());

/** Runs through PgBouncer in transaction mode, and checks that data, objects and pooled sessions are unchanged. */
async function observe(flags: string): Promise<Outcome> {
  const before = await database.snapshot();
  const outcome = await runInMemory(['observe', database.url, ...flags.split(' '), '--format', 'json']);
  expect(await database.snapshot()).toEqual(before);
  return outcome;
}

test.each(queryCases)('the printed query returns the reference summary for $time', async (query) => {
  await expectReference(buildSummary((await database.query(printQuery(query, dialects.postgres))).rows), query);
});

test('the printed query skips markers of missing values', async () => {
  await database.query(
    `CREATE TABLE marked AS SELECT r->>0 AS id, r->>1 AS ts, r->>2 AS day, r->>3 AS clock, r->>4 AS p, r->>5 AS o
     FROM json_array_elements($1) AS r`,
    [JSON.stringify(markedRows)],
  );
  for (const columns of markedColumns) {
    const { rows } = await database.query(summaryQuery('marked', columns, options, dialects.postgres));
    expect(buildSummary(rows)).toMatchObject(markedSummary);
  }
});

test.each([
  '--key event_id --time zoned',
  '--key event_id --time naive',
  '--key payload.id --time seconds',
  '--key event_id --time day,clock --zone Asia/Tokyo',
])('reads a table with %s', async (flags) => {
  const { stdout, stderr } = await observe(`--table public.events ${flags} --partition part --offset position`);
  expect(stderr).toBe('');
  const {
    notes: _notes,
    version: _version,
    ...reference
  } = estimateDuplicates(await summarizeReference(), { version: '' });
  expect(JSON.parse(stdout)).toMatchObject(reference);
});

test('sets scheduled keys aside, and counts them with --count-repeats', async () => {
  // One key a day for 31 days, of which the first six recur after 5 d and 10 d.
  await database.query(`CREATE TABLE recurring AS SELECT 'k' || i AS k, 1761955200 + 86400 * (i + delay) AS t
    FROM generate_series(0, 30) AS i, unnest(ARRAY[0, 5, 10]) AS delay WHERE delay = 0 OR i < 6`);
  const flags = '--table recurring --key k --time t --window 7d --fail-on failure';
  const usual = await observe(flags);
  expect(usual.code).toBe(1);
  expect(JSON.parse(usual.stdout)).toMatchObject({ setAside: [{ reason: 'scheduled', count: 12 }] });
  expect(JSON.parse((await observe(`${flags} --count-repeats`)).stdout)).toMatchObject({
    setAside: [],
    findings: [{ rule: 'missed-duplicates', message: expect.stringMatching(/^6 duplicates/) }],
  });
});

test('filters rows by a literal text', async () => {
  const text = String.raw`a\');SELECT(1);--`;
  await database.query(`CREATE TABLE lines AS SELECT 'a' AS k, 1793520000 AS t, unnest($1::text[]) AS msg`, [
    [text, 'done', null],
  ]);
  const { stdout } = await observe(`--table lines --key k --time t --where msg=${text}`);
  expect(JSON.parse(stdout)).toMatchObject({ events: 1, skipped: [{ reason: 'filtered', count: 2 }] });
});

test.each(['dp_events', 'kinds'])('reads a table named %s, like a part of the query', async (table) => {
  expect(JSON.parse((await observe(`--table ${table} --key k --time t`)).stdout)).toMatchObject({ events: 1 });
});

test.each([
  ['--table log', 2, 'one of event_id, ms, part, position'],
  ['--table log --key event_idd --time ms', 2, '--key event_id?'],
  ['--table missing --key k --time t', 2, 'does not exist'],
  ['--table writing --key k --time t', 3, 'read-only'],
  ['--table slow --key k --time t --timeout 2s', 3, '--timeout'],
])('fails without side effects for %s', async (flags, code, message) => {
  expect(await observe(flags)).toMatchObject({ code, stderr: expect.stringContaining(message) });
});

test.each([
  ['timestamptz', ['2026-11-01 08:00Z', 'infinity', '-infinity']],
  ['timestamp', ['2026-11-01 08:00', 'infinity']],
  ['float8', ['1793520000', 'Infinity', '-Infinity', 'NaN', '1e300']],
  ['numeric', ['1793520000', 'NaN', '1e300']],
  ['bigint', ['1793520000', '-9223372036854775808']],
  ['integer', ['1793520000', '0']],
])('skips %s values that are not times', async (type, values) => {
  await database.query(`CREATE TABLE of_${type} AS SELECT 'a' AS k, unnest($1::text[])::${type} AS t`, [values]);
  const { stdout } = await observe(`--table of_${type} --key k --time t`);
  expect(JSON.parse(stdout)).toMatchObject({ events: 1, from: '2026-11-01T08:00:00.000Z' });
});
