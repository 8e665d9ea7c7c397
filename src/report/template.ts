import {
  applies,
  inputAt,
  listPlaceholders,
  type Origin,
  placeholder,
  type Profile,
  type ResolvedInput,
  saysNone,
} from '../model/inputs.ts';
import { listKnownFigures, type Plan, usesOutbox } from '../model/index.ts';
import { printQuantity, toDaily, type Unit } from '../units/index.ts';
import {
  type Amount,
  amountOf,
  type Block,
  type Cell,
  isVacuous,
  type ListItem,
  type Paragraph,
  plainText,
  type Section,
  type Stated,
  type Table,
  type TableColumn,
  type Text,
  withExactAmounts,
} from './content.ts';
import { shortenPaths } from '../profile/input-names.ts';

/** The unit of a number (or a list of numbers) at a path; undefined for words. */
export function inputUnit(path: string): Unit | undefined {
  const declaration = inputAt(path);
  return declaration?.kind === 'quantity' || declaration?.kind === 'quantities' ? declaration.unit : undefined;
}

/** A rate such as 20/min has no end in msg/s, but is a whole number per day. */
function printInput(value: number, unit: Unit): string {
  const daily = toDaily({ value, unit });
  const isEndless = Number(value.toPrecision(10)) !== Number(value.toPrecision(13));
  const isDaily = isEndless && Number.isInteger(Number(daily.value.toPrecision(12)));
  return isDaily ? printQuantity(daily.value, daily.unit) : printQuantity(value, unit);
}

/** A value as a report prints it: quantities in the unit a person expects, yes or no, words, lists with commas. */
export function inputText({ path, value }: Pick<ResolvedInput, 'path' | 'value'>, print = printInput): string {
  const unit = inputUnit(path);
  const number = (item: number): string => (unit === undefined ? String(item) : print(item, unit));
  if (typeof value === 'number') return value === 0 && saysNone(path) ? 'none' : number(value);
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'string') return value;
  const items = value.map((item) => {
    if (typeof item === 'number') return number(item);
    return typeof item === 'string' ? item : Object.values(item).join(' ');
  });
  return items.join(', ');
}

/**
 * The text that stands in the profile or the flag, when a reader would not recognise it in the printed value: `168h`
 * beside 7 d, but not `2000/s` beside 2,000 msg/s.
 */
export function writtenText(input: ResolvedInput): string | undefined {
  if (inputUnit(input.path) === undefined) return undefined;
  const printed = inputText(input);
  return numerals(input.written) === numerals(printed) ? undefined : input.written.trim();
}

/** Equal values with equal numerals have the same scale as well, so the unit need not be compared. */
function numerals(text: string): string {
  return (text.replaceAll(/(?<=\d)[,_](?=\d{3})/g, '').match(/[\d.]+/g) ?? []).map(Number).join(' ');
}

/** Where a value came from, in few words. */
export function originText(origin: Origin): string {
  switch (origin.kind) {
    case 'flag':
      return origin.flag;
    case 'file':
      return [origin.counted ?? origin.measured ?? [], `${origin.file}:${origin.line}`].flat().join(', ');
    case 'setting':
      return `${origin.setting}, ${origin.file}:${origin.line}${origin.isDefault === true ? ', default' : ''}`;
    case 'preset':
      return `preset ${origin.preset}:${origin.line}`;
    case 'system':
      return `${origin.system} (${origin.fact})`;
    case 'program':
      return 'the calling program';
    default:
      return origin.kind;
  }
}

/** The inputs that count for this profile, in reading order. */
export function applicableInputs(profile: Profile): ResolvedInput[] {
  const silent = usesOutbox(profile) ? undefined : 'outbox.';
  return [...profile.inputs.values()].filter(
    ({ path }) => applies(profile, path) && (silent === undefined || !path.startsWith(silent)),
  );
}

/** A number in brackets, which a sentence can do without. */
const aside = new RegExp(String.raw` \(${placeholder.source}\)`, 'g');

/** "Up to" says nothing before a number that is unknown or a lower bound. */
const upperBound = new RegExp(String.raw`\bup to (${placeholder.source})`, 'g');

const isKnown = (id: string, plan: Plan): boolean => (amountNamed(id, plan) ?? statedAt(id, plan)) !== undefined;

/** A template with the figure or input of the plan in place of each `{figure.or.input.id}`, or words if it has no value. */
export function templateText(template: string, plan: Plan): Text {
  // Splitting at a pattern with a group puts the ids between the words.
  const parts = shortenPaths(template, plan.profile)
    .replaceAll(aside, (text, id: string) => (isKnown(id, plan) || isEndless(id, plan) ? text : ''))
    .replaceAll(upperBound, (text, bare: string, id: string) =>
      isKnown(id, plan) && plan.figures.get(id)?.bound !== 'at-least' ? text : bare,
    )
    .split(placeholder);
  if (parts.length === 1) return parts[0] ?? '';
  return parts.map((piece, index) => {
    if (index % 2 === 0) return piece;
    const amount = amountNamed(piece, plan);
    const before = parts[index - 1] ?? '';
    if (amount === undefined) return statedAt(piece, plan) ?? unknown(piece, plan, before);
    return { ...amount, ...roundingAfter(before) };
  });
}

/** Advice such as "at least 2.92 h" must still hold when the reader enters the rounded number. */
function roundingAfter(words: string): Pick<Amount, 'round'> {
  if (words.endsWith('at least ')) return { round: 'up' };
  return words.endsWith('at most ') ? { round: 'down' } : {};
}

const unknownWords: Readonly<Partial<Record<Unit, string>>> = {
  share: 'an unknown fraction',
  msg: 'an unknown number of messages',
  'msg/day': 'an unknown number of messages',
  'msg/s': 'an unknown rate',
  row: 'an unknown number of rows',
  'row/s': 'an unknown number of rows',
  s: 'an unknown time',
  B: 'an unknown size',
};

const isEndless = (id: string, { horizons }: Plan): boolean =>
  horizons.some(({ figure, seconds }) => seconds === Infinity && (id === figure || id === 'window.required'));

/** Words for a number that is unknown or has no bound. */
function unknown(id: string, plan: Plan, before: string): string {
  if (plan.unbounded.includes(id)) return 'an unbounded number of messages';
  if (isEndless(id, plan)) return /(?:\(| is )$/.test(before) ? 'unbounded' : 'an unlimited time';
  const unit = listKnownFigures().get(id)?.unit ?? inputUnit(id);
  return unit === undefined || plan.unknownCauses.length === 0 ? 'n/a' : (unknownWords[unit] ?? 'an unknown number');
}

/** A template as plain text with its numbers at full precision, for JSON. */
export const fillTemplate = (template: string, plan: Plan): string =>
  plainText(withExactAmounts(templateText(template, plan)));

/** A template as plain text with its estimates rounded, for people. */
export const fillRounded = (template: string, plan: Plan): string => plainText(templateText(template, plan));

function amountNamed(id: string, plan: Plan): Amount | undefined {
  const figure = amountOf(plan, id);
  if (figure !== undefined) return isVacuous(figure) ? undefined : figure;
  const value = plan.profile.inputs.get(id)?.value;
  const unit = inputUnit(id);
  if (typeof value !== 'number' || unit === undefined || !applies(plan.profile, id)) return undefined;
  return { value, unit, figure: id };
}

function statedAt(path: string, plan: Plan): Stated | undefined {
  const input = plan.profile.inputs.get(path);
  return input !== undefined && applies(plan.profile, path) ? { stated: inputText(input), path } : undefined;
}

/**
 * A sentence made of clauses, each a template; a clause that names a figure that the plan does not have is left out.
 * Undefined when nothing remains.
 */
export function sentence(plan: Plan, clauses: readonly string[]): Paragraph | undefined {
  const sayable = clauses.filter((clause) =>
    listPlaceholders(clause).every((id) => plan.figures.has(id) && isKnown(id, plan)),
  );
  return sayable.length === 0 ? undefined : paragraph(templateText(`${sayable.join(', ')}.`, plan));
}

export const paragraph = (text: Text): Paragraph => ({ kind: 'paragraph', text });

export const toItem = (text: Text): ListItem => ({ mark: '•', text });

/** A list under its heading, if it has one; nothing when there are no items. */
export function listOf(heading: string | undefined, items: readonly ListItem[]): Block[] {
  if (items.length === 0) return [];
  return present<Block>([
    heading === undefined ? undefined : { kind: 'heading', text: heading },
    { kind: 'list', items },
  ]);
}

/** A section of the blocks that exist; undefined when none does. */
export function sectionOf(title: string, blocks: readonly (Block | undefined)[]): Section | undefined {
  return present(blocks).length === 0 ? undefined : { title, blocks: present(blocks) };
}

/** A table of the rows that exist; undefined when none does. */
export function tableOf(
  columns: readonly TableColumn[],
  rows: readonly (readonly Cell[] | undefined)[],
): Table | undefined {
  const existing = present(rows);
  return existing.length === 0 ? undefined : { kind: 'table', columns, rows: existing };
}

/** The columns of a table of labels and what stands beside them. */
export const labelColumns: readonly TableColumn[] = [
  { head: '', align: 'left' },
  { head: '', align: 'left' },
];

/** Those that exist. */
export function present<Value>(values: readonly (Value | undefined)[]): Value[] {
  return values.filter((value) => value !== undefined);
}
