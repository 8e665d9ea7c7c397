import { join } from 'node:path';
import { DuckDBInstance } from '@duckdb/node-api';
import type { Columns } from '../../../src/tools/observe/columns.ts';
import { dialects } from '../../../src/tools/observe/dialects.ts';
import { summaryQuery } from '../../../src/tools/observe/query.ts';
import { type Summary, buildSummary, standardWindows } from '../../../src/tools/observe/summary.ts';
import { folderWith } from '../../cli/folder.ts';
import { csvOf, eventsOf } from './events.ts';
import { generateLog } from './generated-log.ts';

/** The log that every engine must summarize identically. */
export const log = generateLog({
  seed: 7,
  days: 5,
  rate: 0.005,
  retries: { share: 0.05, mean: 5 },
  rebalances: { perDay: 20, commitInterval: 300 },
  deadLetters: { perDay: 2, batch: 5 },
  dailyJobs: 3,
});

/** Times are epoch milliseconds. The last rows have no key, no time and a placeholder time. */
export const referenceCsv = `${csvOf(eventsOf(log), String)}-,1793491200000,0,0\nx,,0,0\ny,0,0,0\n`;
export const columns: Columns = {
  key: ['event_id'],
  time: ['received_at'],
  position: { partition: 'part', offset: 'position' },
};
export const options = { windows: standardWindows, sample: 1 };

export async function queryDuckDb(sql: string): Promise<readonly Record<string, unknown>[]> {
  const instance = await DuckDBInstance.create(':memory:');
  const connection = await instance.connect();
  try {
    return (await connection.runAndReadAll(sql)).getRowObjectsJS();
  } finally {
    connection.closeSync();
    instance.closeSync();
  }
}

export const writeReferenceCsv = (): string => join(folderWith({ 'events.csv': referenceCsv }), 'events.csv');

/** Runs the printed query on DuckDB, in a session time zone that must not affect the result. */
export async function summarizeReference({
  sample = 1,
  key = columns.key,
  time = 'make_timestamptz(ms * 1000)',
} = {}): Promise<Summary> {
  return buildSummary(
    await queryDuckDb(`SET TimeZone = 'America/New_York';
      CREATE TABLE events AS SELECT *, ${time} AS received_at FROM read_csv('${writeReferenceCsv()}') AS e(event_id, ms);
      ${summaryQuery('events', { ...columns, key }, { ...options, sample }, dialects.duckdb)}`),
  );
}
