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
const fewest = 64;

/** The fraction of keys that may be far out of order in a sorted stream, such as late duplicates of older messages. */
const strays = 0.02;

/**
 * A key is roughly in order if its ranks by arrival and by value differ by at most this fraction of the keys. For
 * random keys they differ by a third on average, and for time-ordered keys by a few rows.
 */
const near = 0.1;

/**
 * Classifies the order in which keys arrive.
 * @param ranks the rank by value of each key, in order of arrival
 */
export function keyOrderOf(places: readonly number[]): KeyOrder {
  if (places.length < fewest) return { order: null, streams: 1, jitter: 0 };
  const distances = ranked(places).map((place, index) => Math.abs(place - index));
  const settled = places.filter((_, index) => (distances[index] ?? 0) <= near * places.length);
  if (settled.length >= (1 - strays) * places.length) {
    const moved = ranked(settled).map((place, index) => Math.abs(place - index));
    const jitter = moved.toSorted((one, other) => one - other)[Math.floor(moved.length * (1 - strays))] ?? 0;
    return { order: jitter === 0 ? 'ascending' : 'time-ordered', streams: 1, jitter };
  }
  const streams = countKeyRanges(places);
  if (streams > 1) return { order: 'interleaved', streams, jitter: 0 };
  // Interleaved streams give about as many ascending runs in the first quarter as in all keys. With random keys, the
  // number of runs keeps growing.
  const all = runs(places);
  const quarter = runs(places.slice(0, places.length / 4));
  return all <= 1.25 * quarter
    ? { order: 'interleaved', streams: all, jitter: 0 }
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
function countKeyRanges(places: readonly number[]): number {
  const arrivals = places
    .map((place, arrival) => ({ place, arrival }))
    .toSorted((one, other) => one.place - other.place);
  const starts = arrivals.flatMap(({ arrival }, index) =>
    (arrivals[index - 1]?.arrival ?? Infinity) - arrival > strays * places.length ? [index] : [],
  );
  const lengths = starts
    .map((start, index) => (starts[index + 1] ?? places.length) - start)
    .filter((length) => length >= minStreamKeys);
  return sumOf(lengths) >= minCoverage * places.length ? lengths.length : 0;
}

/** Renumbers ranks from 0 without gaps, keeping their order: 7, 2, 9 becomes 1, 0, 2. */
function ranked(places: readonly number[]): readonly number[] {
  const sorted = new Map(places.toSorted((one, other) => one - other).map((place, rank) => [place, rank]));
  return places.map((place) => sorted.get(place) ?? 0);
}

/**
 * Splits the ranks into the fewest ascending subsequences (runs), by appending each to the run whose end is closest
 * below it. Returns the number of runs, without those of one or two keys, which are outliers.
 */
function runs(places: readonly number[]): number {
  // Sorted by `end`, descending, so the first run that ends below a rank is the closest.
  const ends: { end: number; length: number }[] = [];
  for (const place of places) {
    let low = 0;
    let high = ends.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((ends[middle]?.end ?? 0) < place) high = middle;
      else low = middle + 1;
    }
    const run = ends[low];
    if (run === undefined) ends.push({ end: place, length: 1 });
    else {
      run.end = place;
      run.length += 1;
    }
  }
  return ends.filter(({ length }) => length > 2).length;
}
