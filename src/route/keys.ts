// Decides from its name whether a key or a resource is left out when the route of a service is compared with a baseline.
import { matchAny, splitWords } from '../systems/delivery-keys.ts';

/** The one list of what cannot lose or repeat a message. Each entry matches the words of a key or a type. */
const harmless = matchAny(
  // Documentation, bookkeeping and rotated credentials.
  '(?:\\w+ )?tags|^labels$|annotations|passwords?$|description|display name|comments?|sid|depends on|^metadata$|api version',
  // Observability, and browsers.
  'logging|loggers?|log (?:level|format|group|config|retention in days)|quarkus log|^management$|metrics|tracing|otel|telemetry',
  'alarms?|alerts?|dashboard|service monitor|prometheus|sentry|cors',
  // The version and size of the program, whose code is not read.
  'image(?: uri| tag| pull policy)?$|^runtime|architectures?|code uri|^code$|^filename|source code hash|s3 (?:key|object version)',
  'memory(?: size)?$|cpu|resources (?:limits|requests)|ephemeral storage|readiness probe|horizontal pod autoscaler',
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
  'dedup\\w*|idempoten\\w+|inbox|outbox|transactions?',
);

/** Whether a key in an application's configuration belongs to its messaging, and not to another part of it. */
export const concernsMessages = (key: string): boolean =>
  delivery.test(splitWords(key)) || listNamedBrokers(key).length > 0;

/** The blocks that a queue or its consumer can have. Any other word below one is likely a name, as that of a channel. */
const attachments = /tags|labels|annotations|probe/;

/** A logger is often named after the client that it observes. */
const observers = /logg|quarkus log|management/;

/** Whether a whole key names a harmless block, as `logging` does but `image-resizer` does not. */
function isHarmlessBlock(key: string, above: readonly string[], below: readonly string[]): boolean {
  const words = splitWords(key).replace(/ config(?:uration)?$/, '');
  if (harmless.exec(words)?.[0] !== words) return false;
  if (!attachments.test(words) && concernsMessages(above.join(' '))) return false;
  // A label can select the cluster of a topic.
  return observers.test(words) || !concernsMessages(below.join(' '));
}

/** Whether an edit to a key, or to a resource of a type, needs no review. */
export function isHarmless(path: readonly string[]): boolean {
  const keys = path.flatMap((key) => key.split('.'));
  // Quarkus applies such a key only in development and in tests.
  if (/^%(?:dev|test)$/.test(keys[0] ?? '')) return true;
  const last = splitWords(keys.at(-1) ?? '');
  const match = harmless.exec(last);
  if (match !== null && (last.startsWith('logging ') || !concernsMessages(last.slice(match.index)))) return true;
  // A block can have two keys, as `quarkus.log` has.
  return keys.some((_key, start) =>
    [start + 1, start + 2].some(
      (end) =>
        end <= keys.length && isHarmlessBlock(keys.slice(start, end).join(' '), keys.slice(0, start), keys.slice(end)),
    ),
  );
}
