import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import type { Column } from '../inputs/input.ts';
import { choice, type DerivedInput, type Profile, quantity, text } from '../inputs/profile.ts';
import { findInsertOrder, findTable, tablePaths } from '../schema/declared-table.ts';
import { findClusteredIndex } from './mysql-layout.ts';
import { findUniqueIndex } from './postgres-layout.ts';
import { impliesTimeIndex } from './store-model.ts';

/** Numbers about the order of keys and the leaving of rows that the formulas of every store read. */
export const orderInputs = (rowsLeaveBy: (profile: Profile) => string) =>
  ({
    'inbox.key.isRandom': {
      label: 'keys arrive in random order',
      unit: '1',
      note: '1 if inbox.key.order is random, otherwise 0.',
      from: [...tablePaths, 'inbox.store'],
      value: (profile) => Number(hasRandomKeys(profile)),
    },
    'inbox.expires': {
      label: 'rows expire by TTL',
      unit: '1',
      note: '1 if inbox.retention.kind is ttl, which is the default for stores that support it. Otherwise 0.',
      from: ['inbox.retention.kind', 'inbox.store'],
      value: (profile) => (rowsLeaveBy(profile) === 'ttl' ? 1 : 0),
    },
    'inbox.lacksTimeIndex': {
      label: 'cleanup needs its own index',
      unit: '1',
      note: '1 if rows are deleted and inbox.indexes has no timestamp index, otherwise 0.',
      from: ['inbox.retention.kind', 'inbox.store', 'inbox.indexes', 'inbox.table.columns'],
      value: (profile) => (rowsLeaveBy(profile) === 'delete' && impliesTimeIndex(profile) ? 1 : 0),
    },
    'inbox.retention.waitsForVacuum': {
      label: 'dead rows wait for autovacuum',
      unit: '1',
      note: '0 with a vacuum after each batch, otherwise 1.',
      from: ['inbox.retention.vacuum'],
      value: (profile) => (choice(profile, 'inbox.retention.vacuum') === 'after-batch' ? 0 : 1),
    },
    'inbox.retention.vacuumLag': {
      label: 'dead row fraction that triggers a vacuum',
      unit: 'share',
      note: 'inbox.retention.vacuumScaleFactor, or 0 with a vacuum after each batch.',
      from: ['inbox.retention.vacuum', 'inbox.retention.vacuumScaleFactor'],
      value: (profile) =>
        choice(profile, 'inbox.retention.vacuum') === 'after-batch'
          ? 0
          : (quantity(profile, 'inbox.retention.vacuumScaleFactor') ?? Number.NaN),
    },
  }) as const satisfies Record<string, DerivedInput>;

/** Orders in which a key is larger than those before it. */
const ordered = ['ascending', 'time-ordered'];

/** In a declared InnoDB table, the order of the clustered index counts, which may be a surrogate key. */
function hasRandomKeys(profile: Profile): boolean {
  const table = findTable(profile);
  if (table === undefined) return !ordered.some((word) => word === profile.inputs.get('inbox.key.order')?.value);
  const isClustered = /^(?:mysql|mariadb|innodb)$/i.test(text(profile, 'inbox.store') ?? '');
  const index = isClustered ? findClusteredIndex(table) : findUniqueIndex(table);
  return findInsertOrder(index?.columns ?? []) === 'random';
}

/** How full pages are by the distance between arrival order and key order. */
export interface JitterFill {
  readonly none: string;
  readonly at200: string;
  readonly at5000: string;
  readonly at100000: string;
}

/** Between two measured distances the fill lies on a line over their logarithms. */
export function jitterFill({ none, at200, at5000, at100000 }: JitterFill): string {
  const jitter = 'either(inbox.key.jitter, 0 * oneRow)';
  const between = (low: string, high: string, from: number, to: number): string =>
    `${low} + (${high} - ${low}) * log(${jitter} / (${from} * oneRow)) / log(${to / from})`;
  return [
    `${jitter} <= 10 * oneRow ? ${none}`,
    `${jitter} <= 200 * oneRow ? ${between(none, at200, 10, 200)}`,
    `${jitter} <= 5000 * oneRow ? ${between(at200, at5000, 200, 5000)}`,
    `${jitter} <= 100000 * oneRow ? ${between(at5000, at100000, 5000, 100_000)}`,
    at100000,
  ].join(' : ');
}

/** Rows that are due and still stand, as a share of the window. */
export const deletedShare = {
  'inbox.dueShare': {
    label: 'fraction of rows awaiting cleanup',
    unit: 'share',
    expression: 'either(inbox.retention.interval / window.requested, inbox.retention.batch / inbox.rows, 0)',
    note: 'The rows that expire between two cleanup runs, relative to the live rows.',
    source: sections.cleanup,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** The tree that each insert has to find its place in. */
export interface InsertTree {
  /** The figure with its bytes a row. */
  readonly bytesPerRow: string;
  /** The constant with its page size. */
  readonly pageBytes: string;
  /** An expression that is positive if inserts land on random pages. */
  readonly isRandom?: string;
}

/** The insert rate that is lost, by the measured rate of an index that misses most of its reads. */
const slowed = (rate: string): string => `1 - 1 / (1 + (1 / ${rate} - 1) / missesMeasured * inbox.missShare)`;

/** Will it keep up? The pages that inserts fall on against the memory that holds them. */
export function pageReads({
  bytesPerRow,
  pageBytes,
  isRandom = 'inbox.key.isRandom',
}: InsertTree): Record<string, FigureDeclaration> {
  return {
    'inbox.treeBytesPerRow': {
      label: 'key index bytes per row',
      unit: 'B/row',
      expression: bytesPerRow,
      note: 'The size per row of the B-tree that each insert searches.',
      source: sections.cache,
    },
    'inbox.leafPages': {
      label: 'leaf pages of the key index',
      unit: 'page',
      expression: `inbox.insertsPerSecond * shortest(window.requested, inbox.droppedPartition) * ${bytesPerRow} / ${pageBytes}`,
      note: 'The pages that a random key can land on. With partitions, only the current one counts.',
      source: sections.cache,
    },
    'inbox.touchedPages': {
      label: 'leaf pages that inserts touch',
      unit: 'page',
      expression: `${isRandom} > 0 ? inbox.leafPages : shortest(inbox.leafPages, longest(1, either(inbox.key.streams, 1)) * onePage + either(inbox.key.jitter, 0 * oneRow) * ${bytesPerRow} / ${pageBytes})`,
      note: 'All leaf pages for random keys, or the last page of each stream for ascending keys.',
      source: sections.cache,
    },
    'inbox.touchedBytes': {
      label: 'insert working set',
      unit: 'B',
      expression: `inbox.touchedPages * ${pageBytes}`,
      note: 'The part of the index that must be cached for inserts to avoid reads.',
      source: sections.cache,
    },
    'inbox.missShare': {
      label: 'cache miss rate of inserts',
      unit: 'share',
      expression: 'positive(1 - inbox.memory / inbox.touchedBytes)',
      note: 'The fraction of inserts that must read an index page first.',
      source: sections.cache,
    },
    'inbox.readsPerSecond': {
      label: 'page reads',
      unit: 'page/s',
      expression: 'inbox.insertsPerSecond * inbox.missShare * pagePerRow',
      note: 'The random reads that inserts cause at the mean rate.',
      source: sections.cache,
    },
    'inbox.insertLossLow': {
      label: 'insert rate lost, at least',
      unit: 'share',
      expression: slowed('rateFromCache'),
      note: 'Assumes that the page cache of the operating system serves the misses.',
      source: sections.cache,
    },
    'inbox.insertLossHigh': {
      label: 'insert rate lost, at most',
      unit: 'share',
      expression: slowed('rateFromDisk'),
      note: 'Assumes that every miss reads from disk.',
      source: sections.cache,
    },
  };
}

/** The key that keeps interleaved streams apart: the number of the stream and the position in it. */
export const integerPair: readonly Column[] = [{ type: 'int' }, { type: 'bigint' }];

/**
 * Whether PostgreSQL splits the pages of a key where a new entry falls. It does for two columns in entries of one
 * size up to 16 bytes, so for two integers; never for a key of one column (measured: a single bigint with 24 streams
 * fills pages to 0.51).
 */
export const isIntegerPair = (key: readonly Column[]): boolean =>
  key.length === 2 && key.every(({ type }) => type === 'int' || type === 'bigint' || type === 'timestamp');

/** How PostgreSQL lays out a heap tuple and an ascending index tuple, and what deletes add to such an index. */
interface Formulas {
  readonly heap: (tuple: string) => string;
  readonly index: (tuple: string) => string;
  readonly churn: string;
}

/** What the same inbox takes with an (int, bigint) key, to hold against a key that interleaves streams. */
export const integerKeyFigures = ({ heap, index, churn }: Formulas): Record<string, FigureDeclaration> => ({
  'integerKey.heapBytesPerRow': {
    label: 'heap bytes per row with an (int, bigint) key',
    unit: 'B/row',
    expression: heap(
      '(align8((tupleHeaderBytes + postgres.integerKeyRowData) / oneByte) * oneByte + linePointerBytes)',
    ),
    note: 'The row size with a partition number and an offset as the key.',
    source: sections.postgres,
  },
  'integerKey.indexBytesPerRow': {
    label: 'index bytes per row with an (int, bigint) key',
    unit: 'B/row',
    expression: index('(indexTupleHeaderBytes + integerPairBytes + linePointerBytes)'),
    note: 'With this key, interleaved streams fill index pages to 90%.',
    source: sections.postgres,
  },
  'integerKey.savedPerRow': {
    label: 'bytes per row saved by an (int, bigint) key',
    unit: 'B/row',
    expression:
      'inbox.freshHeapBytesPerRow + inbox.freshUniqueIndexBytesPerRow - integerKey.heapBytesPerRow - integerKey.indexBytesPerRow',
    note: 'The saving in the heap and the unique index, before any deletes.',
    source: sections.postgres,
  },
  'integerKey.saved': {
    label: 'storage saved by an (int, bigint) key',
    unit: 'B',
    expression: `inbox.rows * (inbox.heapBytesPerRow + inbox.uniqueIndexBytesPerRow - integerKey.heapBytesPerRow * inbox.heapBytesPerRow / inbox.freshHeapBytesPerRow - integerKey.indexBytesPerRow * (inbox.deletesRows > 0 ? ${churn} : 1))`,
    note: 'The saving over all rows in the steady state.',
    source: sections.postgres,
  },
});
