import { cite, step } from '../formula/figure.ts';
import { text } from '../inputs/profile.ts';
import { declareJitterFill, declarePageReads } from './key-order.ts';
import { commitFigures } from './load.ts';
import { layOutMysql } from './mysql-layout.ts';
import { innodbFigures, innodbLoad, innodbOffsets } from './mysql-load.ts';
import { innodbOutbox } from './mysql-outbox.ts';
import { cleanupIndex, rowBytes } from './row-bytes.ts';
import { type LayoutInput, relational, type SizeModel, type Store } from './store.ts';

const derived = {
  'table.mysql.isMariadb': {
    label: 'the server is MariaDB',
    unit: '1',
    note: '1 if inbox.store is mariadb, otherwise 0.',
    value: (_layout, profile, section) => Number(text(profile, `${section}.store`)?.toLowerCase() === 'mariadb'),
  },
  'table.mysql.keyData': {
    label: 'primary key size',
    unit: 'B/row',
    note: 'The columns of the primary key with their length bytes.',
    value: (layout) => layOutMysql(layout).keyData,
  },
  'table.mysql.furtherData': {
    label: 'size of extra columns',
    unit: 'B/row',
    note: 'All columns except the key and received_at, with their length bytes, or a pointer to them.',
    value: (layout) => layOutMysql(layout).furtherData,
  },
  'table.mysql.offPageData': {
    label: 'data in overflow pages',
    unit: 'B/row',
    note: 'A record that exceeds half a page keeps its extra columns in pages of their own.',
    value: (layout) => layOutMysql(layout).offPageData,
  },
  'table.mysql.cleanupIndexData': {
    label: 'size of the cleanup index columns',
    unit: 'B/row',
    note: 'The columns by which cleanup finds expired rows.',
    value: (layout) => layOutMysql(layout).cleanupIndexData,
  },
  'table.mysql.otherIndexes': {
    label: 'indexes on another column',
    unit: '1',
    note: 'How many of inbox.indexes are not on a timestamp; their keys are assumed to be random.',
    value: (layout) => layOutMysql(layout).otherIndexes,
  },
  'table.mysql.otherIndexData': {
    label: 'size of other indexed columns',
    unit: 'B/row',
    note: 'The indexed columns other than timestamps, with their length bytes.',
    value: (layout) => layOutMysql(layout).otherIndexData,
  },
  'table.mysql.orderedIndexRecords': {
    label: 'record size of ascending indexes',
    unit: 'B/row',
    note: 'Secondary index entries that are appended in order, including the primary key.',
    value: (layout) => layOutMysql(layout).orderedIndexRecords,
  },
} as const satisfies Record<string, LayoutInput>;

/** The factor for page overhead: the size of an InnoDB page divided by the bytes that it has for records. */
const page = 'innodbPageBytes / innodbPageUsable';
const layout = 'InnoDB page layout; compared with MySQL 9.6 and MariaDB 10.11';

/** Scales a page fill factor that was measured on MariaDB by the free pages that the planned server reserves. */
const withReserve = (fill: string): string => `${fill} * innodbReserved / table.mysql.reserved`;

/** Bytes per row in the half-empty last extent of an index with this many bytes per row in its pages. */
const unusedExtent = (inPages: string): string =>
  `table.sizedRows * ${inPages} > innodbExtentBytes / 2 ? innodbExtentBytes / 2 / table.sizedRows : 0 * oneByte`;

const bytes = cite(layout, {
  ...declareJitterFill({
    none: 'innodbFillAscending',
    at200: 'table.mysql.fillAt200',
    at5000: 'table.mysql.fillAt5000',
    at100000: 'table.mysql.randomFill',
  }),
  'table.mysql.reserved': {
    label: 'allocated ÷ used pages with unordered keys',
    unit: '1',
    expression: 'table.mysql.isMariadb ? innodbReserved : 1 / (1 - innodbSegmentReserve)',
    note: 'InnoDB keeps free pages in each index for page splits.',
    source: 'measured on MySQL 9.6 and MariaDB 10.11',
  },
  'table.mysql.randomFill': step('page fill with random keys', 'share', 'innodbFillRandom / table.mysql.reserved'),
  'table.mysql.fillAt200': step('page fill with 200 keys out of order', 'share', withReserve('0.52')),
  'table.mysql.fillAt5000': step('page fill with 5,000 keys out of order', 'share', withReserve('0.69')),
  'table.mysql.streamFill': step(
    'page fill with ordered streams',
    'share',
    `table.key.streams > 2 ? ${withReserve('innodbFillInterleaved')} : innodbFillAscending`,
  ),
  'table.mysql.pageFill': {
    label: 'page fill of the primary key',
    unit: 'share',
    expression: 'table.hasRandomKeys ? table.mysql.randomFill : shortest(table.mysql.streamFill, table.jitterFill)',
    note: 'Depends on key order. Interleaved streams add little, because InnoDB splits a page at the insert point. Reserved pages count as empty.',
    source: 'measured on MariaDB 10.11 and MySQL 9.6 with random, ascending, interleaved and out-of-order keys',
  },
  'table.mysql.recordBytes': {
    label: 'record in the primary key',
    unit: 'B/row',
    expression: 'innodbRecordBytes + innodbSystemBytes + table.mysql.keyData + timeBytes + table.mysql.furtherData',
    note: 'The header and the columns.',
    isIntermediate: true,
  },
  'table.mysql.offPageBytesPerRow': {
    label: 'bytes per row in overflow pages',
    unit: 'B/row',
    expression: 'ceil(table.mysql.offPageData * oneRow / innodbPageUsable / onePage) * innodbPageBytes * pagePerRow',
    note: 'Rows do not share overflow pages.',
    isIntermediate: true,
  },
  'table.mysql.pageBytesPerRow': {
    label: 'bytes per row in primary key pages',
    unit: 'B/row',
    expression: `table.mysql.recordBytes / table.mysql.pageFill * (${page})`,
    note: 'The record, including its part of the free space in pages.',
  },
  'table.mysql.extentBytesPerRow': {
    label: 'bytes per row in the unused end of the last extent',
    unit: 'B/row',
    expression: unusedExtent('table.mysql.pageBytesPerRow'),
    note: 'Beyond 32 pages an index grows by whole extents, and the last one is half empty on average.',
  },
  'table.freshHeapBytesPerRow': {
    label: 'bytes per row: primary key and row, before deletes',
    unit: 'B/row',
    expression:
      'table.mysql.pageBytesPerRow + table.mysql.offPageBytesPerRow + either(table.mysql.extentBytesPerRow, 0 * oneByte)',
    note: 'InnoDB keeps the row in its primary key, which is the unique index as well.',
  },
  'table.mysql.timestampIndexBytesPerRow': {
    label: 'bytes per row: indexes on a timestamp, before deletes',
    unit: 'B/row',
    expression: `table.mysql.orderedIndexRecords / innodbFillSecondary * (${page})`,
    note: 'Each entry repeats the primary key.',
  },
  'table.mysql.otherIndexBytesPerRow': {
    label: 'bytes per row: indexes on another column, before deletes',
    unit: 'B/row',
    expression: `(table.mysql.otherIndexes * (innodbRecordBytes + table.mysql.keyData) + table.mysql.otherIndexData) / innodbFillRandom * table.mysql.reserved * (${page})`,
    note: 'Each entry repeats the primary key; their keys are assumed to be random.',
  },
  'table.mysql.timestampExtent': step(
    'unused extent of the timestamp indexes',
    'B/row',
    unusedExtent('table.mysql.timestampIndexBytesPerRow'),
  ),
  'table.mysql.otherExtent': step(
    'unused extent of the other indexes',
    'B/row',
    unusedExtent('table.mysql.otherIndexBytesPerRow'),
  ),
  'table.freshSecondaryIndexBytesPerRow': {
    label: 'bytes per row: secondary indexes, before deletes',
    unit: 'B/row',
    expression:
      'table.mysql.timestampIndexBytesPerRow + table.mysql.timestampExtent + table.mysql.otherIndexBytesPerRow + table.mysql.otherExtent',
    note: 'The entries of all secondary indexes, with half an extent each for the ordered and the random ones.',
  },
  'table.mysql.cleanupPageBytesPerRow': {
    label: 'bytes per row in cleanup index pages',
    unit: 'B/row',
    expression: `(innodbRecordBytes + table.mysql.cleanupIndexData + table.mysql.keyData) / innodbFillSecondary * (${page})`,
    note: 'Each entry repeats the primary key.',
  },
  'table.mysql.cleanupExtent': step(
    'unused extent of the cleanup index',
    'B/row',
    unusedExtent('table.mysql.cleanupPageBytesPerRow'),
  ),
  'table.mysql.churn': {
    label: 'growth factor from deletes',
    unit: '1',
    expression: 'table.deletesRows ? innodbChurn : 1',
    note: 'InnoDB merges pages that deletes left half empty.',
    source: 'measured on MariaDB 10.11: 1.04 to 1.05',
  },
  'table.heapBytesPerRow': {
    label: 'bytes per row: primary key and row',
    unit: 'B/row',
    expression: 'table.freshHeapBytesPerRow * table.mysql.churn',
    note: 'Includes the free space that deletes leave in pages.',
  },
  'table.mysql.primaryTree': step(
    'primary key per row, without overflow pages',
    'B/row',
    'table.heapBytesPerRow + (table.mysql.addedInPage - table.mysql.offPageBytesPerRow) * table.mysql.churn',
  ),
  'table.mysql.searchedTree': step(
    'index that an insert searches, per row',
    'B/row',
    'unless(table.hasRandomKeys, table.mysql.otherIndexes) > 0 ? table.mysql.otherIndexBytesPerRow * table.mysql.churn : table.mysql.primaryTree',
  ),
  'table.secondaryIndexBytesPerRow': {
    label: 'bytes per row: secondary indexes',
    unit: 'B/row',
    expression: 'table.freshSecondaryIndexBytesPerRow * table.mysql.churn',
    note: 'Includes the free space that deletes leave in pages.',
  },
});

const model: SizeModel = {
  figures: {
    ...bytes,
    ...cleanupIndex('(table.mysql.cleanupPageBytesPerRow + table.mysql.cleanupExtent) * table.mysql.churn'),
    ...rowBytes(['SecondaryIndex'], ['table.cleanupIndexBytesPerRow']),
    // With an ascending primary key, such as an auto-increment id, the random secondary indexes are what must be cached.
    ...declarePageReads({
      isRandom: 'total(table.hasRandomKeys, table.mysql.otherIndexes) > 0',
      bytesPerRow: 'table.mysql.searchedTree',
      pageBytes: 'innodbPageBytes',
    }),
    ...commitFigures,
    ...innodbFigures,
    ...innodbLoad.byCache,
  },
  derived,
  roles: { offsets: innodbOffsets, outbox: innodbOutbox, 'consumer-outbox': innodbOutbox },
};

/** MySQL and MariaDB with InnoDB. */
export const mysql: Store = {
  ...relational,
  id: 'mysql',
  name: 'MySQL',
  aliases: ['mariadb', 'innodb'],
  isClustered: true,
  // For the row formats DYNAMIC and COMPRESSED.
  longestKey: 3072,
  partitionLimit: 8192,
  model,
  load: innodbLoad,
};
