import { sumOf } from './bursts.ts';
import { Exposure } from './exposure.ts';
import { type CountedCell, Cells, type LateCopies, type Minute } from './summary.ts';

/** The part of a log that is looked at. */
export interface Span {
  /** Seconds since 1970. */
  readonly from: number;
  readonly to: number;
  readonly minutes: readonly Minute[];
  readonly late: readonly LateCopies[];
  readonly windows: readonly number[];
}

/** Copies that are equally late. */
interface Placed {
  /** Hours since the beginning. */
  readonly hour: number;
  readonly gap: CountedCell;
  readonly age: CountedCell;
  readonly kind: LateCopies['kind'];
  /** Those that are duplicates. */
  readonly events: number;
}

/** What one of these copies counts, in duplicates a message, where its copy before or its first one had to be in the log. */
export interface Weighted extends Placed {
  readonly byGap: number;
  readonly byAge: number;
}

/**
 * A copy that only a few messages could have shown counts for all messages; beyond this share of them it would count
 * for more than it can tell.
 */
const leastExposed = 0.05;

/**
 * The copies that are duplicates, with what each of them stands for, and the messages of the log. A late copy looks like a
 * first where the copy before came ahead of the log; how many do is read off the delays themselves, twice over.
 * @param share the part of each kind of copies that are duplicates
 */
export function weightedCopies(
  span: Span,
  share: (kind: LateCopies['kind']) => number,
): { readonly copies: readonly Weighted[]; readonly exposure: Exposure } {
  const { from, minutes, late, windows } = span;
  const cells = new Cells(windows);
  const firstHour = Math.floor(from / 3600);
  const placed = late
    .map(({ hour, gap, age, kind, events }) => ({
      hour: hour - firstHour,
      gap: cells.at(gap),
      age: cells.at(age),
      kind,
      events: events * share(kind),
    }))
    .filter(({ events }) => events > 0);
  let exposure = new Exposure(minutes, span);
  let copies = weighed(placed, exposure);
  for (let round = 0; round < 2; round++) {
    exposure = new Exposure(withoutFalseFirsts(minutes, from, exposure.messages, copies), span);
    copies = weighed(placed, exposure);
  }
  return { copies, exposure };
}

function weighed(copies: readonly Placed[], exposure: Exposure): readonly Weighted[] {
  const least = Math.max(leastExposed * exposure.messages, 1);
  const weight = (delay: CountedCell): number => 1 / Math.max(exposure.over(delay), least);
  // With a leading spread, these objects are slow to create and to read on Node 20.
  return copies.map((copy) => ({ byGap: weight(copy.gap), byAge: weight(copy.age), ...copy }));
}

function withoutFalseFirsts(
  minutes: readonly Minute[],
  from: number,
  messages: number,
  copies: readonly Weighted[],
): readonly Pick<Minute, 'minute' | 'messages'>[] {
  const last = minutes.at(-1)?.minute ?? 0;
  const perMinute = messages / Math.max(last - from / 60 + 1, 1);
  const delays = copies.toSorted((one, other) => one.gap.to - other.gap.to);
  let later = sumOf(delays.map(({ events, byGap }) => events * byGap));
  let next = 0;
  return minutes.map(({ minute, messages: seen }) => {
    for (let copy = delays[next]; copy !== undefined && copy.gap.to <= minute * 60 - from; copy = delays[++next]) {
      later -= copy.events * copy.byGap;
    }
    return { minute, messages: Math.max(0, seen - perMinute * Math.max(later, 0)) };
  });
}
