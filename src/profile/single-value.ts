import type { ChoiceInput, InputPath, InputValue, QuantityInput, TextInput } from '../model/inputs.ts';
import { EXPECTATIONS } from '../units/expectation.ts';
import {
  isRangeText,
  meantAsRange,
  nearest,
  parseQuantity,
  parseRange,
  printExact,
  type QuantityRange,
  type Unit,
} from '../units/index.ts';
import { type Scalar, shapeName, type SourcePosition, type Tree, written } from './tree.ts';
import type { ShortNameId } from './short-names.ts';

/** A validation error in one value. The caller adds the file or flag and the key. */
export interface ValueProblem {
  /** The part of the value that is wrong, as a suffix for its key: `[1].length`. */
  readonly within?: string;
  readonly position?: SourcePosition;
  /** The offending text. */
  readonly given?: string;
  readonly message: string;
  readonly expected: string;
  readonly suggestion?: string;
  /** The assignment to suggest if the user probably meant another input. */
  readonly instead?: { readonly path: InputPath | ShortNameId; readonly text: string };
}

/** The result of parsing a value: the value in base units with its original text (`written`), or all its errors. */
export type ValueReading<Value = InputValue> =
  | { readonly ok: true; readonly value: Value; readonly range?: QuantityRange; readonly written: string }
  | { readonly ok: false; readonly problems: readonly ValueProblem[] };

export function accepted<Value>(value: Value, text: string): ValueReading<Value> {
  return { ok: true, value, written: text };
}

export function refused(...problems: ValueProblem[]): { readonly ok: false; readonly problems: ValueProblem[] } {
  return { ok: false, problems };
}

/** Parses a scalar with `read`. Rejects an empty value, a list or a mapping. */
export function readSingle<Value>(
  tree: Tree,
  expected: string,
  read: (given: Scalar) => ValueReading<Value>,
): ValueReading<Value> {
  if (tree.kind === 'scalar') return read(tree);
  const message = tree.kind === 'empty' ? 'has no value' : `is ${shapeName(tree)}, not a single value`;
  return refused({ ...at(tree), message, expected, ...(tree.kind !== 'empty' && { given: written(tree) }) });
}

/** The position of a node, for spreading into a `ValueProblem`. */
export const at = ({ position }: Tree): { position?: SourcePosition } => (position === undefined ? {} : { position });

export const suggest = (suggestion: string | undefined): { suggestion?: string } =>
  suggestion === undefined ? {} : { suggestion: `"${suggestion}"` };

/** The constraints on a numeric input. `positive` excludes zero, and `whole` requires an integer. */
type NumberRules = Pick<QuantityInput, 'unit'> & {
  readonly example?: string | undefined;
  readonly positive?: boolean | undefined;
  readonly whole?: boolean | undefined;
};

/** Parses a number with a unit, such as `7 d`. `bareUnit` is the unit to assume for an integer that has none. */
export function readQuantity(
  { unit, positive, whole, example }: NumberRules,
  given: Scalar,
  bareUnit?: string,
): ValueReading<number> {
  if (typeof given.value === 'number') return checkNumber(given.value, { unit, positive, whole }, given);
  const text = String(given.value);
  const asked = bareUnit !== undefined && /^\s*\d+\s*$/.test(text) ? `${text} ${bareUnit}` : text;
  const parsed = parseQuantity(asked, unit);
  if (parsed.ok) {
    if (positive && parsed.value === 0) {
      return refused({
        ...at(given),
        given: text,
        message: 'is zero',
        expected: `${expectedQuantity(unit)} above zero`,
      });
    }
    if (whole && !Number.isInteger(parsed.value)) {
      return refused({
        ...at(given),
        given: text,
        message: `"${text}" is not a whole number`,
        expected: 'a whole number',
      });
    }
    return accepted(parsed.value, text);
  }
  const { reason, expected, suggestion } = parsed.problem;
  return refused({
    ...at(given),
    given: text,
    message: reason,
    expected: positive ? `${expected} above zero` : expected,
    ...suggest(suggestion && (likeExample(text, example) ?? suggestion)),
  });
}

/**
 * Appends the unit of the input's example to a plain number, so that the suggestion for `window: 7` is 7 d, not 7 s.
 */
function likeExample(text: string, example = ''): string | undefined {
  const unit = /^[\d.]+(\s*\D+)$/.exec(example)?.[1];
  return unit !== undefined && /^\s*[\d.]+\s*$/.test(text) ? text.trim() + unit : undefined;
}

/** Validates a number that was passed to the library, which is already in base units. */
function checkNumber(value: number, { unit, positive, whole }: NumberRules, given: Scalar): ValueReading<number> {
  const refuse = (message: string): ValueReading<number> =>
    refused({
      ...at(given),
      given: String(value),
      message,
      expected: `${expectedQuantity(unit)} as a number in ${unit}`,
    });
  if (!Number.isFinite(value)) return refuse(`${value} is not a finite number`);
  if (value < 0) return refuse(`${value} is negative`);
  if (positive && value === 0) return refuse('is zero');
  if (whole && !Number.isInteger(value)) return refuse(`${value} is not a whole number`);
  if (unit === 'share' && value > 1) return refuse(`${value} is above 1 (100%)`);
  return accepted(value, printExact(value, unit));
}

export function readChoice({ choices, synonyms = {} }: ChoiceInput, given: Scalar): ValueReading<string> {
  const word = String(given.value).trim();
  if (choices.includes(word)) return accepted(word, word);
  const meant = nearest(word, [...choices, ...Object.keys(synonyms)]);
  return refused({
    ...at(given),
    given: word,
    message: `"${word}" is not a valid choice`,
    expected: `one of ${choices.join(', ')}`,
    ...suggest(meant && (synonyms[meant] ?? meant)),
  });
}

const YES = ['true', 'yes', 'on'];
const NO = ['false', 'no', 'off'];

export function readSwitch(given: Scalar): ValueReading<boolean> {
  const word = String(given.value).trim();
  if (YES.includes(word.toLowerCase())) return accepted(true, word);
  if (NO.includes(word.toLowerCase())) return accepted(false, word);
  return refused({
    ...at(given),
    given: word,
    message: `"${word}" is not a boolean`,
    expected: 'true or false',
    ...suggest(nearest(word, [...YES, ...NO])),
  });
}

const LONGEST_WORDS = 2000;

export function readText({ pattern }: Pick<TextInput, 'pattern'>, given: Scalar): ValueReading<string> {
  const words = String(given.value).trim();
  const refuse = (message: string, expected: string): ValueReading<string> =>
    refused({ ...at(given), given: words, message, expected });
  if (words === '') return refuse('is empty', 'a short string');
  if (words.length > LONGEST_WORDS) return refuse('is too long', `at most ${LONGEST_WORDS} characters`);
  // Reports print this text unescaped, so it must not contain terminal controls or bidirectional overrides.
  // oxlint-disable-next-line no-control-regex -- these are what is refused
  if (/[\0-\x08\x0B-\x1F\x7F-\x9F\u202A-\u202E\u2066-\u2069]/.test(words)) {
    return refuse('contains control characters', 'printable characters');
  }
  if (pattern !== undefined && !pattern.test(words)) {
    return refuse(`"${words}" has an invalid format`, 'the format shown in the example');
  }
  return accepted(words, words);
}

/** Reads an ISO 8601 date, optionally followed by a time or a remark. */
export function readDate(given: Scalar): ValueReading<string> {
  const reading = readText({}, given);
  if (!reading.ok) return reading;
  const [, day, time = '00:00'] =
    /^(\d{4}-\d{2}-\d{2})(?!\d)(?:[T ](\d{2}:\d{2}(?::\d{2})?))?/.exec(reading.value) ?? [];
  const instant = Date.parse(`${day}T${time}Z`);
  // Date.parse turns 30 February into March, so the result is compared with the input.
  if (Number.isFinite(instant) && new Date(instant).toISOString().slice(0, 10) === day) return reading;
  const message = `"${reading.value}" is not a valid date`;
  return refused({ ...at(given), given: reading.value, message, expected: 'a date as YYYY-MM-DD' });
}

/** Describes a valid quantity in this unit, such as `a duration`, with the same wording as the quantity parser. */
export const expectedQuantity = (unit: Unit): string => EXPECTATIONS[unit].expected;

/**
 * Parses a quantity or a range: `low..high` or `low..likely..high`. The value of a range is its likely value, or else
 * its midpoint, rounded for an integer input. A range with equal bounds becomes a single value.
 */
export function readRangeOrQuantity(
  declaration: Pick<QuantityInput, 'unit' | 'positive' | 'whole'>,
  given: Scalar,
  bareUnit?: string,
): ValueReading<number> {
  if (typeof given.value !== 'string') return readQuantity(declaration, given, bareUnit);
  if (isRangeText(given.value)) return readRange(declaration, given, given.value, bareUnit);
  const reading = readQuantity(declaration, given, bareUnit);
  const meant = reading.ok ? undefined : meantAsRange(given.value, declaration.unit);
  if (reading.ok || meant === undefined) return reading;
  return refused({
    ...at(given),
    given: given.value,
    message: `"${given.value}" looks like a range; separate the bounds with two dots`,
    expected: `${expectedQuantity(declaration.unit)}, or a range low..high`,
    suggestion: `"${meant}"`,
  });
}

function readRange(
  { unit, positive, whole }: Pick<QuantityInput, 'unit' | 'positive' | 'whole'>,
  given: Scalar,
  text: string,
  bareUnit: string | undefined,
): ValueReading<number> {
  const parsed = parseRange(withUnit(text, bareUnit), unit);
  if (!parsed.ok) {
    const { reason, expected, suggestion } = parsed.problem;
    const suggested = suggestion === undefined ? {} : { suggestion: `"${suggestion}"` };
    return refused({ ...at(given), given: text, message: reason, expected, ...suggested });
  }
  const { range } = parsed;
  if (positive && range.low === 0) {
    const expected = `a range of ${expectedQuantity(unit)} above zero`;
    return refused({ ...at(given), given: text, message: `"${text}" has a lower bound of zero`, expected });
  }
  if (whole && ![range.low, range.likely ?? 0, range.high].every(Number.isInteger)) {
    return refused({
      ...at(given),
      given: text,
      message: `"${text}" contains a fraction`,
      expected: 'whole numbers',
    });
  }
  const middle = (range.low + range.high) / 2;
  const value = range.likely ?? (whole ? Math.round(middle) : middle);
  if (range.low === range.high) return accepted(value, text);
  return { ok: true, value, range, written: text };
}

/** Appends the implied unit to a range that ends in a plain integer: `20..40` becomes `20..40 B`. */
const withUnit = (text: string, bareUnit: string | undefined): string =>
  bareUnit !== undefined && /\.\.\s*\d+\s*$/.test(text) ? `${text} ${bareUnit}` : text;
