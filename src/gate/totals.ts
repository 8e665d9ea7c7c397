import {
  type FleetRow,
  type HeadlineFigure,
  type HeadlineFigures,
  type HeadlineId,
  isPerShard,
  toFigure,
} from '../model/index.ts';

/** What one profile adds to the totals of `check`. */
export interface Part {
  readonly name: string;
  /** Absent if the profile could not be planned. */
  readonly results?: HeadlineFigures | undefined;
  readonly shards?: number | undefined;
}

export const toPart = ({ profile, subject = profile, printed, shards }: FleetRow): Part => ({
  name: subject,
  results: printed?.results,
  shards,
});

/**
 * For each metric, another one that a store can have instead: an in-memory store has RAM, but no disk or IOPS. If a
 * profile lacks a metric but has its counterpart, the metric counts as 0 and not as unknown in the total.
 */
const counterparts: Partial<Record<HeadlineId, HeadlineId>> = { disk: 'ram', ram: 'disk', iops: 'ram' };

export const lacksFigure = ({ results }: Part, id: HeadlineId): boolean =>
  (results?.[id] ?? results?.[counterparts[id] ?? id]) === undefined;

function readFigure({ results, shards = 1 }: Part, id: HeadlineId): HeadlineFigure | undefined {
  const figure = results?.[id];
  return figure && isPerShard(id) ? { ...figure, value: figure.value * shards } : figure;
}

/** Over all profiles and their shards. An invalid profile or an unknown figure makes the sum a lower bound. */
export function addFigures(parts: readonly Part[], id: HeadlineId): HeadlineFigure | undefined {
  const known = parts.flatMap((part) => readFigure(part, id) ?? []);
  if (known.length === 0 || parts.length === 1) return known[0];
  const isLowerBound =
    known.some(({ bound, basis }) => bound === 'at-least' || basis !== undefined) ||
    parts.some((part) => lacksFigure(part, id));
  const value = known.reduce((sum, each) => sum + (isLowerBound && each.bound === 'at-most' ? 0 : each.value), 0);
  const bound = isLowerBound ? 'at-least' : known.find((each) => each.bound !== undefined)?.bound;
  return { ...toFigure(id, value), ...(bound && { bound }) };
}
