import * as v from 'valibot';
import { count, described, type DocumentOf, documentSchema, level, number, text } from '../../documents/document.ts';

/**
 * Why a line or record was not counted as an event. `preamble` is text above a CSV header, `no-zone` is a timestamp
 * without a UTC offset among others that have one, and `filtered` is a record that `--where` excludes. `no-key-or-time`
 * comes from saved query results that do not distinguish `no-key` from `no-time`.
 */
export const skipReasons = [
  'preamble',
  'malformed',
  'no-key',
  'no-time',
  'no-zone',
  'implausible-time',
  'no-key-or-time',
  'filtered',
] as const;
export type SkipReason = (typeof skipReasons)[number];

/**
 * Why something is "set aside", that is, excluded from the duplicate rate. In addition to the skip reasons:
 * - whole-days: a key occurs twice, a whole number of days apart, as if a scheduled job reused it.
 * - scheduled: a key recurs at regular intervals of whole hours or days.
 * - stray-repeat, stray-time: a repeat of a key, or its first event, is far in time from the rest of the log.
 * - unsampled: the event's key is outside the sample.
 * - file-copy, file-extension: a file is a copy of another, or has an unsupported extension.
 */
const setAsideReasons = [
  'whole-days',
  'scheduled',
  'stray-repeat',
  'stray-time',
  'unsampled',
  ...skipReasons,
  'file-copy',
  'file-extension',
] as const;
export type SetAsideReason = (typeof setAsideReasons)[number];

/** An estimate (`likely`) with the bounds of its 95% confidence interval. */
const interval = v.object({ low: number, likely: number, high: number });
const seconds = described(number, 'In seconds.');

const window = v.object({
  seconds,
  caught: described(interval, 'Rate of duplicates that arrive within the window.'),
  escaping: described(
    interval,
    'Rate of duplicates that the window misses, measured from the first occurrence of the key.',
  ),
  bursts: described(count, 'Effective number of independent bursts behind the interval of `escaping`.'),
  sliding: described(number, 'Rate of missed duplicates if every occurrence of a key restarts its window.'),
});

/** Duplicates counted in an event log. */
export const observeSchema = documentSchema(
  'observe/v1',
  {
    title: 'Duplicates measured in an event log',
    description:
      'Numbers are in SI units, and unknown values are null. Rates are duplicates per message. `low` and `high` are a 95% confidence interval; with fewer than two bursts, it assumes bursts of up to `largestBurst` duplicates.',
  },
  {
    events: described(count, 'Events read, including duplicates.'),
    skipped: v.optional(
      described(
        v.array(v.object({ reason: v.picklist(skipReasons), count })),
        'Lines or records that were not read, by reason. With `events`, they add up to the input without headers and blank lines.',
      ),
    ),
    setAside: v.optional(
      described(
        v.array(v.object({ reason: v.picklist(setAsideReasons), count, message: text })),
        'Everything that the rates leave out, including `skipped`. Counts are of events, lines or files, and are not scaled by `sample`.',
      ),
    ),
    from: text,
    to: text,
    sample: described(count, 'One in this many keys was sampled, with all its events.'),
    duplicates: v.object({
      share: described(interval, 'Duplicates per message, for delays up to the length of the log.'),
      perDay: interval,
      bursts: described(count, 'Effective number of independent bursts behind the interval.'),
      redelivered: described(
        v.nullable(number),
        'Rate of redeliveries: duplicates with the partition and offset of an earlier event.',
      ),
      publishedAgain: described(v.nullable(number), 'Rate of producer resends: duplicates at a new offset.'),
    }),
    window: described(v.nullable(number), 'The value of --window, in seconds.'),
    windows: v.array(window),
    curve: described(
      v.array(v.object({ seconds, escaping: interval })),
      'Rate of missed duplicates for window lengths that double at each step.',
    ),
    smallestWindows: v.array(
      v.object({
        caught: described(number, 'Fraction of the observed duplicates.'),
        seconds: described(number, 'The shortest window that catches this fraction.'),
        rows: described(number, 'Peak number of messages within a window of this length.'),
      }),
    ),
    longestDelay: described(v.nullable(number), 'In seconds; null if there are no duplicates.'),
    longestResendDelay: v.optional(
      described(
        v.nullable(number),
        'The same without known redeliveries: the least value to give the input resend-delay. Null if there are no other duplicates.',
      ),
    ),
    longestSetAsideDelay: v.optional(
      described(
        v.nullable(number),
        'The longest delay of a repeat that was set aside, in seconds. The other delays leave these repeats out. Null if there are none.',
      ),
    ),
    beyondLongestDelay: described(number, '95% upper bound on the rate of duplicates later than `longestDelay`.'),
    largestBurst: described(
      count,
      'Duplicates in the largest burst that was observed or that a log of this size could have missed.',
    ),
    reused: described(
      v.object({ likely: number }),
      'Rate of keys reused on a schedule, such as daily job IDs. These are set aside; with --count-repeats the rate is 0.',
    ),
    throughput: v.object({
      mean: described(number, 'Messages per second, excluding duplicates.'),
      peakMinute: described(number, 'Messages per second in the busiest minute.'),
      peakFactor: number,
    }),
    key: v.object({
      bytes: described(number, 'Mean length of the key as text.'),
      type: v.picklist(['text', 'uuid', 'bigint', 'int']),
      order: described(
        v.nullable(v.picklist(['ascending', 'random', 'interleaved', 'time-ordered'])),
        'Arrival order of keys. `interleaved` means several ascending streams.',
      ),
      streams: described(count, 'Number of ascending streams; 1 unless the order is interleaved.'),
      jitter: described(count, 'How far keys arrive out of order, in rows.'),
    }),
    copies: described(v.array(v.object({ copies: count, keys: count })), 'Number of keys by how often they occur.'),
    hours: v.array(
      v.object({
        from: text,
        messages: described(number, 'In this hour, or in the longer span up to the next entry.'),
        duplicates: number,
        isBurst: v.boolean(),
      }),
    ),
    findings: v.optional(
      described(
        v.array(v.object({ rule: text, level, message: text, advice: text })),
        'Problems with `window`, which --fail-on acts on. Empty without a window.',
      ),
    ),
    notes: described(v.array(text), 'Skipped input, assumptions and limits of the estimate.'),
  },
);

/**
 * The result of `observe`. The schema makes these fields optional only because documents from earlier releases lack
 * them.
 */
export type ObserveDocument = DocumentOf<typeof observeSchema> & {
  readonly setAside: readonly SetAside[];
  readonly findings: readonly ObserveFinding[];
  readonly longestResendDelay: number | null;
  readonly longestSetAsideDelay: number | null;
};
export type SetAside = NonNullable<DocumentOf<typeof observeSchema>['setAside']>[number];
export type ObserveFinding = NonNullable<DocumentOf<typeof observeSchema>['findings']>[number];
/** A dedup window with the rates of duplicates that it catches and misses. */
export type ObservedWindow = ObserveDocument['windows'][number];
