import { sumOf } from './bursts.ts';

/** The order in which keys arrive. */
export interface KeyOrder {
  /** `time-ordered` is ascending with jitter, `interleaved` is several ascending streams, and null is unknown. */
  readonly order: 'ascending' | 'random' | 'interleaved' | 'time-ordered' | null;
  /** The number of ascending streams; 1 unless the order is `interleaved`. */
  readonly streams: number;
  /** How many rows early or late a key arrives compared with sorted order, at the 98th percentile. */
  readonly jitter: number;
}

/** With fewer keys than this, the order is unknown. */
const minKeys = 64;

/** The fraction of keys that may be far out of order in a sorted stream, such as late duplicates of older messages. */
const outlierFraction = 0.02;

/**
 * A key is roughly in order if its ranks by arrival and by value differ by at most this fraction of the keys. For
 * random keys they differ by a third on average, and for time-ordered keys by a few rows.
 */
const maxDisplacement = 0.1;

/**
 * Classifies the order in which keys arrive.
 * @param ranks the rank by value of each key, in order of arrival
 */
export function classifyKeyOrder(ranks: readonly number[]): KeyOrder {
  if (ranks.length < minKeys) return { order: null, streams: 1, jitter: 0 };
  const distances = renumber(ranks).map((keyRank, index) => Math.abs(keyRank - index));
  const orderedRanks = ranks.filter((_, index) => (distances[index] ?? 0) <= maxDisplacement * ranks.length);
  if (orderedRanks.length >= (1 - outlierFraction) * ranks.length) {
    const displacements = renumber(orderedRanks).map((keyRank, index) => Math.abs(keyRank - index));
    const jitter =
      displacements.toSorted((one, other) => one - other)[Math.floor(displacements.length * (1 - outlierFraction))] ??
      0;
    return { order: jitter === 0 ? 'ascending' : 'time-ordered', streams: 1, jitter };
  }
  const streams = countKeyRanges(ranks);
  if (streams > 1) return { order: 'interleaved', streams, jitter: 0 };
  // Interleaved streams give about as many ascending runs in the first quarter as in all keys. With random keys, the
  // number of runs keeps growing.
  const runsInAll = countAscendingRuns(ranks);
  const runsInQuarter = countAscendingRuns(ranks.slice(0, ranks.length / 4));
  return runsInAll <= 1.25 * runsInQuarter
    ? { order: 'interleaved', streams: runsInAll, jitter: 0 }
    : { order: 'random', streams: 1, jitter: 0 };
}

/** Random keys rarely form an ascending run of this length. */
const minStreamKeys = 6;

/** The fraction of keys that must belong to a stream. */
const minCoverage = 0.75;

/**
 * Counts streams that each have a key range of their own, such as one prefix per producer. Returns 0 if the keys do not
 * form such streams. With the keys sorted by value, the rank by arrival rises within a stream and drops where the next
 * stream begins. Small drops are jitter, and are ignored. So are short runs, which come from late duplicates of keys
 * from before the log.
 */
function countKeyRanges(ranks: readonly number[]): number {
  const arrivals = ranks
    .map((keyRank, arrival) => ({ keyRank, arrival }))
    .toSorted((one, other) => one.keyRank - other.keyRank);
  const starts = arrivals.flatMap(({ arrival }, index) =>
    (arrivals[index - 1]?.arrival ?? Infinity) - arrival > outlierFraction * ranks.length ? [index] : [],
  );
  const lengths = starts
    .map((start, index) => (starts[index + 1] ?? ranks.length) - start)
    .filter((length) => length >= minStreamKeys);
  return sumOf(lengths) >= minCoverage * ranks.length ? lengths.length : 0;
}

/** Renumbers ranks from 0 without gaps, keeping their order: 7, 2, 9 becomes 1, 0, 2. */
function renumber(ranks: readonly number[]): readonly number[] {
  const newRanks = new Map(ranks.toSorted((one, other) => one - other).map((keyRank, rank) => [keyRank, rank]));
  return ranks.map((keyRank) => newRanks.get(keyRank) ?? 0);
}

/**
 * Splits the ranks into the fewest ascending subsequences (runs), by appending each to the run whose end is closest
 * below it. Returns the number of runs, without those of one or two keys, which are outliers.
 */
function countAscendingRuns(ranks: readonly number[]): number {
  // Sorted by `end`, descending, so the first run that ends below a rank is the closest.
  const ends: { end: number; length: number }[] = [];
  for (const keyRank of ranks) {
    let low = 0;
    let high = ends.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((ends[middle]?.end ?? 0) < keyRank) high = middle;
      else low = middle + 1;
    }
    const run = ends[low];
    if (run === undefined) ends.push({ end: keyRank, length: 1 });
    else {
      run.end = keyRank;
      run.length += 1;
    }
  }
  return ends.filter(({ length }) => length > 2).length;
}
