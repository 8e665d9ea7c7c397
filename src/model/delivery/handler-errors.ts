// Models the duplicates that retries cause when a handler fails. A "function" is a serverless consumer such as AWS
// Lambda, and a "run" is the processing of one batch or poll.
import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import {
  choice,
  readOptionalChoice,
  flag,
  isFunction,
  isStated,
  quantity,
  type DerivedInput,
  type Profile,
} from '../inputs/profile.ts';
import { acknowledgesFirst, listUnrenewedTimeouts, intervalOf, intervalPaths, readList } from './deliveries.ts';
import { effectPaths, isCall } from './effects.ts';
import { keepsDeadLetters } from './loss.ts';
import { limit } from './redelivery.ts';
import { findBatchInput } from './runs.ts';

/**
 * Whether one failed message causes its whole batch to be retried. That is the default for functions and for consumers
 * of a log, unless `consumer.retryScope` says that only the failed message is retried.
 */
export function retriesBatch(profile: Profile): boolean {
  const [scope, acknowledge] = [
    readOptionalChoice(profile, 'consumer.retryScope'),
    readOptionalChoice(profile, 'consumer.acknowledge'),
  ];
  if (scope !== undefined) return scope === 'batch';
  const isInvoked = isFunction(profile) || profile.inputs.has('consumer.poisonBatch');
  const size = quantity(profile, isInvoked ? findBatchInput(profile) : 'consumer.batch');
  if (choice(profile, 'source.kind') === 'log') return size === undefined ? isInvoked : size > 1;
  return (size ?? 1) > 1 && (acknowledge === undefined ? isInvoked : acknowledge === 'batch');
}

/**
 * Whether the effect of a failed message remains. A transaction is rolled back, but any other effect is assumed to have
 * happened before the error.
 */
const keepsFailedEffect = (profile: Profile): boolean =>
  isCall(profile) || flag(profile, 'effect.transactional') === false;

/** Whether the profile describes retries that repeat an effect. */
export const repeatsOnError = (profile: Profile): boolean =>
  retriesBatch(profile) ||
  (keepsFailedEffect(profile) &&
    (profile.inputs.has('consumer.retryLimit') || profile.inputs.has('consumer.retryScope')));

/**
 * Whether a failing message is redelivered forever: the profile names a queue broker, the queue has no delivery limit,
 * and nothing in the profile removes the message.
 */
export const requeuesForever = (profile: Profile): boolean =>
  choice(profile, 'source.kind') === 'queue' &&
  profile.systems?.source !== undefined &&
  limit(profile) === Infinity &&
  !(
    ['consumer.retryLimit', 'practices.retries', 'source.deadLetters', 'source.pushes', 'horizons.redelivery'] as const
  ).some((path) => profile.inputs.has(path)) &&
  profile.library?.acknowledges !== true &&
  !keepsDeadLetters(profile) &&
  !acknowledgesFirst(profile);

/**
 * Whether a failing batch is retried until its records expire. A stated retry limit takes precedence over a
 * configuration file or a default that says so.
 */
export const retriesUntilExpiry = (profile: Profile): boolean =>
  readOptionalChoice(profile, 'consumer.poisonBatch') === 'until-expiry' && !isStated(profile, 'consumer.retryLimit');

/** Whether the profile says that retries are limited, but does not give the limit. */
export const lacksRetryLimit = (profile: Profile): boolean =>
  readOptionalChoice(profile, 'consumer.poisonBatch') === 'bounded' && !profile.inputs.has('consumer.retryLimit');

/**
 * Counts the retries that start before a message expires, if there is a retry schedule: a list of retry delays or of
 * successive visibility timeouts, whose last entry repeats. Otherwise returns Infinity; the `retry.count` formula
 * handles a constant timeout.
 */
function countScheduledRetries(profile: Profile): number {
  const [timeouts, delays] = [listUnrenewedTimeouts(profile), readList(profile, 'source.retryDelays')];
  let left = quantity(profile, 'source.retention');
  if (left === undefined || (timeouts.length < 2 && delays.length === 0)) return Infinity;
  const gapBefore = (retry: number): number => (intervalOf(timeouts, retry) || 0) + (intervalOf(delays, retry) || 0);
  const listed = Math.max(timeouts.length, delays.length);
  for (let retry = 1; retry <= listed; retry++) {
    left -= gapBefore(retry);
    if (left < 0) return retry - 1;
  }
  return gapBefore(listed) > 0 ? listed + Math.floor(left / gapBefore(listed)) : Infinity;
}

const countRetried = (profile: Profile): number =>
  retriesBatch(profile) ? (quantity(profile, findBatchInput(profile)) ?? Number.NaN) : 1;

const scopePaths = [
  'source.kind',
  'consumer.retryScope',
  'consumer.acknowledge',
  'consumer.batch',
  'consumer.fetch',
  'consumer.framework',
  'consumer.functionTimeout',
  'consumer.poisonBatch',
] as const;

export const errorInputs = {
  'retry.size': {
    label: 'messages retried after one error',
    unit: 'msg',
    note: 'The batch size if the whole batch is retried, otherwise 1.',
    from: scopePaths,
    value: countRetried,
  },
  'retry.ownEffect': {
    label: 'effects of the failed message',
    unit: 'msg',
    note: '0 if the error rolls its effect back, and 1 for an effect outside a transaction.',
    from: [...effectPaths, 'effect.transactional'],
    value: (profile) => Number(keepsFailedEffect(profile)),
  },
  'retry.limit': {
    label: 'retry limit',
    unit: '1',
    note: 'The lowest of consumer.retryLimit, the deliveries after the first, and the retries of a schedule within the retention. Unbounded without any of them.',
    from: [...intervalPaths, 'source.deliveries', 'source.retention', 'consumer.retryLimit', 'consumer.poisonBatch'],
    value: (profile) =>
      lacksRetryLimit(profile)
        ? Number.NaN
        : Math.min(
            quantity(profile, 'consumer.retryLimit') ?? Infinity,
            limit(profile) - 1,
            countScheduledRetries(profile),
          ),
  },
  'retry.unlimited': {
    label: 'retries without a retry limit',
    unit: '1',
    note: 'The deliveries after the first. Unbounded on a log, where the consumer reads the same records until they expire.',
    from: ['source.kind', 'source.deliveries'],
    value: (profile) => limit(profile) - 1,
  },
  'error.blocksLog': {
    label: 'an error blocks a partition',
    unit: '1',
    note: '1 if handlers on a log fail and their retries repeat an effect, otherwise absent.',
    from: [...scopePaths, 'consumer.errorRate', ...effectPaths, 'effect.transactional'],
    value: (profile) => {
      const fails = choice(profile, 'source.kind') === 'log' && (quantity(profile, 'consumer.errorRate') ?? 0) > 0;
      return fails && (countRetried(profile) !== 1 || keepsFailedEffect(profile)) ? 1 : Number.NaN;
    },
  },
} as const satisfies Record<string, DerivedInput>;

/** The metrics of retries after a handler fails or is stopped at a deadline. */
export const errorFigures = cite(sections.errors, {
  'retry.count': {
    label: 'retries of a failing message',
    unit: '1',
    expression: 'ifGiven(retry.limit, shortest(retry.limit, floor(retention.effective / lease.ofTheDead)))',
    note: 'The retry limit, or as many visibility timeouts as fit in the retention.',
  },
  'retry.ceiling': {
    label: 'most repeats that the consumers can process',
    unit: 'msg/day',
    expression: 'either(consumer.atWork, run.onPartitions) / consumer.meanWorkTime * secondsPerDay',
    note: 'Every handler is busy with repeats all day.',
  },
  'error.failuresPerDay': {
    label: 'failing batches or messages',
    unit: '1/day',
    expression: 'traffic.perDay / retry.size * (1 - exp(retry.size / oneMessage * log(1 - consumer.errorRate)))',
    note: 'A batch fails if any of its messages does. Errors are assumed to be independent.',
  },
  'error.repeated': {
    label: 'repeated by one retry, mean',
    unit: 'msg',
    expression: '(retry.size - oneMessage) / 2 + retry.ownEffect',
    note: 'The messages before the failed one, and that one too if its effect is not rolled back. This assumes one failing message per batch; with more, the first comes earlier.',
  },
  'error.repeatedWorst': {
    label: 'repeated by one retry, worst',
    unit: 'msg',
    expression: 'retry.size - oneMessage + retry.ownEffect',
    note: 'The last message of the batch fails.',
  },
  'error.perRetry': step('repeated by one retry of each error', 'msg/day', 'error.failuresPerDay * error.repeated'),
  'error.perRetryWorst': step(
    'repeated by one retry of each error, worst',
    'msg/day',
    'workload.peakFactor * error.failuresPerDay * error.repeatedWorst',
  ),
  'duplicates.handlerError': {
    label: 'handler error',
    unit: 'msg/day',
    expression: 'error.perRetry > noneLost ? atMost(error.perRetry * retry.count, retry.ceiling) : error.perRetry',
    note: 'A failing message is assumed to fail on every retry.',
  },
  'duplicates.handlerErrorWorst': {
    label: 'handler error, worst',
    unit: 'msg/day',
    expression: 'error.perRetry > noneLost ? atMost(error.perRetryWorst * retry.count, retry.ceiling) : error.perRetry',
    note: 'The last message of each failing batch fails, at the peak rate.',
  },
  'retry.lateRunTime': step(
    'time until a late run is given up',
    's',
    'run.retries >= retry.unlimited ? retention.effective : atMost((run.retries + 1) * run.attemptTime, retention.effective)',
  ),
  'retry.attemptsTime': step(
    'time for all attempts after an error',
    's',
    '(retry.count + 1) * retry.size / oneMessage * consumer.meanWorkTime',
  ),
  'retry.errorTime': step(
    'time until a failing message is given up',
    's',
    'retry.count >= retry.unlimited ? retention.effective : atMost(retry.attemptsTime, retention.effective)',
  ),
  'retry.delay': {
    label: 'time until the last retry on a log',
    unit: 's',
    expression: 'longest(when(run.blocksLog, retry.lateRunTime), when(error.blocksLog, retry.errorTime))',
    note: 'A run that is late or fails is repeated up to the retry limit, or until its records expire.',
  },
});
