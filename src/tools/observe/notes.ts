// Builds the notes that `observe` prints with its estimate of the duplicates in an event log.
import type { ObserveDocument } from './document.ts';
import { printQuantity, printSignificant } from '../../units/index.ts';
import { sumOf } from './bursts.ts';
import { hasRepeatedLines, repeatedLinesWarning } from './repeated-lines.ts';
import type { ActiveSpan } from './span.ts';
import { DelayCells, countEvents, type RepeatGroup, type Summary } from './summary.ts';
import type { Correction } from './duplicate-weights.ts';

export const assumedUtcNote =
  'Timestamps have no UTC offset and were read as UTC. Use --zone to set another time zone.';

/** Whether a log that is `seconds` long covers `window`. The extra 1% allows for idle time at both ends of the log. */
export const isWithin = (window: number, seconds: number): boolean => window <= 1.01 * seconds;

export const printCount = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

/**
 * The repeats that have the same timestamp as the previous event of their key. `late` holds all repeats, and `gap` is
 * the number of the histogram bucket (cell) of their delay.
 */
function listImmediate({ late, windows }: Pick<Summary, 'late' | 'windows'>): readonly RepeatGroup[] {
  const cells = new DelayCells(windows);
  return late.filter(({ gap }) => cells.at(gap).to === 0);
}

/** A real resend rarely arrives within the same millisecond, so zero delays point to a problem with the export. */
export const hasZeroDelays = (summary: Pick<Summary, 'late' | 'windows'>): boolean =>
  countEvents(listImmediate(summary)) > 0.5 * countEvents(summary.late);

function describeZeroDelays(summary: Summary): string | undefined {
  if (!hasZeroDelays(summary)) return undefined;
  const immediate = listImmediate(summary);
  const sameOffset = countEvents(immediate.filter(({ kind }) => kind === 'redelivered'));
  return summary.hasPosition && sameOffset < 0.5 * countEvents(immediate)
    ? 'Most duplicates have a new offset but the timestamp of the original, so this time column cannot show delays. Use the arrival time (LogAppendTime in Kafka) to size a window.'
    : 'Most duplicates have the same timestamp as the original. Either exports overlap and events are counted twice, or the time column is the creation time and cannot show delays.';
}

/** A key with this many events is hot. Ordinary retries do not reach this count. */
const hotKeyEvents = 100;

function hasHotKeys({ late, copies }: Summary): boolean {
  const duplicates = countEvents(late.filter(({ kind }) => kind !== 'reused'));
  const ordinary = sumOf(copies.filter((key) => key.copies < hotKeyEvents).map((key) => (key.copies - 1) * key.keys));
  return duplicates - ordinary > 0.5 * duplicates;
}

/**
 * The duplicate rate is corrected for duplicates that the start and end of the log cut off. A correction by less than
 * this factor gets no note.
 */
const notableCorrection = 1.1;

function describeCorrection({ duplicates, messages, factor, isApplied, longestDelay }: Correction): string | undefined {
  if (factor < notableCorrection) return undefined;
  const counts = `${printCount(Math.round(duplicates), 'duplicate')} of ${printCount(messages, 'message')} (${printSignificant(duplicates / messages, 'share', 3)})`;
  // Round a long delay to whole hours: it is only as precise as its histogram bucket, which is 9% wide.
  const delay = longestDelay > 5 * 3600 ? 3600 * Math.round(longestDelay / 3600) : longestDelay;
  return isApplied
    ? `Counted ${counts}. The estimate is higher because it allows for duplicates that the start and end of the log cut off.`
    : `The log is too short for a delay of about ${printSignificant(delay, 's', 2)}, so the rates are plain counts: ${counts}. If such delays are common, the true rate is higher. Use a log several times as long as the delay.`;
}

const day = 86_400;

/** A sample with fewer events gets a note, because it does not even give a reliable throughput. */
const minSampleEvents = 1000;

/**
 * A burst is a group of duplicates that arrive together, as in a replay. A count that rests on fewer bursts gets a
 * note, because its 95% interval covers the true value in only about 80% of logs.
 */
const minBursts = 2;

/** What was skipped or corrected, and what the log cannot show. */
export function listNotes(
  { copies, duplicates, largestBurst, setAside, window, windows }: Omit<ObserveDocument, 'notes'>,
  summary: Summary,
  { from, to, longestGap }: ActiveSpan,
  correction: Correction,
): readonly string[] {
  const { sample } = summary;
  const seconds = to - from;
  const rare = windows.find(({ bursts, escaping }) => bursts < minBursts && escaping.likely > 0);
  return [
    hasRepeatedLines({ copies, duplicates }) && repeatedLinesWarning,
    ...setAside.map(({ message }) => message),
    describeCorrection(correction),
    summary.withoutOffset > 0 &&
      `The offset is missing in ${printCount(summary.withoutOffset * sample, 'event')}. Duplicates among them count as producer resends.`,
    describeZeroDelays(summary),
    hasHotKeys(summary) &&
      `Most duplicates belong to keys that occur ${hotKeyEvents} times or more. Check for a poison message, and that --key identifies a single message.`,
    longestGap > Math.max(day, seconds / 2) &&
      `The log has a gap of ${printSignificant(longestGap, 's', 2)} without events. Throughput and duplicates per day are averaged over that gap too.`,
    sample > 1 &&
      summary.events < minSampleEvents &&
      `The sample has only ${printCount(summary.events, 'event')}. Sample more keys for a reliable estimate.`,
    !isWithin(day, seconds) && 'The log is shorter than a day, so it may miss deployments and nightly replays.',
    rare !== undefined &&
      `All duplicates later than ${printQuantity(rare.seconds, 's')} came in a single burst. The confidence interval assumes bursts of up to ${printCount(largestBurst, 'duplicate')}; a larger replay would exceed it.`,
    duplicates.redelivered === null && 'Add --partition and --offset to separate redeliveries from producer resends.',
    window !== null &&
      !summary.windows.includes(window) &&
      'The query was generated without this --window, so its result is interpolated to within 10% of the window length.',
  ].filter((note) => typeof note === 'string');
}
