// Guesses from the words in its name whether a configuration key that the planner does not know can affect delivery.
import type { UnreadConsequence } from '../model/index.ts';
import { isBareNumber, parseQuantity, SECONDS } from '../units/index.ts';
import type { SettingInput, SettingsKind } from './setting.ts';

/** `maxRetryCount`, `MAX_RETRY_COUNT` and `max.retry-count` are all `max retry count`. */
export const splitWords = (key: string): string =>
  key
    .replaceAll(/([a-z\d])(?=[A-Z])|([A-Z])(?=[A-Z][a-z])/g, '$1$2 ')
    .toLowerCase()
    .replaceAll(/[^a-z\d]+/g, ' ')
    .trim();

export const matchAny = (...phrases: readonly string[]): RegExp => new RegExp(`\\b(?:${phrases.join('|')})\\b`);

const retries = matchAny(
  'retry|retries|attempts|back ?off|delay(?:s|ed)?|redeliver\\w*|requeue|redrive',
  'deliver\\w* (?:count|limit)|receive count',
);
const retention = matchAny(
  'retention|retain\\w*|ttl|time to live|expir\\w+|(?:max|maximum)(?: \\w+)? age|cleanup policy|archive policy',
);
const timeouts = matchAny(
  'timeouts?|deadline|time limit|visibility|lock (?:duration|renew\\w*)|ack extension|poll interval',
);
const acknowledgement = matchAny('n?acks?|acknowledg\\w+|auto ?commit|(?:commit|failure) strategy|receive mode');

/** Keys that delete an idle queue. They limit how long the consumers can be down without losing messages. */
const idleExpiry = matchAny('^(?:x )?expires$|expiration policy|delete on idle|inactive threshold');
const deadLetters = matchAny('dlq|dlt|dead letter');

const harmless = matchAny(
  // Connections and single requests.
  '(?:re)?connect(?:ion)?s?|socket|handshake|request timeout|api timeout|network|metadata|heartbeat|session|client retry options|try timeout',
  '(?:poll|receive|read|write|close|shutdown|dial|idle|flush|rebalance|admin|send|query|availability) timeout|fetch|startup',
  'batch (?:timeout|delay)',
  // The pause between two requests of a Kafka client. It falls within timeouts that the planner already reads.
  '(?<!topic )retry backoff(?: max)? ms',
  // Deployment, security and monitoring.
  '^timeouts (?:create|read|update|delete)|^(?:lifecycle|tags|labels|annotations|template|provisioner|for each|depends on)',
  'probe|health\\w*|liveness|readiness|metrics?|alarms?|logs|logging|log group|ssl|tls|sasl|o?auth\\w*|tokens?|jwt|kms',
  // Other parts of an application that share a file with its client.
  'https?|grpc|rest|web|db|database|datasource|jdbc|hikari|cache|smtp|mail|zookeeper|zk|registry',
  // Names, not durations or counts.
  '(?:name|topic|queue|exchange|routing key|prefix|suffix|url|arn|class|id)$',
);

/** The broker-wide keys that affect a consumer. Others are ignored: brokers have hundreds of internal timeouts. */
const ofServers = matchAny('log cleanup policy|default retention time|subscription expiration time|message ttl');

/** Whether a duration is a year or more. The unit of a bare number depends on the product, so it may be short. */
function outlastsAnyOutage(value = ''): boolean {
  const duration = parseQuantity(value, 's');
  return !isBareNumber(value) && duration.ok && duration.value >= 365 * SECONDS.day;
}

/** The input that an unknown key may affect, and that the user can state instead. Undefined if the key is harmless. */
export function findAffectedInput(
  kind: SettingsKind,
  key: string,
  value: string | undefined,
): SettingInput | undefined {
  const words = splitWords(key);
  // The retries and the maximum event age of a function apply to asynchronous calls, not to a queue or stream.
  if (['store', 'function', 'worker'].includes(kind.part) || (kind.part === 'broker' && !ofServers.test(words)))
    return undefined;
  if (harmless.test(words) || kind.harmlessKeys?.test(`${words}=${value?.toLowerCase() ?? '?'}`) === true)
    return undefined;
  if (/\backs$/.test(words) && /^(?:all|-1)$/i.test(value ?? '')) return undefined;
  // `P10675199D...` is the largest .NET TimeSpan, with which Azure means "never".
  const isOff = /^(?:0[a-z]{0,2}|false|none|never|disabled|P10675199D.*)$/i.test(value ?? '');
  if (kind.part === 'producer' || kind.part === 'outbox') {
    if (isOff) return undefined;
    if (retries.test(words) || timeouts.test(words))
      return kind.part === 'outbox' ? 'outbox.outage' : 'horizons.producerRetry';
    return retention.test(words) ? 'horizons.replay' : acknowledgement.test(words) ? 'practices.acks' : undefined;
  }
  if (idleExpiry.test(words)) return isOff || outlastsAnyOutage(value) ? undefined : 'horizons.outage';
  if (retries.test(words)) return isOff ? undefined : 'horizons.redelivery';
  if (retention.test(words)) return deadLetters.test(words) ? 'horizons.deadLetter' : 'horizons.replay';
  if (timeouts.test(words)) return 'horizons.redelivery';
  return acknowledgement.test(words) ? 'practices.progress' : undefined;
}

const pauses = matchAny('back ?off|delay(?:s|ed)?');
const messaging = matchAny(
  'kafka|rabbit ?(?:mq)?|amqp|sqs|pub ?sub|service ?bus|consumers?|listeners?|messaging|queues?|dlq|dlt|redeliver\\w*',
);
const waits = matchAny('back ?off|delays?|(?:retry|retries|redelivery)(?: \\w+)? (?:intervals?|wait|period|after)');
const notDurations = matchAny(
  'producers?|publish\\w*|outbox|multiplier|factor|jitter|random|enabled?|attempts|count|policy|strategy|type',
);

/** Whether a key outside a client's own configuration names the delay before a consumer retries a message. */
export function namesRetryDelay(key: string): boolean {
  const words = splitWords(key);
  const isRetry = /\b(?:retry|retries|back ?off|redeliver)/.test(words) && waits.test(words);
  return (
    isRetry &&
    messaging.test(words) &&
    !notDurations.test(words) &&
    !harmless.test(words.replace('retry backoff', 'backoff'))
  );
}

/** A message can be dropped when one of these runs out. */
const limits = matchAny('attempts|retries|count|limit|strategy|policy|enabled?|total|elapsed');

/** The only consequence of a key that affects delivery. Undefined if it may also lose messages. */
export function findOnlyConsequence(key: string, value: string | undefined): UnreadConsequence | undefined {
  const words = splitWords(key);
  if (/\bcleanup policy$/.test(words)) return 'compaction';
  const canLose = [limits, retention, timeouts, acknowledgement, idleExpiry].some((pattern) => pattern.test(words));
  // The value must be a plain number or duration, because a nested object could have a limit among its fields.
  return pauses.test(words) && !canLose && /^(?:PT?)?\d[\w. ]*$/i.test(value ?? '') ? 'duplicates' : undefined;
}
