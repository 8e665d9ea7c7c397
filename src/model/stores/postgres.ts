import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { listKeyColumns, listValueColumns } from '../schema/layout.ts';
import {
  dueShareFormula,
  declareIntegerKeyFigures,
  integerPair,
  isIntegerPair,
  declareJitterFill,
  declarePageReads,
} from './key-order.ts';
import { commitFigures, declareOffsetLoad } from './load.ts';
import { laidOut, layOutPostgres } from './postgres-layout.ts';
import { checkpointFigures, postgresLoad } from './postgres-load.ts';
import { postgresOutbox } from './postgres-outbox.ts';
import { writeAhead } from './postgres-writes.ts';
import { cleanupIndex, rowBytes } from './row-bytes.ts';
import { type LayoutInput, relational, type SizeModel, type Store } from './store.ts';

/** The numbers that the formulas below read from the columns and indexes of a table. */
const layoutInputs = {
  'table.postgres.rowData': {
    label: 'column data per row',
    unit: 'B/row',
    note: 'The primary key, received_at and extra columns, with alignment padding.',
    value: (layout) => layOutPostgres(layout).rowData,
  },
  'table.postgres.keyData': {
    label: 'primary key data',
    unit: 'B/row',
    note: 'The partition, handler and key columns that the table has, with alignment padding.',
    value: (layout) => layOutPostgres(layout).keyData,
  },
  'table.postgres.integerKeyRowData': {
    label: 'column data with an (int, bigint) key',
    unit: 'B/row',
    note: 'The row with a partition number and an offset as the key.',
    value: (layout) => laidOut([...integerPair, { type: 'timestamp' }, ...listValueColumns(layout)]),
  },
  'table.postgres.keepsStreamsApart': {
    label: 'the key is a pair of integers',
    unit: '1',
    note: '1 for a key of two integer columns. PostgreSQL then splits pages at the new key instead of in the middle.',
    value: (layout) => Number(isIntegerPair(listKeyColumns(layout)) && laidOut(layout.primaryKey) <= 16),
  },
  'table.postgres.timestampIndexes': {
    label: 'timestamp indexes',
    unit: '1',
    note: 'The number of timestamp indexes in inbox.indexes.',
    value: (layout) => layOutPostgres(layout).timestampIndexes,
  },
  'table.postgres.otherIndexes': {
    label: 'other indexes',
    unit: '1',
    note: 'The number of other indexes in inbox.indexes. Their keys are assumed to be random.',
    value: (layout) => layOutPostgres(layout).otherIndexes,
  },
  'table.postgres.randomIndexes': {
    label: 'secondary indexes with random keys',
    unit: '1',
    note: 'The number of secondary indexes whose entries are not appended in order.',
    value: (layout) => layOutPostgres(layout).randomIndexes,
  },
  'table.postgres.otherIndexTuples': {
    label: 'tuple size of other indexes',
    unit: 'B/row',
    note: 'The sum of their index tuples, including line pointers.',
    value: (layout) => layOutPostgres(layout).otherIndexTuples,
  },
  'table.postgres.uniqueIndexes': {
    label: 'the table has a unique index',
    unit: '1',
    note: '0 if inbox.table.indexes has no unique index, otherwise 1.',
    value: (layout) => layOutPostgres(layout).uniqueIndexes,
  },
  'table.postgres.orderedIndexTuples': {
    label: 'tuple size of ascending indexes',
    unit: 'B/row',
    note: 'Entries of inbox.table.indexes that are appended in order, such as those of a surrogate key.',
    value: (layout) => layOutPostgres(layout).orderedIndexTuples,
  },
} as const satisfies Record<string, LayoutInput>;

/** An expression for the heap bytes per row. A page holds only whole rows, and long values go to TOAST storage. */
const expressHeapBytes = (tuple: string): string =>
  `${tuple} > toastThreshold ? ${tuple} * toastOverhead : heapPageBytes / (floor(heapPageUsable / ${tuple} / rowPerPage) * rowPerPage)`;

/** The entries in an inner page of a B-tree, which has one such page for that many leaves. */
const countFanOut = (tuple: string): string => `longest(1, floor(innerFill * indexPageUsable / ${tuple} / rowPerPage))`;

/** The formulas for dead rows, which remain until a vacuum runs and every transaction that could see them has ended. */
const deadRowFormulas = cite(sections.postgres, {
  'table.postgres.vacuumTrigger': step(
    'dead rows that start autovacuum',
    'row',
    'when(table.deletesRows, table.retention.vacuumThreshold + table.vacuumLag * table.sizedRows)',
  ),
  'table.postgres.deadUntilVacuum': {
    label: 'dead rows before a vacuum',
    unit: 'row',
    expression:
      'table.waitsForVacuum ? longest(table.postgres.vacuumTrigger, table.deletesPerSecond * vacuumNaptime) : 0 * table.sizedRows',
    note: 'Autovacuum checks once per minute and starts when dead rows exceed the threshold plus the scale factor.',
  },
  'table.postgres.deadShare': {
    label: 'dead rows ÷ live rows',
    unit: 'share',
    expression: 'table.postgres.deadUntilVacuum / table.sizedRows',
    note: 'Exceeds the scale factor if the window is only a few minutes long.',
  },
  'table.postgres.churnShare': step(
    'expired and dead rows per live row',
    'share',
    'table.dueShare + table.postgres.deadShare',
  ),
  'table.postgres.randomBloat': step(
    'bloat factor of an index of random keys',
    '1',
    'randomChurnBase + randomChurnSlope * table.postgres.churnShare',
  ),
  'table.postgres.orderedBloat': step(
    'bloat factor of an index of ordered keys',
    '1',
    '1 + ascendingChurnSlope * table.postgres.churnShare',
  ),
  'table.postgres.newRow': step('size of a new row', 'B/row', 'table.growthPerSecond / table.insertsPerSecond'),
  'table.postgres.peakBloat': step(
    'fraction of the usual bloat that a peak adds',
    'share',
    'capped(longest(table.vacuumLag, 0.2) / table.postgres.churnShare)',
  ),
  'table.postgres.peakRow': step(
    'size of a row that a peak adds',
    'B/row',
    'table.postgres.newRow + (table.bytesPerRow - table.postgres.newRow) * table.postgres.peakBloat',
  ),
  'table.maxBytes': {
    label: 'peak <table> size',
    unit: 'B',
    expression: 'total(table.peakBytes, (table.maxRows - table.peakRows) * table.postgres.peakRow) * table.spaceFactor',
    note: 'The storage that the table needs at the peak rate and with a backlog. Those rows bloat by no more than the scale factor or its default of 20%, whichever is larger.',
  },
  'table.deadRows': {
    label: 'dead rows',
    unit: 'row',
    expression: 'total(table.postgres.deadUntilVacuum, table.deletesPerSecond * effect.longestTransaction)',
    note: 'Deleted rows that wait for a vacuum or for the longest transaction to end.',
  },
});

/** The size formulas. A "stream" is one of several ascending key sequences that are interleaved in the same index. */
const sizeFormulas = cite(sections.postgres, {
  ...deadRowFormulas,
  ...declareJitterFill({ none: 'fillAscending', at200: '0.54', at5000: '0.73', at100000: 'fillRandom' }),
  'table.postgres.heapTuple': {
    label: 'heap tuple',
    unit: 'B/row',
    expression: 'align8((tupleHeaderBytes + table.postgres.rowData) / oneByte) * oneByte + linePointerBytes',
    note: 'The header, columns and line pointer of a row.',
  },
  'table.freshHeapBytesPerRow': {
    label: 'heap bytes per row, fresh',
    unit: 'B/row',
    expression: expressHeapBytes('table.postgres.heapTuple'),
    note: 'The page size divided by the whole rows that fit. Rows above 2 kB use TOAST storage.',
  },
  'table.postgres.streams': step('streams of ordered keys', '1', 'longest(1, either(table.key.streams, 1))'),
  'table.postgres.splitFill': step(
    'page fill if streams split pages in the middle',
    'share',
    'table.postgres.streams * (fillAscending * fillSplit) / ((table.postgres.streams - 1) * fillAscending + fillSplit)',
  ),
  'table.postgres.interleavedFill': {
    label: 'leaf density with interleaved streams',
    unit: 'share',
    expression: 'table.postgres.keepsStreamsApart ? fillAscending : table.postgres.splitFill',
    note: 'The last stream fills its pages to 90%. The others split pages in the middle and leave them half full.',
  },
  'table.postgres.jitterFill': {
    label: 'leaf density with jitter',
    unit: 'share',
    expression: 'table.jitterFill',
    note: 'Keys that arrive a page or more out of order split pages in the middle.',
  },
  'table.postgres.leafFill': {
    label: 'leaf density of the unique index',
    unit: 'share',
    expression:
      'table.hasRandomKeys ? fillRandom : shortest(table.postgres.interleavedFill, table.postgres.jitterFill)',
    note: 'How full the leaf pages are before any deletes. It depends on the key order.',
  },
  'table.postgres.indexTuple': {
    label: 'unique index tuple',
    unit: 'B/row',
    expression: 'align8((indexTupleHeaderBytes + table.postgres.keyData) / oneByte) * oneByte + linePointerBytes',
    note: 'The header, key columns and line pointer of an index entry.',
  },
  'table.postgres.keyLeafBytes': step(
    'leaf pages of the key index per row',
    'B/row',
    'table.postgres.indexTuple / table.postgres.leafFill * (heapPageBytes / indexPageUsable)',
  ),
  'table.postgres.keyFanOut': step(
    'entries in an inner page of the key index',
    '1',
    countFanOut('table.postgres.indexTuple'),
  ),
  'table.freshUniqueIndexBytesPerRow': {
    label: 'unique index bytes per row, fresh',
    unit: 'B/row',
    expression: 'when(table.postgres.uniqueIndexes, table.postgres.keyLeafBytes * (1 + 1 / table.postgres.keyFanOut))',
    note: 'Includes free space and inner pages.',
  },
  'table.postgres.sameTime': step(
    'rows that share a timestamp and its index entry',
    '1',
    'shortest(table.messagesPerTransaction, 200)',
  ),
  'table.postgres.postingList': step(
    'index entry of those rows',
    'B/row',
    'align8((indexTupleHeaderBytes + timeBytes + table.postgres.sameTime * tupleIdBytes) / oneByte) * oneByte + linePointerBytes',
  ),
  'table.postgres.sharesTime': step(
    'rows of a batch share a timestamp',
    '1',
    '(table.ownCommits > 0 ? 1 : table.messagesPerTransaction) > 1',
  ),
  'table.postgres.timestampTuple': {
    label: 'timestamp index tuple',
    unit: 'B/row',
    expression:
      'table.postgres.sharesTime ? table.postgres.postingList / table.postgres.sameTime : indexTupleHeaderBytes + timeBytes + linePointerBytes',
    note: 'Up to about 200 rows of one transaction share an entry, because their received_at is equal. Rows that commit on their own do not.',
  },
  'table.postgres.timeFanOut': step(
    'entries in an inner page of a timestamp index',
    '1',
    countFanOut('table.postgres.timestampTuple'),
  ),
  'table.postgres.timeIndex': step(
    'one timestamp index per row',
    'B/row',
    'table.postgres.timestampTuple / fillAscending * (heapPageBytes / indexPageUsable) * (1 + 1 / table.postgres.timeFanOut)',
  ),
  'table.postgres.orderedIndexes': step(
    'other ordered indexes per row',
    'B/row',
    'table.postgres.orderedIndexTuples / fillAscending * (heapPageBytes / indexPageUsable)',
  ),
  'table.postgres.timestampIndexBytesPerRow': {
    label: 'timestamp index bytes per row, fresh',
    unit: 'B/row',
    expression: 'table.postgres.timestampIndexes * table.postgres.timeIndex + table.postgres.orderedIndexes',
    note: 'Timestamps and surrogate keys ascend, so pages are filled to 90%.',
  },
  'table.postgres.otherFanOut': step(
    'entries in an inner page of a random index',
    '1',
    'longest(1, floor(innerFill * indexPageUsable * table.postgres.otherIndexes / table.postgres.otherIndexTuples / rowPerPage))',
  ),
  'table.postgres.otherIndexBytesPerRow': {
    label: 'other index bytes per row, fresh',
    unit: 'B/row',
    expression:
      'table.postgres.otherIndexTuples / fillRandom * (heapPageBytes / indexPageUsable) * (1 + 1 / table.postgres.otherFanOut)',
    note: 'The keys of these indexes are assumed to be random.',
  },
  'table.freshSecondaryIndexBytesPerRow': {
    label: 'secondary index bytes per row, fresh',
    unit: 'B/row',
    expression: 'table.postgres.timestampIndexBytesPerRow + table.postgres.otherIndexBytesPerRow',
    note: 'The indexes in inbox.indexes, before any deletes.',
  },
  'table.heapBytesPerRow': {
    label: 'heap bytes per row',
    unit: 'B/row',
    expression: 'table.freshHeapBytesPerRow * (table.deletesRows ? 1 + table.dueShare + table.postgres.deadShare : 1)',
    note: 'Includes expired rows and dead rows that have not been vacuumed.',
  },
  'table.postgres.keyBloat': step(
    'bloat factor of the key index',
    '1',
    'table.hasRandomKeys ? table.postgres.randomBloat : table.postgres.orderedBloat',
  ),
  'table.uniqueIndexBytesPerRow': {
    label: 'unique index bytes per row',
    unit: 'B/row',
    expression: 'table.freshUniqueIndexBytesPerRow * (table.deletesRows ? table.postgres.keyBloat : 1)',
    note: 'Deletes leave free space in pages that new keys only partly reuse.',
  },
  'table.postgres.bloatedIndexes': step(
    'secondary indexes with bloat',
    'B/row',
    'table.postgres.timestampIndexBytesPerRow * table.postgres.orderedBloat + table.postgres.otherIndexBytesPerRow * table.postgres.randomBloat',
  ),
  'table.secondaryIndexBytesPerRow': {
    label: 'secondary index bytes per row',
    unit: 'B/row',
    expression: 'table.deletesRows ? table.postgres.bloatedIndexes : table.freshSecondaryIndexBytesPerRow',
    note: 'The indexes in inbox.indexes, in the steady state.',
  },
});

const model: SizeModel = {
  figures: {
    ...dueShareFormula,
    ...sizeFormulas,
    ...cleanupIndex('table.postgres.timeIndex * table.postgres.orderedBloat'),
    ...rowBytes(['UniqueIndex', 'SecondaryIndex'], ['table.cleanupIndexBytesPerRow']),
    ...declareIntegerKeyFigures({
      heap: expressHeapBytes,
      index: (tuple) =>
        `${tuple} / fillAscending * (heapPageBytes / indexPageUsable) * (1 + 1 / ${countFanOut(tuple)})`,
    }),
    ...declarePageReads({ bytesPerRow: 'table.uniqueIndexBytesPerRow', pageBytes: 'heapPageBytes' }),
    ...writeAhead,
    ...commitFigures,
    ...checkpointFigures,
    ...postgresLoad.byCache,
  },
  derived: layoutInputs,
  roles: {
    offsets: declareOffsetLoad('walOffsetBytes', 'offsetCpuUnits'),
    outbox: postgresOutbox,
    'consumer-outbox': postgresOutbox,
  },
};

/** PostgreSQL, and PGlite, which has the same page layout. */
export const postgres: Store = {
  ...relational,
  id: 'postgres',
  name: 'PostgreSQL',
  aliases: ['postgresql', 'pglite'],
  // A third of a page minus overhead, in bytes: "index row size exceeds btree version 4 maximum 2704".
  longestKey: 2704,
  // The most partitions that the generated SQL was tested with: 30 d of hourly ones, plus those created in advance.
  provenPartitions: 769,
  model,
  load: postgresLoad,
};
