import { SECONDS, type Unit } from './unit.ts';
import { isSlowRate, toDaily } from './slow-rate.ts';
import { toDecimal, shiftDecimal, printDecimal } from './decimal.ts';

interface ClockUnit {
  readonly name: string;
  readonly seconds: number;
}

const SECOND: ClockUnit = { name: 's', seconds: 1 };
const CLOCK_UNITS: readonly ClockUnit[] = [
  { name: 'd', seconds: SECONDS.day },
  { name: 'h', seconds: SECONDS.hour },
  { name: 'min', seconds: SECONDS.minute },
  SECOND,
];

/** Whole seconds below this have at most six digits, and may be printed in two units without pretending to more. */
const MOST_EXACT_SECONDS = 1e6;

/**
 * A duration (seconds, finite, >= 0) for reading. A whole number of seconds below 1,000,000 that fits one unit, two
 * neighbouring ones, or one and less than a minute is printed in whole units (`7 d`, `1 h 30 min`, `2 h 5 s`); anything
 * else is one decimal number in the largest unit it fills, with days the largest and microseconds the smallest
 * (`2.913 h`, `30 d`, `500 ms`).
 */
function printDuration(seconds: number, significant: number): PrintedQuantity {
  const rounded = roundInUnit(seconds, significant);
  return wholeUnits(seconds) ?? wholeUnits(rounded) ?? whole(printInOneUnit(rounded, significant));
}

/** The duration as one decimal number in the largest unit it fills. */
function printInOneUnit(seconds: number, significant: number): string {
  const rounded = roundInUnit(seconds, significant);
  if (rounded > 0 && rounded < 1) {
    const micro = rounded < 1e-3;
    const decimal = shiftDecimal(toDecimal(rounded, significant), micro ? 6 : 3);
    return `${printDecimal(decimal)} ${micro ? 'µs' : 'ms'}`;
  }
  const unit = largestFilled(rounded);
  return `${printDecimal(toDecimal(rounded / unit.seconds, significant))} ${unit.name}`;
}

/** Rounding comes before the choice of the unit, so that 59.9999999 s is 1 min and not 60 s. */
function roundInUnit(seconds: number, significant: number): number {
  const unit = largestFilled(seconds);
  return Number((seconds / unit.seconds).toPrecision(significant)) * unit.seconds;
}

export function largestFilled(seconds: number): ClockUnit {
  return CLOCK_UNITS.find((unit) => unit.seconds <= seconds) ?? SECOND;
}

/** A duration in one or two whole units, if that is exact. */
export function wholeUnits(seconds: number): PrintedQuantity | undefined {
  if (!Number.isInteger(seconds) || seconds === 0 || seconds >= MOST_EXACT_SECONDS) return undefined;
  const index = CLOCK_UNITS.findIndex((unit) => unit.seconds <= seconds);
  const [large = SECOND, next = SECOND] = CLOCK_UNITS.slice(index);
  const count = Math.floor(seconds / large.seconds);
  const rest = seconds - count * large.seconds;
  if (rest === 0) return whole(`${count} ${large.name}`);
  const small = rest < SECONDS.minute ? SECOND : next;
  return rest % small.seconds === 0
    ? { ...whole(`${count} ${large.name} ${rest / small.seconds} ${small.name}`), isSum: true }
    : undefined;
}

const SIGNIFICANT = 6;
const SIZE_SYMBOLS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'];

/** The words after a number, for exactly 1 and for the rest. */
const WORDS: Readonly<Record<Unit, readonly [one: string, many: string]>> = {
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

/** A printed quantity in two parts: `2,000` and ` msg/s`. The unit is empty where the number names it: `145.152 GB`. */
export interface PrintedQuantity {
  readonly number: string;
  readonly unit: string;
  /** It is written in two units (`1 h 30 min`), and needs brackets where it is multiplied. */
  readonly isSum?: true;
}

/** Both parts as one text. */
export const joined = ({ number, unit }: PrintedQuantity): string => number + unit;

/**
 * The unit as the head of a column says it for all its numbers; undefined where each number has to say its own: sizes and
 * times choose theirs by magnitude, and `%` stands close.
 */
export function unitOfColumn(unit: Unit): string | undefined {
  const [, many] = WORDS[unit];
  return /^[Bs]\b/.test(unit) || !many.startsWith(' ') ? undefined : many.slice(1);
}

/**
 * A value in `unit` for reading, at most six significant digits: `2,000 msg/s`, `7 d`, `145.152 GB`, `0.108%`, and a
 * slow rate per day. Whole
 * counts (messages, rows, partitions) are exact up to 1e15. What is printed parses back to the value within rounding,
 * unless it is negative, not finite, or beyond what parseQuantity accepts. An endless duration is `never`, any other
 * infinity `unbounded`, and NaN `n/a`.
 */
export function printQuantity(value: number, unit: Unit): string {
  return printSignificant(value, unit, SIGNIFICANT);
}

/** printQuantity with another number of significant digits, 1 to 17. */
export const printSignificant = (value: number, unit: Unit, significant: number): string =>
  joined(printInParts(value, unit, significant));

/** The same in two parts. */
export function printInParts(value: number, unit: Unit, significant: number): PrintedQuantity {
  return withSign(value, unit, (size) => {
    const shown = isSlowRate(size) ? toDaily({ value: size, unit }) : { value: size, unit };
    return printSize(shown.value, shown.unit, significant);
  });
}

/** The shortest digits that are exactly the value, in the unit itself (shares in %), however hard to read. */
export function printShortest(value: number, unit: Unit): PrintedQuantity {
  return withSign(value, unit, (size) => {
    const decimal = shiftDecimal(toDecimal(size), unit.startsWith('share') ? 2 : 0);
    return withWords(printDecimal(decimal), unit);
  });
}

function withSign(value: number, unit: Unit, print: (size: number) => PrintedQuantity): PrintedQuantity {
  if (Number.isNaN(value)) return whole('n/a');
  if (value === Infinity) return whole(unit === 's' ? 'never' : 'unbounded');
  if (value === -Infinity) return whole('-unbounded');
  if (value >= 0) return print(value);
  const { number, unit: words } = print(-value);
  return { number: `-${number}`, unit: words };
}

const whole = (number: string): PrintedQuantity => ({ number, unit: '' });

function printSize(size: number, unit: Unit, significant: number): PrintedQuantity {
  switch (unit) {
    case 's':
      return printDuration(size, significant);
    case 's/day':
      return whole(`${printInOneUnit(size, significant)}/day`);
    case 'B':
    case 'B/s':
    case 'B/row':
    case 'B/page':
      return whole(`${printBytes(size, significant)}${unit.slice(1)}`);
    case 'share':
    case 'share/year':
      return withWords(printDecimal(shiftDecimal(toDecimal(size, significant), 2)), unit);
    case 'msg':
    case 'row':
    case 'partition':
    case 'page':
    case 'msg/partition':
    case 'row/partition':
      return withWords(printDecimal(toDecimal(size, digitsOfCount(size, significant))), unit);
    default:
      return withWords(printDecimal(toDecimal(size, significant)), unit);
  }
}

function withWords(number: string, unit: Unit): PrintedQuantity {
  const [one, many] = WORDS[unit];
  return { number, unit: number === '1' ? one : many };
}

function printBytes(size: number, significant: number): string {
  const decimal = toDecimal(size, significant);
  const step = Math.max(0, Math.min(SIZE_SYMBOLS.length - 1, Math.floor(decimal.exponent / 3)));
  return `${printDecimal(shiftDecimal(decimal, -3 * step))} ${SIZE_SYMBOLS[step] ?? 'B'}`;
}

/** Counts are given to the last one as long as doubles hold every whole number of that many digits. */
function digitsOfCount(size: number, significant: number): number {
  return size > 1e15 ? significant : Math.max(significant, toDecimal(size).exponent + 1);
}
