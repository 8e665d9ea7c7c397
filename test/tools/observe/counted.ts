import type { SummaryRow } from '../../../src/tools/observe/summary.ts';
import { type GeneratedLog, logStart } from './generated-log.ts';

/** Windows that every summary counts exactly, in seconds. */
const windows = [60, 300, 600, 3600, 21_600, 86_400, 259_200];

/** The summary of a generated log, counted event by event: what the SQL of the engines must come to as well. */
export function countedSummary({ repeated, jobs, single, seconds }: GeneratedLog, position = true): SummaryRow[] {
  const rows = new Map<string, SummaryRow & { events: number; messages: number }>();
  const late = (time: number, gap: number, age: number, kind: string): void => {
    const cells = { part: 'late', slot: Math.floor(time / 3_600_000), gap: cellOf(gap), age: cellOf(age), kind };
    const name = Object.values(cells).join();
    const row = rows.get(name) ?? { events: 0, messages: 0, ...cells };
    row.events += 1;
    if (kind === 'reused') row.messages += 1;
    rows.set(name, row);
  };
  let [first, last, events] = [Infinity, -Infinity, 0];
  const minutes = Array.from({ length: Math.ceil(seconds / 60) }, () => ({ events: 0, messages: 0 }));
  const see = (time: number, isMessage: boolean, count = 1): void => {
    first = Math.min(first, time);
    last = Math.max(last, time);
    events += count;
    const minute = minutes[Math.floor((time - logStart) / 60_000)];
    if (minute === undefined) throw new Error('an event outside the log');
    minute.events += count;
    if (isMessage) minute.messages += count;
  };
  const inLog = (at: number): boolean => at >= 0 && at < seconds;
  const milliseconds = (at: number): number => logStart + Math.floor(at * 1000);
  for (const [minute, count] of single.entries()) {
    // Within a minute, only the times of the first and the last message matter.
    if (count > 0) see(timeInMinute(minute, 0, count), true);
    if (count > 1) see(timeInMinute(minute, count - 1, count), true, count - 1);
  }
  const keys = new Map<number, number>();
  for (const copies of repeated) {
    const seen = copies
      .filter(({ at }) => inLog(at))
      .map(({ at, redelivered }) => ({ time: milliseconds(at), redelivered }));
    keys.set(seen.length, (keys.get(seen.length) ?? 0) + 1);
    for (const [index, { time, redelivered }] of seen.entries()) {
      see(time, index === 0);
      const before = seen[index - 1];
      const start = seen[0];
      if (before === undefined || start === undefined) continue;
      const kind = redelivered && position ? 'redelivered' : lateKind(time - before.time, seen.length);
      late(time, time - before.time, time - start.time, kind);
    }
  }
  const reused: number[] = [];
  for (const runs of jobs) {
    const times = runs.filter(inLog).map(milliseconds);
    for (const [index, time] of times.entries()) {
      see(time, true);
      const gap = time - (times[index - 1] ?? 0);
      if (index === 0) continue;
      late(time, gap, time - (times[0] ?? 0), 'reused');
      reused.push(Math.floor(time / 60_000));
    }
  }
  const fact = (part: string, slot: number, age: number | null = null, number: number | null = null) => ({
    part,
    slot,
    gap: null,
    age,
    kind: null,
    events: number,
    messages: null,
  });
  return [
    ...rows.values(),
    ...minutes
      .map((minute, index) => ({
        part: 'minute',
        slot: logStart / 60_000 + index,
        gap: null,
        age: null,
        kind: null,
        events: minute.events,
        messages: minute.messages,
      }))
      .filter((minute) => minute.events > 0),
    ...reused.map((minute) => fact('reused', minute, null, 1)),
    ...[...keys].map(([copies, count]) => fact('copies', copies, null, count)),
    fact('log', first, last - first, events),
    fact('position', position ? 1 : 0),
    fact('sample', 1),
    ...windows.map((window) => fact('window', window * 1000)),
    { ...fact('key', 36, null, 1), kind: 'uuid' },
  ];
}

/** Messages without a copy come evenly within their minute. */
export const timeInMinute = (minute: number, message: number, count: number): number =>
  logStart + minute * 60_000 + Math.floor((60_000 * (message + 0.5)) / count);

const day = 86_400_000;

/** A lone copy near a whole number of days may be a job. */
function lateKind(gap: number, copies: number): string {
  const off = Math.abs(gap - day * Math.round(gap / day));
  if (copies !== 2 || gap < day - 900_000) return 'late';
  return off <= 300_000 ? 'day' : off <= 900_000 ? 'beside' : 'late';
}

const cellOf = (delay: number): number =>
  Math.floor(8 * Math.log2(delay + 0.5)) + windows.filter((window) => delay > window * 1000).length;
