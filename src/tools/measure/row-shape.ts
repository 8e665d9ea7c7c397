import type { TableIndex, ValuePattern } from '../../model/index.ts';
import type { Column } from '../../model/inputs.ts';

export interface MeasuredColumn extends Column {
  /** The name is always generated, never taken from user input, so it needs no quoting. */
  readonly name: string;
  /** The type in the measured store. */
  readonly sqlType: string;
  /** The fraction of NULLs; undefined for NOT NULL. */
  readonly nulls: number | undefined;
  /**
   * How the values are generated. Apart from the patterns that a profile can declare, such as `random`:
   * - key: identifies the message.
   * - stream: identifies which of several interleaved key sequences the message belongs to.
   * - handler: identifies which of several handlers wrote the row.
   * - partition: the date of the table's only time partition.
   * - constant: the same in every row.
   */
  readonly values: ValuePattern | 'key' | 'stream' | 'handler' | 'partition' | 'constant';
  /** No value may repeat. */
  readonly isDistinct?: boolean;
  /** A unique index covers only this many leading bytes. */
  readonly uniquePrefix?: number;
}

export interface MeasuredIndex extends Pick<TableIndex, 'kind' | 'rows'> {
  readonly name: string;
  /**
   * `key` is the main unique index in PostgreSQL, and the clustered index in MySQL and SQLite. It is on the dedup key,
   * except that in the user's own table it can be on another column, such as an auto-increment id. `cleanup` is the
   * index that finds expired rows.
   */
  readonly use: 'key' | 'cleanup' | 'secondary';
  /** With `prefix`, only that many leading characters or bytes of the column are indexed. */
  readonly columns: readonly (MeasuredColumn & { readonly prefix?: number })[];
  readonly included: readonly MeasuredColumn[];
}

export interface KeyOrder {
  readonly order: 'ascending' | 'time-ordered' | 'random';
  /** The number of interleaved ascending key sequences, such as one per producer. */
  readonly streams: number;
  /** How many rows out of order an ascending key may arrive. */
  readonly jitter: number;
}

/** The table that a run loads, and how its values are generated. */
export interface RowShape extends TableShape, KeyOrder {
  readonly name: string;
  readonly label: string;
  /** The number of handlers that each write their own row for a message. */
  readonly handlers: number;
  /** Each row is inserted as a claim and then completed. */
  readonly isClaimed: boolean;
}

export interface TableShape {
  readonly columns: readonly MeasuredColumn[];
  readonly indexes: readonly MeasuredIndex[];
  /** A column whose value identifies a row, for deletes and partial indexes. */
  readonly locator: MeasuredColumn;
  readonly keyColumns: readonly Column[];
  /** The columns other than the key and the time of the insert. */
  readonly valueColumns: readonly (Column & { readonly name: string })[];
}

/** The column that is NULL in a claim until it is completed. */
export const completionColumn = 'completed_at';

export const joinNames = (columns: readonly MeasuredColumn[]): string => columns.map(({ name }) => name).join(', ');

export const printColumn = ({ name, sqlType, nulls }: MeasuredColumn): string =>
  `${name} ${sqlType}${nulls === undefined ? ' NOT NULL' : ''}`;

export const listSecondary = ({ indexes }: RowShape): readonly MeasuredIndex[] =>
  indexes.filter(({ use }) => use === 'secondary');

/** A short description of the table, such as `inbox table, key text 30, random`. */
export function describeRowShape(shape: RowShape): string {
  const { label, keyColumns, order, streams, jitter, valueColumns } = shape;
  return [
    label,
    ...(keyColumns.length > 0 ? [`key ${describeColumns(keyColumns)}`, order] : []),
    ...(streams > 1 ? [`${streams} streams`] : []),
    ...(jitter > 0 ? [`jitter ${jitter}`] : []),
    ...summarize(
      valueColumns.map((column) => `column ${describeColumns([column])}`),
      'columns',
    ),
    ...summarize(
      listSecondary(shape).map(({ columns }) => `index on ${describeColumns(columns)}`),
      'indexes',
    ),
  ].join(', ');
}

const summarize = (items: readonly string[], plural: string): readonly string[] =>
  items.length > 2 ? [`${items.length} other ${plural}`] : items;

function describeColumns(columns: readonly Column[]): string {
  const list = columns.map(({ type, length }) => (length === undefined ? type : `${type} ${length}`)).join(', ');
  return columns.length > 1 ? `(${list})` : list;
}
