import { sumOf } from './bursts.ts';
import {
  DelayCells,
  countEvents,
  type RepeatGroup,
  type Minute,
  maxOccurrenceBucket,
  type Summary,
} from './summary.ts';
import type { Span } from './duplicate-weights.ts';

/** The period of an event log that rates are computed from. Events outside it are "strays". */
export interface ActiveSpan extends Span {
  /** First occurrences of keys outside the span. */
  readonly strayMessages: number;
  /** The longest time without events inside the span, in seconds. */
  readonly longestGap: number;
}

/**
 * Hours at either end of the log with less than this fraction of the usual traffic are trimmed. They hold only
 * stragglers and events from wrong clocks.
 */
const nearlyEmpty = 0.01;

/**
 * A longer gap splits the log into clusters. Events outside the largest cluster are assumed to have wrong dates,
 * however many there are.
 */
const maxGapMinutes = 180 * 24 * 60;

function findLargestCluster(minutes: readonly Minute[]): readonly Minute[] {
  const starts = minutes.flatMap(({ minute }, index) =>
    minute - (minutes[index - 1]?.minute ?? -Infinity) > maxGapMinutes ? [index] : [],
  );
  return starts
    .map((start, index) => minutes.slice(start, starts[index + 1]))
    .reduce((largest, cluster) => (countEvents(cluster) >= countEvents(largest) ? cluster : largest), []);
}

/**
 * The first hour, seen from one end of the log, that is not trimmed as nearly empty.
 * @param hours ordered from that end inwards
 */
function findFirstBusyHour(hours: readonly (readonly [hour: number, events: number])[]): number {
  const total = sumOf(hours.map(([, events]) => events));
  const [outermost = 0] = hours[0] ?? [];
  const [innermost = 0] = hours.at(-1) ?? [];
  let found = outermost;
  let before = 0;
  let sinceFound = 0;
  for (const [hour, events] of hours) {
    const rest = (total - before) / (Math.abs(innermost - hour) + 1);
    // Move the start to this hour if the hours since `found` were nearly empty compared with `rest`, the mean of the
    // remaining hours. If they were measured from the end of the log, every hour after a long gap would qualify.
    if (before < nearlyEmpty * total && sinceFound < nearlyEmpty * rest * Math.abs(hour - found)) {
      found = hour;
      sinceFound = 0;
    }
    before += events;
    sinceFound += events;
  }
  return found;
}

/** Trims outliers and nearly empty hours from both ends of a log. */
export function findActiveSpan(summary: Summary): ActiveSpan {
  const hours = new Map<number, number>();
  for (const { minute, events } of findLargestCluster(summary.minutes)) {
    const hour = Math.floor(minute / 60);
    hours.set(hour, (hours.get(hour) ?? 0) + events);
  }
  const first = findFirstBusyHour([...hours]);
  const last = findFirstBusyHour([...hours].toReversed());
  const minutes = summary.minutes.filter(({ minute }) => minute >= first * 60 && minute < (last + 1) * 60);
  const start = summary.start / 1000;
  const from = Math.max(start, (minutes[0]?.minute ?? 0) * 60);
  const cells = new DelayCells(summary.windows);
  const copies = summary.copies.at(-1)?.copies ?? maxOccurrenceBucket;
  const isOutside = ({ hour }: RepeatGroup): boolean => hour < first || hour > last;
  return {
    from,
    to: Math.min(start + summary.length / 1000, ((minutes.at(-1)?.minute ?? 0) + 1) * 60),
    minutes,
    // `late` holds all repeats. A repeat is a stray if it is outside the span, or if its `age`, the delay since the
    // first event of its key, puts that event before the span.
    late: summary.late.map((row) =>
      isOutside(row) || cells.at(row.age).from > (row.hour + 1) * 3600 - from ? { ...row, isStray: true } : row,
    ),
    windows: summary.windows,
    // The duplicate rate cannot exceed that of the most frequent key, which occurs `copies` times. The last histogram
    // bucket is open-ended, so it gives no limit.
    maxRate: copies < maxOccurrenceBucket ? Math.max(copies - 1, 1) : Infinity,
    strayMessages: summary.events - countEvents(minutes) - countEvents(summary.late.filter(isOutside)),
    longestGap:
      60 *
      minutes.reduce((gap, { minute }, index) => Math.max(gap, minute - (minutes[index - 1]?.minute ?? minute)), 0),
  };
}
