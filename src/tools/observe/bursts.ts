import jstat from 'jstat';

/** An estimate (`likely`) with the bounds of its 95% confidence interval. */
export interface IntervalEstimate {
  readonly low: number;
  readonly likely: number;
  readonly high: number;
}

/** The probability in each tail of a two-sided 95% confidence interval. */
const tailProbability = 0.025;

/** The z-score of a two-sided 95% confidence interval. */
const zScore95 = 1.959964;

/** The rule of three: if n trials show no event, the rate is below 3 / n with 95% confidence, as e^−3 ≈ 0.05. */
const ruleOfThree = 3;

/** A variance is estimated only from at least this many blocks of time. */
const minBlocks = 8;

/**
 * Estimates the variance of a total of duplicates that arrive in bursts. It uses the differences between adjacent
 * blocks of time (von Neumann's estimator), so that slow changes in traffic do not count. A burst can span several
 * intervals, so the block length is doubled repeatedly and the largest variance is returned.
 * @param sums the duplicates in each of a series of equal time intervals
 * @param traffic the messages in the same intervals. Duplicates that are proportional to traffic add no variance.
 */
export function estimateVariance(sums: readonly number[], traffic: readonly number[]): number {
  const total = sumOf(sums);
  const messages = sumOf(traffic);
  const residuals = sums.map((sum, index) => sum - (messages === 0 ? 0 : (total * (traffic[index] ?? 0)) / messages));
  let maxVariance = 0;
  for (let length = 1; residuals.length / length >= minBlocks; length *= 2) {
    const blocks = Array.from({ length: Math.floor(residuals.length / length) }, (_, block) =>
      sumOf(residuals.slice(block * length, (block + 1) * length)),
    );
    const differences = blocks.slice(1).map((block, index) => (block - (blocks[index] ?? 0)) ** 2);
    maxVariance = Math.max(maxVariance, (sumOf(differences) / (2 * differences.length)) * (residuals.length / length));
  }
  return maxVariance;
}

/** The effective number of bursts: how many independent bursts of equal size would give this total and variance. */
export const countEffectiveBursts = (likely: number, variance: number): number =>
  variance > 0 ? likely ** 2 / variance : 0;

/**
 * The 95% confidence interval of a duplicate rate, given that duplicates arrive in bursts. It is a gamma interval (Fay
 * and Feuer, 1997), which equals the exact Poisson interval if all bursts have the same size. It keeps its coverage on
 * logs where an interval that assumes independent duplicates would contain the true rate only one time in five.
 * @param nextBurst what one more burst would add to the rate. The upper bound allows for one that the log missed.
 */
export function computeGammaInterval(likely: number, variance: number, nextBurst: number): IntervalEstimate {
  if (likely <= 0) return { low: 0, likely: 0, high: Math.min(1, ruleOfThree * nextBurst) };
  const bursts = countEffectiveBursts(likely, variance);
  const upperShape = (likely + nextBurst) ** 2 / (variance + nextBurst ** 2);
  return {
    low: Math.min(likely, (likely / bursts) * gammaQuantile(-zScore95, bursts)),
    likely,
    high: Math.max(likely, ((likely + nextBurst) / upperShape) * gammaQuantile(zScore95, upperShape)),
  };
}

/**
 * From this shape parameter up, the approximate gamma quantile is accurate to four digits. The exact one would be slow,
 * because its number of steps grows with the shape.
 */
const minApproximatedShape = 100;

/** The 2.5% (negative z-score) or 97.5% quantile of a gamma distribution. Large shapes use Wilson–Hilferty. */
const gammaQuantile = (zScore: number, shape: number): number =>
  shape < minApproximatedShape
    ? jstat.gamma.inv(zScore < 0 ? tailProbability : 1 - tailProbability, shape, 1)
    : shape * (1 - 1 / (9 * shape) + zScore / (3 * Math.sqrt(shape))) ** 3;

export const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);
