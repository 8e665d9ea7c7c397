// Parses quantities that are written as `number [unit] [per unit]`, such as `12 million messages per day`. "Top" is the
// unit's numerator (messages) and "bottom" its denominator (day). A unit word equals `times` × 10^`tens` base units:
// `min` has `times` 60, and `ms` has `tens` -3. A result with a `fault` is a parse error, whose text continues a
// sentence that starts with the quoted input.
import { type Expectation, findClosestMatch } from './expectation.ts';
import { createDuration, createMonthFault, type ParsedQuantity, computeValue } from './parsed-quantity.ts';
import { readAmount, type WrittenAmount } from './amount.ts';
import { type Token, TokenCursor, tokenize } from './token.ts';
import { multiplyNumerals } from './numeral.ts';
import {
  isMonth,
  findUnitWord,
  type QuantityFault,
  quote,
  RATE_WORDS,
  SECONDS,
  findSizeUnit,
  spellAsBytes,
  splice,
  type UnitWord,
  listUnitWords,
} from './unit.ts';

/** The numerator's unit and its token. `bottom` is set if the same word also gives the denominator, as `rps` does. */
export interface TopUnit extends UnitWord {
  readonly word: Token | undefined;
  readonly bottom: UnitWord | undefined;
}

const NO_UNIT: UnitWord = { kinds: ['none'], tens: 0, times: 1 };
const PER_WORDS = ['per', 'a', 'an', 'each', 'every'];

/** Reads the numerator's unit. The cursor must be just after the amount. */
function readTop(
  text: string,
  cursor: TokenCursor,
  writtenAmount: WrittenAmount,
  expectation: Expectation,
): TopUnit | QuantityFault {
  const word = cursor.peek();
  if (word?.text === '×') return { kinds: ['times'], tens: 0, times: 1, word: cursor.take(), bottom: undefined };
  if (word?.kind !== 'word' || isConnective(word, cursor.peek(1))) {
    return { word: undefined, bottom: undefined, ...NO_UNIT };
  }
  cursor.take();
  const seconds = RATE_WORDS.get(word.text.toLowerCase());
  if (seconds !== undefined) {
    return { kinds: ['msg'], tens: 0, times: 1, word, bottom: { kinds: ['second'], tens: 0, times: seconds } };
  }
  if (isMonth(word.text)) {
    const months = multiplyNumerals(writtenAmount.numerals, 0);
    return createMonthFault(
      typeof months === 'number' ? splice(text, writtenAmount.start, word.end, `${months * 30} d`) : undefined,
    );
  }
  // Only data rates are given in bits, so in a size, `Gb` and `gb` can safely be read as gigabytes.
  const isSize = expectation.tops.includes('byte') && !expectation.bottoms.includes('second');
  const unitWord =
    findUnitWord(isSize ? spellAsBytes(word.text) : word.text) ??
    explainUnknownUnit(text, word, listTopWords(expectation));
  return 'fault' in unitWord
    ? addSizeSuggestion(text, word, unitWord, writtenAmount)
    : { word, bottom: undefined, ...unitWord };
}

/** Whether the word joins two parts of the phrase instead of naming a unit: `5 per day`, `1 in 2000`, `5 to 10`. */
function isConnective(word: Token, next: Token | undefined): boolean {
  const text = word.text.toLowerCase();
  return PER_WORDS.includes(text) || ((text === 'to' || text === 'in') && next?.kind === 'number');
}

/** Reads the denominator: `/s`, `per day` or `in 3 h`. The cursor must be just after the numerator's unit. */
function readBottom(text: string, cursor: TokenCursor, expectation: Expectation): UnitWord | QuantityFault {
  if (cursor.peek()?.text.toLowerCase() === 'in' && isTimeUnit(cursor.peek(2))) return readPeriod(text, cursor);
  if ((cursor.takeIf('mark', '/') ?? cursor.takeIf('word', ...PER_WORDS)) === undefined) return NO_UNIT;
  const word = cursor.takeIf('word');
  if (word === undefined) {
    const isNumberNext = cursor.peek()?.kind === 'number';
    return {
      fault: isNumberNext
        ? 'has a number after "per"; use a rate per single unit'
        : 'is missing a unit after "per" or "/"',
    };
  }
  if (isMonth(word.text)) return { kinds: ['second'], tens: 0, times: SECONDS.year / 12 };
  const unitWord = findUnitWord(word.text) ?? explainUnknownUnit(text, word, listUnitWords(expectation.bottoms));
  return 'fault' in unitWord ? addSizeSuggestion(text, word, unitWord, undefined) : unitWord;
}

function isTimeUnit(word: Token | undefined): boolean {
  const unitWord = word?.kind === 'word' ? findUnitWord(word.text) : undefined;
  return unitWord !== undefined && !('fault' in unitWord) && unitWord.kinds.includes('second');
}

/** Reads the period of a rate such as `4M in 3 h`. The cursor must be at `in`. */
function readPeriod(text: string, cursor: TokenCursor): UnitWord | QuantityFault {
  cursor.take();
  const writtenAmount = readAmount(text, cursor);
  if ('fault' in writtenAmount) return writtenAmount;
  const amount = multiplyNumerals(writtenAmount.numerals, 0);
  const unitWord = findUnitWord(cursor.take()?.text ?? '');
  if (typeof amount !== 'number') return amount;
  if (unitWord === undefined || 'fault' in unitWord) return { fault: 'is missing the unit of its time period' };
  const times = amount * unitWord.times;
  // `times` must be an integer, so that the conversion to another period can cancel common factors exactly.
  return Number.isSafeInteger(times) && times > 0
    ? { ...unitWord, times }
    : { fault: 'has a fractional time period; use a rate per single unit' };
}

function listTopWords({ tops, bottoms }: Expectation): string[] {
  return [...listUnitWords(tops), ...(tops.includes('msg') && bottoms.includes('second') ? RATE_WORDS.keys() : [])];
}

function explainUnknownUnit(text: string, word: Token, candidates: readonly string[]): QuantityFault {
  const fault = `has the unknown unit ${quote(word.text)}`;
  const [prefix, remainder] = [word.text.slice(0, 1), word.text.slice(1)];
  // For `Mmsg`, suggest `M msg`. The nearest unit word is `msg`, which would drop the factor of a million.
  const separatedUnit =
    /^[kKMGT]$/.test(prefix) && candidates.includes(remainder) ? `${prefix} ${remainder}` : undefined;
  const suggestedUnit = separatedUnit ?? findClosestMatch(word.text, candidates);
  return suggestedUnit === undefined
    ? { fault }
    : { fault, suggestion: splice(text, word.start, word.end, suggestedUnit) };
}

/**
 * Adds a corrected text to the error for an invalid size unit. An amount in bits is converted: for `80 Mbps`, the
 * suggestion is `10 MB/s`. Any other error is returned unchanged.
 */
function addSizeSuggestion(
  text: string,
  word: Token,
  fault: QuantityFault,
  writtenAmount: WrittenAmount | undefined,
): QuantityFault {
  const size = findSizeUnit(word.text);
  if (size === undefined || !('fault' in size) || size.suggestion === undefined) return fault;
  const { suggestion, bits } = size;
  if (bits !== true) return { fault: size.fault, suggestion: splice(text, word.start, word.end, suggestion) };
  const amount = writtenAmount === undefined ? undefined : multiplyNumerals(writtenAmount.numerals, 0);
  if (writtenAmount === undefined || typeof amount !== 'number') return { fault: size.fault };
  const perSecond = /bps$/i.test(word.text) ? '/s' : '';
  const bytes = `${amount / 8} ${suggestion}${perSecond}`;
  return { fault: size.fault, suggestion: splice(text, writtenAmount.start, word.end, bytes) };
}

/**
 * Parses normalised, non-empty text: one quantity, or a sum of durations such as `1 h 30 min`. `expectation` only
 * guides suggestions and the interpretation of `gb` as bytes. The caller checks that the dimension is right.
 */
export function readPhrase(text: string, expectation: Expectation): ParsedQuantity | QuantityFault {
  const cursor = new TokenCursor(tokenize(text));
  const startFault = checkFirstToken(text, cursor);
  if (startFault !== undefined) return startFault;
  const parts: ParsedQuantity[] = [];
  do {
    const part = readPart(text, cursor, expectation);
    if ('fault' in part) return part;
    parts.push(part);
  } while (advanceToNextPart(cursor));
  const [first, ...others] = parts;
  const trailingFault = checkTrailingText(cursor);
  if (trailingFault !== undefined) return trailingFault;
  return first !== undefined && others.length === 0 ? first : sumDurations(text, parts);
}

/** Whether another number follows. Consumes a comma or `and` before it, as in `1 h and 30 min`. */
function advanceToNextPart(cursor: TokenCursor): boolean {
  if (/^(?:,|and)$/i.test(cursor.peek()?.text ?? '') && cursor.peek(1)?.kind === 'number') cursor.take();
  return cursor.peek()?.kind === 'number';
}

const NOT_FINITE = /^(?:nan|inf|infinity|infinite|never|forever|unbounded|unlimited|none|null|undefined|∞)$/i;

function checkFirstToken(text: string, cursor: TokenCursor): QuantityFault | undefined {
  const first = cursor.peek();
  if (first?.kind === 'number') return undefined;
  const unsigned = text.replace(/^[-+~≈<>≤≥±=$ ]+/u, '');
  if (NOT_FINITE.test(unsigned)) return { fault: 'is not a finite number' };
  if (!/^[\d.]/.test(unsigned)) return { fault: 'does not begin with a number' };
  if (first?.text === '-') return { fault: 'is negative', suggestion: unsigned };
  return { fault: `begins with ${quote(first?.text ?? '')} instead of a number`, suggestion: unsigned };
}

function checkTrailingText(cursor: TokenCursor): QuantityFault | undefined {
  const token = cursor.peek();
  if (token === undefined) return undefined;
  const next = cursor.peek(1);
  if (/^(?:[-–—~….]|to)$/i.test(token.text) && (next?.kind === 'number' || next?.text === token.text)) {
    return { fault: 'looks like a range or a date instead of a single number' };
  }
  if (token.text === '/') return { fault: 'contains "per" more than once' };
  return { fault: `has unexpected trailing text ${quote(token.text)}` };
}

function readPart(text: string, cursor: TokenCursor, expectation: Expectation): ParsedQuantity | QuantityFault {
  const writtenAmount = readAmount(text, cursor);
  if ('fault' in writtenAmount) return writtenAmount;
  const ratio = readRatio(text, cursor, writtenAmount);
  if (ratio !== undefined) return ratio;
  const top = readTop(text, cursor, writtenAmount, expectation);
  if ('fault' in top) return top;
  const bottom = top.bottom ?? readBottom(text, cursor, expectation);
  if ('fault' in bottom) return bottom;
  const amount = multiplyNumerals(writtenAmount.numerals, top.tens - bottom.tens);
  if (typeof amount !== 'number') return amount;
  return {
    amount,
    times: top.times,
    over: bottom.times,
    top: top.kinds,
    bottom: bottom.kinds,
    amountEnd: writtenAmount.end,
    magnitude: writtenAmount.magnitude,
    topWord: top.word,
  };
}

/**
 * Reads a ratio such as `1 in 2000`, `3 out of 10` or `1/2000` as a fraction (the kind `share`). Returns undefined if
 * no second number follows, or if that number is the period of a rate, as in `4M in 3 h`.
 */
function readRatio(
  text: string,
  cursor: TokenCursor,
  first: WrittenAmount,
): ParsedQuantity | QuantityFault | undefined {
  const [connective, secondToken, thirdToken] = [cursor.peek()?.text.toLowerCase(), cursor.peek(1), cursor.peek(2)];
  if (connective === 'out' && secondToken?.text === 'of' && thirdToken?.kind === 'number') cursor.take(2);
  else if (connective === 'in' && isTimeUnit(thirdToken)) return undefined;
  else if ((connective === 'in' || connective === 'of' || connective === '/') && secondToken?.kind === 'number')
    cursor.take();
  else return undefined;
  const second = readAmount(text, cursor);
  if ('fault' in second) return second;
  const [part, whole] = [multiplyNumerals(first.numerals, 0), multiplyNumerals(second.numerals, 0)];
  if (typeof part !== 'number') return part;
  if (typeof whole !== 'number') return whole;
  if (!Number.isFinite(part) || !Number.isFinite(whole)) return { fault: 'contains a number that is too large' };
  if (whole === 0) return { fault: 'divides by zero' };
  // A ratio has the same fields as a duration, except for its kind.
  return { ...createDuration(part / whole, second.end), top: ['share'] };
}

function sumDurations(text: string, parts: readonly ParsedQuantity[]): ParsedQuantity | QuantityFault {
  let [sum, previousUnitSeconds] = [0, Infinity];
  for (const part of parts) {
    if (part.top.includes('none')) {
      const word = part.magnitude?.text;
      if (word === 'M') {
        const suggestion = splice(text, part.magnitude?.start ?? 0, part.amountEnd, 'min');
        return { fault: 'has an ambiguous "M": million, minute or month', suggestion };
      }
      return { fault: 'has two numbers, one of them without a unit' };
    }
    if (!part.top.includes('second') || !part.bottom.includes('none'))
      return { fault: 'contains more than one quantity' };
    const unitSeconds = secondsOf(part.topWord);
    if (unitSeconds >= previousUnitSeconds) return { fault: 'must list time units from longest to shortest' };
    previousUnitSeconds = unitSeconds;
    sum += computeValue(part, 1);
  }
  return createDuration(sum, text.length);
}

function secondsOf(word: Token | undefined): number {
  const unitWord = word === undefined ? undefined : findUnitWord(word.text);
  return unitWord === undefined || 'fault' in unitWord ? 0 : unitWord.times * 10 ** unitWord.tens;
}
