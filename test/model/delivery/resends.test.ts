import { expect, test } from 'vitest';
import { type Given, planOf } from '../given.ts';

const duplicates = (given: Given, id: string): number =>
  planOf(given).figures.get(`duplicates.${id}`)?.value ?? Number.NaN;

const always: Given = { 'workload.throughput': '97/day', 'producer.retryRate': '100%' };

test.each([
  ['3', 194],
  ['1', 0],
])('a message that always times out, with %s attempts, arrives so often too much: %d a day', (attempts, repeated) => {
  expect(duplicates({ ...always, 'producer.attempts': attempts }, 'producerRetry')).toBeCloseTo(repeated, 9);
  expect(duplicates({ ...always, 'horizons.retryAttempts': attempts }, 'producerRetry')).toBeCloseTo(repeated, 9);
});

test('each attempt may time out as well, without end where there is no last one', () => {
  const given = { 'workload.throughput': '1000/day', 'producer.retryRate': '20%' };
  expect(duplicates({ ...given, 'producer.attempts': '4' }, 'producerRetry')).toBeCloseTo(200 + 40 + 8, 9);
  expect(duplicates({ ...given, 'producer.attempts': 'none' }, 'producerRetry')).toBeCloseTo(250, 9);
  expect(duplicates(given, 'producerRetry')).toBeCloseTo(200, 9);
});

test('upstream has attempts of its own, or a mean of copies above one', () => {
  const given = { 'workload.throughput': '1000/day' };
  expect(
    duplicates({ ...given, 'producer.upstreamRetryRate': '50%', 'producer.upstreamAttempts': '3' }, 'upstreamResend'),
  ).toBeCloseTo(750, 9);
  expect(duplicates({ ...given, 'producer.upstreamCopies': '3.5' }, 'upstreamResend')).toBeCloseTo(2500, 9);
});
