import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import type { Column } from '../inputs/input.ts';
import type { DerivedInput } from '../inputs/profile.ts';
import { isVariable } from '../schema/sql-types.ts';
import { modelledBytes, rowBytes } from './row-bytes.ts';
import { contentLength, furtherColumns, keyColumns, type StoreModel, sumOf } from './store-model.ts';

function storedBytes(column: Column): number {
  if (isVariable(column)) return contentLength(column);
  return { uuid: 16, int: 4, bigint: 8, timestamp: 8, smallint: 2, boolean: 1, text: 0, bytes: 0, jsonb: 0 }[
    column.type
  ];
}

const derived = {
  'rocksdb.rowData': {
    label: 'key and extra columns',
    unit: 'B/row',
    note: 'The size before compression.',
    from: ['inbox.key.type', 'inbox.key.length', 'inbox.key.columns', 'inbox.columns'],
    value: (profile) => sumOf([...keyColumns(profile), ...furtherColumns(profile)], storedBytes),
  },
} as const satisfies Record<string, DerivedInput>;

const bytes = {
  'inbox.freshHeapBytesPerRow': {
    label: 'bytes per row, fresh',
    unit: 'B/row',
    expression:
      '(rocksdb.rowData + rocksdbEntryBytes) * (inbox.key.isRandom > 0 ? rocksdbKeptRandom : rocksdbKeptAscending)',
    note: 'The size after compression. Ascending keys compress well because they share prefixes.',
    source: sections.otherStores,
  },
  'inbox.heapBytesPerRow': {
    label: 'bytes per row',
    unit: 'B/row',
    expression: 'inbox.freshHeapBytesPerRow * rocksdbLevels',
    note: 'Includes the space amplification of levelled compaction.',
    source: sections.otherStores,
  },
} as const satisfies Record<string, FigureDeclaration>;

const peak = {
  'inbox.peakBytes': {
    label: 'peak inbox size',
    unit: 'B',
    expression: 'inbox.bytes * rocksdbCompaction',
    note: 'A full compaction writes the new files before it deletes the old ones.',
    source: sections.otherStores,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** RocksDB, and stores built on it. */
export const rocksdb: StoreModel = {
  id: 'rocksdb',
  name: 'RocksDB',
  aliases: [],
  figures: { ...bytes, ...rowBytes([]) },
  replaces: { ...modelledBytes, ...peak },
  derived,
};
