import type { TableIndex, ValuePattern } from '../../model/index.ts';
import type { Column } from '../../model/inputs.ts';

export interface MeasuredColumn extends Column {
  /** Always generated, so it needs no quoting. */
  readonly name: string;
  /** The type in the measured store. */
  readonly sqlType: string;
  /** The fraction of NULLs; undefined for NOT NULL. */
  readonly nulls: number | undefined;
  readonly values: ValuePattern | 'key' | 'stream' | 'handler' | 'partition' | 'constant';
  /** No value may repeat. */
  readonly isDistinct?: boolean;
  /** A unique index covers only this many leading bytes. */
  readonly uniquePrefix?: number;
}

export interface MeasuredIndex extends Pick<TableIndex, 'kind' | 'rows'> {
  readonly name: string;
  /** The `key` index is the unique index of the PostgreSQL model, or the clustered index. */
  readonly use: 'key' | 'cleanup' | 'secondary';
  readonly columns: readonly (MeasuredColumn & { readonly prefix?: number })[];
  readonly included: readonly MeasuredColumn[];
}

export interface KeyOrder {
  readonly order: 'ascending' | 'time-ordered' | 'random';
  readonly streams: number;
  /** Rows by which an ascending key may arrive out of order. */
  readonly jitter: number;
}

/** The table that a run loads, and how its values are generated. */
export interface RowShape extends TableShape, KeyOrder {
  readonly name: string;
  readonly label: string;
  /** Rows per message. */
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
export const completion = 'completed_at';

export const joinNames = (columns: readonly MeasuredColumn[]): string => columns.map(({ name }) => name).join(', ');

export const printColumn = ({ name, sqlType, nulls }: MeasuredColumn): string =>
  `${name} ${sqlType}${nulls === undefined ? ' NOT NULL' : ''}`;

export const listSecondary = ({ indexes }: RowShape): readonly MeasuredIndex[] =>
  indexes.filter(({ use }) => use === 'secondary');

/** The shape in a few words: `inbox table, key text 30, random`. */
export function shapeWords(shape: RowShape): string {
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
  const words = columns.map(({ type, length }) => (length === undefined ? type : `${type} ${length}`)).join(', ');
  return columns.length > 1 ? `(${words})` : words;
}
