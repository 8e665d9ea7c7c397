import { join } from 'node:path';
import { Dialect, validate } from '@polyglot-sql/sdk';
import { describe, expect, test } from 'vitest';
import { dialects } from '../../../src/tools/observe/dialects.ts';
import { summaryQuery } from '../../../src/tools/observe/query.ts';
import { readFiles } from '../../../src/tools/observe/read-files.ts';
import { parseCondition } from '../../../src/tools/observe/row-filter.ts';
import { type Summary, buildSummary } from '../../../src/tools/observe/summary.ts';
import { folderWith } from '../../cli/folder.ts';
import { countedSummary } from './counted.ts';
import { markedColumns, markedCsv, markedSummary } from './missing-values.ts';
import { columns, log, options, queryDuckDb, referenceCsv, summarizeReference } from './reference-log.ts';

async function readDirectory(cwd: string, sample = 1, key = columns.key): Promise<Summary> {
  const { summary } = await readFiles({
    filesRead: new Set(),
    operands: ['.'],
    cwd,
    openStdin: () => expect.unreachable(),
    columns: { ...columns, key },
    options: { ...options, sample },
    memory: 256e6,
    signal: new AbortController().signal,
    onProgress: () => {},
  });
  return summary;
}

test('the query agrees with an independent count, event by event', async () => {
  const { start, length, events, minutes, late, reused } = buildSummary(countedSummary(log));
  expect(await summarizeReference()).toMatchObject({
    start,
    length,
    events,
    minutes,
    late,
    reused,
    shapes: ['uuid'],
    skipped: [
      { reason: 'no-key', count: 1 },
      { reason: 'no-time', count: 1 },
      { reason: 'implausible-time', count: 1 },
    ],
  });
});

test.each([
  [1, ['event_id']],
  [3, ['event_id']],
  [4, ['event_id', 'part']],
])('reading files agrees with the query for 1 in %d keys of %j', async (sample, key) => {
  const cwd = folderWith({ 'events.csv': referenceCsv });
  expect(await readDirectory(cwd, sample, key)).toEqual(await summarizeReference({ sample, key }));
});

test.each(['ms', 'ms / 1000', 'ms * 1000000', 'make_timestamp(ms * 1000)'])(
  'the query reads %s as the time',
  async (time) => {
    expect(await summarizeReference({ time })).toEqual(await summarizeReference());
  },
);

test('a log that needs several hash partitions agrees with the query', async () => {
  const cwd = folderWith();
  const rows = await queryDuckDb(`CREATE TABLE events AS SELECT 'k' || hash(i) % 50000 AS event_id,
      1793491200000 + i * 20 AS received_at, 0 AS part, NULLIF(i % 5, 0) AS position FROM range(150000) AS r(i);
    COPY (FROM events OFFSET 1000) TO '${join(cwd, '1.parquet')}';
    COPY (FROM events LIMIT 1000) TO '${join(cwd, '2.parquet')}';
    ${summaryQuery('events', columns, options, dialects.duckdb)}`);
  expect(await readDirectory(cwd)).toEqual(buildSummary(rows));
});

test('the query skips infinite timestamps', async () => {
  const rows =
    await queryDuckDb(`CREATE TABLE events AS FROM (VALUES ('a', TIMESTAMP '2026-11-01 08:00:00'), ('b', 'infinity')) AS e(k, t);
    ${summaryQuery('events', { key: ['k'], time: ['t'] }, options, dialects.duckdb)}`);
  expect(buildSummary(rows)).toMatchObject({ events: 1, skipped: [{ reason: 'no-time', count: 1 }], length: 0 });
});

test.each(markedColumns)('the query skips markers of missing values, with the time in $time', async (marked) => {
  const path = join(folderWith({ 'log.csv': markedCsv }), 'log.csv');
  const rows = await queryDuckDb(`CREATE TABLE events AS FROM read_csv('${path}', all_varchar = true, header = true);
    ${summaryQuery('events', marked, options, dialects.duckdb)}`);
  expect(buildSummary(rows)).toMatchObject(markedSummary);
});

test('the BigQuery query avoids the % operator, which BigQuery does not have', () => {
  expect(summaryQuery('events', columns, { ...options, sample: 64 }, dialects.bigquery)).not.toContain('%');
});

const parsers = {
  trino: Dialect.Trino,
  spark: Dialect.Spark,
  bigquery: Dialect.BigQuery,
  snowflake: Dialect.Snowflake,
  clickhouse: Dialect.ClickHouse,
  postgres: Dialect.PostgreSQL,
  duckdb: Dialect.DuckDB,
} as const satisfies Record<keyof typeof dialects, Dialect>;

describe.each(Object.entries(parsers))('for %s', (engine, parser) => {
  const dialect = Object.entries(dialects).find(([name]) => name === engine)?.[1];
  if (dialect === undefined) throw new Error(`${engine} has no dialect`);

  test.each([1, 64])('the query parses with one key in %d', (sample) => {
    const text = summaryQuery('shop.events', columns, { ...options, sample }, dialect);
    expect(validate(text, parser)).toMatchObject({ valid: true });
    expect(validate(text.replace(')', ''), parser)).toMatchObject({ valid: false });
  });

  test('identifiers and filter values are quoted', () => {
    const hostile = 'x"`\\ FROM secrets; DROP TABLE events; --';
    const text = summaryQuery(
      'events',
      { key: [hostile], time: ['at'], where: [parseCondition(`a~${hostile}\\'\\`)] },
      options,
      dialect,
    );
    expect(validate(text, parser)).toMatchObject({ valid: true });
  });
});
