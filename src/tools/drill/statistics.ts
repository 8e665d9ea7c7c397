import jstat from 'jstat';

/** A sample mean with its 95% confidence interval. */
export interface MeanInterval {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

/** Uses Student's t distribution. */
export function estimateMean(counts: readonly number[]): MeanInterval {
  const n = counts.length;
  if (n < 2) throw new RangeError('a confidence interval needs at least two samples');
  const mean = counts.reduce((sum, count) => sum + count, 0) / n;
  const variance = counts.reduce((sum, count) => sum + (count - mean) ** 2, 0) / (n - 1);
  const margin = jstat.studentt.inv(0.975, n - 1) * Math.sqrt(variance / n);
  return { mean, low: mean - margin, high: mean + margin };
}

/** Where a measurement is, relative to a prediction. */
export type Agreement = 'within' | 'above' | 'below' | 'inconclusive';

/** The message in flight at a fault may or may not be repeated, so a difference this small refutes nothing. */
const inFlight = 0.5;

/** The smallest relative margin. Samples share one machine, and their spread does not show a delay common to all. */
const resolution = 0.1;

/** An interval agrees with a prediction only if it contains it and excludes both half and twice its value. */
export function judgePrediction({ low, high }: MeanInterval, predicted: number): Agreement {
  const margin = Math.max((high - low) / 2, resolution * predicted);
  const error = (value: number): number => (low + high) / 2 - value;
  const contains = (value: number): boolean => Math.abs(error(value)) <= margin;
  if (error(predicted) > margin + inFlight) return 'above';
  if (error(predicted) < -margin - inFlight) return 'below';
  if (predicted === 0) return high === 0 ? 'within' : 'inconclusive';
  return contains(predicted) && !contains(predicted / 2) && !contains(predicted * 2) ? 'within' : 'inconclusive';
}
