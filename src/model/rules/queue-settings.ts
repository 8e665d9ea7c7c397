import { isReadByLambda } from '../delivery/commits.ts';
import { deadLettersExpired, expiresBeforeRetry, findFirstRetry, keepsDeadLetters } from '../delivery/loss.ts';
import { assumesReplay } from '../delivery/unknown-delays.ts';
import { usesWindow } from '../designs/design.ts';
import { constants } from '../formula/constants.ts';
import type { InputPath } from '../inputs/index.ts';
import { readOptionalChoice, flag, isOmitted, isStated, type Profile, quantity, subjectOf } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import type { SettingsRule } from './rule.ts';

const shortestExactlyOnce = 60;
const shortestConsumerTimeout = 300;
const longestSqsRetention = 1_209_600;

const readOutage = (profile: Profile): number => quantity(profile, 'horizons.outage') ?? constants.oneDay.value;

/** The limit of the dead-letter queue that all messages of the longest outage would exceed, or may if that is unknown. */
function findDeadLetterLimit(profile: Profile): InputPath | undefined {
  const messages = (quantity(profile, 'workload.throughput') ?? Infinity) * readOutage(profile);
  const bytes = messages * (quantity(profile, 'source.messageSize') ?? Infinity);
  if ((quantity(profile, 'source.deadLetterCount') ?? Infinity) < messages) return 'source.deadLetterCount';
  return (quantity(profile, 'source.deadLetterBytes') ?? Infinity) < bytes ? 'source.deadLetterBytes' : undefined;
}

export const queueSettingsRules: readonly SettingsRule[] = [
  {
    id: 'broker.dead-letters-expire-on-arrival',
    level: 'warning',
    when: "A standard dead-letter queue's retention is no longer than that of its source queue.",
    why: 'Messages keep their original enqueue time, so they can expire before anyone inspects them.',
    risk: 'dead-letters-lost',
    check: ({ profile }) => {
      const kept = quantity(profile, 'source.deadLetterRetention');
      const source = quantity(profile, 'source.retention');
      if (!hasTrait(profile, 'source', 'dead-letters-keep-age')) return undefined;
      if (kept === undefined || source === undefined || kept > source) return undefined;
      return {
        message: `${subjectOf(profile, 'source.deadLetterRetention')} retains dead letters for {source.deadLetterRetention} from their original enqueue time. A message can spend {source.retention} in the source queue, so it may expire on arrival.`,
        inputs: ['source.deadLetterRetention', 'source.retention'],
        advice:
          source < longestSqsRetention
            ? 'Give the dead-letter queue a longer retention than the source queue, but no longer than the dedup window or 14 days.'
            : 'Shorten the retention of the source queue to less than {source.deadLetterRetention}. A dead-letter queue cannot retain messages for more than 14 days.',
      };
    },
  },
  {
    id: 'broker.expires-before-dead-letter',
    level: 'warning',
    when: 'The deliveries of a failing message take longer than its retention, although it has a dead-letter queue.',
    why: 'The message expires before it reaches the delivery limit, so it is deleted instead of dead-lettered.',
    risk: 'no-delivery-limit',
    applies: ({ profile }) =>
      isStated(profile, 'source.deliveries') &&
      keepsDeadLetters(profile) &&
      !deadLettersExpired(profile) &&
      !expiresBeforeRetry(profile) &&
      (quantity(profile, 'source.deliveries') ?? 0) * findFirstRetry(profile) >
        (quantity(profile, 'source.retention') ?? Infinity),
    message:
      '{subject source.deliveries} allows {source.deliveries} deliveries, which outlast the retention of {source.retention}. A message that keeps failing expires instead of reaching the dead-letter queue.',
    inputs: ['source.deliveries', 'source.retention'],
    advice: 'Allow fewer deliveries, or lengthen the retention.',
  },
  {
    id: 'broker.exactly-once-short-deadline',
    level: 'warning',
    when: 'Exactly-once delivery is enabled with an ack deadline below one minute.',
    why: 'The broker rejects a late acknowledgement and redelivers the processed message.',
    risk: 'early-redelivery',
    applies: ({ profile }) => {
      const lease = quantity(profile, 'source.lease');
      return hasTrait(profile, 'source', 'exactly-once-pull') && lease !== undefined && lease < shortestExactlyOnce;
    },
    message:
      '{subject source.lease} is {source.lease} with exactly-once delivery ({name source.lateAcknowledgement}). A late acknowledgement is rejected, and the message is redelivered.',
    inputs: ['source.lease', 'source.lateAcknowledgement'],
    advice: 'Set the ack deadline to at least 60 s, the default for exactly-once subscriptions.',
  },
  {
    id: 'broker.exactly-once-pushed',
    level: 'failure',
    when: 'Exactly-once delivery is enabled on a push or export subscription.',
    why: 'Only pull subscriptions support exactly-once delivery.',
    applies: ({ profile }) =>
      hasTrait(profile, 'source', 'exactly-once-pull') && flag(profile, 'source.pushes') === true,
    message:
      '{subject source.pushes} configures a push or export subscription, but exactly-once delivery requires pull.',
    inputs: ['source.pushes', 'source.lateAcknowledgement'],
    advice: 'Use a pull subscription, or deduplicate at the destination.',
  },
  {
    id: 'broker.keeps-acknowledged',
    level: 'info',
    when: 'The subscription retains acknowledged messages. It is a warning if they outlast a stated window, unless the profile limits replays.',
    why: 'Seeking to an earlier time redelivers them.',
    risk: 'replayed-seek',
    check: ({ profile, value, choice }) =>
      flag(profile, 'source.retainsAcknowledged') === true
        ? {
            ...(isStated(profile, 'inbox.window') &&
              assumesReplay(profile) &&
              (value?.('window.effective') ?? Infinity) < (quantity(profile, 'source.retention') ?? 0) &&
              choice &&
              usesWindow(choice().selected) && { level: 'warning' }),
            message: `${subjectOf(profile, 'source.retainsAcknowledged')} retains acknowledged messages${profile.inputs.has('source.retention') ? ' for {source.retention}' : ''}, so a seek can redeliver them.`,
            inputs: ['source.retainsAcknowledged'],
            advice:
              'Make the dedup window as long as the retention, limit seeks to the window (horizons.replay), or stop retaining acknowledged messages.',
          }
        : undefined,
  },
  {
    id: 'broker.backoff-bounds',
    level: 'failure',
    when: 'The minimum backoff exceeds the maximum backoff.',
    why: 'The service rejects the retry policy.',
    applies: ({ profile }) => {
      const least = quantity(profile, 'source.backoffLeast');
      const most = quantity(profile, 'source.backoffMost');
      return least !== undefined && most !== undefined && least > most;
    },
    message:
      '{subject source.backoffLeast} is {source.backoffLeast}, above {source.backoffMost} ({name source.backoffMost}).',
    inputs: ['source.backoffLeast', 'source.backoffMost'],
    advice: 'Set the minimum backoff at or below the maximum.',
  },
  {
    id: 'broker.redelivers-forever',
    level: 'warning',
    when: 'There is no delivery limit for failing messages.',
    why: 'A poison message repeats its side effects on every delivery and uses up consumer capacity.',
    check: ({ profile }) =>
      flag(profile, 'source.redeliversForever') === true
        ? {
            message: `${subjectOf(profile, 'source.redeliversForever')} sets no delivery limit. A failing message is redelivered until its retention ends.`,
            inputs: ['source.redeliversForever'],
            advice:
              'Set a delivery limit and a dead-letter destination. The dedup window must cover a redrive from there.',
          }
        : undefined,
  },
  {
    id: 'broker.publish-unconfirmed',
    level: 'warning',
    when: 'The broker does not acknowledge publishes.',
    why: 'The producer cannot tell which messages were stored, so it either loses or duplicates them.',
    risk: 'broker-failure',
    applies: ({ profile }) => flag(profile, 'source.confirmsPublish') === false,
    message:
      '{subject source.confirmsPublish} disables publish acknowledgements, so the producer cannot tell which messages to retry.',
    inputs: ['source.confirmsPublish'],
    advice: 'Enable publish acknowledgements, and send an id with each message.',
  },
  {
    id: 'broker.dead-letters-dropped',
    level: 'warning',
    when: 'A delivery limit is set without a dead-letter destination, or the dead-letter exchange leads to no queue.',
    why: 'Messages that keep failing are dropped.',
    risk: 'no-dead-letters',
    check: ({ profile }) => {
      if (flag(profile, 'source.deadLetters') !== false) return undefined;
      const subject = subjectOf(profile, 'source.deadLetters');
      return isReadByLambda(profile)
        ? {
            message: `${subject} is ${isOmitted(profile.inputs.get('source.deadLetters')) ? 'not set' : 'false'}, so Lambda discards a batch after its last retry. A short outage of your database loses those records.`,
            inputs: ['source.deadLetters'],
            fix: { 'source.deadLetters': true },
            advice:
              'Configure an on-failure destination in S3. One in SQS or SNS receives only the position of the records, which expire from the stream.',
          }
        : {
            message: `${subject} drops messages that keep failing, because they reach no dead-letter queue.`,
            inputs: ['source.deadLetters'],
            advice:
              'Configure a dead-letter destination. On RabbitMQ, that is a dead-letter exchange with a queue bound to it for the routing key of the dead letters. A route back to the same queue does not count: RabbitMQ drops a message that returns after its delivery limit.',
          };
    },
  },
  {
    id: 'broker.dead-letters-at-most-once',
    level: 'warning',
    when: 'At-least-once dead-lettering is configured without overflow=reject-publish.',
    why: 'The broker silently falls back to at-most-once dead-lettering.',
    risk: 'dead-letters-lost',
    applies: ({ profile }) =>
      readOptionalChoice(profile, 'source.deadLetterStrategy') === 'at-least-once' &&
      readOptionalChoice(profile, 'source.overflow') !== 'reject-publish',
    message:
      '{subject source.deadLetterStrategy} is at-least-once, which requires overflow=reject-publish. Without it, dead letters can be lost.',
    inputs: ['source.deadLetterStrategy', 'source.overflow'],
    advice: 'Set overflow to reject-publish.',
  },
  {
    id: 'broker.drops-oldest',
    level: 'warning',
    when: 'A full queue drops its oldest messages and has no dead-letter destination.',
    why: 'The oldest messages are silently lost.',
    risk: 'full-queue',
    applies: ({ profile }) => {
      const isLimited = profile.inputs.has('source.retentionCount') || profile.inputs.has('source.retentionBytes');
      return (
        readOptionalChoice(profile, 'source.overflow') === 'drop-head' &&
        isLimited &&
        flag(profile, 'source.deadLetters') !== true
      );
    },
    message: '{subject source.overflow} drops the oldest message when the queue is full.',
    inputs: ['source.overflow'],
    advice: 'Set overflow to reject-publish, or configure a dead-letter exchange.',
  },
  {
    id: 'broker.dead-letters-overflow',
    level: 'warning',
    when: 'The dead-letter queue loses messages when it is full, and may not hold all messages of the longest outage. That is one day unless the profile states it.',
    why: 'Dead letters pile up during an incident, which is when they are needed.',
    risk: 'dead-letters-lost',
    check: ({ profile }) => {
      const path = findDeadLetterLimit(profile);
      return (
        path && {
          message: `${subjectOf(profile, path)} limits the dead-letter queue to {${path}}, above which dead letters are lost.`,
          inputs: [path],
          advice:
            'Remove the limit, or raise it to hold the messages of the longest outage. Otherwise set overflow to reject-publish on both queues, and dead-letter at least once.',
        }
      );
    },
  },
  {
    id: 'broker.queue-deleted',
    level: 'warning',
    when: 'The queue or its dead-letter queue is not durable, is deleted with its last consumer, or expires within the longest outage. That is one day unless the profile states it.',
    why: 'The broker deletes such a queue with its messages, and does not dead-letter them.',
    risk: 'queue-deleted',
    check: ({ profile }) => {
      if (flag(profile, 'source.durable') === false)
        return {
          message: `${subjectOf(profile, 'source.durable')} lets the broker delete the queue with its messages.`,
          inputs: ['source.durable'],
          advice: 'Declare it durable and without auto-delete. A dead-letter queue must not expire either.',
        };
      if ((quantity(profile, 'source.idleExpiry') ?? Infinity) >= readOutage(profile)) return undefined;
      return {
        message: `${subjectOf(profile, 'source.idleExpiry')} deletes the queue with its messages if the consumers are down for {source.idleExpiry}.`,
        inputs: ['source.idleExpiry'],
        advice: 'Remove the expiry, or make it longer than any outage (horizons.outage).',
      };
    },
  },
  {
    id: 'broker.consumer-timeout',
    level: 'warning',
    when: 'The consumer timeout is below five minutes.',
    why: "The broker checks it only once a minute, and requeues all of the consumer's unacknowledged messages when it expires.",
    risk: 'dropped-consumer',
    applies: ({ profile }) => (quantity(profile, 'source.consumerTimeout') ?? Infinity) < shortestConsumerTimeout,
    message:
      "{subject source.consumerTimeout} is {source.consumerTimeout}. When it expires, the broker requeues all of the consumer's unacknowledged messages.",
    inputs: ['source.consumerTimeout'],
    advice: 'Set the timeout above the longest processing time, and to at least five minutes.',
  },
];
