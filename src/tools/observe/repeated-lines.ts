import type { ObserveDocument } from './document.ts';
import { sumOf } from './bursts.ts';

/** With fewer keys than this, all of them could repeat by chance. */
const minKeys = 10;

/** Whether nearly every key has duplicates, which points to several log lines per delivery rather than to retries. */
export function hasRepeatedLines({ copies, duplicates }: Pick<ObserveDocument, 'copies' | 'duplicates'>): boolean {
  // `copies` is a histogram: each entry says how many `keys` occur `copies` times.
  const all = sumOf(copies.map(({ keys }) => keys));
  const repeated = sumOf(copies.filter((entry) => entry.copies > 1).map(({ keys }) => keys));
  // The duplicate rate must be high too, because keys that a scheduled job reuses repeat without being duplicates.
  return all >= minKeys && repeated >= 0.9 * all && duplicates.share.likely >= 0.5;
}

export const repeatedLinesWarning =
  'Nearly every key occurs more than once, so the log probably has several lines per delivery. Keep one with --where, such as --where msg=received, and check that --key identifies a single message.';
