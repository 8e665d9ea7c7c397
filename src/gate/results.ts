import {
  type Figure,
  type HeadlineFigures,
  type HeadlineId,
  isHeadlineId,
  isOfSelectedDesign,
  type Plan,
  readResults,
} from '../model/index.ts';

/** What a budget looks at: the figures of a plan, by id. */
export type Figures = Pick<ReadonlyMap<string, Pick<Figure, 'value' | 'bound' | 'without' | 'grows'>>, 'get'>;

/** Adds the figures of the summary under their short names. A size per 30 days has no upper bound. */
export function withResults(figures: Figures, results: HeadlineFigures = {}): Figures {
  return {
    get: (id) => {
      const result = isHeadlineId(id) ? results[id] : undefined;
      if (result === undefined) return figures.get(id);
      const without = result.metrics.flatMap((metric) => figures.get(metric)?.without ?? []);
      return { ...result, without, ...(result.basis === 'per 30 d' && { bound: 'at-least', grows: true }) };
    },
  };
}

export const readFigures = (plan: Plan): Figures => withResults(plan.figures, readResults(plan));

/** Duplicates are counted before any design removes them. */
export const dependsOnDesign = (id: string): boolean => isOfSelectedDesign(id) && id !== 'duplicates';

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
  size: `${needsTable}. For keys in your own rows, limit provision.dataBytes`,
  disk: `${needsTable}, in a store whose disk you provision`,
  ram: 'it needs a throughput and an in-memory store, such as Redis',
  writes: needsTable,
  vcpus: needsLoad,
  iops: needsLoad,
  cost: 'it needs --cost, a known size, every price and an instance that is large enough',
};
