import { sumOf } from '../../model/inputs.ts';
import { estimateLoad } from './estimate.ts';
import type { Measurement } from './measure.ts';
import type { PartSize } from './store.ts';
import type { MeasuredTable } from './table.ts';

/**
 * For each measured part of a table, the metrics of the size model whose sum estimates it. `keys` is Redis keys with
 * their values. `indexes` and `all` are for stores that report only a combined size.
 */
const metrics: Readonly<Record<PartSize['role'], readonly string[]>> = {
  heap: ['heapBytesPerRow'],
  'unique index': ['uniqueIndexBytesPerRow'],
  keys: ['heapBytesPerRow', 'uniqueIndexBytesPerRow'],
  'cleanup index': ['cleanupIndexBytesPerRow'],
  'secondary indexes': ['secondaryIndexBytesPerRow'],
  indexes: ['cleanupIndexBytesPerRow', 'secondaryIndexBytesPerRow'],
  all: ['bytesPerRow'],
};

/** The estimated and measured bytes per row of one part of a table, such as its heap or an index. */
export interface ComparedPart {
  readonly part: string;
  readonly modelled: number | undefined;
  readonly measured: number;
  /** The relative error, modelled / measured − 1. It is negative if the model underestimates. */
  readonly error: number | undefined;
  /** The fraction of page space in use, if the store reports it. */
  readonly fill?: number;
}

/** A measurement compared with the size model's estimate. */
export interface Comparison {
  readonly measurement: Measurement;
  readonly parts: readonly ComparedPart[];
  /** All parts together. */
  readonly total: ComparedPart;
}

/** Compares a measurement with the estimate for the same table, store and row count. */
export function compare(table: MeasuredTable, measurement: Measurement): Comparison {
  const readMetric = estimateLoad(table, measurement);
  const comparePart = (part: string, role: PartSize['role'], sizes: readonly PartSize[]): ComparedPart => {
    const measured = sizes.reduce((sum, { bytes }) => sum + bytes, 0) / measurement.rows;
    const knownMetrics = metrics[role].filter((name) => Number.isFinite(readMetric(name)));
    const model = knownMetrics.length === 0 ? undefined : sumOf(knownMetrics, readMetric);
    const [only] = sizes;
    return {
      part,
      modelled: model,
      measured,
      error: model === undefined ? undefined : model / measured - 1,
      ...(sizes.length === 1 && only?.fill !== undefined && { fill: only.fill }),
    };
  };
  const parts = roles.flatMap((role) => {
    const sizes = measurement.parts.filter((size) => size.role === role);
    const name = sizes.length > 2 ? `indexes (${sizes.length})` : sizes.map(({ part }) => part).join(', ');
    return sizes.length === 0 ? [] : [comparePart(name, role, sizes)];
  });
  return { measurement, parts, total: comparePart('all', 'all', measurement.parts) };
}

/** The order of the parts in the report. */
const roles = ['heap', 'unique index', 'keys', 'secondary indexes', 'cleanup index', 'indexes'] as const;
