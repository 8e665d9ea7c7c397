import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import type { Column } from '../inputs/input.ts';
import type { DerivedInput } from '../inputs/profile.ts';
import { isVariable } from '../schema/sql-types.ts';
import { modelledBytes, rowBytes } from './row-bytes.ts';
import { contentLength, furtherColumns, keyColumns, ofIndexes, type StoreModel, sumOf } from './store-model.ts';

/** Bytes of a value: UTF-8, or for a number one byte for two digits and one more. */
function valueBytes(column: Column): number {
  if (isVariable(column)) return contentLength(column);
  return { uuid: 16, int: 6, bigint: 11, timestamp: 8, smallint: 4, boolean: 1, text: 0, bytes: 0, jsonb: 0 }[
    column.type
  ];
}

const columnsFrom = ['inbox.key.type', 'inbox.key.length', 'inbox.key.columns'] as const;

const derived = {
  'dynamodb.keyData': {
    label: 'key value',
    unit: 'B/row',
    note: 'The total size of the key columns.',
    from: columnsFrom,
    value: (profile) => sumOf(keyColumns(profile), valueBytes),
  },
  'dynamodb.furtherData': {
    label: 'extra attributes',
    unit: 'B/row',
    note: 'Their values, plus an assumed 10 bytes per attribute name.',
    from: ['inbox.columns'],
    value: (profile) => sumOf(furtherColumns(profile), (column) => 10 + valueBytes(column)),
  },
  'dynamodb.indexes': {
    label: 'global secondary indexes',
    unit: '1',
    note: 'The number of entries in inbox.indexes.',
    from: ['inbox.indexes'],
    value: (profile) => ofIndexes(profile, (columns) => columns.length),
  },
  'dynamodb.indexData': {
    label: 'secondary index attributes',
    unit: 'B/row',
    note: 'Their values, plus an assumed 10 bytes per attribute name.',
    from: ['inbox.indexes'],
    value: (profile) => ofIndexes(profile, (columns) => sumOf(columns, (column) => 10 + valueBytes(column))),
  },
} as const satisfies Record<string, DerivedInput>;

const bytes = {
  'dynamodb.attributeBytes': {
    label: 'attribute bytes per item',
    unit: 'B/row',
    expression: 'dynamodbNameBytes + dynamodb.keyData + dynamodbTimeBytes + dynamodb.furtherData',
    note: 'The size of the attribute names and values.',
    source: sections.otherStores,
  },
  'dynamodb.itemSize': {
    label: 'DynamoDB item size',
    unit: 'B/row',
    expression: 'inbox.itemSize',
    note: 'The stated row size, or the attribute names and values. Write units depend on it.',
    source: sections.otherStores,
  },
  'inbox.freshHeapBytesPerRow': {
    label: 'bytes per item, fresh',
    unit: 'B/row',
    expression: 'dynamodbItemBytes + dynamodb.attributeBytes',
    note: 'Storage is billed with 100 bytes of overhead per item.',
    source: sections.otherStores,
  },
  'inbox.freshSecondaryIndexBytesPerRow': {
    label: 'secondary index bytes per item, fresh',
    unit: 'B/row',
    expression: 'dynamodb.indexes * (dynamodbItemBytes + dynamodbNameBytes + dynamodb.keyData) + dynamodb.indexData',
    note: 'Each projected item repeats the key.',
    source: sections.otherStores,
  },
  'inbox.heapBytesPerRow': {
    label: 'bytes per item',
    unit: 'B/row',
    expression: 'inbox.freshHeapBytesPerRow',
    note: 'Items have no bloat. Expired items are counted in the peak rows.',
    source: sections.otherStores,
  },
  'inbox.secondaryIndexBytesPerRow': {
    label: 'secondary index bytes per item',
    unit: 'B/row',
    expression: 'inbox.freshSecondaryIndexBytesPerRow',
    note: 'Index items have no bloat.',
    source: sections.otherStores,
  },
  'inbox.writeUnitsPerRow': {
    label: 'write units per put',
    unit: '1',
    expression: 'ceil(dynamodb.itemSize / dynamodbWriteUnit)',
    note: 'One unit per KB, rounded up. A failed condition costs the same, and a transactional put costs double.',
    source: sections.otherStores,
  },
  'inbox.expiryLag': {
    label: 'TTL lag',
    unit: 's',
    expression: 'inbox.expires * inbox.ttlLag',
    note: 'DynamoDB typically removes expired items within two days, but guarantees no limit. Reads return them until then.',
    source: sections.otherStores,
  },
} as const satisfies Record<string, FigureDeclaration>;

const peak = {
  'inbox.peakRows': {
    label: 'peak inbox rows',
    unit: 'row',
    expression:
      'workload.throughput * (window.requested + (inbox.expires > 0 ? inbox.expiryLag : either(inbox.retention.interval, 0 * window.requested))) * workload.handlers * rowPerMessage',
    note: 'Includes expired items for the typical TTL lag, so it is not an upper bound.',
    source: sections.otherStores,
  },
} as const satisfies Record<string, FigureDeclaration>;

/**
 * DynamoDB: a put on the condition that the key is new, with a time to live. How many items stand there does not
 * depend on their size, so `peakRows` is replaced beside a flat row size as well.
 */
export const dynamodb: StoreModel = {
  id: 'dynamodb',
  name: 'Amazon DynamoDB',
  aliases: [],
  // Of a partition key.
  longestKey: 2048,
  figures: { ...bytes, ...rowBytes(['SecondaryIndex']), ...peak },
  replaces: {
    ...modelledBytes,
    'inbox.itemSize': { ...modelledBytes['inbox.itemSize'], expression: 'dynamodb.attributeBytes' },
  },
  derived,
};
