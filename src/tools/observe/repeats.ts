import { sumOf } from './bursts.ts';
import { fractionLaterThan } from './delay-curve.ts';
import { type ActiveSpan, findActiveSpan } from './span.ts';
import { DelayCells, countEvents, type RepeatGroup, type RepeatKind, type Summary } from './summary.ts';

/** The repeats of an event log (every occurrence of a key after its first), split into duplicates and others. */
export interface Repeats {
  /** The period that rates are computed from. Its `late` field holds the repeats that count as duplicates. */
  readonly span: ActiveSpan;
  /**
   * The repeats that do not count as duplicates: those of keys that a scheduled job reuses (kind `reused`, and a
   * fraction of kind `day`), and those whose time is far from the rest of the log (`isStray`).
   */
  readonly setAside: readonly RepeatGroup[];
  /** The longest delay that counting these repeats would add, in seconds. Null if there are none. */
  readonly longestSetAsideDelay: number | null;
}

/** @param countsAll counts every repeat as a duplicate. It requires `summary.hasScheduleDetail`. */
export function splitRepeats(summary: Summary, countsAll: boolean): Repeats {
  if (countsAll) {
    const reused = new Map(summary.reused.map(({ minute, events }) => [minute, events]));
    const minutes = summary.minutes.map((row) => ({ ...row, messages: row.messages - (reused.get(row.minute) ?? 0) }));
    return { span: findActiveSpan({ ...summary, minutes }), setAside: [], longestSetAsideDelay: null };
  }
  // Each run of a scheduled job is a new message, so measure a duplicate's delay from the key's previous event (`gap`),
  // and not from its first (`age`).
  const late = summary.late.map((row) => (row.isScheduled ? { ...row, age: row.gap } : row));
  const span = findActiveSpan({ ...summary, late });
  const jobFraction = estimateJobFraction(span.late.filter(({ isStray }) => !isStray));
  const fractionSetAside = ({ kind, isStray }: RepeatGroup): number =>
    isStray || kind === 'reused' ? 1 : kind === 'day' ? jobFraction : 0;
  const select = (fraction: (row: RepeatGroup) => number): readonly RepeatGroup[] =>
    span.late.map((row) => ({ ...row, events: row.events * fraction(row) })).filter(({ events }) => events > 0);
  const setAside = select(fractionSetAside);
  // A dedup window runs from the first event of a key, so the delays of a scheduled key are those in `summary`.
  const ages = [...setAside, ...summary.late.filter(({ isScheduled }) => isScheduled)].map(({ age }) => age);
  return {
    span: { ...span, late: select((row) => 1 - fractionSetAside(row)) },
    setAside,
    longestSetAsideDelay:
      setAside.length === 0
        ? null
        : new DelayCells(summary.windows).at(ages.reduce((one, other) => Math.max(one, other))).to,
  };
}

/**
 * Estimates the fraction of `day` repeats that come from a scheduled job. A `day` key recurs once, within 5 minutes of
 * a whole number of days. The control group `beside` is 5 to 15 minutes off, so chance alone makes it twice as large.
 * Returns 0 unless the excess over chance is statistically significant.
 */
function estimateJobFraction(late: readonly RepeatGroup[]): number {
  const count = (kind: RepeatKind): number => countEvents(late.filter((row) => row.kind === kind));
  const near = count('day');
  const chance = count('beside') / 2;
  const excess = near - chance;
  return excess > 3 * Math.sqrt(chance + 1) ? excess / near : 0;
}

/** Repeats that arrived more than `seconds` after the first occurrence of their key. */
export function countLaterThan(seconds: number, late: readonly RepeatGroup[], windows: readonly number[]): number {
  const cells = new DelayCells(windows);
  return sumOf(late.map(({ age, events }) => events * fractionLaterThan(seconds, cells.at(age))));
}
