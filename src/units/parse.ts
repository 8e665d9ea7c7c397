// Parses a quantity such as `2k msg/s` and checks it against the expected unit. In this file, "top" is a unit's
// numerator (messages), "bottom" is its denominator (seconds), and the kind `none` means that the text omits that part.
// The unit `share` is a fraction of 1, usually written as a percentage.
import { type Expectation, EXPECTATIONS } from './expectation.ts';
import { readPhrase } from './phrase.ts';
import { printQuantity } from './print.ts';
import { describe, durationReading, readClock, type QuantityReading, readIsoDuration, valueOf } from './reading.ts';
import { normalize } from './token.ts';
import {
  type QuantityFault,
  type Kind,
  type QuantityProblem,
  type QuantityResult,
  quote,
  splice,
  type Unit,
} from './unit.ts';

export const LONGEST_TEXT = 200;

/**
 * Matches a number such as `1.000` or `2.500`, which is rejected as ambiguous: many locales separate thousands with a
 * dot, and a fraction rarely has a zero as its third and last decimal. A number such as `145.152` is accepted as a
 * fraction, because this tool prints such numbers itself.
 */
const THOUSANDS_OR_FRACTION = /^(?<whole>[1-9]\d{0,2})\.(?<rest>\d\d0)(?![\d.,eE_'’]| \d)/u;

/**
 * Parses a quantity such as `2k msg/s`, `7 d`, `21 GB` or `0.05%`, and returns its value in `unit`. Rejects text that
 * is ambiguous, negative or not finite, has another dimension, or lacks its unit (zero needs none). A year is 365 days.
 * A month is a twelfth of a year in a rate, and is rejected as a duration. Never throws, and takes bounded time on any
 * input.
 */
export function parseQuantity(text: string, unit: Unit): QuantityResult {
  const outcome = attempt(text, unit);
  if (typeof outcome === 'number') return { ok: true, value: outcome };
  const { expected, example } = EXPECTATIONS[unit];
  const problem: QuantityProblem = { reason: `${quote(text)} ${outcome.fault}`, expected, example };
  const { suggestion } = outcome;
  const parses = suggestion !== undefined && typeof attempt(suggestion, unit) === 'number';
  return { ok: false, problem: parses ? { ...problem, suggestion } : problem };
}

function attempt(text: string, unit: Unit): number | QuantityFault {
  if (text.length > LONGEST_TEXT) {
    return { fault: `is ${text.length} characters long; the limit is ${LONGEST_TEXT}` };
  }
  const written = withoutImpliedPeriod(normalize(text), unit);
  if (written === '') return { fault: text === '' ? 'is empty' : 'is blank' };
  const expectation = EXPECTATIONS[unit];
  const whole = readIsoDuration(written) ?? readClock(written, unit);
  const reading =
    typeof whole === 'number' ? durationReading(whole, written.length) : (whole ?? readPhrase(written, expectation));
  return 'fault' in reading ? reading : valueIn(unit, expectation, written, reading);
}

/**
 * Removes the optional period from a growth rate (always per year) or a cost (always per month). Also rewrites `$500`
 * as `500 USD`.
 */
function withoutImpliedPeriod(text: string, unit: Unit): string {
  if (unit === 'share/year') return text.replace(/(?<=\S) ?(?:\/ ?|per |a )(?:year|yr|y)$/i, '');
  return unit === 'USD'
    ? text.replace(/(?<=\S) ?(?:\/ ?|per |a )(?:month|mo)$/i, '').replace(/^\$(.+)/, '$1 USD')
    : text;
}

/** Converts a parsed quantity to `unit`, after checking its dimension. Also enforces the unit's upper limit. */
function valueIn(unit: Unit, expectation: Expectation, text: string, reading: QuantityReading): number | QuantityFault {
  const bare = reading.top.includes('none') && reading.bottom.includes('none');
  if (bare && reading.amount === 0) return 0;
  const bareShare = bare && unit.startsWith('share');
  if (bareShare && reading.amount > 1) {
    return { fault: 'is not a fraction between 0 and 1; add % for a percentage', suggestion: `${text}%` };
  }
  const fits = bareShare || (overlap(reading.top, expectation.tops) && overlap(reading.bottom, expectation.bottoms));
  if (!fits) return mismatch(expectation, text, reading);
  const value = valueOf(reading, expectation.seconds);
  // `1.000` is ambiguous only if the larger interpretation is within the limit too.
  const thousands = value * 1000 <= expectation.limit ? THOUSANDS_OR_FRACTION.exec(text)?.groups : undefined;
  if (thousands !== undefined) {
    const { whole = '', rest = '' } = thousands;
    return { fault: `is ambiguous: ${whole}${rest} or ${whole}.${rest}` };
  }
  if (value <= expectation.limit) return value;
  const limit = printQuantity(expectation.limit, unit);
  return { fault: unit === 'share' ? 'is more than 100%' : `exceeds the supported maximum of ${limit}` };
}

function overlap(found: readonly Kind[], wanted: readonly Kind[]): boolean {
  return found.some((kind) => wanted.includes(kind));
}

/**
 * Explains why a quantity does not match the expected unit: part of its unit is missing, or it has another dimension.
 */
function mismatch(expectation: Expectation, text: string, reading: QuantityReading): QuantityFault {
  const topFits = overlap(reading.top, expectation.tops);
  const bottomFits = overlap(reading.bottom, expectation.bottoms);
  const topLeftOut = !topFits && reading.top.includes('none');
  const bottomLeftOut = !bottomFits && reading.bottom.includes('none');
  if ((topFits || topLeftOut) && (bottomFits || bottomLeftOut)) {
    const prefix = prefixFault(expectation, text, reading, bottomLeftOut ? expectation.bottomSuffix : '');
    if (prefix !== undefined) return prefix;
    const counted = topLeftOut ? expectation.topSuffix : '';
    const suggestion = splice(text, reading.amountEnd, reading.amountEnd, counted);
    const bare = reading.top.includes('none') && reading.bottom.includes('none');
    const halfMissing = topLeftOut
      ? 'is missing a unit before the slash'
      : 'is missing a time unit, such as /s or /day';
    return {
      fault: bare ? 'has no unit' : halfMissing,
      suggestion: suggestion + (bottomLeftOut ? expectation.bottomSuffix : ''),
    };
  }
  const fault = `is ${describe(reading)}, not ${expectation.expected}`;
  const magnitude = meantAsMagnitude(reading.topWord?.text);
  if (magnitude === undefined || reading.topWord === undefined) return { fault };
  return { fault, suggestion: splice(text, reading.topWord.start, reading.topWord.end, magnitude) };
}

/**
 * Returns the error for a one-letter multiplier that was probably meant as a unit: `8G` as a size, or `5M` as a
 * duration.
 */
function prefixFault(
  expectation: Expectation,
  text: string,
  { magnitude, top }: QuantityReading,
  suffix: string,
): QuantityFault | undefined {
  if (magnitude?.text.length !== 1 || !top.includes('none')) return undefined;
  if (expectation.tops.includes('byte')) {
    const suggestion = splice(text, magnitude.start, magnitude.end, ` ${magnitude.text}B`) + suffix;
    return { fault: `has the prefix "${magnitude.text}" without a unit`, suggestion };
  }
  if (!expectation.tops.includes('second') || magnitude.text !== 'M') return undefined;
  const suggestion = splice(text, magnitude.start, magnitude.end, ' min') + suffix;
  return { fault: 'has an ambiguous "M": million, minute or month', suggestion };
}

/**
 * Suggests the multiplier that the user may have meant by a unit: million for `m` (minutes), billion for `B` (bytes).
 */
function meantAsMagnitude(word: string | undefined): string | undefined {
  if (word === 'm') return 'M';
  return word === 'B' ? ' billion' : undefined;
}
