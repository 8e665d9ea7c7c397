import { type Band, bandOf, burstsOf, sumOf, varianceOf } from './bursts.ts';
import type { Exposure } from './exposure.ts';
import { type CountedCell, type Minute, usualWindows } from './summary.ts';
import { type Correction, type Span, type Weighted, weightedCopies } from './weighted-copies.ts';

/** Fewer bursts do not tell how large the next one may be. */
const fewBursts = 5;

/**
 * What comes late is mostly sent again by somebody, and hardly ever alone. A log without such a burst cannot tell its
 * size: it is taken for the root of all messages divided by this, which is 28 copies in a week of 0.3 messages a second.
 */
const unseenBurst = 15;

/** So few hours do not tell how much copies come in bursts; minutes do. */
const fewHours = 16;

/** Copies that came longer after the copy before are no part of its burst. */
const burstSeconds = 3600;

/**
 * Duplicates a message by their delay: the Nelson–Aalen estimate of the mean cumulative function of recurrent events.
 * Each copy counts as 1 / (messages that had at least its delay of log ahead of them), so that the end of the log cuts
 * nothing off. Its delay is that after the copy before: where the first came ahead of the log, the copy before is still
 * the right one, while all later copies would count once more as those of a message that they are not of.
 */
export class LateCurve {
  readonly exposure: Exposure;
  readonly correction: Correction;
  readonly #maxRate: number;
  readonly #copies: readonly Weighted[];
  readonly #traffic: readonly number[];
  /** How much more than independent copies they scatter from minute to minute; counts where hours are too few. */
  readonly #crowding: number;
  /** Copies of the largest burst that is reckoned with. */
  readonly burst: number;
  /** How often messages come late that do so at all: these copies are of the same bursts. */
  readonly #returns: number;
  /** The windows that are told, ascending, but for those in which most retries still come: these hide how rare later ones are. */
  readonly #asked: readonly number[];
  /** Lengths of windows, ascending, of which each catches at least what the one before does. */
  readonly #ladder: readonly number[];
  readonly #total: Band & { readonly bursts: number };
  /** What is told already, by the length of the window. */
  readonly #escaping = new Map<number, Band & { readonly bursts: number }>();

  /** @param told the windows that are spoken of */
  constructor(span: Span, told: readonly number[]) {
    const { from, to, minutes } = span;
    const firstHour = Math.floor(from / 3600);
    const { copies, exposure, correction } = weightedCopies(span);
    this.exposure = exposure;
    this.correction = correction;
    this.#maxRate = span.maxRate;
    this.#copies = copies;
    this.#traffic = hourly(minutes, firstHour, Math.floor(to / 3600) - firstHour + 1);
    this.#crowding = this.#traffic.length < fewHours ? crowdingOf(minutes) : 1;
    const [short = 0] = usualWindows;
    this.#asked = told.filter((window) => window >= short);
    this.#ladder = [...told, ...doublings(to - from)].toSorted((one, other) => one - other);
    const returned = copies.filter(({ gap }) => gap.from >= burstSeconds);
    const again = sumOf(returned.filter(({ gap, age }) => age.to > gap.to).map(({ events }) => events));
    this.#returns = 1 + again / Math.max(sumOf(returned.map(({ events }) => events)) - again, 1);
    const counts = this.#traffic.map(() => 0);
    for (const { hour, events } of copies) counts[hour] = (counts[hour] ?? 0) + events;
    const usual = sumOf(counts) / Math.max(sumOf(this.#traffic), 1);
    this.burst = counts.reduce(
      (most, count, hour) => {
        const expected = usual * (this.#traffic[hour] ?? 0);
        // Three deviations are no burst but chance.
        return Math.max(most, count - expected - 3 * Math.sqrt(expected));
      },
      Math.max(1, Math.sqrt(exposure.messages) / unseenBurst),
    );
    this.#total = this.band(({ byGap }) => byGap);
  }

  /**
   * Duplicates a message among the copies that a question counts, and how many bursts this rests on.
   * @param weightOf duplicates a message that one such copy stands for
   * @param delay the least delay of these copies in seconds: only messages with so much log ahead could show one
   */
  band(weightOf: (copy: Weighted) => number, delay = 0): Band & { readonly bursts: number } {
    const hours = this.#traffic.map(() => 0);
    const returns = this.#traffic.map(() => 0);
    let likely = 0;
    let independent = 0;
    for (const copy of this.#copies) {
      const weight = weightOf(copy);
      if (weight === 0) continue;
      likely += copy.events * weight;
      independent += copy.events * weight ** 2;
      hours[copy.hour] = (hours[copy.hour] ?? 0) + copy.events * weight;
      if (copy.gap.from >= burstSeconds) returns[copy.hour] = (returns[copy.hour] ?? 0) + copy.events * weight;
    }
    const variance =
      Math.max(varianceOf(hours, this.#traffic), independent * this.#crowding) +
      (this.#returns - 1) * varianceOf(returns, this.#traffic);
    const bursts = burstsOf(likely, variance);
    const largest = this.burst / Math.max(this.exposure.withAhead(delay), this.burst);
    const { low, high } = bandOf(likely, variance, bursts < fewBursts ? largest : likely / bursts);
    const limit = (rate: number): number => Math.min(rate, this.#maxRate);
    return { low: limit(low), likely: limit(likely), high: limit(high), bursts };
  }

  /** Duplicates a message that are at most this late. */
  caught(seconds: number): Band {
    const escapes = this.#escapes(seconds);
    const { low, high } = this.band((copy) => copy.byGap - escapes(copy));
    const likely = this.#total.likely - this.escaping(seconds).likely;
    return { low: Math.min(low, likely), likely, high: Math.max(high, likely) };
  }

  /** Duplicates a message later than a window, and how many bursts that rests on. */
  escaping(seconds: number): Band & { readonly bursts: number } {
    const known = this.#escaping.get(seconds);
    if (known !== undefined) return known;
    const { low, likely, high, bursts } = this.band(this.#escapes(seconds), seconds);
    // What escapes a window escapes every shorter one as well.
    const shorter = this.#ladder.findLast((length) => length < seconds);
    const before = shorter === undefined ? this.#total : this.escaping(shorter);
    const most = Math.min(likely, before.likely);
    const asked = this.#asked.findLast((length) => length < seconds);
    const highest = asked === undefined ? high : Math.min(high, this.escaping(asked).high);
    const band = { low: Math.min(low, before.low, most), likely: most, high: Math.max(highest, most), bursts };
    this.#escaping.set(seconds, band);
    return band;
  }

  /** All duplicates a message; at most no less than what a short window catches and the most that may escape it. */
  all(): Band & { readonly bursts: number } {
    const [short = 0] = usualWindows;
    if (this.exposure.withAhead(short) === 0) return this.#total;
    const most = this.#total.likely - this.escaping(short).likely + this.escaping(short).high;
    return { ...this.#total, high: Math.min(Math.max(this.#total.high, most), this.#maxRate) };
  }

  /** Delays up to which the curve rises, ascending, each with the duplicates a message until there. */
  steps(): readonly { readonly seconds: number; readonly until: number }[] {
    // Copies of all hours that are equally late count the same.
    const alike = new Map<string, { copy: Weighted; events: number }>();
    for (const copy of this.#copies) {
      const delays = `${copy.gap.to} ${copy.age.to}`;
      const sum = alike.get(delays);
      if (sum === undefined) alike.set(delays, { copy, events: copy.events });
      else sum.events += copy.events;
    }
    const copies = [...alike.values()];
    const all = sumOf(copies.map(({ copy, events }) => events * copy.byGap));
    let until = 0;
    return [...new Set(copies.map(({ copy }) => copy.age.to))]
      .toSorted((one, other) => one - other)
      .map((seconds) => {
        const escapes = this.#escapes(seconds);
        const later = sumOf(copies.map(({ copy, events }) => events * escapes(copy)));
        return { seconds, until: (until = Math.max(until, all - later)) };
      });
  }

  /** What a copy counts among those that escape a window: they are told by the copy before, or else by the first one. */
  #escapes(seconds: number): (copy: Weighted) => number {
    return ({ gap, age, byGap, byAge }) => {
      const beyondGap = laterThan(seconds, gap);
      return beyondGap * byGap + (laterThan(seconds, age) - beyondGap) * byAge;
    };
  }
}

/** Lengths from about a second on, each twice the one before, as far as the log goes; ends of cells, so counted exactly. */
export function doublings(seconds: number): readonly number[] {
  const steps = Math.floor(Math.log2(seconds * 1000)) - 9;
  return Array.from({ length: Math.max(steps, 0) }, (_, step) => (2 ** (step + 10) - 1) / 1000);
}

/** The share of a cell that lies beyond a delay; a whole one wherever the delay was asked of the engine. */
export const laterThan = (seconds: number, { from, to }: CountedCell): number =>
  Math.min(1, Math.max(0, (to - seconds) / Math.max(to - from, 0.001)));

function hourly(minutes: readonly Minute[], first: number, count: number): number[] {
  const hours = Array.from({ length: Math.max(count, 1) }, () => 0);
  for (const { minute, messages } of minutes) {
    const hour = Math.floor(minute / 60) - first;
    hours[hour] = (hours[hour] ?? 0) + messages;
  }
  return hours;
}

/** How much more the copies of minutes scatter than independent ones would. */
function crowdingOf(minutes: readonly Minute[]): number {
  const first = minutes[0]?.minute ?? 0;
  const spans = Array.from({ length: (minutes.at(-1)?.minute ?? 0) - first + 1 }, () => ({ copies: 0, messages: 0 }));
  for (const { minute, events, messages } of minutes) {
    spans[minute - first] = { copies: events - messages, messages };
  }
  const copies = spans.map((span) => span.copies);
  const variance = varianceOf(
    copies,
    spans.map((span) => span.messages),
  );
  return Math.max(1, variance / Math.max(sumOf(copies), 1));
}
