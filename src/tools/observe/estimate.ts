import type { ObserveDocument, ObservedWindow } from './document.ts';
import { sumOf } from './bursts.ts';
import { listFindings } from './findings.ts';
import { classifyKeyOrder } from './key-order.ts';
import { listDoublingWindows, DelayCurve, fractionLaterThan } from './delay-curve.ts';
import { isWithin, listNotes } from './notes.ts';
import { type Repeats, splitRepeats } from './repeats.ts';
import { listSetAside } from './set-aside.ts';
import { countEvents, type Minute, type Summary, type UnreadFiles, standardWindows } from './summary.ts';

const day = 86_400;

/** For each of these fractions of the observed duplicates, the report gives the shortest window that catches it. */
const catchTargets = [0.99, 0.999, 0.9999];

/** For a log of more hours than this, each entry of the timeline (`hours`) covers several hours. */
const maxTimelineEntries = 1000;

export interface EstimateOptions {
  readonly version: string;
  /** A dedup window to report in addition to the standard ones, in seconds. */
  readonly window?: number | undefined;
  /** Notes from reading the log, such as corrections to its input. They precede the notes of the estimate. */
  readonly notes?: readonly string[];
  readonly unreadFiles?: UnreadFiles | undefined;
  /** Counts every repeat of a key as a duplicate, even one that looks like a scheduled job or a wrong clock. */
  readonly countsRepeats?: boolean | undefined;
}

/**
 * The `--window` that the summary's query was generated with. Undefined if there was none or if it was one of the
 * standard windows, which every query includes.
 */
export const findQueryWindow = ({ windows }: Summary): number | undefined =>
  windows.find((window) => !standardWindows.includes(window));

/**
 * Estimates duplicate rates, delays and traffic from the aggregated counts of an event log. The result is the same to
 * the last digit, whichever SQL engine produced the counts.
 */
export function estimateDuplicates(summary: Summary, options: EstimateOptions): ObserveDocument {
  const { version, notes = [], countsRepeats = false } = options;
  const window = options.window ?? findQueryWindow(summary);
  const repeats = splitRepeats(summary, countsRepeats);
  const { span } = repeats;
  const { from, to, minutes } = span;
  const seconds = Math.max(to - from, 1);
  const reportedWindows = [
    ...new Set([
      ...standardWindows.filter((usual) => isWithin(usual, seconds)),
      ...(window === undefined ? [] : [window]),
    ]),
  ].toSorted((one, other) => one - other);
  const curve = new DelayCurve(span, reportedWindows);
  const reused = countEvents(repeats.setAside.filter(({ isStray }) => !isStray));
  const { messages } = curve.exposure;
  const events = sumOf(summary.traffic.map((minute) => minute.events)) || summary.events;
  // Scaling up a sample can give more messages than the log has events, so the event count is the limit.
  const mean = Math.min(summary.sample * messages, events) / seconds;
  const peakMinute = Math.max(countBusiestMinute(summary, minutes) / 60, mean);
  const { bursts, ...share } = curve.estimateTotalRate();
  const redelivered = curve.estimateRate(({ kind, gapWeight }) => (kind === 'redelivered' ? gapWeight : 0)).likely;
  const steps = curve.listSteps();
  const longestDelay = steps.at(-1)?.seconds ?? null;
  const perDay = (value: number): number => value * mean * day;
  const keys = summary.keys.reduce((sum, key) => sum + key.keys, 0);
  const setAside = listSetAside(summary, repeats, events, options.unreadFiles);
  const estimate: Omit<ObserveDocument, 'notes'> = {
    schema: 'dedup-planner/observe/v1',
    version,
    events,
    skipped: summary.skipped,
    setAside,
    from: formatIsoTime(from),
    to: formatIsoTime(to),
    sample: summary.sample,
    duplicates: {
      share,
      perDay: { low: perDay(share.low), likely: perDay(share.likely), high: perDay(share.high) },
      bursts: Math.round(bursts),
      redelivered: summary.hasPosition ? redelivered : null,
      publishedAgain: summary.hasPosition ? share.likely - redelivered : null,
    },
    window: window ?? null,
    windows: reportedWindows.map((length) => estimateWindow(curve, length)),
    curve: listDoublingWindows(seconds).map((step) => {
      const { low, likely, high } = curve.estimateMissedRate(step);
      return { seconds: step, escaping: { low, likely, high } };
    }),
    smallestWindows: catchTargets.flatMap((caught) => {
      const step = steps.find(({ until }) => until >= caught * share.likely);
      if (step === undefined) return [];
      return [
        {
          caught,
          seconds: step.seconds,
          rows: Math.ceil(summary.sample * curve.exposure.countPeak(step.seconds)),
        },
      ];
    }),
    longestDelay,
    longestResendDelay: curve.findLongestResend(),
    longestSetAsideDelay: repeats.longestSetAsideDelay,
    beyondLongestDelay: curve.estimateMissedRate(longestDelay ?? 0).high,
    largestBurst: Math.round(summary.sample * curve.largestBurst),
    reused: { likely: reused / messages },
    throughput: { mean, peakMinute, peakFactor: peakMinute / mean },
    key: {
      bytes: summary.keys.reduce((sum, key) => sum + key.bytes * key.keys, 0) / keys,
      type: inferKeyType(summary),
      ...inferKeyOrder(summary),
    },
    copies: summary.copies.map(({ copies, keys: count }) => ({ copies, keys: count * summary.sample })),
    hours: buildTimeline(repeats, summary.sample),
    findings: window === undefined ? [] : listFindings(window, setAside, summary, repeats),
  };
  return { ...estimate, notes: [...notes, ...listNotes(estimate, summary, span, curve.correction)] };
}

const formatIsoTime = (seconds: number): string => new Date(Math.round(seconds * 1000)).toISOString();

/**
 * The number of messages in the busiest minute. Scaling up a sample of keys would overstate the peak, so a sampled log
 * uses `traffic`, the event counts before sampling, times the sample's ratio of messages to events.
 */
function countBusiestMinute({ events, traffic }: Summary, minutes: readonly Minute[]): number {
  const messages = sumOf(minutes.map((minute) => minute.messages));
  const maxOf = (counts: readonly number[]): number => counts.reduce((one, other) => Math.max(one, other), 0);
  return traffic.length === 0
    ? maxOf(minutes.map((minute) => minute.messages))
    : (maxOf(traffic.map((minute) => minute.events)) * messages) / events;
}

/**
 * The rates of duplicates that a window catches and misses (`escaping`). `sliding` is the rate that it would miss if
 * every event of a key restarted the window.
 */
function estimateWindow(curve: DelayCurve, seconds: number): ObservedWindow {
  const { bursts, ...escaping } = curve.estimateMissedRate(seconds);
  return {
    seconds,
    caught: curve.estimateCaughtRate(seconds),
    escaping,
    bursts: Math.round(bursts),
    sliding: curve.estimateRate(({ gap, gapWeight }) => fractionLaterThan(seconds, gap) * gapWeight).likely,
  };
}

/** Infers the key's column type from the formats (`shapes`) and lengths of the keys. */
function inferKeyType({ keys, shapes }: Summary): ObserveDocument['key']['type'] {
  if (shapes.every((shape) => shape.startsWith('uuid'))) return 'uuid';
  if (shapes.some((shape) => shape !== 'integer')) return 'text';
  // Nine digits are below 2^31.
  return keys.every(({ bytes }) => bytes <= 9) ? 'int' : 'bigint';
}

function inferKeyOrder({
  order: ranks,
  shapes,
  sample,
}: Summary): Pick<ObserveDocument['key'], 'order' | 'streams' | 'jitter'> {
  const keyOrder = classifyKeyOrder(ranks);
  const isVersion7 = shapes.every((shape) => shape === 'uuid7');
  // A UUIDv7 ends in random digits, so such keys are only time-ordered, even if the earliest ones happen to ascend.
  const order = isVersion7 && keyOrder.order === 'ascending' ? 'time-ordered' : keyOrder.order;
  return { ...keyOrder, order, jitter: keyOrder.jitter * sample };
}

/**
 * The timeline: messages and duplicates per hour, without the repeats that are excluded from the rates (`setAside`).
 */
function buildTimeline({ span: { from, to, minutes }, setAside }: Repeats, sample: number): ObserveDocument['hours'] {
  const length = 60 * Math.max(1, Math.ceil((to - from) / 3600 / maxTimelineEntries));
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
    // `minutes` counts the repeats of a scheduled job (`reused`) as messages, so they need no subtraction.
    if (kind !== 'reused' && hour * 60 >= first && hour * 60 <= last) add(hour * 60, 0, -events);
  }
  const counts = [...spans.values()].map(({ duplicates }) => duplicates).toSorted((one, other) => one - other);
  const median = counts[Math.floor(counts.length / 2)] ?? 0;
  // An hour is a burst if it exceeds the median by more than five standard deviations of a Poisson count.
  const burstThreshold = median + 5 * Math.sqrt(median + 1);
  return [...spans]
    .toSorted(([one], [other]) => one - other)
    .map(([span, { messages, duplicates }]) => ({
      from: formatIsoTime((first + span * length) * 60),
      messages: messages * sample,
      duplicates: Math.max(0, Math.round(duplicates)) * sample,
      isBurst: duplicates > burstThreshold,
    }));
}
