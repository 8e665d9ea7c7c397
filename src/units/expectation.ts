// What the quantity parser accepts for each unit, and the "did you mean" search for misspelled words.
import damerauLevenshtein from 'damerau-levenshtein';
import { type Kind, SECONDS, type Unit } from './unit.ts';

/**
 * What the parser accepts as a quantity of one unit. "Top" is the unit's numerator and "bottom" its denominator: for
 * `msg/s`, messages and seconds.
 */
export interface Expectation {
  /** A description for error messages, with its article: `a duration`. */
  readonly expected: string;
  /** A valid value, for error messages. */
  readonly example: string;
  /** The kinds of unit word allowed in the numerator and in the denominator. `none` makes the word optional. */
  readonly tops: readonly Kind[];
  readonly bottoms: readonly Kind[];
  /** The length of a rate's period in seconds: 86,400 for `msg/day`. It is 1 for a unit that is not a rate. */
  readonly seconds: number;
  /** The largest accepted value, in this unit. */
  readonly limit: number;
  /** What a suggestion appends if the numerator's unit (` B`) or the denominator's unit (`/s`) is missing. */
  readonly topSuffix: string;
  readonly bottomSuffix: string;
}

const PLAIN = { bottoms: ['none'], seconds: 1, topSuffix: '', bottomSuffix: '' } as const;
const PER_SECOND = { bottoms: ['second'], seconds: 1, topSuffix: '', bottomSuffix: '/s' } as const;
const PER_DAY = { bottoms: ['second'], seconds: SECONDS.day, topSuffix: '', bottomSuffix: '/day' } as const;

// Upper limits for rates, counts, ratios such as rows per page, and durations in seconds.
const MAX_PER_SECOND = 1e12;
const MAX_COUNT = 1e18;
const MAX_RATIO = 1e12;
const MAX_SECONDS = 1000 * SECONDS.year;

export const EXPECTATIONS: Readonly<Record<Unit, Expectation>> = {
  msg: { ...PLAIN, expected: 'a number of messages', example: '500 msg', tops: ['none', 'msg'], limit: MAX_COUNT },
  'msg/s': {
    ...PER_SECOND,
    expected: 'a message rate',
    example: '2000 msg/s',
    tops: ['none', 'msg'],
    limit: MAX_PER_SECOND,
  },
  'msg/day': {
    ...PER_DAY,
    expected: 'a number of messages per day',
    example: '1.2M msg/day',
    tops: ['none', 'msg'],
    limit: MAX_PER_SECOND * SECONDS.day,
  },
  'msg/partition': {
    ...PLAIN,
    expected: 'a number of messages per partition',
    example: '500 msg/partition',
    tops: ['none', 'msg'],
    bottoms: ['none', 'partition'],
    limit: MAX_COUNT,
  },
  row: { ...PLAIN, expected: 'a number of rows', example: '1.2M rows', tops: ['none', 'row'], limit: MAX_COUNT },
  'row/s': {
    ...PER_SECOND,
    expected: 'a row rate',
    example: '2000 rows/s',
    tops: ['none', 'row'],
    limit: MAX_PER_SECOND,
  },
  'row/day': {
    ...PER_DAY,
    expected: 'a number of rows per day',
    example: '8160 rows/day',
    tops: ['none', 'row'],
    limit: MAX_PER_SECOND * SECONDS.day,
  },
  'row/msg': {
    ...PLAIN,
    expected: 'a number of rows per message',
    example: '1 row/msg',
    tops: ['none', 'row'],
    bottoms: ['none', 'msg'],
    limit: MAX_RATIO,
  },
  'row/partition': {
    ...PLAIN,
    expected: 'a number of rows per partition',
    example: '1000 rows/partition',
    tops: ['none', 'row'],
    bottoms: ['none', 'partition'],
    limit: MAX_COUNT,
  },
  'row/page': {
    ...PLAIN,
    expected: 'a number of rows per page',
    example: '120 rows/page',
    tops: ['none', 'row'],
    bottoms: ['none', 'page'],
    limit: MAX_RATIO,
  },
  partition: {
    ...PLAIN,
    expected: 'a number of partitions',
    example: '24 partitions',
    tops: ['none', 'partition'],
    limit: MAX_COUNT,
  },
  '1/day': {
    ...PER_DAY,
    expected: 'a frequency',
    example: '20/day',
    tops: ['none', 'occurrence'],
    limit: MAX_PER_SECOND,
  },
  s: { ...PLAIN, expected: 'a duration', example: '7 d', tops: ['second'], limit: MAX_SECONDS, topSuffix: ' s' },
  's/day': {
    ...PER_DAY,
    expected: 'a duration per day',
    example: '5 min/day',
    tops: ['second'],
    limit: MAX_SECONDS,
    topSuffix: ' s',
  },
  B: { ...PLAIN, expected: 'a size', example: '21 GB', tops: ['byte'], limit: 1e21, topSuffix: ' B' },
  'B/s': {
    ...PER_SECOND,
    expected: 'a data rate',
    example: '5 MB/s',
    tops: ['byte'],
    limit: 1e21,
    topSuffix: ' B',
  },
  'B/row': {
    ...PLAIN,
    expected: 'a size per row',
    example: '120 B/row',
    tops: ['byte'],
    bottoms: ['none', 'row'],
    limit: 1e15,
    topSuffix: ' B',
  },
  'B/page': {
    ...PLAIN,
    expected: 'a size per page',
    example: '8 KiB/page',
    tops: ['byte'],
    bottoms: ['none', 'page'],
    limit: 1e15,
    topSuffix: ' B',
  },
  page: { ...PLAIN, expected: 'a number of pages', example: '1200 pages', tops: ['none', 'page'], limit: MAX_COUNT },
  'page/s': {
    ...PER_SECOND,
    expected: 'a page rate',
    example: '300 pages/s',
    tops: ['none', 'page'],
    limit: MAX_PER_SECOND,
  },
  'page/row': {
    ...PLAIN,
    expected: 'a number of pages per row',
    example: '0.84 pages/row',
    tops: ['none', 'page'],
    bottoms: ['none', 'row'],
    limit: MAX_RATIO,
  },
  'share/year': { ...PLAIN, expected: 'a percentage per year', example: '40%', tops: ['share'], limit: 1000 },
  USD: {
    ...PLAIN,
    expected: 'a sum of money',
    example: '500 USD',
    tops: ['money'],
    topSuffix: ' USD',
    limit: MAX_COUNT,
  },
  share: { ...PLAIN, expected: 'a percentage', example: '0.05%', tops: ['share'], limit: 1, topSuffix: '%' },
  '1': { ...PLAIN, expected: 'a factor', example: '1.5', tops: ['none', 'times'], limit: MAX_RATIO },
};

/**
 * Returns the word of a fixed list that `text` spells in any letter case. An exact match wins, because a list can have
 * names that users chose, which may differ only in case.
 */
export function findWord<Word extends string>(text: string, words: readonly Word[]): Word | undefined {
  const lowerCase = text.toLowerCase();
  return words.find((word) => word === text) ?? words.find((word) => word.toLowerCase() === lowerCase);
}

/**
 * Returns the candidate that the user most likely meant by `text`, or undefined if none is similar.
 *
 * A candidate is similar if its edit distance, ignoring case, is at most a third of the longer string's length. Words
 * of one or two letters therefore tolerate no typo. The smallest distance wins, then the closest length, then the first
 * candidate.
 *
 * If none is similar, returns the first candidate that ends in `.text` or starts with `text-`: `inbox.bytes` for
 * `bytes`, or `rabbitmq-to-postgres` for `rabbitmq`.
 */
export function findClosestMatch(text: string, candidates: Iterable<string>): string | undefined {
  let affixMatch: string | undefined;
  let best: { candidate: string; distance: number; lengthGap: number } | undefined;
  for (const candidate of candidates) {
    if (text !== '' && (candidate.endsWith(`.${text}`) || candidate.startsWith(`${text}-`))) affixMatch ??= candidate;
    const limit = Math.floor(Math.max(text.length, candidate.length) / 3);
    const lengthGap = Math.abs(text.length - candidate.length);
    // The distance is at least the difference in length, so a very long text is ruled out without computing it.
    if (lengthGap > limit || text.length > maxComparedLength) continue;
    const distance = editDistance(text.toLowerCase(), candidate.toLowerCase());
    if (distance > limit) continue;
    if (best === undefined || distance < best.distance || (distance === best.distance && lengthGap < best.lengthGap)) {
      best = { candidate, distance, lengthGap };
    }
  }
  return best?.candidate ?? affixMatch;
}

/** Longer texts are not compared: the edit distance needs quadratic memory, and candidates can come from a file. */
const maxComparedLength = 1000;

/**
 * Damerau-Levenshtein distance in its restricted form (optimal string alignment): the number of inserted, deleted and
 * replaced letters and swaps of two neighbours, no letter being edited twice.
 */
export const editDistance = (from: string, to: string): number => damerauLevenshtein(from, to).steps;

export const isUnit = (text: string): text is Unit => Object.hasOwn(EXPECTATIONS, text);

export const units: readonly Unit[] = Object.keys(EXPECTATIONS).filter(isUnit);
