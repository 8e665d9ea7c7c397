import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { layOutMongodb } from './mongodb-layout.ts';
import { readLayout } from './key-order.ts';
import { rowBytes } from './row-bytes.ts';
import type { LayoutInput, Store } from './store.ts';

const read = readLayout(layOutMongodb);

const derived = {
  'table.mongodb.keyData': {
    label: '_id after compression',
    unit: 'B/row',
    note: 'The characters of the key that its neighbours do not share.',
    value: read('keyData'),
  },
  'table.mongodb.fieldData': {
    label: 'extra fields',
    unit: 'B/row',
    note: 'Text and binary values are assumed not to compress.',
    value: read('fieldData'),
  },
  'table.mongodb.orderedIndexData': {
    label: 'entries of ascending secondary indexes',
    unit: 'B/row',
    note: 'The indexed values and their record ids.',
    value: read('orderedIndexData'),
  },
  'table.mongodb.randomIndexData': {
    label: 'entries of random secondary indexes',
    unit: 'B/row',
    note: 'The indexed values and their record ids.',
    value: read('randomIndexData'),
  },
  'table.mongodb.lacksTtlIndex': {
    label: 'a TTL needs its own index',
    unit: '1',
    note: '1 unless the profile declares a timestamp index or its own collection.',
    value: read('lacksTtlIndex'),
  },
} as const satisfies Record<string, LayoutInput>;

const source = sections.mongodb;
const rewritten = ' * (1 + table.mongodb.rewrittenShare)';

const sizeKeyIndex = (growth: string): string =>
  `table.hasRandomKeys ? table.mongodb.randomKeyEntry${growth} : (mongodbOrderedEntryBytes + table.mongodb.keyData) * mongodbBlocks`;

const sizeSecondary = (growth: string): string =>
  `table.mongodb.orderedIndexData * mongodbBlocks + table.mongodb.randomIndexData * mongodbRandomBlocks${growth}`;

const bytes = cite(source, {
  'table.mongodb.randomKeyEntry': step(
    'key index entry of a random key',
    'B/row',
    '(mongodbRandomEntryBytes + table.mongodb.keyData) * mongodbRandomBlocks',
  ),
  'table.mongodb.document': step(
    'document',
    'B/row',
    'mongodbDocumentBytes + table.mongodb.keyData + table.mongodb.fieldData',
  ),
  'table.freshHeapBytesPerRow': {
    label: 'bytes per document, fresh',
    unit: 'B/row',
    expression: 'table.mongodb.document + shortest(table.mongodb.document, mongodbWideBytes) * (mongodbBlocks - 1)',
    note: 'The size on disk with Snappy compression.',
  },
  'table.freshUniqueIndexBytesPerRow': {
    label: '_id index bytes per document, fresh',
    unit: 'B/row',
    expression: sizeKeyIndex(''),
    note: 'The size on disk with prefix compression.',
  },
  'table.freshSecondaryIndexBytesPerRow': {
    label: 'secondary index bytes per document, fresh',
    unit: 'B/row',
    expression: sizeSecondary(''),
    note: 'An entry does not repeat _id.',
  },
  'table.mongodb.rewrittenShare': {
    label: 'pages of a random index that a checkpoint rewrites',
    unit: 'share',
    expression: 'either(1 - exp(-mongodbRewriteTime * table.insertsPerSecond / table.rows), 0)',
    note: 'The file holds the old and the new version of these pages.',
    isIntermediate: true,
  },
  'table.heapBytesPerRow': {
    label: 'bytes per document',
    unit: 'B/row',
    expression: 'table.freshHeapBytesPerRow',
    note: 'Documents are appended, and the blocks of deleted ones are reused.',
  },
  'table.uniqueIndexBytesPerRow': {
    label: '_id index bytes per document',
    unit: 'B/row',
    expression: sizeKeyIndex(rewritten),
    note: 'Includes the blocks of the previous checkpoint.',
  },
  'table.secondaryIndexBytesPerRow': {
    label: 'secondary index bytes per document',
    unit: 'B/row',
    expression: sizeSecondary(rewritten),
    note: 'Includes the blocks of the previous checkpoint.',
  },
  'table.cleanupIndexBytesPerRow': {
    label: 'TTL index bytes per document',
    unit: 'B/row',
    expression: '(table.lacksTimeIndex + when(table.expires, table.mongodb.lacksTtlIndex)) * mongodbTtlEntryBytes',
    note: 'The index on expires_at. A delete job needs it too.',
  },
});

/** MongoDB with WiredTiger, as a member of a replica set. */
export const mongodb: Store = {
  id: 'mongodb',
  name: 'MongoDB',
  aliases: ['mongo'],
  medium: 'disk',
  rowId:
    'Make the dedup key the _id of the document that you insert, and ignore duplicate key errors on it. With insertMany, set ordered to false; otherwise, a duplicate drops the rest of the batch.',
  transactions: true,
  timePartitions: false,
  // The TTL monitor takes a minute. The snapshot history and checkpoint cleanup then hold the blocks. Fitted on 8.3.
  ttl: { lag: 15 * 60 },
  itemSizeLimit: 16 * 2 ** 20,
  model: {
    figures: {
      ...bytes,
      ...rowBytes(['UniqueIndex', 'SecondaryIndex'], ['table.cleanupIndexBytesPerRow'], 'table.mongodb.document'),
    },
    derived,
  },
};
