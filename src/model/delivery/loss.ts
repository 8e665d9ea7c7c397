import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { choice, type DerivedInput, flag, isGuessed, type Profile, quantity } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import { acknowledgesFirst, listUnrenewedTimeouts, intervalPaths, readList } from './deliveries.ts';

/** Whether the profile gives dead letters a retention or a time within which they are redriven. */
export const keepsDeadLetters = (profile: Profile): boolean =>
  (quantity(profile, 'horizons.deadLetter') ?? quantity(profile, 'source.deadLetterRetention') ?? 0) > 0;

/**
 * Whether the source pushes messages and drops them after its last retry, as a webhook sender does. A source with a
 * retention does not count: it is a broker, which keeps a message that it cannot push.
 */
const pushesAndDrops = (profile: Profile): boolean =>
  flag(profile, 'source.pushes') === true &&
  quantity(profile, 'source.retention') === undefined &&
  !keepsDeadLetters(profile);

export const lacksDeadLetters = (profile: Profile): boolean =>
  quantity(profile, 'horizons.deadLetter') === 0 ||
  !(
    flag(profile, 'source.deadLetters') ??
    (keepsDeadLetters(profile) || !hasTrait(profile, 'source', 'no-dead-letter-queue'))
  );

/** The least seconds from a delivery that a crash interrupts to the next one. 0 if they are unknown. */
export function findFirstRetry(profile: Profile): number {
  // A broker that sees the connection close does not wait for its timeout.
  const waits = !hasTrait(profile, 'source', 'holds-until-disconnect') && !isGuessed(profile, 'source.lease');
  const [timeout = 0] = waits ? listUnrenewedTimeouts(profile) : [];
  const [delay = quantity(profile, 'source.backoffLeast') ?? 0] = readList(profile, 'source.retryDelays');
  return timeout + delay;
}

/** Whether a dead-letter exchange receives a message that expires. */
export const deadLettersExpired = (profile: Profile): boolean =>
  hasTrait(profile, 'source', 'amqp-queues') && flag(profile, 'source.deadLetters') === true;

/** Whether the broker deletes a message before it can deliver it again. */
export function expiresBeforeRetry(profile: Profile): boolean {
  const retry = choice(profile, 'source.kind') === 'queue' && !acknowledgesFirst(profile) ? findFirstRetry(profile) : 0;
  return retry > 0 && retry >= (quantity(profile, 'source.retention') ?? Infinity) && !deadLettersExpired(profile);
}

/** Whether a message is gone after one failed delivery. */
export const deliversOnce = (profile: Profile): boolean =>
  expiresBeforeRetry(profile) ||
  (quantity(profile, 'source.deliveries') === 1 && (pushesAndDrops(profile) || lacksDeadLetters(profile)));

const dropPaths = [
  'source.kind',
  'source.pushes',
  'source.retention',
  'source.deadLetterRetention',
  'horizons.deadLetter',
] as const;

export const lossInputs = {
  'sender.drops': {
    label: 'the sender drops a message after its retries',
    unit: '1',
    note: '1 if the source pushes messages, and has neither a retention nor dead letters. Otherwise absent.',
    from: dropPaths,
    value: (profile) => (pushesAndDrops(profile) ? 1 : Number.NaN),
  },
  'sender.deliversOnce': {
    label: 'a failed delivery is not retried',
    unit: '1',
    note: '1 with a single delivery and no dead letters, or if a message expires before its first retry. Otherwise absent.',
    from: [
      ...new Set([
        ...dropPaths,
        ...intervalPaths,
        'source.deliveries',
        'source.deadLetters',
        'source.system',
        'source.backoffLeast',
        'practices.progress',
      ] as const),
    ],
    value: (profile) => (deliversOnce(profile) ? 1 : Number.NaN),
  },
  'loss.countsErrors': {
    label: 'an error loses an acknowledged message',
    unit: '1',
    note: '1 unless the client enqueues a failed job again, as Sidekiq does. Otherwise absent.',
    from: ['source.system'],
    value: (profile) => (hasTrait(profile, 'source', 'requeues-failures') ? Number.NaN : 1),
  },
} as const satisfies Record<string, DerivedInput>;

/** Messages whose failure outlasts the retries of their sender. No dedup design prevents this. */
export const lossFigures = cite(sections.loss, {
  'sender.scheduleTime': step(
    'length of the retry schedule',
    's',
    'either(longest(horizons.redelivery, when(redelivery.follows, lease.waits)), horizon.producerRetry)',
  ),
  'sender.retryTime': {
    label: 'time until the sender gives up',
    unit: 's',
    expression: 'when(sender.drops, source.deliveries < 2 ? noTime : sender.scheduleTime)',
    note: 'From the first delivery to the last. A sender that pushes uses up its retries while the consumer is down.',
  },
  'loss.outage': {
    label: 'messages lost in an outage',
    unit: 'msg',
    expression: 'positive(horizons.outage - sender.retryTime) * workload.throughput',
    note: 'Messages whose last retry comes before the consumer returns.',
  },
  'loss.stopped': step(
    'messages whose handler fails or is stopped',
    'msg/day',
    'traffic.perDay * total(consumer.errorRate, when(run.isInterrupted, run.lateShare))',
  ),
  'loss.notRetried': {
    label: 'messages lost without a retry',
    unit: 'msg/day',
    expression:
      'when(sender.deliversOnce, atMost(total(consumer.crashRate * crash.inProgress, loss.stopped), traffic.perDay))',
    note: 'An upper bound: the messages in progress at a crash, and those whose handler fails or is stopped.',
  },
});
