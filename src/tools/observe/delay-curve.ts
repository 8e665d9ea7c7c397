import {
  type IntervalEstimate,
  computeGammaInterval,
  countEffectiveBursts,
  sumOf,
  estimateVariance,
} from './bursts.ts';
import type { Exposure } from './exposure.ts';
import { type DelayRange, type Minute, standardWindows } from './summary.ts';
import { type Correction, type Span, type WeightedGroup, weighDuplicates } from './duplicate-weights.ts';

/** With fewer bursts than this, their mean size does not predict the next one, so the largest size is assumed. */
const minBursts = 5;

/**
 * Late duplicates are mostly resent in batches, and a log without such a burst cannot show its size. A burst is
 * therefore assumed to have at least sqrt(messages) / this divisor duplicates: 28 for a week at 0.3 messages/s.
 */
const unseenBurstDivisor = 15;

/** A log of fewer hours than this is too short to show burstiness by the hour, so it is also measured by the minute. */
const minHours = 16;

/** A duplicate that arrives this long after the previous event of its key, or later, belongs to a separate burst. */
const burstSeconds = 3600;

/**
 * The duplicate rate of an event log as a function of delay. All rates are duplicates per message.
 *
 * This is the Nelson–Aalen estimate of the mean cumulative function of recurrent events. A duplicate with delay d has
 * the weight 1 / (messages that arrived at least d before the end of the log), which makes up for duplicates that
 * arrive after the log ends.
 *
 * A duplicate has two delays: `gap` since the previous event of its key, and `age` since the first. The total rate uses
 * the weight for `gap`. If the original precedes the log, the gaps are still right, but ages are measured from a
 * duplicate that is mistaken for the original.
 */
export class DelayCurve {
  /** Counts the messages for which the log is long enough to show a duplicate with a given delay. */
  readonly exposure: Exposure;
  /** How much the weights change the rate, compared with a plain count. */
  readonly correction: Correction;
  readonly #maxRate: number;
  readonly #duplicates: readonly WeightedGroup[];
  /** The messages in each hour of the log. */
  readonly #hourlyMessages: readonly number[];
  /** The variance of duplicates per minute relative to a Poisson count. It is 1 for a log that has enough hours. */
  readonly #dispersion: number;
  /** The number of duplicates in the largest burst that was observed or that the log could have missed. */
  readonly largestBurst: number;
  /**
   * The mean number of late duplicates (a gap of an hour or more) per message that has any. The late duplicates of one
   * message are correlated, which increases the variance.
   */
  readonly #lateDuplicatesPerMessage: number;
  /**
   * The reported windows of a minute or more, ascending. The upper bound of each one's missed rate also limits longer
   * windows. Shorter windows are left out: they still miss ordinary retries, which hide how rare late duplicates are.
   */
  readonly #boundingWindows: readonly number[];
  /** All windows that are evaluated, ascending. The missed rate of each is limited to that of the one before it. */
  readonly #allWindows: readonly number[];
  readonly #total: IntervalEstimate & { readonly bursts: number };
  /** Caches the missed rate by window length. */
  readonly #missedRates = new Map<number, IntervalEstimate & { readonly bursts: number }>();

  /** @param reportedWindows the dedup windows in the report, in seconds, ascending */
  constructor(span: Span, reportedWindows: readonly number[]) {
    const { from, to, minutes } = span;
    const firstHour = Math.floor(from / 3600);
    const { copies, exposure, correction } = weighDuplicates(span);
    this.exposure = exposure;
    this.correction = correction;
    this.#maxRate = span.maxRate;
    this.#duplicates = copies;
    this.#hourlyMessages = countHourlyMessages(minutes, firstHour, Math.floor(to / 3600) - firstHour + 1);
    this.#dispersion = this.#hourlyMessages.length < minHours ? estimateDispersion(minutes) : 1;
    const [shortestWindow = 0] = standardWindows;
    this.#boundingWindows = reportedWindows.filter((window) => window >= shortestWindow);
    this.#allWindows = [...reportedWindows, ...listDoublingWindows(to - from)].toSorted((one, other) => one - other);
    const lateDuplicates = copies.filter(({ gap }) => gap.from >= burstSeconds);
    const furtherDuplicates = sumOf(
      lateDuplicates.filter(({ gap, age }) => age.to > gap.to).map(({ events }) => events),
    );
    this.#lateDuplicatesPerMessage =
      1 + furtherDuplicates / Math.max(sumOf(lateDuplicates.map(({ events }) => events)) - furtherDuplicates, 1);
    const counts = this.#hourlyMessages.map(() => 0);
    for (const { hour, events } of copies) counts[hour] = (counts[hour] ?? 0) + events;
    const meanRate = sumOf(counts) / Math.max(sumOf(this.#hourlyMessages), 1);
    this.largestBurst = counts.reduce(
      (largest, count, hour) => {
        const expected = meanRate * (this.#hourlyMessages[hour] ?? 0);
        // An excess of up to three standard deviations is attributed to chance.
        return Math.max(largest, count - expected - 3 * Math.sqrt(expected));
      },
      Math.max(1, Math.sqrt(exposure.messages) / unseenBurstDivisor),
    );
    this.#total = this.estimateRate(({ gapWeight }) => gapWeight);
  }

  /**
   * The rate of a subset of the duplicates, with its 95% confidence interval and the effective number of independent
   * bursts behind it.
   * @param weightOf what one duplicate adds to the rate, or 0 if it is not in the subset
   * @param delay the shortest delay in the subset, in seconds
   */
  estimateRate(weightOf: (group: WeightedGroup) => number, delay = 0): IntervalEstimate & { readonly bursts: number } {
    const hours = this.#hourlyMessages.map(() => 0);
    const lateHours = this.#hourlyMessages.map(() => 0);
    let likely = 0;
    let poissonVariance = 0;
    for (const group of this.#duplicates) {
      const weight = weightOf(group);
      if (weight === 0) continue;
      likely += group.events * weight;
      poissonVariance += group.events * weight ** 2;
      hours[group.hour] = (hours[group.hour] ?? 0) + group.events * weight;
      if (group.gap.from >= burstSeconds) lateHours[group.hour] = (lateHours[group.hour] ?? 0) + group.events * weight;
    }
    const variance =
      Math.max(estimateVariance(hours, this.#hourlyMessages), poissonVariance * this.#dispersion) +
      (this.#lateDuplicatesPerMessage - 1) * estimateVariance(lateHours, this.#hourlyMessages);
    const bursts = countEffectiveBursts(likely, variance);
    const largestBurstRate = this.largestBurst / Math.max(this.exposure.countAtRisk(delay), this.largestBurst);
    const { low, high } = computeGammaInterval(
      likely,
      variance,
      bursts < minBursts ? largestBurstRate : likely / bursts,
    );
    const limit = (rate: number): number => Math.min(rate, this.#maxRate);
    return { low: limit(low), likely: limit(likely), high: limit(high), bursts };
  }

  /** The rate of duplicates that a dedup window of this length catches. */
  estimateCaughtRate(seconds: number): IntervalEstimate {
    const missedWeight = this.#createMissedWeight(seconds);
    const { low, high } = this.estimateRate((group) => group.gapWeight - missedWeight(group));
    const likely = this.#total.likely - this.estimateMissedRate(seconds).likely;
    return { low: Math.min(low, likely), likely, high: Math.max(high, likely) };
  }

  /** The rate of duplicates that a dedup window of this length misses, and the number of bursts behind it. */
  estimateMissedRate(seconds: number): IntervalEstimate & { readonly bursts: number } {
    const cachedRate = this.#missedRates.get(seconds);
    if (cachedRate !== undefined) return cachedRate;
    const { low, likely, high, bursts } = this.estimateRate(this.#createMissedWeight(seconds), seconds);
    // A duplicate that this window misses is missed by every shorter window too, so their rates limit this one.
    const shorter = this.#allWindows.findLast((length) => length < seconds);
    const shorterRate = shorter === undefined ? this.#total : this.estimateMissedRate(shorter);
    const cappedRate = Math.min(likely, shorterRate.likely);
    const boundingWindow = this.#boundingWindows.findLast((length) => length < seconds);
    const upperBound =
      boundingWindow === undefined ? high : Math.min(high, this.estimateMissedRate(boundingWindow).high);
    const interval = {
      low: Math.min(low, shorterRate.low, cappedRate),
      likely: cappedRate,
      high: Math.max(upperBound, cappedRate),
      bursts,
    };
    this.#missedRates.set(seconds, interval);
    return interval;
  }

  /**
   * The rate of all duplicates. Its upper bound is at least the rate that a one-minute window catches plus the upper
   * bound of the rate that this window misses.
   */
  estimateTotalRate(): IntervalEstimate & { readonly bursts: number } {
    const [shortestWindow = 0] = standardWindows;
    if (this.exposure.countAtRisk(shortestWindow) === 0) return this.#total;
    const upperBound =
      this.#total.likely -
      this.estimateMissedRate(shortestWindow).likely +
      this.estimateMissedRate(shortestWindow).high;
    return { ...this.#total, high: Math.min(Math.max(this.#total.high, upperBound), this.#maxRate) };
  }

  /** The longest delay in seconds, without duplicates that are known to be redeliveries. Null if there are no others. */
  findLongestResend(): number | null {
    const delays = this.#duplicates.filter(({ kind }) => kind !== 'redelivered').map(({ age }) => age.to);
    return delays.length === 0 ? null : delays.reduce((one, other) => Math.max(one, other));
  }

  /** The steps of the curve: each observed delay, ascending, with the rate of duplicates up to that delay (`until`). */
  listSteps(): readonly { readonly seconds: number; readonly until: number }[] {
    // Duplicates with the same delays have the same weight in every hour, so they are merged.
    const byDelays = new Map<string, { group: WeightedGroup; events: number }>();
    for (const group of this.#duplicates) {
      const delays = `${group.gap.to} ${group.age.to}`;
      const sum = byDelays.get(delays);
      if (sum === undefined) byDelays.set(delays, { group, events: group.events });
      else sum.events += group.events;
    }
    const groups = [...byDelays.values()];
    const all = sumOf(groups.map(({ group, events }) => events * group.gapWeight));
    let until = 0;
    return [...new Set(groups.map(({ group }) => group.age.to))]
      .toSorted((one, other) => one - other)
      .map((seconds) => {
        const missedWeight = this.#createMissedWeight(seconds);
        const missedRate = sumOf(groups.map(({ group, events }) => events * missedWeight(group)));
        return { seconds, until: (until = Math.max(until, all - missedRate)) };
      });
  }

  /**
   * Returns what one duplicate adds to the missed rate of a window: the weight for its gap if the gap alone exceeds the
   * window, the weight for its age if only the age does, and otherwise 0.
   */
  #createMissedWeight(seconds: number): (group: WeightedGroup) => number {
    return ({ gap, age, gapWeight, ageWeight }) => {
      const beyondGap = fractionLaterThan(seconds, gap);
      return beyondGap * gapWeight + (fractionLaterThan(seconds, age) - beyondGap) * ageWeight;
    };
  }
}

/**
 * Window lengths in seconds that double from 1.023 s up to the length of the log. Each is 2^n − 1 ms, which is a bucket
 * boundary in the histogram of delays, so its duplicates are counted exactly.
 */
export function listDoublingWindows(seconds: number): readonly number[] {
  const steps = Math.floor(Math.log2(seconds * 1000)) - 9;
  return Array.from({ length: Math.max(steps, 0) }, (_, step) => (2 ** (step + 10) - 1) / 1000);
}

/**
 * The fraction of a histogram bucket of delays that is above `seconds`, by linear interpolation. It is exactly 0 or 1
 * for a window that the log was counted with, because such a window is a bucket boundary.
 */
export const fractionLaterThan = (seconds: number, { from, to }: DelayRange): number =>
  Math.min(1, Math.max(0, (to - seconds) / Math.max(to - from, 0.001)));

function countHourlyMessages(minutes: readonly Minute[], first: number, count: number): number[] {
  const hours = Array.from({ length: Math.max(count, 1) }, () => 0);
  for (const { minute, messages } of minutes) {
    const hour = Math.floor(minute / 60) - first;
    hours[hour] = (hours[hour] ?? 0) + messages;
  }
  return hours;
}

/** The variance of the duplicates per minute relative to that of a Poisson count, and at least 1. */
function estimateDispersion(minutes: readonly Minute[]): number {
  const first = minutes[0]?.minute ?? 0;
  const spans = Array.from({ length: (minutes.at(-1)?.minute ?? 0) - first + 1 }, () => ({ copies: 0, messages: 0 }));
  for (const { minute, events, messages } of minutes) {
    spans[minute - first] = { copies: events - messages, messages };
  }
  const copies = spans.map((span) => span.copies);
  const variance = estimateVariance(
    copies,
    spans.map((span) => span.messages),
  );
  return Math.max(1, variance / Math.max(sumOf(copies), 1));
}
