import { describe, expect, test } from 'vitest';
import { parseQuantity, type QuantityProblem, type Unit } from '../../src/units/index.ts';
import { quote } from '../../src/units/unit.ts';

function problemOf(text: string, unit: Unit): QuantityProblem {
  const result = parseQuantity(text, unit);
  if (result.ok) throw new Error(`${text} was read as ${result.value}`);
  return result.problem;
}

type Row = readonly [text: string, unit: Unit, reason: string | RegExp, suggestion: string | undefined];

const NO_UNIT: readonly Row[] = [
  ['5', 's', '"5" has no unit', '5 s'],
  ['2000', 'msg/s', '"2000" has no unit', '2000/s'],
  ['2k', 'msg/s', '"2k" has no unit', '2k/s'],
  ['120', 'B', '"120" has no unit', '120 B'],
  ['120', 'B/row', '"120" has no unit', '120 B'],
  ['120', 'B/s', '"120" has no unit', '120 B/s'],
  ['20', '1/day', '"20" has no unit', '20/day'],
  ['5', 's/day', '"5" has no unit', '5 s/day'],
  ['2000 msg', 'msg/s', '"2000 msg" is missing a time unit, such as /s or /day', '2000 msg/s'],
  ['5 s', 's/day', '"5 s" is missing a time unit, such as /s or /day', '5 s/day'],
  ['120/s', 'B/s', '"120/s" is missing a unit before the slash', '120 B/s'],
  ['5/', 'msg/s', '"5/" is missing a unit after "per" or "/"', undefined],
  ['1 h 30', 's', '"1 h 30" has two numbers, one of them without a unit', undefined],
];

const OTHER_DIMENSION: readonly Row[] = [
  ['5 GB', 's', '"5 GB" is a size, not a duration', undefined],
  ['5 GB', 'msg/s', '"5 GB" is a size, not a message rate', undefined],
  ['7 d', 'B', '"7 d" is a duration, not a size', undefined],
  ['20/day', 's', '"20/day" is a rate, not a duration', undefined],
  ['20 msg/day', '1/day', '"20 msg/day" is a number of messages per time, not a frequency', undefined],
  ['120 B/row', 'B', '"120 B/row" is a size per row, not a size', undefined],
  ['24 partitions', 'msg', '"24 partitions" is a number of partitions, not a number of messages', undefined],
  ['5%', 'msg', '"5%" is a percentage, not a number of messages', undefined],
  ['105.7m', 'msg', '"105.7m" is a duration, not a number of messages', '105.7M'],
  ['5m/s', 'msg/s', /is a duration per time/, '5M/s'],
  ['5B', 'row', '"5B" is a size, not a number of rows', '5 billion'],
];

const UNKNOWN_UNIT: readonly Row[] = [
  ['7 dayz', 's', '"7 dayz" has the unknown unit "dayz"', '7 days'],
  ['2000 msg/sek', 'msg/s', '"2000 msg/sek" has the unknown unit "sek"', '2000 msg/sec'],
  ['20 mesages/s', 'msg/s', '"20 mesages/s" has the unknown unit "mesages"', '20 messages/s'],
  ['24 partitons', 'partition', '"24 partitons" has the unknown unit "partitons"', '24 partitions'],
  ['1 Mmsg/s', 'msg/s', '"1 Mmsg/s" has the unknown unit "Mmsg"', '1 M msg/s'],
  ['2krps', 'msg/s', '"2krps" has the unknown unit "krps"', '2k rps'],
  ['5 florins', 's', '"5 florins" has the unknown unit "florins"', undefined],
];

const TWO_READINGS: readonly Row[] = [
  ['5M', 's', /ambiguous "M": million, minute or month/, '5 min'],
  ['1H30M', 's', /ambiguous "M"/, '1H30min'],
  ['4M/M', 'msg/s', /ambiguous "M"/, undefined],
  ['1 month', 's', /months, which vary in length/, '30 d'],
  ['3 months', 's', /months, which vary in length/, '90 d'],
  ['P1M', 's', /months, which vary in length/, '30 d'],
  ['P1Y2M', 's', /months, which vary in length/, '425 d'],

  ['30:00', 's', /ambiguous: hours and minutes, or minutes and seconds/, '00:30:00'],
  ['24:00:00', 's', /24 in the hours field, which .NET reads as days/, '24 h'],
  ['1:2000', 'share', /ambiguous: 1 in 2000, or 1 to 2000/, '1 in 2000'],
  ['8 kb/s', 'B/s', '"8 kb/s" has an ambiguous "kb": bits or bytes', '8 kB/s'],
  ['8 Mb/s', 'B/s', /bits or bytes/, '8 MB/s'],
  ['8 gb/s', 'B/s', /bits or bytes/, '8 GB/s'],
  ['8 b/s', 'B/s', /bits or bytes/, '8 B/s'],
  ['8 gib/s', 'B/s', /bits or bytes/, '8 GiB/s'],
  ['1 Gbit', 'B', /"Gbit", a unit of bits/, '0.125 GB'],
  ['8 Mbps', 'B/s', /"Mbps", a unit of bits/, '1 MB/s'],
  ['8Gi', 'B', /"Gi" without a unit/, '8GiB'],
  ['8G', 'B', /"G" without a unit/, '8 GB'],
  ['5M/s', 'B/s', /"M" without a unit/, '5 MB/s'],
  ['5k', 'B/s', /"k" without a unit/, '5 kB/s'],
  ['1,20,000', 'msg', '"1,20,000" is ambiguous: 120000 or 120.000', '120000'],
  ['1.234,5.6', 'msg', '"1.234,5.6" is ambiguous: 123456 or 12345.6', undefined],
  ['1.234,567', 'msg', '"1.234,567" is ambiguous: 1234567 or 1234.567', '1234.567'],
  ['1234,567/s', 'msg/s', /ambiguous: 1234567 or 1234.567$/, '1234.567/s'],
  ['1.000 msg/s', 'msg/s', '"1.000 msg/s" is ambiguous: 1000 or 1.000', undefined],
  ['20.500/s', 'msg/s', '"20.500/s" is ambiguous: 20500 or 20.500', undefined],
  ['1.250 rows', 'row', /ambiguous: 1250 or 1.250$/, undefined],
  ['1.500 GB', 'B', /ambiguous: 1500 or 1.500$/, undefined],
  ["1'00", 'msg', /ambiguous: 100 or 1.00$/, '100'],
];

const NO_QUANTITY: readonly Row[] = [
  ['', 's', '"" is empty', undefined],
  [' \t', 's', /is blank$/, undefined],
  ['NaN', 's', '"NaN" is not a finite number', undefined],
  ['Infinity', 'msg/s', '"Infinity" is not a finite number', undefined],
  ['-Infinity', 'msg/s', '"-Infinity" is not a finite number', undefined],
  ['never', 's', '"never" is not a finite number', undefined],
  ['-5s', 's', '"-5s" is negative', '5s'],
  ['\u22125 s', 's', /is negative$/, '5 s'],
  ['~5 s', 's', '"~5 s" begins with "~" instead of a number', '5 s'],
  ['+5 s', 's', /begins with "\+"/, '5 s'],
  ['>= 5 s', 's', /begins with ">"/, '5 s'],
  ['ten days', 's', '"ten days" does not begin with a number', undefined],
  ['P', 's', '"P" does not begin with a number', undefined],
  ['PT', 's', /is not a valid ISO 8601 duration/, undefined],
  ['P1H', 's', /is not a valid ISO 8601 duration/, undefined],
  ['1:2:3', 's', /does not match hh:mm:ss/, undefined],
  ['00:75:00', 's', /field above 59/, undefined],
  ['1.24:00:00', 's', /24 in the hours field/, undefined],
  ['5-10 s', 's', /looks like a range or a date/, undefined],
  ['5 to 10 s', 's', /looks like a range or a date/, undefined],
  ['1..2 s', 's', /looks like a range or a date|is ambiguous/, undefined],
  ['2024-01-01', 's', /looks like a range or a date/, undefined],
  ['5 s!', 's', '"5 s!" has unexpected trailing text "!"', undefined],
  ['5/s/s', 'msg/s', '"5/s/s" contains "per" more than once', undefined],
  ['5 per 10 s', 'msg/s', /has a number after "per"/, undefined],
  ['3**2', '1', /needs a number on both sides of the multiplication/, undefined],
  ['1 h 1 d', 's', /must list time units from longest to shortest/, undefined],
  ['1 h 2 h', 's', /from longest to shortest/, undefined],
  ['1 h 5 GB', 's', /contains more than one quantity/, undefined],
  ['1 in 0', 'share', /divides by zero/, undefined],
  ['1 in 1e999', 'share', /a number that is too large/, undefined],
  ['0*1e999', 'msg', /multiplies zero by a number that is too large/, undefined],
  ['1e-999 s', 's', /too small to represent/, undefined],
];

const BEYOND_LIMITS: readonly Row[] = [
  ['1e999', 'msg', /maximum of 1e18 msg/, undefined],
  ['1e19', 'row', /maximum of 1e18 rows/, undefined],
  ['2e12/s', 'msg/s', /maximum of 1,000,000,000,000 msg\/s/, undefined],
  ['1001 years', 's', /maximum of 365,000 d/, undefined],
  ['1001 EB', 'B', /maximum of 1,000 EB/, undefined],
  ['50', 'share', /add % for a percentage$/, '50%'],
  ['2000', 'share', /add % for a percentage$/, undefined],
  ['150%', 'share', '"150%" is more than 100%', undefined],
  ['3 in 2', 'share', '"3 in 2" is more than 100%', undefined],
  ['9'.repeat(201), 's', /is 201 characters long; the limit is 200$/, undefined],
];

describe.each([
  ['a number that lacks its unit is told which one', NO_UNIT],
  ['a quantity of another dimension is named as what it is', OTHER_DIMENSION],
  ['an unknown unit is answered by the one it is near to', UNKNOWN_UNIT],
  ['a text that is ambiguous is refused and not guessed', TWO_READINGS],
  ['what is no quantity is told why', NO_QUANTITY],
  ['what is beyond any plan is refused', BEYOND_LIMITS],
])('%s', (_, rows) => {
  test.each(rows)('%j as %s', (text, unit, reason, suggestion) => {
    const problem = problemOf(text, unit);
    if (typeof reason === 'string') expect(problem.reason).toBe(reason);
    else expect(problem.reason).toMatch(reason);
    expect(problem.suggestion).toBe(suggestion);
    expect(parseQuantity(problem.example, unit).ok).toBe(true);
    if (suggestion !== undefined) expect(parseQuantity(suggestion, unit).ok).toBe(true);
  });
});

test('an error says what is expected and gives an example', () => {
  expect(problemOf('7 dayz', 's')).toEqual({
    reason: '"7 dayz" has the unknown unit "dayz"',
    expected: 'a duration',
    example: '7 d',
    suggestion: '7 days',
  });
});

test('a quoted text is short and cannot disturb a terminal', () => {
  expect(quote('a"b\u001b[31m\u202e\u0085')).toBe(String.raw`"a\"b\u001b[31m\u202e\u0085"`);
  expect(quote('x'.repeat(500))).toHaveLength(62);
});
