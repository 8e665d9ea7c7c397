import { expect, test } from 'vitest';
import { type Given, planOf } from '../given.ts';

const duplicates = (given: Given, id: string): number =>
  planOf(given).figures.get(`duplicates.${id}`)?.value ?? Number.NaN;

const always: Given = { 'workload.throughput': '97/day', 'producer.retryRate': '100%' };

test.each([
  ['3', 194],
  ['1', 0],
])('messages that always time out, with %s attempts, give %d duplicates a day', (attempts, repeated) => {
  expect(duplicates({ ...always, 'producer.attempts': attempts }, 'producerRetry')).toBeCloseTo(repeated, 9);
  expect(duplicates({ ...always, 'horizons.retryAttempts': attempts }, 'producerRetry')).toBeCloseTo(repeated, 9);
});

test('each retry can time out as well, also without a limit on attempts', () => {
  const given = { 'workload.throughput': '1000/day', 'producer.retryRate': '20%' };
  expect(duplicates({ ...given, 'producer.attempts': '4' }, 'producerRetry')).toBeCloseTo(200 + 40 + 8, 9);
  expect(duplicates({ ...given, 'producer.attempts': 'none' }, 'producerRetry')).toBeCloseTo(250, 9);
  expect(duplicates(given, 'producerRetry')).toBeCloseTo(200, 9);
});

test('upstream resends follow from their own attempts, or from the mean number of sends per message', () => {
  const given = { 'workload.throughput': '1000/day' };
  expect(
    duplicates({ ...given, 'producer.upstreamRetryRate': '50%', 'producer.upstreamAttempts': '3' }, 'upstreamResend'),
  ).toBeCloseTo(750, 9);
  expect(duplicates({ ...given, 'producer.upstreamCopies': '3.5' }, 'upstreamResend')).toBeCloseTo(2500, 9);
});
