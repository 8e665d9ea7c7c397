import { StoreError } from '../../../connections/driver.ts';
import type { Query, Row } from '../../../connections/sql-connection.ts';
import {
  type ColumnDefinition,
  findNamed,
  type IndexDefinition,
  type TableDefinition,
  type TableReading,
} from '../definition.ts';
import { classifyDefault, classifyEngine } from '../table-traits.ts';
import { day, interpretTiming } from './arrival-time.ts';
import { type Catalog, findMedian, readNumber, readText } from './catalog.ts';
import { sampleTable } from './mysql-sample.ts';

const ofTable = 'WHERE table_schema = ? AND table_name = ?';

const columnsQuery = `SELECT column_name AS name, is_nullable AS nullable, extra AS extra, column_default AS default_value,
    IF(data_type IN ('enum', 'set'), 'enum', column_type) AS type
  FROM information_schema.columns ${ofTable} ORDER BY ordinal_position`;
const indexesQuery = `SELECT index_name AS name, non_unique AS repeats, column_name AS part, sub_part AS prefix
  FROM information_schema.statistics ${ofTable} ORDER BY index_name <> 'PRIMARY', index_name, seq_in_index`;
const partitionsQuery = `SELECT partition_expression AS expression, partition_description AS bound, partition_method AS method
  FROM information_schema.partitions ${ofTable} AND partition_method REGEXP '^(RANGE|LIST)' ORDER BY partition_ordinal_position`;
const sizesQuery = `SELECT table_rows AS row_count, data_length + index_length AS bytes, index_length AS index_bytes,
    auto_increment - 1 AS last_id, version() AS version, engine AS engine
  FROM information_schema.tables ${ofTable}`;
/** MySQL caches the sizes in information_schema for a day. InnoDB's own are recalculated when 10% of the rows change. */
const innodbQuery = `SELECT sum(n_rows) AS row_count, sum(sum_of_other_index_sizes) * @@innodb_page_size AS index_bytes,
    sum(clustered_index_size + sum_of_other_index_sizes) * @@innodb_page_size AS bytes,
    timestampdiff(DAY, max(last_update), now()) AS age
  FROM mysql.innodb_table_stats WHERE database_name = ? AND substring_index(table_name, '#', 1) = ? HAVING count(*) > 0`;

function readDefault(row: Row): ColumnDefinition['default'] {
  const [expression, extra] = [readText(row, 'default_value'), readText(row, 'extra')];
  // After ALTER COLUMN ... SET DEFAULT (expression), MySQL may report that there is an expression, but not which.
  return expression === '' && extra.includes('DEFAULT_GENERATED')
    ? 'generated'
    : classifyDefault(`${expression} ${extra}`);
}

function toIndexes(rows: readonly Row[], { columns }: TableDefinition): IndexDefinition[] {
  return [...new Set(rows.map((row) => readText(row, 'name')))].map((name) => {
    const own = rows.filter((row) => readText(row, 'name') === name);
    const parts = own.flatMap((row) => {
      const column = findNamed(columns, readText(row, 'part'));
      return column === undefined ? [] : { column, prefix: readNumber(row, 'prefix') };
    });
    return {
      name,
      kind: name === 'PRIMARY' ? 'primary' : readNumber(own[0], 'repeats') === 0 ? 'unique' : 'index',
      parts,
      assumption: parts.length < own.length ? 'is sized without its expressions' : undefined,
    };
  });
}

function readBoundSeconds(row: Row): number {
  const [bound, expression] = [readText(row, 'bound'), readText(row, 'expression').toLowerCase()];
  if (bound.startsWith("'")) return Date.parse(`${bound.slice(1, -1)}Z`) / 1000;
  if (expression.startsWith('to_days')) return Number(bound) * day;
  return /^(?:unix_timestamp|to_seconds)/.test(expression) ? Number(bound) : Number.NaN;
}

async function readStatistics(query: Query, table: TableDefinition, cached: Row | undefined): Promise<TableReading> {
  const notes = [
    'InnoDB estimates the row count from a few pages, so it and the insert rate are approximate. Dead rows are not reported.',
  ];
  const noteDenial =
    (note: string) =>
    (error: unknown): undefined => {
      if (!(error instanceof StoreError) || !/command denied/.test(error.message)) throw error;
      notes.push(note);
    };
  const innodb = await query(innodbQuery, [table.schema, table.name]).catch(
    noteDenial('Sizes may be a day old. Current ones need the SELECT privilege on mysql.innodb_table_stats.'),
  );
  const sizes = innodb?.rows[0] ?? cached;
  const estimate = readNumber(sizes, 'row_count') ?? 0;
  const sample = await sampleTable(query, table, estimate).catch(
    noteDenial('Column widths and times need the SELECT privilege on the table.'),
  );
  const isMissing = estimate < (sample?.rows ?? 0) / 2;
  const { statistics: times, notes: timeNotes } = interpretTiming(sample?.timing);
  // The statistics of a table that no longer changes stay valid.
  const isStale = (readNumber(sizes, 'age') ?? 0) * day > 7 * day + (times.idleTime ?? 0);
  const statisticsState = isMissing ? 'missing' : isStale ? 'stale' : undefined;
  if (statisticsState !== undefined) notes.push('The statistics are missing or stale. Run ANALYZE TABLE.');
  const counts = { rows: estimate, bytes: readNumber(sizes, 'bytes'), indexBytes: readNumber(sizes, 'index_bytes') };
  return {
    table,
    notes: [...notes, ...timeNotes],
    statisticsState,
    statistics: {
      ...times,
      ...(isMissing ? { insertRate: undefined } : counts),
      lastId: readNumber(cached, 'last_id'),
    },
  };
}

/** A list of dates covers as many days as it has values. Other partitions reach from one bound to the next. */
function measurePartitions(partitions: readonly Row[]): number | undefined {
  const dates = partitions
    .filter((row) => readText(row, 'method').startsWith('LIST'))
    .map((row) => readText(row, 'bound').match(/'\d{4}-\d\d-\d\d'/g)?.length ?? 0);
  // Lists are kept in the order in which they were added.
  const bounds = partitions
    .map(readBoundSeconds)
    .filter(Number.isFinite)
    .toSorted((a, b) => a - b);
  return (
    findMedian(dates.map((count) => count * day)) ??
    findMedian(bounds.map((bound, at) => bound - (bounds[at - 1] ?? bound)))
  );
}

export const mysqlCatalog: Catalog = {
  tablesQuery: `SELECT table_schema AS table_schema, table_name AS name FROM information_schema.tables
    WHERE table_type = 'BASE TABLE' AND (database() IS NULL OR table_schema = database())
      AND table_schema NOT IN ('mysql', 'sys', 'performance_schema') ORDER BY 1, 2`,
  readTable: async (query, name, place) => {
    const read = async (sql: string): Promise<readonly Row[]> => (await query(sql, [name.schema, name.name])).rows;
    const [sizes] = await read(sizesQuery);
    const table: TableDefinition = {
      ...name,
      place,
      store: readText(sizes, 'version').includes('MariaDB') ? 'mariadb' : 'mysql',
      storage: classifyEngine(readText(sizes, 'engine')),
      indexes: [],
      columns: (await read(columnsQuery)).map((row) => ({
        name: readText(row, 'name'),
        type: readText(row, 'type'),
        isNullable: readText(row, 'nullable') === 'YES',
        values: readText(row, 'extra').includes('auto_increment') ? 'sequence' : undefined,
        default: readDefault(row),
      })),
    };
    table.indexes = toIndexes(await read(indexesQuery), table);
    const partitions = await read(partitionsQuery);
    [table.partitionColumn] = readText(partitions[0], 'expression')
      .split(/[`()]/)
      .flatMap((word) => findNamed(table.columns, word) ?? []);
    const reading = await readStatistics(query, table, sizes);
    return { ...reading, statistics: { ...reading.statistics, partitionLength: measurePartitions(partitions) } };
  },
};
