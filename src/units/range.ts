import { EXPECTATIONS } from './expectation.ts';
import { printQuantity } from './print.ts';
import { magnitudeOf, type QuantityProblem, quote, type Unit } from './unit.ts';
import { LONGEST_TEXT, parseQuantity } from './parse.ts';

/** The bounds of an uncertain value, and its most likely value if the user gave one. */
export interface QuantityRange {
  readonly low: number;
  readonly likely?: number;
  readonly high: number;
}

/** A range in the requested unit, or the reason why the text is invalid. */
export type RangeResult =
  { readonly ok: true; readonly range: QuantityRange } | { readonly ok: false; readonly problem: QuantityProblem };

const DOTS = '..';
const FORM = 'a range low..high or low..likely..high';

/** Whether the text is meant as a range. A single quantity never contains two consecutive dots. */
export const isRangeText = (text: string): boolean => text.includes(DOTS);

/**
 * Parses a range such as `0.02%..0.2%`, `5..10 s` or `1000..2000..4000 msg/s`, and returns its values in `unit`. A
 * number without a unit inherits the unit of the upper bound. Rejects a number that is then ambiguous, bounds in the
 * wrong order, and a likely value outside the bounds. Never throws.
 */
export function parseRange(text: string, unit: Unit): RangeResult {
  const written = text.trim();
  const { expected, example } = EXPECTATIONS[unit];
  const refuse = (fault: string, suggestion?: string): RangeResult => {
    const problem = { reason: `${quote(written)} ${fault}`, expected: `${expected}, or ${FORM}`, example };
    const parses = suggestion !== undefined && parseRange(suggestion, unit).ok;
    return { ok: false, problem: parses ? { ...problem, suggestion } : problem };
  };
  if (written.length > LONGEST_TEXT) return refuse(`is ${written.length} characters long`);
  if (/\.{3}/.test(written)) return refuse('has three dots; a range uses two', written.replaceAll(/\.{3,}/g, DOTS));
  const parts = written.split(DOTS).map((part) => part.trim());
  const last = parts.at(-1) ?? '';
  if (parts.length > 3) return refuse(`has ${parts.length} values`);
  if (parts.includes('')) return refuse('is missing a bound');

  const high = parseQuantity(last, unit);
  if (!high.ok) return high;
  const values: number[] = [];
  for (const part of parts.slice(0, -1)) {
    const readings = readingsOf(part, last, high.value, unit);
    const [first, second] = readings;
    if (first === undefined) return { ok: false, problem: problemOf(completed(part, last), unit) };
    if (second !== undefined) {
      const both = `${printQuantity(first, unit)} or ${printQuantity(second, unit)}`;
      const explicit = parts.map((each) => (each === part ? completed(part, last) : each));
      return refuse(`is ambiguous: ${quote(part)} is ${both}`, explicit.join(DOTS));
    }
    values.push(first);
  }
  const [low = high.value, likely] = values;
  if (low > high.value) {
    const reversed = `${last}${DOTS}${completed(parts[0] ?? '', last)}`;
    return refuse('has a lower bound above its upper bound', parts.length === 2 ? reversed : undefined);
  }
  if (likely === undefined) return { ok: true, range: { low, high: high.value } };
  if (likely < low || likely > high.value) return refuse('has a likely value outside its bounds');
  return { ok: true, range: { low, likely, high: high.value } };
}

/**
 * Suggests `5..10 s` for a range with the wrong separator, such as `5-10 s` or `5 to 10 s`. Returns undefined if the
 * result would not be a valid range.
 */
export function meantAsRange(text: string, unit: Unit): string | undefined {
  const [, low, high] = /^(.+?)\s*(?:[-–—…~]|\bto\b)\s*(.+)$/iu.exec(text.trim()) ?? [];
  if (low === undefined || high === undefined) return undefined;
  const meant = `${low}${DOTS}${high}`;
  return parseRange(meant, unit).ok ? meant : undefined;
}

const NUMBER = /^[\d.,_'’ ]*\d(?:[eE][+-]?\d+)?/;

/** The text after the number in a quantity such as `2k msg/s`. */
interface UnitWords {
  /** The whole suffix: `k msg/s`. */
  readonly whole: string;
  /** The suffix without its multiplier: ` msg/s`. */
  readonly plain: string;
}

function unitWordsOf(text: string): UnitWords {
  const number = NUMBER.exec(text)?.[0];
  if (number === undefined) return { whole: '', plain: '' };
  const whole = text.slice(number.length);
  const [word = '', letters = ''] = /^\s*(\p{L}+)/u.exec(whole) ?? [];
  return { whole, plain: magnitudeOf(letters) === undefined ? whole : whole.slice(word.length) };
}

/** Appends the unit of the upper bound (`last`) to a part of the range that has no unit. */
function completed(part: string, last: string): string {
  const { whole, plain } = unitWordsOf(last);
  if (NUMBER.exec(part)?.[0] === part) return part + whole;
  return isNumber(part) ? part + plain : part;
}

/** Whether a part of the range is a number without a unit, such as `5` or `5k`. */
const isNumber = (part: string): boolean => NUMBER.test(part) && unitWordsOf(part).plain === '';

/**
 * Lists the distinct values that the lower bound or the likely value can mean. A number without a unit can be taken as
 * it is, or inherit the upper bound's unit with or without its multiplier: in `1..2k msg/s`, `1` is 1,000 msg/s or 1
 * msg/s. Values above the upper bound are dropped. If all are above it, the first is kept so that the caller can report
 * the wrong order.
 */
function readingsOf(part: string, last: string, high: number, unit: Unit): readonly number[] {
  const readValues = (text: string): number[] => {
    const parsed = parseQuantity(text, unit);
    return parsed.ok ? [parsed.value] : [];
  };
  if (!isNumber(part)) return readValues(part);
  const { plain } = unitWordsOf(last);
  const readings = [...new Set([completed(part, last), part + plain, part].flatMap(readValues))];
  const possible = readings.filter((value) => value <= high);
  return possible.length > 0 ? possible : readings.slice(0, 1);
}

/** Returns the parse error of a text that is known to be invalid. */
function problemOf(text: string, unit: Unit): QuantityProblem {
  const parsed = parseQuantity(text, unit);
  if (parsed.ok) throw new Error(`${text} is ${unit}`);
  return parsed.problem;
}
