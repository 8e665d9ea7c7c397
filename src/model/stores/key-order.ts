import { cite, type FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import type { Column } from '../inputs/input.ts';
import { choice } from '../inputs/profile.ts';
import type { Layout } from '../schema/layout.ts';
import type { LayoutInput } from './store.ts';

/**
 * Turns a function that computes several named numbers from a layout into one reader per number. The function is also
 * told whether keys are time-ordered, because a layout does not distinguish those from strictly ascending keys.
 */
export const readLayout =
  <Name extends string>(layOut: (layout: Layout, isTimeOrdered: boolean) => Readonly<Record<Name, number>>) =>
  (name: Name): LayoutInput['value'] =>
  (layout, profile, section) =>
    layOut(layout, choice(profile, `${section}.key.order`) === 'time-ordered')[name];

/**
 * Expressions for the fraction of an index page that is filled, at a key jitter of 0, 200, 5,000 and 100,000 rows.
 * Jitter is how far out of order an ascending key may arrive.
 */
export interface JitterFill {
  readonly none: string;
  readonly at200: string;
  readonly at5000: string;
  readonly at100000: string;
}

/**
 * An expression for the page fill at the table's key jitter, interpolated between measurements on a logarithmic scale.
 */
export function expressJitterFill({ none, at200, at5000, at100000 }: JitterFill): string {
  const jitter = 'either(table.key.jitter, 0 * oneRow)';
  const interpolate = (low: string, high: string, from: number, to: number): string =>
    `${low} + (${high} - ${low}) * log(${jitter} / (${from} * oneRow)) / log(${to / from})`;
  return [
    `${jitter} <= 10 * oneRow ? ${none}`,
    `${jitter} <= 200 * oneRow ? ${interpolate(none, at200, 10, 200)}`,
    `${jitter} <= 5000 * oneRow ? ${interpolate(at200, at5000, 200, 5000)}`,
    `${jitter} <= 100000 * oneRow ? ${interpolate(at5000, at100000, 5000, 100_000)}`,
    at100000,
  ].join(' : ');
}

export const dueShareFormula = {
  'table.dueShare': {
    label: 'fraction of rows awaiting cleanup',
    unit: 'share',
    expression:
      'either(table.retention.interval / either(table.rows / table.insertsPerSecond, table.window), table.retention.batch / table.rows, 0)',
    note: 'The rows that expire between two cleanup runs, relative to the live rows.',
    source: sections.cleanup,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** Expressions that describe the B-tree that each insert searches. */
export interface InsertTree {
  readonly bytesPerRow: string;
  readonly pageBytes: string;
  /** An expression that is positive if inserts land on random pages. */
  readonly isRandom?: string;
}

/**
 * An expression for the fraction of the insert rate that cache misses cost. `rate` is the relative insert rate that was
 * measured at the miss rate `missesMeasured`; the added time per insert is scaled to this table's miss rate.
 */
const expressInsertLoss = (rate: string): string =>
  `1 - 1 / (1 + (1 / ${rate} - 1) / missesMeasured * table.missShare)`;

/**
 * The formulas for the index pages that inserts touch, and for the reads that result if those do not fit in the cache.
 */
export function declarePageReads({
  bytesPerRow,
  pageBytes,
  isRandom = 'table.hasRandomKeys',
}: InsertTree): Record<string, FigureDeclaration> {
  return cite(sections.cache, {
    'table.treeBytesPerRow': {
      label: 'key index bytes per row',
      unit: 'B/row',
      expression: bytesPerRow,
      note: 'The size per row of the B-tree that each insert searches.',
    },
    'table.leafPages': {
      label: 'leaf pages of the key index',
      unit: 'page',
      expression: `shortest(table.rows, table.insertsPerSecond * table.droppedPartition) * ${bytesPerRow} / ${pageBytes}`,
      note: 'The pages that a random key can land on. With partitions, only the current one counts.',
    },
    'table.touchedPages': {
      label: 'leaf pages that inserts touch',
      unit: 'page',
      expression: `${isRandom} > 0 ? table.leafPages : shortest(table.leafPages, longest(1, either(table.key.streams, 1)) * onePage + either(table.key.jitter, 0 * oneRow) * ${bytesPerRow} / ${pageBytes})`,
      note: 'All leaf pages for random keys, or the last page of each stream for ascending keys.',
    },
    'table.touchedBytes': {
      label: 'insert working set',
      unit: 'B',
      expression: `table.touchedPages * ${pageBytes}`,
      note: 'The part of the index that must be cached for inserts to avoid reads, over all shards.',
    },
    'table.hotBytes': {
      label: 'RAM for the hot index',
      unit: 'B',
      expression: 'given(table.leafPages) * shortest(table.touchedBytes, table.maxBytes)',
      note: 'The insert working set. With a stated row size, it is at most the whole table.',
    },
    'table.missShare': {
      label: 'cache miss rate of inserts',
      unit: 'share',
      expression: 'positive(1 - table.shards * table.memory / table.hotBytes)',
      note: 'The fraction of inserts that must read an index page first.',
    },
    'table.pagesPerInsert': {
      label: 'page reads per insert',
      unit: 'page/row',
      expression: 'table.missShare * pagePerRow',
      note: 'Zero while the hot index fits in memory.',
    },
    'table.readsPerSecond': {
      label: 'page reads',
      unit: 'page/s',
      expression: 'table.insertsPerSecond * table.pagesPerInsert',
      note: 'The random reads that inserts cause at the mean rate.',
    },
    'table.insertLossLow': {
      label: 'insert rate lost, at least',
      unit: 'share',
      expression: expressInsertLoss('bestUncachedRate'),
      note: 'Concurrent consumers hide most of the wait for a read, as long as the disk has the IOPS.',
    },
    'table.insertLossHigh': {
      label: 'insert rate lost, at most',
      unit: 'share',
      expression: expressInsertLoss('worstUncachedRate'),
      note: 'Measured with reads of 0.17 ms. Slower storage needs more concurrent consumers.',
    },
  });
}

/** The columns of a key that consists of a partition number and an offset. */
export const integerPair: readonly Column[] = [{ type: 'int' }, { type: 'bigint' }];

/**
 * Whether a key consists of two int, bigint or timestamp columns. PostgreSQL splits a page at the new entry only for
 * two fixed-size columns of up to 16 bytes in all, which keeps pages full when ascending sequences (streams)
 * interleave. With a single bigint and 24 streams, the measured fill was 51%.
 */
export const isIntegerPair = (key: readonly Column[]): boolean =>
  key.length === 2 && key.every(({ type }) => type === 'int' || type === 'bigint' || type === 'timestamp');

/** The parts of the PostgreSQL size model that `declareIntegerKeyFigures` needs, as expressions. */
interface PostgresExpressions {
  /** The heap bytes per row for a tuple size. */
  readonly heap: (tuple: string) => string;
  /** The bytes per row of an index with ascending keys, for a tuple size. */
  readonly index: (tuple: string) => string;
  /** The factor by which deletes bloat that index. */
  readonly churn: string;
}

/**
 * The formulas for the size with an (int, bigint) key, to compare with a key that interleaves sequences in one column.
 */
export const declareIntegerKeyFigures = ({
  heap,
  index,
  churn,
}: PostgresExpressions): Record<string, FigureDeclaration> =>
  cite(sections.postgres, {
    'table.integerKey.heapBytesPerRow': {
      label: 'heap bytes per row with an (int, bigint) key',
      unit: 'B/row',
      expression: heap(
        '(align8((tupleHeaderBytes + table.postgres.integerKeyRowData) / oneByte) * oneByte + linePointerBytes)',
      ),
      note: 'The row size with a partition number and an offset as the key.',
    },
    'table.integerKey.indexBytesPerRow': {
      label: 'index bytes per row with an (int, bigint) key',
      unit: 'B/row',
      expression: index('(indexTupleHeaderBytes + integerPairBytes + linePointerBytes)'),
      note: 'With this key, interleaved streams fill index pages to 90%.',
    },
    'table.integerKey.savedPerRow': {
      label: 'bytes per row saved by an (int, bigint) key',
      unit: 'B/row',
      expression:
        'table.freshHeapBytesPerRow + table.freshUniqueIndexBytesPerRow - table.integerKey.heapBytesPerRow - table.integerKey.indexBytesPerRow',
      note: 'The saving in the heap and the unique index, before any deletes.',
    },
    'table.integerKey.saved': {
      label: 'storage saved by an (int, bigint) key',
      unit: 'B',
      expression: `table.rows * (table.heapBytesPerRow + table.uniqueIndexBytesPerRow - table.integerKey.heapBytesPerRow * table.heapBytesPerRow / table.freshHeapBytesPerRow - table.integerKey.indexBytesPerRow * (table.deletesRows > 0 ? ${churn} : 1))`,
      note: 'The saving over all rows in the steady state.',
    },
  });
