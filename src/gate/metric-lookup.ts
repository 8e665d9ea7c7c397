// Gives budgets access to a plan's metrics ("figures"). A headline figure is a metric of the plan's summary with a
// short id, such as `size` or `cost`. Each is derived from one or more ordinary metrics.
import {
  type Figure,
  type HeadlineFigures,
  type HeadlineId,
  isHeadlineId,
  type Plan,
  readResults,
} from '../model/index.ts';
import { measuresOwnKeys } from './figure-scope.ts';

/**
 * Looks up a metric by id. `bound` is set if the value is only a lower or upper bound, and `without` then lists the
 * unknown metrics that it omits. `grows` is set if the value increases without limit.
 */
export type Figures = Pick<ReadonlyMap<string, Pick<Figure, 'value' | 'bound' | 'without' | 'grows'>>, 'get'>;

/** Extends a lookup with the headline figures in `results`. */
export function withHeadlineFigures(figures: Figures, results: HeadlineFigures = {}): Figures {
  return {
    get: (id) => {
      const result = isHeadlineId(id) ? results[id] : undefined;
      if (result === undefined) return figures.get(id);
      const without = result.metrics.flatMap((metric) => figures.get(metric)?.without ?? []);
      return { ...result, without };
    },
  };
}

/**
 * Returns the lookup for a plan. Some designs store the dedup key in the application's own rows, which are not meant to
 * be cleaned up. For the size and cost of such keys, `bound` and `grows` are dropped, so that a budget compares the
 * plain value instead of failing because the value grows.
 */
export function readFigures(plan: Plan): Figures {
  const figures = withHeadlineFigures(plan.figures, readResults(plan));
  return {
    get: (id) => {
      const figure = figures.get(id);
      return figure && measuresOwnKeys(plan, id) ? { value: figure.value } : figure;
    },
  };
}

/** Replaces each headline id with the ids of the metrics that it is derived from. Keeps other ids. */
export const listMetrics = (plan: Plan, ids: readonly string[]): readonly string[] =>
  ids.flatMap((id) => (isHeadlineId(id) ? (readResults(plan)[id]?.metrics ?? []) : id));

const tableRequirement = 'it needs a throughput and a design with a dedup table';
const loadRequirement = `${tableRequirement}, in a database whose load is estimated`;
const priceRequirement = 'it needs --cost, a known size, every price and an instance that is large enough';

/** For each headline figure, the explanation to print if a plan has no value for it. */
export const missingFigureReasons: Readonly<Record<HeadlineId, string>> = {
  duplicates: 'no cause has a known rate',
  window: 'it needs a design that keeps keys for a known time',
  rows: 'it needs a throughput',
  size: 'it needs a throughput',
  disk: `${tableRequirement}, in a store whose disk you provision`,
  ram: 'it needs a throughput and an in-memory store, such as Redis',
  writes: tableRequirement,
  vcpus: loadRequirement,
  iops: loadRequirement,
  cost: priceRequirement,
  bill: `${priceRequirement}, and keys that are not in your own rows`,
};
