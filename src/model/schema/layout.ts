import type { Column } from '../inputs/input.ts';
import type { DeclaredTable, TableColumn, TableIndex } from './shape.ts';
import { parseSqlType } from './sql-types.ts';

export type CleanupMethod = 'delete' | 'drop-partitions' | 'ttl' | 'never';

export interface LayoutColumn extends TableColumn {
  /**
   * The purpose of the column.
   * - `partition`: the time by which the table is partitioned.
   * - `prefix`: the text that precedes each key in Redis.
   * - `handler`: the handler that processed the message.
   * - `key`: the dedup key, or a part of it.
   * - `time`: the time of the insert.
   * - `extra`: a column that the profile adds.
   * - `name`: an identifier, which is compared byte by byte.
   * - `label`: text that is read as characters and not as bytes, such as the topic in an outbox.
   * - `progress`: the time up to which a partition has been consumed.
   * - `value`: any other column.
   */
  readonly use: 'partition' | 'prefix' | 'handler' | 'key' | 'time' | 'extra' | 'name' | 'label' | 'progress' | 'value';
  /** The maximum length that the column must accept, in bytes. `length` is the average. */
  readonly maxLength?: number;
  /** Its name in the user's own table. */
  readonly declaredAs?: string | undefined;
}

export interface LayoutIndex extends TableIndex {
  readonly name: string;
  readonly columns: readonly LayoutColumn[];
  /** The index exists only to find expired rows. Store models report its size separately. */
  readonly isForCleanup?: boolean;
}

/** The columns and indexes of a table in one store. */
export interface Layout {
  readonly columns: readonly LayoutColumn[];
  readonly primaryKey: readonly LayoutColumn[];
  /** The secondary indexes. */
  readonly indexes: readonly LayoutIndex[];
  /**
   * The user's own table, if the profile declares one. The PostgreSQL and MySQL models size it instead of this layout.
   */
  readonly existing?: DeclaredTable | undefined;
}

export type Shape = Pick<DeclaredTable, 'columns' | 'indexes' | 'keyIndex'>;

/** The default of `inbox.key.length`. */
const defaultLength = 30;

/** The average bytes in a text or binary column. */
export const contentLength = ({ length }: Column): number => length ?? defaultLength;

export const sumOf = <Item>(items: readonly Item[], valueOf: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + valueOf(item), 0);

/** Defines a NOT NULL column. To make it nullable, pass `nulls`, the fraction of NULLs: 0 sizes it as always filled. */
export function defineColumn(name: string, type: string, overrides: Partial<LayoutColumn> = {}): LayoutColumn {
  const sqlType = parseSqlType(type === 'timestamp' ? 'datetime(6)' : type);
  if (sqlType === undefined) throw new Error(`unknown column type ${type}`);
  const values = sqlType.isTime ? 'ascending' : 'random';
  return { name, type: sqlType.base, sqlType, use: 'value', values, ...columnDefaults, ...overrides };
}

/** `at` is the `file:line` of a declaration, which only the user's own columns and indexes have. */
const columnDefaults = { isLengthAssumed: false, nulls: undefined, default: undefined, at: undefined };
/** `rows` is the fraction of rows that have an entry. `equalNulls` lists the columns in which two NULLs conflict. */
const indexDefaults = {
  kind: 'index',
  included: [],
  rows: 1,
  where: undefined,
  equalNulls: [],
  at: undefined,
} as const;

export function defineIndex(columns: readonly LayoutColumn[], overrides: Partial<LayoutIndex> = {}): LayoutIndex {
  return { name: columns.map(({ name }) => name).join('_'), columns, ...indexDefaults, ...overrides };
}

/** The columns that identify a message, without the partition and the handler. */
export const listKeyColumns = ({ primaryKey }: Layout): readonly LayoutColumn[] =>
  primaryKey.filter(({ use }) => use !== 'partition' && use !== 'handler');

/** The columns other than the primary key and the time of the insert. */
export const listValueColumns = ({ columns, primaryKey }: Layout): readonly LayoutColumn[] =>
  columns.filter((column) => column.use !== 'time' && !primaryKey.includes(column));

export const listSecondaryIndexes = ({ indexes }: Layout): readonly LayoutIndex[] =>
  indexes.filter(({ isForCleanup, rows }) => isForCleanup !== true && rows > 0);

/** The index for cleanup. Undefined for the user's own table, because the model adds no index to it. */
export const findCleanupIndex = ({ indexes, existing }: Layout): LayoutIndex | undefined =>
  existing === undefined ? indexes.find(({ isForCleanup }) => isForCleanup === true) : undefined;

/** The table that a SQL store model sizes, without the cleanup index. */
export function findSizedShape(layout: Layout): Shape {
  if (layout.existing !== undefined) return layout.existing;
  const keyIndex = defineIndex(layout.primaryKey, { kind: 'primary' });
  return { columns: layout.columns, indexes: [keyIndex, ...listSecondaryIndexes(layout)], keyIndex };
}

/**
 * Sums a value over the secondary indexes, each weighted by the fraction of rows that it covers. Returns NaN ("does not
 * apply") if there are none, unless the table is the user's own.
 */
export function sumOverIndexes(layout: Layout, valueOf: (columns: readonly LayoutColumn[]) => number): number {
  const indexes = listSecondaryIndexes(layout);
  if (indexes.length === 0 && layout.existing === undefined) return Number.NaN;
  return sumOf(indexes, ({ columns, rows }) => rows * valueOf(columns));
}

/** The number of characters in a value of each fixed-size type when it is written as text. */
const textLengths: Readonly<Record<string, number>> = {
  uuid: 36,
  int: 10,
  bigint: 19,
  timestamp: 13,
  smallint: 5,
  boolean: 1,
};

/** The length of these columns as text, joined by a one-character separator. */
export const countCharacters = (columns: readonly Column[]): number =>
  sumOf(columns, (column) => textLengths[column.type] ?? contentLength(column)) + Math.max(0, columns.length - 1);
