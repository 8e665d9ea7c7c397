import { describe, expect, it } from 'vitest';
import { type Estimate, printEstimate, printEstimates, type Unit } from '../../src/units/index.ts';

const together = (...estimates: Estimate[]): string[] =>
  printEstimates(estimates).map(({ number, unit }) => number + unit);

describe('estimates', () => {
  it.each<[number, Unit, string]>([
    [145_152_000_000, 'B', '145 GB'],
    [999_900, 'B', '1 MB'],
    [186_400, 'msg/day', '186,400 msg/day'],
    [186_400.000_000_000_03, 'msg/day', '186,400 msg/day'],
    [1_209_600_000, 'row', '1,209,600,000 rows'],
    [1_234_567.8, 'row', '1,230,000 rows'],
    [14.2, 'row', '14 rows'],
    [0.2, 'row', '1 row'],
    [0.25, 'msg', '0.25 msg'],
    [1 / 60, 'msg/s', '1,440 msg/day'],
    [0.1, 'row/s', '0.1 rows/s'],
    [2 / 86_400, 'row/s', '2 rows/day'],
    [8.3e-9, 'share', '<0.001%'],
    [1e-5, 'share', '0.001%'],
    [0.999_999_99, 'share', '>99.999%'],
    [288, 'share', '288×'],
    [4.26e-7, '1', '<0.001'],
    [0.417, 'B/s', '<1 B/s'],
    [7.07, 'B', '7 B'],
    [842_000 * 86_400, 's', 'over 100 years'],
    [5400, 's', '1 h 30 min'],
    [10_486.8, 's', '2.91 h'],
    [0.001_078_7, 'share', '0.108%'],
    [0.9999, 'share', '99.99%'],
    [-1234.5, 'B', '-1.23 kB'],
    [0, 'row', '0 rows'],
    [Infinity, 'B', 'unbounded'],
  ])('prints %d %s as %s', (value, unit, text) => {
    expect(printEstimate(value, unit)).toBe(text);
  });

  it('adds digits where rounding would hide or reverse a difference', () => {
    expect(together({ value: 1.001_23e9, unit: 'B' }, { value: 1e9, unit: 'B' })).toEqual(['1.001 GB', '1 GB']);
    expect(together({ value: 1234.2, unit: 'row/s' }, { value: 1234, unit: 'row/s' })).toEqual([
      '1,234.2 rows/s',
      '1,234 rows/s',
    ]);
  });

  it('rounds a minimum up and a maximum down', () => {
    expect(together({ value: 10_486.8, unit: 's', round: 'up' })).toEqual(['2.92 h']);
    expect(together({ value: 666.67, unit: 'msg/s', round: 'down' })).toEqual(['666 msg/s']);
    expect(together({ value: 0.07, unit: 's', round: 'up' })).toEqual(['70 ms']);
  });
});
