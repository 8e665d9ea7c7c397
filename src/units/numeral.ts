import type { QuantityFault } from './unit.ts';

/**
 * A number as `mantissa` × 10^`exponent`, where the mantissa has only digits and a decimal point. The mantissa stays a
 * string, so that a suffix such as `M`, `GB` or `%` changes the exponent. A floating-point multiplication would round,
 * and `24.8 GB` must be exactly 24,800,000,000 bytes.
 */
export interface Numeral {
  readonly mantissa: string;
  readonly exponent: number;
}

/** The two interpretations of a number with ambiguous separators, such as `1234,567`. */
export interface AmbiguousNumeral {
  /** The number if every separator groups digits: `1234567`. */
  readonly grouped: string;
  /** The number if the last separator is the decimal mark: `1234.567`. */
  readonly fractional: string;
  /** The more probable of the two, if there is one. */
  readonly likely?: string;
}

/**
 * Matches one number, including its separators: dots, commas, underscores, apostrophes, and spaces before three digits.
 */
export const NUMBER_PATTERN = /(?:\d|\.(?=\d))(?:\d|[.,_'’](?=\d)| (?=\d{3}(?!\d)))*(?:[eE][+-]?\d+)?/y;

export const isBareNumber = (text: string): boolean => /^[\d.,]+(?:e[-+]?\d+)?$/i.test(text);

/** Digits with an optional decimal point, as in `1,234.5`. Captures the integer part and the fraction. */
const DOT_FRACTION =
  /^(\d+(?:_\d+)*|\d{1,3}(?: \d{3})+|[1-9]\d{0,2}(?:,\d{3})+|[1-9]\d{0,2}(?:['’]\d{3})+|)(?:\.(\d+(?:_\d+)*))?$/;
/** Digits with a decimal comma, as in `1.234,5`. Captures the integer part and the fraction. */
const COMMA_FRACTION = /^(\d+(?:_\d+)*|\d{1,3}(?: \d{3})+|[1-9]\d{0,2}(?:\.\d{3})+),(\d+)$/;
/** Two or more dots, as in `1.234.567`, must be thousands separators. A single dot can be a decimal point. */
const GROUPED_BY_DOTS = /^[1-9]\d{0,2}(?:\.\d{3}){2,}$/;
const MAX_EXPONENT = 9999;

/**
 * Parses a number that the tokenizer has matched.
 * - A comma separates thousands before exactly three digits, unless it follows a lone zero. Any other is a decimal comma.
 * - Spaces and apostrophes separate groups of three digits. Underscores separate groups of any size.
 * - A dot is the decimal point, unless a decimal comma or another dot shows that it separates thousands.
 */
export function readNumeral(text: string): Numeral | AmbiguousNumeral {
  const [digitText = '', power = '0'] = text.split(/[eE]/);
  // Clamp the exponent, because a huge one would print as `1e+30` in the string that `multiplyNumerals` builds. Beyond
  // the limit, the number is infinite or zero anyway.
  const exponent = Math.max(-MAX_EXPONENT, Math.min(MAX_EXPONENT, Number(power)));
  const dotMatch = DOT_FRACTION.exec(digitText);
  if (dotMatch !== null) return { mantissa: buildMantissa(dotMatch[1], dotMatch[2]), exponent };
  const commaMatch = COMMA_FRACTION.exec(digitText);
  if (commaMatch?.[2] !== undefined && (commaMatch[2].length !== 3 || commaMatch[1] === '0'))
    return { mantissa: buildMantissa(commaMatch[1], commaMatch[2]), exponent };
  if (GROUPED_BY_DOTS.test(digitText)) return { mantissa: buildMantissa(digitText), exponent };
  return interpretBothWays(digitText, text.slice(digitText.length));
}

function buildMantissa(integerPart = '', fraction = ''): string {
  const digits = integerPart.replace(/\D/g, '').replace(/^0+(?=\d)/, '') || '0';
  return fraction === '' ? digits : `${digits}.${fraction.replace(/\D/g, '')}`;
}

/**
 * Builds both interpretations. The last separator probably groups digits if it cannot be a decimal mark, or if it is
 * the only kind of separator and occurs repeatedly. A dot or comma that occurs once is probably the decimal mark.
 */
function interpretBothWays(digitText: string, power: string): AmbiguousNumeral {
  const separators = digitText.replace(/\d/g, '');
  const lastSeparator = separators.slice(-1);
  const lastIndex = digitText.lastIndexOf(lastSeparator);
  const grouped = buildMantissa(digitText) + power;
  const fractional = buildMantissa(digitText.slice(0, lastIndex), digitText.slice(lastIndex + 1)) + power;
  if (/['’_ ]/.test(lastSeparator)) return { grouped, fractional, likely: grouped };
  if (separators.indexOf(lastSeparator) === separators.length - 1) return { grouped, fractional, likely: fractional };
  const hasOneSeparatorKind = new Set(separators).size === 1;
  return hasOneSeparatorKind ? { grouped, fractional, likely: grouped } : { grouped, fractional };
}

/**
 * Multiplies the numerals with each other and by 10^powerOfTen. Returns Infinity on overflow, and an error if a
 * non-zero product underflows to zero.
 */
export function multiplyNumerals(numerals: readonly Numeral[], powerOfTen: number): number | QuantityFault {
  let product = 1;
  let shift = powerOfTen;
  for (const { mantissa, exponent } of numerals) {
    product *= Number(`${mantissa}e${exponent + shift}`);
    shift = 0;
  }
  const hasUnderflowed = product === 0 && numerals.every(({ mantissa }) => /[1-9]/.test(mantissa));
  // The product is NaN for input such as `0*1e999`, which is zero times infinity.
  if (Number.isNaN(product)) return { fault: 'multiplies zero by a number that is too large' };
  return hasUnderflowed ? { fault: 'is too small to represent' } : product;
}
