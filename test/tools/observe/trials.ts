import type { ObserveDocument } from '../../../src/tools/observe/document.ts';
import { estimateDuplicates } from '../../../src/tools/observe/estimate.ts';
import { buildSummary } from '../../../src/tools/observe/summary.ts';
import { countedSummary } from './counted.ts';
import { type GeneratedLog, generateLog, type LogShape, trueDuplicates } from './generated-log.ts';

/** Duplicates a message that are later than a window, with the interval that an estimate gives. */
export interface Estimate {
  readonly low: number;
  readonly likely: number;
  readonly high: number;
}

/** A way to read what escapes a window off a log. */
export type Estimator = (log: GeneratedLog) => (window: number) => Estimate;

/** The whole of what the tool says. */
export const observedIn = (log: GeneratedLog): ObserveDocument =>
  estimateDuplicates(buildSummary(countedSummary(log)), { version: 'test' });

/** What it says of windows. */
export const ours: Estimator = (log) => {
  const observed = observedIn(log);
  return (window) => {
    if (window === 0) return observed.duplicates.share;
    const found = observed.windows.find(({ seconds }) => seconds === window);
    if (found === undefined) throw new Error(`nothing is said about a window of ${window} s`);
    return found.escaping;
  };
};

/** What one counts at first: late copies of messages in the log, divided by them, with a Poisson interval. */
export const naive: Estimator = ({ repeated, single, seconds }) => {
  const seen = repeated.filter(([first]) => first !== undefined && first.at >= 0 && first.at < seconds);
  const messages = single.reduce((sum, count) => sum + count, 0) + seen.length;
  return (window) => {
    const late = seen.flatMap(([first, ...copies]) =>
      copies.filter(({ at }) => at < seconds && at - (first?.at ?? 0) > window),
    );
    const error = 1.96 * Math.sqrt(late.length);
    return {
      low: (late.length - error) / messages,
      likely: late.length / messages,
      high: (late.length + error) / messages,
    };
  };
};

/** How good an estimator is: its bias and the error of that, as parts of the truth, and how often the truth lies inside. */
export interface Quality {
  readonly bias: number;
  readonly error: number;
  readonly coverage: number;
}

/** Tries estimators on logs that differ by their seed only. */
export function qualityOf(
  estimator: Estimator,
  shape: Omit<LogShape, 'seed'>,
  windows: readonly number[],
  logs: number,
): readonly Quality[] {
  const found = windows.map((): Estimate[] => []);
  for (let seed = 1; seed <= logs; seed++) {
    const estimate = estimator(generateLog({ ...shape, seed }));
    for (const [index, window] of windows.entries()) found[index]?.push(estimate(window));
  }
  return windows.map((window, index) => {
    const truth = trueDuplicates({ ...shape, seed: 0 }, window, shape.days * 86_400);
    const estimates = found[index] ?? [];
    const ratios = estimates.map(({ likely }) => likely / truth);
    const mean = ratios.reduce((sum, ratio) => sum + ratio, 0) / logs;
    const variance = ratios.reduce((sum, ratio) => sum + (ratio - mean) ** 2, 0) / (logs - 1);
    const inside = estimates.filter(({ low, high }) => low <= truth && truth <= high);
    return { bias: mean - 1, error: Math.sqrt(variance / logs), coverage: inside.length / logs };
  });
}

const hour = 3600;
const day = 86_400;
const retries = { share: 0.001, mean: 3 };
const rebalances = { perDay: 20, commitInterval: 60 };

interface Trial {
  readonly shape: Omit<LogShape, 'seed'>;
  /** The windows that are looked at; 0 is every duplicate. */
  readonly windows: readonly number[];
}

/** Logs whose truth is known. */
export const shapes = {
  retries: { shape: { days: 7, rate: 0.3, retries: { share: 0.002, mean: 3 } }, windows: [0] },
  'everything at once': {
    shape: { days: 7, rate: 0.3, retries, rebalances, deadLetters: { perDay: 3, batch: 15 }, dailyJobs: 5 },
    windows: [0, hour, day, 3 * day],
  },
  'rare large batches': {
    shape: { days: 7, rate: 0.3, retries, deadLetters: { perDay: 0.3, batch: 20 } },
    windows: [0, hour, day],
  },
  'dead letters that are sent again and again, days apart': {
    shape: { days: 7, rate: 0.3, retries, deadLetters: { perDay: 3, batch: 15, again: [1.3, 2.1] } },
    windows: [0, hour, day, 3 * day],
  },
  'a heavy tail': {
    shape: { days: 7, rate: 0.2, heavyTail: { share: 0.01, exponent: 0.5 } },
    windows: [0, 600, hour],
  },
  'a log of one day': { shape: { days: 1, rate: 2, retries, rebalances }, windows: [0] },
} as const satisfies Record<string, Trial>;

/** A log that shows late copies once or not at all: most of its few dead letters have their first copy before it. */
export const rarelySeen = {
  shape: { days: 3, rate: 0.3, retries, deadLetters: { perDay: 1, batch: 5 } },
  windows: [day],
} as const satisfies Trial;

/** A log that shows a few large batches, one of them, or none. */
export const fewBatches = {
  shape: { days: 7, rate: 0.3, retries, deadLetters: { perDay: 3 / 7, batch: 100 } },
  window: hour,
} as const;
