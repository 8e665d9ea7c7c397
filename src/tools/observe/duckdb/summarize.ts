// Aggregates an event log that was staged in Parquet files. Its columns are `k` (hash of the key), `t` (epoch
// milliseconds), `b` (key length in bytes) and `status` (a `recordStatus` code), with `p` (hash of the partition) and
// `o` (offset) if the log has them. `k` and `b` are NULL for keys outside the sample. In the `summary` table, `part` is
// the type of a row, and `slot` is the value that the type is grouped by, such as the minute.
import { dialects } from '../dialects.ts';
import { printCount } from '../notes.ts';
import {
  printClassifyCtes,
  printKeyOrderCtes,
  keyOrderSampleSize,
  keyRankQuery,
  type QueryOptions,
  listOptionRows,
  aggregateQuery,
} from '../query.ts';
import { type SummaryWithNotes, buildSummary, type SummaryRow } from '../summary.ts';
import { accountForRecords } from './accounting.ts';
import { recordStatus } from './record-status.ts';
import { listFiles, type Session } from './session.ts';
import { isSampled, type StagedGroup } from './stage.ts';

export interface SummaryOptions extends QueryOptions {
  /** Whether the log has partition and offset columns. */
  readonly hasPosition: boolean;
  readonly zone: string | undefined;
  /** The memory budget in bytes. */
  readonly memory: number;
  readonly fileCount: number;
  readonly onProgress: (fraction: number) => void;
}

/**
 * Produces the same summary as the SQL that `observe` prints for other query engines, but runs the window functions
 * only over keys that repeat. Every event is first counted as unique, and the counts of repeated keys are then
 * replaced.
 */
export async function summarize(
  session: Session,
  groups: readonly StagedGroup[],
  options: SummaryOptions,
): Promise<SummaryWithNotes> {
  await session.query(`CREATE VIEW staged AS FROM read_parquet(${listFiles(groups)}, hive_partitioning = false);
    CREATE TABLE tally AS SELECT status, t // 60000 AS minute, b, COUNT(*) AS n, MIN(t) AS first_time, MAX(t) AS last_time
      FROM staged GROUP BY ALL`);
  const statuses = await session.query('SELECT status, SUM(n) AS n FROM tally GROUP BY status');
  const counts = new Map(statuses.map((row) => [Number(row['status']), Number(row['n'])]));
  const { isEvent, skipped, notes } = accountForRecords(counts, groups, options.zone);
  await session.query(`CREATE VIEW events AS FROM staged WHERE ${isEvent} AND k IS NOT NULL;
    CREATE VIEW sampled AS FROM tally WHERE ${isEvent} AND b IS NOT NULL;
    CREATE TABLE summary (part VARCHAR, slot BIGINT, gap BIGINT, age BIGINT, kind VARCHAR, events BIGINT, messages BIGINT);
    INSERT INTO summary (part, slot, age, events)
      SELECT 'log', MIN(first_time), MAX(last_time) - MIN(first_time), COALESCE(SUM(n), 0) FROM sampled;
    ${countAsUnique('sampled')}`);
  if (options.sample > 1) {
    await session.query(
      `INSERT INTO summary (part, slot, events) SELECT 'traffic', minute, n FROM tally WHERE ${isEvent}`,
    );
  }
  if (options.hasPosition) {
    await session.query(`INSERT INTO summary (part, events) SELECT 'no-offset', COUNT(*) FROM events WHERE o IS NULL`);
  }
  await countRepeatedKeys(session, options);
  await rankEarliestKeys(session, groups, isEvent, options.sample);
  const rows: readonly SummaryRow[] = await session.query(
    'SELECT part, slot, gap, age, kind, SUM(events) AS events, SUM(messages) AS messages FROM summary GROUP BY ALL',
  );
  const summary = buildSummary([
    ...rows,
    ...skipped,
    ...listOptionRows(options, options.hasPosition).map(([part, slot]) => ({ part, slot })),
  ]);
  const unreadable = counts.has(recordStatus.noTime) ? await describeUnreadableTime(session) : [];
  return { summary, notes: [...notes, ...unreadable, ...(await describeClockJumps(session, options.fileCount))] };
}

async function describeUnreadableTime(session: Session): Promise<readonly string[]> {
  const rows = await session.query('SELECT unreadable_time FROM staged WHERE unreadable_time IS NOT NULL LIMIT 1');
  return rows.map((row) => `The first unreadable timestamp is "${String(row['unreadable_time'])}".`);
}

/** @param counts a relation with the columns `minute`, `b` and `n` */
const countAsUnique = (counts: string): string => `INSERT INTO summary (part, slot, events, messages)
  SELECT 'minute', minute, SUM(n), SUM(n) FROM ${counts} GROUP BY minute
  UNION ALL SELECT 'key', b, SUM(n), NULL FROM ${counts} GROUP BY b
  UNION ALL SELECT 'copies', 1, COALESCE(SUM(n), 0), NULL FROM ${counts}`;

/** The memory budget per row of the window query. It determines the size of a hash partition. */
const bytesPerWindowRow = 2000;

async function countRepeatedKeys(
  session: Session,
  { hasPosition, windows, memory, onProgress }: SummaryOptions,
): Promise<void> {
  // Nearly all keys are distinct, so sorting needs less memory and time than GROUP BY.
  await session.query(
    `CREATE TABLE repeated_keys AS
     SELECT k FROM (SELECT k, lag(k) OVER () AS previous FROM (SELECT k FROM events ORDER BY k)) WHERE k = previous`,
    (fraction) => onProgress(0.7 * fraction),
  );
  // Sorted by hash, so that each partition below reads only its own row groups.
  const [created] = await session.query(
    'CREATE TABLE repeated AS FROM events SEMI JOIN repeated_keys USING (k) ORDER BY k',
  );
  await session.query(
    `DROP TABLE repeated_keys; ${countAsUnique('(SELECT t // 60000 AS minute, b, -1 AS n FROM repeated)')}`,
  );
  const partitions = Math.ceil((Number(created?.['Count']) * bytesPerWindowRow) / memory);
  const startOf = (partition: number): bigint => (BigInt(partition) << 64n) / BigInt(partitions);
  for (let partition = 0; partition < partitions; partition++) {
    const events = `(FROM repeated WHERE k BETWEEN ${startOf(partition)}::UBIGINT AND ${startOf(partition + 1) - 1n}::UBIGINT)`;
    await session.query(
      `INSERT INTO summary FROM (WITH ${printClassifyCtes(events, hasPosition, windows, dialects.duckdb)} ${aggregateQuery}) WHERE part <> 'log'`,
    );
    onProgress(0.7 + (0.3 * (partition + 1)) / partitions);
  }
}

/**
 * Adds the rows that show whether keys ascend with time. That needs the keys as text, not hashed, so this reads the
 * original files again, but only as far as the earliest minutes that fill the sample.
 */
async function rankEarliestKeys(
  session: Session,
  groups: readonly StagedGroup[],
  isEvent: string,
  sample: number,
): Promise<void> {
  const [cutoff] = await session.query(`SELECT minute, SUM(SUM(n)) OVER (ORDER BY minute) AS total FROM sampled
    GROUP BY minute QUALIFY total - SUM(n) < ${keyOrderSampleSize} ORDER BY minute DESC LIMIT 1`);
  if (cutoff === undefined) return;
  const isEarly = `t < ${(Number(cutoff['minute']) + 1) * 60_000} AND ${isEvent}`;
  await session.query('CREATE TABLE early_events (k VARCHAR, t BIGINT)');
  for (const { path, relation } of groups) {
    const [needed] = await session.query(
      `SELECT COALESCE(MAX(file_row_number) + 1, 0) AS n FROM read_parquet(${listFiles([{ path }])}) WHERE ${isEarly}`,
    );
    await session.query(`INSERT INTO early_events SELECT k, t FROM (SELECT k, t, status FROM ${relation} LIMIT ${Number(needed?.['n'])})
      WHERE ${isEarly} AND ${isSampled('k', sample)}`);
  }
  await session.query(`INSERT INTO summary WITH ${printKeyOrderCtes('early_events', dialects.duckdb)} ${keyRankQuery}`);
}

/** With more than one backward jump per this many events, the files are simply not sorted by time. */
const minEventsPerJump = 1000;

async function describeClockJumps(session: Session, fileCount: number): Promise<readonly string[]> {
  const [found] = await session.query(`SELECT COUNT(t) AS events, COUNT(*) FILTER (t < previous - 60000) AS jumps
    FROM (SELECT t, lag(t) OVER () AS previous FROM staged)`);
  const jumps = Number(found?.['jumps']);
  // Each file may start before the previous one ended.
  if (jumps < fileCount || jumps > Number(found?.['events']) / minEventsPerJump + 1) return [];
  return [
    `Timestamps jump back by more than a minute in ${printCount(jumps, 'place')}. If a clock was reset, delays across the jump are wrong by that amount.`,
  ];
}
