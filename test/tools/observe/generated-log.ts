import { SplitMix64 } from '../../../src/model/explore/draws.ts';

/** How messages come and come again. Rates are a second or a day, shares are of messages. */
export interface LogShape {
  readonly seed: number;
  readonly days: number;
  /** Messages a second, Poisson. */
  readonly rate: number;
  /** Sent again after an exponential delay of so many seconds on average. */
  readonly retries?: { readonly share: number; readonly mean: number };
  /** So many a day: a part of the partitions is delivered again since its last commit. */
  readonly rebalances?: { readonly perDay: number; readonly commitInterval: number };
  /**
   * So many times a day somebody sends dead letters of one to four days again, all within minutes; where they fail, the
   * same ones once more after each of these days.
   */
  readonly deadLetters?: { readonly perDay: number; readonly batch: number; readonly again?: readonly number[] };
  /** Delays of a Pareto distribution from one second on. */
  readonly heavyTail?: { readonly share: number; readonly exponent: number };
  /** Jobs that use the same key each day. */
  readonly dailyJobs?: number;
}

const day = 86_400;
export const logStart = Date.UTC(2026, 10, 1);

/** A log, and the messages in it that came once, which only their minutes tell apart. */
export interface GeneratedLog {
  /** Every event of every key that has copies, inside the log or not; seconds since the log began. */
  readonly repeated: readonly (readonly { readonly at: number; readonly redelivered: boolean }[])[];
  readonly jobs: readonly (readonly number[])[];
  /** How many messages without a copy came in each minute of the log. */
  readonly single: readonly number[];
  readonly seconds: number;
}

/** Draws a log; the same shape gives the same log. */
export function generateLog(shape: LogShape): GeneratedLog {
  const random = new SplitMix64(shape.seed);
  const seconds = shape.days * day;
  // What came before the log still sends copies into it.
  const before = 8 * day;
  const span = seconds + before;
  const exponential = (mean: number): number => -mean * Math.log(1 - random.next());
  const poisson = (mean: number): number => {
    // Arrivals of a process with the rate 1.
    let count = 0;
    for (let at = exponential(1); at < mean; at += exponential(1)) count += 1;
    return count;
  };
  const repeated: { at: number; redelivered: boolean }[][] = [];
  const repeat = (first: number, delay: number, redelivered: boolean): void => {
    repeated.push([
      { at: first, redelivered: false },
      { at: first + delay, redelivered },
    ]);
  };
  const anywhere = (): number => random.next() * span - before;
  const { retries, rebalances, deadLetters, heavyTail, dailyJobs = 0 } = shape;
  if (retries !== undefined) {
    const count = poisson(shape.rate * retries.share * span);
    for (let index = 0; index < count; index++) repeat(anywhere(), exponential(retries.mean), false);
  }
  if (heavyTail !== undefined) {
    const count = poisson(shape.rate * heavyTail.share * span);
    for (let index = 0; index < count; index++) {
      repeat(anywhere(), (1 - random.next()) ** (-1 / heavyTail.exponent), false);
    }
  }
  if (rebalances !== undefined) {
    const count = poisson((rebalances.perDay * span) / day);
    for (let index = 0; index < count; index++) {
      const at = anywhere();
      const uncommitted = random.next() * rebalances.commitInterval;
      const messages = poisson(shape.rate * uncommitted * random.next());
      for (let message = 0; message < messages; message++) {
        const first = at - random.next() * uncommitted;
        repeat(first, at - first + 2 + 3 * random.next(), true);
      }
    }
  }
  if (deadLetters !== undefined) {
    const count = poisson((deadLetters.perDay * span) / day);
    for (let index = 0; index < count; index++) {
      const at = anywhere();
      const messages = poisson(deadLetters.batch);
      for (let message = 0; message < messages; message++) {
        const delay = (1 + 3 * random.next()) * day;
        const first = at + 300 * random.next() - delay;
        const copies = [0, ...(deadLetters.again ?? [])].map((days) => first + delay + days * day);
        repeated.push([first, ...copies].map((time) => ({ at: time, redelivered: false })));
      }
    }
  }
  const jobs = Array.from({ length: dailyJobs }, () => {
    const hour = random.next() * day;
    return Array.from({ length: shape.days }, (_, days) => days * day + hour + 20 * random.next()).filter(
      (at) => at < seconds,
    );
  });
  const perMinute = poissonTable(60 * Math.max(0, shape.rate - repeated.length / span));
  const single = Array.from({ length: Math.ceil(seconds / 60) }, () => {
    const share = random.next();
    return perMinute.findIndex((until) => share < until);
  });
  return { repeated, jobs, single, seconds };
}

/** The shares of a Poisson distribution up to each count. */
function poissonTable(mean: number): readonly number[] {
  const most = Math.ceil(mean + 12 * Math.sqrt(mean) + 20);
  let logarithm = -mean;
  let until = 0;
  return Array.from({ length: most }, (_, count) => {
    if (count > 0) logarithm += Math.log(mean / count);
    until += Math.exp(logarithm);
    return count === most - 1 ? Infinity : until;
  });
}

/** Duplicates a message that are later than a window and at most `most` late, in the long run. */
export function trueDuplicates(shape: LogShape, window: number, most = Infinity): number {
  const { retries, rebalances, deadLetters, heavyTail, rate } = shape;
  const later = (survival: (delay: number) => number): number =>
    survival(window) - (most === Infinity ? 0 : survival(most));
  const messagesADay = rate * day;
  return (
    (retries === undefined ? 0 : retries.share * later((delay) => Math.exp(-delay / retries.mean))) +
    (heavyTail === undefined ? 0 : heavyTail.share * later((delay) => Math.max(delay, 1) ** -heavyTail.exponent)) +
    (rebalances === undefined
      ? 0
      : ((rebalances.perDay * rate * rebalances.commitInterval) / 4 / messagesADay) *
        later((delay) => rebalanceSurvival(delay, rebalances.commitInterval))) +
    (deadLetters === undefined
      ? 0
      : ((deadLetters.perDay * deadLetters.batch) / messagesADay) *
        [0, ...(deadLetters.again ?? [])]
          .map((days) => later((delay) => Math.min(1, Math.max(0, ((4 + days) * day - delay) / (3 * day)))))
          .reduce((sum, share) => sum + share, 0))
  );
}

/**
 * Of the messages that a rebalance repeats, the part with a longer delay: a delay is 2 to 5 s beyond a uniform part of a
 * uniform part u·C of the interval, and longer parts have more messages.
 */
function rebalanceSurvival(delay: number, interval: number): number {
  const steps = 300;
  let sum = 0;
  for (let step = 0; step < steps; step++) {
    const share = Math.min(1, Math.max(0, (delay - 2 - (3 * (step + 0.5)) / steps) / interval));
    // ∫ over u of u · P(part of u·C > x) · 2, with x as a share of C.
    sum += (1 - share) ** 2;
  }
  return sum / steps;
}
