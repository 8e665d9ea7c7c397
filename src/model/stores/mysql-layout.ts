import { innodbConstants } from '../formula/innodb-constants.ts';
import { storeConstants } from '../formula/store-constants.ts';
import { oncePer } from '../formula/once-per.ts';
import type { Column } from '../inputs/input.ts';
import { findInsertOrder } from '../schema/declared-table.ts';
import {
  contentLength,
  findCleanupIndex,
  findSizedShape,
  type Layout,
  type Shape,
  sumOf,
  sumOverIndexes,
} from '../schema/layout.ts';
import type { TableColumn, TableIndex } from '../schema/shape.ts';
import { isVariable } from '../schema/sql-types.ts';

/** Content up to this length stores its length in one byte, longer content in two. */
const shortContent = 255;
/** The id that InnoDB adds to a table without a usable primary key. */
const rowIdBytes = 6;
/** What a record keeps of a column in overflow pages. */
const pointerBytes = 20;

/** Bytes of a column, including its length bytes. InnoDB pads nothing. */
function storedBytes(column: Column): number {
  if (isVariable(column)) return contentLength(column) + (contentLength(column) > shortContent ? 2 : 1);
  return { uuid: 16, boolean: 1, smallint: 2, int: 4, bigint: 8, timestamp: 8, text: 0, bytes: 0, jsonb: 0 }[
    column.type
  ];
}

function sizeColumn(column: TableColumn): number {
  const { name, modifier = 0 } = column.sqlType;
  const fraction = Math.ceil(modifier / 2);
  const bytes: Readonly<Record<string, number | undefined>> = {
    datetime: 5 + fraction,
    timestamp: 4 + fraction,
    time: 3 + fraction,
    date: 3,
    mediumint: 3,
    enum: 1,
    binary: column.length,
    bit: column.length,
  };
  return (1 - (column.nulls ?? 0)) * (bytes[name] ?? storedBytes(column));
}

/**
 * The mean bytes of these columns in a record, plus the NULL bitmap. `nulls` is a column's fraction of NULLs, and is
 * undefined for NOT NULL.
 */
const sizeRecord = (columns: readonly TableColumn[]): number =>
  sumOf(columns, sizeColumn) + Math.ceil(columns.filter(({ nulls }) => nulls !== undefined).length / 8);

/** The index that holds the rows: the primary key, or else the first unique index without nullable columns. */
export const findClusteredIndex = ({ indexes }: Shape): TableIndex | undefined =>
  indexes.find(({ kind }) => kind === 'primary') ??
  indexes.find(({ kind, columns }) => kind === 'unique' && columns.every(({ nulls }) => nulls === undefined));

/** The numbers that the InnoDB formulas read. */
export const layOutMysql = oncePer((layout: Layout) => {
  const table = findSizedShape(layout);
  // Added to the index totals below. It is NaN ("does not apply") if a table that the planner lays out has no secondary
  // index, and otherwise 0.
  const zeroOrAbsent = sumOverIndexes(layout, () => 0);
  const clustered = findClusteredIndex(table);
  const key = clustered?.columns ?? [];
  const rowId = clustered === undefined ? rowIdBytes : 0;
  const keyData = rowId + sizeRecord(key);
  // A secondary entry ends with the primary key columns that it does not already contain.
  const entries = table.indexes
    .filter((index) => index !== clustered)
    .map(({ columns }) => [...new Set([...columns, ...key])]);
  const random = entries.filter((columns) => findInsertOrder(columns) === 'random');
  const ordered = entries.filter((columns) => findInsertOrder(columns) !== 'random');
  const data = rowId + sizeRecord(table.columns);
  const header = storeConstants.innodbRecordBytes.value + storeConstants.innodbSystemBytes.value;
  const isOffPage = header + data > innodbConstants.innodbLongestRecord.value;
  // The bytes of the remaining columns. The formulas add the key and an 8-byte received_at themselves.
  const further = data - keyData - storeConstants.timeBytes.value;
  return {
    keyData,
    furtherData: isOffPage ? pointerBytes : further,
    offPageData: isOffPage ? further : 0,
    cleanupIndexData: sizeRecord(findCleanupIndex(layout)?.columns ?? []),
    otherIndexes: zeroOrAbsent + random.length,
    otherIndexData: sumOf(random, (columns) => rowId + sizeRecord(columns) - keyData),
    orderedIndexRecords:
      zeroOrAbsent + sumOf(ordered, (columns) => storeConstants.innodbRecordBytes.value + rowId + sizeRecord(columns)),
  };
});
