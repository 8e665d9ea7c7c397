import { loadWithNativeSettings } from '../../../src/cli/profile/native-settings.ts';
import { plan, unprinted } from '../../../src/model/index.ts';
import { noSources } from '../../../src/profile/no-sources.ts';
import { type SettingsLayer } from '../../../src/tools/settings/index.ts';
import { readSettings } from '../../tools/settings/read-settings.ts';

interface Consumer {
  readonly name: string;
  /** The least that a file needs to declare it. */
  readonly declaration: string;
  /** The same as flags. */
  readonly flags: string;
  /** What a user may name instead, if the file or the settings show the client. */
  readonly broker?: string;
  readonly prefix: string;
  readonly settings: readonly string[];
}

const ofKafka = [
  'auto.offset.reset=latest',
  'auto.offset.reset=earliest',
  'max.poll.records=50',
  'max.poll.interval.ms=60000',
];
const ofCelery = [
  'TASK_ACKS_LATE=true',
  'TASK_ACKS_LATE=false',
  'TASK_REJECT_ON_WORKER_LOST=false',
  'TASK_REJECT_ON_WORKER_LOST=true',
  'WORKER_CONCURRENCY=8',
  'TASK_TIME_LIMIT=20',
];

const onKafka = (name: string, declaration: string, source: string, prefix: string): Consumer => ({
  name,
  declaration,
  flags: `source=${source}`,
  broker: 'kafka',
  prefix,
  settings: ofKafka,
});
const onCelery = (name: string, url: string, flags: string): Consumer => ({
  name: `Celery on ${name}`,
  declaration: `CELERY_BROKER_URL = ${url}`,
  flags,
  prefix: 'CELERY_',
  settings: ofCelery,
});

export const consumers: readonly Consumer[] = [
  onKafka('the Java client', 'group.id=plain\nkey.deserializer=a.B', 'kafka-consumer', ''),
  onKafka('librdkafka', 'group.id=rd\nenable.partition.eof=false\ngroup.protocol=classic', 'librdkafka', ''),
  onKafka('Spring', 'spring.kafka.consumer.group-id=orders', 'spring-kafka', 'spring.kafka.consumer.properties.'),
  onKafka('Spring with its own keys', 'spring.kafka.consumer.group-id=orders', 'spring-kafka', 'app.kafka.'),
  onKafka('Spring with only an address', 'spring.kafka.bootstrap-servers=b:9092', 'spring-kafka', 'kafka.'),
  onKafka(
    'a Spring Cloud Stream binding',
    'spring.cloud.stream.kafka.binder.brokers=b\nspring.cloud.stream.bindings.pay-in-0.destination=pay',
    'spring-kafka',
    'spring.cloud.stream.kafka.bindings.pay-in-0.consumer.configuration.',
  ),
  onKafka(
    'a SmallRye channel',
    'mp.messaging.incoming.bills.connector=smallrye-kafka',
    'kafka-consumer',
    'mp.messaging.incoming.bills.',
  ),
  onKafka('Kafka Streams', 'application.id=totals\nbootstrap.servers=b:9092', 'kafka-streams', ''),
  onKafka('Kafka Streams in Quarkus', 'quarkus.kafka-streams.application-id=totals', 'kafka-streams', 'kafka-streams.'),
  onKafka(
    'Kafka Streams in Spring',
    'spring.kafka.streams.application-id=totals',
    'kafka-streams',
    'spring.kafka.streams.properties.',
  ),
  {
    name: 'Spring AMQP',
    declaration: 'spring.rabbitmq.listener.simple.auto-startup=true',
    flags: 'source=rabbitmq',
    prefix: 'spring.rabbitmq.listener.',
    settings: ['simple.prefetch=10', 'simple.acknowledge-mode=none'],
  },
  {
    name: 'a SmallRye queue',
    declaration: 'mp.messaging.incoming.mail.connector=smallrye-rabbitmq',
    flags: 'source=rabbitmq',
    prefix: '',
    settings: [],
  },
  {
    name: 'Spring Pulsar',
    declaration: 'spring.pulsar.consumer.name=mail',
    flags: 'source=pulsar',
    prefix: '',
    settings: [],
  },
  onCelery('Redis', '"redis://redis:6379/0"', 'source=celery'),
  onCelery('SQS', "'sqs://'", 'source=celery-sqs'),
  { ...onCelery('RabbitMQ', 'amqp://mq', 'source=rabbitmq consumer.framework=celery'), broker: 'rabbitmq' },
  onCelery('an unknown broker', 'os.environ["BROKER"]', 'source=queue consumer.framework=celery'),
];

export const readProperties = (text: string) =>
  readSettings([{ name: 'application.properties', bytes: Buffer.from(text) }]);

/** @param assignments the values of `--set`, separated by spaces */
export async function planWith(assignments: string, settings?: SettingsLayer) {
  const flags = `throughput=20/s database=postgres ${assignments}`
    .split(' ')
    .filter(Boolean)
    .map((each) => {
      const [path = '', text = ''] = each.split('=');
      return { flag: '--set', path, text };
    });
  return plan(await loadWithNativeSettings({ flags, ...(settings && { settings }) }, noSources, () => {}), unprinted);
}
