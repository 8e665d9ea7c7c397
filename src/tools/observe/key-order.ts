import { sumOf } from './bursts.ts';

/** How keys follow each other where they come in. */
export interface KeyOrder {
  readonly order: 'ascending' | 'random' | 'interleaved' | 'time-ordered' | null;
  readonly streams: number;
  /** Rows by which keys come out of their order. */
  readonly jitter: number;
}

/** Fewer keys than these show no order. */
const fewest = 64;

/** Of sorted keys so many may lie elsewhere: late copies of older messages. */
const strays = 0.02;

/** Random keys displace each other by a third of the sample; what is sorted up to a delay does so by few rows. */
const near = 0.1;

/**
 * The order of keys, from their places in sorted order by the order of their coming. Ascending runs are counted in a
 * quarter and in the whole: streams stay as many, random keys make ever more.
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
 * Counts streams that each have a key range of their own, such as one prefix per producer; 0 if the keys are not like that.
 * In key order, arrival rises within a stream and falls back where the next one begins. Late duplicates of keys from before
 * the log only add short runs in between, and small steps back are jitter.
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

/** Places among themselves, from 0. */
function ranked(places: readonly number[]): readonly number[] {
  const sorted = new Map(places.toSorted((one, other) => one - other).map((place, rank) => [place, rank]));
  return places.map((place) => sorted.get(place) ?? 0);
}

/**
 * The fewest ascending runs that the places can be dealt into, each place to the run whose end is closest below it; runs
 * of one or two are strays.
 */
function runs(places: readonly number[]): number {
  // Ends of runs, descending: the first that is below a place is the closest.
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
