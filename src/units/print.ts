import { SECONDS, type Unit } from './unit.ts';
import { isSlowRate, toDaily } from './slow-rate.ts';
import { toDecimal, shiftDecimal, printDecimal } from './decimal.ts';

interface TimeUnit {
  readonly name: string;
  readonly seconds: number;
}

const SECOND: TimeUnit = { name: 's', seconds: 1 };
const TIME_UNITS: readonly TimeUnit[] = [
  { name: 'd', seconds: SECONDS.day },
  { name: 'h', seconds: SECONDS.hour },
  { name: 'min', seconds: SECONDS.minute },
  SECOND,
];

/**
 * Only durations below this many seconds are printed in two units. They have at most six digits, so the result is no
 * more precise than other printed numbers.
 */
const TWO_UNIT_LIMIT_SECONDS = 1e6;

/**
 * Prints a duration (in seconds, finite, >= 0). Uses one or two whole units where they are exact: `7 d`, `1 h 30 min`,
 * `2 h 5 s`. Otherwise prints a decimal number in one unit, from microseconds to days: `2.913 h`, `500 ms`.
 */
function printDuration(seconds: number, significant: number): PrintedQuantity {
  const rounded = roundInUnit(seconds, significant);
  return printWholeUnits(seconds) ?? printWholeUnits(rounded) ?? asSinglePart(printInOneUnit(rounded, significant));
}

/** Prints a duration as a decimal number in the largest unit that does not exceed it. */
function printInOneUnit(seconds: number, significant: number): string {
  const rounded = roundInUnit(seconds, significant);
  if (rounded > 0 && rounded < 1) {
    const isMicroseconds = rounded < 1e-3;
    const decimal = shiftDecimal(toDecimal(rounded, significant), isMicroseconds ? 6 : 3);
    return `${printDecimal(decimal)} ${isMicroseconds ? 'µs' : 'ms'}`;
  }
  const unit = chooseTimeUnit(rounded);
  return `${printDecimal(toDecimal(rounded / unit.seconds, significant))} ${unit.name}`;
}

/**
 * Rounds a duration, and returns seconds. Callers choose the unit afterwards, so 59.9999999 s is `1 min`, not `60 s`.
 */
function roundInUnit(seconds: number, significant: number): number {
  const unit = chooseTimeUnit(seconds);
  return Number((seconds / unit.seconds).toPrecision(significant)) * unit.seconds;
}

/** The largest of day, hour, minute and second that does not exceed the duration. Defaults to the second. */
export function chooseTimeUnit(seconds: number): TimeUnit {
  return TIME_UNITS.find((unit) => unit.seconds <= seconds) ?? SECOND;
}

/**
 * Prints a duration in one whole unit (`7 d`), two adjacent units (`1 h 30 min`), or one unit and less than a minute
 * (`2 h 5 s`). Returns undefined if none of these is exact, or if the duration is zero or too long.
 */
export function printWholeUnits(seconds: number): PrintedQuantity | undefined {
  if (!Number.isInteger(seconds) || seconds === 0 || seconds >= TWO_UNIT_LIMIT_SECONDS) return undefined;
  const index = TIME_UNITS.findIndex((unit) => unit.seconds <= seconds);
  const [large = SECOND, next = SECOND] = TIME_UNITS.slice(index);
  const count = Math.floor(seconds / large.seconds);
  const rest = seconds - count * large.seconds;
  if (rest === 0) return asSinglePart(`${count} ${large.name}`);
  const small = rest < SECONDS.minute ? SECOND : next;
  return rest % small.seconds === 0
    ? { ...asSinglePart(`${count} ${large.name} ${rest / small.seconds} ${small.name}`), isSum: true }
    : undefined;
}

const DEFAULT_DIGITS = 6;
const SIZE_SYMBOLS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'];

/** The suffix of each unit, in the singular and the plural. `share` is a fraction of 1, and `1` is a plain factor. */
const UNIT_SUFFIXES: Readonly<Record<Unit, readonly [one: string, many: string]>> = {
  msg: [' msg', ' msg'],
  'msg/s': [' msg/s', ' msg/s'],
  'msg/day': [' msg/day', ' msg/day'],
  'msg/partition': [' msg/partition', ' msg/partition'],
  row: [' row', ' rows'],
  'row/s': [' row/s', ' rows/s'],
  'row/day': [' row/day', ' rows/day'],
  'row/msg': [' row/msg', ' rows/msg'],
  'row/partition': [' row/partition', ' rows/partition'],
  'row/page': [' row/page', ' rows/page'],
  partition: [' partition', ' partitions'],
  '1/day': ['/day', '/day'],
  s: [' s', ' s'],
  's/day': [' s/day', ' s/day'],
  B: [' B', ' B'],
  'B/s': [' B/s', ' B/s'],
  'B/row': [' B/row', ' B/row'],
  'B/page': [' B/page', ' B/page'],
  page: [' page', ' pages'],
  'page/s': [' page/s', ' pages/s'],
  'page/row': [' page/row', ' pages/row'],
  share: ['%', '%'],
  'share/year': ['%/year', '%/year'],
  USD: [' USD', ' USD'],
  '1': ['', ''],
};

/**
 * A printed quantity in two parts: `2,000` and ` msg/s`. For sizes and durations, whose unit depends on the value,
 * `number` has the whole text (`145.152 GB`) and `unit` is empty.
 */
export interface PrintedQuantity {
  readonly number: string;
  readonly unit: string;
  /** Set for a duration in two units (`1 h 30 min`), which needs parentheses when a formula multiplies it. */
  readonly isSum?: true;
}

export const joinQuantityParts = ({ number, unit }: PrintedQuantity): string => number + unit;

/**
 * The unit to print once in a column header instead of in every cell. Returns undefined if each cell needs its own:
 * sizes and durations choose their unit by value, and `%` and `/day` attach directly to the number.
 */
export function unitOfColumn(unit: Unit): string | undefined {
  const [, plural] = UNIT_SUFFIXES[unit];
  return /^[Bs]\b/.test(unit) || !plural.startsWith(' ') ? undefined : plural.slice(1);
}

/**
 * Prints a value with at most six significant digits: `2,000 msg/s`, `7 d`, `145.152 GB`, `0.108%`. A slow rate is
 * printed per day. Counts of messages, rows, partitions and pages keep all their integer digits up to 1e15. The text
 * parses back to the value within rounding, unless the value is negative, not finite or above the parser's limit. An
 * infinite duration is `never`, any other infinity is `unbounded`, and NaN is `n/a`.
 */
export function printQuantity(value: number, unit: Unit): string {
  return printSignificant(value, unit, DEFAULT_DIGITS);
}

/** Like `printQuantity`, with a given number of significant digits (1 to 17). */
export const printSignificant = (value: number, unit: Unit, significant: number): string =>
  joinQuantityParts(printInParts(value, unit, significant));

/** Like `printSignificant`, but returns the number and the unit separately. */
export function printInParts(value: number, unit: Unit, significant: number): PrintedQuantity {
  return printSigned(value, unit, (absoluteValue) => {
    const quantity = isSlowRate(absoluteValue)
      ? toDaily({ value: absoluteValue, unit })
      : { value: absoluteValue, unit };
    return printNonNegative(quantity.value, quantity.unit, significant);
  });
}

/**
 * Prints the fewest digits that identify the value exactly. Does not choose a more readable unit, except that a
 * fraction is printed as a percentage.
 */
export function printShortest(value: number, unit: Unit): PrintedQuantity {
  return printSigned(value, unit, (absoluteValue) => {
    const decimal = shiftDecimal(toDecimal(absoluteValue), unit.startsWith('share') ? 2 : 0);
    return addUnitSuffix(printDecimal(decimal), unit);
  });
}

/** Handles NaN, infinities and the minus sign, so that `print` receives only finite values >= 0. */
function printSigned(value: number, unit: Unit, print: (absoluteValue: number) => PrintedQuantity): PrintedQuantity {
  if (Number.isNaN(value)) return asSinglePart('n/a');
  if (value === Infinity) return asSinglePart(unit === 's' ? 'never' : 'unbounded');
  if (value === -Infinity) return asSinglePart('-unbounded');
  if (value >= 0) return print(value);
  const { number, unit: suffix } = print(-value);
  return { number: `-${number}`, unit: suffix };
}

const asSinglePart = (number: string): PrintedQuantity => ({ number, unit: '' });

function printNonNegative(absoluteValue: number, unit: Unit, significant: number): PrintedQuantity {
  switch (unit) {
    case 's':
      return printDuration(absoluteValue, significant);
    case 's/day':
      return asSinglePart(`${printInOneUnit(absoluteValue, significant)}/day`);
    case 'B':
    case 'B/s':
    case 'B/row':
    case 'B/page':
      return asSinglePart(`${printBytes(absoluteValue, significant)}${unit.slice(1)}`);
    case 'share':
    case 'share/year':
      return addUnitSuffix(printDecimal(shiftDecimal(toDecimal(absoluteValue, significant), 2)), unit);
    case 'msg':
    case 'row':
    case 'partition':
    case 'page':
    case 'msg/partition':
    case 'row/partition':
      return addUnitSuffix(printDecimal(toDecimal(absoluteValue, chooseCountDigits(absoluteValue, significant))), unit);
    default:
      return addUnitSuffix(printDecimal(toDecimal(absoluteValue, significant)), unit);
  }
}

function addUnitSuffix(number: string, unit: Unit): PrintedQuantity {
  const [singular, plural] = UNIT_SUFFIXES[unit];
  return { number, unit: number === '1' ? singular : plural };
}

function printBytes(absoluteValue: number, significant: number): string {
  const decimal = toDecimal(absoluteValue, significant);
  const step = Math.max(0, Math.min(SIZE_SYMBOLS.length - 1, Math.floor(decimal.exponent / 3)));
  return `${printDecimal(shiftDecimal(decimal, -3 * step))} ${SIZE_SYMBOLS[step] ?? 'B'}`;
}

/** The significant digits for a count: all its integer digits, up to 1e15, where a double still holds every integer. */
function chooseCountDigits(absoluteValue: number, significant: number): number {
  return absoluteValue > 1e15 ? significant : Math.max(significant, toDecimal(absoluteValue).exponent + 1);
}
