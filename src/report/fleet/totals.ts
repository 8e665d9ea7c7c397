import { type FleetRow, type HeadlineFigure, type HeadlineId, isPerShard, toFigure } from '../../model/index.ts';

/**
 * For each metric, another one that a store can have instead: an in-memory store has RAM, but no disk or IOPS. If a
 * profile lacks a metric but has its counterpart, the metric counts as 0 and not as unknown in the total.
 */
const counterparts: Partial<Record<HeadlineId, HeadlineId>> = { disk: 'ram', ram: 'disk', iops: 'ram' };

function readFigure({ printed, shards = 1 }: FleetRow, id: HeadlineId): HeadlineFigure | undefined {
  const figure = printed?.results[id];
  return figure && isPerShard(id) ? { ...figure, value: figure.value * shards } : figure;
}

/** Over all profiles and their shards. An invalid profile or an unknown figure makes the sum a lower bound. */
export function addFigures(rows: readonly FleetRow[], id: HeadlineId): HeadlineFigure | undefined {
  const known = rows.flatMap((row) => readFigure(row, id) ?? []);
  if (known.length === 0 || rows.length === 1) return known[0];
  const isLowerBound =
    known.some(({ bound, basis }) => bound === 'at-least' || basis !== undefined) ||
    rows.some(({ printed }) => (printed?.results[id] ?? printed?.results[counterparts[id] ?? id]) === undefined);
  const value = known.reduce((sum, each) => sum + (isLowerBound && each.bound === 'at-most' ? 0 : each.value), 0);
  const bound = isLowerBound ? 'at-least' : known.find((each) => each.bound !== undefined)?.bound;
  return { ...toFigure(id, value), ...(bound && { bound }) };
}
