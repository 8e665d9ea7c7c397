// The columns of the health query. Each reads the catalog, one end of an index or a bounded range of it, and none is
// ever NULL: exporters turn NULL into NaN or drop the series, and neither fires an alert.
import { readOpenCalls } from '../consumer-outbox.ts';
import { type Dialect, selectProgress } from '../dialect.ts';
import type { PartitionedBy } from '../schedule.ts';
import type { Side } from '../schema.ts';
import { nameIndex } from '../table.ts';
import { type Expiry, findPartitioning, type GrowingTable } from './tables.ts';

export interface HealthColumn {
  readonly name: string;
  readonly sql: string;
}

const printNow = ({ health, now }: Dialect): string => health.epoch(now);

const printPast = ({ now }: Dialect, seconds: number): string => `${now} - INTERVAL '${seconds}' SECOND`;

/** The FROM clause for a read by time. Undefined if no index starts with the column, because the read would scan. */
function readByTime(sql: Dialect, { table, layout }: GrowingTable, column: string): string | undefined {
  const at = layout.indexes.findIndex(({ columns }) => columns[0]?.name === column);
  const index = layout.indexes[at];
  return index && `FROM ${sql.qualify(table)}${sql.health.forceIndex(nameIndex(table, index, at))}`;
}

export const selectCheckTime = (sql: Dialect, side: Side): HealthColumn => ({
  name: `${side}_checked_timestamp_seconds`,
  sql: printNow(sql),
});

/**
 * The seconds since the time up to which the slowest partition has been consumed (`consumed_until`). While any
 * partition lacks that time, the age counts from 1970.
 */
export const selectProgressAge = (sql: Dialect): HealthColumn => ({
  name: 'progress_age_seconds',
  sql: `${printNow(sql)} - coalesce(${sql.health.epoch(selectProgress(sql.qualify('consumer_position')))}, 0)`,
});

const mostDeadLetters = 1000;

/**
 * Counts dead letters up to a limit, so that the query stays cheap even if a faulty producer dead-letters every record.
 */
export const selectDeadLetters = ({ qualify }: Dialect): HealthColumn => ({
  name: 'dead_letters',
  sql: `(SELECT count(*) FROM (SELECT 1 FROM ${qualify('dead_record')} LIMIT ${mostDeadLetters}) counted)`,
});

/**
 * A condition that excludes the keys of dead letters. Cleanup retains them, so they would look like a stalled cleanup.
 */
function skipDeadLetters({ qualify }: Dialect, { table, layout }: GrowingTable): string {
  const matches = layout.primaryKey.map(({ name }) => `dead.${name} = ${table}.${name}`).join(' AND ');
  return `NOT EXISTS (SELECT 1 FROM ${qualify('dead_record')} dead WHERE ${matches})`;
}

function printOldest(sql: Dialect, table: GrowingTable, { timeColumn, cleanup, follows }: Expiry): string | undefined {
  if (cleanup.kind === 'partitions')
    return `SELECT min(starts) + ${cleanup.lengthSeconds} FROM ${sql.health.listPartitions(table.table, cleanup)}`;
  const from = readByTime(sql, table, timeColumn);
  const condition = follows === 'offsets' ? skipDeadLetters(sql, table) : `${timeColumn} IS NOT NULL`;
  return (
    from && `SELECT ${sql.health.epoch(timeColumn)} ${from}\n    WHERE ${condition}\n    ORDER BY ${timeColumn} LIMIT 1`
  );
}

/** The time of the next row to expire, or the end of the oldest partition. */
export function selectOldest(sql: Dialect, table: GrowingTable, expiry: Expiry): HealthColumn | undefined {
  const oldest = printOldest(sql, table, expiry);
  if (oldest === undefined) return undefined;
  return { name: `${table.table}_oldest_timestamp_seconds`, sql: `coalesce((${oldest}), ${printNow(sql)})` };
}

export const selectBytes = ({ health }: Dialect, name: string, tables: readonly GrowingTable[]): HealthColumn => ({
  name: `${name}_bytes`,
  sql: tables.map((table) => health.measureBytes(table.table, findPartitioning(table))).join('\n    + '),
});

/** The sampled time span, from 1 to 60 s, is chosen to contain about this many rows at the planned insert rate. */
const sampledRows = 10_000;
/** The sample ends this many seconds ago, because newer rows may not be committed yet. */
const commitSeconds = 30;

function sampleInserts(sql: Dialect, table: GrowingTable, plannedPerSecond: number): string | undefined {
  if (table.expiry === undefined) return undefined;
  const { timeColumn, windowSeconds } = table.expiry;
  const span = Math.max(1, Math.min(60, Math.floor(sampledRows / plannedPerSecond)));
  const from = windowSeconds < commitSeconds + span ? undefined : readByTime(sql, table, timeColumn);
  return (
    from &&
    `(SELECT count(*) / ${span} ${from}
    WHERE ${timeColumn} >= ${printPast(sql, commitSeconds + span)}
      AND ${timeColumn} < ${printPast(sql, commitSeconds)})`
  );
}

function printInserts(sql: Dialect, table: GrowingTable, plannedPerSecond: number): string | undefined {
  const { countInserts, listPartitions } = sql.health;
  if (countInserts === undefined) return sampleInserts(sql, table, plannedPerSecond);
  const by = findPartitioning(table);
  if (by === undefined) return countInserts(`'${sql.qualify(table.table)}'::regclass`);
  // A sum over all partitions would fall with each drop, which Prometheus takes for a restart of the counter.
  return `coalesce((SELECT ${countInserts('child')} / ${by.lengthSeconds}.0 FROM ${listPartitions(table.table, by)}
    WHERE starts + ${by.lengthSeconds} <= ${printNow(sql)} ORDER BY starts DESC LIMIT 1), 0)`;
}

/**
 * The inserts into the tables: a cumulative counter if the database keeps one and no table is partitioned, or else a
 * rate.
 */
export function selectInserts(
  sql: Dialect,
  name: string,
  tables: readonly GrowingTable[],
  plannedPerSecond: number,
): (HealthColumn & { readonly isCounter: boolean }) | undefined {
  const terms = tables.map((table) => printInserts(sql, table, plannedPerSecond));
  if (terms.includes(undefined)) return undefined;
  const isCounter = sql.health.countInserts !== undefined && !tables.some(findPartitioning);
  return { name: `${name}_inserts_${isCounter ? 'total' : 'per_second'}`, sql: terms.join('\n    + '), isCounter };
}

/**
 * Counts the partitions that exist for the next `by.ahead` periods. Later ones are excluded: an event with a wrong time
 * can create a partition far ahead, which would hide that the next one is missing.
 */
export const selectFuturePartitions = (sql: Dialect, { table }: GrowingTable, by: PartitionedBy): HealthColumn => ({
  name: `${table}_future_partitions`,
  sql: `(SELECT count(*) FROM ${sql.health.listPartitions(table, by)}
    WHERE starts - ${printNow(sql)} BETWEEN 1 AND ${by.ahead * by.lengthSeconds})`,
});

/** For how long the call that has been due the longest has not been taken by a worker. */
export const selectOverdueCall = (sql: Dialect, table: GrowingTable): HealthColumn => ({
  name: `${table.table}_overdue_seconds`,
  sql: `coalesce((SELECT ${printNow(sql)} - ${sql.health.epoch('due_at')}
    ${readOpenCalls(sql, table).replace('\n', ' ')} AND due_at <= ${sql.now}
    ORDER BY due_at LIMIT 1), 0)`,
});

export const selectParkedCalls = (sql: Dialect, table: GrowingTable): HealthColumn => ({
  name: 'parked_calls',
  sql: `(SELECT count(*) FROM (SELECT 1
    ${readOpenCalls(sql, table).replace('\n', ' ')} AND due_at IS NULL LIMIT ${mostDeadLetters}) counted)`,
});

export function selectOutboxAge(sql: Dialect, { table, context }: GrowingTable): HealthColumn {
  const marksRows = context.steps.includes('mark-event');
  return {
    name: `${table}_age_seconds`,
    sql: `coalesce((SELECT ${printNow(sql)} - ${sql.health.epoch('created_at')}
    FROM ${sql.qualify(table)}${sql.relay.indexHint(table, marksRows)}${marksRows ? ' WHERE published_at IS NULL' : ''}
    ORDER BY sequence_number LIMIT 1), 0)`,
  };
}

/**
 * Incomplete claims have no index of their own, so the query scans a bounded time range: the claims whose age exceeded
 * `ageSeconds` within this many seconds.
 */
const claimRangeSeconds = 120;

export function selectStuckClaims(sql: Dialect, table: GrowingTable, ageSeconds: number): HealthColumn | undefined {
  if (table.expiry === undefined || table.expiry.windowSeconds < ageSeconds + claimRangeSeconds) return undefined;
  const { timeColumn } = table.expiry;
  const from = readByTime(sql, table, timeColumn);
  if (from === undefined) return undefined;
  return {
    name: 'stuck_claims',
    sql: `(SELECT count(*) ${from} WHERE completed_at IS NULL
    AND ${timeColumn} BETWEEN ${printPast(sql, ageSeconds + claimRangeSeconds)} AND ${printPast(sql, ageSeconds)})`,
  };
}
