import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import type { Column } from '../inputs/input.ts';
import { contentLength, listValueColumns, sumOf, sumOverIndexes } from '../schema/layout.ts';
import { isVariable } from '../schema/sql-types.ts';
import { dueShareFormula, declarePageReads } from './key-order.ts';
import { cleanupIndex, rowBytes } from './row-bytes.ts';
import { type LayoutInput, relational, type SizeModel, type Store } from './store.ts';

/** A text or blob of at least this many bytes needs two bytes for its serial type in the record header. */
const longContent = 58;

/** The bytes of a column's content plus its serial type. A timestamp is stored as milliseconds, in six bytes. */
function countStoredBytes(column: Column): number {
  if (isVariable(column)) return contentLength(column) + (contentLength(column) >= longContent ? 2 : 1);
  return (
    1 + { uuid: 16, int: 4, bigint: 8, timestamp: 6, smallint: 2, boolean: 0, text: 0, bytes: 0, jsonb: 0 }[column.type]
  );
}

/** The numbers that the formulas below read from the columns and indexes of a table. */
const layoutInputs = {
  'table.sqlite.keyData': {
    label: 'primary key data',
    unit: 'B/row',
    note: 'The key columns and their serial types.',
    value: (layout) => sumOf(layout.primaryKey, countStoredBytes),
  },
  'table.sqlite.furtherData': {
    label: 'extra columns',
    unit: 'B/row',
    note: 'The columns in inbox.columns and their serial types.',
    value: (layout) => sumOf(listValueColumns(layout), countStoredBytes),
  },
  'table.sqlite.indexes': {
    label: 'secondary indexes',
    unit: '1',
    note: 'The number of entries in inbox.indexes.',
    value: (layout) => sumOverIndexes(layout, () => 1),
  },
  'table.sqlite.indexData': {
    label: 'secondary index columns',
    unit: 'B/row',
    note: 'The indexed columns and their serial types.',
    value: (layout) => sumOverIndexes(layout, (columns) => sumOf(columns, countStoredBytes)),
  },
} as const satisfies Record<string, LayoutInput>;

/** The factor by which the unusable part of each page increases the size. */
const pageOverhead = 'sqlitePageBytes / sqlitePageUsable';

/**
 * The size formulas. "Fresh" means before any deletes, and the "heap" is the table without its secondary indexes.
 * `table.dueShare` is the fraction of rows that have expired and await cleanup.
 */
const sizeFormulas = cite(sections.otherStores, {
  'table.sqlite.pageFill': {
    label: 'page fill',
    unit: 'share',
    expression: 'table.hasRandomKeys ? sqliteFillRandom : sqliteFillAscending',
    note: 'SQLite balances entries across neighbouring pages, so even random keys fill them well.',
  },
  'table.freshHeapBytesPerRow': {
    label: 'bytes per row, WITHOUT ROWID, fresh',
    unit: 'B/row',
    expression: `(sqliteCellBytes + table.sqlite.keyData + sqliteTimeBytes + table.sqlite.furtherData) / table.sqlite.pageFill * (${pageOverhead})`,
    note: 'The row is stored in the primary key index.',
  },
  'table.sqlite.rowidIndex': step(
    'key index of a rowid table, per row',
    'B/row',
    '(sqliteCellBytes + table.sqlite.keyData + sqliteRowidBytes) / table.sqlite.pageFill',
  ),
  'table.sqlite.rowidBytesPerRow': {
    label: 'bytes per row in a rowid table, fresh',
    unit: 'B/row',
    expression: `(sqliteCellBytes + sqliteRowidBytes + table.sqlite.keyData + sqliteTimeBytes + table.sqlite.furtherData + table.sqlite.rowidIndex) * (${pageOverhead})`,
    note: 'An ordinary rowid table stores the key twice.',
  },
  'table.freshSecondaryIndexBytesPerRow': {
    label: 'secondary index bytes per row, fresh',
    unit: 'B/row',
    expression: `(table.sqlite.indexes * (sqliteCellBytes + table.sqlite.keyData) + table.sqlite.indexData) / sqliteFillAscending * (${pageOverhead})`,
    note: 'Each entry repeats the primary key.',
  },
  'table.heapBytesPerRow': {
    label: 'bytes per row, WITHOUT ROWID',
    unit: 'B/row',
    expression: 'table.freshHeapBytesPerRow * (table.deletesRows ? 1 + table.dueShare : 1)',
    note: 'Includes expired rows that await cleanup.',
  },
  'table.secondaryIndexBytesPerRow': {
    label: 'secondary index bytes per row',
    unit: 'B/row',
    expression: 'table.freshSecondaryIndexBytesPerRow * (table.deletesRows ? 1 + table.dueShare : 1)',
    note: 'Includes expired rows that await cleanup.',
  },
});

const model: SizeModel = {
  figures: {
    ...dueShareFormula,
    ...sizeFormulas,
    ...cleanupIndex(
      `(sqliteCellBytes + table.sqlite.keyData + sqliteTimeBytes) / sqliteFillAscending * (${pageOverhead}) * (1 + table.dueShare)`,
    ),
    ...rowBytes(['SecondaryIndex'], ['table.cleanupIndexBytesPerRow']),
    ...declarePageReads({ bytesPerRow: 'table.heapBytesPerRow', pageBytes: 'sqlitePageBytes' }),
  },
  derived: layoutInputs,
};

/** SQLite, with a table WITHOUT ROWID. */
export const sqlite: Store = {
  ...relational,
  id: 'sqlite',
  name: 'SQLite',
  aliases: [],
  timePartitions: false,
  itemSizeLimit: 1e9,
  model,
};
