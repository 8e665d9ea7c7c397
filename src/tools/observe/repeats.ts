import { sumOf } from './bursts.ts';
import { laterThan } from './late-curve.ts';
import { type ActiveSpan, findActiveSpan } from './span.ts';
import { Cells, countEvents, type LateCopies, type LateKind, type Summary } from './summary.ts';

/** Every occurrence of a key after its first, as either a duplicate or set aside. */
export interface Repeats {
  /** Its `late` rows are the duplicates. */
  readonly span: ActiveSpan;
  readonly setAside: readonly LateCopies[];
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
  const fractionSetAside = ({ kind, isStray }: LateCopies): number =>
    isStray || kind === 'reused' ? 1 : kind === 'day' ? jobs : 0;
  const select = (fraction: (row: LateCopies) => number): readonly LateCopies[] =>
    span.late.map((row) => ({ ...row, events: row.events * fraction(row) })).filter(({ events }) => events > 0);
  return { span: { ...span, late: select((row) => 1 - fractionSetAside(row)) }, setAside: select(fractionSetAside) };
}

/**
 * Of the keys that recur once after a whole number of days, the fraction that chance does not explain. Chance puts twice
 * as many repeats 5 to 15 minutes from a whole day as within 5 minutes of it.
 */
function estimateJobFraction(late: readonly LateCopies[]): number {
  const count = (kind: LateKind): number => countEvents(late.filter((row) => row.kind === kind));
  const near = count('day');
  const chance = count('beside') / 2;
  const excess = near - chance;
  return excess > 3 * Math.sqrt(chance + 1) ? excess / near : 0;
}

/** Repeats that arrived more than `seconds` after the first occurrence of their key. */
export function countLaterThan(seconds: number, late: readonly LateCopies[], windows: readonly number[]): number {
  const cells = new Cells(windows);
  return sumOf(late.map(({ age, events }) => events * laterThan(seconds, cells.at(age))));
}
