import { type ObserveDocument, skipReasons } from './document.ts';

/** The dedup windows that are counted for every log, in seconds: typical limits of brokers, caches and inboxes. */
export const standardWindows: readonly number[] = [60, 300, 600, 3600, 21_600, 86_400, 259_200];

/** A cell (bucket) of the histogram of delays. It covers delays above `from`, up to and including `to`, in seconds. */
export interface DelayRange {
  readonly from: number;
  readonly to: number;
}

/** Histogram cells per doubling of the delay. The delays in one cell differ by at most 9%. */
export const cellsPerOctave = 8;

/** The last bucket of the histogram of events per key. */
export const maxOccurrenceBucket = 1000;

/** A delay of 0 ms is log2(0 + 0.5) = -1, so the first cell has this number. */
const firstCell = -cellsPerOctave;

/** Longer than the century of plausible timestamps: the last edge is 2^42 ms, or 139 years. */
const octaves = 43;

/**
 * Maps the cell numbers that the summary query returns to ranges of delays.
 *
 * The query puts a delay of d whole milliseconds into cell floor(8 · log2(d + 0.5)) + the number of dedup windows that
 * d exceeds. The 0.5 keeps whole milliseconds off the cell boundaries, so engines that round logarithms differently
 * still agree. The second term makes each window a boundary, so the duplicates within a window are counted exactly.
 * @param windows dedup windows in seconds, ascending
 */
export class DelayCells {
  readonly #edges: readonly number[];

  constructor(windows: readonly number[]) {
    const steps = Array.from(
      { length: octaves * cellsPerOctave },
      (_, step) => 2 ** ((step + firstCell + 1) / cellsPerOctave),
    );
    const windowEdges = windows.map((window) => window * 1000 + 0.5);
    this.#edges = [...steps.map((step) => step - 0.5), ...windowEdges].toSorted((left, right) => left - right);
  }

  /** The range of delays in the cell with this number. */
  at(number: number): DelayRange {
    const index = number - firstCell;
    const edge = (at: number): number => Math.floor(Math.max(this.#edges[at] ?? Infinity, 0)) / 1000;
    return { from: index <= 0 ? -0.001 : edge(index - 1), to: edge(index) };
  }
}

/** A result row of the summary query. Depending on the engine, numbers arrive as numbers or as strings. */
export type SummaryRow = Readonly<Partial<Record<(typeof summaryColumns)[number], unknown>>>;

/**
 * The result columns of the summary query, in order. `part` is the type of the row, such as `minute` or `key`. `slot`
 * is the value that this type is grouped by, such as the minute or the key length, and `events` is its count. `gap`,
 * `age` and `kind` are the delay cells and kind of the repeats in a `late` row, as described below. The single `log`
 * row has the time of the first event in `slot` and the log's length in `age`. `summaryQuery` describes every type.
 */
export const summaryColumns = ['part', 'slot', 'gap', 'age', 'kind', 'events', 'messages'] as const;

/**
 * The kind of a repeat, which is any event of a key after its first:
 * - redelivered: it has the partition and offset of an earlier event.
 * - reused: its key recurs on a schedule, so it is probably a new message under an old key.
 * - day: its key occurs exactly twice, a whole number of days apart within 5 minutes.
 * - beside: like `day`, but 5 to 15 minutes off. This control group shows how many `day` repeats are due to chance.
 * - late: any other repeat.
 */
export type RepeatKind = 'late' | 'redelivered' | 'reused' | 'day' | 'beside';

/** A group of `events` repeats that have the same hour of arrival, kind and delay cells. */
export interface RepeatGroup {
  /** Hours since 1970. */
  readonly hour: number;
  /** The cell number of the delay since the previous event of the key. */
  readonly gap: number;
  /** The cell number of the delay since the first event of the key. */
  readonly age: number;
  readonly kind: RepeatKind;
  readonly events: number;
  /** The key recurs on a schedule, although this repeat may not follow it. */
  readonly isScheduled: boolean;
  /** The repeat or its original is far from the rest of the log in time, as with a wrong clock. */
  readonly isStray?: true;
}

export const countEvents = (rows: readonly { readonly events: number }[]): number =>
  rows.reduce((sum, { events }) => sum + events, 0);

/** The counts of one minute, which is numbered from 1970. `events` includes duplicates, and `messages` does not. */
export interface Minute {
  readonly minute: number;
  readonly events: number;
  readonly messages: number;
}

/** The aggregated counts from which duplicates are estimated. Every query engine gives the same summary for a log. */
export interface Summary {
  /** The time of the first event, in milliseconds since 1970. */
  readonly start: number;
  /** Milliseconds from the first event to the last. */
  readonly length: number;
  /** Events with a key and a time, in the sample. */
  readonly events: number;
  readonly skipped: NonNullable<ObserveDocument['skipped']>;
  /** The number of events whose offset is missing. */
  readonly withoutOffset: number;
  /** One in this many keys was sampled, with all its events. */
  readonly sample: number;
  /** Whether partition and offset columns were given. */
  readonly hasPosition: boolean;
  /** The dedup windows that are cell boundaries, in seconds, ascending. */
  readonly windows: readonly number[];
  readonly minutes: readonly Minute[];
  /** The repeats of all kinds. */
  readonly late: readonly RepeatGroup[];
  /** The repeats of kind `reused` by minute. `minutes` counts them as messages. */
  readonly reused: readonly { readonly minute: number; readonly events: number }[];
  /**
   * False if the summary has scheduled repeats but comes from the query of an earlier release, which recorded neither
   * `reused` nor the delay of these repeats since the first event of their key.
   */
  readonly hasScheduleDetail: boolean;
  /** How many keys occur `copies` times. */
  readonly copies: readonly { readonly copies: number; readonly keys: number }[];
  /** How many keys are `bytes` long. */
  readonly keys: readonly { readonly bytes: number; readonly keys: number }[];
  /** The rank by value of each of the earliest keys, in order of arrival. Ascending keys give 1, 2, 3 and so on. */
  readonly order: readonly number[];
  /** The formats among the earliest keys: `uuid7`, `uuid`, `integer` or `text`. */
  readonly shapes: readonly string[];
  /** The events of each minute before sampling. Empty unless keys were sampled. */
  readonly traffic: readonly { readonly minute: number; readonly events: number }[];
}

/** Files of the input that have content but were not read. */
export interface UnreadFiles {
  /** The number of files that are copies of a file that was read. */
  readonly copies: number;
  /** The names of files in an input directory that were skipped because of their extension. */
  readonly otherExtensions: readonly string[];
}

/** A summary with notes on how the log was read. */
export interface SummaryWithNotes {
  readonly summary: Summary;
  readonly notes: readonly string[];
  readonly unreadFiles?: UnreadFiles | undefined;
}

/** The rows are not a complete result of the summary query. */
export class NoSummary extends Error {
  override readonly name = 'NoSummary';
}

const repeatKinds: readonly RepeatKind[] = ['late', 'redelivered', 'reused', 'day', 'beside'];

/**
 * Builds a summary from the result rows of the summary query, in any order. Rows that count the same thing are added
 * up.
 * @throws NoSummary if the rows are malformed or incomplete.
 */
export function buildSummary(rows: Iterable<SummaryRow>): Summary {
  const parts = new Map<string, SummaryRow[]>();
  for (const row of rows) {
    const name = String(row.part);
    const part = parts.get(name);
    if (part === undefined) parts.set(name, [row]);
    else part.push(row);
  }
  const rowsOfPart = (name: string): readonly SummaryRow[] => parts.get(name) ?? [];
  const [log] = rowsOfPart('log');
  if (log === undefined || rowsOfPart('position').length === 0) {
    throw new NoSummary('the "log" or "position" row is missing');
  }
  const events = parseInteger(log.events);
  const minutes = sumBySlot(rowsOfPart('minute')).map(({ slot, events: count, messages }) => ({
    minute: slot,
    events: count,
    messages,
  }));
  const late = rowsOfPart('late').flatMap(parseLateRow).toSorted(compareRepeats);
  const reused = sumBySlot(rowsOfPart('reused')).map(({ slot, events: count }) => ({ minute: slot, events: count }));
  const scheduledRepeats = countEvents(late.filter(({ kind }) => kind === 'reused'));
  const hasScheduleDetail = scheduledRepeats === 0 || reused.length > 0 || late.some(({ isScheduled }) => isScheduled);
  const messages = minutes.reduce((sum, minute) => sum + minute.messages, 0);
  // Engines return rows in any order, so a client's row limit can drop rows of any type. The totals reveal that.
  requireAll(countEvents(minutes), events, 'events');
  requireAll(countEvents(late) - scheduledRepeats, events - messages, 'repeats');
  if (hasScheduleDetail) {
    const counts = [scheduledRepeats, countEvents(reused)];
    requireAll(Math.min(...counts), Math.max(...counts), 'scheduled repeats');
  }
  const windows = rowsOfPart('window').map(({ slot }) => parseInteger(slot) / 1000);
  const order = rowsOfPart('order')
    .map(({ slot, events: rank, kind }) => ({
      arrival: parseInteger(slot),
      rank: parseInteger(rank),
      shape: String(kind),
    }))
    .toSorted((one, other) => one.arrival - other.arrival);
  return {
    start: events === 0 ? 0 : parseInteger(log.slot),
    length: events === 0 ? 0 : parseInteger(log.age),
    events,
    skipped: countSkipped(rowsOfPart('skipped')),
    withoutOffset: sumEvents(rowsOfPart('no-offset')),
    sample: Math.max(1, ...rowsOfPart('sample').map(({ slot }) => parseInteger(slot))),
    hasPosition: rowsOfPart('position').some(({ slot }) => parseInteger(slot) === 1),
    windows: (windows.length === 0 ? standardWindows : windows).toSorted((one, other) => one - other),
    minutes,
    late,
    reused,
    hasScheduleDetail,
    copies: sumBySlot(rowsOfPart('copies')).map(({ slot, events: keys }) => ({ copies: slot, keys })),
    keys: sumBySlot(rowsOfPart('key')).map(({ slot, events: keys }) => ({ bytes: slot, keys })),
    order: order.map(({ rank }) => rank),
    shapes: [...new Set(order.map(({ shape }) => shape))].toSorted(),
    traffic: sumBySlot(rowsOfPart('traffic')).map(({ slot, events: count }) => ({ minute: slot, events: count })),
  };
}

function requireAll(found: number, expected: number, noun: string): void {
  if (found === expected) return;
  throw new NoSummary(
    `the result is truncated (it covers ${found} of ${expected} ${noun}); raise the client's row limit`,
  );
}

const parseIntegerOrZero = (value: unknown): number => (value === null || value === '' ? 0 : parseInteger(value));

const sumEvents = (rows: readonly SummaryRow[]): number => rows.reduce((sum, row) => sum + parseInteger(row.events), 0);

/** Counts skipped rows by reason. Summaries from earlier releases give no reason, and count as `no-key-or-time`. */
const countSkipped = (rows: readonly SummaryRow[]): Summary['skipped'] =>
  skipReasons
    .map((reason) => ({ reason, count: sumEvents(rows.filter(({ kind }) => (kind ?? 'no-key-or-time') === reason)) }))
    .filter(({ count }) => count > 0);

/** Adds up the rows that have the same `slot`, sorts the sums by slot, and drops sums without events. */
function sumBySlot(rows: readonly SummaryRow[]): readonly { slot: number; events: number; messages: number }[] {
  const sums = new Map<number, { slot: number; events: number; messages: number }>();
  for (const row of rows) {
    const slot = parseInteger(row.slot);
    const sum = sums.get(slot) ?? { slot, events: 0, messages: 0 };
    sum.events += parseInteger(row.events);
    sum.messages += parseIntegerOrZero(row.messages);
    sums.set(slot, sum);
  }
  return [...sums.values()].filter(({ events }) => events !== 0).toSorted((one, other) => one.slot - other.slot);
}

/** Splits a `late` row in two. Its `messages` column counts the repeats whose key recurs on a schedule. */
function parseLateRow({ slot, gap, age, kind, events, messages }: SummaryRow): readonly RepeatGroup[] {
  const knownKind = repeatKinds.find((name) => name === kind);
  if (knownKind === undefined) throw new NoSummary('a "late" row has an unknown kind');
  const cells = { hour: parseInteger(slot), gap: parseInteger(gap), age: parseInteger(age), kind: knownKind };
  const scheduled = parseIntegerOrZero(messages);
  return [
    { events: parseInteger(events) - scheduled, isScheduled: false, ...cells },
    { events: scheduled, isScheduled: true, ...cells },
  ].filter((row) => row.events > 0);
}

/** A fixed order makes results reproducible: floating-point sums depend on order, and engines return rows in any. */
const compareRepeats = (one: RepeatGroup, other: RepeatGroup): number =>
  one.hour - other.hour ||
  one.age - other.age ||
  one.gap - other.gap ||
  repeatKinds.indexOf(one.kind) - repeatKinds.indexOf(other.kind);

function parseInteger(value: unknown): number {
  const number = typeof value === 'string' && value.trim() === '' ? Number.NaN : Number(value);
  if (value === null || value === undefined || !Number.isInteger(number)) {
    throw new NoSummary('a value is missing or is not an integer');
  }
  return number;
}
