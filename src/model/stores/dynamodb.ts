import { cite } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import type { Column } from '../inputs/input.ts';
import { contentLength, listKeyColumns, listValueColumns, sumOf, sumOverIndexes } from '../schema/layout.ts';
import { isVariable } from '../schema/sql-types.ts';
import { rowBytes, withoutBloat } from './row-bytes.ts';
import type { LayoutInput, Store } from './store.ts';

/**
 * The size of an attribute value in bytes. A string takes its UTF-8 length, and a number 1 byte per two digits plus 1.
 */
function countValueBytes(column: Column): number {
  if (isVariable(column)) return contentLength(column);
  return { uuid: 16, int: 6, bigint: 11, timestamp: 8, smallint: 4, boolean: 1, text: 0, bytes: 0, jsonb: 0 }[
    column.type
  ];
}

/** The numbers that the formulas below read from the columns and indexes of a table. */
const layoutInputs = {
  'table.dynamodb.keyData': {
    label: 'key value',
    unit: 'B/row',
    note: 'The total size of the key columns.',
    value: (layout) => sumOf(listKeyColumns(layout), countValueBytes),
  },
  'table.dynamodb.furtherData': {
    label: 'extra attributes',
    unit: 'B/row',
    note: 'Their values, plus an assumed 10 bytes per attribute name.',
    value: (layout) => sumOf(listValueColumns(layout), (column) => 10 + countValueBytes(column)),
  },
  'table.dynamodb.indexes': {
    label: 'global secondary indexes',
    unit: '1',
    note: 'The number of entries in inbox.indexes.',
    value: (layout) => sumOverIndexes(layout, () => 1),
  },
  'table.dynamodb.indexData': {
    label: 'secondary index attributes',
    unit: 'B/row',
    note: 'Their values, plus an assumed 10 bytes per attribute name.',
    value: (layout) => sumOverIndexes(layout, (columns) => sumOf(columns, (column) => 10 + countValueBytes(column))),
  },
} as const satisfies Record<string, LayoutInput>;

/** The size formulas. "Fresh" means before any deletes, and the "heap" is the items without their secondary indexes. */
const sizeFormulas = cite(sections.otherStores, {
  'table.dynamodb.attributeBytes': {
    label: 'attribute bytes per item',
    unit: 'B/row',
    expression: 'dynamodbNameBytes + table.dynamodb.keyData + dynamodbTimeBytes + table.dynamodb.furtherData',
    note: 'The size of the attribute names and values.',
  },
  'table.dynamodb.itemSize': {
    label: 'DynamoDB item size',
    unit: 'B/row',
    expression: 'table.itemSize',
    note: 'The stated row size, or the attribute names and values. Write units depend on it.',
  },
  'table.freshHeapBytesPerRow': {
    label: 'bytes per item, fresh',
    unit: 'B/row',
    expression: 'dynamodbItemBytes + table.dynamodb.attributeBytes',
    note: 'Storage is billed with 100 bytes of overhead per item.',
  },
  'table.freshSecondaryIndexBytesPerRow': {
    label: 'secondary index bytes per item, fresh',
    unit: 'B/row',
    expression:
      'table.dynamodb.indexes * (dynamodbItemBytes + dynamodbNameBytes + table.dynamodb.keyData) + table.dynamodb.indexData',
    note: 'Each projected item repeats the key.',
  },
  'table.writeUnitsPerRow': {
    label: 'write units per put',
    unit: '1',
    expression: 'ceil(table.dynamodb.itemSize / dynamodbWriteUnit)',
    note: 'One unit per KB, rounded up. A failed condition costs the same, and a transactional put costs double.',
  },
  'table.expiryLag': {
    label: 'TTL lag',
    unit: 's',
    expression: 'either(table.ttlLag, noTime)',
    note: 'DynamoDB typically removes expired items within two days, but guarantees no limit. Reads return them until then.',
  },
});

/** DynamoDB as a dedup store. Each key is written with a conditional put, and expires by TTL. */
export const dynamodb: Store = {
  id: 'dynamodb',
  name: 'DynamoDB',
  aliases: [],
  medium: 'items',
  rowId: 'Build the primary key of your item from the dedup key, and put the item only if it does not exist.',
  transactions: true,
  transactionItems: 100,
  timePartitions: false,
  ttl: { lag: 2 * 86_400 },
  itemSizeLimit: 400 * 1024,
  longestKey: 2048,
  model: {
    figures: {
      ...sizeFormulas,
      ...withoutBloat(['SecondaryIndex']),
      ...rowBytes(['SecondaryIndex'], [], 'table.dynamodb.attributeBytes'),
    },
    derived: layoutInputs,
  },
};
