import { sumOf } from './bursts.ts';
import { fractionLaterThan } from './delay-curve.ts';
import { type ActiveSpan, findActiveSpan } from './span.ts';
import { DelayCells, countEvents, type RepeatGroup, type RepeatKind, type Summary } from './summary.ts';

/** Every occurrence of a key after its first, as either a duplicate or set aside. */
export interface Repeats {
  /** Its `late` rows are the duplicates. */
  readonly span: ActiveSpan;
  readonly setAside: readonly RepeatGroup[];
}

/** @param countsAll makes every repeat a duplicate. It requires `summary.hasScheduleDetail`. */
export function splitRepeats(summary: Summary, countsAll: boolean): Repeats {
  if (countsAll) {
    const reused = new Map(summary.reused.map(({ minute, events }) => [minute, events]));
    const minutes = summary.minutes.map((row) => ({ ...row, messages: row.messages - (reused.get(row.minute) ?? 0) }));
    return { span: findActiveSpan({ ...summary, minutes }), setAside: [] };
  }
  // Each run of a scheduled job is a new message, so the first run is not the original of a later duplicate.
  const late = summary.late.map((row) => (row.isScheduled ? { ...row, age: row.gap } : row));
  const span = findActiveSpan({ ...summary, late });
  const jobs = estimateJobFraction(span.late.filter(({ isStray }) => !isStray));
  const fractionSetAside = ({ kind, isStray }: RepeatGroup): number =>
    isStray || kind === 'reused' ? 1 : kind === 'day' ? jobs : 0;
  const select = (fraction: (row: RepeatGroup) => number): readonly RepeatGroup[] =>
    span.late.map((row) => ({ ...row, events: row.events * fraction(row) })).filter(({ events }) => events > 0);
  return { span: { ...span, late: select((row) => 1 - fractionSetAside(row)) }, setAside: select(fractionSetAside) };
}

/**
 * Of the keys that recur once after a whole number of days, the fraction that chance does not explain. Chance puts twice
 * as many repeats 5 to 15 minutes from a whole day as within 5 minutes of it.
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
