// Decides from its name whether a key or a resource is left out when the route of a service is compared with a baseline.
import { matchAny, splitWords } from '../systems/delivery-keys.ts';

/** The one list of what cannot lose or repeat a message. Each entry matches the words of a key or a type. */
const harmless = matchAny(
  // Documentation, bookkeeping and rotated credentials.
  'tags|^labels$|annotations|passwords?$|description|display name|comments?|sid|depends on|^metadata$|api version',
  // Observability, and browsers.
  'logging|loggers?|log (?:level|format|group|config|retention in days)|quarkus log|^management|metrics|tracing|otel|telemetry',
  'alarms?|alerts?|dashboard|service monitor|prometheus|sentry|cors',
  // The version and size of the program, whose code is not read.
  'image|^runtime|architectures?|code uri|^code$|^filename|source code hash|s3 (?:key|object version)',
  'memory|cpu|resources (?:limits|requests)|ephemeral storage|readiness probe|horizontal pod autoscaler',
);

/** The id for what can concern any broker, such as the settings of a framework. */
export const anyBroker = 'any';

const brokers: Readonly<Record<string, RegExp>> = {
  kafka: matchAny('kafka|msk|strimzi|confluent'),
  rabbitmq: matchAny('rabbit(?: ?mq)?|amqp'),
  sqs: matchAny('sqs|sns'),
  kinesis: matchAny('kinesis'),
  pubsub: matchAny('pub ?sub'),
  serviceBus: matchAny('service ?bus'),
  nats: matchAny('nats|jet ?stream'),
  pulsar: matchAny('pulsar'),
  [anyBroker]: matchAny('messaging|celery|network policy'),
};

/** The brokers that a key or a type names. */
export function listNamedBrokers(text: string): readonly string[] {
  const words = splitWords(text);
  return Object.keys(brokers).filter((id) => brokers[id]?.test(words));
}

const delivery = matchAny(
  'consum(?:e|ers?)|listeners?|workers?|queues?|topics?|subscri\\w+|messag\\w+|streams?|events?|channels?|brokers?',
  'retry|retries|redeliver\\w*|redrive|dead ?letters?|dl[qt]|n?ack\\w*|offsets?|visibility|shutdown|keda|dapr|celery',
  'dedup\\w*|idempoten\\w+|inbox|outbox',
);

/** Whether a key in an application's configuration belongs to its messaging, and not to another part of it. */
export const concernsMessages = (key: string): boolean =>
  delivery.test(splitWords(key)) || listNamedBrokers(key).length > 0;

/** A logger or a metric is often named after the client that it observes. */
const observers = matchAny('logging|log level|quarkus log|^management|alarms?|alerts?');

/**
 * Whether an edit to a key or a resource needs no review. A later word about messages outweighs a harmless one, because
 * a channel can be named `metrics`, and a label can select the cluster of a topic.
 */
export const isHarmless = (path: readonly string[]): boolean =>
  path.some((key, index) => {
    const words = splitWords(key);
    const match = harmless.exec(words);
    if (match === null) return false;
    return (
      observers.test(match[0]) || !concernsMessages([words.slice(match.index), ...path.slice(index + 1)].join(' '))
    );
  });
