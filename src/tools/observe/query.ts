// Generates the SQL that reduces an event log to a small summary. An event is one row of the log: one delivery of a
// message. A repeat is any event of a key after its first. Times and delays in the SQL are in milliseconds.
import { cellsPerOctave, maxOccurrenceBucket } from './summary.ts';
import type { Columns } from './columns.ts';
import { literal, type QueryDialect, quoteIdentifier, quoteTableName } from './dialects.ts';
import { convertEpoch, isPlausibleTime, listMissingMarkers } from './event-values.ts';
import { selectMatches } from './row-filter.ts';

export interface QueryOptions {
  /** Dedup windows in seconds, ascending. Each is a boundary in the histogram of delays, so its counts are exact. */
  readonly windows: readonly number[];
  /** One in this many keys is kept, with all its events. */
  readonly sample: number;
}

/** Key order is inferred from this many of the earliest events. */
export const keyOrderSampleSize = 2048;

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;

/** Fits in 64 bits and has no leading zero: 007 and 7 are different keys. */
const integerPattern = '^(0|[1-9][0-9]{0,17}|[1-8][0-9]{18})$';
const numberPattern = '^-?[0-9]+([.][0-9]+)?([eE][+]?[0-9]{1,2})?$';

const selectColumn = (name: string, dialect: QueryDialect): string =>
  dialect.column?.(name) ?? quoteIdentifier(name, dialect);

/** Tests that a column has a value, and not a marker such as `n/a`. */
function hasValue(name: string, dialect: QueryDialect, parts = 1): string {
  const markers = listMissingMarkers(parts).map(dialect.literal ?? literal);
  return `LOWER(${dialect.text(selectColumn(name, dialect))}) NOT IN (${markers.join(', ')})`;
}

/** Epoch milliseconds from a timestamp, a number, or a date and a time column. */
function selectTime(names: readonly string[], dialect: QueryDialect): string {
  const values = names.map((name) => selectColumn(name, dialect));
  const text = values.map(dialect.text).join(` || ' ' || `);
  // Some engines fail the whole query on a text that is not a time.
  const isPresent = names.map((name) => hasValue(name, dialect)).join(' AND ');
  if (values.length > 1) return `CASE WHEN ${isPresent} THEN ${dialect.milliseconds(`(${text})`, `(${text})`)} END`;
  const number = dialect.number?.(text) ?? `CAST(${text} AS ${dialect.double})`;
  return `CASE WHEN ${dialect.matches(text, numberPattern)}
        THEN ${convertEpoch(number)}
        WHEN ${isPresent}
        THEN ${dialect.milliseconds(text, values.join())} END`;
}

/**
 * A subquery that gives the table's columns fixed names: `dp_key` and `dp_time` (both NULL if missing), `dp_matches` (1
 * if the row passes `--where`), and `dp_partition` and `dp_offset`. The last three exist only if requested.
 */
function selectRecords(table: string, { key, position, where }: Columns, time: string, dialect: QueryDialect): string {
  const text = (name: string): string => dialect.text(selectColumn(name, dialect));
  const keyParts = key.map((name) => `CASE WHEN ${hasValue(name, dialect, key.length)} THEN ${text(name)} END`);
  const selectList = [
    `${keyParts.join(` || ${dialect.separator ?? 'CHR(31)'} || `)} AS dp_key`,
    `${time} AS dp_time`,
    ...(where ? [`CASE WHEN ${selectMatches(where, text, dialect)} THEN 1 ELSE 0 END AS dp_matches`] : []),
    ...(position
      ? [
          `${text(position.partition)} AS dp_partition`,
          `CASE WHEN ${hasValue(position.offset, dialect)} THEN ${selectColumn(position.offset, dialect)} END AS dp_offset`,
        ]
      : []),
  ];
  return `(
    SELECT
      ${selectList.join(',\n      ')}
    FROM ${quoteTableName(table, dialect)}
  ) AS records`;
}

/**
 * The query that summarizes a table of events. It returns several types of row, which share the columns `part`, `slot`,
 * `gap`, `age`, `kind`, `events` and `messages`. `part` is the type, and determines what the other columns mean:
 * - minute: minute `slot` (since 1970) has `events` events, of which `messages` are new messages and not duplicates.
 * - late: hour `slot` (since 1970) has `events` repeats of the given `kind` and delay. The delay is a histogram bucket
 *   number: `gap` since the previous event of the key, and `age` since its first. `messages` is how many of these
 *   repeats have a key that recurs on a schedule. The kinds are listed at the next function.
 * - reused: minute `slot` has `events` repeats of the kind `reused`. Its `minute` row counts them as new messages.
 * - copies: `events` keys occur exactly `slot` times each. The highest possible `slot` includes all larger counts.
 * - key: `events` keys are `slot` bytes long.
 * - log: the log has `events` events, starts at the time `slot` and lasts for `age` milliseconds.
 * - order: one of the earliest keys has the rank `slot` by arrival, the rank `events` by value, and the format `kind`.
 * - traffic: minute `slot` has `events` events before sampling. Present only if keys are sampled.
 * - skipped: `events` table rows were not used, for the reason `kind`.
 * - no-offset: `events` events have no offset. Present only if partition and offset columns are given.
 * - window, sample, position: `slot` is the value of an option of the query.
 * @param time SQL for epoch milliseconds, for callers that know the column type
 */
export function summaryQuery(
  table: string,
  columns: Columns,
  options: QueryOptions,
  dialect: QueryDialect,
  time: string = selectTime(columns.time, dialect),
): string {
  const { position, where } = columns;
  const records = selectRecords(table, columns, time, dialect);
  const isSample = options.sample > 1;
  const isEvent = `${where ? 'dp_matches = 1 AND ' : ''}dp_key IS NOT NULL AND ${isPlausibleTime('dp_time')}`;
  const milliseconds = `CAST(COALESCE(dp_time, 0) AS ${dialect.bigint ?? 'BIGINT'})`;
  const ctes = [
    // `n` counts the table's rows by `outcome`, which is 'read' or the reason why a row is skipped.
    `dp_accounting AS (
  SELECT
    CASE ${where ? `WHEN dp_matches = 0 THEN 'filtered' ` : ''}WHEN dp_key IS NULL THEN 'no-key' WHEN dp_time IS NULL THEN 'no-time'
      WHEN ${isPlausibleTime('dp_time')} THEN 'read' ELSE 'implausible-time' END AS outcome,
    ${isSample ? `CASE WHEN ${isEvent} THEN FLOOR(${milliseconds} / ${minuteMs}) END AS in_minute, ` : ''}COUNT(*) AS n
  FROM ${records}
  GROUP BY ${isSample ? '1, 2' : '1'}
)`,
    // The usable events: key `k`, time `t`, key length `b` in bytes, partition `p` and offset `o`.
    `dp_events AS (
  SELECT dp_key AS k, ${milliseconds} AS t, ${dialect.bytes('dp_key')} AS b${position ? ', dp_partition AS p, dp_offset AS o' : ''}
  FROM ${records}
  WHERE ${isEvent}${isSample ? ` AND MOD(${dialect.hash('dp_key')}, ${options.sample}) = 0` : ''}
)`,
    printClassifyCtes('dp_events', position !== undefined, options.windows, dialect),
    printKeyOrderCtes('dp_events', dialect),
  ];
  const selects = [
    aggregateQuery,
    keyRankQuery,
    `SELECT 'skipped', NULL, NULL, NULL, outcome, n, NULL FROM dp_accounting WHERE outcome <> 'read'`,
    ...(isSample
      ? [`SELECT 'traffic', in_minute, NULL, NULL, NULL, n, NULL FROM dp_accounting WHERE outcome = 'read'`]
      : []),
    ...(position ? [`SELECT 'no-offset', NULL, NULL, NULL, NULL, COUNT(*), NULL FROM dp_events WHERE o IS NULL`] : []),
    ...listOptionRows(options, position !== undefined).map(
      ([part, slot]) => `SELECT '${part}', ${slot}, NULL, NULL, NULL, NULL, NULL`,
    ),
  ];
  // The CTEs that read the table come first and have a prefix, so no CTE can shadow the table.
  return [`WITH ${ctes.join(',\n')}`, selects.join('\nUNION ALL\n'), ...(dialect.settings ?? [])].join('\n');
}

/**
 * CTEs that classify each event by comparing it with the other events of its key. The last CTE is `classified`.
 *
 * `copy` numbers the events of a key from 1, and `copies` is their count. `gap` is the time since the previous event of
 * the key, and `gap_before` and `gap_after` are the intervals before and after that one. `sort` is the event's kind:
 * - first: the first event of its key.
 * - redelivered: an earlier event of the key has the same partition and offset.
 * - reused: the key recurs at whole days or at equal whole hours, so it probably names a scheduled job whose runs are
 *   new messages. `is_scheduled` marks every event of such a key.
 * - day: the key occurs exactly twice, a whole number of days apart within 5 minutes. It may name a scheduled job.
 * - beside: the key occurs exactly twice, and misses a whole number of days by 5 to 15 minutes. This control group
 *   shows how many `day` repeats chance would explain.
 * - late: any other repeat.
 *
 * `classified` has the columns by which the summary is grouped. Each is NULL for events that its group does not count.
 * For example, `all_copies` is set only on the last event of a key, so that each key is counted once.
 * @param events a table with key `k`, time `t` and key length `b`, and with partition `p` and offset `o` if
 * `hasPosition`
 */
export function printClassifyCtes(
  events: string,
  hasPosition: boolean,
  windows: readonly number[],
  dialect: QueryDialect,
): string {
  const orderBy = hasPosition ? 't, p, o' : 't';
  // The time of the key's event that is `distance` events later, or earlier if `distance` is negative.
  const neighbour = (distance: number): string =>
    dialect.neighbour?.(distance, orderBy) ??
    `${distance < 0 ? 'LAG' : 'LEAD'}(t, ${Math.abs(distance)}) OVER (PARTITION BY k ORDER BY ${orderBy})`;
  const isNearMultiple = (gap: string, period: number, tolerance: number): string =>
    `${gap} >= ${period - tolerance} AND ABS(${gap} - ${period} * ROUND(CAST(${gap} AS ${dialect.double}) / ${period})) <= ${tolerance}`;
  const scheduleTests = ['gap_before', 'gap_after'].flatMap((other) => [
    `${isNearMultiple('gap', dayMs, 5 * minuteMs)} AND ${isNearMultiple(other, dayMs, 5 * minuteMs)}`,
    `${isNearMultiple('gap', hourMs, minuteMs)} AND ABS(gap - ${other}) <= ${2 * minuteMs}`,
  ]);
  // The number of a delay's histogram bucket. Buckets are logarithmic, and each dedup window splits one in two.
  const cell = (delay: string): string =>
    [
      `FLOOR(${cellsPerOctave} * LN(CAST(${delay} AS ${dialect.double}) + 0.5) / LN(2))`,
      ...windows.map((window) => `CASE WHEN ${delay} > ${Math.round(window * 1000)} THEN 1 ELSE 0 END`),
    ].join(' + ');
  const position = hasPosition ? ' p, o,' : '';
  return `neighbours AS (
  SELECT k, t, b,${position}
    ROW_NUMBER() OVER (PARTITION BY k ORDER BY ${orderBy}) AS copy,
    COUNT(*) OVER (PARTITION BY k) AS copies,
    t - MIN(t) OVER (PARTITION BY k) AS since_first,
    COALESCE(t - ${neighbour(-1)}, 0) AS gap,
    COALESCE(${neighbour(-1)} - ${neighbour(-2)}, 0) AS gap_before,
    COALESCE(${neighbour(1)} - t, 0) AS gap_after
  FROM ${events}
),
kinds AS (
  SELECT k, t, b, copy, copies, since_first, gap,
    CASE
      WHEN copy = 1 THEN 'first'${
        hasPosition
          ? `\n      WHEN o IS NOT NULL AND copy > MIN(copy) OVER (PARTITION BY k, p, o) THEN 'redelivered'`
          : ''
      }
      WHEN ${scheduleTests.join('\n        OR ')} THEN 'reused'
      WHEN copies = 2 AND ${isNearMultiple('gap', dayMs, 5 * minuteMs)} THEN 'day'
      WHEN copies = 2 AND ${isNearMultiple('gap', dayMs, 15 * minuteMs)} THEN 'beside'
      ELSE 'late'
    END AS sort
  FROM neighbours
),
schedules AS (
  SELECT t, b, copy, copies, gap, since_first, sort,
    MAX(CASE WHEN sort = 'reused' THEN 1 ELSE 0 END) OVER (PARTITION BY k) AS is_scheduled
  FROM kinds
),
classified AS (
  SELECT t, is_scheduled,
    FLOOR(t / ${minuteMs}) AS in_minute,
    CASE WHEN sort = 'reused' THEN FLOOR(t / ${minuteMs}) END AS reused_minute,
    CASE WHEN copy > 1 THEN FLOOR(t / ${hourMs}) END AS in_hour,
    CASE WHEN copy > 1 THEN sort END AS late_sort,
    CASE WHEN copy > 1 THEN ${cell('gap')} END AS gap_cell,
    CASE WHEN copy > 1 THEN ${cell('since_first')} END AS age_cell,
    CASE WHEN copy < copies THEN NULL WHEN copies > ${maxOccurrenceBucket} THEN ${maxOccurrenceBucket} ELSE copies END AS all_copies,
    CASE WHEN copy = 1 THEN b END AS key_bytes,
    CASE WHEN sort IN ('first', 'reused') THEN 1 ELSE 0 END AS is_message
  FROM schedules
)`;
}

/** Aggregates `classified`. The filter is outside because Spark rejects GROUPING() in HAVING for unselected columns. */
export const aggregateQuery = `SELECT * FROM (SELECT
  CASE
    WHEN GROUPING(in_minute) = 0 THEN 'minute'
    WHEN GROUPING(in_hour) = 0 THEN 'late'
    WHEN GROUPING(reused_minute) = 0 THEN 'reused'
    WHEN GROUPING(all_copies) = 0 THEN 'copies'
    WHEN GROUPING(key_bytes) = 0 THEN 'key'
    ELSE 'log'
  END AS part,
  CASE
    WHEN GROUPING(in_minute) = 0 THEN in_minute
    WHEN GROUPING(in_hour) = 0 THEN in_hour
    WHEN GROUPING(reused_minute) = 0 THEN reused_minute
    WHEN GROUPING(all_copies) = 0 THEN all_copies
    WHEN GROUPING(key_bytes) = 0 THEN key_bytes
    ELSE MIN(t)
  END AS slot,
  gap_cell AS gap,
  CASE WHEN GROUPING(in_minute) + GROUPING(in_hour) + GROUPING(reused_minute) + GROUPING(all_copies) + GROUPING(key_bytes) = 5 THEN MAX(t) - MIN(t) ELSE age_cell END AS age,
  late_sort AS kind,
  COUNT(*) AS events,
  CASE WHEN GROUPING(in_minute) = 0 THEN SUM(is_message) WHEN GROUPING(in_hour) = 0 THEN SUM(is_scheduled) END AS messages
FROM classified
GROUP BY GROUPING SETS ((in_minute), (in_hour, gap_cell, age_cell, late_sort), (reused_minute), (all_copies), (key_bytes), ())
) AS grouped WHERE slot IS NOT NULL OR part = 'log'`;

/**
 * CTEs, ending with `sortable`, that prepare the earliest keys for ranking. Only ranks and formats (`shape`) are
 * returned, so no key leaves the database. If all keys end in a counter, it is compared as a number, so that p3-10
 * follows p3-9: keys sort by `stem` (the key without its counter), then by `digits` (the key's length), then as text.
 */
export function printKeyOrderCtes(events: string, dialect: QueryDialect): string {
  const byBytes = dialect.byBytes ?? ((text: string) => text);
  return `earliest AS (
  SELECT k, MIN(t) AS t
  FROM (SELECT k, t FROM ${events} ORDER BY t, ${byBytes('k')} LIMIT ${keyOrderSampleSize}) AS head
  GROUP BY k
),
shapes AS (
  SELECT k, t,
    CASE
      WHEN k LIKE '________-____-7___-____-____________' THEN 'uuid7'
      WHEN k LIKE '________-____-____-____-____________' THEN 'uuid'
      WHEN ${dialect.matches('k', integerPattern)} THEN 'integer'
      ELSE 'text'
    END AS shape,
    MIN(CASE WHEN ${dialect.matches('k', '^.*[0-9]$')} THEN 1 ELSE 0 END) OVER () AS has_counter
  FROM earliest
),
sortable AS (
  SELECT t, shape, ${byBytes('k')} AS k,
    ${byBytes(`CASE WHEN has_counter = 1 OR shape = 'integer' THEN REGEXP_REPLACE(k, '[0-9]+$', '') ELSE k END`)} AS stem,
    LENGTH(k) AS digits
  FROM shapes
)`;
}

/** Ranks the keys of `sortable` by arrival and by value. */
export const keyRankQuery = `SELECT 'order', ROW_NUMBER() OVER (ORDER BY t, stem, digits, k), NULL, NULL, shape, ROW_NUMBER() OVER (ORDER BY stem, digits, k), NULL
FROM sortable`;

/**
 * The summary rows that record the query's options, as pairs of `part` and `slot`: each window in milliseconds, the
 * sampling divisor, and `position`, which is 1 if partition and offset columns were given.
 */
export function listOptionRows({ windows, sample }: QueryOptions, hasPosition: boolean): (readonly [string, number])[] {
  return [
    ...windows.map((window) => ['window', Math.round(window * 1000)] as const),
    ['sample', sample],
    ['position', hasPosition ? 1 : 0],
  ];
}
