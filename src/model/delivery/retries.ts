import type { InputPath } from '../inputs/index.ts';
import { readOptionalChoice, type DerivedInput, flag, type Profile, quantity } from '../inputs/profile.ts';

/**
 * The mean number of retries if each attempt fails with probability p: p + p² + … up to the last attempt. An `attempts`
 * of 0 means no limit, and the sum is then p ÷ (1 − p).
 */
function meanRepeats(probability: number, attempts: number): number {
  if (attempts === 0) return probability / (1 - probability);
  if (probability === 1) return attempts - 1;
  return (probability * (1 - probability ** (attempts - 1))) / (1 - probability);
}

/** Retries per message. If the number of attempts is unknown, a failed message is assumed to be retried only once. */
const repeatsOf = (rate: number | undefined, attempts: number | undefined): number => {
  if (rate === undefined) return Number.NaN;
  return attempts === undefined ? rate : meanRepeats(rate, attempts);
};

const attemptsOfProducer = (profile: Profile): number | undefined =>
  quantity(profile, 'producer.attempts') ?? quantity(profile, 'horizons.retryAttempts');

export const retryInputs = {
  'horizons.retryTotal': {
    label: 'sum of the retry delays',
    unit: 's',
    note: 'The sum of horizons.retryDelays.',
    from: ['horizons.retryDelays'],
    value: (profile) => sum(profile, 'horizons.retryDelays'),
  },
  'horizons.backoffTotal': {
    label: 'total exponential backoff',
    unit: 's',
    note: 'The sum of all delays, starting at horizons.retryBase, multiplied by horizons.retryFactor and capped at horizons.retryCap.',
    from: ['horizons.retryBase', 'horizons.retryFactor', 'horizons.retryCap', 'horizons.retryAttempts'],
    value: backoffOf,
  },
  'producer.removesRetries': {
    label: 'the broker removes producer retries',
    unit: '1',
    note: '1 for an idempotent producer with acks=all and at most five requests in flight, otherwise 0.',
    from: ['producer.idempotent', 'practices.acks', 'practices.inFlight'],
    value: (profile) => (removesRetries(profile) ? 1 : 0),
  },
  'producer.repeats': {
    label: 'retries per message',
    unit: '1',
    note: 'producer.retryRate. With a known number of attempts, retries can fail too: p + p² + … up to the last attempt.',
    from: ['producer.retryRate', 'producer.attempts', 'horizons.retryAttempts'],
    value: (profile) => repeatsOf(quantity(profile, 'producer.retryRate'), attemptsOfProducer(profile)),
  },
  'producer.upstreamRepeats': {
    label: 'upstream resends per message',
    unit: '1',
    note: 'Calculated from producer.upstreamRetryRate and producer.upstreamAttempts, or producer.upstreamCopies minus 1.',
    from: ['producer.upstreamRetryRate', 'producer.upstreamAttempts', 'producer.upstreamCopies'],
    value: (profile) => {
      const copies = quantity(profile, 'producer.upstreamCopies');
      return copies === undefined
        ? repeatsOf(quantity(profile, 'producer.upstreamRetryRate'), quantity(profile, 'producer.upstreamAttempts'))
        : Math.max(0, copies - 1);
    },
  },
} as const satisfies Record<string, DerivedInput>;

/** Exponential backoff, in seconds. */
export interface Backoff {
  readonly base: number;
  readonly factor: number;
  /** The longest delay. */
  readonly cap: number | undefined;
  /** Including the first attempt. */
  readonly attempts: number;
}

/** The sum of all delays, in closed form. */
export function totalBackoff({ base, factor, cap = Infinity, attempts }: Backoff): number {
  const pauses = Math.max(0, Math.floor(attempts) - 1);
  if (factor === 1) return pauses * Math.min(base, cap);
  // Delays are monotonic, so the capped ones are all at one end.
  const stepsToCap = Math.log(cap / base) / Math.log(factor);
  if (factor > 1) {
    const uncappedCount = clamp(0, Math.ceil(stepsToCap), pauses);
    return sumGeometricSeries(base, factor, uncappedCount) + sumCappedDelays(pauses - uncappedCount, cap);
  }
  const cappedCount = base > cap ? clamp(0, Math.ceil(stepsToCap), pauses) : 0;
  return (
    sumCappedDelays(cappedCount, cap) + sumGeometricSeries(base * factor ** cappedCount, factor, pauses - cappedCount)
  );
}

const clamp = (least: number, value: number, most: number): number => Math.min(Math.max(value, least), most);

const sumCappedDelays = (pauses: number, cap: number): number => (pauses > 0 ? pauses * cap : 0);

const sumGeometricSeries = (first: number, factor: number, terms: number): number =>
  terms === 0 ? 0 : (first * (factor ** terms - 1)) / (factor - 1);

/** The broker keeps the sequence numbers of a producer's last five batches. */
export const mostInFlight = 5;

/**
 * Whether the broker discards producer retries. This needs an idempotent producer with acks=all and at most
 * `mostInFlight` requests in flight, because the client disables idempotence otherwise.
 */
export const removesRetries = (profile: Profile): boolean =>
  flag(profile, 'producer.idempotent') === true &&
  (readOptionalChoice(profile, 'practices.acks') ?? 'all') === 'all' &&
  (quantity(profile, 'practices.inFlight') ?? 1) <= mostInFlight;

function backoffOf(profile: Profile): number {
  const base = quantity(profile, 'horizons.retryBase');
  const attempts = quantity(profile, 'horizons.retryAttempts');
  if (base === undefined || attempts === undefined) return Number.NaN;
  const factor = quantity(profile, 'horizons.retryFactor') ?? 1;
  return totalBackoff({ base, factor, attempts, cap: quantity(profile, 'horizons.retryCap') });
}

function sum(profile: Profile, path: InputPath): number {
  const value = profile.inputs.get(path)?.value;
  if (typeof value !== 'object') return Number.NaN;
  let total = 0;
  for (const item of value) {
    if (typeof item !== 'number') return Number.NaN;
    total += item;
  }
  return total;
}
