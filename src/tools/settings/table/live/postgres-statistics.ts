import type { Query, Row } from '../../../connections/sql-connection.ts';
import { isNamedLike, parseSqlType } from '../../../../model/inputs.ts';
import type { TableDefinition, TableReading, TableStatistics } from '../definition.ts';
import { interpretTable } from '../table-inputs.ts';
import { day, findArrival, interpretTiming, selectEpochUnit, stragglerFraction, type Timing } from './arrival-time.ts';
import { findMedian, readNumber, readText, sumField } from './catalog.ts';

/** Statistics are read per partition, because autovacuum never analyzes a partitioned table itself. */
const withLeaves = `WITH RECURSIVE tree(oid) AS (
    SELECT $1::oid UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = tree.oid
  ), leaves AS (
    SELECT c.oid, n.nspname, c.relname, c.reltoastrelid, greatest(c.reltuples, 0)::float8 AS tuples, c.relpages,
      pg_get_expr(c.relpartbound, c.oid) AS bounds, c.relpersistence = 'u' AS unlogged
    FROM tree JOIN pg_class c ON c.oid = tree.oid JOIN pg_namespace n ON n.oid = c.relnamespace WHERE c.relkind = 'r'
  ), sources AS (
    SELECT nspname, relname, tuples, false AS inherited FROM leaves WHERE has_table_privilege(oid, 'SELECT')
    UNION ALL -- A grant on the parent alone reveals only the statistics of a manual ANALYZE.
    SELECT n.nspname, c.relname, (SELECT sum(tuples) FROM leaves), true
    FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE c.oid = $1::oid AND NOT EXISTS (SELECT FROM leaves WHERE has_table_privilege(oid, 'SELECT'))
  )`;

const statistics = `sources l JOIN pg_stats s
  ON s.schemaname = l.nspname AND s.tablename = l.relname AND s.inherited = l.inherited AND l.tuples > 0`;

const sizesQuery = `${withLeaves}
  SELECT tuples, bounds, unlogged, pg_stat_get_tuples_deleted(oid) AS deleted,
    pg_total_relation_size(oid) AS bytes, pg_indexes_size(oid) AS index_bytes,
    pg_relation_size(nullif(reltoastrelid, 0)) AS toast_bytes, pg_stat_get_live_tuples(oid) AS live,
    pg_stat_get_dead_tuples(oid) AS dead, pg_stat_get_mod_since_analyze(oid) AS changed,
    tuples * pg_relation_size(oid) / current_setting('block_size')::int / nullif(relpages, 0) AS scaled,
    coalesce(pg_stat_get_last_analyze_time(oid), pg_stat_get_last_autoanalyze_time(oid)) IS NOT NULL AS counted,
    has_table_privilege(oid, 'SELECT') AND NOT row_security_active(oid) AS readable, pg_is_in_recovery() AS standby
  FROM leaves`;

const columnsQuery = `${withLeaves}
  SELECT attname AS name, sum(null_frac * tuples) / sum(tuples) AS nulls,
    sum(avg_width * tuples * (1 - null_frac)) / nullif(sum(tuples * (1 - null_frac)), 0) AS width,
    sum(correlation * tuples) / sum(tuples) AS correlation,
    sum(tuples) / nullif(sum(CASE WHEN n_distinct < 0 THEN -n_distinct * tuples ELSE n_distinct END), 0) AS repeats,
    max(n_distinct) AS distinct_values
  FROM ${statistics} GROUP BY attname`;

/**
 * SQL that estimates the distribution of row ages from pg_stats, where each histogram bound and most common value
 * represents a known number of rows. Only ages and counts leave the server, never column values.
 */
const selectTimes = (type: string, seconds: string): string => `${withLeaves}, times AS (
    SELECT tuples, null_frac, most_common_freqs AS frequencies, most_common_vals::text::${type}[] AS common,
      histogram_bounds::text::${type}[] AS bounds
    FROM ${statistics} WHERE attname = $2
  ), points AS (
    SELECT at, tuples * frequency AS weight FROM times, unnest(common, frequencies) AS u(at, frequency)
    UNION ALL
    SELECT at, least(n - 1, 1) * tuples / (cardinality(bounds) - 1)
      * (1 - null_frac - (SELECT coalesce(sum(f), 0) FROM unnest(frequencies) f))
    FROM times, unnest(bounds) WITH ORDINALITY AS u(at, n)
  ), aged AS (
    SELECT (extract(epoch FROM now()) - ${seconds})::float8 AS age, weight FROM points
  )
  SELECT age, sum(sum(weight)) OVER (ORDER BY age DESC) AS so_far FROM aged WHERE abs(age) < 'infinity'
  GROUP BY age ORDER BY age DESC`;

async function readTiming(query: Query, oid: string, table: TableDefinition): Promise<Timing | undefined> {
  const arrival = findArrival(table);
  if (arrival === undefined) return undefined;
  const sql = arrival.isEpoch
    ? selectTimes('float8', `at / ${selectEpochUnit('at')}`)
    : selectTimes('timestamptz', 'extract(epoch FROM at)::float8');
  const { rows } = await query(sql, [oid, arrival.column.name]);
  return summarizePoints(rows.map((row) => ({ age: sumField([row], 'age'), rows: sumField([row], 'so_far') })));
}

const sequenceQuery = `SELECT max(s.last_value) AS last_id, min(s.max_value) AS highest_id
  FROM pg_depend d JOIN pg_class c ON c.oid = d.objid JOIN pg_namespace n ON n.oid = c.relnamespace
    JOIN pg_sequences s ON s.schemaname = n.nspname AND s.sequencename = c.relname
  WHERE d.classid = 'pg_class'::regclass AND d.refobjid = $1`;

/**
 * Statistics are stale once this fraction of the rows has changed: twice the default autovacuum_analyze_scale_factor.
 */
const staleFraction = 0.2;

function applyColumnStatistics(table: TableDefinition, rows: readonly Row[], toastPerRow: number): void {
  const byName = new Map(rows.map((row) => [readText(row, 'name'), row]));
  const timeCorrelation = readNumber(byName.get(interpretTable(table).arrival?.name ?? ''), 'correlation') ?? 1;
  for (const column of table.columns) {
    const row = byName.get(column.name);
    if (row === undefined) continue;
    const [width, correlation] = [readNumber(row, 'width') ?? 1, readNumber(row, 'correlation') ?? 0];
    // avg_width includes the header of a variable-length value: 1 byte for a short value, otherwise 4.
    column.length = Math.max(0, width - (width > 127 ? 4 : 1));
    column.nulls = readNumber(row, 'nulls');
    // Reuse of freed space lowers the correlation of an ascending key and of the arrival time alike. So a column whose
    // correlation matches that of the arrival time counts as ascending too.
    const followsTime = Math.abs(timeCorrelation) > 0.1 && Math.abs(correlation - timeCorrelation) < 0.03;
    if ((readNumber(row, 'repeats') ?? 0) >= 200) column.values ??= 'few';
    if (parseSqlType(column.type)?.isTime !== true)
      column.values ??= correlation > 0.9 || followsTime ? 'ascending' : 'random';
  }
  // avg_width counts only the pointer to a TOASTed value, so the TOAST size is added to the likely payload column.
  const wide = table.columns.filter(({ type, nulls = 1 }) => nulls < 1 && /^(?:jsonb?|text|bytea|xml)$/.test(type));
  const payload = wide.find((column) => isNamedLike('payload', column)) ?? wide.at(-1);
  if (payload?.length !== undefined) payload.length += toastPerRow / (1 - (payload.nulls ?? 0));
}

function measurePartition(leaf: Row): number {
  const [, from = '', to = ''] = /FROM \('([^']+)'\) TO \('([^']+)'\)/.exec(readText(leaf, 'bounds')) ?? [];
  return (Date.parse(to) - Date.parse(from)) / 1000;
}

/**
 * Estimates the rows of one partition. The live tuple counter (n_live_tup) restarts at zero after a crash or failover,
 * and counts rows twice if they were analyzed before their session reported them. So it is used only if reltuples is
 * zero or stale. In the stale case, it is capped at reltuples scaled to the current number of pages.
 */
function countRows(leaf: Row): number {
  const read = (field: string): number => sumField([leaf], field);
  const [tuples, live] = [read('tuples'), read('live')];
  if (tuples === 0) return live;
  if (read('changed') <= staleFraction * tuples) return tuples;
  return Math.min(leaf['counted'] === true ? live : tuples + live, read('scaled'));
}

/**
 * The number of places in the key index that receive inserts, for a key such as (handler, ascending id): one for each
 * combination of the leading columns, which have few distinct values. Undefined for any other key.
 */
function countKeyStreams(table: TableDefinition, rows: readonly Row[]): number | undefined {
  const columns = interpretTable(table).keyIndex?.columns ?? [];
  const first = columns.findIndex(({ values }) => values !== 'few');
  if (first < 1 || columns[first]?.values === 'random') return undefined;
  const counts = columns.slice(0, first).map(
    ({ name }) =>
      readNumber(
        rows.find((row) => row['name'] === name),
        'distinct_values',
      ) ?? 1,
  );
  return counts.reduce((product, count) => product * Math.max(1, Math.round(count)), 1);
}

/** Notes on why statistics are missing or unreliable. */
function* listGaps(
  leaves: readonly Row[],
  state: TableReading['statisticsState'],
  isHidden: boolean,
): Generator<string> {
  if (isHidden) {
    yield 'Column statistics are hidden from this role. It needs the SELECT privilege on the table and its partitions, without row-level security.';
  } else if (state === 'stale') {
    yield `The statistics are stale: ${sumField(leaves, 'changed').toLocaleString('en')} rows changed since they were collected. Run ANALYZE on the table.`;
  } else if (state === 'missing' || sumField(leaves, 'tuples') === 0)
    yield 'The table is empty or has no statistics. Run ANALYZE on it.';
  if (leaves[0]?.['standby'] === true) yield 'A standby does not report dead rows or stale statistics.';
}

/** Completes the columns from pg_stats and reads the sizes. No row of the table is read. */
export async function readPostgresStatistics(query: Query, oid: string, table: TableDefinition): Promise<TableReading> {
  const { rows: leaves } = await query(sizesQuery, [oid]);
  const { rows: columns } = await query(columnsQuery, [oid]);
  const rows = Math.round(leaves.reduce((sum, leaf) => sum + countRows(leaf), 0));
  const analyzed = sumField(leaves, 'tuples');
  const isResized = Math.abs(rows - analyzed) > staleFraction * analyzed;
  const isRewritten =
    sumField(leaves, 'changed') > staleFraction * analyzed &&
    sumField(leaves, 'deleted') + sumField(leaves, 'dead') > 0;
  const hidden = leaves.filter((leaf) => leaf['readable'] !== true).length;
  const isHidden = hidden > 0 && (columns.length === 0 || hidden < leaves.length);
  const statisticsState =
    columns.length === 0
      ? rows > 0 && !isHidden
        ? 'missing'
        : undefined
      : isResized || isRewritten
        ? 'stale'
        : undefined;
  applyColumnStatistics(table, columns, sumField(leaves, 'toast_bytes') / Math.max(1, rows));
  if (leaves.some((leaf) => leaf['unlogged'] === true)) table.storage = 'unlogged';
  const { statistics: times, notes: timeNotes } = interpretTiming(await readTiming(query, oid, table));
  const [sequence] = (await query(sequenceQuery, [oid])).rows;
  for (const column of table.columns)
    if (column.values === 'sequence') column.highestId = readNumber(sequence, 'highest_id');
  const measured: TableStatistics = {
    rows,
    bytes: sumField(leaves, 'bytes'),
    indexBytes: sumField(leaves, 'index_bytes'),
    deadRows: leaves[0]?.['standby'] === true ? undefined : sumField(leaves, 'dead'),
    deletedRows: leaves[0]?.['standby'] === true ? undefined : sumField(leaves, 'deleted'),
    ...times,
    // Stale statistics still give the retention if the table has kept its size, but never the time since the last
    // insert.
    ...(isResized && { retention: undefined }),
    ...(statisticsState !== undefined && { idleTime: undefined }),
    keyStreams: countKeyStreams(table, columns),
    lastId: readNumber(sequence, 'last_id'),
    partitionLength: findMedian(leaves.map(measurePartition)),
  };
  const notes = [...listGaps(leaves, statisticsState, isHidden), ...timeNotes];
  if (
    measured.lastId === undefined &&
    rows > 0 &&
    table.columns.some(({ values, type }) => values === 'sequence' && type !== 'bigint')
  ) {
    notes.push('The current id is unknown. Reading it needs the SELECT privilege on the sequence.');
  }
  return { table, statistics: measured, statisticsState, notes };
}

/** How many rows are at least this old, according to the histograms. */
interface Point {
  readonly age: number;
  readonly rows: number;
}

function countOlder(points: readonly Point[], age: number): number {
  const next = points.findIndex((point) => point.age <= age);
  const [before, after] = [points[next - 1], points[next]];
  if (before === undefined || after === undefined) return after?.rows ?? 0;
  return before.rows + ((after.rows - before.rows) * (before.age - age)) / (before.age - after.age);
}

/** @param points from the oldest to the newest */
function summarizePoints(points: readonly Point[]): Timing | undefined {
  const [oldest, newest] = [points[0], points.at(-1)];
  if (oldest === undefined || newest === undefined) return undefined;
  // The first point after the oldest `fraction` of the rows. The factor 0.9 allows for a histogram bucket representing
  // slightly less than its nominal 1% of the rows.
  const skip = (fraction: number): Point => points.find(({ rows }) => rows >= 0.9 * fraction * newest.rows) ?? newest;
  const [bulk, start] = [skip(stragglerFraction), skip(0.05)];
  const [span, rows] = [start.age - newest.age, newest.rows - start.rows];
  return {
    span: oldest.age - newest.age,
    bulkSpan: (bulk.age - newest.age) / (1 - stragglerFraction),
    newestAge: newest.age,
    meanRate: span > 0 ? rows / span : undefined,
    recentRate: span > day ? (newest.rows - countOlder(points, newest.age + day)) / day : undefined,
  };
}
