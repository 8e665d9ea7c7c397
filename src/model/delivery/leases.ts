// Computes how often a queue redelivers a message whose processing outlasts its visibility timeout, called a lease in
// ids. Times are in seconds, and NaN means unknown or not applicable.
import {
  choice,
  readOptionalChoice,
  flag,
  precedenceOf,
  quantity,
  text,
  type DerivedInput,
  type Profile,
} from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import {
  listUnrenewedTimeouts,
  bufferOf,
  countDeliveriesWithin,
  listDeliveryGaps,
  listDeliveryTimeouts,
  findFirstLongEnough,
  groupHandlersOf,
  handlersOf,
  timeToAckPaths,
  computeTimeToAck,
  intervalPaths,
  computeMeanProcessingTime,
  countPeakDeliveries,
  renewsInTime,
  readSlowProcessingTime,
} from './deliveries.ts';
import { groupPaths, limit, longestWork, workPaths } from './redelivery.ts';

const keyPaths = [
  'effect.kind',
  'effect.harm',
  'effect.transactional',
  'effect.system',
  'inbox.store',
  'design',
  'practices.reliesOn',
] as const;

/** Whether the handler writes a unique key in the transaction of its effect. */
function holdsKey(profile: Profile): boolean {
  const design =
    readOptionalChoice(profile, 'design') ?? readOptionalChoice(profile, 'practices.reliesOn') ?? 'keyed-inbox';
  const database = text(profile, 'effect.system');
  const kind = choice(profile, 'effect.kind');
  return (
    database !== undefined &&
    database === text(profile, 'inbox.store') &&
    flag(profile, 'effect.transactional') === true &&
    choice(profile, 'effect.harm') !== 'none' &&
    (kind === 'relative' || kind === 'append') &&
    (design.includes('inbox') || (kind === 'append' && design === 'natural-idempotence'))
  );
}

/**
 * Whether the redelivery of a slow message waits for the key that the first delivery holds, and is then acknowledged
 * without running. For that, the first must finish before it is stopped, and before the deliveries are used up.
 */
export function waitsForKey(profile: Profile): boolean {
  const slow = readSlowProcessingTime(profile);
  const isFinished = (['consumer.functionTimeout', 'consumer.timeLimit'] as const).every(
    (path) => slow < (quantity(profile, path) ?? Infinity),
  );
  return (
    isFinished &&
    holdsKey(profile) &&
    countDeliveriesWithin(listDeliveryGaps(profile), computeTimeToAck(profile, slow)) <= limit(profile)
  );
}

/** The inputs that determine which delivery of a message is finally acknowledged. */
const acknowledgementPaths = [
  ...keyPaths,
  ...intervalPaths,
  'source.lateAcknowledgement',
  ...groupPaths,
  ...timeToAckPaths,
] as const;

/**
 * Whether the broker accepts an acknowledgement after the timeout. With `until-redelivered`, it does so only if no
 * other consumer can receive the message in the meantime.
 */
export function lateCounts(profile: Profile): boolean {
  // With push delivery, the timeout ends the request, so no late acknowledgement can follow. Only a preset or the user
  // (precedence 2 or more) can state otherwise.
  if (flag(profile, 'source.pushes') === true && precedenceOf(profile, 'source.lateAcknowledgement') < 2) return false;
  const late = readOptionalChoice(profile, 'source.lateAcknowledgement') ?? 'counts';
  return late === 'counts' || (late === 'until-redelivered' && countBufferSlots(profile) <= 1);
}

/** The number of unacknowledged messages that all instances together can hold. */
const countBufferSlots = (profile: Profile): number =>
  (quantity(profile, 'consumer.instances') ?? Number.NaN) * bufferOf(profile);

/** The deliveries before a message with this processing time is acknowledged, without a delivery limit. */
function countDeliveriesUntilAck(profile: Profile, work: number | undefined): number {
  const intervals = listDeliveryTimeouts(profile);
  if (work === undefined || intervals.length === 0) return Number.NaN;
  const held = computeTimeToAck(profile, work);
  // Waiting for the key helps only if slow messages are the exception. If every message is late, the blocked
  // redeliveries occupy the handlers and may time out themselves.
  const isRare = work === readSlowProcessingTime(profile) && work !== quantity(profile, 'consumer.workTime');
  return lateCounts(profile) || (isRare && waitsForKey(profile))
    ? countDeliveriesWithin(listDeliveryGaps(profile), held)
    : findFirstLongEnough(intervals, held);
}

/**
 * The deliveries until a message is acknowledged, capped by the delivery limit. If late acknowledgements are accepted,
 * the deliveries overlap, so the buffers of all instances also cap them.
 */
function countCappedDeliveries(profile: Profile, work: number | undefined): number {
  const room = lateCounts(profile) ? countBufferSlots(profile) : Number.NaN;
  return Math.min(countDeliveriesUntilAck(profile, work), limit(profile), Number.isNaN(room) ? Infinity : room);
}

/** Whether every attempt at the slowest message is acknowledged too late, and attempts are unlimited. */
export const neverSettles = (profile: Profile): boolean =>
  [quantity(profile, 'consumer.workTime'), readSlowProcessingTime(profile) || undefined].some(
    (work) => countCappedDeliveries(profile, work) === Infinity,
  );

/** The timeout of a buffered message. Some clients renew it only once a handler has the message. */
function leaseInBuffer(profile: Profile): number {
  const intervals = renewsFromHandler(profile) ? listUnrenewedTimeouts(profile) : listDeliveryTimeouts(profile);
  return intervals[0] ?? Number.NaN;
}

/** A broker that detects a lost connection redelivers its messages immediately. */
const detectsDisconnects = (profile: Profile): boolean => hasTrait(profile, 'source', 'holds-until-disconnect');

/**
 * Whether the client starts to renew the timeout once a handler has the message. False if renewal is switched off or
 * would come after the timeout.
 */
const renewsFromHandler = (profile: Profile): boolean =>
  readOptionalChoice(profile, 'consumer.renewsFrom') === 'handler' &&
  quantity(profile, 'consumer.leaseRenewal') !== 0 &&
  (quantity(profile, 'consumer.renewEvery') === undefined || renewsInTime(profile, listUnrenewedTimeouts(profile)[0]));

/** Beyond this many timeouts, `wholeBufferRepeats` approximates its sum as an arithmetic series instead of looping. */
const maxSummedTimeouts = 10_000;

/**
 * The redeliveries of a full buffer, which is processed in rounds of one message per handler. A message is redelivered
 * for each timeout that expires before its round ends, up to the delivery limit.
 */
function wholeBufferRepeats(profile: Profile): number {
  const buffer = bufferOf(profile);
  const handlers = handlersOf(profile);
  const roundsPerTimeout = leaseInBuffer(profile) / computeMeanProcessingTime(profile);
  // If handlers renew the timeout, the round that is in progress when it expires is not redelivered either.
  const renewedRounds = renewsFromHandler(profile) ? 1 : 0;
  const lateAfter = (leases: number): number =>
    Math.max(0, buffer - handlers * (Math.floor(leases * roundsPerTimeout * (1 + 1e-9)) + renewedRounds));
  const late = lateAfter(1);
  const further = limit(profile) - 1;
  if (Number.isNaN(late) || late === 0 || !Number.isFinite(buffer)) return late;
  if (!lateCounts(profile)) return late * further;
  const copies = Math.min(further, Math.ceil(buffer / handlers / roundsPerTimeout));
  if (copies > maxSummedTimeouts) return (late * copies) / 2;
  let repeats = 0;
  for (let leases = 1; leases <= copies; leases += 1) repeats += lateAfter(leases);
  return repeats;
}

/** The fraction of messages whose processing outlasts every allowed delivery. */
function givenUpShare(profile: Profile): number {
  const slowShare = quantity(profile, 'consumer.slowShare');
  if (slowShare === undefined || !lateCounts(profile)) return Number.NaN;
  const outlasts = (path: 'consumer.slowTime' | 'consumer.workTime'): number =>
    countDeliveriesUntilAck(profile, quantity(profile, path)) > limit(profile) ? 1 : 0;
  const share = slowShare * outlasts('consumer.slowTime') + (1 - slowShare) * outlasts('consumer.workTime');
  return share > 0 ? share : Number.NaN;
}

/** Above this fraction of the timeout, varying processing times sometimes exceed it. */
const tightShare = 0.2;

/** The mean processing time, if it is close to the timeout and no time for slow messages is stated. Otherwise NaN. */
function meanThatVaries(profile: Profile): number {
  const work = quantity(profile, 'consumer.workTime');
  const lease = listDeliveryTimeouts(profile)[0];
  const isMeanOnly = work !== undefined && quantity(profile, 'consumer.slowTime') === undefined;
  return isMeanOnly && lease !== undefined && work > tightShare * lease ? work : Number.NaN;
}

export const leaseInputs = {
  'lease.firstInterval': {
    label: 'timeout during processing',
    unit: 's',
    note: 'source.lease or the first entry of source.backoff, extended by renewal up to source.leaseMaximum.',
    from: intervalPaths,
    value: (profile) => listDeliveryTimeouts(profile)[0] ?? Number.NaN,
  },
  'lease.heldUsually': {
    label: 'time until a normal message is acknowledged',
    unit: 's',
    note: 'The batching window, the processing of the message and of those acknowledged with it, and the acknowledgement interval.',
    from: [...timeToAckPaths, 'source.kind'],
    value: (profile) => computeTimeToAck(profile, quantity(profile, 'consumer.workTime') ?? Number.NaN),
  },
  'lease.heldIfSlow': {
    label: 'time until a slow message is acknowledged',
    unit: 's',
    note: 'The same for consumer.slowTime. Absent if no message is slow.',
    from: [...timeToAckPaths, 'source.kind'],
    value: (profile) => computeTimeToAck(profile, readSlowProcessingTime(profile)),
  },
  'lease.inBuffer': {
    label: 'timeout in the buffer',
    unit: 's',
    note: 'The timeout of a message that waits for a handler. It is not renewed if consumer.renewsFrom is handler.',
    from: [...intervalPaths, 'consumer.renewsFrom'],
    value: leaseInBuffer,
  },
  'lease.beginsAtHandler': {
    label: 'renewal starts in the handler',
    unit: '1',
    note: '1 if the handler renews in time, so that only the wait in the buffer counts against the timeout. Otherwise 0.',
    from: [...intervalPaths, 'consumer.renewsFrom'],
    value: (profile) => (renewsFromHandler(profile) ? 1 : 0),
  },
  'lease.ofTheDead': {
    label: 'timeout without renewal',
    unit: 's',
    note: 'source.lease or the first entry of source.backoff. Absent if the broker redelivers as soon as the connection closes.',
    from: [...intervalPaths, 'source.system'],
    value: (profile) => (detectsDisconnects(profile) ? Number.NaN : (listUnrenewedTimeouts(profile)[0] ?? Number.NaN)),
  },
  'lease.renewedEvery': {
    label: 'effective renewal interval',
    unit: 's',
    note: 'consumer.renewEvery if it is shorter than the timeout.',
    from: intervalPaths,
    value: (profile) =>
      renewsInTime(profile, listUnrenewedTimeouts(profile)[0])
        ? (quantity(profile, 'consumer.renewEvery') ?? Number.NaN)
        : Number.NaN,
  },
  'lease.copiesOfSlow': {
    label: 'deliveries of a slow message',
    unit: '1',
    note: 'The deliveries until one is acknowledged, for a processing time of consumer.slowTime. Limited by source.deliveries and the buffers of all instances.',
    from: [...acknowledgementPaths, 'source.deliveries', 'consumer.slowTime'],
    value: (profile) => countCappedDeliveries(profile, quantity(profile, 'consumer.slowTime')),
  },
  'lease.copiesOfWork': {
    label: 'deliveries of a normal message',
    unit: '1',
    note: 'The deliveries until one is acknowledged, for a processing time of consumer.workTime.',
    from: [...acknowledgementPaths, 'source.deliveries', 'consumer.workTime'],
    value: (profile) => countCappedDeliveries(profile, quantity(profile, 'consumer.workTime')),
  },
  'lease.ordinaryShare': {
    label: 'fraction of normal messages',
    unit: 'share',
    note: '100% minus consumer.slowShare. If that is not set, 100% when even normal messages time out, and otherwise unknown.',
    from: [...acknowledgementPaths, 'source.deliveries', 'consumer.workTime', 'consumer.slowShare'],
    value: (profile) => {
      const outlasts = countCappedDeliveries(profile, quantity(profile, 'consumer.workTime')) > 1;
      return 1 - (quantity(profile, 'consumer.slowShare') ?? (outlasts ? 0 : Number.NaN));
    },
  },
  'lease.mostAtOnce': {
    label: 'deliveries within one processing time',
    unit: '1',
    note: 'The most deliveries that start within the longest processing time, limited by the number of handlers.',
    from: [...acknowledgementPaths, ...workPaths, 'source.deliveries'],
    value: (profile) => {
      const work = longestWork(profile);
      const handlers = groupHandlersOf(profile);
      const all = Math.min(countDeliveriesUntilAck(profile, work), limit(profile));
      const within = work > 0 ? countPeakDeliveries(listDeliveryGaps(profile), work, all) : Number.NaN;
      return Number.isNaN(handlers) ? within : Math.min(within, handlers);
    },
  },
  'lease.refusesLate': {
    label: 'late acknowledgements are rejected',
    unit: '1',
    note: '1 if an acknowledgement after the timeout has no effect, otherwise 0.',
    from: acknowledgementPaths,
    value: (profile) => (lateCounts(profile) ? 0 : 1),
  },
  'lease.wholeBufferRepeats': {
    label: 'redeliveries per buffer',
    unit: 'msg',
    note: 'Each message is redelivered once per timeout that expires before it finishes, up to source.deliveries.',
    from: [...acknowledgementPaths, ...workPaths, 'consumer.slowShare', 'consumer.renewsFrom', 'source.deliveries'],
    value: wholeBufferRepeats,
  },
  'lease.givenUpShare': {
    label: 'fraction of messages that reach the delivery limit',
    unit: 'share',
    note: 'Messages whose processing takes longer than all allowed deliveries, on a broker that accepts late acknowledgements.',
    from: [...acknowledgementPaths, ...workPaths, 'consumer.slowShare', 'source.deliveries'],
    value: givenUpShare,
  },
  'lease.meanOfVariedWork': {
    label: 'mean processing time with unknown variance',
    unit: 's',
    note: 'consumer.workTime if it exceeds a fifth of the timeout and consumer.slowTime is not set.',
    from: [...intervalPaths, ...workPaths],
    value: meanThatVaries,
  },
} as const satisfies Record<string, DerivedInput>;
