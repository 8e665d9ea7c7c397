import {
  applies,
  inputAt,
  listPlaceholders,
  type Origin,
  placeholder,
  type Profile,
  type ResolvedInput,
  acceptsNone,
  printChoice,
} from '../model/inputs.ts';
import { findKnownFigure, type Plan, usesOutbox } from '../model/index.ts';
import { printQuantity, toDaily, type Unit } from '../units/index.ts';
import {
  type Amount,
  amountOf,
  type Block,
  type Cell,
  isTrivialBound,
  type ListItem,
  type Paragraph,
  plainText,
  type Section,
  type InputValueText,
  type Table,
  type TableColumn,
  type Text,
  withExactAmounts,
} from './content.ts';
import { shortenPaths } from '../profile/input-names.ts';

/** The unit of the input at `path`; undefined if the input is not a number or a list of numbers. */
export function inputUnit(path: string): Unit | undefined {
  const declaration = inputAt(path);
  return declaration?.kind === 'quantity' || declaration?.kind === 'quantities' ? declaration.unit : undefined;
}

/**
 * Formats an input's value. A rate such as 20/min, a repeating decimal per second, prints as a whole number per day.
 */
function printInput(value: number, unit: Unit): string {
  const daily = toDaily({ value, unit });
  const isRepeatingDecimal = Number(value.toPrecision(10)) !== Number(value.toPrecision(13));
  const isDaily = isRepeatingDecimal && Number.isInteger(Number(daily.value.toPrecision(12)));
  return isDaily ? printQuantity(daily.value, daily.unit) : printQuantity(value, unit);
}

/** Formats an input's value for a report: a quantity in a readable unit, "yes" or "no", or a comma-separated list. */
export function inputText({ path, value }: Pick<ResolvedInput, 'path' | 'value'>, print = printInput): string {
  const unit = inputUnit(path);
  const number = (item: number): string => (unit === undefined ? String(item) : print(item, unit));
  if (typeof value === 'number') return value === 0 && acceptsNone(path) ? 'none' : number(value);
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'string') return printChoice(path, value);
  const items = value.map((item) => {
    if (typeof item === 'number') return number(item);
    return typeof item === 'string' ? item : Object.values(item).join(' ');
  });
  return items.join(', ');
}

/**
 * The value as the user wrote it, if its numerals differ from those of the formatted value; otherwise undefined. For
 * example, `168h` is returned because it prints as "7 d", but `2000/s`, which prints as "2,000 msg/s", is not.
 */
export function writtenText(input: ResolvedInput): string | undefined {
  if (inputUnit(input.path) === undefined) return undefined;
  const printed = inputText(input);
  return extractNumerals(input.written) === extractNumerals(printed) ? undefined : input.written.trim();
}

/**
 * Extracts the numbers from a text. Two spellings of one value that have the same numbers also have the same scale, so
 * their units need not be compared.
 */
function extractNumerals(text: string): string {
  return (text.replaceAll(/(?<=\d)[,_](?=\d{3})/g, '').match(/[\d.]+/g) ?? []).map(Number).join(' ');
}

/** Describes briefly where a value came from, such as a flag or a file and line. */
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

/** The inputs that apply to this profile, in its order. Outbox inputs are omitted unless it uses an outbox. */
export function listApplicableInputs(profile: Profile): ResolvedInput[] {
  const hiddenPrefix = usesOutbox(profile) ? undefined : 'outbox.';
  return [...profile.inputs.values()].filter(
    ({ path }) => applies(profile, path) && (hiddenPrefix === undefined || !path.startsWith(hiddenPrefix)),
  );
}

/** Matches a placeholder in parentheses, which is dropped from its sentence if the value is unknown. */
const parenthesizedPlaceholder = new RegExp(String.raw` \(${placeholder.source}\)`, 'g');

/** Matches "up to" before a placeholder. Those words are dropped if the value is unknown or a lower bound. */
const upToPlaceholder = new RegExp(String.raw`\bup to (${placeholder.source})`, 'g');

const isKnown = (id: string, plan: Plan): boolean => (findAmount(id, plan) ?? findInputText(id, plan)) !== undefined;

/**
 * Replaces each `{id}` in a template with that metric or input of the plan. A placeholder without a value becomes a
 * phrase such as "an unknown rate".
 */
export function templateText(template: string, plan: Plan): Text {
  // `placeholder` has a capture group, so `split` puts the ids at odd indexes.
  const parts = shortenPaths(template, plan.profile)
    .replaceAll(parenthesizedPlaceholder, (text, id: string) =>
      isKnown(id, plan) || isUnboundedDelay(id, plan) ? text : '',
    )
    .replaceAll(upToPlaceholder, (text, bare: string, id: string) =>
      isKnown(id, plan) && plan.figures.get(id)?.bound !== 'at-least' ? text : bare,
    )
    .split(placeholder);
  if (parts.length === 1) return parts[0] ?? '';
  return parts.map((piece, index) => {
    if (index % 2 === 0) return piece;
    const amount = findAmount(piece, plan);
    const before = parts[index - 1] ?? '';
    if (amount === undefined) return findInputText(piece, plan) ?? describeUnknown(piece, plan, before);
    return { ...amount, ...chooseRounding(before) };
  });
}

/** Advice such as "at least 2.92 h" must still hold when the reader enters the rounded number. */
function chooseRounding(words: string): Pick<Amount, 'round'> {
  if (words.endsWith('at least ')) return { round: 'up' };
  return words.endsWith('at most ') ? { round: 'down' } : {};
}

const unknownPhrases: Readonly<Partial<Record<Unit, string>>> = {
  share: 'an unknown fraction',
  msg: 'an unknown number of messages',
  'msg/day': 'an unknown number of messages',
  'msg/s': 'an unknown rate',
  row: 'an unknown number of rows',
  'row/s': 'an unknown number of rows',
  s: 'an unknown time',
  B: 'an unknown size',
};

/** Whether the metric is an unbounded maximum delay, or the dedup window that such a delay would require. */
const isUnboundedDelay = (id: string, { horizons }: Plan): boolean =>
  horizons.some(({ figure, seconds }) => seconds === Infinity && (id === figure || id === 'window.required'));

/** The phrase that replaces a placeholder whose value is unknown or unbounded. `before` is the preceding text. */
function describeUnknown(id: string, plan: Plan, before: string): string {
  if (plan.unbounded.includes(id)) return 'an unbounded number of messages';
  if (isUnboundedDelay(id, plan)) return /(?:\(| is )$/.test(before) ? 'unbounded' : 'an unlimited time';
  const unit = findKnownFigure(id)?.unit ?? inputUnit(id);
  return unit === undefined || plan.unknownCauses.length === 0 ? 'n/a' : (unknownPhrases[unit] ?? 'an unknown number');
}

/** Fills a template as plain text with numbers at full precision, for JSON. */
export const fillTemplate = (template: string, plan: Plan): string =>
  plainText(withExactAmounts(templateText(template, plan)));

/** Fills a template as plain text with rounded estimates, for reports. */
export const fillRounded = (template: string, plan: Plan): string => plainText(templateText(template, plan));

function findAmount(id: string, plan: Plan): Amount | undefined {
  const figure = amountOf(plan, id);
  if (figure !== undefined) return isTrivialBound(figure) ? undefined : figure;
  const value = plan.profile.inputs.get(id)?.value;
  const unit = inputUnit(id);
  if (typeof value !== 'number' || unit === undefined || !applies(plan.profile, id)) return undefined;
  return { value, unit, figure: id };
}

function findInputText(path: string, plan: Plan): InputValueText | undefined {
  const input = plan.profile.inputs.get(path);
  return input !== undefined && applies(plan.profile, path) ? { stated: inputText(input), path } : undefined;
}

/**
 * Joins clauses, each a template, into one sentence. A clause is omitted if it refers to a metric that the plan does
 * not have. Returns undefined if no clause remains.
 */
export function composeSentence(plan: Plan, clauses: readonly string[]): Paragraph | undefined {
  const completeClauses = clauses.filter((clause) =>
    listPlaceholders(clause).every((id) => plan.figures.has(id) && isKnown(id, plan)),
  );
  return completeClauses.length === 0 ? undefined : paragraph(templateText(`${completeClauses.join(', ')}.`, plan));
}

export const paragraph = (text: Text): Paragraph => ({ kind: 'paragraph', text });

export const toItem = (text: Text): ListItem => ({ mark: '•', text });

/** A list with an optional heading; no blocks if there are no items. */
export function listOf(heading: string | undefined, items: readonly ListItem[]): Block[] {
  if (items.length === 0) return [];
  return omitUndefined<Block>([
    heading === undefined ? undefined : { kind: 'heading', text: heading },
    { kind: 'list', items },
  ]);
}

/** A section without its undefined blocks; undefined if no block remains. */
export function sectionOf(title: string, blocks: readonly (Block | undefined)[]): Section | undefined {
  return omitUndefined(blocks).length === 0 ? undefined : { title, blocks: omitUndefined(blocks) };
}

/** A table without its undefined rows; undefined if no row remains. */
export function tableOf(
  columns: readonly TableColumn[],
  rows: readonly (readonly Cell[] | undefined)[],
): Table | undefined {
  const existing = omitUndefined(rows);
  return existing.length === 0 ? undefined : { kind: 'table', columns, rows: existing };
}

/** The two columns, without headers, of a table of labels and values. */
export const labelColumns: readonly TableColumn[] = [
  { head: '', align: 'left' },
  { head: '', align: 'left' },
];

export function omitUndefined<Value>(values: readonly (Value | undefined)[]): Value[] {
  return values.filter((value) => value !== undefined);
}
