import type { Bound, Level, Plan } from '../model/index.ts';
import {
  type Estimate,
  estimateDigits,
  isNegligible,
  isSlowRate,
  type PrintedQuantity,
  printInParts,
  printEstimates,
  printExtreme,
  rescaleSlowRates,
  type Unit,
  unitOfColumn,
} from '../units/index.ts';

/** Text that prints as code, such as an input path, a metric id or an expression. */
export interface Code {
  readonly code: string;
}

/** Emphasized text. `tone` selects its colour. */
export interface Strong {
  readonly strong: string;
  readonly tone?: Tone;
}

/** `good`, or the severity of a finding. */
export type Tone = 'good' | Level;

/** The value of the input at `path`, already formatted as text. */
export interface InputValueText {
  readonly stated: string;
  readonly path: string;
}

/** A number in its base unit, such as seconds or bytes, that is yet to be formatted for a table or a sentence. */
export interface Amount extends Estimate {
  /** The id of the metric, or the path of the input, that has this value. */
  readonly figure?: string;
  /** The significant digits to print in place of the default, as for a sampled percentile. */
  readonly digits?: number;
  /** Set if the value is only a lower or upper bound, for example because an input is missing. */
  readonly bound?: Bound;
  /** Omits the unit, because the surrounding text or the column header gives it. */
  readonly bare?: true;
}

/** One unformatted part of a `Text`. */
export type Inline = string | Code | Strong | InputValueText | Amount;

/** Rich text, such as a sentence or a table cell. Each output format decides how to print its parts. */
export type Text = Inline | readonly Inline[];

/** One part of a `Text` after its number, if any, has been formatted. The kind `words` is plain text. */
export interface Piece {
  readonly kind: 'words' | 'code' | 'strong' | 'number';
  readonly text: string;
  /** For a number, the id of its metric or the path of its input. */
  readonly about?: string;
  readonly tone?: Tone;
}

const isList = (text: Text): text is readonly Inline[] => Array.isArray(text);
const partsOf = (text: Text): readonly Inline[] => (isList(text) ? text : [text]);

/** Whether a text is one number and nothing else. */
const isAmount = (text: Text | undefined): text is Amount => typeof text === 'object' && 'value' in text;

const listAmounts = (text: Text): readonly Amount[] => partsOf(text).filter(isAmount);

/** The metric with this id as an amount; undefined if the plan does not have it. */
export function amountOf(plan: Plan, id: string): Amount | undefined {
  const figure = plan.figures.get(id);
  if (figure === undefined) return undefined;
  const { value, unit, bound } = figure;
  return { value, unit, figure: id, ...(bound && { bound }) };
}

/** The prefix of a lower or upper bound: words in a sentence, and a shorter sign in a table. */
const boundPrefixes = {
  words: { 'at-least': 'at least ', 'at-most': 'at most ' },
  signs: { 'at-least': '≥ ', 'at-most': '≤ ' },
} as const;

/** The formatted number and unit of each amount, keyed by object identity. */
export type PrintedAmounts = ReadonlyMap<Amount, PrintedQuantity>;

/** Whether the amount is a lower bound of about 0. Such a bound has no information, and prints as "unknown". */
export const isTrivialBound = (amount: Amount): boolean => amount.bound === 'at-least' && isNegligible(amount);

/**
 * Formats amounts that appear together, as in one sentence. They are rounded as estimates, with more digits where
 * rounding would hide which is larger. An amount that sets `exact` or `digits` gets that precision instead.
 */
export function printAmounts(amounts: readonly Amount[], style: keyof typeof boundPrefixes = 'words'): PrintedAmounts {
  // A slow rate is normally converted to a rate per day. That would be wrong if the surrounding text gives the unit.
  const scaled = amounts.map((amount): Amount =>
    amount.bare && amount.unit.endsWith('/s') ? { ...amount, unit: '1' } : amount,
  );
  const estimates = printEstimates(scaled.filter(({ digits }) => digits === undefined)).values();
  const print = (amount: Amount): PrintedQuantity => {
    const { value, unit, digits, bound, bare } = amount;
    const printed =
      digits === undefined
        ? (estimates.next().value ?? emptyQuantity)
        : (printExtreme(amount) ?? printInParts(roundInBaseUnit(value, unit, digits), unit, digits));
    if (isTrivialBound(amount)) return { number: 'unknown', unit: '' };
    const prefix = bound === undefined || /^[<>]/.test(printed.number) ? '' : boundPrefixes[style][bound];
    return { ...printed, number: `${prefix}${printed.number}`, unit: bare ? '' : printed.unit };
  };
  return new Map(amounts.map((amount, index) => [amount, print(scaled[index] ?? amount)]));
}

const emptyQuantity: PrintedQuantity = { number: '', unit: '' };

/** Formats one amount. `printed` is the result of `printAmounts` for a group that includes it. */
export function amountText(amount: Amount, printed: PrintedAmounts = printAmounts([amount])): string {
  const { number, unit } = printed.get(amount) ?? emptyQuantity;
  return number + unit;
}

/**
 * Matches a plural noun after a number, so that it can be made singular after "1". The nouns are listed, because verbs
 * can end in "s" too.
 */
const countedNoun =
  /^( (?:[a-z]+ )?(?:vCPU|message|duplicate|write|partition|shard|node|instance|consumer|handler|relay|worker|command|commit|transaction|unit|key|time|attempt|volume))s\b/;

/** Adjusts the grammar after a number: "1 vCPUs" becomes "1 vCPU", and "400× of its capacity" loses its "of". */
function adjustGrammar(number: string, words: string): string {
  if (number.endsWith('×')) return words.replace(/^ of /, ' ');
  return /(?:^| )1$/.test(number) ? words.replace(countedNoun, '$1') : words;
}

/** Formats the parts of a text. Pass `printed` if its amounts were formatted as part of a larger group. */
export function piecesOf(text: Text, printed: PrintedAmounts = printAmounts(listAmounts(text))): readonly Piece[] {
  return partsOf(text).map((part, index, parts): Piece => {
    if (typeof part === 'string') {
      const before = parts[index - 1];
      return { kind: 'words', text: isAmount(before) ? adjustGrammar(amountText(before, printed), part) : part };
    }
    if ('code' in part) return { kind: 'code', text: part.code };
    if ('strong' in part) return { kind: 'strong', text: part.strong, ...(part.tone && { tone: part.tone }) };
    if ('stated' in part) return { kind: 'number', text: part.stated, about: part.path };
    const about = part.figure === undefined ? {} : { about: part.figure };
    return { kind: 'number', text: amountText(part, printed), ...about };
  });
}

export const joinWithCommas = (clauses: readonly Text[]): readonly Inline[] =>
  clauses.flatMap((clause, index) => [...(index === 0 ? [] : [', ']), ...partsOf(clause)]);

export const joinSentences = (sentences: readonly Text[]): readonly Inline[] =>
  sentences.flatMap((sentence, index) => [...(index === 0 ? [] : [' ']), ...partsOf(sentence)]);

/** Formats a text without markup, as for a JSON document or a CI log. */
export const plainText = (text: Text): string =>
  piecesOf(text)
    .map((piece) => piece.text)
    .join('');

/** Marks every amount in a text to be printed at full precision. */
export const withExactAmounts = (text: Text): Text =>
  partsOf(text).map((part): Inline => (isAmount(part) ? { ...part, exact: true } : part));

/** The significant digits for an approximate value, such as a sampled percentile. */
export const approximateDigits: number = estimateDigits;
/** The minimum significant digits for the input values that `sweep` tries. 1,024 partitions must print as 1,024. */
const minSeriesDigits = 4;
/** Enough significant digits to distinguish any two doubles. */
const maxDigits = 17;

/**
 * Rounds to significant digits. Durations and slow rates are returned unchanged, because they are rounded later in
 * their display unit, such as hours or messages per day, and must not be rounded twice.
 */
const roundInBaseUnit = (value: number, unit: Unit, digits: number): number =>
  unit === 's' || (unit.endsWith('/s') && isSlowRate(value)) ? value : Number(value.toPrecision(digits));

/** Formats a number with `digits` significant digits. Unlike `printAmounts` by default, it also rounds counts. */
export const printRounded = (value: number, unit: Unit, digits: number = approximateDigits): string =>
  amountText({ value, unit, digits });

/** Formats a series of numbers, and adds digits until different values print differently. */
export function printRoundedTogether(values: readonly number[], unit: Unit): string[] {
  const distinctCount = new Set(values).size;
  const print = (digits: number): string[] => values.map((value) => amountText({ value, unit, digits, exact: true }));
  for (let digits = minSeriesDigits; digits < maxDigits; digits++) {
    if (new Set(print(digits)).size === distinctCount) return print(digits);
  }
  return print(maxDigits);
}

export type Cell = Text;

export interface TableColumn {
  readonly head: string;
  readonly align: 'left' | 'right';
  /** If every amount in the column prints with the same unit, the unit moves from the cells to the header. */
  readonly oneUnit?: true;
  /** Prose that wraps in the width left by the other columns. */
  readonly prose?: true;
  /** Makes the column optional. A terminal shows those that fit on one line, and prefers a higher priority. */
  readonly priority?: number;
}

export interface Table {
  readonly kind: 'table';
  readonly columns: readonly TableColumn[];
  readonly rows: readonly (readonly Cell[])[];
}

export interface Paragraph {
  readonly kind: 'paragraph';
  readonly text: Text;
  /** Prints the paragraph in bold in a terminal. */
  readonly strong?: true;
}

/** A heading inside a section. */
export interface Heading {
  readonly kind: 'heading';
  readonly text: string;
}

export interface ListItem {
  /** The bullet, such as `•` or `✓`. */
  readonly mark: string;
  readonly tone?: Tone;
  /** The subject of the item, printed as a label before `text`. */
  readonly about?: Text;
  readonly text: Text;
}

export interface BulletList {
  readonly kind: 'list';
  readonly items: readonly ListItem[];
}

export interface FindingBlock {
  readonly kind: 'finding';
  readonly level: Level;
  readonly rule: string;
  readonly message: Text;
  readonly advice: Text;
}

export type Block = Table | Paragraph | Heading | BulletList | FindingBlock;

/** A section of a report, independent of the output format. */
export interface Section {
  /** Empty for the part that directly follows the title of the report. */
  readonly title: string;
  readonly blocks: readonly Block[];
  /** Marks supporting detail, which an output format may collapse. */
  readonly reference?: true;
}

/** A table after its amounts have been formatted. Each cell is a list of pieces. */
export interface PrintedTable {
  readonly heads: readonly string[];
  readonly rows: readonly (readonly (readonly Piece[])[])[];
}

/** Formats the cells of a table. The common unit of a `oneUnit` column moves to its header. */
export function printTable({ columns, rows }: Table): PrintedTable {
  const printed = columns.map(({ head, oneUnit }, index) => {
    const amounts = oneUnit ? rows.map((row) => row[index]).filter(isAmount) : [];
    const scaled = rescaleSlowRates(amounts);
    const unit = findSharedUnit(scaled);
    const cells = new Map<Cell, Amount>(
      unit === undefined ? [] : amounts.map((amount, at) => [amount, { ...(scaled[at] ?? amount), bare: true }]),
    );
    return { head: [head, unit].filter(Boolean).join(', '), cells };
  });
  const print = (cell: Cell, index: number): readonly Piece[] => {
    const text = printed[index]?.cells.get(cell) ?? cell;
    return piecesOf(text, printAmounts(listAmounts(text), 'signs'));
  };
  return { heads: printed.map(({ head }) => head), rows: rows.map((row) => row.map(print)) };
}

function findSharedUnit([first, ...others]: readonly Amount[]): string | undefined {
  if (first === undefined || others.some(({ unit }) => unit !== first.unit)) return undefined;
  return unitOfColumn(first.unit);
}

/** A note that `count` entries were omitted, if any were. `phrase` is a plural phrase: "profiles are not shown". */
export function noteHidden(count: number, phrase: string): Block[] {
  if (count <= 0) return [];
  return [
    {
      kind: 'paragraph',
      text: `${count.toLocaleString('en')} more ${count === 1 ? phrase.replace('s are ', ' is ') : phrase}. Use --format json for the full list.`,
    },
  ];
}
