import { cite, type Declarations, type FigureDeclaration, step } from '../formula/figure.ts';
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

/** The page fill at the table's key jitter, interpolated between measurements on a logarithmic scale. */
export function declareJitterFill({ none, at200, at5000, at100000 }: JitterFill): Declarations {
  const interpolate = (low: string, high: string, from: number, to: number): FigureDeclaration =>
    step(
      `page fill with ${from} to ${to} keys out of order`,
      'share',
      `${low} + (${high} - ${low}) * log(table.jitter / ${from}) / log(${to / from})`,
    );
  return {
    'table.jitter': step('keys out of order', '1', 'either(table.key.jitter / oneRow, 0)'),
    'table.fillTo200': interpolate(none, at200, 10, 200),
    'table.fillTo5000': interpolate(at200, at5000, 200, 5000),
    'table.fillTo100000': interpolate(at5000, at100000, 5000, 100_000),
    'table.jitterFill': step(
      'page fill with keys out of order',
      'share',
      `table.jitter <= 10 ? ${none} : table.jitter <= 200 ? table.fillTo200 : table.jitter <= 5000 ? table.fillTo5000 : table.jitter <= 100000 ? table.fillTo100000 : ${at100000}`,
    ),
  };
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
  /** A condition that holds if inserts land on random pages. */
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
    'table.writtenRows': step(
      'rows of the partition that receives inserts',
      'row',
      'shortest(table.rows, table.insertsPerSecond * table.droppedPartition)',
    ),
    'table.leafPages': {
      label: 'leaf pages of the key index',
      unit: 'page',
      expression: `table.writtenRows * ${bytesPerRow} / ${pageBytes}`,
      note: 'The pages that a random key can land on. With partitions, only the current one counts.',
    },
    'table.tailPages': step(
      'pages at the end of the index that ordered keys touch',
      'page',
      `longest(1, either(table.key.streams, 1)) * onePage + either(table.key.jitter, 0 * oneRow) * ${bytesPerRow} / ${pageBytes}`,
    ),
    'table.touchedPages': {
      label: 'leaf pages that inserts touch',
      unit: 'page',
      expression: `${isRandom} ? table.leafPages : shortest(table.leafPages, table.tailPages)`,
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
      expression: 'ifGiven(table.leafPages, shortest(table.touchedBytes, table.maxBytes))',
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
}

/**
 * The formulas for the size with an (int, bigint) key, to compare with a key that interleaves sequences in one column.
 */
export const declareIntegerKeyFigures = ({ heap, index }: PostgresExpressions): Record<string, FigureDeclaration> =>
  cite(sections.postgres, {
    'table.integerKey.heapTuple': step(
      'row with an integer key',
      'B/row',
      'align8((tupleHeaderBytes + table.postgres.integerKeyRowData) / oneByte) * oneByte + linePointerBytes',
    ),
    'table.integerKey.heapBytesPerRow': {
      label: 'heap bytes per row with an (int, bigint) key',
      unit: 'B/row',
      expression: heap('table.integerKey.heapTuple'),
      note: 'The row size with a partition number and an offset as the key.',
    },
    'table.integerKey.indexTuple': step(
      'index entry of an integer key',
      'B/row',
      'indexTupleHeaderBytes + integerPairBytes + linePointerBytes',
    ),
    'table.integerKey.indexBytesPerRow': {
      label: 'index bytes per row with an (int, bigint) key',
      unit: 'B/row',
      expression: index('table.integerKey.indexTuple'),
      note: 'With this key, interleaved streams fill index pages to 90%.',
    },
    'table.integerKey.savedPerRow': {
      label: 'bytes per row saved by an (int, bigint) key',
      unit: 'B/row',
      expression:
        'table.freshHeapBytesPerRow + table.freshUniqueIndexBytesPerRow - table.integerKey.heapBytesPerRow - table.integerKey.indexBytesPerRow',
      note: 'The saving in the heap and the unique index, before any deletes.',
    },
    'table.integerKey.steadyHeap': step(
      'steady heap bytes per row with an integer key',
      'B/row',
      'table.integerKey.heapBytesPerRow * table.heapBytesPerRow / table.freshHeapBytesPerRow',
    ),
    'table.integerKey.steadyIndex': step(
      'steady index bytes per row with an integer key',
      'B/row',
      'table.integerKey.indexBytesPerRow * (table.deletesRows ? table.postgres.orderedBloat : 1)',
    ),
    'table.integerKey.saved': {
      label: 'storage saved by an (int, bigint) key',
      unit: 'B',
      expression:
        'table.rows * (table.heapBytesPerRow + table.uniqueIndexBytesPerRow - table.integerKey.steadyHeap - table.integerKey.steadyIndex)',
      note: 'The saving over all rows in the steady state.',
    },
  });
