import jstat from 'jstat';

/** A number with the ends of its interval. */
export interface Band {
  readonly low: number;
  readonly likely: number;
  readonly high: number;
}

/** The truth lies below `low` in one log of forty, and above `high` in another. */
const tail = 0.025;

/** The same for a normal distribution, in its deviations. */
const deviations = 1.959964;

/** With none in m tries the rate is below this / m, in 95 of 100 cases: 1 − 0.95 = e^−3. */
const noneSeen = 3;

/** Fewer blocks than these say nothing about how much they differ. */
const fewestBlocks = 8;

/**
 * The variance of a sum over time whose parts come in bursts: from how much neighbouring blocks differ, so that slow
 * changes of traffic do not count (von Neumann's estimator); the length of block that tells of most counts, since a burst
 * may last longer than an hour.
 * @param sums what came in equal spans, one after another
 * @param traffic messages in the same spans: copies that follow them are no burst
 */
export function varianceOf(sums: readonly number[], traffic: readonly number[]): number {
  const total = sumOf(sums);
  const messages = sumOf(traffic);
  const rests = sums.map((sum, index) => sum - (messages === 0 ? 0 : (total * (traffic[index] ?? 0)) / messages));
  let most = 0;
  for (let length = 1; rests.length / length >= fewestBlocks; length *= 2) {
    const blocks = Array.from({ length: Math.floor(rests.length / length) }, (_, block) =>
      sumOf(rests.slice(block * length, (block + 1) * length)),
    );
    const differences = blocks.slice(1).map((block, index) => (block - (blocks[index] ?? 0)) ** 2);
    most = Math.max(most, (sumOf(differences) / (2 * differences.length)) * (rests.length / length));
  }
  return most;
}

/** Independent bursts of the same size that would scatter as much. */
export const burstsOf = (likely: number, variance: number): number => (variance > 0 ? likely ** 2 / variance : 0);

/**
 * The interval of a sum that came in bursts: a gamma interval (Fay and Feuer, 1997), which is the exact one of a Poisson
 * count where all bursts have the same size. It holds 95% also where one for independent copies would hold a fifth.
 * @param next what the next burst may add: the upper end allows for one that just did not happen
 */
export function bandOf(likely: number, variance: number, next: number): Band {
  if (likely <= 0) return { low: 0, likely: 0, high: Math.min(1, noneSeen * next) };
  const bursts = burstsOf(likely, variance);
  const above = (likely + next) ** 2 / (variance + next ** 2);
  return {
    low: Math.min(likely, (likely / bursts) * gammaQuantile(-deviations, bursts)),
    likely,
    high: Math.max(likely, ((likely + next) / above) * gammaQuantile(deviations, above)),
  };
}

/** From here on the approximation is right to four digits, and the exact way would take as many steps as there are bursts. */
const manyBursts = 100;

/** Where a gamma distribution is as unlikely as a normal one so many deviations away (Wilson and Hilferty). */
const gammaQuantile = (normal: number, shape: number): number =>
  shape < manyBursts
    ? jstat.gamma.inv(normal < 0 ? tail : 1 - tail, shape, 1)
    : shape * (1 - 1 / (9 * shape) + normal / (3 * Math.sqrt(shape))) ** 3;

export const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);
