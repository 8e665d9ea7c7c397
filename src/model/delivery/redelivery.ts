import {
  choice,
  readOptionalChoice,
  type DerivedInput,
  mustAgreeWith,
  isUnknown,
  type Profile,
  quantity,
} from '../inputs/profile.ts';
import {
  listUnrenewedTimeouts,
  bufferPaths,
  listDeliveryGaps,
  listDeliveryTimeouts,
  intervalOf,
  groupHandlersOf,
  intervalPaths,
  computeLastDeliveryTime,
  isQuorumQueue,
} from './deliveries.ts';
import { hasTrait } from '../inputs/system.ts';

/** The inputs that determine when a queue stops redelivering a message. */
const givenUpPaths = [...intervalPaths, 'source.deliveries', 'source.leaseCheck'] as const;

const deadLetterPaths = ['source.deadLetterRetention', 'source.deadLetterAge', 'source.retention'] as const;

/** The sets of inputs from which the redelivery delay can be calculated. */
const redeliveryDelaySources = [
  ['source.lease', 'source.deliveries'],
  ['source.backoff', 'source.deliveries'],
  ['consumer.pollInterval'],
] as const;

export const workPaths = ['consumer.workTime', 'consumer.slowTime'] as const;

/** The inputs that determine how many messages all consumer instances process concurrently. */
export const groupPaths = [...bufferPaths, 'consumer.instances'] as const;

/** The slow processing time, or else the usual one, or else 0. */
export const longestWork = (profile: Profile): number =>
  Math.max(quantity(profile, 'consumer.slowTime') ?? 0, quantity(profile, 'consumer.workTime') ?? 0);

/** The delivery limit, or Infinity. */
export const limit = (profile: Profile): number => quantity(profile, 'source.deliveries') ?? Infinity;

const isLimited = (profile: Profile): boolean => limit(profile) < Infinity;

const endPaths = ['horizons.redelivery', 'source.retention', 'source.retentionBytes', 'source.retentionCount'] as const;
const schedulePaths = ['source.backoff', 'source.retryDelays', 'source.backoffLeast', 'source.backoffMost'] as const;

/** Whether nothing ends the redeliveries of a queue, so that only the delay of the first one is known. */
export const redeliversWithoutEnd = (profile: Profile): boolean =>
  listUnrenewedTimeouts(profile).length > 0 &&
  !isLimited(profile) &&
  !endPaths.some((path) => profile.inputs.has(path));

/** Since RabbitMQ 4.3, timeouts and nacks do not count towards the delivery limit of a quorum queue. */
export const hasPartialLimit = (profile: Profile): boolean =>
  hasTrait(profile, 'source', 'amqp-queues') && isQuorumQueue(profile) && isLimited(profile);

/** Adds `source.leaseCheck` to each timeout: a broker that scans periodically notices an expiry up to that late. */
function addExpiryCheckDelay(profile: Profile, intervals: readonly number[]): readonly number[] {
  const sweep = quantity(profile, 'source.leaseCheck') ?? 0;
  return intervals.map((interval) => interval + sweep);
}

/**
 * The visibility timeout of each delivery. Unlimited renewal makes it infinite, but renewal stops when the handler
 * ends. With a delivery limit, each timeout is therefore the unrenewed one plus `work`, the processing time in seconds.
 * If the source has a retention, the timeouts stay infinite, and the retention bounds the delay instead.
 */
function boundIntervals(profile: Profile, work: number): readonly number[] {
  const intervals = listDeliveryTimeouts(profile);
  const isEndless = intervals[0] === Infinity && isLimited(profile) && !profile.inputs.has('source.retention');
  return isEndless ? listUnrenewedTimeouts(profile).map((interval) => interval + work) : intervals;
}

function deadLetterRetention(profile: Profile): number {
  const isKnownKind = readOptionalChoice(profile, 'source.deadLetterAge') !== undefined;
  const isUnread = isUnknown(profile, 'source.deadLetterRetention');
  const ofSource = isKnownKind && !isUnread ? quantity(profile, 'source.retention') : undefined;
  return quantity(profile, 'source.deadLetterRetention') ?? ofSource ?? Number.NaN;
}

/** The redelivery delay is calculated if it is not set, or if its inputs are set as well. */
function redeliveryFollows(profile: Profile): boolean {
  const path = 'horizons.redelivery';
  if (!profile.inputs.has(path)) return true;
  return redeliveryDelaySources.some((ingredients) => mustAgreeWith(profile, path, ingredients));
}

/**
 * Whether the dead-letter delay is calculated: if it is not set, or if its inputs are set as well. A stated `none` (0)
 * means that there are no dead letters.
 */
function deadLettersFollow(profile: Profile): boolean {
  const path = 'horizons.deadLetter';
  const stated = profile.inputs.get(path)?.value;
  if (stated === undefined) return true;
  const beginsAnew = readOptionalChoice(profile, 'source.deadLetterAge') === 'anew';
  return (
    stated !== 0 &&
    mustAgreeWith(profile, path, ['source.deadLetterRetention', ...(beginsAnew ? (['source.retention'] as const) : [])])
  );
}

/** How late a queue delivers a message again. */
export const redeliveryInputs = {
  'lease.lastWait': {
    label: 'timeout of the last delivery',
    unit: 's',
    note: 'Includes the time until the broker detects its expiry.',
    from: [...givenUpPaths, 'source.retention'],
    value: (profile) => intervalOf(addExpiryCheckDelay(profile, boundIntervals(profile, 0)), limit(profile)),
  },
  'lease.waits': {
    label: 'time until the last delivery',
    unit: 's',
    note: 'The sum of the timeouts, retry delays, expiry checks and waits for a free handler, up to source.deliveries.',
    from: [...givenUpPaths, ...workPaths, ...groupPaths, 'source.retention'],
    value: (profile) =>
      isLimited(profile)
        ? computeLastDeliveryTime(
            addExpiryCheckDelay(profile, listDeliveryGaps(profile, boundIntervals(profile, longestWork(profile)))),
            limit(profile),
            groupHandlersOf(profile),
            longestWork(profile),
          )
        : Number.NaN,
  },
  'lease.backoffs': {
    label: 'total redelivery backoff, at most',
    unit: 's',
    note: 'The maximum backoff before each redelivery, because its growth is not documented. With only a minimum, the maximum is the 10 min of Pub/Sub.',
    from: ['source.backoffLeast', 'source.backoffMost', 'source.deliveries'],
    value: (profile) => {
      const least = quantity(profile, 'source.backoffLeast') ?? Number.NaN;
      const most = quantity(profile, 'source.backoffMost') ?? Math.max(least, 600);
      return isLimited(profile) ? most * (limit(profile) - 1) : Number.NaN;
    },
  },
  'lease.hasOnlyTimeouts': {
    label: 'only timeouts delay a redelivery',
    unit: '1',
    note: '1 if there is a limit of several deliveries, but no retention, retry schedule or stated delay. Otherwise absent.',
    from: ['source.kind', 'source.deliveries', ...endPaths, ...schedulePaths],
    value: (profile) =>
      isLimited(profile) &&
      limit(profile) > 1 &&
      ![...endPaths, ...schedulePaths].some((path) => profile.inputs.has(path))
        ? 1
        : Number.NaN,
  },
  'lease.withoutLimit': {
    label: 'deliveries are unlimited',
    unit: '1',
    note: '1 if there is a timeout but no delivery limit. Redelivery then continues until the retention ends.',
    from: givenUpPaths,
    value: (profile) => (listUnrenewedTimeouts(profile).length > 0 && !isLimited(profile) ? 1 : Number.NaN),
  },
  'redelivery.follows': {
    label: 'the redelivery delay is calculated',
    unit: '1',
    note: '1 if horizons.redelivery is not set, or if the inputs that determine it are set as well.',
    from: ['horizons.redelivery', ...new Set(redeliveryDelaySources.flat())],
    value: (profile) => (redeliveryFollows(profile) ? 1 : Number.NaN),
  },
  'replay.reach': {
    label: 'default replay depth',
    unit: 's',
    note: 'source.retention of a log, unless horizons.replay is set.',
    from: ['source.kind', 'source.retention', 'horizons.replay'],
    value: (profile) =>
      choice(profile, 'source.kind') === 'log' && !profile.inputs.has('horizons.replay')
        ? (quantity(profile, 'source.retention') ?? Number.NaN)
        : Number.NaN,
  },
  'deadLetter.kept': {
    label: 'dead-letter retention',
    unit: 's',
    note: 'source.deadLetterRetention. With a delivery limit, it defaults to the source retention if source.deadLetterAge is set.',
    from: [...deadLetterPaths, 'source.deliveries', 'horizons.deadLetter'],
    value: (profile) =>
      (isLimited(profile) || profile.inputs.has('source.deadLetterRetention')) && deadLettersFollow(profile)
        ? deadLetterRetention(profile)
        : Number.NaN,
  },
  'deadLetter.before': {
    label: 'message age before dead-lettering',
    unit: 's',
    note: 'source.retention if dead-lettering resets the age of a message, and 0 if it keeps the age or horizons.deadLetter includes it.',
    from: ['source.retention', 'source.deadLetterAge', 'horizons.deadLetter'],
    value: (profile) => {
      const age = readOptionalChoice(profile, 'source.deadLetterAge');
      if (age === 'anew') return quantity(profile, 'source.retention') ?? Number.NaN;
      return age === 'kept' || profile.inputs.has('horizons.deadLetter') ? 0 : Number.NaN;
    },
  },
} as const satisfies Record<string, DerivedInput>;
