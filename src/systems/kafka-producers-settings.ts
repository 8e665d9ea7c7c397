// Maps Kafka producer settings to profile inputs. The fields of these tables are documented in `setting.ts`.
import { java, librdkafka, shared } from './kafka-consumers-settings.ts';
import { idOf, number, plainly, type Setting, type SettingsKind, type SettingValue, words } from './setting.ts';
import { sources } from '../generated/sources.ts';

/**
 * Classifies a transactional id by the names of the variables in it. A host name counts as random, because a container
 * gets a new one at each start.
 */
export const transactionalIdOf = (variables: readonly string[]): SettingValue | undefined => {
  const names = variables.join(' ');
  if (/random|uuid|rand|host|pid|time|\bts\b/i.test(names)) return 'random-per-start';
  return /ordinal|index|instance|replica|pod/i.test(names) ? 'stable-per-instance' : undefined;
};

/** Any non-empty transactional id makes the producer transactional. */
export const isTransactional = {
  input: 'producer.transactional',
  as: (value: SettingValue) => (typeof value === 'string' && value !== '' ? true : undefined),
} as const;

const transactionalId: Setting = {
  names: ['transactional.id'],
  measure: 'word',
  reads: [{ input: 'practices.transactionalId', as: idOf(transactionalIdOf) }, isTransactional],
  fromVariables: transactionalIdOf,
  asks: (value) =>
    idOf(transactionalIdOf)(value) !== undefined
      ? undefined
      : {
          input: 'practices.transactionalId',
          why: 'a fixed value; check that the deployment makes it unique per instance',
        },
};

const parseAcks = words({ all: 'all', '-1': 'all', '1': 'leader', leader: 'leader', '0': 'none', none: 'none' });

export const producerSettings: readonly Setting[] = [
  {
    names: ['acks', 'request.required.acks'],
    measure: 'word',
    reads: [
      { input: 'practices.acks', as: parseAcks },
      {
        input: 'producer.idempotent',
        as: (value, view) =>
          !view.has('enable.idempotence') && parseAcks(value, view) !== undefined && parseAcks(value, view) !== 'all'
            ? false
            : undefined,
      },
    ],
    defaults: [java('all'), librdkafka('-1')],
  },
  {
    names: ['enable.idempotence'],
    measure: 'switch',
    reads: [
      { input: 'producer.idempotent' },
      {
        input: 'practices.idempotenceDisabled',
        as: (value, view) => (value === false && parseAcks(view.value('acks') ?? 'all') !== 'all') || undefined,
      },
    ],
    absent: (view) =>
      view.client === 'librdkafka' && ['all', '-1', undefined].includes(toLowerCaseText(view.value('acks')))
        ? false
        : undefined,
    defaults: [
      { ...java('true'), of: 'Java client from 3.0.1, 3.1.1 and 3.2.0', source: sources.kafkaHistory },
      librdkafka('false'),
      { value: 'false', of: 'kafkajs', source: sources.kafkajs, grade: 'official' },
    ],
  },
  {
    names: ['retries', 'message.send.max.retries'],
    measure: 'count',
    reads: [
      { input: 'producer.clientRetries' },
      {
        input: 'producer.idempotent',
        as: (value, view) =>
          value === 0 && !view.has('enable.idempotence') && view.client !== 'librdkafka' ? false : undefined,
      },
    ],
    defaults: [java('2147483647'), librdkafka('2147483647')],
  },
  {
    ...plainly(
      ['max.in.flight.requests.per.connection', 'max.in.flight', 'max.in.flight.requests'],
      'count',
      'practices.inFlight',
    ),
    defaults: [java('5'), librdkafka('1000000')],
  },
  {
    ...plainly(['delivery.timeout.ms', 'message.timeout.ms'], 'ms', 'horizons.producerRetry'),
    none: [0],
    defaults: [java('120000'), librdkafka('300000')],
  },
  {
    ...plainly('request.timeout.ms', 'ms', 'producer.requestTimeout'),
    // The Java client rejects a delivery timeout that is shorter than the request timeout. To detect that, assume the
    // default of 30 s if the delivery timeout is below it.
    absent: (view) =>
      view.client !== 'librdkafka' && (number(view.value('delivery.timeout.ms')) ?? 30) < 30 ? 30 : undefined,
    defaults: [java('30000'), librdkafka('30000')],
  },
  {
    ...plainly(['linger.ms', 'queue.buffering.max.ms'], 'ms', 'producer.linger'),
    defaults: [{ ...java('5'), of: 'Java client from 4.0; 0 before' }, librdkafka('5')],
  },
  transactionalId,
  {
    ...plainly('transaction.timeout.ms', 'ms', 'producer.transactionTimeout'),
    asks: (value) =>
      // 900 s is the broker's default for transaction.max.timeout.ms.
      (number(value) ?? 0) > 900
        ? {
            input: 'source.transactionMaximum',
            why: "above the broker's default limit; check transaction.max.timeout.ms",
          }
        : undefined,
    defaults: [java('60000'), librdkafka('60000')],
  },
  plainly('transaction.two.phase.commit.enable', 'switch', 'practices.twoPhaseCommit'),
];

const toLowerCaseText = (value: SettingValue | undefined): string | undefined =>
  value === undefined ? undefined : String(value).toLowerCase();

/** Valid producer settings that the planner does not read. */
const otherProducerKeys = [
  'key.serializer value.serializer batch.size buffer.memory compression.type compression.codec max.block.ms max.request.size',
  'partitioner.class partitioner.ignore.keys partitioner.adaptive.partitioning.enable metadata.max.idle.ms',
  'partitioner.availability.timeout.ms queue.buffering.max.messages queue.buffering.max.kbytes batch.num.messages',
  'message.max.bytes compression.level partitioner sticky.partitioning.linger.ms enable.gapless.guarantee',
].flatMap((line) => line.split(' '));

export const kafkaProducerKind: SettingsKind = {
  id: 'kafka-producer',
  name: 'Kafka producer',
  system: 'kafka-idempotent-producer',
  part: 'producer',
  identifyingKeys: [
    'enable.idempotence',
    'delivery.timeout.ms',
    'message.timeout.ms',
    'max.in.flight.requests.per.connection',
    'linger.ms',
    'transactional.id',
    'transaction.timeout.ms',
    'message.send.max.retries',
    'request.required.acks',
    'key.serializer',
    'value.serializer',
  ],
  below: ['mp.messaging.outgoing', 'kafka.producers'],
  prefixes: ['producer.', 'producer.override.', 'kafka.producer.', 'debezium.sink.kafka.producer.', 'kafka.'],
  settings: producerSettings,
  // Not reported as unread: consumer keys in a shared file.
  harmless: /consumer /,
  others: [...shared, ...otherProducerKeys],
  fills: ({ client }) => ({ 'producer.system': client === 'librdkafka' ? 'librdkafka' : 'kafka' }),
};
