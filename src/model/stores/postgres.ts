import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import type { Column } from '../inputs/input.ts';
import type { DerivedInput } from '../inputs/profile.ts';
import { deletedShare, integerKeyFigures, integerPair, isIntegerPair, jitterFill, pageReads } from './key-order.ts';
import { indexTuple, laidOut, layOutPostgres } from './postgres-layout.ts';
import { postgresOutbox, writeAhead } from './postgres-writes.ts';
import { cleanupIndex, filePeak, modelledWithCleanup, rowBytes } from './row-bytes.ts';
import {
  furtherColumns,
  growsWithTime,
  keyColumns,
  ofIndexes,
  receivedAt,
  type StoreModel,
  sumOf,
  withDeclaredTable,
} from './store-model.ts';
import { primaryKeyColumns, primaryKeyPaths } from './table-layout.ts';
import { withTableVariants } from './table-variants.ts';

const others = (columns: readonly Column[]): readonly Column[] => columns.filter((column) => !growsWithTime(column));

const derived = {
  'postgres.rowData': {
    label: 'column data per row',
    unit: 'B/row',
    note: 'The primary key, received_at and extra columns, with alignment padding.',
    from: [...primaryKeyPaths, 'inbox.columns'],
    value: (profile) => laidOut([...primaryKeyColumns(profile), receivedAt, ...furtherColumns(profile)]),
  },
  'postgres.keyData': {
    label: 'primary key data',
    unit: 'B/row',
    note: 'The partition, handler and key columns that the table has, with alignment padding.',
    from: primaryKeyPaths,
    value: (profile) => laidOut(primaryKeyColumns(profile)),
  },
  'postgres.integerKeyRowData': {
    label: 'column data with an (int, bigint) key',
    unit: 'B/row',
    note: 'The row with a partition number and an offset as the key.',
    from: ['inbox.columns'],
    value: (profile) => laidOut([...integerPair, receivedAt, ...furtherColumns(profile)]),
  },
  'postgres.keepsStreamsApart': {
    label: 'the key is a pair of integers',
    unit: '1',
    note: '1 for a key of two integer columns. PostgreSQL then splits pages at the new key instead of in the middle.',
    from: primaryKeyPaths,
    value: (profile) => Number(isIntegerPair(keyColumns(profile)) && laidOut(primaryKeyColumns(profile)) <= 16),
  },
  'postgres.timestampIndexes': {
    label: 'timestamp indexes',
    unit: '1',
    note: 'The number of timestamp indexes in inbox.indexes.',
    from: ['inbox.indexes'],
    value: (profile) => ofIndexes(profile, (columns) => columns.filter(growsWithTime).length),
  },
  'postgres.otherIndexes': {
    label: 'other indexes',
    unit: '1',
    note: 'The number of other indexes in inbox.indexes. Their keys are assumed to be random.',
    from: ['inbox.indexes'],
    value: (profile) => ofIndexes(profile, (columns) => others(columns).length),
  },
  'postgres.otherIndexTuples': {
    label: 'tuple size of other indexes',
    unit: 'B/row',
    note: 'The sum of their index tuples, including line pointers.',
    from: ['inbox.indexes'],
    value: (profile) => ofIndexes(profile, (columns) => sumOf(others(columns), (column) => indexTuple([column]))),
  },
  'postgres.uniqueIndexes': {
    label: 'the table has a unique index',
    unit: '1',
    note: '0 if inbox.table.indexes has no unique index, otherwise 1.',
    from: [],
    value: () => 1,
  },
  'postgres.orderedIndexTuples': {
    label: 'tuple size of ascending indexes',
    unit: 'B/row',
    note: 'Entries of inbox.table.indexes that are appended in order, such as those of a surrogate key.',
    from: [],
    value: () => 0,
  },
} as const satisfies Record<string, DerivedInput>;

/** Bytes a row of the heap: whole rows share a page, and values of long rows lie in a table beside. */
const heap = (tuple: string): string =>
  `${tuple} > toastThreshold ? ${tuple} * toastOverhead : heapPageBytes / (floor(heapPageUsable / ${tuple} / rowPerPage) * rowPerPage)`;

/** Bytes a row of a B-tree: leaves at their fill, and the pages above them. */
const tree = (tuple: string, fill: string): string =>
  `${tuple} / ${fill} * (heapPageBytes / indexPageUsable) * (1 + 1 / longest(1, floor(innerFill * indexPageUsable / ${tuple} / rowPerPage)))`;

const randomChurn = '(randomChurnBase + randomChurnSlope * (inbox.dueShare + postgres.deadShare))';
const ascendingChurn = '(1 + ascendingChurnSlope * (inbox.dueShare + postgres.deadShare))';

/** Dead rows wait for a vacuum, and for the end of every transaction that could still see them. */
const dead = {
  'postgres.deadUntilVacuum': {
    label: 'dead rows before a vacuum',
    unit: 'row',
    expression:
      'inbox.retention.waitsForVacuum > 0 ? longest(inbox.deletesRows * (inbox.retention.vacuumThreshold + inbox.retention.vacuumLag * inbox.rows), inbox.deletesPerSecond * vacuumNaptime) : 0 * inbox.rows',
    note: 'Autovacuum checks once per minute and starts when dead rows exceed the threshold plus the scale factor.',
    source: sections.postgres,
  },
  'postgres.deadShare': {
    label: 'dead rows ÷ live rows',
    unit: 'share',
    expression: 'postgres.deadUntilVacuum / inbox.rows',
    note: 'Exceeds the scale factor if the window is only a few minutes long.',
    source: sections.postgres,
  },
  'inbox.deadRows': {
    label: 'dead rows',
    unit: 'row',
    expression: 'total(postgres.deadUntilVacuum, inbox.deletesPerSecond * effect.longestTransaction)',
    note: 'Deleted rows that wait for a vacuum or for the longest transaction to end.',
    source: sections.postgres,
  },
} as const satisfies Record<string, FigureDeclaration>;

const bytes = {
  ...dead,
  'postgres.heapTuple': {
    label: 'heap tuple',
    unit: 'B/row',
    expression: 'align8((tupleHeaderBytes + postgres.rowData) / oneByte) * oneByte + linePointerBytes',
    note: 'The header, columns and line pointer of a row.',
    source: sections.postgres,
  },
  'inbox.freshHeapBytesPerRow': {
    label: 'heap bytes per row, fresh',
    unit: 'B/row',
    expression: heap('postgres.heapTuple'),
    note: 'The page size divided by the whole rows that fit. Rows above 2 kB use TOAST storage.',
    source: sections.postgres,
  },
  'postgres.interleavedFill': {
    label: 'leaf density with interleaved streams',
    unit: 'share',
    expression:
      'postgres.keepsStreamsApart > 0 ? fillAscending : longest(1, either(inbox.key.streams, 1)) * (fillAscending * fillSplit) / ((longest(1, either(inbox.key.streams, 1)) - 1) * fillAscending + fillSplit)',
    note: 'The last stream fills its pages to 90%. The others split pages in the middle and leave them half full.',
    source: sections.postgres,
  },
  'postgres.jitterFill': {
    label: 'leaf density with jitter',
    unit: 'share',
    expression: jitterFill({ none: 'fillAscending', at200: '0.54', at5000: '0.73', at100000: 'fillRandom' }),
    note: 'Keys that arrive a page or more out of order split pages in the middle.',
    source: sections.postgres,
  },
  'postgres.leafFill': {
    label: 'leaf density of the unique index',
    unit: 'share',
    expression: 'inbox.key.isRandom > 0 ? fillRandom : shortest(postgres.interleavedFill, postgres.jitterFill)',
    note: 'How full the leaf pages are before any deletes. It depends on the key order.',
    source: sections.postgres,
  },
  'postgres.indexTuple': {
    label: 'unique index tuple',
    unit: 'B/row',
    expression: 'align8((indexTupleHeaderBytes + postgres.keyData) / oneByte) * oneByte + linePointerBytes',
    note: 'The header, key columns and line pointer of an index entry.',
    source: sections.postgres,
  },
  'inbox.freshUniqueIndexBytesPerRow': {
    label: 'unique index bytes per row, fresh',
    unit: 'B/row',
    expression: `postgres.uniqueIndexes * ${tree('postgres.indexTuple', 'postgres.leafFill')}`,
    note: 'Includes free space and inner pages.',
    source: sections.postgres,
  },
  'postgres.timestampTuple': {
    label: 'timestamp index tuple',
    unit: 'B/row',
    expression:
      'either(inbox.messagesPerTransaction, 1) > 1 ? (align8((indexTupleHeaderBytes + timeBytes + shortest(inbox.messagesPerTransaction, 200) * tupleIdBytes) / oneByte) * oneByte + linePointerBytes) / shortest(inbox.messagesPerTransaction, 200) : indexTupleHeaderBytes + timeBytes + linePointerBytes',
    note: 'Up to about 200 rows of one transaction share an entry, because their received_at is equal.',
    source: sections.postgres,
  },
  'postgres.timestampIndexBytesPerRow': {
    label: 'timestamp index bytes per row, fresh',
    unit: 'B/row',
    expression: `postgres.timestampIndexes * ${tree('postgres.timestampTuple', 'fillAscending')} + postgres.orderedIndexTuples / fillAscending * (heapPageBytes / indexPageUsable)`,
    note: 'Timestamps and surrogate keys ascend, so pages are filled to 90%.',
    source: sections.postgres,
  },
  'postgres.otherIndexBytesPerRow': {
    label: 'other index bytes per row, fresh',
    unit: 'B/row',
    expression:
      'postgres.otherIndexTuples / fillRandom * (heapPageBytes / indexPageUsable) * (1 + 1 / longest(1, floor(innerFill * indexPageUsable * postgres.otherIndexes / postgres.otherIndexTuples / rowPerPage)))',
    note: 'The keys of these indexes are assumed to be random.',
    source: sections.postgres,
  },
  'inbox.freshSecondaryIndexBytesPerRow': {
    label: 'secondary index bytes per row, fresh',
    unit: 'B/row',
    expression: 'postgres.timestampIndexBytesPerRow + postgres.otherIndexBytesPerRow',
    note: 'The indexes in inbox.indexes, before any deletes.',
    source: sections.postgres,
  },
  'inbox.heapBytesPerRow': {
    label: 'heap bytes per row',
    unit: 'B/row',
    expression: 'inbox.freshHeapBytesPerRow * (inbox.deletesRows > 0 ? 1 + inbox.dueShare + postgres.deadShare : 1)',
    note: 'Includes expired rows and dead rows that have not been vacuumed.',
    source: sections.postgres,
  },
  'inbox.uniqueIndexBytesPerRow': {
    label: 'unique index bytes per row',
    unit: 'B/row',
    expression: `inbox.freshUniqueIndexBytesPerRow * (inbox.deletesRows > 0 ? (inbox.key.isRandom > 0 ? ${randomChurn} : ${ascendingChurn}) : 1)`,
    note: 'Deletes leave free space in pages that new keys only partly reuse.',
    source: sections.postgres,
  },
  'inbox.secondaryIndexBytesPerRow': {
    label: 'secondary index bytes per row',
    unit: 'B/row',
    expression: `inbox.deletesRows > 0 ? postgres.timestampIndexBytesPerRow * ${ascendingChurn} + postgres.otherIndexBytesPerRow * ${randomChurn} : inbox.freshSecondaryIndexBytesPerRow`,
    note: 'The indexes in inbox.indexes, in the steady state.',
    source: sections.postgres,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** PostgreSQL, and PGlite, which lays out its pages in the same way. */
export const postgres: StoreModel = withTableVariants({
  id: 'postgres',
  name: 'PostgreSQL',
  aliases: ['postgresql', 'pglite'],
  // A third of a page less its bookkeeping: "index row size exceeds btree version 4 maximum 2704".
  longestKey: 2704,
  figures: {
    ...deletedShare,
    ...bytes,
    ...cleanupIndex(`${tree('postgres.timestampTuple', 'fillAscending')} * ${ascendingChurn}`),
    ...rowBytes(['UniqueIndex', 'SecondaryIndex'], ['inbox.cleanupIndexBytesPerRow']),
    ...integerKeyFigures({ heap, index: (tuple) => tree(tuple, 'fillAscending'), churn: ascendingChurn }),
    ...pageReads({ bytesPerRow: 'inbox.uniqueIndexBytesPerRow', pageBytes: 'heapPageBytes' }),
    ...writeAhead,
  },
  replaces: { ...modelledWithCleanup, ...filePeak },
  derived: withDeclaredTable(derived, layOutPostgres),
  outbox: postgresOutbox,
});
