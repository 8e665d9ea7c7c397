import type { Token } from './token.ts';
import { type QuantityFault, type Kind, SECONDS, type Unit } from './unit.ts';

/**
 * A parsed quantity, before it is checked against the expected unit. Its value is `amount * times / over` in base
 * units: items, bytes, seconds or fractions of 1, and per second for a rate.
 */
export interface ParsedQuantity {
  /** The written number, with powers of ten (`k`, `GB`, `%`) already applied. */
  readonly amount: number;
  /**
   * The conversion factor of the numerator's unit (`times`) and of the denominator's unit (`over`): for `5 min/day`, 60
   * and 86,400. They are separate integers so that they cancel exactly, and `20/day` converts to exactly 20 per day.
   */
  readonly times: number;
  readonly over: number;
  /**
   * What the unit in the numerator (`top`) and in the denominator (`bottom`) measures. A word can have several kinds,
   * as `records` means messages or rows. The kind is `none` if the text has no such unit.
   */
  readonly top: readonly Kind[];
  readonly bottom: readonly Kind[];
  /** The character offset at which the number ends. This and the tokens below are used to build suggestions. */
  readonly amountEnd: number;
  /** The multiplier after the number, such as `k` or `million`. */
  readonly magnitude: Token | undefined;
  /** The numerator's unit as written. */
  readonly topWord: Token | undefined;
}

const TOP_NAMES: Readonly<Record<Kind, string>> = {
  none: 'a bare number',
  msg: 'a number of messages',
  row: 'a number of rows',
  partition: 'a number of partitions',
  page: 'a number of pages',
  occurrence: 'a number of events',
  times: 'a factor',
  byte: 'a size',
  second: 'a duration',
  share: 'a percentage',
  money: 'an amount of money',
};

/** The noun after "per" in a description, for the kinds whose own name is not suitable. */
const BOTTOM_NAMES: Readonly<Partial<Record<Kind, string>>> = {
  msg: 'message',
  occurrence: 'event',
  times: 'time',
  second: 'time',
};

/** Wraps a number of seconds as a parsed quantity, for a duration without a single unit word: `1h30m`, `PT10M`. */
export function createDuration(seconds: number, amountEnd: number): ParsedQuantity {
  return {
    amount: seconds,
    times: 1,
    over: 1,
    top: ['second'],
    bottom: ['none'],
    amountEnd,
    magnitude: undefined,
    topWord: undefined,
  };
}

/**
 * Computes the value in base units. A rate is converted to a period of `periodSeconds`; pass 1 for other quantities.
 */
export function computeValue({ amount, times, over }: ParsedQuantity, periodSeconds: number): number {
  const divisor = greatestCommonDivisor(times * periodSeconds, over);
  return (amount * ((times * periodSeconds) / divisor)) / (over / divisor);
}

function greatestCommonDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestCommonDivisor(b, a % b);
}

/** Describes the dimension for an error message: `a size`, `a number of messages per time`, `a size per row`. */
export function describeQuantity({ top, bottom }: ParsedQuantity): string {
  const [topKind = 'none'] = top;
  const [bottomKind = 'none'] = bottom;
  if (bottomKind === 'none') return TOP_NAMES[topKind];
  if (bottomKind === 'second' && topKind === 'none') return 'a rate';
  return `${TOP_NAMES[topKind]} per ${BOTTOM_NAMES[bottomKind] ?? bottomKind}`;
}

/** The pattern of an ISO 8601 duration, in which `N` is a placeholder for a number. */
const ISO =
  /^P(?:(?<years>N)Y)?(?:(?<months>N)M)?(?:(?<weeks>N)W)?(?:(?<days>N)D)?(?:T(?:(?<hours>N)H)?(?:(?<minutes>N)M)?(?:(?<seconds>N)S)?)?$/
    .source;
const ISO_DURATION = new RegExp(ISO.replaceAll('N', String.raw`\d+(?:[.,]\d+)?`), 'i');
const TIME_SPAN_PATTERN = /^(?:(\d{1,9})\.)?(\d{1,2}):(\d{2}):(\d{2}(?:\.\d{1,9})?)$/;

/** Parses an ISO 8601 duration (`P7D`, `PT10M`) to seconds. Returns undefined if the text does not start like one. */
export function readIsoDuration(text: string): number | QuantityFault | undefined {
  if (!/^P[\dT]/i.test(text)) return undefined;
  const parts = ISO_DURATION.exec(text)?.groups;
  if (parts === undefined || /[PT]$/i.test(text)) {
    return { fault: 'is not a valid ISO 8601 duration, such as P1DT12H or PT10M' };
  }
  const amount = (name: string): number => Number((parts[name] ?? '0').replace(',', '.'));
  const days = amount('years') * 365 + amount('weeks') * 7 + amount('days');
  const time = amount('hours') * SECONDS.hour + amount('minutes') * SECONDS.minute + amount('seconds');
  if (parts['months'] !== undefined) {
    return createMonthFault(time === 0 ? `${days + amount('months') * 30} d` : undefined);
  }
  return days * SECONDS.day + time;
}

/** The error for a duration in months. Callers suggest the equivalent in days, at 30 days per month. */
export function createMonthFault(suggestion: string | undefined): QuantityFault {
  const fault = 'uses months, which vary in length; use days';
  return suggestion === undefined ? { fault } : { fault, suggestion };
}

/**
 * Parses `hh:mm:ss` to seconds, with optional days and fractional seconds as in a .NET TimeSpan (`7.00:00:00`). Returns
 * an error for any other text with a colon, and undefined for text without a colon.
 */
export function readClock(text: string, unit: Unit): number | QuantityFault | undefined {
  if (!text.includes(':')) return undefined;
  const pair = /^(\d{1,15}):(\d{1,15})$/.exec(text);
  if (pair !== null) return explainColonPair(pair[1] ?? '', pair[2] ?? '', unit);
  const span = TIME_SPAN_PATTERN.exec(text);
  if (span === null) return { fault: 'does not match hh:mm:ss or d.hh:mm:ss' };
  const days = Number(span[1] ?? '0');
  const [hours, minutes, seconds] = [Number(span[2]), Number(span[3]), Number(span[4])];
  if (minutes >= 60 || seconds >= 60) return { fault: 'has a minutes or seconds field above 59' };
  if (hours >= 24) {
    // .NET reads 24:00:00 as 24 days, so the user may mean either hours or days.
    const isWholeHours = minutes === 0 && seconds === 0 && span[1] === undefined;
    const fault = `has ${hours} in the hours field, which .NET reads as days`;
    return isWholeHours ? { fault, suggestion: `${hours} h` } : { fault };
  }
  return days * SECONDS.day + hours * SECONDS.hour + minutes * SECONDS.minute + seconds;
}

/** The error for `a:b`, which is ambiguous both as a ratio (the unit `share`) and as a duration. */
function explainColonPair(first: string, second: string, unit: Unit): QuantityFault {
  if (unit === 'share') {
    return {
      fault: `is ambiguous: ${first} in ${second}, or ${first} to ${second}`,
      suggestion: `${first} in ${second}`,
    };
  }
  return {
    fault: 'is ambiguous: hours and minutes, or minutes and seconds',
    suggestion: `00:${first.padStart(2, '0')}:${second.padStart(2, '0')}`,
  };
}
