import {
  choice,
  readOptionalChoice,
  type DerivedInput,
  flag,
  isFromSystem,
  isFunction,
  isOpen,
  type Profile,
  quantity,
} from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';

/** Tolerates floating-point error: 0.3 s is three times 0.1 s. */
const relativeTolerance = 1e-9;

/** The inputs that the delivery intervals depend on. */
export const intervalPaths = [
  'source.kind',
  'source.lease',
  'source.backoff',
  'source.retryDelays',
  'source.leaseMaximum',
  'source.pushes',
  'consumer.leaseRenewal',
  'consumer.renewEvery',
] as const;

/**
 * The visibility timeout of each delivery of a message, in seconds; the last entry repeats. Renewal by the client
 * extends each timeout, up to the broker's maximum. Empty for a log, or for a queue without a timeout.
 */
export function listDeliveryTimeouts(profile: Profile): readonly number[] {
  const baseTimeouts = listUnrenewedTimeouts(profile);
  if (baseTimeouts.length === 0) return baseTimeouts;
  const renewalLimit = findRenewalLimit(profile, baseTimeouts[0]);
  const brokerMaximum = quantity(profile, 'source.leaseMaximum') ?? Infinity;
  return baseTimeouts.map((interval) => Math.min(Math.max(interval, renewalLimit), brokerMaximum));
}

/** The visibility timeouts without renewal. They apply after a crash, and to buffered messages that are not renewed. */
export function listUnrenewedTimeouts(profile: Profile): readonly number[] {
  if (choice(profile, 'source.kind') !== 'queue') return [];
  const lease = quantity(profile, 'source.lease');
  const backoff = readList(profile, 'source.backoff');
  return backoff.length > 0 ? backoff : lease === undefined ? [] : [lease];
}

export function readList({ inputs }: Profile, path: 'source.backoff' | 'source.retryDelays'): readonly number[] {
  const value = inputs.get(path)?.value;
  return value === undefined ? [] : [value].flat().filter((item) => typeof item === 'number');
}

/** The interval for the nth delivery, counted from 1. The last entry of `intervals` repeats. */
export const intervalOf = (intervals: readonly number[], delivery: number): number =>
  intervals[Math.min(delivery, intervals.length) - 1] ?? Number.NaN;

/** The seconds from the start of each delivery to the start of the next: its timeout plus its retry delay. */
export function listDeliveryGaps(
  profile: Profile,
  timeouts: readonly number[] = listDeliveryTimeouts(profile),
): readonly number[] {
  const delays = readList(profile, 'source.retryDelays');
  if (timeouts.length === 0 || delays.length === 0) return timeouts;
  const length = Math.max(timeouts.length, delays.length);
  return Array.from({ length }, (_, index) => intervalOf(timeouts, index + 1) + intervalOf(delays, index + 1));
}

/**
 * For how many seconds the client renews a message's visibility timeout (`lease`). 0 if it does not renew in time, and
 * Infinity if only the renewal interval is known.
 */
function findRenewalLimit(profile: Profile, lease: number | undefined): number {
  // A push endpoint can only respond to the request; it cannot extend the timeout.
  if (flag(profile, 'source.pushes') === true) return 0;
  const maxRenewalTime = quantity(profile, 'consumer.leaseRenewal');
  if (quantity(profile, 'consumer.renewEvery') === undefined) return maxRenewalTime ?? 0;
  return renewsInTime(profile, lease) ? (maxRenewalTime ?? Infinity) : 0;
}

export const isRenewed = (profile: Profile): boolean =>
  findRenewalLimit(profile, listUnrenewedTimeouts(profile)[0]) > 0;

/** Whether the client is known to renew before the visibility timeout (`lease`, in seconds) expires. */
export function renewsInTime(profile: Profile, lease: number | undefined): boolean {
  const renewalInterval = quantity(profile, 'consumer.renewEvery');
  if (renewalInterval === 0 || quantity(profile, 'consumer.leaseRenewal') === 0) return false;
  return renewalInterval !== undefined && lease !== undefined && isShorter(renewalInterval, lease);
}

/**
 * Counts the deliveries that start while the first one is processed, including the first. A processing time that equals
 * the timeout gives 1.
 */
export function countDeliveriesWithin(intervals: readonly number[], processingTime: number): number {
  let start = 0;
  for (const [index, interval] of intervals.entries()) {
    start += interval;
    if (!isShorter(start, processingTime)) return index + 1;
  }
  const last = intervals.at(-1) ?? Number.NaN;
  const extraDeliveries = (processingTime - start) / last;
  return intervals.length + Math.ceil(extraDeliveries * (1 - relativeTolerance));
}

/** The number, from 1, of the first delivery whose interval covers the processing time. Infinity if none does. */
export function findFirstLongEnough(intervals: readonly number[], processingTime: number): number {
  if (intervals.length === 0 || Number.isNaN(processingTime)) return Number.NaN;
  const index = intervals.findIndex((interval) => !isShorter(interval, processingTime));
  return index < 0 ? Infinity : index + 1;
}

/** The most deliveries of one message, out of `deliveries` in all, that start within any `span` seconds. At least 1. */
export function countPeakDeliveries(intervals: readonly number[], span: number, deliveries: number): number {
  if (intervals.length === 0 || Number.isNaN(span)) return Number.NaN;
  let most = 1;
  for (let first = 0; first < Math.min(intervals.length, deliveries); first++) {
    const within = countDeliveriesWithin(intervals.slice(first), span);
    most = Math.max(most, Math.min(within, deliveries - first));
  }
  return most;
}

/** Deliveries beyond this number are extrapolated instead of simulated, so that unrealistic counts stay fast. */
const maxSimulatedDeliveries = 1000;

/** Seconds from the first delivery to the last. Each waits for its interval and for a free handler. */
export function computeLastDeliveryTime(
  intervals: readonly number[],
  deliveries: number,
  handlers: number,
  processingTime: number,
): number {
  const last = intervals.at(-1);
  if (last === undefined || deliveries <= 1) return Number.NaN;
  const pause = Math.max(last, Number.isNaN(handlers) ? 0 : processingTime / handlers);
  const starts = [0];
  const simulatedCount = Math.min(deliveries, maxSimulatedDeliveries);
  while (starts.length < simulatedCount) {
    const dueAt = (starts.at(-1) ?? 0) + (intervals[starts.length - 1] ?? last);
    const handlerFreeAt = (starts[starts.length - handlers] ?? -Infinity) + processingTime;
    starts.push(Math.max(dueAt, handlerFreeAt));
  }
  const lastSimulatedStart = starts.at(-1) ?? 0;
  return deliveries > simulatedCount ? lastSimulatedStart + (deliveries - simulatedCount) * pause : lastSimulatedStart;
}

/** Whether `one` is shorter than `other` by more than a floating-point error. */
export const isShorter = (one: number, other: number): boolean => one < other * (1 - relativeTolerance);

/** The inputs that the buffer size and the concurrency of an instance depend on. */
export const bufferPaths = [
  'source.kind',
  'source.system',
  'source.queueType',
  'source.deliveries',
  'consumer.framework',
  'consumer.concurrency',
  'consumer.prefetch',
  'consumer.batch',
] as const;

/** A quorum queue replaces an unlimited prefetch with this limit: https://www.rabbitmq.com/docs/confirms */
const quorumQueuePrefetch = 2000;

/**
 * On RabbitMQ only quorum queues have a delivery limit, so a profile with a limit and no queue type means a quorum
 * queue.
 */
export const isQuorumQueue = (profile: Profile): boolean =>
  (readOptionalChoice(profile, 'source.queueType') ??
    (profile.inputs.has('source.deliveries') ? 'quorum' : 'classic')) === 'quorum';

/**
 * The number of unacknowledged messages that one instance can hold. A batch counts like a prefetch, because its
 * messages also wait while their visibility timeout runs.
 */
export function bufferOf(profile: Profile): number {
  const prefetch = quantity(profile, 'consumer.prefetch');
  const batch = isQueue(profile) ? quantity(profile, 'consumer.batch') : undefined;
  if (prefetch !== 0) return prefetch ?? concurrencyOf(profile) * (batch ?? Number.NaN);
  if (!hasTrait(profile, 'source', 'holds-until-disconnect'))
    return readOptionalChoice(profile, 'consumer.framework') === 'celery'
      ? Infinity
      : concurrencyOf(profile) * (batch ?? 1);
  return isQuorumQueue(profile) ? quorumQueuePrefetch : Infinity;
}

/** Whether the client finishes its whole buffer before it requests more messages, instead of refilling continuously. */
function receivesWholeBuffer(profile: Profile): boolean {
  const receive = readOptionalChoice(profile, 'consumer.receive');
  if (receive !== undefined) return receive === 'whole';
  return (quantity(profile, 'consumer.prefetch') ?? 0) === 0 && quantity(profile, 'consumer.batch') !== undefined;
}

const concurrencyOf = (profile: Profile): number => quantity(profile, 'consumer.concurrency') ?? 1;

/** Concurrent messages per instance, limited by the prefetch. */
export function handlersOf(profile: Profile): number {
  const buffer = bufferOf(profile);
  return Number.isNaN(buffer) ? concurrencyOf(profile) : Math.min(concurrencyOf(profile), buffer);
}

export const handlersPerPartition = (profile: Profile): number =>
  quantity(profile, 'consumer.handlersPerPartition') ?? 1;

/** The most handlers that the partitions of a log can keep busy. Undefined if the partition count is only assumed. */
export const findHandlerLimit = (profile: Profile): number | undefined =>
  isOpen(profile, 'source.partitions') ? undefined : countPartitionHandlers(profile);

function countPartitionHandlers(profile: Profile): number | undefined {
  const partitions = quantity(profile, 'source.partitions');
  return partitions && partitions * handlersPerPartition(profile);
}

/**
 * The number of messages that all instances process concurrently. Without an instance count, it is the limit that the
 * stated partitions impose, or else NaN.
 */
export function groupHandlersOf(profile: Profile): number {
  const instances = quantity(profile, 'consumer.instances');
  if (instances === undefined) return findHandlerLimit(profile) ?? Number.NaN;
  return Math.min(instances * handlersOf(profile), countPartitionHandlers(profile) ?? Infinity);
}

export function computeMeanProcessingTime(profile: Profile): number {
  const processingTime = quantity(profile, 'consumer.workTime') ?? Number.NaN;
  const slowShare = quantity(profile, 'consumer.slowShare');
  const slowTime = quantity(profile, 'consumer.slowTime');
  return slowShare === undefined || slowTime === undefined
    ? processingTime
    : (1 - slowShare) * processingTime + slowShare * slowTime;
}

/** The processing time of a slow message, in seconds. NaN if no message is slow. */
export const readSlowProcessingTime = (profile: Profile): number =>
  quantity(profile, 'consumer.slowShare') === 0 ? Number.NaN : (quantity(profile, 'consumer.slowTime') ?? Number.NaN);

export const isQueue = (profile: Profile): boolean => choice(profile, 'source.kind') === 'queue';

/**
 * Whether the source system is known to send messages out of order. `source.order: none` then comes from the system's
 * defaults, and does not mean that the handler tolerates any order. An API does not count, because its callers can wait
 * for each response and so keep their requests in order.
 */
export const sendsOutOfOrder = (profile: Profile): boolean =>
  choice(profile, 'source.order') === 'none' &&
  isFromSystem(profile, 'source.order') &&
  !hasTrait(profile, 'source', 'answers-callers');

/** Messages per acknowledgement on a queue. NaN if they are acknowledged one by one or by a timer. */
function countMessagesPerAck(profile: Profile): number {
  const isBatch = isQueue(profile) && readOptionalChoice(profile, 'consumer.acknowledge') === 'batch';
  return isBatch ? (quantity(profile, 'consumer.batch') ?? Number.NaN) : Number.NaN;
}

/** The inputs that the time from delivery to acknowledgement depends on. */
export const timeToAckPaths = [
  'consumer.batchWindow',
  'consumer.acknowledgeInterval',
  'consumer.acknowledge',
  'consumer.batch',
  'consumer.workTime',
  'consumer.slowShare',
  'consumer.slowTime',
  'consumer.framework',
  'consumer.functionTimeout',
  'consumer.timeLimit',
  'practices.progress',
] as const;

/** Whether messages are acknowledged on receipt. The visibility timeout then does not limit the processing time. */
export const acknowledgesFirst = (profile: Profile): boolean =>
  readOptionalChoice(profile, 'practices.progress') === 'on-receipt';

/**
 * The seconds that one handler call takes: the given processing time of one message, plus the mean for each other
 * message of its batch. The function timeout and the handler's time limit cap it.
 */
export function computeCallTime(profile: Profile, processingTime: number): number {
  const timeout = quantity(profile, 'consumer.functionTimeout');
  // A function reports on its whole batch at once.
  const batch = (isFunction(profile) ? quantity(profile, 'consumer.batch') : countMessagesPerAck(profile)) || 1;
  const restOfBatchTime = batch > 1 ? (batch - 1) * computeMeanProcessingTime(profile) || 0 : 0;
  return Math.min(
    processingTime + restOfBatchTime,
    timeout ?? Infinity,
    quantity(profile, 'consumer.timeLimit') ?? Infinity,
  );
}

/** The seconds from delivery to acknowledgement for a message with the given processing time, without a backlog. */
export function computeTimeToAck(profile: Profile, processingTime: number): number {
  if (acknowledgesFirst(profile)) return Number.isNaN(processingTime) ? processingTime : 0;
  const callSeconds = computeCallTime(profile, processingTime);
  return (
    (quantity(profile, 'consumer.batchWindow') ?? 0) +
    callSeconds +
    (quantity(profile, 'consumer.acknowledgeInterval') ?? 0)
  );
}

const acknowledgesIndividually = (profile: Profile): boolean =>
  isQueue(profile) &&
  readOptionalChoice(profile, 'consumer.acknowledge') !== 'batch' &&
  quantity(profile, 'consumer.acknowledgeInterval') === undefined;

/** The derived inputs that describe how an instance buffers and acknowledges messages. NaN means "does not apply". */
export const bufferInputs = {
  'consumer.handlers': {
    label: 'concurrent messages per instance',
    unit: 'msg',
    note: 'consumer.concurrency, limited by consumer.prefetch.',
    from: bufferPaths,
    value: handlersOf,
  },
  'consumer.atWork': {
    label: 'concurrent messages in all instances',
    unit: 'msg',
    note: 'The concurrency times consumer.instances. On a log it is at most the partitions times consumer.handlersPerPartition, which is also the value if no instances are set.',
    from: [...bufferPaths, 'consumer.instances', 'source.partitions', 'consumer.handlersPerPartition'],
    value: groupHandlersOf,
  },
  'consumer.buffer': {
    label: 'messages buffered per instance',
    unit: 'msg',
    note: 'consumer.prefetch, or one batch per handler. On RabbitMQ a prefetch of 0 means 2,000 for quorum queues and no limit for classic queues. A Celery worker on another broker also has no limit then.',
    from: bufferPaths,
    value: bufferOf,
  },
  'consumer.boundedBuffer': {
    label: 'messages in a bounded buffer',
    unit: 'msg',
    note: 'The messages buffered per instance. Absent if there is no limit.',
    from: bufferPaths,
    value: (profile) => (bufferOf(profile) < Infinity ? bufferOf(profile) : Number.NaN),
  },
  'consumer.receivesWhole': {
    label: 'the buffer is received at once',
    unit: '1',
    note: '1 if the client finishes a buffer before it requests the next, 0 if it refills continuously.',
    from: ['consumer.receive', 'consumer.prefetch', 'consumer.batch'],
    value: (profile) => Number(receivesWholeBuffer(profile)),
  },
  'consumer.settledTogether': {
    label: 'messages acknowledged together',
    unit: 'msg',
    note: 'consumer.batch if consumer.acknowledge is batch.',
    from: ['source.kind', 'consumer.acknowledge', 'consumer.batch'],
    value: countMessagesPerAck,
  },
  'consumer.gatherers': {
    label: 'handlers with their own batch',
    unit: '1',
    note: 'The number of concurrent handlers, if there is more than one.',
    from: bufferPaths,
    value: (profile) => (handlersOf(profile) > 1 ? handlersOf(profile) : Number.NaN),
  },
  'consumer.settledAfter': {
    label: 'time from effect to acknowledgement',
    unit: 's',
    note: 'consumer.acknowledgeTime if queue messages are acknowledged individually.',
    from: ['source.kind', 'consumer.acknowledge', 'consumer.acknowledgeInterval', 'consumer.acknowledgeTime'],
    value: (profile) =>
      acknowledgesIndividually(profile) ? (quantity(profile, 'consumer.acknowledgeTime') ?? Number.NaN) : Number.NaN,
  },
  'consumer.noCrashes': {
    label: 'duplicates without crashes',
    unit: 'msg/day',
    note: '0 if consumer.crashRate is 0, otherwise absent.',
    from: ['source.kind', 'consumer.crashRate'],
    value: (profile) => (quantity(profile, 'consumer.crashRate') === 0 ? 0 : Number.NaN),
  },
  'consumer.noSlowWork': {
    label: 'redeliveries without slow messages',
    unit: '1',
    note: '0 if consumer.slowShare is 0, otherwise absent.',
    from: ['consumer.slowShare'],
    value: (profile) => (quantity(profile, 'consumer.slowShare') === 0 ? 0 : Number.NaN),
  },
} as const satisfies Record<string, DerivedInput>;
