import type { ObserveDocument, ObserveFinding, SetAsideReason } from './document.ts';
import { printQuantity, printSignificant } from '../../units/index.ts';
import { hasZeroDelays, isWithin, printCount } from './notes.ts';
import { countLaterThan, type Repeats } from './repeats.ts';
import { countRepeatsSetAside } from './set-aside.ts';
import type { Summary } from './summary.ts';

/**
 * The reasons for skipping input that can hide a duplicate. Text above a CSV header, copies of files and records that
 * `--where` excludes cannot, so they are not listed.
 */
const uncheckedReasons: readonly SetAsideReason[] = [
  'malformed',
  'no-key',
  'no-time',
  'no-zone',
  'implausible-time',
  'no-key-or-time',
  'unsampled',
  'file-extension',
];

/** Absorbs the rounding error of a sum of fractional counts. */
const epsilon = 1e-6;

/**
 * Counts are fractional if the window ends inside a bucket of the delay histogram. Round up, so that a fraction of a
 * missed duplicate still fails.
 */
const roundUp = (count: number): number => Math.max(0, Math.ceil(count - epsilon));

/**
 * Checks a dedup window, in seconds, against the duplicates in an event log. A failure means that the window misses
 * some, or that the log cannot show whether it does.
 * @param setAside the input that the duplicate rate leaves out. This includes repeats of a key that may not be
 * duplicates, as when a scheduled job reuses keys.
 */
export function listFindings(
  window: number,
  setAside: ObserveDocument['setAside'],
  summary: Summary,
  { span }: Repeats,
): readonly ObserveFinding[] {
  const yours = `the ${printQuantity(window, 's')} window`;
  const where = summary.sample > 1 ? 'the sample' : 'the log';
  const seconds = span.to - span.from;
  const showsNoMisses = isWithin(seconds, window);
  const missed = countLaterThan(window, span.late, summary.windows);
  const alsoMissed = roundUp(countLaterThan(window, summary.late, summary.windows) - missed);
  const repeats = countRepeatsSetAside(setAside);
  const unchecked = setAside.filter(({ reason }) => uncheckedReasons.includes(reason)).map(({ reason }) => reason);
  const findings: readonly (ObserveFinding | false)[] = [
    roundUp(missed) > 0 && {
      rule: 'missed-duplicates',
      level: 'failure',
      message: `${printCount(roundUp(missed), 'duplicate')} in ${where} arrived after ${yours}.`,
      advice: 'Use a window longer than the longest delay.',
    },
    alsoMissed > 0 && {
      rule: 'set-aside-beyond-window',
      level: 'failure',
      message: `If the repeats that were set aside are duplicates, ${yours} misses ${alsoMissed.toLocaleString('en')}${missed > 0 ? ' more' : ''} in ${where}.`,
      advice: 'Count them with --count-repeats, or exclude scheduled jobs with --where.',
    },
    alsoMissed === 0 &&
      !summary.hasScheduleDetail && {
        rule: 'set-aside-beyond-window',
        level: 'failure',
        message: `This summary is from an earlier release, and does not show whether ${yours} covers the repeats that were set aside.`,
        advice: 'Print the query again with --sql, and run it.',
      },
    alsoMissed === 0 &&
      summary.hasScheduleDetail &&
      repeats > 0 && {
        rule: 'set-aside-within-window',
        level: 'warning',
        message: `The repeats that were set aside are within ${yours}. If they are new messages, a dedup store drops them.`,
        advice: 'If they are duplicates, add --count-repeats. Otherwise give each message its own key.',
      },
    // Only messages with a whole window of log after them can show a missed duplicate.
    !isWithin(2 * window, seconds) && {
      rule: 'log-too-short',
      level: showsNoMisses ? 'failure' : 'warning',
      message: `The log covers ${printSignificant(seconds, 's', 3)}, so it ${showsNoMisses ? 'cannot show' : 'shows few of the'} duplicates that ${yours} misses.`,
      advice: 'Use a log at least twice as long as the window.',
    },
    hasZeroDelays(summary) && {
      rule: 'delays-unknown',
      level: 'warning',
      message: `Most duplicates have the timestamp of their original, so they may be later than ${yours}.`,
      advice: 'Check that --time is the arrival time, and that exports do not overlap.',
    },
    unchecked.length > 0 && {
      rule: 'unchecked-input',
      level: 'warning',
      message: `Some input was not checked for duplicates (${unchecked.join(', ')}).`,
      advice: 'Check the whole log, and exclude records that are not deliveries with --where.',
    },
  ];
  return findings.filter((finding) => finding !== false);
}
