// Proposes setting changes that fix an overrun (processing that outlasts a timeout) or a harmful retry policy.
// A lease is a visibility timeout. In a `Deadline`, `input` is the timeout setting, `limit` the timeout in effect,
// `span` the time that the timeout must cover, and `size` the setting for how many messages share it.
import { printQuantity } from '../../units/index.ts';
import { isReadByLambda } from '../delivery/commits.ts';
import { isRenewed, readSlowProcessingTime } from '../delivery/deliveries.ts';
import { retriesBatch } from '../delivery/handler-errors.ts';
import type { DesignContext } from '../designs/design.ts';
import { readerOf } from '../evaluation/input-values.ts';
import { readOptionalChoice, type Profile, quantity } from '../inputs/profile.ts';
import {
  findNativeSetting,
  nameSetting,
  printSetting,
  type SettingPath,
  findExtension,
} from '../inputs/setting-names.ts';
import type { Correction } from '../results/cure.ts';
import { adviseLease, type Deadline } from './deadlines.ts';
import { roundDuration } from './usual-values.ts';
import { hasTrait } from '../inputs/system.ts';

/** A proposed timeout is this many times the duration that it must cover. */
const margin = 2;

/** Rounds a count down to a multiple of half its power of ten: 17 to 15, 24 to 20, 180 to 150. The minimum is 1. */
function roundDown(most: number): number {
  const count = Math.max(1, most || 1);
  const step = Math.max(1, 10 ** Math.floor(Math.log10(count)) / 2);
  return Math.max(1, Math.floor(count / step + 1e-9) * step);
}

function set(profile: Profile, input: SettingPath, value: number): Correction {
  const [name, written] = [nameSetting(profile, input), printSetting(profile, input, value)];
  const text =
    input === 'source.backoff' ? `set each interval of ${name} to at least ${written}` : `set ${name} to ${written}`;
  return { input, value, text: text + describeWhere(profile, input, value) };
}

/** Where a value has to be set to take effect. */
function describeWhere(profile: Profile, input: SettingPath, value: number): string {
  // Several AMQP clients take the smaller of the two values.
  if (input === 'consumer.heartbeat') return ' on both the client and the server';
  const extended = findExtension(profile, input, value);
  return extended === undefined ? '' : ` ${extended.where}`;
}

const findMaximum = (profile: Profile, input: SettingPath): number =>
  findNativeSetting(profile, input)?.maximum ?? Infinity;

/**
 * Raises a timeout above `span` seconds, up to the system's maximum. Empty if the maximum is too low. A longer function
 * timeout can also need a longer visibility timeout on the function's queue, which is then raised with it.
 */
function raise(profile: Profile, input: SettingPath, span: number): readonly Correction[] {
  const isFunctionLease = input === 'source.lease' && !isRenewed(profile);
  const timeout = isFunctionLease ? quantity(profile, 'consumer.functionTimeout') : undefined;
  const wanted = timeout === undefined ? roundDuration(margin * span) : Math.max(adviseLease(profile, timeout), span);
  const usual = findMaximum(profile, input);
  const maximum = usual > span ? usual : (findNativeSetting(profile, input)?.extended?.maximum ?? usual);
  const value = Math.min(wanted, maximum);
  if (value <= span) return [];
  const lease = input === 'consumer.functionTimeout' && !isRenewed(profile) ? adviseLease(profile, value) : 0;
  const needsLease =
    lease > (quantity(profile, 'source.lease') ?? Infinity) && lease <= findMaximum(profile, 'source.lease');
  return [set(profile, input, value), ...(needsLease ? [set(profile, 'source.lease', lease)] : [])];
}

/** A larger prefetch adds no throughput. */
const mostPrefetchPerHandler = 100;

/** A prefetch that keeps every handler busy, and takes at most half of the timeout. */
export function choosePrefetch(context: DesignContext): number {
  const handlers = quantity(context.profile, 'consumer.concurrency') ?? 1;
  const safe = roundDown(readerOf(context)('lease.safePrefetch') / margin);
  return Math.max(handlers, Math.min(safe, handlers * mostPrefetchPerHandler));
}

/**
 * How many messages of a batch, poll or prefetch can be processed in half of the timeout. Time for one slow message is
 * reserved if it fits. Otherwise `shrink` proposes a longer timeout for it.
 */
function countSafe(context: DesignContext, { size, span, limit }: Deadline): number {
  const read = readerOf(context);
  if (size === 'outbox.batch') return roundDown(read(limit) / margin / read('outbox.publishTime'));
  if (size === 'consumer.prefetch') return choosePrefetch(context);
  const [time, mean] = [read(limit) / margin, read('consumer.meanWorkTime')];
  const slow = span === 'run.time' ? readSlowProcessingTime(context.profile) : Number.NaN;
  return roundDown((slow > mean && slow < time ? time - slow + mean : time) / mean);
}

/** Whether the client has a setting to renew the visibility timeout. Assumed true if the profile names no source. */
const canRenew = (profile: Profile, { input, span }: Deadline): boolean =>
  input === 'source.lease' &&
  span !== 'lease.bufferTime' &&
  (profile.systems?.source === undefined || findNativeSetting(profile, 'consumer.leaseRenewal') !== undefined);

/**
 * Two alternative fixes: a smaller batch or prefetch, and the same with a timeout that also covers one slow message.
 */
function shrink(context: DesignContext, deadline: Deadline): readonly (readonly Correction[])[] {
  const { profile } = context;
  const { input, size } = deadline;
  if (size === undefined || readerOf(context)('run.size') === 1) return [];
  const count = countSafe(context, deadline);
  // A prefetch of 0 has no limit.
  if (count >= (quantity(profile, size) || Infinity)) return [];
  const work = quantity(profile, 'consumer.workTime') ?? 0;
  const longer = raise(profile, input, Math.max(work, readSlowProcessingTime(profile) || 0) + (count - 1) * work);
  return [[set(profile, size, count)], longer.length === 0 ? [] : [set(profile, size, count), ...longer]];
}

/** The last resort: move the slow work to a background job, so that a batch takes about a tenth of the timeout. */
function deferSlowWork(context: DesignContext, limit: number): readonly Correction[] {
  const batch = Math.max(quantity(context.profile, 'consumer.batch') ?? 1, readerOf(context)('run.size') || 1);
  const value = Number((limit / 10 / batch).toPrecision(1));
  const text = `put the message on your own job queue, finish the handler within ${printQuantity(value, 's')}, and do the work in that job`;
  return (['consumer.workTime', 'consumer.slowTime'] as const)
    .filter((input) => (quantity(context.profile, input) ?? 0) > value)
    .map((input) => ({ input, value, text }));
}

const handOff: Correction = {
  input: 'practices.handsOff',
  value: 'true',
  text: 'run the handler on another thread than the connection (practices.handsOff)',
};

/** Alternative fixes for an overrun, the best first. The caller tests each one by planning with its values. */
export function proposeCorrections(context: DesignContext, deadline: Deadline): readonly (readonly Correction[])[] {
  const { profile } = context;
  const read = readerOf(context);
  const { input, span, limit, factor = 1 } = deadline;
  return [
    input === 'consumer.heartbeat' ? [handOff] : [],
    ...shrink(context, deadline),
    raise(profile, input, read(span) / factor),
    canRenew(profile, deadline) ? raise(profile, 'consumer.leaseRenewal', read(span)) : [],
    deferSlowWork(context, read(limit)),
  ].filter((corrections) => corrections.length > 0);
}

/** Enough for an error that clears by itself, and the fewest deliveries that Pub/Sub allows. */
export const usualRetryLimit = 5;

/** What keeps one failing message from repeating others, and from being retried without end. */
export function correctRetries(context: DesignContext): readonly Correction[] {
  const { profile } = context;
  const perItem = findNativeSetting(profile, 'consumer.retryScope')?.name;
  const isEndless = readerOf(context)('retry.limit') === Infinity;
  const limit = set(
    profile,
    readOptionalChoice(profile, 'source.kind') === 'queue' ? 'source.deliveries' : 'consumer.retryLimit',
    usualRetryLimit,
  );
  const requeue = hasTrait(profile, 'source', 'amqp-queues')
    ? ' (since RabbitMQ 4.3, it counts basic.reject but not basic.nack)'
    : '';
  const destination = isReadByLambda(profile)
    ? 'an on-failure destination in S3, because SQS and SNS do not receive the discarded records'
    : `a dead-letter destination${requeue}`;
  const text = `${limit.text} with ${destination}`;
  const limited = [
    { ...limit, text },
    ...(isReadByLambda(profile) ? [{ input: 'source.deadLetters', value: 'true', text }] : []),
  ];
  return [
    ...(retriesBatch(profile)
      ? [
          {
            input: 'consumer.retryScope',
            value: 'item',
            text: `report failures per item${perItem === undefined ? '' : ` (${perItem})`}`,
          },
        ]
      : []),
    ...(isEndless ? limited : []),
  ];
}
