import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

type IndexPart = 'UniqueIndex' | 'SecondaryIndex';

const freshPart = (part: IndexPart): string => `inbox.fresh${part}BytesPerRow`;

const steadyPart = (part: IndexPart): string => `inbox.${part.charAt(0).toLowerCase()}${part.slice(1)}BytesPerRow`;

/** Added up, those left out that do not apply. */
const total = (names: readonly string[]): string =>
  names.length === 1 ? names.join('') : `total(${names.join(', ')})`;

/** The parts of a row that the model of a store declares, added up; which indexes it has is for the store to say. */
export function rowBytes(
  indexes: readonly IndexPart[],
  cleanupIndexes: readonly string[] = [],
): Readonly<Record<string, FigureDeclaration>> {
  return {
    'inbox.freshBytesPerRow': {
      label: 'bytes per row, fresh',
      unit: 'B/row',
      expression: total(['inbox.freshHeapBytesPerRow', ...indexes.map(freshPart)]),
      note: 'One row and its index entries, before any deletes.',
      source: sections.rowSize,
    },
    'inbox.steadyBytesPerRow': {
      label: 'bytes per row, steady state',
      unit: 'B/row',
      expression: total(['inbox.heapBytesPerRow', ...indexes.map(steadyPart)]),
      note: 'One row and its declared indexes, including bloat from deletes.',
      source: sections.rowSize,
    },
    ...(indexes.length > 0 && indexBytes(total([...indexes.map(steadyPart), ...cleanupIndexes]))),
    ...againstMeasured,
  };
}

const indexBytes = (expression: string) =>
  ({
    'inbox.indexBytesPerRow': {
      label: 'index bytes per row',
      unit: 'B/row',
      expression,
      note: 'All indexes in the steady state, including the cleanup index.',
      source: sections.rowSize,
    },
    'inbox.indexBytes': {
      label: 'index size',
      unit: 'B',
      expression: 'inbox.rows * inbox.indexBytesPerRow',
      note: 'All indexes in the steady state, including the cleanup index.',
      source: sections.rowSize,
    },
    'measured.indexRatio': {
      label: 'measured ÷ estimated index bytes per row',
      unit: '1',
      expression: 'measured.indexBytesPerRow / inbox.indexBytesPerRow',
      note: 'A ratio well above 1 suggests an undeclared or bloated index.',
      source: sections.rowSize,
    },
  }) as const satisfies Record<string, FigureDeclaration>;

/** What of the row bytes every store has, and what is measured against it. */
const againstMeasured = {
  'inbox.steadyFactor': {
    label: 'steady state ÷ fresh',
    unit: '1',
    expression: 'inbox.steadyBytesPerRow / inbox.freshBytesPerRow',
    note: 'The growth caused by dead rows, expired rows and partly empty pages.',
    source: sections.rowSize,
  },
  'inbox.heapBytes': {
    label: 'table size without indexes',
    unit: 'B',
    expression: 'inbox.rows * inbox.heapBytesPerRow',
    note: 'The size of the rows alone.',
    source: sections.rowSize,
  },
  'measured.window': {
    label: 'window implied by the row count',
    unit: 's',
    expression: 'inbox.measured.rows / inbox.insertsPerSecond',
    note: 'The window that gives the measured rows at this throughput.',
    source: sections.rowSize,
  },
  'measured.heapBytesPerRow': {
    label: 'measured bytes per row without indexes',
    unit: 'B/row',
    expression: '(inbox.measured.bytes - inbox.measured.indexBytes) / inbox.measured.rows',
    note: 'The size of a row in the running store, excluding index entries.',
    source: sections.rowSize,
  },
  'measured.heapRatio': {
    label: 'measured ÷ estimated bytes per row without indexes',
    unit: '1',
    expression: 'measured.heapBytesPerRow / inbox.heapBytesPerRow',
    note: 'A ratio well above 1 suggests a stored payload or bloat.',
    source: sections.rowSize,
  },
  'measured.excessBytesPerRow': {
    label: 'unexplained bytes per row',
    unit: 'B/row',
    expression: 'positive(measured.heapBytesPerRow - inbox.heapBytesPerRow)',
    note: 'The payload size that would explain the measurement.',
    source: sections.rowSize,
  },
  'measured.spaceFactor': {
    label: 'measured size ÷ size limit',
    unit: '1',
    expression: 'inbox.measured.bytes / inbox.sizeLimit',
    note: 'Above 1 the store exceeds its limit, for example while a compaction holds old and new files.',
    source: sections.rowSize,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** The figures of the sheet that a model of the row replaces; a row size given flat keeps those of the sheet. */
export const modelledBytes = {
  'inbox.bytesPerRow': {
    label: 'bytes per row',
    unit: 'B/row',
    expression: 'inbox.steadyBytesPerRow',
    note: 'One row and its index entries in the steady state, from the model of the store.',
    source: sections.rowSize,
  },
  'inbox.itemSize': {
    label: 'item size',
    unit: 'B/row',
    expression: 'inbox.freshHeapBytesPerRow',
    note: 'The size of one row without indexes or bloat.',
    source: sections.rowSize,
  },
  'inbox.partitionedPeakBytes': {
    label: 'peak size of a time-partitioned inbox',
    unit: 'B',
    expression: 'inbox.partitionedPeakRows * inbox.freshBytesPerRow',
    note: 'The size just before the oldest partition is dropped. Dropping partitions causes no bloat.',
    source: sections.rowSize,
  },
  'inbox.growthPerSecond': {
    label: 'growth while the window fills',
    unit: 'B/s',
    expression: 'inbox.insertsPerSecond * inbox.freshBytesPerRow',
    note: 'No rows are removed until the first one expires.',
    source: sections.rowSize,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** The same in a database, where the cleanup finds old rows by an index on received_at. */
export const modelledWithCleanup = {
  ...modelledBytes,
  'inbox.bytesPerRow': {
    ...modelledBytes['inbox.bytesPerRow'],
    expression: 'inbox.steadyBytesPerRow + inbox.cleanupIndexBytesPerRow',
    note: 'One row and its index entries in the steady state, including the cleanup index.',
  },
} as const satisfies Record<string, FigureDeclaration>;

/** The figure of that index; none where one is in inbox.indexes already, or where nothing deletes rows by their age. */
export const cleanupIndex = (bytesPerRow: string): Record<string, FigureDeclaration> => ({
  'inbox.cleanupIndexBytesPerRow': {
    label: 'cleanup index bytes per row',
    unit: 'B/row',
    expression: `inbox.lacksTimeIndex * (${bytesPerRow})`,
    note: 'The index on received_at. Without it, each cleanup run scans the whole table.',
    source: sections.rowSize,
  },
});

/** Stores whose files hold dead rows and rows due until new ones take their place. */
export const filePeak = {
  'inbox.peakBytes': {
    label: 'peak inbox size',
    unit: 'B',
    expression: 'inbox.deletesRows > 0 ? inbox.bytes : inbox.peakRows * inbox.freshBytesPerRow',
    note: 'The storage that the inbox needs. With deletes, the steady state already includes expired rows.',
    source: sections.rowSize,
  },
} as const satisfies Record<string, FigureDeclaration>;
