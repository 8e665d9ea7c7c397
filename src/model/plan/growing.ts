import type { Figure } from '../formula/figure.ts';
import type { Profile } from '../inputs/profile.ts';
import { isUncleaned } from '../tables/uncleaned.ts';

/** For each kind of table (`keys` is the inbox): the ids of its window metrics, and of its row count metrics. */
const metricsByRole = [
  ['keys', ['window.requested', 'window.effective', 'window.mean'], ['inbox.rows', 'inbox.coveringRows']],
  ['dedup-table', ['narrowCheck.window'], ['narrowCheck.rows']],
  ['outbox', [], ['outbox.rows']],
] as const;

const sizeUnits: ReadonlySet<string> = new Set(['row', 'page', 'B']);

/**
 * Marks metrics as growing lower bounds, in place: the windows and row counts of tables that have no cleanup, and every
 * size that is computed from those row counts.
 */
export function markGrowing(profile: Profile, figures: Map<string, Figure>): void {
  const uncleaned = metricsByRole.filter(([role]) => isUncleaned(profile, role));
  const read = (id: string): number => figures.get(id)?.value ?? Number.NaN;
  const ids = new Set<string>(uncleaned.flatMap(([, , rows]) => rows));
  if (!profile.inputs.has('inbox.rowRetention')) ids.add('uniqueKey.rows');
  // A store can evict keys even without cleanup. So the keys in memory and the windows are marked only if they reach
  // the full values of the uncleaned table.
  if (ids.has('inbox.rows') && read('memory.rows') > 0.999 * read('inbox.rows')) ids.add('memory.rows');
  const windows = uncleaned.flatMap(([, each]) => each).filter((id) => read(id) >= read('window.uncleaned'));
  for (const grown of ids)
    for (const { id, unit, value, reads } of figures.values())
      if (sizeUnits.has(unit) && value > 0 && reads.includes(grown)) ids.add(id);
  for (const id of [...ids, ...windows]) {
    const figure = figures.get(id);
    if (figure !== undefined) figures.set(id, { ...figure, bound: 'at-least', without: [], grows: true });
  }
}
