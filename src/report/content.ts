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

/** Text that is a name in the tool: a path, an id, an expression. */
export interface Code {
  readonly code: string;
}

/** Words to see first; `tone` says how good or grave they are. */
export interface Strong {
  readonly strong: string;
  readonly tone?: Tone;
}

/** From good to grave. */
export type Tone = 'good' | Level;

/** What a profile says at a path, in words. */
export interface Stated {
  readonly stated: string;
  readonly path: string;
}

/** A number in its base unit, on its way into a table or a sentence, and the figure or input that it is. */
export interface Amount extends Estimate {
  readonly figure?: string;
  /** Digits that mean something, where that is fewer than usual: a percentile of samples, a step of a sweep. */
  readonly digits?: number;
  /** The number is an end of what is possible, because something that counts was not given. */
  readonly bound?: Bound;
  /** The words beside it say its unit already. */
  readonly bare?: true;
}

/** A piece of a text before it prints. */
export type Inline = string | Code | Strong | Stated | Amount;

/** A sentence, a cell, a name: words, amounts, names and emphasis, which stay apart until a format prints them. */
export type Text = Inline | readonly Inline[];

/** A part of a text as it prints. */
export interface Piece {
  readonly kind: 'words' | 'code' | 'strong' | 'number';
  readonly text: string;
  /** The figure or input that it gives. */
  readonly about?: string;
  readonly tone?: Tone;
}

const isList = (text: Text): text is readonly Inline[] => Array.isArray(text);
const partsOf = (text: Text): readonly Inline[] => (isList(text) ? text : [text]);

/** Whether a text is one number and nothing else. */
const isAmount = (text: Text | undefined): text is Amount => typeof text === 'object' && 'value' in text;

/** The numbers in a text. */
const amountsIn = (text: Text): readonly Amount[] => partsOf(text).filter(isAmount);

/** The figure as an amount; undefined when the plan does not have it. */
export function amountOf(plan: Plan, id: string): Amount | undefined {
  const figure = plan.figures.get(id);
  if (figure === undefined) return undefined;
  const { value, unit, bound } = figure;
  return { value, unit, figure: id, ...(bound && { bound }) };
}

/** What stands before an end of what is possible: words in a sentence, a sign in the narrow column of a table. */
const ends = {
  words: { 'at-least': 'at least ', 'at-most': 'at most ' },
  signs: { 'at-least': '≥ ', 'at-most': '≤ ' },
} as const;

/** Amounts as they print, by the amount. */
export type PrintedAmounts = ReadonlyMap<Amount, PrintedQuantity>;

/** A lower bound of about 0 says only that the value is not known. */
export const isVacuous = (amount: Amount): boolean => amount.bound === 'at-least' && isNegligible(amount);

/** Prints amounts that are read together, as estimates unless they are `exact` or set their own digits. */
export function printAmounts(amounts: readonly Amount[], style: keyof typeof ends = 'words'): PrintedAmounts {
  // A bare rate must stay in the unit that the words next to it give.
  const scaled = amounts.map((amount): Amount =>
    amount.bare && amount.unit.endsWith('/s') ? { ...amount, unit: '1' } : amount,
  );
  const estimates = printEstimates(scaled.filter(({ digits }) => digits === undefined)).values();
  const print = (amount: Amount): PrintedQuantity => {
    const { value, unit, digits, bound, bare } = amount;
    const printed =
      digits === undefined
        ? (estimates.next().value ?? noQuantity)
        : (printExtreme(amount) ?? printInParts(rounded(value, unit, digits), unit, digits));
    if (isVacuous(amount)) return { number: 'unknown', unit: '' };
    const end = bound === undefined || /^[<>]/.test(printed.number) ? '' : ends[style][bound];
    return { ...printed, number: `${end}${printed.number}`, unit: bare ? '' : printed.unit };
  };
  return new Map(amounts.map((amount, index) => [amount, print(scaled[index] ?? amount)]));
}

const noQuantity: PrintedQuantity = { number: '', unit: '' };

/** One amount as a text. */
export function amountText(amount: Amount, printed: PrintedAmounts = printAmounts([amount])): string {
  const { number, unit } = printed.get(amount) ?? noQuantity;
  return number + unit;
}

/** A template has the plural after its number. The nouns are listed, because a verb ends in s too. */
const countedNoun =
  /^( (?:[a-z]+ )?(?:vCPU|message|duplicate|write|partition|shard|node|instance|consumer|handler|relay|worker|command|commit|transaction|unit|key|time|attempt|volume))s\b/;

/** Fits the words after a number to it: `1 vCPU`, and `400× its capacity` next to `90% of its capacity`. */
function agreeWith(number: string, words: string): string {
  if (number.endsWith('×')) return words.replace(/^ of /, ' ');
  return /(?:^| )1$/.test(number) ? words.replace(countedNoun, '$1') : words;
}

/** A text in pieces, its numbers printed together, or as they were printed with others. */
export function piecesOf(text: Text, printed: PrintedAmounts = printAmounts(amountsIn(text))): readonly Piece[] {
  return partsOf(text).map((part, index, parts): Piece => {
    if (typeof part === 'string') {
      const before = parts[index - 1];
      return { kind: 'words', text: isAmount(before) ? agreeWith(amountText(before, printed), part) : part };
    }
    if ('code' in part) return { kind: 'code', text: part.code };
    if ('strong' in part) return { kind: 'strong', text: part.strong, ...(part.tone && { tone: part.tone }) };
    if ('stated' in part) return { kind: 'number', text: part.stated, about: part.path };
    const about = part.figure === undefined ? {} : { about: part.figure };
    return { kind: 'number', text: amountText(part, printed), ...about };
  });
}

/** Clauses one after the other, with commas between them. */
export const joinedByCommas = (clauses: readonly Text[]): readonly Inline[] =>
  clauses.flatMap((clause, index) => [...(index === 0 ? [] : [', ']), ...partsOf(clause)]);

/** Sentences as one paragraph. */
export const joinSentences = (sentences: readonly Text[]): readonly Inline[] =>
  sentences.flatMap((sentence, index) => [...(index === 0 ? [] : [' ']), ...partsOf(sentence)]);

/** A text for a place that knows no markup: a JSON document, a log. */
export const plainText = (text: Text): string =>
  piecesOf(text)
    .map((piece) => piece.text)
    .join('');

/** The same text with its numbers at full precision. */
export const withExactAmounts = (text: Text): Text =>
  partsOf(text).map((part): Inline => (isAmount(part) ? { ...part, exact: true } : part));

/** Digits of what is known to few of them. */
export const fewDigits: number = estimateDigits;
/** The steps of a sweep are inputs, not estimates: 1,024 partitions must stay 1,024. */
const stepDigits = 4;
const mostDigits = 17;

/** A duration or a slow rate is rounded in its display unit; rounding it in its base unit first would round it twice. */
const rounded = (value: number, unit: Unit, digits: number): number =>
  unit === 's' || (unit.endsWith('/s') && isSlowRate(value)) ? value : Number(value.toPrecision(digits));

/** A number that is known to few digits only (a percentile of samples, a step of a sweep), as one reads it; counts too. */
export const printRounded = (value: number, unit: Unit, digits: number = fewDigits): string =>
  amountText({ value, unit, digits });

/** The same for numbers that are read one below the other, with more digits where two of them would read alike. */
export function printRoundedTogether(values: readonly number[], unit: Unit): string[] {
  const different = new Set(values).size;
  const print = (digits: number): string[] => values.map((value) => amountText({ value, unit, digits, exact: true }));
  for (let digits = stepDigits; digits < mostDigits; digits++) {
    if (new Set(print(digits)).size === different) return print(digits);
  }
  return print(mostDigits);
}

export type Cell = Text;

export interface TableColumn {
  readonly head: string;
  readonly align: 'left' | 'right';
  /** The numbers measure one thing: their unit moves to the head when they all print with the same one. */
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
  /** The sentence to remember of its section. */
  readonly strong?: true;
}

/** A heading inside a section. */
export interface Heading {
  readonly kind: 'heading';
  readonly text: string;
}

export interface ListItem {
  readonly mark: string;
  readonly tone?: Tone;
  /** What the item is about, before the text. */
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

/** A part of a report; a format decides how it looks. */
export interface Section {
  /** Empty for the part that directly follows the title of the report. */
  readonly title: string;
  readonly blocks: readonly Block[];
  /** Reference matter, which a format may fold away. */
  readonly reference?: true;
}

/** A table whose numbers are printed. */
export interface PrintedTable {
  readonly heads: readonly string[];
  readonly rows: readonly (readonly (readonly Piece[])[])[];
}

/** Prints the cells of a table. A unit shared by a column moves to its head. */
export function printTable({ columns, rows }: Table): PrintedTable {
  const printed = columns.map(({ head, oneUnit }, index) => {
    const amounts = oneUnit ? rows.map((row) => row[index]).filter(isAmount) : [];
    const scaled = rescaleSlowRates(amounts);
    const unit = sharedUnit(scaled);
    const cells = new Map<Cell, Amount>(
      unit === undefined ? [] : amounts.map((amount, at) => [amount, { ...(scaled[at] ?? amount), bare: true }]),
    );
    return { head: [head, unit].filter(Boolean).join(', '), cells };
  });
  const print = (cell: Cell, index: number): readonly Piece[] => {
    const text = printed[index]?.cells.get(cell) ?? cell;
    return piecesOf(text, printAmounts(amountsIn(text), 'signs'));
  };
  return { heads: printed.map(({ head }) => head), rows: rows.map((row) => row.map(print)) };
}

function sharedUnit([first, ...others]: readonly Amount[]): string | undefined {
  if (first === undefined || others.some(({ unit }) => unit !== first.unit)) return undefined;
  return unitOfColumn(first.unit);
}

/** Says what a report leaves out, if anything. */
export function noteHidden(count: number, what: string): Block[] {
  if (count <= 0) return [];
  return [
    {
      kind: 'paragraph',
      text: `${count.toLocaleString('en')} more ${count === 1 ? what.replace('s are ', ' is ') : what}. Use --format json for the full list.`,
    },
  ];
}
