import type { RuleId } from '../../generated/ids.ts';
import { printQuantity } from '../../units/index.ts';
import { acknowledgesFirst, isQuorumQueue, isRenewed, isShorter } from '../delivery/deliveries.ts';
import { lateCounts, waitsForKey } from '../delivery/leases.ts';
import { findSizeInput, findTightestRun, findTimeLimit, type Stop } from '../delivery/runs.ts';
import type { DesignContext } from '../designs/design.ts';
import { readerOf } from '../evaluation/input-values.ts';
import type { QuantityPath } from '../inputs/index.ts';
import { type Profile, quantity } from '../inputs/profile.ts';
import { findNativeSetting, markAssumed, nameSetting, type SettingPath } from '../inputs/setting-names.ts';
import { hasTrait } from '../inputs/system.ts';
import { type Check, isExceeded } from './check.ts';
import { hasPartialLimit } from '../delivery/redelivery.ts';

/** A check of a timeout against the waiting and work that it spans. */
export interface Deadline extends Check {
  /** The setting with the timeout. */
  readonly input: SettingPath;
  /** The setting with the number of messages that share the timeout. */
  readonly size?: QuantityPath | undefined;
  /** The metrics or inputs with the timeout in effect, and with the longest time that it must cover. */
  readonly limit: string;
  readonly span: string;
  /** The timeout in effect as a multiple of the setting; 1 by default. */
  readonly factor?: number | undefined;
  /**
   * A recommended minimum for the timeout. A timeout that covers `span` but is below this minimum is only a warning.
   */
  readonly advised?: (profile: Profile) => number;
  /** The metrics that count the duplicates of an overrun: the mean, if there is one, and the worst case. */
  readonly counts: readonly [mean: string | undefined, worst: string];
  /**
   * A sentence that says what happens if the timeout expires. `{id}` in it stands for the value of a metric or input.
   */
  readonly consequence: (context: DesignContext) => string;
}

function defineDeadline(deadline: Omit<Deadline, 'needed' | 'available' | 'raisedBy'>): Deadline {
  const { span, limit, advised } = deadline;
  const needed = (context: DesignContext): number => {
    const read = readerOf(context);
    const time = Math.max(read(span), advised?.(context.profile) ?? 0);
    return isShorter(read(limit), time) ? time : Math.min(time, read(limit));
  };
  return { needed, reads: [span], available: limit, raisedBy: [], ...deadline };
}

/** Whether the time `span` exceeds a message's first lease, which is its visibility timeout or ack deadline. */
const outlasts = (context: DesignContext, span: string): boolean =>
  isShorter(readerOf(context)('lease.firstInterval'), readerOf(context)(span));

/** The name of a timeout with its value. */
function describeLimit(context: DesignContext, input: SettingPath, limit: string): string {
  return `${nameSetting(context.profile, input)} is ${printQuantity(readerOf(context)(limit), 's')}${markAssumed(context.profile, input)}`;
}

/** The setting that ends the lease of a message: the longest renewal, the backoff schedule or the timeout itself. */
function findLeaseInput(profile: Profile, withRenewal: boolean): SettingPath {
  const renewal = quantity(profile, 'consumer.leaseRenewal') ?? 0;
  if (withRenewal && isRenewed(profile) && renewal > (quantity(profile, 'source.lease') ?? 0))
    return 'consumer.leaseRenewal';
  return profile.inputs.has('source.backoff') ? 'source.backoff' : 'source.lease';
}

function describeHold(context: DesignContext): string {
  const read = readerOf(context);
  const isSlow = read('lease.held') !== read('lease.heldUsually');
  const work = read(isSlow ? 'consumer.slowTime' : 'consumer.workTime');
  const subject = isSlow ? 'a slow message' : 'a message';
  if (read('lease.held') < work) return `${subject} runs for {lease.held} before it is stopped`;
  return read('lease.held') > work
    ? `with batching, ${subject} is acknowledged after {lease.held}`
    : `${subject} takes {lease.held}`;
}

/**
 * A sentence to append to a consequence that depends on the RabbitMQ version. No input gives the version, so the
 * sentence names the versions that it applies to.
 */
function describeVersions(profile: Profile): string {
  if (hasPartialLimit(profile)) return ' Since RabbitMQ 4.3, the delivery limit does not end these redeliveries.';
  return hasTrait(profile, 'source', 'amqp-queues') && !isQuorumQueue(profile)
    ? ' A classic queue has this timeout only before RabbitMQ 4.3.'
    : '';
}

const declareLease = (stated: Profile): Deadline => {
  const input = findLeaseInput(stated, true);
  return defineDeadline({
    rule: stated.inputs.has('source.backoff') ? 'lease.curve-below-work' : 'lease.shorter-than-work',
    related: ['lease.never-settles', 'lease.applied-and-given-up', 'lease.copies-jump', 'lease.slow-blocks-buffer'],
    input,
    limit: 'lease.firstInterval',
    span: 'lease.held',
    counts: ['duplicates.leaseExpiry', 'duplicates.leaseExpiryWorst'],
    isAdvisory: (context) =>
      (lateCounts(context.profile) || waitsForKey(context.profile)) && !outlasts(context, 'lease.heldUsually'),
    threshold: {
      inputs: ['consumer.slowTime'],
      appears: 'The broker redelivers a slow message while it is still being processed.',
      clears: 'Slow messages finish before the broker redelivers them.',
    },
    problem: (context) => `${describeHold(context)}, but ${describeLimit(context, input, 'lease.firstInterval')}`,
    consequence: (context) => {
      const { profile, value } = context;
      const copies = value('lease.copies');
      if (copies === 1) return 'The delivery counts as failed, although the handler finishes.';
      if (waitsForKey(profile) && !outlasts(context, 'lease.heldUsually'))
        return `It is delivered again while it is being processed. With a dedup key in the transaction, that delivery only occupies a handler until the first one commits.${describeVersions(profile)}`;
      return `It is delivered again while it is being processed, and runs ${copies === undefined ? 'without end' : '{lease.copies} times'}.${describeVersions(profile)}`;
    },
  });
};

const declareBuffer = (profile: Profile): Deadline => {
  const input = findLeaseInput(profile, profile.inputs.get('consumer.renewsFrom')?.value !== 'handler');
  return defineDeadline({
    rule: 'lease.buffer-outlives-lease',
    related: ['lease.backlog-feeds-itself'],
    input,
    size:
      (quantity(profile, 'consumer.prefetch') ?? 0) === 0 && profile.inputs.has('consumer.batch')
        ? 'consumer.batch'
        : 'consumer.prefetch',
    limit: 'lease.inBuffer',
    span: 'lease.bufferTime',
    counts: [undefined, 'duplicates.fullBufferWorst'],
    isAdvisory: (context) => lateCounts(context.profile) && !((context.value('duplicates.bufferExpiry') ?? 0) > 0),
    problem: (context) =>
      `the last message of a full buffer is done after {lease.bufferTime}, but ${describeLimit(context, input, 'lease.inBuffer')}`,
    consequence: (context) =>
      `The timeout starts on delivery, so messages expire while they wait in the client${context.profile.inputs.has('source.deliveries') ? ', and can reach the delivery limit unprocessed' : ''}.${describeVersions(context.profile)}`,
  });
};

const stopRules: Readonly<Partial<Record<Stop['input'], RuleId>>> = {
  'consumer.pollInterval': 'consumer.poll-interval-below-work',
  'producer.transactionTimeout': 'transaction.open-beyond-timeout',
};

/**
 * The deadline for one run of the handler: the processing of one message, batch or poll. `stop` is the timeout that
 * ends the run.
 */
function declareRun(profile: Profile, stop: Stop): Deadline {
  const { input, onExpiry, spans, factor } = stop;
  const size = findSizeInput(profile, stop);
  const name = `${factor === undefined ? '' : `${factor} times `}${nameSetting(profile, input)}`;
  const isTransaction = input === 'producer.transactionTimeout';
  const isOpenTime = isTransaction && profile.inputs.has('producer.openTransaction');
  const countMessages = (context: DesignContext): number => readerOf(context)('run.size');
  const describeRun = (context: DesignContext): string => {
    if (isOpenTime) return 'a transaction';
    const count = countMessages(context);
    const isSlow = isShorter(count * (readerOf(context)('consumer.meanWorkTime') || 0), readerOf(context)('run.time'));
    if (count === 1) return isSlow ? 'a slow message' : 'a message';
    return `a ${size === 'consumer.batch' ? 'batch' : spans} of ${printQuantity(count, '1')} messages${size === undefined ? '' : markAssumed(context.profile, size)}${isSlow ? ' with a slow one' : ''}`;
  };
  return defineDeadline({
    rule: stopRules[input] ?? 'consumer.run-exceeds-limit',
    input,
    size: isOpenTime ? undefined : size,
    factor,
    limit: 'run.deadline',
    span: 'run.time',
    counts: ['duplicates.lateRun', 'duplicates.lateRunWorst'],
    threshold: {
      inputs: ['consumer.slowTime'],
      appears: `A slow message outlasts ${name}.`,
      clears: `Slow messages finish within ${name}.`,
    },
    problem: (context) => `${describeRun(context)} takes {run.time}, but ${describeLimit(context, input, input)}`,
    consequence: (context) => {
      if (isTransaction) return 'The broker aborts the transaction, and its messages are processed again.';
      if (input === 'consumer.heartbeat')
        return "If the handler blocks the connection's thread, RabbitMQ closes the connection after two to three times that, and delivers the message again.";
      if (onExpiry === 'rebalance')
        return 'The consumer is removed from its group and cannot commit, so the same messages are processed again.';
      if (context.value('run.retries') === 0) return 'The handler is stopped, and is not retried.';
      return countMessages(context) > 1
        ? 'The handler is stopped after {run.started}, and the whole batch returns.'
        : 'The handler is stopped, and the message is retried.';
    },
  });
}

/** AWS recommends a visibility timeout of this many function timeouts. */
export const leaseOverFunction = 6;

export const adviseLease = (profile: Profile, timeout: number): number =>
  Math.ceil(leaseOverFunction * timeout + (quantity(profile, 'consumer.batchWindow') ?? 0));

/** A handler that may run for longer than the lease, whatever its usual processing time is. */
function declareTimeLimit(profile: Profile, stop: Stop): Deadline {
  const input = findLeaseInput(profile, true);
  const isFunction = stop.input === 'consumer.functionTimeout';
  const isFixed = !isRenewed(profile) && !profile.inputs.has('source.backoff');
  const advised = (each: Profile): number =>
    Math.min(
      leaseOverFunction * (quantity(each, stop.input) ?? 0),
      findNativeSetting(each, input)?.maximum ?? Infinity,
    );
  const isLate = (context: DesignContext): boolean => outlasts(context, 'lease.heldAtMost');
  const hold = `the handler may run for {${stop.input}} (${nameSetting(profile, stop.input)})${(quantity(profile, 'consumer.batchWindow') ?? 0) > 0 ? ' after a batching window of {consumer.batchWindow}' : ''}`;
  return defineDeadline({
    rule: isFunction ? 'lease.below-function' : 'lease.below-time-limit',
    input,
    limit: 'lease.firstInterval',
    span: 'lease.heldAtMost',
    // The factor is the advice of AWS for a queue that triggers Lambda.
    ...(isFunction &&
      isFixed &&
      (profile.systems?.source === undefined || hasTrait(profile, 'source', 'lambda-queue')) && { advised }),
    isAdvisory: (context) => !isLate(context),
    counts: ['duplicates.leaseExpiry', 'duplicates.leaseExpiryWorst'],
    problem: (context) => {
      const limit = describeLimit(context, input, 'lease.firstInterval');
      return isLate(context)
        ? `${hold}, but ${limit}`
        : `${hold}, and ${limit}, less than ${leaseOverFunction} times that`;
    },
    consequence: (context) =>
      isLate(context)
        ? 'A message that takes longer is delivered again while it is being processed.'
        : 'A throttled invocation can then cause a redelivery.',
  });
}

const shutdown = defineDeadline({
  rule: 'consumer.shutdown-below-work',
  input: 'consumer.shutdownTimeout',
  limit: 'consumer.shutdownTimeout',
  span: 'crash.longestCall',
  counts: ['duplicates.consumerCrash', 'duplicates.consumerCrashWorst'],
  isAdvisory: true,
  problem: (context) =>
    `the handler runs for up to ${printQuantity(readerOf(context)('crash.longestCall'), 's')}, but ${describeLimit(context, 'consumer.shutdownTimeout', 'consumer.shutdownTimeout')}`,
  consequence: () => 'A deployment kills the handlers that are still running, and their messages run again.',
});

const claim = defineDeadline({
  rule: 'claim.shorter-than-work',
  input: 'inbox.claim.expiry',
  limit: 'claim.expiry',
  span: 'inbox.claim.held',
  counts: ['claim.takenOverPerDay', 'claim.takenOverPerDay'],
  problem: (context) =>
    `a claim is needed for ${printQuantity(readerOf(context)('inbox.claim.held'), 's')}, but expires after {claim.expiry}`,
  consequence: () => 'Up to {claim.atOnce} workers take it over in turn, and each applies the message.',
});

const relay = defineDeadline({
  rule: 'outbox.claim-shorter-than-batch',
  input: 'outbox.claimLease',
  size: 'outbox.batch',
  limit: 'outbox.claimEnds',
  span: 'outbox.batchTime',
  counts: [undefined, 'outbox.copiedPerDay'],
  problem: () => 'a relay needs {outbox.batchTime} for a batch, but its claim lasts {outbox.claimLease}',
  consequence: () => 'Other relays publish the same events.',
});

/** Every deadline that the inputs of a profile allow to be compared, in the order in which to correct them. */
export function listDeadlines(profile: Profile): readonly Deadline[] {
  const { inputs } = profile;
  const run = findTightestRun(profile);
  const isQueue = inputs.get('source.kind')?.value === 'queue';
  const holdsMessages = isQueue && !acknowledgesFirst(profile);
  const timeLimit = holdsMessages ? findTimeLimit(profile) : undefined;
  return [
    ...(run ? [declareRun(profile, run.stop)] : []),
    ...(isQueue ? [declareLease(profile), declareBuffer(profile)] : []),
    ...(timeLimit ? [declareTimeLimit(profile, timeLimit)] : []),
    ...(holdsMessages ? [shutdown] : []),
    ...(inputs.has('inbox.claim.expiry') ? [claim] : []),
    ...(inputs.has('outbox.claimLease') && (quantity(profile, 'outbox.relays') ?? Infinity) > 1 ? [relay] : []),
  ];
}

export const listOverruns = (context: DesignContext): readonly Deadline[] =>
  listDeadlines(context.profile).filter((deadline) => isExceeded(context, deadline));
