import { expect, test } from 'vitest';
import { multiplyNumerals, readNumeral } from '../../src/units/numeral.ts';

test.each([
  ['1,234', '1234'],
  ['1,234,567.8', '1234567.8'],
  ['12,34', '12.34'],
  ['1,2345', '1.2345'],
  ['0,125', '0.125'],
  ['0,500', '0.500'],
  ['1.234', '1.234'],
  ['1 234,5', '1234.5'],
  ['1_0_0', '100'],
  // As Swiss and German write them.
  ["1'234'567.8", '1234567.8'],
  ['1.234.567', '1234567'],
  ['1.234.567,8', '1234567.8'],
  ['1.234,56', '1234.56'],
  ['007', '7'],
])('%j has the plain digits %s', (run, mantissa) => {
  expect(readNumeral(run)).toEqual({ mantissa, exponent: 0 });
});

test('a huge exponent is clamped', () => {
  expect(readNumeral(`1e${'9'.repeat(150)}`)).toEqual({ mantissa: '1', exponent: 9999 });
  expect(readNumeral(`1e-${'9'.repeat(150)}`)).toEqual({ mantissa: '1', exponent: -9999 });
});

test.each(['1,20,000', '12,345,67', '1234,567', '1.2.3', '1,234 567', '1.234,567', "1'00"])(
  '%j has ambiguous separators',
  (run) => {
    expect(readNumeral(run)).toHaveProperty('grouped');
    expect(readNumeral(run)).toHaveProperty('fractional');
  },
);

test('a power of ten moves the point and does not round', () => {
  expect(multiplyNumerals([{ mantissa: '24.8', exponent: 0 }], 9)).toBe(24_800_000_000);
  expect(multiplyNumerals([{ mantissa: '0.07', exponent: 0 }], -2)).toBe(0.0007);
});

test('underflow to zero, and zero times infinity, are errors', () => {
  expect(multiplyNumerals([{ mantissa: '1', exponent: -9999 }], 0)).toHaveProperty('fault');
  expect(
    multiplyNumerals(
      [
        { mantissa: '0', exponent: 0 },
        { mantissa: '1', exponent: 9999 },
      ],
      0,
    ),
  ).toHaveProperty('fault');
});
