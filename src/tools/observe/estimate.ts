import type { ObserveDocument, ObservedWindow } from './document.ts';
import { sumOf } from './bursts.ts';
import { listFindings } from './findings.ts';
import { keyOrderOf } from './key-order.ts';
import { doublings, LateCurve, laterThan } from './late-curve.ts';
import { isWithin, listNotes } from './notes.ts';
import { type Repeats, splitRepeats } from './repeats.ts';
import { listSetAside } from './set-aside.ts';
import { countEvents, type Minute, type Summary, type UnreadFiles, usualWindows } from './summary.ts';

const day = 86_400;

/** The shares of the seen duplicates for which the smallest window is told. */
const aims = [0.99, 0.999, 0.9999];

/** More entries than these are no longer read hour by hour. */
const mostHours = 1000;

export interface EstimateOptions {
  readonly version: string;
  /** A window to look at beside the usual ones, in seconds. */
  readonly window?: number | undefined;
  /** What reading the log had to correct. */
  readonly notes?: readonly string[];
  readonly unreadFiles?: UnreadFiles | undefined;
  /** Counts every repeat of a key as a duplicate. */
  readonly countsRepeats?: boolean | undefined;
}

/** The window that the query was generated for. A standard window cannot be told from the others. */
export const findQueryWindow = ({ windows }: Summary): number | undefined =>
  windows.find((counted) => !usualWindows.includes(counted));

/** What a summary says about duplicates; the same from every engine, to the last digit. */
export function observationOf(summary: Summary, options: EstimateOptions): ObserveDocument {
  const { version, notes = [], countsRepeats = false } = options;
  const window = options.window ?? findQueryWindow(summary);
  const repeats = splitRepeats(summary, countsRepeats);
  const { span } = repeats;
  const { from, to, minutes } = span;
  const seconds = Math.max(to - from, 1);
  const asked = [
    ...new Set([
      ...usualWindows.filter((usual) => isWithin(usual, seconds)),
      ...(window === undefined ? [] : [window]),
    ]),
  ].toSorted((one, other) => one - other);
  const curve = new LateCurve(span, asked);
  const reused = countEvents(repeats.setAside.filter(({ isStray }) => !isStray));
  const { messages } = curve.exposure;
  const events = sumOf(summary.traffic.map((minute) => minute.events)) || summary.events;
  // A sample can suggest more messages than the log has events.
  const mean = Math.min(summary.sample * messages, events) / seconds;
  const peakMinute = Math.max(busiestMinute(summary, minutes) / 60, mean);
  const { bursts, ...share } = curve.all();
  const redelivered = curve.band(({ kind, byGap }) => (kind === 'redelivered' ? byGap : 0)).likely;
  const steps = curve.steps();
  const longestDelay = steps.at(-1)?.seconds ?? null;
  const perDay = (value: number): number => value * mean * day;
  const keys = summary.keys.reduce((sum, key) => sum + key.keys, 0);
  const setAside = listSetAside(summary, repeats, events, options.unreadFiles);
  const found: Omit<ObserveDocument, 'notes'> = {
    schema: 'dedup-planner/observe/v1',
    version,
    events,
    skipped: summary.skipped,
    setAside,
    from: iso(from),
    to: iso(to),
    sample: summary.sample,
    duplicates: {
      share,
      perDay: { low: perDay(share.low), likely: perDay(share.likely), high: perDay(share.high) },
      bursts: Math.round(bursts),
      redelivered: summary.hasPosition ? redelivered : null,
      publishedAgain: summary.hasPosition ? share.likely - redelivered : null,
    },
    window: window ?? null,
    windows: asked.map((length) => windowOf(curve, length)),
    curve: doublings(seconds).map((step) => {
      const { low, likely, high } = curve.escaping(step);
      return { seconds: step, escaping: { low, likely, high } };
    }),
    smallestWindows: aims.flatMap((caught) => {
      const enough = steps.find(({ until }) => until >= caught * share.likely);
      if (enough === undefined) return [];
      return [
        {
          caught,
          seconds: enough.seconds,
          rows: Math.ceil(summary.sample * curve.exposure.mostWithin(enough.seconds)),
        },
      ];
    }),
    longestDelay,
    beyondLongestDelay: curve.escaping(longestDelay ?? 0).high,
    largestBurst: Math.round(summary.sample * curve.burst),
    reused: { likely: reused / messages },
    throughput: { mean, peakMinute, peakFactor: peakMinute / mean },
    key: {
      bytes: summary.keys.reduce((sum, key) => sum + key.bytes * key.keys, 0) / keys,
      type: keyTypeOf(summary),
      ...orderOf(summary),
    },
    copies: summary.copies.map(({ copies, keys: count }) => ({ copies, keys: count * summary.sample })),
    hours: hoursOf(repeats, summary.sample),
    findings: window === undefined ? [] : listFindings(window, setAside, summary, repeats),
  };
  return { ...found, notes: [...notes, ...listNotes(found, summary, span, curve.correction)] };
}

const iso = (seconds: number): string => new Date(Math.round(seconds * 1000)).toISOString();

/** Messages of the busiest minute; a sample of keys would exaggerate it, so all events are counted beside one. */
function busiestMinute({ events, traffic }: Summary, minutes: readonly Minute[]): number {
  const messages = sumOf(minutes.map((minute) => minute.messages));
  const most = (counts: readonly number[]): number => counts.reduce((one, other) => Math.max(one, other), 0);
  return traffic.length === 0
    ? most(minutes.map((minute) => minute.messages))
    : (most(traffic.map((minute) => minute.events)) * messages) / events;
}

function windowOf(curve: LateCurve, seconds: number): ObservedWindow {
  const { bursts, ...escaping } = curve.escaping(seconds);
  return {
    seconds,
    caught: curve.caught(seconds),
    escaping,
    bursts: Math.round(bursts),
    sliding: curve.band(({ gap, byGap }) => laterThan(seconds, gap) * byGap).likely,
  };
}

function keyTypeOf({ keys, shapes }: Summary): ObserveDocument['key']['type'] {
  if (shapes.every((shape) => shape.startsWith('uuid'))) return 'uuid';
  if (shapes.some((shape) => shape !== 'integer')) return 'text';
  // Nine digits are below 2^31.
  return keys.every(({ bytes }) => bytes <= 9) ? 'int' : 'bigint';
}

function orderOf({
  order: places,
  shapes,
  sample,
}: Summary): Pick<ObserveDocument['key'], 'order' | 'streams' | 'jitter'> {
  const found = keyOrderOf(places);
  const isVersion7 = shapes.every((shape) => shape === 'uuid7');
  // Their last digits are random: what came in order here does so by luck of the clock.
  const order = isVersion7 && found.order === 'ascending' ? 'time-ordered' : found.order;
  return { ...found, order, jitter: found.jitter * sample };
}

function hoursOf({ span: { from, to, minutes }, setAside }: Repeats, sample: number): ObserveDocument['hours'] {
  const length = 60 * Math.max(1, Math.ceil((to - from) / 3600 / mostHours));
  const first = Math.floor(from / 3600) * 60;
  const last = minutes.at(-1)?.minute ?? first;
  const spans = new Map<number, { messages: number; duplicates: number }>();
  const add = (minute: number, messages: number, duplicates: number): void => {
    const span = Math.floor((minute - first) / length);
    const sum = spans.get(span) ?? { messages: 0, duplicates: 0 };
    spans.set(span, { messages: sum.messages + messages, duplicates: sum.duplicates + duplicates });
  };
  for (const { minute, events, messages } of minutes) add(minute, messages, events - messages);
  for (const { hour, kind, events } of setAside) {
    // The minutes already count scheduled repeats as messages.
    if (kind !== 'reused' && hour * 60 >= first && hour * 60 <= last) add(hour * 60, 0, -events);
  }
  const counts = [...spans.values()].map(({ duplicates }) => duplicates).toSorted((one, other) => one - other);
  const usual = counts[Math.floor(counts.length / 2)] ?? 0;
  // Five deviations of an independent count above a usual hour.
  const most = usual + 5 * Math.sqrt(usual + 1);
  return [...spans]
    .toSorted(([one], [other]) => one - other)
    .map(([span, { messages, duplicates }]) => ({
      from: iso((first + span * length) * 60),
      messages: messages * sample,
      duplicates: Math.max(0, Math.round(duplicates)) * sample,
      isBurst: duplicates > most,
    }));
}
