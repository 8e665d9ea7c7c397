import { EXPECTATIONS } from './expectation.ts';
import { printQuantity } from './print.ts';
import { magnitudeOf, type QuantityProblem, quote, type Unit } from './unit.ts';
import { MAX_QUANTITY_LENGTH, parseQuantity } from './parse.ts';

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
const RANGE_FORMAT = 'a range low..high or low..likely..high';

/** Whether the text is meant as a range. A single quantity never contains two consecutive dots. */
export const isRangeText = (text: string): boolean => text.includes(DOTS);

/**
 * Parses a range such as `0.02%..0.2%`, `5..10 s` or `1000..2000..4000 msg/s`, and returns its values in `unit`. A
 * number without a unit inherits the unit of the upper bound. Rejects a number that is then ambiguous, bounds in the
 * wrong order, and a likely value outside the bounds. Never throws.
 */
export function parseRange(text: string, unit: Unit): RangeResult {
  const rangeText = text.trim();
  const { expected, example } = EXPECTATIONS[unit];
  const reject = (fault: string, suggestion?: string): RangeResult => {
    const problem = { reason: `${quote(rangeText)} ${fault}`, expected: `${expected}, or ${RANGE_FORMAT}`, example };
    const isSuggestionValid = suggestion !== undefined && parseRange(suggestion, unit).ok;
    return { ok: false, problem: isSuggestionValid ? { ...problem, suggestion } : problem };
  };
  if (rangeText.length > MAX_QUANTITY_LENGTH) return reject(`is ${rangeText.length} characters long`);
  if (/\.{3}/.test(rangeText)) return reject('has three dots; a range uses two', rangeText.replaceAll(/\.{3,}/g, DOTS));
  const parts = rangeText.split(DOTS).map((part) => part.trim());
  const upperBoundText = parts.at(-1) ?? '';
  if (parts.length > 3) return reject(`has ${parts.length} values`);
  if (parts.includes('')) return reject('is missing a bound');

  const high = parseQuantity(upperBoundText, unit);
  if (!high.ok) return high;
  const values: number[] = [];
  for (const part of parts.slice(0, -1)) {
    const candidates = listPossibleValues(part, upperBoundText, high.value, unit);
    const [first, second] = candidates;
    if (first === undefined) return { ok: false, problem: problemOf(inheritUnit(part, upperBoundText), unit) };
    if (second !== undefined) {
      const alternatives = `${printQuantity(first, unit)} or ${printQuantity(second, unit)}`;
      const partsWithUnits = parts.map((each) => (each === part ? inheritUnit(part, upperBoundText) : each));
      return reject(`is ambiguous: ${quote(part)} is ${alternatives}`, partsWithUnits.join(DOTS));
    }
    values.push(first);
  }
  const [low = high.value, likely] = values;
  if (low > high.value) {
    const reversed = `${upperBoundText}${DOTS}${inheritUnit(parts[0] ?? '', upperBoundText)}`;
    return reject('has a lower bound above its upper bound', parts.length === 2 ? reversed : undefined);
  }
  if (likely === undefined) return { ok: true, range: { low, high: high.value } };
  if (likely < low || likely > high.value) return reject('has a likely value outside its bounds');
  return { ok: true, range: { low, likely, high: high.value } };
}

/**
 * Suggests `5..10 s` for a range with the wrong separator, such as `5-10 s` or `5 to 10 s`. Returns undefined if the
 * result would not be a valid range.
 */
export function suggestRange(text: string, unit: Unit): string | undefined {
  const [, low, high] = /^(.+?)\s*(?:[-–—…~]|\bto\b)\s*(.+)$/iu.exec(text.trim()) ?? [];
  if (low === undefined || high === undefined) return undefined;
  const suggestion = `${low}${DOTS}${high}`;
  return parseRange(suggestion, unit).ok ? suggestion : undefined;
}

const NUMBER = /^[\d.,_'’ ]*\d(?:[eE][+-]?\d+)?/;

/** The text after the number in a quantity such as `2k msg/s`. */
interface UnitSuffix {
  /** The whole suffix: `k msg/s`. */
  readonly full: string;
  /** The suffix without its multiplier: ` msg/s`. */
  readonly withoutMultiplier: string;
}

function readUnitSuffix(text: string): UnitSuffix {
  const number = NUMBER.exec(text)?.[0];
  if (number === undefined) return { full: '', withoutMultiplier: '' };
  const full = text.slice(number.length);
  const [word = '', letters = ''] = /^\s*(\p{L}+)/u.exec(full) ?? [];
  return { full, withoutMultiplier: magnitudeOf(letters) === undefined ? full : full.slice(word.length) };
}

/** Appends the unit of the upper bound to a part of the range that has no unit. */
function inheritUnit(part: string, upperBoundText: string): string {
  const { full, withoutMultiplier } = readUnitSuffix(upperBoundText);
  if (NUMBER.exec(part)?.[0] === part) return part + full;
  return isUnitless(part) ? part + withoutMultiplier : part;
}

/** Whether a part of the range is a number without a unit, such as `5` or `5k`. */
const isUnitless = (part: string): boolean => NUMBER.test(part) && readUnitSuffix(part).withoutMultiplier === '';

/**
 * Lists the distinct values that the lower bound or the likely value can mean. A number without a unit can be taken as
 * it is, or inherit the upper bound's unit with or without its multiplier: in `1..2k msg/s`, `1` is `1k msg/s` or
 * `1 msg/s`. Values above the upper bound are dropped. If all are above it, the first is kept so that the caller can
 * report the wrong order.
 */
function listPossibleValues(part: string, upperBoundText: string, high: number, unit: Unit): readonly number[] {
  const readValues = (text: string): number[] => {
    const parsed = parseQuantity(text, unit);
    return parsed.ok ? [parsed.value] : [];
  };
  if (!isUnitless(part)) return readValues(part);
  const { withoutMultiplier } = readUnitSuffix(upperBoundText);
  const candidates = [
    ...new Set([inheritUnit(part, upperBoundText), part + withoutMultiplier, part].flatMap(readValues)),
  ];
  const valuesInRange = candidates.filter((value) => value <= high);
  return valuesInRange.length > 0 ? valuesInRange : candidates.slice(0, 1);
}

/** Returns the parse error of a text that is known to be invalid. */
function problemOf(text: string, unit: Unit): QuantityProblem {
  const parsed = parseQuantity(text, unit);
  if (parsed.ok) throw new Error(`${text} is ${unit}`);
  return parsed.problem;
}
