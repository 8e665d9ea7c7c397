import { type ObserveDocument, skipReasons } from './document.ts';

/** The windows that every answer has, in seconds: where brokers, caches and inboxes usually end. */
export const usualWindows: readonly number[] = [60, 300, 600, 3600, 21_600, 86_400, 259_200];

/** A span of delays in seconds: from above `from`, up to and including `to`. */
export interface CountedCell {
  readonly from: number;
  readonly to: number;
}

/** Cells of an octave: delays of one cell differ by at most 9%. */
export const cellsPerOctave = 8;

/** The last bucket of the histogram of events per key. */
export const mostCopies = 1000;

/** A delay of 0 ms is log2(0 + 0.5) = -1, so the first cell has this number. */
const firstCell = -cellsPerOctave;

/** Longer than the century of plausible timestamps: the last edge is 2^42 ms, or 139 years. */
const octaves = 43;

/**
 * The cells by which every engine counts delays. A delay of d whole milliseconds lies in the cell with the number
 * floor(8 · log2(d + 0.5)) + how many of the windows it exceeds: half a millisecond keeps whole ones off the edges, so
 * engines that round logarithms differently still agree, and what a window catches is counted exactly.
 * @param windows in seconds, ascending
 */
export class Cells {
  readonly #edges: readonly number[];

  constructor(windows: readonly number[]) {
    const steps = Array.from(
      { length: octaves * cellsPerOctave },
      (_, step) => 2 ** ((step + firstCell + 1) / cellsPerOctave),
    );
    const beyond = windows.map((window) => window * 1000 + 0.5);
    this.#edges = [...steps.map((step) => step - 0.5), ...beyond].toSorted((left, right) => left - right);
  }

  /** The delays of a cell. */
  at(number: number): CountedCell {
    const index = number - firstCell;
    const edge = (at: number): number => Math.floor(Math.max(this.#edges[at] ?? Infinity, 0)) / 1000;
    return { from: index <= 0 ? -0.001 : edge(index - 1), to: edge(index) };
  }
}

/** A row of the summary as an engine returns it: numbers, or texts of them. */
export type SummaryRow = Readonly<Partial<Record<(typeof summaryColumns)[number], unknown>>>;

/** The columns of a row, in the order of the query. */
export const summaryColumns = ['part', 'slot', 'gap', 'age', 'kind', 'events', 'messages'] as const;

/** What a copy is: of a message that came again, or (`reused`) a new message under an old key. */
export type LateKind = 'late' | 'redelivered' | 'reused' | 'day' | 'beside';

/** Copies that came in one hour, equally late within a cell. */
export interface LateCopies {
  /** Hours since 1970. */
  readonly hour: number;
  /** Cells of the delay after the copy before, and after the first copy. */
  readonly gap: number;
  readonly age: number;
  readonly kind: LateKind;
  readonly events: number;
  /** The key recurs on a schedule, although this repeat may not follow it. */
  readonly isScheduled: boolean;
  /** The repeat or its original lies outside the active span of the log. */
  readonly isStray?: true;
}

export const countEvents = (rows: readonly { readonly events: number }[]): number =>
  rows.reduce((sum, { events }) => sum + events, 0);

/** Minutes since 1970 with what came in them. */
export interface Minute {
  readonly minute: number;
  readonly events: number;
  readonly messages: number;
}

/** All that the estimate needs of a log of any size, the same from every engine. */
export interface Summary {
  /** Milliseconds since 1970 of the first event, and from it to the last. */
  readonly start: number;
  readonly length: number;
  /** Events with a key and a time, in the sample. */
  readonly events: number;
  readonly skipped: NonNullable<ObserveDocument['skipped']>;
  readonly withoutOffset: number;
  readonly sample: number;
  readonly hasPosition: boolean;
  /** In seconds, ascending: delays are counted exactly on either side of them. */
  readonly windows: readonly number[];
  readonly minutes: readonly Minute[];
  readonly late: readonly LateCopies[];
  /** The repeats of kind `reused` by minute. `minutes` counts them as messages. */
  readonly reused: readonly { readonly minute: number; readonly events: number }[];
  /** False if an earlier release found scheduled keys: it kept neither `reused` nor their delay since the first occurrence. */
  readonly hasScheduleDetail: boolean;
  readonly copies: readonly { readonly copies: number; readonly keys: number }[];
  readonly keys: readonly { readonly bytes: number; readonly keys: number }[];
  /** Places of the earliest keys in their own order, in the order of their coming, and what the keys look like. */
  readonly order: readonly number[];
  readonly shapes: readonly string[];
  /** All events by minute, where the rest is of a sample. */
  readonly traffic: readonly { readonly minute: number; readonly events: number }[];
}

/** Files of the input that have content but were not read. */
export interface UnreadFiles {
  readonly copies: number;
  /** The names of those that a directory does not contribute. */
  readonly otherExtensions: readonly string[];
}

/** A summary with notes on how the log was read. */
export interface LogReading {
  readonly summary: Summary;
  readonly notes: readonly string[];
  readonly unreadFiles?: UnreadFiles | undefined;
}

/** Why rows are no summary. */
export class NoSummary extends Error {
  override readonly name = 'NoSummary';
}

const kinds: readonly LateKind[] = ['late', 'redelivered', 'reused', 'day', 'beside'];

/**
 * The summary that rows in any order make; counts of the same thing add up.
 * @throws NoSummary when they are something else, or not all of it.
 */
export function summaryOf(rows: Iterable<SummaryRow>): Summary {
  const parts = new Map<string, SummaryRow[]>();
  for (const row of rows) {
    const name = String(row.part);
    const part = parts.get(name);
    if (part === undefined) parts.set(name, [row]);
    else part.push(row);
  }
  const of = (name: string): readonly SummaryRow[] => parts.get(name) ?? [];
  const [log] = of('log');
  if (log === undefined || of('position').length === 0) {
    throw new NoSummary('the "log" or "position" row is missing');
  }
  const events = whole(log.events);
  const minutes = added(of('minute')).map(({ slot, events: count, messages }) => ({
    minute: slot,
    events: count,
    messages,
  }));
  const late = of('late').flatMap(lateCopies).toSorted(byCells);
  const reused = added(of('reused')).map(({ slot, events: count }) => ({ minute: slot, events: count }));
  const reusedLate = countEvents(late.filter(({ kind }) => kind === 'reused'));
  const hasScheduleDetail = reusedLate === 0 || reused.length > 0 || late.some(({ isScheduled }) => isScheduled);
  const messages = minutes.reduce((sum, minute) => sum + minute.messages, 0);
  // Engines return rows in any order, so a row limit can cut off any part.
  requireAll(countEvents(minutes), events, 'events');
  requireAll(countEvents(late) - reusedLate, events - messages, 'repeats');
  if (hasScheduleDetail) {
    const counts = [reusedLate, countEvents(reused)];
    requireAll(Math.min(...counts), Math.max(...counts), 'scheduled repeats');
  }
  const windows = of('window').map(({ slot }) => whole(slot) / 1000);
  const order = of('order')
    .map(({ slot, events: rank, kind }) => ({ place: whole(slot), rank: whole(rank), shape: String(kind) }))
    .toSorted((one, other) => one.place - other.place);
  return {
    start: events === 0 ? 0 : whole(log.slot),
    length: events === 0 ? 0 : whole(log.age),
    events,
    skipped: countSkipped(of('skipped')),
    withoutOffset: sumEvents(of('no-offset')),
    sample: Math.max(1, ...of('sample').map(({ slot }) => whole(slot))),
    hasPosition: of('position').some(({ slot }) => whole(slot) === 1),
    windows: (windows.length === 0 ? usualWindows : windows).toSorted((one, other) => one - other),
    minutes,
    late,
    reused,
    hasScheduleDetail,
    copies: added(of('copies')).map(({ slot, events: keys }) => ({ copies: slot, keys })),
    keys: added(of('key')).map(({ slot, events: keys }) => ({ bytes: slot, keys })),
    order: order.map(({ rank }) => rank),
    shapes: [...new Set(order.map(({ shape }) => shape))].toSorted(),
    traffic: added(of('traffic')).map(({ slot, events: count }) => ({ minute: slot, events: count })),
  };
}

function requireAll(found: number, expected: number, noun: string): void {
  if (found === expected) return;
  throw new NoSummary(
    `the result is truncated (it covers ${found} of ${expected} ${noun}); raise the client's row limit`,
  );
}

const wholeOrZero = (value: unknown): number => (value === null || value === '' ? 0 : whole(value));

const sumEvents = (rows: readonly SummaryRow[]): number => rows.reduce((sum, row) => sum + whole(row.events), 0);

/** Summaries from earlier releases give no reason. */
const countSkipped = (rows: readonly SummaryRow[]): Summary['skipped'] =>
  skipReasons
    .map((reason) => ({ reason, count: sumEvents(rows.filter(({ kind }) => (kind ?? 'no-key-or-time') === reason)) }))
    .filter(({ count }) => count > 0);

/** Rows with the same slot as one, ascending, without those that come to nothing. */
function added(rows: readonly SummaryRow[]): readonly { slot: number; events: number; messages: number }[] {
  const sums = new Map<number, { slot: number; events: number; messages: number }>();
  for (const row of rows) {
    const slot = whole(row.slot);
    const sum = sums.get(slot) ?? { slot, events: 0, messages: 0 };
    sum.events += whole(row.events);
    sum.messages += wholeOrZero(row.messages);
    sums.set(slot, sum);
  }
  return [...sums.values()].filter(({ events }) => events !== 0).toSorted((one, other) => one.slot - other.slot);
}

function lateCopies({ slot, gap, age, kind, events, messages }: SummaryRow): readonly LateCopies[] {
  const known = kinds.find((name) => name === kind);
  if (known === undefined) throw new NoSummary('a "late" row has an unknown kind');
  const cells = { hour: whole(slot), gap: whole(gap), age: whole(age), kind: known };
  const scheduled = wholeOrZero(messages);
  return [
    { events: whole(events) - scheduled, isScheduled: false, ...cells },
    { events: scheduled, isScheduled: true, ...cells },
  ].filter((row) => row.events > 0);
}

/** Sums of rounded numbers depend on their order, and engines return rows in any. */
const byCells = (one: LateCopies, other: LateCopies): number =>
  one.hour - other.hour ||
  one.age - other.age ||
  one.gap - other.gap ||
  kinds.indexOf(one.kind) - kinds.indexOf(other.kind);

function whole(value: unknown): number {
  const number = typeof value === 'string' && value.trim() === '' ? Number.NaN : Number(value);
  if (value === null || value === undefined || !Number.isInteger(number)) {
    throw new NoSummary('a value is missing or is not an integer');
  }
  return number;
}
