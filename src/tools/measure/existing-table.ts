import { StoreError } from '../connections/driver.ts';
import type { Dialect } from '../../ddl/dialect.ts';
import {
  type DeclaredTable,
  findClusteredIndex,
  findUniqueIndex,
  mysql,
  type TableColumn,
  type TableIndex,
} from '../../model/index.ts';
import { isUnique, isVariable } from '../../model/inputs.ts';
import type { KeyOrder, MeasuredColumn, MeasuredIndex, TableShape } from './row-shape.ts';
import { lengthOf } from '../connections/scratch-values.ts';

/**
 * Describes a scratch table that takes the same space as the user's own table in PostgreSQL or MySQL, for `measure` to
 * load. No name, type name or predicate of the user's table reaches the generated SQL.
 */
export function shapeExistingTable(table: DeclaredTable, dialect: Dialect, { order }: KeyOrder): TableShape {
  const distinct = findDistinctColumns(table);
  const locator = findLocator(table, distinct);
  const keyColumns = table.keyIndex?.columns ?? (table.key ? [table.key] : []);
  const uniqueParts = table.indexes.filter(isUnique).flatMap(({ columns }) => columns);
  const indexed = table.indexes.flatMap(({ columns }) => columns);
  const chooseValues = (column: TableColumn): MeasuredColumn['values'] => {
    if (column.name === table.key?.name) return 'key';
    if (column.values !== 'few') return column.values;
    if (distinct.has(column.name)) return 'ascending';
    if (column.sqlType.isTime) return 'constant';
    // The column has `few` distinct values, like a status. If it is part of an ordered key, each value starts its own
    // ascending sequence in the index, as in (partition, offset). `inbox.key.streams` gives the number of those
    // streams.
    return order !== 'random' && keyColumns.some(isNamed(column)) ? 'stream' : 'few';
  };
  const convert = (part: TableColumn): MeasuredColumn => {
    const at = table.columns.findIndex(isNamed(part));
    const column = table.columns[at] ?? part;
    const uniquePrefix = Math.min(...uniqueParts.filter(isNamed(column)).map(lengthOf));
    const isPrimary = table.indexes.some(({ kind, columns }) => kind === 'primary' && columns.some(isNamed(column)));
    return {
      name: `column_${at + 1}`,
      ...chooseStorage(column, dialect, indexed.some(isNamed(column))),
      nulls: isPrimary ? undefined : column.nulls,
      values: chooseValues(column),
      isDistinct: column === locator || distinct.has(column.name),
      ...(uniquePrefix < lengthOf(column) && { uniquePrefix }),
    };
  };
  const main = dialect.store === mysql ? findClusteredIndex(table) : findUniqueIndex(table);
  const convertIndex = (index: TableIndex, at: number): MeasuredIndex => ({
    name: `index_${at + 1}`,
    kind: index.kind,
    use: index === main ? 'key' : 'secondary',
    columns: index.columns.map((part) => ({
      ...convert(part),
      ...(!table.columns.includes(part) && { prefix: lengthOf(part) }),
    })),
    included: index.included.map(convert),
    rows: index.rows,
  });
  return {
    columns: table.columns.map(convert),
    indexes: table.indexes.filter(({ columns }) => columns.length > 0).map(convertIndex),
    locator: convert(locator),
    keyColumns,
    valueColumns: table.columns.filter((column) => column !== table.arrival && !keyColumns.some(isNamed(column))),
  };
}

const isNamed =
  ({ name }: TableColumn) =>
  (other: TableColumn): boolean =>
    other.name === name;

/** Whether the column's type has enough distinct values to give every row of a large load its own. */
const isWide = (column: TableColumn): boolean =>
  isVariable(column)
    ? lengthOf(column) >= 6
    : !['boolean', 'smallint'].includes(column.type) && column.sqlType.name !== 'enum';

/**
 * The columns that must differ in every row: the message key, and one column of each unique index that would otherwise
 * have no such column.
 */
function findDistinctColumns({ key, indexes }: DeclaredTable): ReadonlySet<string> {
  const names = new Set(key && [key.name]);
  for (const { columns } of indexes.filter(isUnique)) {
    if (columns.some(({ name }) => names.has(name))) continue;
    const wide = columns.filter(isWide);
    const chosen = wide.findLast(({ values }) => values !== 'few') ?? wide.at(-1) ?? columns.at(-1);
    if (chosen !== undefined) names.add(chosen.name);
  }
  return names;
}

/** Finds a column without NULLs whose value can identify a row, for deletes and partial indexes. */
function findLocator({ columns }: DeclaredTable, distinct: ReadonlySet<string>): TableColumn {
  const filled = columns.filter(({ nulls = 0 }) => nulls === 0);
  const found =
    filled.find(({ name }) => distinct.has(name)) ?? filled.find((column) => column.values !== 'few' && isWide(column));
  if (found !== undefined) return found;
  throw new StoreError(
    'shape',
    'the declared table has no column that identifies every row',
    'Set inbox.table.key to a column without NULLs.',
  );
}

/** InnoDB stores these types in a fixed number of bytes that differs from that of their base type. */
function findMysqlWidth({ sqlType: { name, modifier = 0, length } }: TableColumn): number | undefined {
  if (name === 'binary' || name === 'bit') return length;
  const time = { datetime: 5, timestamp: 4, time: 3 }[name];
  return time === undefined ? { date: 3, mediumint: 3, enum: 1 }[name] : time + Math.ceil(modifier / 2);
}

/** A type that takes the same space. The length of a JSON column is its stored size, so it is loaded as bytes. */
function chooseStorage(
  column: TableColumn,
  { store, types }: Dialect,
  isIndexed: boolean,
): Pick<MeasuredColumn, 'type' | 'length' | 'sqlType'> {
  const width = store === mysql ? findMysqlWidth(column) : undefined;
  if (width !== undefined) return { type: 'bytes', length: width, sqlType: `binary(${width})` };
  const type = column.type === 'jsonb' ? 'bytes' : column.type;
  const sqlType = types.value({ ...column, type, use: 'value' });
  if (!isVariable(column)) return { type, sqlType };
  const length = lengthOf(column);
  return { type, length, sqlType: store === mysql && (isIndexed || length <= 255) ? `varbinary(${length})` : sqlType };
}
