import { cite, type Declarations, type FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { lowerFirst } from '../inputs/template.ts';

type IndexPart = 'UniqueIndex' | 'SecondaryIndex';

const freshPart = (part: IndexPart | 'Heap'): string => `table.fresh${part}BytesPerRow`;

const steadyPart = (part: IndexPart | 'Heap'): string => `table.${lowerFirst(part)}BytesPerRow`;

const total = (names: readonly string[]): string =>
  names.length === 1 ? names.join('') : `total(${names.join(', ')})`;

/** Adds up the heap and the indexes that a store model declares. */
export function rowBytes(
  indexes: readonly IndexPart[],
  cleanupIndexes: readonly string[] = [],
  itemSize = 'table.freshHeapBytesPerRow',
): Readonly<Record<string, FigureDeclaration>> {
  const modelled = ['table.steadyBytesPerRow', ...cleanupIndexes].join(' + ');
  return cite(sections.rowSize, {
    'table.freshBytesPerRow': {
      label: 'bytes per row, fresh',
      unit: 'B/row',
      expression: total(['table.freshHeapBytesPerRow', ...indexes.map(freshPart)]),
      note: 'One row and its index entries, before any deletes.',
    },
    'table.steadyBytesPerRow': {
      label: 'bytes per row, steady state',
      unit: 'B/row',
      expression: total(['table.heapBytesPerRow', ...indexes.map(steadyPart)]),
      note: 'One row and its declared indexes, including bloat from deletes.',
    },
    'table.bytesPerRow': {
      label: 'bytes per row',
      unit: 'B/row',
      expression: modelled,
      note: 'One row and all its index entries in the steady state, from the model of the store.',
    },
    'table.undeclaredBytesPerRow': {
      label: 'bytes per row beyond the declared columns',
      unit: 'B/row',
      expression: `either(positive(table.bytesPerRow - (${modelled})) * table.freshHeapBytesPerRow / table.heapBytesPerRow, 0 * oneByte)`,
      note: 'What a stated or measured row size adds to the model, without bloat. It is written like one more column.',
      isIntermediate: true,
    },
    'table.itemSize': {
      label: 'item size',
      unit: 'B/row',
      expression: `${itemSize} + table.undeclaredBytesPerRow`,
      note: 'The size of one row without indexes or bloat.',
    },
    'table.growthPerSecond': {
      label: 'growth while the window fills',
      unit: 'B/s',
      expression: 'table.insertsPerSecond * (table.freshBytesPerRow + table.undeclaredBytesPerRow)',
      note: 'No rows are removed until the first one expires.',
    },
    ...(indexes.length > 0 && indexBytes(total([...indexes.map(steadyPart), ...cleanupIndexes]))),
    ...againstMeasured,
  });
}

const indexBytes = (expression: string) =>
  cite(sections.rowSize, {
    'table.indexBytesPerRow': {
      label: 'index bytes per row',
      unit: 'B/row',
      expression,
      note: 'All indexes in the steady state, including the cleanup index.',
    },
    'table.indexBytes': {
      label: 'index size',
      unit: 'B',
      expression: 'table.rows * table.indexBytesPerRow',
      note: 'All indexes in the steady state, including the cleanup index.',
    },
    'table.measured.indexRatio': {
      label: 'measured ÷ estimated index bytes per row',
      unit: '1',
      expression: 'table.measured.indexBytesPerRow / table.indexBytesPerRow',
      note: 'A ratio well above 1 suggests an undeclared or bloated index.',
    },
  });

const againstMeasured = cite(sections.rowSize, {
  'table.steadyFactor': {
    label: 'steady state ÷ fresh',
    unit: '1',
    expression: 'table.steadyBytesPerRow / table.freshBytesPerRow',
    note: 'The growth caused by dead rows, expired rows and partly empty pages.',
  },
  'table.heapBytes': {
    label: 'table size without indexes',
    unit: 'B',
    expression: 'table.rows * table.heapBytesPerRow',
    note: 'The size of the rows alone.',
  },
  'table.measured.window': {
    label: 'window implied by the row count',
    unit: 's',
    expression: 'table.measured.rows / table.insertsPerSecond',
    note: 'The window that gives the measured rows at this throughput.',
  },
  'table.measured.heapBytesPerRow': {
    label: 'measured bytes per row without indexes',
    unit: 'B/row',
    expression: '(table.measured.bytes - table.measured.indexBytes) / table.measured.rows',
    note: 'The size of a row in the running store, excluding index entries.',
  },
  'table.measured.heapRatio': {
    label: 'measured ÷ estimated bytes per row without indexes',
    unit: '1',
    expression: 'table.measured.heapBytesPerRow / table.heapBytesPerRow',
    note: 'A ratio well above 1 suggests a stored payload or bloat.',
  },
  'table.measured.excessBytesPerRow': {
    label: 'unexplained bytes per row',
    unit: 'B/row',
    expression: 'positive(table.measured.heapBytesPerRow - table.heapBytesPerRow)',
    note: 'The payload size that would explain the measurement.',
  },
  'table.measured.spaceFactor': {
    label: 'measured size ÷ size limit',
    unit: '1',
    expression: 'table.measured.bytes / table.sizeLimit',
    note: 'Above 1 the store exceeds its limit, for example while a compaction holds old and new files.',
  },
});

/** Zero if the profile declares a timestamp index, or if rows are not deleted. */
export const cleanupIndex = (bytesPerRow: string): Record<string, FigureDeclaration> => ({
  'table.cleanupIndexBytesPerRow': {
    label: 'cleanup index bytes per row',
    unit: 'B/row',
    expression: `when(table.lacksTimeIndex, ${bytesPerRow})`,
    note: 'The index on received_at. Without it, each cleanup run scans the whole table.',
    source: sections.rowSize,
  },
});

const partLabels = { Heap: 'data', UniqueIndex: 'key index', SecondaryIndex: 'secondary index' };

/** The steady state of a store that reuses the space of removed rows. */
export function withoutBloat(indexes: readonly IndexPart[]): Declarations {
  const common = { unit: 'B/row', note: 'Removed rows leave no bloat.', source: sections.otherStores } as const;
  const parts = ['Heap' as const, ...indexes];
  return Object.fromEntries(
    parts.map((part) => [
      steadyPart(part),
      { ...common, label: `${partLabels[part]} bytes per row`, expression: freshPart(part) },
    ]),
  );
}
