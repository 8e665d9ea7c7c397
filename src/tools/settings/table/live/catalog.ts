import { replyText } from '../../../connections/driver.ts';
import type { Query, Row } from '../../../connections/sql-connection.ts';
import type { Place } from '../../tree.ts';
import type { TableName, TableReading } from '../definition.ts';

export const timeoutMilliseconds = 10_000;

/** How one kind of database describes its tables. */
export interface Catalog {
  /** Returns `table_schema` and `name` of every table that is not a partition. */
  readonly tablesQuery: string;
  readonly readTable: (query: Query, name: TableName, place: Place) => Promise<TableReading>;
}

export const readText = (row: Row | undefined, field: string): string => replyText(row?.[field]);

export function readNumber(row: Row | undefined, field: string): number | undefined {
  const value = Number.parseFloat(readText(row, field));
  return Number.isFinite(value) ? value : undefined;
}

export const sumField = (rows: readonly Row[], field: string): number =>
  rows.reduce((sum, row) => sum + (readNumber(row, field) ?? 0), 0);

export const findMedian = (values: readonly number[]): number | undefined =>
  values
    .filter((value) => value > 0)
    .toSorted((a, b) => a - b)
    .find((_value, index, all) => 2 * index + 1 >= all.length);
