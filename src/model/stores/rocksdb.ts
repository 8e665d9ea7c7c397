import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { storeConstants } from '../formula/store-constants.ts';
import type { Column } from '../inputs/input.ts';
import {
  contentLength,
  type Layout,
  listKeyColumns,
  listValueColumns,
  sumOf,
  sumOverIndexes,
} from '../schema/layout.ts';
import { isVariable } from '../schema/sql-types.ts';
import { rowBytes } from './row-bytes.ts';
import type { LayoutInput, Store } from './store.ts';

function storedBytes(column: Column): number {
  if (isVariable(column)) return contentLength(column);
  return { uuid: 16, int: 4, bigint: 8, timestamp: 8, smallint: 2, boolean: 1, text: 0, bytes: 0, jsonb: 0 }[
    column.type
  ];
}

/** RocksDB has no secondary indexes. The application writes one more entry, which repeats the key. */
const sizeIndexes = (layout: Layout): number =>
  sumOverIndexes(
    layout,
    (columns) => storeConstants.rocksdbEntryBytes.value + sumOf([...columns, ...listKeyColumns(layout)], storedBytes),
  );

const sizePayload = (layout: Layout): number => sumOf(listValueColumns(layout).filter(isVariable), storedBytes);

const derived = {
  'table.rocksdb.rowData': {
    label: 'key and fixed-size extra columns',
    unit: 'B/row',
    note: 'The size before compression, with one more entry per secondary index.',
    value: (layout) =>
      sumOf([...listKeyColumns(layout), ...listValueColumns(layout)], storedBytes) -
      sizePayload(layout) +
      (sizeIndexes(layout) || 0),
  },
  'table.rocksdb.payloadData': {
    label: 'text and binary extra columns',
    unit: 'B/row',
    note: 'They are assumed not to compress.',
    value: sizePayload,
  },
} as const satisfies Record<string, LayoutInput>;

const bytes = {
  'table.freshHeapBytesPerRow': {
    label: 'bytes per row, fresh',
    unit: 'B/row',
    expression:
      '(table.rocksdb.rowData + rocksdbEntryBytes) * (table.hasRandomKeys ? rocksdbKeptRandom : rocksdbKeptAscending) + table.rocksdb.payloadData',
    note: 'The size after compression. Ascending keys compress well because they share prefixes.',
    source: sections.otherStores,
  },
  'table.heapBytesPerRow': {
    label: 'bytes per row',
    unit: 'B/row',
    expression: 'table.freshHeapBytesPerRow * rocksdbLevels',
    note: 'Includes the space amplification of levelled compaction.',
    source: sections.otherStores,
  },
} as const satisfies Record<string, FigureDeclaration>;

export const rocksdb: Store = {
  id: 'rocksdb',
  name: 'RocksDB',
  aliases: [],
  medium: 'disk',
  transactions: true,
  timePartitions: false,
  isPerConsumer: true,
  model: { figures: { ...bytes, ...rowBytes([]) }, derived, spaceFactor: storeConstants.rocksdbCompaction.value },
};
