import type { Plan } from '../model/index.ts';
import { choice, readOptionalChoice, flag, hasTrait, isFunction, type Profile, quantity } from '../model/inputs.ts';
import { printQuantity } from '../units/index.ts';

/** How a consumer answers one kind of source. */
interface Replies {
  /** What it means to acknowledge a message, where the client has no such call. */
  readonly meaning?: string;
  /** How to get a message again later, without losing it or using up its deliveries. */
  readonly wait: (time: string, seconds: number, profile: Profile) => string;
}

const replies = {
  log: {
    wait: (time) => `Pause the partition for ${time} and seek back. Keep polling, and commit no later offset.`,
  },
  function: {
    wait: (time) => `Report the record as failed, with retries that last longer than ${time}.`,
  },
  queue: {
    wait: (time) =>
      `Set the message's visibility timeout or redelivery delay to ${time}. This uses one of its deliveries.`,
  },
  'service-bus': {
    wait: (time) => `Service Bus redelivers an abandoned message at once, so keep it locked for ${time} and try again.`,
  },
  rabbitmq: {
    wait: (time) =>
      `RabbitMQ requeues at once, so keep the delivery for ${time} (within consumer_timeout) or use a retry queue.`,
  },
  http: {
    meaning:
      'To acknowledge a message, or one that you stored as a dead letter, return HTTP 200. Otherwise return 503.',
    wait: () => 'To a webhook or push request, return HTTP 503. The sender decides when to retry.',
  },
  api: {
    meaning:
      'To acknowledge a request, send its response. Store that response and a hash of the request with the key, before the commit, and read them to answer a duplicate. To dead-letter a request, return HTTP 400.',
    wait: () => 'Return HTTP 409. The caller decides when to retry.',
  },
  eventbridge: {
    meaning: 'EventBridge has no acknowledgement. To get a message again, end the target with an error.',
    wait: () => 'End the target with an error. Its retry policy decides when the message returns.',
  },
  invocation: {
    meaning: 'An asynchronous invocation has no acknowledgement. To get an event again, throw an error.',
    wait: () => 'Throw an error. Lambda retries after 1 and 2 minutes, and then uses the on-failure destination.',
  },
  celery: {
    meaning: 'Celery acknowledges a task that returns or fails. To avoid that, raise self.retry().',
    // A task that waits for its countdown is unacknowledged, so the broker delivers it again after its timeout.
    wait: (_time, seconds, profile) =>
      `Raise self.retry(countdown=${Math.min(seconds, Math.ceil((quantity(profile, 'source.lease') ?? Infinity) / 2))}), in a task with max_retries=None.`,
  },
  job: {
    meaning: 'A job that returns is acknowledged. To avoid that, throw an error.',
    wait: (time) => `Throw an error, in a job whose retries last longer than ${time}.`,
  },
  mqtt: {
    wait: (time) => `MQTT redelivers only after a reconnect, so keep the message for ${time} and try again.`,
  },
} as const satisfies Record<string, Replies>;

/** A queue that the profile does not name could be any of several kinds. The most likely one comes first. */
function listReplies({ profile }: Plan): readonly Replies[] {
  const system = profile.systems?.source?.id;
  if (choice(profile, 'source.kind') === 'log') return [isFunction(profile) ? replies.function : replies.log];
  if (system?.startsWith('eventbridge') === true) return [replies.eventbridge];
  if (system?.endsWith('-lambda') === true) return [replies.invocation];
  if (hasTrait(profile, 'source', 'answers-callers')) return [replies.api];
  if (flag(profile, 'source.pushes') === true) return [replies.http];
  if (readOptionalChoice(profile, 'consumer.framework') === 'celery') return [replies.celery];
  if (system === undefined) return [replies.queue, replies.rabbitmq, replies.http];
  if (system === 'bullmq' || system === 'sidekiq') return [replies.job];
  return [system === 'rabbitmq' || system === 'mqtt' || system === 'service-bus' ? replies[system] : replies.queue];
}

export const describeAcknowledgement = (plan: Plan): readonly string[] =>
  listReplies(plan)
    .slice(0, 1)
    .flatMap(({ meaning }) => meaning ?? []);

/** How to wait for a claim that another worker holds. */
export const describeWait = (plan: Plan, seconds: number): readonly string[] =>
  listReplies(plan).map(({ wait }) => wait(printQuantity(seconds, 's'), seconds, plan.profile));
