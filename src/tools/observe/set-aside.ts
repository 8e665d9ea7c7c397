import type { ObserveDocument, SetAside, SetAsideReason, SkipReason } from './document.ts';
import { printSignificant } from '../../units/index.ts';
import { sumOf } from './bursts.ts';
import { printCount } from './notes.ts';
import type { Repeats } from './repeats.ts';
import { countEvents, type RepeatGroup, type Summary, type UnreadFiles } from './summary.ts';

const skipDescriptions: Readonly<Record<SkipReason, readonly [noun: string, reason: string]>> = {
  preamble: ['line', 'text above the header'],
  malformed: ['line', 'malformed or truncated'],
  filtered: ['record', 'excluded by --where'],
  'no-key': ['event', 'no key. Placeholders such as null, n/a and the nil UUID count as missing'],
  'no-time': ['event', 'missing or unreadable timestamp'],
  'no-zone': ['event', 'timestamp has no UTC offset although the others do (use --zone to include it)'],
  'implausible-time': [
    'event',
    'implausible timestamp, before 2000 or after 2099 (a placeholder, a truncated number or a spreadsheet serial date)',
  ],
  'no-key-or-time': ['event', 'no key or no timestamp'],
};

/** The lines and records that did not become events. */
export function listSkipped(skipped: Summary['skipped'], events: number): readonly SetAside[] {
  const total = events + sumOf(skipped.map(({ count }) => count));
  return skipped.map(({ reason, count }) => {
    const [noun, text] = skipDescriptions[reason];
    const fraction = count < total && count > 0.99 * total ? 'over 99%' : printSignificant(count / total, 'share', 2);
    return { reason, count, message: `Skipped ${printCount(count, noun)} (${fraction}): ${text}.` };
  });
}

const repeatReasons: readonly SetAsideReason[] = ['whole-days', 'scheduled', 'stray-repeat'];

/** How many repeats `--count-repeats` would add to the duplicates. */
export const countRepeatsSetAside = (setAside: readonly SetAside[]): number =>
  sumOf(setAside.filter(({ reason }) => repeatReasons.includes(reason)).map(({ count }) => count));

/** Names the repeats that were set aside, their delay and the flag that counts them. Undefined if there are none. */
export function describeRepeatsSetAside({ setAside, longestSetAsideDelay }: ObserveDocument): string | undefined {
  if (longestSetAsideDelay === null) return undefined;
  const repeats = printCount(countRepeatsSetAside(setAside), 'set-aside repeat');
  const delay = printSignificant(longestSetAsideDelay, 's', 3);
  return `${repeats} came up to ${delay} late. To count repeats as duplicates, add --count-repeats.`;
}

/**
 * Everything in the input that the duplicate rate leaves out. Nothing is listed under two reasons.
 * @param events including those outside a sample
 */
export function listSetAside(
  summary: Summary,
  { span, setAside }: Repeats,
  events: number,
  files: UnreadFiles = { copies: 0, otherExtensions: [] },
): readonly SetAside[] {
  const entry = (reason: SetAsideReason, count: number, noun: string, text: string): SetAside => ({
    reason,
    count,
    message: `Excluded ${printCount(count, noun)} from the rates: ${text}.`,
  });
  const repeats = (reason: SetAsideReason, isIncluded: (row: RepeatGroup) => boolean, text: string): SetAside =>
    entry(reason, Math.round(countEvents(setAside.filter(isIncluded))), 'repeat', text);
  return [
    repeats(
      'whole-days',
      ({ kind, isStray }) => !isStray && kind === 'day',
      'the key occurs twice, a whole number of days apart. This is either a scheduled job that reuses keys or a batch that was resent',
    ),
    repeats(
      'scheduled',
      ({ kind, isStray }) => !isStray && kind === 'reused',
      'the key recurs at intervals of whole hours or days. This is either a scheduled job that reuses keys or a periodic retry',
    ),
    repeats(
      'stray-repeat',
      ({ isStray }) => isStray === true,
      'the repeat or its original is far from the rest of the log. This is either a late replay or a wrong clock',
    ),
    entry(
      'stray-time',
      span.strayMessages,
      'event',
      'timestamps far from the rest of the log (stragglers or a wrong clock)',
    ),
    entry('unsampled', events - summary.events, 'event', `outside the sample of 1 in ${summary.sample} keys`),
    ...listSkipped(summary.skipped, events),
    entry('file-copy', files.copies, 'file', 'a copy of a file that was read'),
    entry(
      'file-extension',
      files.otherExtensions.length,
      'file',
      `unsupported extension in a directory, such as ${files.otherExtensions[0]}. Name such files directly or with a glob`,
    ),
  ].filter(({ count }) => count > 0);
}
