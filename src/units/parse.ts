// Parses a quantity such as `2k msg/s` and checks it against the expected unit. In this file, "top" is a unit's
// numerator (messages), "bottom" is its denominator (seconds), and the kind `none` means that the text omits that part.
// The unit `share` is a fraction of 1, usually written as a percentage.
import { type Expectation, EXPECTATIONS } from './expectation.ts';
import { readPhrase } from './phrase.ts';
import { printQuantity } from './print.ts';
import {
  describeQuantity,
  createDuration,
  readClock,
  type ParsedQuantity,
  readIsoDuration,
  computeValue,
} from './parsed-quantity.ts';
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

export const MAX_QUANTITY_LENGTH = 200;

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
  const outcome = tryParse(text, unit);
  if (typeof outcome === 'number') return { ok: true, value: outcome };
  const { expected, example } = EXPECTATIONS[unit];
  const problem: QuantityProblem = { reason: `${quote(text)} ${outcome.fault}`, expected, example };
  const { suggestion } = outcome;
  const isSuggestionValid = suggestion !== undefined && typeof tryParse(suggestion, unit) === 'number';
  return { ok: false, problem: isSuggestionValid ? { ...problem, suggestion } : problem };
}

function tryParse(text: string, unit: Unit): number | QuantityFault {
  if (text.length > MAX_QUANTITY_LENGTH) {
    return { fault: `is ${text.length} characters long; the limit is ${MAX_QUANTITY_LENGTH}` };
  }
  const normalizedText = stripImpliedPeriod(ungroupRatio(normalize(text)), unit);
  if (normalizedText === '') return { fault: text === '' ? 'is empty' : 'is blank' };
  const expectation = EXPECTATIONS[unit];
  const duration = readIsoDuration(normalizedText) ?? readClock(normalizedText, unit);
  const quantity =
    typeof duration === 'number'
      ? createDuration(duration, normalizedText.length)
      : (duration ?? readPhrase(normalizedText, expectation));
  return 'fault' in quantity ? quantity : convertToUnit(unit, expectation, normalizedText, quantity);
}

/** Removes the dots of a ratio such as `1 in 2.000`. It counts whole things, so they can only separate thousands. */
const ungroupRatio = (text: string): string =>
  /^[\d., ]+(?:in|(?:out )?of|\/) ?[1-9]\d{0,2}(?:\.\d{3})+$/i.test(text)
    ? text.replaceAll(/(?<![\d.,])[1-9]\d{0,2}(?:\.\d{3})+(?!\d)/g, (number) => number.replaceAll('.', ''))
    : text;

/**
 * Removes the optional period from a growth rate (always per year) or a cost (always per month). Also rewrites `$500`
 * as `500 USD`.
 */
function stripImpliedPeriod(text: string, unit: Unit): string {
  if (unit === 'share/year') return text.replace(/(?<=\S) ?(?:\/ ?|per |a )(?:year|yr|y)$/i, '');
  return unit === 'USD'
    ? text.replace(/(?<=\S) ?(?:\/ ?|per |a )(?:month|mo)$/i, '').replace(/^\$(.+)/, '$1 USD')
    : text;
}

/** Converts a parsed quantity to `unit`, after checking its dimension. Also enforces the unit's upper limit. */
function convertToUnit(
  unit: Unit,
  expectation: Expectation,
  text: string,
  quantity: ParsedQuantity,
): number | QuantityFault {
  const hasNoUnit = quantity.top.includes('none') && quantity.bottom.includes('none');
  if (hasNoUnit && quantity.amount === 0) return 0;
  const isPlainFraction = hasNoUnit && unit.startsWith('share');
  if (isPlainFraction && quantity.amount > 1) {
    return { fault: 'is not a fraction between 0 and 1; add % for a percentage', suggestion: `${text}%` };
  }
  const fits =
    isPlainFraction ||
    (haveCommonKind(quantity.top, expectation.tops) && haveCommonKind(quantity.bottom, expectation.bottoms));
  if (!fits) return explainMismatch(expectation, text, quantity);
  const value = computeValue(quantity, expectation.seconds);
  // `1.000` is ambiguous only if the larger interpretation is within the limit too.
  const ambiguousParts = value * 1000 <= expectation.limit ? THOUSANDS_OR_FRACTION.exec(text)?.groups : undefined;
  if (ambiguousParts !== undefined) {
    const { whole = '', rest = '' } = ambiguousParts;
    return { fault: `is ambiguous: ${whole}${rest} or ${whole}.${rest}` };
  }
  if (value <= expectation.limit) return value;
  const limit = printQuantity(expectation.limit, unit);
  return { fault: unit === 'share' ? 'is more than 100%' : `exceeds the supported maximum of ${limit}` };
}

function haveCommonKind(actualKinds: readonly Kind[], expectedKinds: readonly Kind[]): boolean {
  return actualKinds.some((kind) => expectedKinds.includes(kind));
}

/**
 * Explains why a quantity does not match the expected unit: part of its unit is missing, or it has another dimension.
 */
function explainMismatch(expectation: Expectation, text: string, quantity: ParsedQuantity): QuantityFault {
  const topFits = haveCommonKind(quantity.top, expectation.tops);
  const bottomFits = haveCommonKind(quantity.bottom, expectation.bottoms);
  const isTopMissing = !topFits && quantity.top.includes('none');
  const isBottomMissing = !bottomFits && quantity.bottom.includes('none');
  if ((topFits || isTopMissing) && (bottomFits || isBottomMissing)) {
    const prefix = findPrefixFault(expectation, text, quantity, isBottomMissing ? expectation.bottomSuffix : '');
    if (prefix !== undefined) return prefix;
    const missingTopUnit = isTopMissing ? expectation.topSuffix : '';
    const suggestion = splice(text, quantity.amountEnd, quantity.amountEnd, missingTopUnit);
    const hasNoUnit = quantity.top.includes('none') && quantity.bottom.includes('none');
    const missingUnitMessage = isTopMissing
      ? 'is missing a unit before the slash'
      : 'is missing a time unit, such as /s or /day';
    return {
      fault: hasNoUnit ? 'has no unit' : missingUnitMessage,
      suggestion: suggestion + (isBottomMissing ? expectation.bottomSuffix : ''),
    };
  }
  const fault = `is ${describeQuantity(quantity)}, not ${expectation.expected}`;
  const magnitude = suggestMagnitude(quantity.topWord?.text);
  if (magnitude === undefined || quantity.topWord === undefined) return { fault };
  return { fault, suggestion: splice(text, quantity.topWord.start, quantity.topWord.end, magnitude) };
}

/**
 * Returns the error for a one-letter multiplier that was probably meant as a unit: `8G` as a size, or `5M` as a
 * duration.
 */
function findPrefixFault(
  expectation: Expectation,
  text: string,
  { magnitude, top }: ParsedQuantity,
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
function suggestMagnitude(word: string | undefined): string | undefined {
  if (word === 'm') return 'M';
  return word === 'B' ? ' billion' : undefined;
}
