import type { Query, Row } from '../../../connections/sql-connection.ts';
import { findNamed, type IndexDefinition, type TableDefinition } from '../definition.ts';
import { interpretTable } from '../table-inputs.ts';
import { day, findArrival, selectEpochUnit, stragglerFraction, type Timing } from './arrival-time.ts';
import { sumField, timeoutMilliseconds } from './catalog.ts';

const sampleRows = 1000;
/** Bounds the index scan that counts the rows of the last day. */
const mostRecentRows = 200_000;

const quote = (name = ''): string => `\`${name.replaceAll('`', '``')}\``;

/**
 * Whether the index can return rows in the order of its first column without a sort. The queries order by that column
 * alone, so later columns may descend or be prefixes.
 */
const isOrdered = ({ parts: [first], assumption }: IndexDefinition): boolean =>
  first !== undefined && first.prefix === undefined && assumption === undefined && !/text|blob/.test(first.column.type);

/** A subquery for the first (`ASC`) or last (`DESC`) rows of an index. Without an index, it reads any rows. */
function selectEnd(
  table: TableDefinition,
  list: string,
  index: IndexDefinition | undefined,
  direction: 'ASC' | 'DESC',
  limit = String(sampleRows),
): string {
  const order = index
    ? `FORCE INDEX (${quote(index.name)}) ORDER BY ${quote(index.parts[0]?.column.name)} ${direction}`
    : '';
  return `(SELECT ${list} FROM ${quote(table.schema)}.${quote(table.name)} ${order} LIMIT ${limit})`;
}

/**
 * Estimates the column widths, time span and insert rate of a table, and writes the column statistics into `table`.
 * MySQL keeps none by default, so the server aggregates a bounded number of rows at the start and end of indexes. The
 * returned `rows` is the size of the sample.
 * @param estimate the estimated number of rows in the table
 */
export async function sampleTable(
  query: Query,
  table: TableDefinition,
  estimate: number,
): Promise<{ rows: number; timing: Timing | undefined }> {
  const select =
    table.store === 'mariadb'
      ? `SET STATEMENT max_statement_time = ${timeoutMilliseconds / 1000} FOR SELECT`
      : `SELECT /*+ MAX_EXECUTION_TIME(${timeoutMilliseconds}) */`;
  const aggregate = async (list: string, parts: readonly string[]): Promise<readonly Row[]> =>
    (await query(`${select} ${list} FROM (${parts.join(' UNION ALL ')}) AS sample`)).rows;
  const indexes = table.indexes.filter(isOrdered);
  const unique = indexes.filter(({ kind }) => kind !== 'index');
  const arrival = findArrival(table);
  const timeIndex = indexes.find(({ parts }) => parts[0]?.column === arrival?.column);
  // Without an index on the arrival time, use a unique key. Its first and last rows are the oldest and newest ones if
  // the key ascends, and otherwise a random sample.
  const byTime = timeIndex ?? unique[0];
  const lengths = table.columns.map(
    ({ name, type }, at) => `${type === 'json' ? 'json_storage_size' : 'length'}(${quote(name)}) AS length_${at}`,
  );
  const widths = await aggregate(
    [
      'count(*) AS total',
      ...lengths.map((_sql, at) => `avg(length_${at}) AS width_${at}, count(length_${at}) AS filled_${at}`),
    ].join(', '),
    // Sample the newest rows, because future rows will look like them.
    [selectEnd(table, lengths.join(', '), byTime, 'DESC')],
  );
  const rows = sumField(widths, 'total');
  for (const [at, column] of rows === 0 ? [] : table.columns.entries()) {
    column.length = sumField(widths, `width_${at}`);
    column.nulls = 1 - sumField(widths, `filled_${at}`) / rows;
  }
  if (arrival === undefined || byTime === undefined) return { rows, timing: undefined };
  const time = quote(arrival.column.name);
  const age = `${arrival.isEpoch ? `unix_timestamp() - ${time} / ${selectEpochUnit(time)}` : `timestampdiff(SECOND, ${time}, now())`} AS age`;
  const readAges = async (...parts: readonly string[]): Promise<{ oldest: number; newest: number; count: number }> => {
    const found = await aggregate('max(age) AS oldest, min(age) AS newest, count(age) AS total', parts);
    return { oldest: sumField(found, 'oldest'), newest: sumField(found, 'newest'), count: sumField(found, 'total') };
  };
  const { oldest, newest } = await readAges(
    selectEnd(table, age, byTime, 'ASC'),
    selectEnd(table, age, byTime, 'DESC'),
  );
  const span = oldest - newest;
  const keyColumn = findNamed(table.columns, interpretTable(table).key?.name);
  const byKey = unique.find(
    ({ parts }) => parts[0]?.column !== table.partitionColumn && parts.some(({ column }) => column === keyColumn),
  );
  if (keyColumn !== undefined && byKey !== undefined && span > 0 && rows === sampleRows) {
    // The highest keys are all recent only if keys ascend.
    const highest = await readAges(selectEnd(table, age, byKey, 'DESC'));
    keyColumn.values ??= highest.oldest - highest.newest < span / 2 ? 'ascending' : 'random';
  }
  const timing = { span, bulkSpan: span, newestAge: newest, meanRate: estimate / span, recentRate: undefined };
  const isChronological = timeIndex !== undefined || /sequence|ascending/.test(byTime.parts[0]?.column.values ?? '');
  // The newest row of the table is probably not in a random sample, so lower the age by 1% of the span.
  if (!isChronological) return { rows, timing: { ...timing, newestAge: newest - span * stragglerFraction } };
  // Measure the span again without the oldest rows (stragglers), which may be left over from before the cleanup job.
  const skipped = Math.min(sampleRows, Math.floor(estimate * stragglerFraction));
  const bulk = await readAges(selectEnd(table, age, byTime, 'ASC', `${skipped}, 1`));
  const bulkSpan = (bulk.oldest - newest) / (1 - skipped / Math.max(1, estimate));
  const meanRate = estimate / bulkSpan;
  if (bulkSpan <= day) return { rows, timing: { ...timing, bulkSpan, meanRate } };
  const recent = await readAges(
    `(SELECT age FROM ${selectEnd(table, age, byTime, 'DESC', String(mostRecentRows))} AS newest WHERE age < ${newest + day})`,
  );
  // If the scan stopped at its row limit, it covered less than a day, which may be a quiet night. The rate of such a
  // scan is used only if it exceeds the mean rate.
  const recentRate =
    recent.count < mostRecentRows
      ? recent.count / day
      : Math.max(meanRate, recent.count / Math.max(1, recent.oldest - recent.newest));
  return { rows, timing: { ...timing, bulkSpan, meanRate, recentRate } };
}
