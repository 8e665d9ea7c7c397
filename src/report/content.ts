import type { Bound, Level, Plan } from '../model/index.ts';
import {
  type Estimate,
  estimateDigits,
  type PrintedQuantity,
  printInParts,
  printEstimates,
  SECONDS,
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

/** Below this many per second, a rate is easier to read per day. */
export const isSlowRate = (perSecond: number): boolean => perSecond > 0 && perSecond < 0.1;

const dailyUnits: Readonly<Partial<Record<Unit, Unit>>> = { 'row/s': 'row/day', 'msg/s': 'msg/day' };

/** A rate per second as a rate per day. */
export const toDaily = (amount: Amount): Amount => ({
  ...amount,
  value: amount.value * SECONDS.day,
  unit: dailyUnits[amount.unit] ?? amount.unit,
});

/** Rates that are read together keep one unit, and a bare number has its unit elsewhere. */
function rescaleSlowRates(amounts: readonly Amount[]): readonly Amount[] {
  const rates = amounts.filter(({ unit }) => unit in dailyUnits);
  const areSlow = rates.every(
    ({ value, bare, exact, digits }) => isSlowRate(value) && !bare && !exact && digits === undefined,
  );
  return areSlow ? amounts.map((amount) => (rates.includes(amount) ? toDaily(amount) : amount)) : amounts;
}

/** Prints amounts that are read together, as estimates unless they are `exact` or set their own digits. */
export function printAmounts(amounts: readonly Amount[], style: keyof typeof ends = 'words'): PrintedAmounts {
  const estimates = printEstimates(rescaleSlowRates(amounts).filter(({ digits }) => digits === undefined)).values();
  return new Map(
    amounts.map((amount) => {
      const { value, unit, digits, bound, bare } = amount;
      const printed =
        digits === undefined
          ? (estimates.next().value ?? noQuantity)
          : printInParts(rounded(value, unit, digits), unit, digits);
      const end = bound === undefined ? '' : ends[style][bound];
      return [amount, { ...printed, number: `${end}${printed.number}`, unit: bare ? '' : printed.unit }];
    }),
  );
}

const noQuantity: PrintedQuantity = { number: '', unit: '' };

/** One amount as a text. */
export function amountText(amount: Amount, printed: PrintedAmounts = printAmounts([amount])): string {
  const { number, unit } = printed.get(amount) ?? noQuantity;
  return number + unit;
}

/** A text in pieces, its numbers printed together, or as they were printed with others. */
export function piecesOf(text: Text, printed: PrintedAmounts = printAmounts(amountsIn(text))): readonly Piece[] {
  return partsOf(text).map((part): Piece => {
    if (typeof part === 'string') return { kind: 'words', text: part };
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

/** A duration is rounded when it is printed, in its display unit; rounding the seconds first would round it twice. */
const rounded = (value: number, unit: Unit, digits: number): number =>
  unit === 's' ? value : Number(value.toPrecision(digits));

/** A number that is known to few digits only (a percentile of samples, a step of a sweep), as one reads it; counts too. */
export const printRounded = (value: number, unit: Unit, digits: number = fewDigits): string =>
  amountText({ value, unit, digits });

/** The same for numbers that are read one below the other, with more digits where two of them would read alike. */
export function printRoundedTogether(values: readonly number[], unit: Unit): string[] {
  const different = new Set(values).size;
  for (let digits = stepDigits; digits < mostDigits; digits++) {
    const texts = values.map((value) => printRounded(value, unit, digits));
    if (new Set(texts).size === different) return texts;
  }
  return values.map((value) => printRounded(value, unit, mostDigits));
}

export type Cell = Text;

export interface TableColumn {
  readonly head: string;
  readonly align: 'left' | 'right';
  /** The numbers measure one thing: their unit moves to the head when they all print with the same one. */
  readonly oneUnit?: true;
  /** Prose that wraps in the width left by the other columns. */
  readonly prose?: true;
}

export interface Table {
  readonly kind: 'table';
  readonly columns: readonly TableColumn[];
  readonly rows: readonly (readonly Cell[])[];
}

export interface Paragraph {
  readonly kind: 'paragraph';
  readonly text: Text;
  /** Figures that it tells in words of its own. */
  readonly figures?: readonly string[];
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
  readonly title: string;
  readonly blocks: readonly Block[];
  /** Figures that it tells without a cell of their own: a repeated number, a cause that never happens. */
  readonly tells?: readonly string[];
  /** Reference matter, which a format may fold away. */
  readonly reference?: true;
}

/** A report as it reads, before any format. */
export interface Review {
  readonly title: string;
  readonly description?: string;
  readonly sections: readonly Section[];
}

/** The ids of the figures whose numbers a section gives in a table or a paragraph. */
export function figuresIn({ blocks, tells = [] }: Section): string[] {
  const texts = blocks.flatMap((block): readonly Text[] => {
    if (block.kind === 'paragraph') return [block.text];
    return block.kind === 'table' ? block.rows.flat() : [];
  });
  return [...texts.flatMap(amountsIn).flatMap(({ figure }) => figure ?? []), ...tells];
}

/** A table whose numbers are printed. */
export interface PrintedTable {
  readonly heads: readonly string[];
  readonly rows: readonly (readonly (readonly Piece[])[])[];
}

/** Prints the cells of a table. A unit shared by a column moves to its head. */
export function printTable({ columns, rows }: Table): PrintedTable {
  const units = columns.map(({ oneUnit }, index) =>
    oneUnit ? sharedUnit(rows.map((row) => row[index]).filter(isAmount)) : undefined,
  );
  const print = (cell: Cell, index: number): readonly Piece[] => {
    // A bare number keeps the unit of its column; a slow rate would otherwise be printed per day.
    const text: Text = units[index] !== undefined && isAmount(cell) ? { ...cell, bare: true } : cell;
    return piecesOf(text, printAmounts(amountsIn(text), 'signs'));
  };
  return {
    heads: columns.map(({ head }, index) => [head, units[index]].filter(Boolean).join(', ')),
    rows: rows.map((row) => row.map(print)),
  };
}

function sharedUnit([first, ...others]: readonly Amount[]): string | undefined {
  if (first === undefined || others.some(({ unit }) => unit !== first.unit)) return undefined;
  return unitOfColumn(first.unit);
}
