import {
  type Figure,
  type HeadlineFigures,
  type HeadlineId,
  isHeadlineId,
  type Plan,
  readResults,
} from '../model/index.ts';
import { measuresOwnKeys } from './figure-scope.ts';

/** What a budget looks at: the figures of a plan, by id. */
export type Figures = Pick<ReadonlyMap<string, Pick<Figure, 'value' | 'bound' | 'without' | 'grows'>>, 'get'>;

/** Adds the figures of the summary under their short names. */
export function withResults(figures: Figures, results: HeadlineFigures = {}): Figures {
  return {
    get: (id) => {
      const result = isHeadlineId(id) ? results[id] : undefined;
      if (result === undefined) return figures.get(id);
      const without = result.metrics.flatMap((metric) => figures.get(metric)?.without ?? []);
      return { ...result, without };
    },
  };
}

/** Keys in the user's own rows are meant to stay, so a budget takes their size and price as they are, and not as a lower bound. */
export function readFigures(plan: Plan): Figures {
  const figures = withResults(plan.figures, readResults(plan));
  return {
    get: (id) => {
      const figure = figures.get(id);
      return figure && measuresOwnKeys(plan, id) ? { value: figure.value } : figure;
    },
  };
}

/** The metrics behind these ids. */
export const listMetrics = (plan: Plan, ids: readonly string[]): readonly string[] =>
  ids.flatMap((id) => (isHeadlineId(id) ? (readResults(plan)[id]?.metrics ?? []) : id));

const needsTable = 'it needs a throughput and a design with a dedup table';
const needsLoad = `${needsTable}, in a database whose load is estimated`;

/** Why a plan can lack a figure of the summary. */
export const requirements: Readonly<Record<HeadlineId, string>> = {
  duplicates: 'no cause has a known rate',
  window: 'it needs a design that keeps keys for a known time',
  rows: needsTable,
  size: 'it needs a throughput',
  disk: `${needsTable}, in a store whose disk you provision`,
  ram: 'it needs a throughput and an in-memory store, such as Redis',
  writes: needsTable,
  vcpus: needsLoad,
  iops: needsLoad,
  cost: 'it needs --cost, a known size, every price and an instance that is large enough',
};
