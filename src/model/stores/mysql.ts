import type { FigureDeclaration } from '../formula/figure.ts';
import type { Column } from '../inputs/input.ts';
import { type DerivedInput, text } from '../inputs/profile.ts';
import { jitterFill, pageReads } from './key-order.ts';
import { layOutMysql, storedBytes } from './mysql-layout.ts';
import { cleanupIndex, filePeak, modelledWithCleanup, rowBytes } from './row-bytes.ts';
import { furtherColumns, growsWithTime, ofIndexes, type StoreModel, sumOf, withDeclaredTable } from './store-model.ts';
import { primaryKeyColumns, primaryKeyPaths } from './table-layout.ts';
import { withTableVariants } from './table-variants.ts';

const others = (columns: readonly Column[]): readonly Column[] => columns.filter((column) => !growsWithTime(column));

const derived = {
  'mysql.isMariadb': {
    label: 'the server is MariaDB',
    unit: '1',
    note: '1 if inbox.store is mariadb, otherwise 0.',
    from: ['inbox.store'],
    value: (profile) => Number(text(profile, 'inbox.store') === 'mariadb'),
  },
  'mysql.keyData': {
    label: 'primary key size',
    unit: 'B/row',
    note: 'The columns of the primary key with their length bytes.',
    from: primaryKeyPaths,
    value: (profile) => sumOf(primaryKeyColumns(profile), storedBytes),
  },
  'mysql.furtherData': {
    label: 'size of extra columns',
    unit: 'B/row',
    note: 'All columns except the key and received_at, with their length bytes.',
    from: ['inbox.columns'],
    value: (profile) => sumOf(furtherColumns(profile), storedBytes),
  },
  'mysql.timestampIndexes': {
    label: 'indexes on a timestamp',
    unit: '1',
    note: 'How many of inbox.indexes are on a timestamp.',
    from: ['inbox.indexes'],
    value: (profile) => ofIndexes(profile, (columns) => columns.filter(growsWithTime).length),
  },
  'mysql.otherIndexes': {
    label: 'indexes on another column',
    unit: '1',
    note: 'How many of inbox.indexes are not on a timestamp; their keys are assumed to be random.',
    from: ['inbox.indexes'],
    value: (profile) => ofIndexes(profile, (columns) => others(columns).length),
  },
  'mysql.otherIndexData': {
    label: 'size of other indexed columns',
    unit: 'B/row',
    note: 'The indexed columns other than timestamps, with their length bytes.',
    from: ['inbox.indexes'],
    value: (profile) => ofIndexes(profile, (columns) => sumOf(others(columns), storedBytes)),
  },
  'mysql.orderedIndexRecords': {
    label: 'record size of ascending indexes',
    unit: 'B/row',
    note: 'Entries of inbox.table.indexes that are appended in order, including the primary key.',
    from: [],
    value: () => 0,
  },
} as const satisfies Record<string, DerivedInput>;

const page = 'innodbPageBytes / innodbPageUsable';
const layout = 'InnoDB page layout; compared with MySQL 9.6 and MariaDB 10.11';

/** A fill measured on MariaDB, adjusted to the pages that this server reserves. */
const withReserve = (fill: string): string => `${fill} * innodbReserved / mysql.reserved`;

const bytes = {
  'mysql.reserved': {
    label: 'allocated ÷ used pages with unordered keys',
    unit: '1',
    expression: 'mysql.isMariadb > 0 ? innodbReserved : 1 / (1 - innodbSegmentReserve)',
    note: 'InnoDB keeps free pages in each index for page splits.',
    source: 'measured on MySQL 9.6 and MariaDB 10.11',
  },
  'mysql.pageFill': {
    label: 'page fill of the primary key',
    unit: 'share',
    expression: `inbox.key.isRandom > 0 ? innodbFillRandom / mysql.reserved : shortest(either(inbox.key.streams, 1) > 2 ? ${withReserve('innodbFillInterleaved')} : innodbFillAscending, ${jitterFill({ none: 'innodbFillAscending', at200: withReserve('0.52'), at5000: withReserve('0.69'), at100000: 'innodbFillRandom / mysql.reserved' })})`,
    note: 'Depends on key order. Interleaved streams add little, because InnoDB splits a page at the insert point. Reserved pages count as empty.',
    source: 'measured on MariaDB 10.11 and MySQL 9.6 with random, ascending, interleaved and out-of-order keys',
  },
  'mysql.pageBytesPerRow': {
    label: 'bytes per row in primary key pages',
    unit: 'B/row',
    expression: `(innodbRecordBytes + innodbSystemBytes + mysql.keyData + timeBytes + mysql.furtherData) / mysql.pageFill * (${page})`,
    note: 'The record, including its part of the free space in pages.',
    source: layout,
  },
  'mysql.extentBytesPerRow': {
    label: 'bytes per row in the unused end of the last extent',
    unit: 'B/row',
    expression:
      'inbox.rows * mysql.pageBytesPerRow > innodbExtentBytes / 2 ? innodbExtentBytes / 2 / inbox.rows : 0 * oneByte',
    note: 'Beyond 32 pages an index grows by whole extents, and the last one is half empty on average.',
    source: layout,
  },
  'inbox.freshHeapBytesPerRow': {
    label: 'bytes per row: primary key and row, before deletes',
    unit: 'B/row',
    expression: 'mysql.pageBytesPerRow + either(mysql.extentBytesPerRow, 0 * oneByte)',
    note: 'InnoDB keeps the row in its primary key, which is the unique index as well.',
    source: layout,
  },
  'mysql.timestampIndexBytesPerRow': {
    label: 'bytes per row: indexes on a timestamp, before deletes',
    unit: 'B/row',
    expression: `(mysql.timestampIndexes * (innodbRecordBytes + timeBytes + mysql.keyData) + mysql.orderedIndexRecords) / innodbFillSecondary * (${page})`,
    note: 'Each entry repeats the primary key.',
    source: layout,
  },
  'mysql.otherIndexBytesPerRow': {
    label: 'bytes per row: indexes on another column, before deletes',
    unit: 'B/row',
    expression: `(mysql.otherIndexes * (innodbRecordBytes + mysql.keyData) + mysql.otherIndexData) / innodbFillRandom * mysql.reserved * (${page})`,
    note: 'Each entry repeats the primary key; their keys are assumed to be random.',
    source: layout,
  },
  'inbox.freshSecondaryIndexBytesPerRow': {
    label: 'bytes per row: secondary indexes, before deletes',
    unit: 'B/row',
    expression: 'mysql.timestampIndexBytesPerRow + mysql.otherIndexBytesPerRow',
    note: 'The entries of all secondary indexes.',
    source: layout,
  },
  'mysql.churn': {
    label: 'growth factor from deletes',
    unit: '1',
    expression: 'inbox.deletesRows > 0 ? innodbChurn : 1',
    note: 'InnoDB merges pages that deletes left half empty.',
    source: 'measured on MariaDB 10.11: 1.04 to 1.05',
  },
  'inbox.heapBytesPerRow': {
    label: 'bytes per row: primary key and row',
    unit: 'B/row',
    expression: 'inbox.freshHeapBytesPerRow * mysql.churn',
    note: 'Includes the free space that deletes leave in pages.',
    source: layout,
  },
  'inbox.secondaryIndexBytesPerRow': {
    label: 'bytes per row: secondary indexes',
    unit: 'B/row',
    expression: 'inbox.freshSecondaryIndexBytesPerRow * mysql.churn',
    note: 'Includes the free space that deletes leave in pages.',
    source: layout,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** MySQL and MariaDB with InnoDB: the row lies in the primary key. */
export const mysql: StoreModel = withTableVariants({
  id: 'mysql',
  name: 'MySQL or MariaDB with InnoDB',
  aliases: ['mariadb', 'innodb'],
  // Of the row formats DYNAMIC and COMPRESSED.
  longestKey: 3072,
  figures: {
    ...bytes,
    ...cleanupIndex(`(innodbRecordBytes + timeBytes + mysql.keyData) / innodbFillSecondary * (${page}) * mysql.churn`),
    ...rowBytes(['SecondaryIndex'], ['inbox.cleanupIndexBytesPerRow']),
    // With an ascending primary key, such as an auto-increment id, the random secondary indexes are what must be cached.
    ...pageReads({
      isRandom: 'total(inbox.key.isRandom, mysql.otherIndexes)',
      bytesPerRow:
        '((1 - inbox.key.isRandom) * either(mysql.otherIndexes, 0) > 0 ? mysql.otherIndexBytesPerRow * mysql.churn : inbox.heapBytesPerRow)',
      pageBytes: 'innodbPageBytes',
    }),
  },
  replaces: { ...modelledWithCleanup, ...filePeak },
  derived: withDeclaredTable(derived, layOutMysql),
});
