import fc from 'fast-check';
import { expect, test } from 'vitest';
import { estimateMean, judgePrediction } from '../../../src/tools/drill/statistics.ts';

const between = (low: number, high: number) => ({ mean: (low + high) / 2, low, high });

test("the interval uses Student's t, which is 2.776 for four degrees of freedom", () => {
  expect(estimateMean([1, 2, 3, 4, 5]).high).toBeCloseTo(3 + 2.776 * Math.sqrt(2.5 / 5), 2);
});

test.each([
  [3, 6, 4.5, 'within'],
  [1, 1, 1, 'within'],
  [0, 0, 0, 'within'],
  [2, 7, 4.5, 'inconclusive'],
  [3, 9.5, 4.5, 'inconclusive'],
  [0, 0, 0.02, 'inconclusive'],
  [-1, 3, 0, 'inconclusive'],
  [2.5, 7.3, 10, 'below'],
  [2, 2, 1, 'above'],
  [1, 1, 0, 'above'],
])('%d to %d against a prediction of %d is %s', (low, high, predicted, verdict) => {
  expect(judgePrediction(between(low, high), predicted)).toBe(verdict);
});

test('no interval agrees with both a prediction and twice its value', () => {
  const tenths = fc.integer({ min: 1, max: 200 }).map((value) => value / 10);
  const property = fc.property(tenths, tenths, tenths, (low, width, predicted) => {
    const verdicts = [predicted, 2 * predicted].map((value) => judgePrediction(between(low, low + width), value));
    expect(verdicts).not.toEqual(['within', 'within']);
  });
  fc.assert(property, { seed: 1, numRuns: 2000 });
});
