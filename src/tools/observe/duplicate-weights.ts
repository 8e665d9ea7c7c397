import { sumOf } from './bursts.ts';
import { Exposure } from './exposure.ts';
import { type DelayRange, DelayCells, type RepeatGroup, type Minute } from './summary.ts';

/** The period of an event log from which rates are computed. */
export interface Span {
  /** Seconds since 1970. */
  readonly from: number;
  readonly to: number;
  readonly minutes: readonly Minute[];
  /** The duplicates, grouped by hour, kind and delay. Each delay is the number of a histogram bucket. */
  readonly late: readonly RepeatGroup[];
  /** The dedup windows that are bucket boundaries in the histogram of delays, in seconds. */
  readonly windows: readonly number[];
  /** The highest duplicate rate that the counts allow: that of the most frequent key. */
  readonly maxRate: number;
}

/** A group of `events` duplicates that arrived in the same hour with about the same delays. */
interface DuplicateGroup {
  /** Hours since the start of the span. */
  readonly hour: number;
  /** The range of delays since the previous event of the key, in seconds. */
  readonly gap: DelayRange;
  /** The range of delays since the first event of the key, in seconds. */
  readonly age: DelayRange;
  readonly kind: RepeatGroup['kind'];
  readonly events: number;
  /** The duplicate or its original is outside the span. */
  readonly isStray: boolean;
}

/**
 * A group with what each of its duplicates adds to the rate, in duplicates per message. There is one weight for the
 * delay `gap` and one for `age`. A weight is 1 / the number of messages "at risk": those that arrived early enough for
 * the log to show a duplicate with that delay.
 */
export interface WeightedGroup extends DuplicateGroup {
  readonly gapWeight: number;
  readonly ageWeight: number;
}

/**
 * At least this fraction of all messages is treated as at risk. Otherwise a single duplicate with a delay near the
 * length of the log would dominate the estimate.
 */
const minAtRiskFraction = 0.05;

/** The limit of the correction factor. Above it, most of the estimate would be duplicates that are not in the log. */
const maxCorrection = 2;

/** The counts of a log, and how the correction for its start and end changes their rate. */
export interface Correction {
  readonly duplicates: number;
  readonly messages: number;
  /** The corrected rate divided by the counted rate. */
  readonly factor: number;
  /** False if the counts do not support the corrected rate, so that the counted rate is reported. */
  readonly isApplied: boolean;
  /** The longest time between two occurrences of a key, in seconds. */
  readonly longestDelay: number;
}

/**
 * Weights the duplicates to correct for both ends of the log, and returns them with the counts of messages at risk
 * (`exposure`). A duplicate whose original precedes the log looks like a new message. The number of these is estimated
 * from the observed delays and subtracted from the messages. That changes the weights, so it is done twice.
 */
export function weighDuplicates(span: Span): {
  readonly copies: readonly WeightedGroup[];
  readonly exposure: Exposure;
  readonly correction: Correction;
} {
  const { from, to, minutes, late, windows, maxRate } = span;
  const cells = new DelayCells(windows);
  const firstHour = Math.floor(from / 3600);
  const lastHour = Math.floor(to / 3600);
  const groups = late.map(({ hour, gap, age, kind, events, isStray = false }) => ({
    hour: Math.min(Math.max(hour, firstHour), lastHour) - firstHour,
    gap: cells.at(gap),
    age: cells.at(age),
    kind,
    events,
    isStray,
  }));
  const rawExposure = new Exposure(minutes, span);
  let exposure = rawExposure;
  let copies = addWeights(groups, exposure);
  for (let round = 0; round < 2; round++) {
    exposure = new Exposure(subtractFalseFirsts(minutes, from, exposure.messages, copies), span);
    copies = addWeights(groups, exposure);
  }
  const duplicates = sumOf(groups.map(({ events }) => events));
  const messages = Math.max(rawExposure.messages, 1);
  const rate = rateOf(copies);
  const factor = duplicates === 0 ? 1 : (rate * messages) / duplicates;
  const isApplied = factor <= maxCorrection && rate <= maxRate && exposure.messages >= messages / maxCorrection;
  const longestDelay = groups.reduce((longest, { gap }) => Math.max(longest, middleOf(gap)), 0);
  const correction = { duplicates, messages, factor, isApplied, longestDelay };
  if (isApplied) return { copies, exposure, correction };
  const weight = 1 / messages;
  return {
    copies: groups.map((group) => ({ gapWeight: weight, ageWeight: weight, ...group })),
    exposure: rawExposure,
    correction,
  };
}

const rateOf = (groups: readonly WeightedGroup[]): number =>
  sumOf(groups.map(({ events, gapWeight }) => events * gapWeight));

const middleOf = ({ from, to }: DelayRange): number => (Math.max(from, 0) + to) / 2;

function addWeights(groups: readonly DuplicateGroup[], exposure: Exposure): readonly WeightedGroup[] {
  const minAtRisk = Math.max(minAtRiskFraction * exposure.messages, 1);
  // The span did not limit which stray repeats could be seen, so they need no correction for its ends.
  const weight = ({ isStray }: DuplicateGroup, delay: DelayRange): number =>
    1 / Math.max(isStray ? exposure.messages : exposure.averageAtRisk(delay), minAtRisk);
  // With a leading spread, these objects are slow to create and to read on Node 20.
  return groups.map((group) => ({
    gapWeight: weight(group, group.gap),
    ageWeight: weight(group, group.age),
    ...group,
  }));
}

/**
 * Subtracts from each minute's messages the expected number of "false firsts": duplicates that look like the first
 * event of their key, because the previous event precedes the log.
 */
function subtractFalseFirsts(
  minutes: readonly Minute[],
  from: number,
  messages: number,
  groups: readonly WeightedGroup[],
): readonly Pick<Minute, 'minute' | 'messages'>[] {
  const last = minutes.at(-1)?.minute ?? 0;
  const delays = groups.filter(({ isStray }) => !isStray).toSorted((one, other) => one.gap.to - other.gap.to);
  // If all delays are shorter than a minute, only that part of the first minute can hold false firsts.
  const affectedFraction = Math.min((delays.at(-1)?.gap.to ?? 0) / 60, 1);
  const perMinute = (affectedFraction * messages) / Math.max(last - from / 60 + 1, 1);
  let laterRate = rateOf(delays);
  let next = 0;
  return minutes.map(({ minute, messages: count }) => {
    for (let group = delays[next]; group !== undefined && group.gap.to <= minute * 60 - from; group = delays[++next]) {
      laterRate -= group.events * group.gapWeight;
    }
    return { minute, messages: Math.max(0, count - perMinute * Math.max(laterRate, 0)) };
  });
}
