import { expect } from 'vitest';
import { estimateMean, judgePrediction } from '../../../src/tools/drill/statistics.ts';
import { type Given, planOf } from '../../model/given.ts';

export function predict(figure: string, given: Given): number {
  const value = planOf(given).figures.get(figure)?.value;
  if (value === undefined) throw new Error(`the plan has no ${figure}`);
  return value;
}

/**
 * Asserts that the counts agree with the prediction, and reject half and twice its value. Tests spread their faults
 * evenly over the commit cycle, so the real sampling error is far smaller than the interval and chance does not fail them.
 */
export function expectAgreement(counts: readonly number[], predicted: number): string {
  const interval = estimateMean(counts);
  const [mean, low, high] = [interval.mean, interval.low, interval.high].map((value) => value.toFixed(1));
  const summary = `planned ${predicted.toFixed(1)}, counted ${mean} (${low} to ${high}) from ${counts.join(' ')}`;
  expect(judgePrediction(interval, predicted), summary).toBe('within');
  return summary;
}
