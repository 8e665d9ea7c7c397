import {
  type ChoiceInput,
  type InputPath,
  type InputValue,
  type QuantityInput,
  spellChoice,
  type TextInput,
} from '../model/inputs.ts';
import { EXPECTATIONS } from '../units/expectation.ts';
import {
  isRangeText,
  suggestRange,
  findClosestMatch,
  findWord,
  parseQuantity,
  parseRange,
  printExact,
  type QuantityRange,
  type Unit,
} from '../units/index.ts';
import { type Scalar, describeNodeKind, type SourcePosition, type Tree, printTree } from './tree.ts';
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
export type ValueResult<Value = InputValue> =
  | { readonly ok: true; readonly value: Value; readonly range?: QuantityRange; readonly written: string }
  | { readonly ok: false; readonly problems: readonly ValueProblem[] };

export function acceptValue<Value>(value: Value, text: string): ValueResult<Value> {
  return { ok: true, value, written: text };
}

export function rejectValue(...problems: ValueProblem[]): { readonly ok: false; readonly problems: ValueProblem[] } {
  return { ok: false, problems };
}

/** Parses a scalar with `read`. Rejects an empty value, a list or a mapping. */
export function readSingle<Value>(
  tree: Tree,
  expected: string,
  read: (node: Scalar) => ValueResult<Value>,
): ValueResult<Value> {
  if (tree.kind === 'scalar') return read(tree);
  const message = tree.kind === 'empty' ? 'has no value' : `is ${describeNodeKind(tree)}, not a single value`;
  return rejectValue({
    ...positionOf(tree),
    message,
    expected,
    ...(tree.kind !== 'empty' && { given: printTree(tree) }),
  });
}

/** The position of a node, for spreading into a `ValueProblem`. */
export const positionOf = ({ position }: Tree): { position?: SourcePosition } =>
  position === undefined ? {} : { position };

export const suggest = (suggestion: string | undefined): { suggestion?: string } =>
  suggestion === undefined ? {} : { suggestion: `"${suggestion}"` };

/** The constraints on a numeric input. `positive` excludes zero, and `whole` requires an integer. */
type NumberRules = Pick<QuantityInput, 'unit'> & {
  readonly example?: string | undefined;
  readonly positive?: boolean | undefined;
  readonly whole?: boolean | undefined;
};

/** Parses a number with a unit, such as `7 d`. `impliedUnit` is the unit to assume for an integer that has none. */
export function readQuantity(
  { unit, positive, whole, example }: NumberRules,
  node: Scalar,
  impliedUnit?: string,
): ValueResult<number> {
  if (typeof node.value === 'number') return checkNumber(node.value, { unit, positive, whole }, node);
  const text = String(node.value);
  const textWithUnit = impliedUnit !== undefined && /^\s*\d+\s*$/.test(text) ? `${text} ${impliedUnit}` : text;
  const parsed = parseQuantity(textWithUnit, unit);
  if (parsed.ok) {
    if (positive && parsed.value === 0) {
      return rejectValue({
        ...positionOf(node),
        given: text,
        message: 'is zero',
        expected: `${describeExpectedQuantity(unit)} above zero`,
      });
    }
    if (whole && !Number.isInteger(parsed.value)) {
      return rejectValue({
        ...positionOf(node),
        given: text,
        message: `"${text}" is not a whole number`,
        expected: 'a whole number',
      });
    }
    return acceptValue(parsed.value, text);
  }
  const { reason, expected, suggestion } = parsed.problem;
  return rejectValue({
    ...positionOf(node),
    given: text,
    message: reason,
    expected: positive ? `${expected} above zero` : expected,
    ...suggest(suggestion && (appendExampleUnit(text, example) ?? suggestion)),
  });
}

/**
 * Appends the unit of the input's example to a plain number, so that the suggestion for `window: 7` is 7 d, not 7 s.
 */
function appendExampleUnit(text: string, example = ''): string | undefined {
  const unit = /^[\d.]+(\s*\D+)$/.exec(example)?.[1];
  return unit !== undefined && /^\s*[\d.]+\s*$/.test(text) ? text.trim() + unit : undefined;
}

/** Validates a number that was passed to the library, which is already in base units. */
function checkNumber(value: number, { unit, positive, whole }: NumberRules, node: Scalar): ValueResult<number> {
  const reject = (message: string): ValueResult<number> =>
    rejectValue({
      ...positionOf(node),
      given: String(value),
      message,
      expected: `${describeExpectedQuantity(unit)} as a number in ${unit}`,
    });
  if (!Number.isFinite(value)) return reject(`${value} is not a finite number`);
  if (value < 0) return reject(`${value} is negative`);
  if (positive && value === 0) return reject('is zero');
  if (whole && !Number.isInteger(value)) return reject(`${value} is not a whole number`);
  if (unit === 'share' && value > 1) return reject(`${value} is above 1 (100%)`);
  return acceptValue(value, printExact(value, unit));
}

export const listWords = (input: ChoiceInput): readonly string[] =>
  input.choices.map((each) => spellChoice(input, each));

export function readChoice(input: ChoiceInput, node: Scalar): ValueResult<string> {
  const { choices, synonyms = {} } = input;
  const word = String(node.value).trim();
  const choice = findWord(word, choices);
  if (choice !== undefined) return acceptValue(choice, choice);
  const intended = findClosestMatch(word, [...choices, ...Object.keys(synonyms)]);
  return rejectValue({
    ...positionOf(node),
    given: word,
    message: `"${word}" is not a valid choice`,
    expected: `one of ${listWords(input).join(', ')}`,
    ...suggest(intended && spellChoice(input, synonyms[intended] ?? intended)),
  });
}

const YES = ['true', 'yes', 'on'];
const NO = ['false', 'no', 'off'];

export const isSwitchWord = (text: string): boolean => [...YES, ...NO].includes(text.toLowerCase());

export function readSwitch(node: Scalar): ValueResult<boolean> {
  const word = String(node.value).trim();
  if (YES.includes(word.toLowerCase())) return acceptValue(true, word);
  if (NO.includes(word.toLowerCase())) return acceptValue(false, word);
  return rejectValue({
    ...positionOf(node),
    given: word,
    message: `"${word}" is not a boolean`,
    expected: 'true or false',
    ...suggest(findClosestMatch(word, [...YES, ...NO])),
  });
}

const MAX_TEXT_LENGTH = 2000;

export function readText({ pattern }: Pick<TextInput, 'pattern'>, node: Scalar): ValueResult<string> {
  const text = String(node.value).trim();
  const reject = (message: string, expected: string): ValueResult<string> =>
    rejectValue({ ...positionOf(node), given: text, message, expected });
  if (text === '') return reject('is empty', 'a short string');
  if (text.length > MAX_TEXT_LENGTH) return reject('is too long', `at most ${MAX_TEXT_LENGTH} characters`);
  // Reports print this text unescaped, so it must not contain terminal controls or bidirectional overrides.
  // oxlint-disable-next-line no-control-regex -- these are what is refused
  if (/[\0-\x08\x0B-\x1F\x7F-\x9F\u202A-\u202E\u2066-\u2069]/.test(text)) {
    return reject('contains control characters', 'printable characters');
  }
  if (pattern !== undefined && !pattern.test(text)) {
    return reject(`"${text}" has an invalid format`, 'the format shown in the example');
  }
  return acceptValue(text, text);
}

/** Reads an ISO 8601 date, optionally followed by a time or a remark. */
export function readDate(node: Scalar): ValueResult<string> {
  const result = readText({}, node);
  if (!result.ok) return result;
  const [, day, time = '00:00'] =
    /^(\d{4}-\d{2}-\d{2})(?!\d)(?:[T ](\d{2}:\d{2}(?::\d{2})?))?/.exec(result.value) ?? [];
  const instant = Date.parse(`${day}T${time}Z`);
  // Date.parse turns 30 February into March, so the result is compared with the input.
  if (Number.isFinite(instant) && new Date(instant).toISOString().slice(0, 10) === day) return result;
  const message = `"${result.value}" is not a valid date`;
  return rejectValue({ ...positionOf(node), given: result.value, message, expected: 'a date as YYYY-MM-DD' });
}

/** Describes a valid quantity in this unit, such as `a duration`, with the same wording as the quantity parser. */
export const describeExpectedQuantity = (unit: Unit): string => EXPECTATIONS[unit].expected;

/**
 * Parses a quantity or a range: `low..high` or `low..likely..high`. The value of a range is its likely value, or else
 * its midpoint, rounded for an integer input. A range with equal bounds becomes a single value.
 */
export function readRangeOrQuantity(
  declaration: Pick<QuantityInput, 'unit' | 'positive' | 'whole'>,
  node: Scalar,
  impliedUnit?: string,
): ValueResult<number> {
  if (typeof node.value !== 'string') return readQuantity(declaration, node, impliedUnit);
  if (isRangeText(node.value)) return readRange(declaration, node, node.value, impliedUnit);
  const result = readQuantity(declaration, node, impliedUnit);
  const intended = result.ok ? undefined : suggestRange(node.value, declaration.unit);
  if (result.ok || intended === undefined) return result;
  return rejectValue({
    ...positionOf(node),
    given: node.value,
    message: `"${node.value}" looks like a range; separate the bounds with two dots`,
    expected: `${describeExpectedQuantity(declaration.unit)}, or a range low..high`,
    suggestion: `"${intended}"`,
  });
}

function readRange(
  { unit, positive, whole }: Pick<QuantityInput, 'unit' | 'positive' | 'whole'>,
  node: Scalar,
  text: string,
  impliedUnit: string | undefined,
): ValueResult<number> {
  const parsed = parseRange(withUnit(text, impliedUnit), unit);
  if (!parsed.ok) {
    const { reason, expected, suggestion } = parsed.problem;
    const suggested = suggestion === undefined ? {} : { suggestion: `"${suggestion}"` };
    return rejectValue({ ...positionOf(node), given: text, message: reason, expected, ...suggested });
  }
  const { range } = parsed;
  if (positive && range.low === 0) {
    const expected = `a range of ${describeExpectedQuantity(unit)} above zero`;
    return rejectValue({ ...positionOf(node), given: text, message: `"${text}" has a lower bound of zero`, expected });
  }
  if (whole && ![range.low, range.likely ?? 0, range.high].every(Number.isInteger)) {
    return rejectValue({
      ...positionOf(node),
      given: text,
      message: `"${text}" contains a fraction`,
      expected: 'whole numbers',
    });
  }
  const middle = (range.low + range.high) / 2;
  const value = range.likely ?? (whole ? Math.round(middle) : middle);
  if (range.low === range.high) return acceptValue(value, text);
  return { ok: true, value, range, written: text };
}

/** Appends the implied unit to a range that ends in a plain integer: `20..40` becomes `20..40 B`. */
const withUnit = (text: string, impliedUnit: string | undefined): string =>
  impliedUnit !== undefined && /\.\.\s*\d+\s*$/.test(text) ? `${text} ${impliedUnit}` : text;
