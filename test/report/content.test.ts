import { expect, test } from 'vitest';
import { type Amount, plainText, printTable, type Text } from '../../src/report/content.ts';

const perDay = (rows: number): Amount => ({ value: rows / 86_400, unit: 'row/s' });

test.each<[Text, string]>([
  [[{ value: 1, unit: '1' }, ' vCPUs'], '1 vCPU'],
  [[{ value: 21, unit: '1' }, ' vCPUs'], '21 vCPUs'],
  [[{ value: 1, unit: '1' }, ' exceeds it'], '1 exceeds it'],
  [[{ value: 400, unit: 'share' }, ' of its capacity'], '400× its capacity'],
  [{ value: 0, unit: 'msg/day', bound: 'at-least' }, 'unknown'],
  [[perDay(6000), ', ', perDay(9000)], '6,000 rows/day, 9,000 rows/day'],
  [[perDay(3), ', ', { value: 8, unit: 'row/s' }], '3 rows/day, 8 rows/s'],
  [{ ...perDay(4320), bare: true }, '0.05'],
  [[{ value: 25 / 36, unit: '1' }, ' and ', { value: 25 / 36 - 1e-16, unit: '1' }], '0.694 and 0.694'],
])('%j is printed as "%s"', (text, expected) => {
  expect(plainText(text)).toBe(expected);
});

test('a column of slow rates is per day', () => {
  const columns = [{ head: 'writes', align: 'right', oneUnit: true }] as const;
  const { heads, rows } = printTable({ kind: 'table', columns, rows: [[perDay(2)], [perDay(0)]] });
  expect([heads, rows.flat(2).map(({ text }) => text)]).toEqual([['writes, rows/day'], ['2', '0']]);
});
