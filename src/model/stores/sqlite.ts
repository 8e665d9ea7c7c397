import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import type { Column } from '../inputs/input.ts';
import type { DerivedInput } from '../inputs/profile.ts';
import { isVariable } from '../schema/sql-types.ts';
import { deletedShare, pageReads } from './key-order.ts';
import { cleanupIndex, filePeak, modelledWithCleanup, rowBytes } from './row-bytes.ts';
import { contentLength, furtherColumns, ofIndexes, type StoreModel, sumOf } from './store-model.ts';
import { primaryKeyColumns, primaryKeyPaths } from './table-layout.ts';
import { withTableVariants } from './table-variants.ts';

/** Content from this length on needs a type number of two bytes. */
const longContent = 58;

/** Content of a column and its type number in the record header; a time is milliseconds in six bytes. */
function storedBytes(column: Column): number {
  if (isVariable(column)) return contentLength(column) + (contentLength(column) >= longContent ? 2 : 1);
  return (
    1 + { uuid: 16, int: 4, bigint: 8, timestamp: 6, smallint: 2, boolean: 0, text: 0, bytes: 0, jsonb: 0 }[column.type]
  );
}

const derived = {
  'sqlite.keyData': {
    label: 'primary key data',
    unit: 'B/row',
    note: 'The key columns and their serial types.',
    from: primaryKeyPaths,
    value: (profile) => sumOf(primaryKeyColumns(profile), storedBytes),
  },
  'sqlite.furtherData': {
    label: 'extra columns',
    unit: 'B/row',
    note: 'The columns in inbox.columns and their serial types.',
    from: ['inbox.columns'],
    value: (profile) => sumOf(furtherColumns(profile), storedBytes),
  },
  'sqlite.indexes': {
    label: 'secondary indexes',
    unit: '1',
    note: 'The number of entries in inbox.indexes.',
    from: ['inbox.indexes'],
    value: (profile) => ofIndexes(profile, (columns) => columns.length),
  },
  'sqlite.indexData': {
    label: 'secondary index columns',
    unit: 'B/row',
    note: 'The indexed columns and their serial types.',
    from: ['inbox.indexes'],
    value: (profile) => ofIndexes(profile, (columns) => sumOf(columns, storedBytes)),
  },
} as const satisfies Record<string, DerivedInput>;

const page = 'sqlitePageBytes / sqlitePageUsable';

const bytes = {
  'sqlite.pageFill': {
    label: 'page fill',
    unit: 'share',
    expression: 'inbox.key.isRandom > 0 ? sqliteFillRandom : sqliteFillAscending',
    note: 'SQLite balances entries across neighbouring pages, so even random keys fill them well.',
    source: sections.otherStores,
  },
  'inbox.freshHeapBytesPerRow': {
    label: 'bytes per row, WITHOUT ROWID, fresh',
    unit: 'B/row',
    expression: `(sqliteCellBytes + sqlite.keyData + sqliteTimeBytes + sqlite.furtherData) / sqlite.pageFill * (${page})`,
    note: 'The row is stored in the primary key index.',
    source: sections.otherStores,
  },
  'sqlite.rowidBytesPerRow': {
    label: 'bytes per row in a rowid table, fresh',
    unit: 'B/row',
    expression: `(sqliteCellBytes + sqliteRowidBytes + sqlite.keyData + sqliteTimeBytes + sqlite.furtherData + (sqliteCellBytes + sqlite.keyData + sqliteRowidBytes) / sqlite.pageFill) * (${page})`,
    note: 'An ordinary rowid table stores the key twice.',
    source: sections.otherStores,
  },
  'inbox.freshSecondaryIndexBytesPerRow': {
    label: 'secondary index bytes per row, fresh',
    unit: 'B/row',
    expression: `(sqlite.indexes * (sqliteCellBytes + sqlite.keyData) + sqlite.indexData) / sqliteFillAscending * (${page})`,
    note: 'Each entry repeats the primary key.',
    source: sections.otherStores,
  },
  'inbox.heapBytesPerRow': {
    label: 'bytes per row, WITHOUT ROWID',
    unit: 'B/row',
    expression: 'inbox.freshHeapBytesPerRow * (inbox.deletesRows > 0 ? 1 + inbox.dueShare : 1)',
    note: 'Includes expired rows that await cleanup.',
    source: sections.otherStores,
  },
  'inbox.secondaryIndexBytesPerRow': {
    label: 'secondary index bytes per row',
    unit: 'B/row',
    expression: 'inbox.freshSecondaryIndexBytesPerRow * (inbox.deletesRows > 0 ? 1 + inbox.dueShare : 1)',
    note: 'Includes expired rows that await cleanup.',
    source: sections.otherStores,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** SQLite, with a table WITHOUT ROWID. */
export const sqlite: StoreModel = withTableVariants({
  id: 'sqlite',
  name: 'SQLite',
  aliases: [],
  figures: {
    ...deletedShare,
    ...bytes,
    ...cleanupIndex(
      `(sqliteCellBytes + sqlite.keyData + sqliteTimeBytes) / sqliteFillAscending * (${page}) * (1 + inbox.dueShare)`,
    ),
    ...rowBytes(['SecondaryIndex'], ['inbox.cleanupIndexBytesPerRow']),
    ...pageReads({ bytesPerRow: 'inbox.heapBytesPerRow', pageBytes: 'sqlitePageBytes' }),
  },
  replaces: { ...modelledWithCleanup, ...filePeak },
  derived,
});
