import { atLeastZero, type Inputs, sumOf } from '../../absence.ts';
import type { Table } from '../../tables/derivation.ts';

/** Bytes per row before any deletes, and in the steady state. */
type Part = readonly [fresh: number, steady: number];

interface RowParts {
  readonly heap: Part;
  readonly unique?: Part;
  readonly secondary?: Part;
  /** The steady size of the index that cleanup needs if the table has none on a timestamp. */
  readonly cleanup?: number;
}

const none: Part = [Number.NaN, Number.NaN];

export const growBy = (fresh: number, factor: number): Part => [fresh, fresh * factor];

/** The totals of a row in any store, and their comparison with a measurement. */
export function addUpRow(
  { of, rows, inserts }: Table,
  { heap, unique = none, secondary = none, cleanup }: RowParts,
): Inputs {
  const fresh = sumOf(heap[0], unique[0], secondary[0]);
  const steady = sumOf(heap[1], unique[1], secondary[1]);
  const forCleanup = cleanup === undefined ? Number.NaN : cleanup * of('lacksTimeIndex');
  const indexes = sumOf(unique[1], secondary[1], forCleanup);
  const measuredHeap = (of('measured.bytes') - of('measured.indexBytes')) / of('measured.rows');
  return {
    freshHeapBytesPerRow: heap[0],
    heapBytesPerRow: heap[1],
    freshUniqueIndexBytesPerRow: unique[0],
    uniqueIndexBytesPerRow: unique[1],
    freshSecondaryIndexBytesPerRow: secondary[0],
    secondaryIndexBytesPerRow: secondary[1],
    cleanupIndexBytesPerRow: forCleanup,
    freshBytesPerRow: fresh,
    steadyBytesPerRow: steady,
    bytesPerRow: cleanup === undefined ? steady : steady + forCleanup,
    itemSize: heap[0],
    steadyFactor: steady / fresh,
    heapBytes: rows * heap[1],
    indexBytesPerRow: indexes,
    indexBytes: rows * indexes,
    'measured.window': of('measured.rows') / inserts,
    'measured.heapBytesPerRow': measuredHeap,
    'measured.heapRatio': measuredHeap / heap[1],
    'measured.indexRatio': of('measured.indexBytesPerRow') / indexes,
    'measured.excessBytesPerRow': atLeastZero(measuredHeap - heap[1]),
    'measured.spaceFactor': of('measured.bytes') / of('sizeLimit'),
  };
}
