import { findInsertOrder } from '../schema/declared-table.ts';
import {
  countCharacters,
  contentLength,
  type Layout,
  type LayoutColumn,
  listSecondaryIndexes,
  listValueColumns,
  sumOf,
  sumOverIndexes,
} from '../schema/layout.ts';
import { isVariable } from '../schema/sql-types.ts';
import { storeConstants } from '../formula/store-constants.ts';

/** What is left of a counter, a time or a repeated name after compression. */
const repeatedBytes = 2;
/** The leading characters that a time-ordered key shares with its neighbours. */
const sharedCharacters = { uuid: 12, other: 8 };
/** What is left of the type, name and length of a field, or of the punctuation around a part of a key. */
const framingBytes = 4;

const fixedBytes = { uuid: 16, bigint: 8, timestamp: 8, int: 4, smallint: 4, boolean: 1, text: 0, bytes: 0, jsonb: 0 };

/** The compressed bytes of a value. Text and binary content is assumed to be incompressible. */
function sizeValue(column: LayoutColumn): number {
  if (isVariable(column)) return contentLength(column);
  return column.values === 'random' || column.type === 'uuid' ? fixedBytes[column.type] : repeatedBytes;
}

/**
 * The compressed bytes of one key column within `_id`. `_id` is a string, so a UUID takes 36 characters. Of an
 * ascending UUID, only the leading characters compress, because the rest is random.
 */
function sizeKeyPart(column: LayoutColumn, isTimeOrdered: boolean): number {
  const characters = countCharacters([column]);
  if (column.values === 'random') return characters;
  if (column.type === 'uuid') return characters - sharedCharacters.uuid;
  const hasRandomEnd = isTimeOrdered && isVariable(column) && column.values !== 'few';
  return Math.max(repeatedBytes, hasRandomEnd ? characters - sharedCharacters.other : 0);
}

/** The numbers that the MongoDB formulas read. They count only the bytes that compression leaves. */
export function layOutMongodb(layout: Layout, isTimeOrdered: boolean) {
  const { primaryKey, existing } = layout;
  const indexes = listSecondaryIndexes(layout);
  const sizeIndexes = (areRandom: boolean, entryBytes: number): number =>
    sumOverIndexes(layout, (columns) =>
      (findInsertOrder(columns) === 'random') === areRandom ? entryBytes + sumOf(columns, sizeValue) : 0,
    );
  // Completing a claim removes its token.
  const fields = listValueColumns(layout).filter(({ name }) => name !== 'claim_token');
  return {
    keyData: sumOf(primaryKey, (column) => framingBytes + sizeKeyPart(column, isTimeOrdered)) - framingBytes,
    fieldData: sumOf(fields, (column) => framingBytes + sizeValue(column)),
    orderedIndexData: sizeIndexes(false, storeConstants.mongodbOrderedEntryBytes.value),
    randomIndexData: sizeIndexes(true, storeConstants.mongodbRandomEntryBytes.value),
    lacksTtlIndex: Number(existing === undefined && !indexes.some(({ columns }) => columns[0]?.use === 'time')),
  };
}
