import { SECONDS } from '../../units/index.ts';

export const intervalInput = 'inbox.retention.partition';

/** How long the partition job of an inbox may stop before consumers have to create partitions themselves. */
const leadSeconds = 2 * SECONDS.day;

/** The most partitions created ahead. Partitions a few minutes long would need thousands to cover `leadSeconds`. */
const mostAhead = leadSeconds / SECONDS.hour;

/** The empty partitions that an inbox keeps ready after the current one. */
export const countPartitionsAhead = (lengthSeconds: number): number =>
  Math.min(mostAhead, Math.max(2, Math.ceil(leadSeconds / lengthSeconds)));

/** The partitions of an inbox: those of its window, the one that is expiring, and the empty ones. */
export const countTimePartitions = (windowSeconds: number, lengthSeconds: number): number =>
  Math.ceil(windowSeconds / lengthSeconds) + 1 + countPartitionsAhead(lengthSeconds);
