import type { Query, Row } from '../../../connections/sql-connection.ts';
import { isNamedLike, parseSqlType } from '../../../model/inputs.ts';
import type { TableDefinition, TableReading, TableStatistics } from '../definition.ts';
import { interpretTable } from '../table-inputs.ts';
import { findMedian, noTimeRange, readNumber, readText, sumField } from './catalog.ts';

/** Statistics are read per partition, because autovacuum never analyzes a partitioned table itself. */
const withLeaves = `WITH RECURSIVE tree(oid) AS (
    SELECT $1::oid UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = tree.oid
  ), leaves AS (
    SELECT c.oid, n.nspname, c.relname, c.reltoastrelid, greatest(c.reltuples, 0)::float8 AS tuples,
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
    has_table_privilege(oid, 'SELECT') AND NOT row_security_active(oid) AS readable, pg_is_in_recovery() AS standby
  FROM leaves`;

const columnsQuery = `${withLeaves}
  SELECT attname AS name, sum(null_frac * tuples) / sum(tuples) AS nulls,
    sum(avg_width * tuples * (1 - null_frac)) / nullif(sum(tuples * (1 - null_frac)), 0) AS width,
    sum(correlation * tuples) / sum(tuples) AS correlation,
    sum(tuples) / nullif(sum(CASE WHEN n_distinct < 0 THEN -n_distinct * tuples ELSE n_distinct END), 0) AS repeats
  FROM ${statistics} GROUP BY attname`;

/**
 * Each histogram bound and common value represents a known number of rows. The rate leaves out the oldest 5% of rows,
 * so that a few stragglers do not dilute it. Only durations and counts leave the server.
 */
const timesQuery = `${withLeaves}, times AS (
    SELECT tuples, null_frac, most_common_freqs AS frequencies, most_common_vals::text::timestamptz[] AS common,
      histogram_bounds::text::timestamptz[] AS bounds
    FROM ${statistics} WHERE attname = $2
  ), points AS (
    SELECT at, tuples * frequency AS weight FROM times, unnest(common, frequencies) AS u(at, frequency)
    UNION ALL
    SELECT at, least(n - 1, 1) * tuples / (cardinality(bounds) - 1)
      * (1 - null_frac - (SELECT coalesce(sum(f), 0) FROM unnest(frequencies) f))
    FROM times, unnest(bounds) WITH ORDINALITY AS u(at, n)
  ), counted AS (
    SELECT extract(epoch FROM at)::float8 AS at, sum(weight) OVER (ORDER BY at) AS so_far, sum(weight) OVER () AS total
    FROM points WHERE isfinite(at)
  )
  SELECT max(at) - (SELECT min(at) FROM counted) AS retention,
    (max(so_far) - min(so_far)) / nullif(max(at) - min(at), 0) AS rate
  FROM counted WHERE so_far >= 0.05 * total`;

const sequenceQuery = `SELECT max(s.last_value) AS last_id
  FROM pg_depend d JOIN pg_class c ON c.oid = d.objid JOIN pg_namespace n ON n.oid = c.relnamespace
    JOIN pg_sequences s ON s.schemaname = n.nspname AND s.sequencename = c.relname
  WHERE d.classid = 'pg_class'::regclass AND d.refobjid = $1`;

/** Twice the default autovacuum_analyze_scale_factor. */
const staleFraction = 0.2;

function applyColumnStatistics(table: TableDefinition, rows: readonly Row[], toastPerRow: number): void {
  const byName = new Map(rows.map((row) => [readText(row, 'name'), row]));
  const timeCorrelation = readNumber(byName.get(interpretTable(table).arrival?.name ?? ''), 'correlation') ?? 1;
  for (const column of table.columns) {
    const row = byName.get(column.name);
    if (row === undefined) continue;
    const [width, correlation] = [readNumber(row, 'width') ?? 1, readNumber(row, 'correlation') ?? 0];
    column.length = Math.max(0, width - (width > 127 ? 4 : 1));
    column.nulls = readNumber(row, 'nulls');
    // Reused space lowers the correlation of an ascending key and of the arrival time alike.
    const followsTime = Math.abs(timeCorrelation) > 0.1 && Math.abs(correlation - timeCorrelation) < 0.03;
    if ((readNumber(row, 'repeats') ?? 0) >= 200) column.values ??= 'few';
    if (parseSqlType(column.type)?.isTime !== true)
      column.values ??= correlation > 0.9 || followsTime ? 'ascending' : 'random';
  }
  // avg_width counts only the pointer to a value that is stored out of line.
  const wide = table.columns.filter(({ type, nulls = 1 }) => nulls < 1 && /^(?:jsonb?|text|bytea|xml)$/.test(type));
  const payload = wide.find((column) => isNamedLike('payload', column)) ?? wide.at(-1);
  if (payload?.length !== undefined) payload.length += toastPerRow / (1 - (payload.nulls ?? 0));
}

function measurePartition(leaf: Row): number {
  const [, from = '', to = ''] = /FROM \('([^']+)'\) TO \('([^']+)'\)/.exec(readText(leaf, 'bounds')) ?? [];
  return (Date.parse(to) - Date.parse(from)) / 1000;
}

function* listGaps(leaves: readonly Row[], hasStatistics: boolean): Generator<string> {
  const changed = sumField(leaves, 'changed');
  const hidden = leaves.filter((leaf) => leaf['readable'] !== true).length;
  if (hidden > 0 && (!hasStatistics || hidden < leaves.length)) {
    yield 'Column statistics are hidden from this role. It needs the SELECT privilege on the table and its partitions, without row-level security.';
  } else if (!hasStatistics) yield 'The table is empty or has no statistics. Run ANALYZE on it.';
  else if (changed > staleFraction * sumField(leaves, 'tuples')) {
    yield `The statistics are stale: ${changed.toLocaleString('en')} rows changed since they were collected. Run ANALYZE on the table.`;
  }
  if (leaves[0]?.['standby'] === true) yield 'A standby does not report dead rows or stale statistics.';
}

/** Completes the columns from pg_stats and reads the sizes. No row of the table is read. */
export async function readPostgresStatistics(query: Query, oid: string, table: TableDefinition): Promise<TableReading> {
  const { rows: leaves } = await query(sizesQuery, [oid]);
  const { rows: columns } = await query(columnsQuery, [oid]);
  // The live counter starts again at zero after a crash or failover, so it is used only where there is no estimate.
  const rows = Math.round(
    leaves.reduce((sum, leaf) => sum + (sumField([leaf], 'tuples') || sumField([leaf], 'live')), 0),
  );
  applyColumnStatistics(table, columns, sumField(leaves, 'toast_bytes') / Math.max(1, rows));
  if (leaves.some((leaf) => leaf['unlogged'] === true)) table.storage = 'unlogged';
  const { arrival } = interpretTable(table);
  const [times] = arrival === undefined ? [] : (await query(timesQuery, [oid, arrival.name])).rows;
  const measured: TableStatistics = {
    rows,
    bytes: sumField(leaves, 'bytes'),
    indexBytes: sumField(leaves, 'index_bytes'),
    deadRows: leaves[0]?.['standby'] === true ? undefined : sumField(leaves, 'dead'),
    deletedRows: leaves[0]?.['standby'] === true ? undefined : sumField(leaves, 'deleted'),
    retention: readNumber(times, 'retention'),
    insertRate: readNumber(times, 'rate'),
    lastId: readNumber((await query(sequenceQuery, [oid])).rows[0], 'last_id'),
    partitionLength: findMedian(leaves.map(measurePartition)),
  };
  const notes = [...listGaps(leaves, columns.length > 0)];
  if (measured.insertRate === undefined) notes.push(noTimeRange);
  if (
    measured.lastId === undefined &&
    rows > 0 &&
    table.columns.some(({ values, type }) => values === 'sequence' && type !== 'bigint')
  ) {
    notes.push('The current id is unknown. Reading it needs the SELECT privilege on the sequence.');
  }
  return { table, statistics: measured, notes };
}
