import { createHash } from 'node:crypto';
import { timeInMinute } from './counted.ts';
import { type GeneratedLog, logStart } from './generated-log.ts';

/** An event of a log; the time in milliseconds since 1970. */
export interface LogEvent {
  readonly key: string;
  readonly time: number;
  readonly partition: number;
  readonly offset: number;
}

const partitions = 8;

/** Every event of a generated log as one would find it in files, in the order of time. */
export function eventsOf({ repeated, jobs, single, seconds }: GeneratedLog): readonly LogEvent[] {
  const events: LogEvent[] = [];
  let messages = 0;
  const place = () => ({ partition: messages % partitions, offset: messages });
  const put = (key: string, at: number, position = place()): void => {
    if (at >= 0 && at < seconds) events.push({ key, time: logStart + Math.floor(at * 1000), ...position });
  };
  for (const [minute, count] of single.entries()) {
    for (let message = 0; message < count; message++) {
      events.push({ key: keyOf(`single ${messages}`), time: timeInMinute(minute, message, count), ...place() });
      messages += 1;
    }
  }
  for (const copies of repeated) {
    const key = keyOf(`repeated ${messages}`);
    const first = place();
    for (const { at, redelivered } of copies) {
      put(key, at, redelivered ? first : place());
      messages += 1;
    }
  }
  for (const [job, runs] of jobs.entries()) {
    for (const at of runs) {
      put(keyOf(`job ${job}`), at);
      messages += 1;
    }
  }
  return events.toSorted((one, other) => one.time - other.time);
}

/** A random UUID that is the same in every run. */
function keyOf(name: string): string {
  const hash = createHash('md5').update(name).digest('hex');
  return [hash.slice(0, 8), hash.slice(8, 12), `4${hash.slice(13, 16)}`, `8${hash.slice(17, 20)}`, hash.slice(20)].join(
    '-',
  );
}

/** The events as CSV, with the names and the order of columns that a test asks for. */
export function csvOf(events: readonly LogEvent[], time: (milliseconds: number) => string = isoTime): string {
  const lines = events.map((event) => [event.key, time(event.time), event.partition, event.offset].join());
  return `event_id,received_at,part,position\n${lines.join('\n')}\n`;
}

const isoTime = (milliseconds: number): string => new Date(milliseconds).toISOString();
