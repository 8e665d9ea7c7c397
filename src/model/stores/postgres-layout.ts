// Computes the bytes that PostgreSQL uses for a row and its index entries. `rows` of an index is the fraction of the
// table's rows that it covers, and `nulls` of a column is the fraction of its values that are NULL.
import { oncePer } from '../formula/once-per.ts';
import type { Column } from '../inputs/input.ts';
import { findInsertOrder } from '../schema/declared-table.ts';
import { contentLength, findSizedShape, type Layout, type Shape, sumOf, sumOverIndexes } from '../schema/layout.ts';
import { isUnique, type TableColumn, type TableIndex } from '../schema/shape.ts';
import { isVariable } from '../schema/sql-types.ts';

/** Content up to this length has a one-byte header and no alignment. */
const shortContent = 126;
const fixedBytes: Partial<Record<Column['type'], number>> = { boolean: 1, smallint: 2, int: 4 };

function findStorage(column: Column): { readonly bytes: number; readonly alignment: number } {
  if (isVariable(column)) {
    const length = contentLength(column);
    return length <= shortContent ? { bytes: 1 + length, alignment: 1 } : { bytes: 4 + length, alignment: 4 };
  }
  const bytes = fixedBytes[column.type] ?? 8;
  return column.type === 'uuid' ? { bytes: 16, alignment: 1 } : { bytes, alignment: bytes };
}

const align = (offset: number, alignment: number): number => Math.ceil(offset / alignment) * alignment;

/** The mean size in bytes of consecutive columns, including alignment padding. NULLs take no space. */
export const laidOut = (columns: readonly (Column & { readonly nulls?: number | undefined })[]): number =>
  columns.reduce((offset, column) => {
    const { bytes, alignment } = findStorage(column);
    return offset + Math.round((1 - (column.nulls ?? 0)) * (align(offset, alignment) - offset + bytes));
  }, 0);

/** The bytes of a B-tree entry, with its 8-byte header and 4-byte line pointer. */
const indexTuple = (columns: readonly Column[]): number => align(8 + laidOut(columns), 8) + 4;

const usuallyHasNull = (columns: readonly TableColumn[]): boolean =>
  columns.reduce((none, { nulls = 0 }) => none * (1 - nulls), 1) <= 0.5;

/**
 * The bytes per row in a B-tree on few distinct values, which stores only a list of row addresses (a posting list) for
 * each value. Such pages are filled to 96% instead of 90%.
 */
const postingBytes = 6;

/**
 * A hash index entry holds a 4-byte hash whatever the value, and takes 20 bytes. This is scaled to 25, because buckets
 * are 55% full on average and the formulas assume the 69% of a B-tree. On PostgreSQL 15, tables of 160,000 to 1,400,000
 * rows took 33 to 40 bytes per row.
 */
const hashEntryBytes = 25;

function sizeEntry(index: TableIndex): number {
  const { kind, columns, included, rows } = index;
  // A hash index has no entry for a NULL.
  if (kind === 'hash') return rows * (1 - (columns[0]?.nulls ?? 0)) * hashEntryBytes;
  const isDeduplicated = findInsertOrder(columns) === 'few' && included.length === 0;
  const all = [...columns, ...included];
  return rows * (isDeduplicated ? postingBytes : indexTuple(all) + (usuallyHasNull(all) ? 8 : 0));
}

/**
 * The index on the dedup key, or else the first unique index. The formulas size it separately from the secondary
 * indexes.
 */
export const findUniqueIndex = ({ keyIndex, indexes }: Shape): TableIndex | undefined =>
  keyIndex ?? indexes.find(isUnique);

const isPlainTimestamp = ({ kind, columns: [first, ...others], included }: TableIndex): boolean =>
  kind !== 'hash' &&
  first?.type === 'timestamp' &&
  first.values === 'ascending' &&
  first.nulls !== 1 &&
  others.length + included.length === 0;

/**
 * The inputs of the PostgreSQL size formulas, per table row. `*Indexes` count index entries, and the rest are bytes.
 * `otherIndexTuples` is for secondary indexes with inserts in random order, and `orderedIndexTuples` for the remaining
 * ones, except those on a timestamp alone.
 */
export const layOutPostgres = oncePer((layout: Layout) => {
  const table = findSizedShape(layout);
  // Adding this makes a sum NaN (does not apply) for a generated table without a secondary index. Otherwise it is 0.
  const zeroOrAbsent = sumOverIndexes(layout, () => 0);
  const unique = findUniqueIndex(table);
  const secondary = table.indexes.filter((index) => index !== unique && index.kind !== 'brin');
  const others = secondary.filter((index) => !isPlainTimestamp(index));
  const random = others.filter(({ kind, columns }) => kind === 'hash' || findInsertOrder(columns) === 'random');
  // The 23-byte header has room for the null bitmap of eight columns.
  const bitmap = usuallyHasNull(table.columns) ? align(23 + Math.ceil(table.columns.length / 8), 8) - 24 : 0;
  return {
    rowData: bitmap + laidOut(table.columns),
    keyData: unique === undefined ? 0 : laidOut([...unique.columns, ...unique.included]),
    uniqueIndexes: unique?.rows ?? 0,
    timestampIndexes: zeroOrAbsent + sumOf(secondary.filter(isPlainTimestamp), ({ rows }) => rows),
    otherIndexes: sumOf(others, ({ rows }) => rows),
    randomIndexes: sumOf(random, ({ rows }) => rows),
    otherIndexTuples: zeroOrAbsent + sumOf(random, sizeEntry),
    orderedIndexTuples: sumOf(others, sizeEntry) - sumOf(random, sizeEntry),
  };
});
