import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findClosestMatch } from '../../src/units/index.ts';
import { editDistance } from '../../src/units/expectation.ts';

test.each([
  ['', '', 0],
  ['abc', '', 3],
  ['kitten', 'sitting', 3],
  ['window', 'widnow', 1],
  ['ca', 'abc', 3],
  ['week', 'weeks', 1],
])('the distance from %j to %j is %d', (from, to, distance) => {
  expect(editDistance(from, to)).toBe(distance);
});

test.each([
  ['widnow', 'window'],
  ['WINDOW', 'window'],
  ['retenton', 'retention'],
  ['troughput', 'throughput'],
])('%j gets the suggestion %j', (text, meant) => {
  expect(findClosestMatch(text, ['window', 'retention', 'throughput', 'rows'])).toBe(meant);
});

test('a text that resembles no candidate gets no suggestion', () => {
  expect(findClosestMatch('florins', ['window', 'rows'])).toBeUndefined();
  expect(findClosestMatch('xy', ['xz', 'h'])).toBeUndefined();
  expect(findClosestMatch('', ['a', 'ab'])).toBeUndefined();
  expect(findClosestMatch('window', [])).toBeUndefined();
});

test('of two equally near candidates the one of the same length wins, then the first', () => {
  expect(findClosestMatch('dayz', ['day', 'days'])).toBe('days');
  expect(findClosestMatch('rowx', ['rowa', 'rowb'])).toBe('rowa');
});

test('the last segment of a path suggests the first path that ends in it', () => {
  expect(findClosestMatch('bytes', ['inbox.rows', 'inbox.bytes', 'position.bytes'])).toBe('inbox.bytes');
  expect(findClosestMatch('ytes', ['inbox.bytes'])).toBeUndefined();
});

test('the first word of a hyphenated name suggests the first name that begins with it', () => {
  expect(findClosestMatch('rabbitmq', ['kafka-to-postgres', 'rabbitmq-to-postgres'])).toBe('rabbitmq-to-postgres');
  expect(findClosestMatch('rabbit', ['rabbitmq-to-postgres'])).toBeUndefined();
});

test('a very long text is not compared with short candidates', () => {
  expect(findClosestMatch('x'.repeat(10_000_000), ['window'])).toBeUndefined();
});

test('a long text is not compared with a long candidate', () => {
  const text = 'x'.repeat(2000);
  expect(findClosestMatch(text, [`${text}y`])).toBeUndefined();
});

test('distance is symmetric, zero only for equal texts, and at most the longer length', () => {
  const word = fc.string({ maxLength: 12 });
  fc.assert(
    fc.property(word, word, (from, to) => {
      const distance = editDistance(from, to);
      expect(distance).toBe(editDistance(to, from));
      expect(distance === 0).toBe(from === to);
      expect(distance).toBeLessThanOrEqual(Math.max(from.length, to.length));
      expect(distance).toBeGreaterThanOrEqual(Math.abs(from.length - to.length));
    }),
  );
});
