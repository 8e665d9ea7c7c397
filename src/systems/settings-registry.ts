import { findFamily } from './index.ts';
import { postgresKind, redisKind } from './databases-settings.ts';
import { connectorKind, connectWorkerKind, flinkKind, kafkaStreamsKind } from './kafka-runtimes-settings.ts';
import { springCloudStreamKind, springKafkaConsumerKind, springKafkaProducerKind } from './spring-settings.ts';
import { kafkaConsumerKind } from './kafka-consumers-settings.ts';
import { kafkaProducerKind } from './kafka-producers-settings.ts';
import { kafkaBrokerKind, kafkaTopicKind } from './kafka-settings.ts';
import {
  jetstreamConsumerInSecondsKind,
  jetstreamConsumerKind,
  jetstreamConsumerResourceKind,
  jetstreamStreamInSecondsKind,
  jetstreamStreamKind,
} from './nats-settings.ts';
import { celeryKind, massTransitInboxKind, massTransitKind, nServiceBusKind } from './outbox-frameworks-settings.ts';
import { pulsarBrokerKind } from './pulsar-settings.ts';
import { pubsubSubscriptionKind, pubsubTopicKind } from './pubsub-settings.ts';
import { queueKind, rabbitmqServerKind, springRabbitKind } from './rabbitmq-settings.ts';
import {
  serviceBusKind,
  serviceBusNamespaceKind,
  serviceBusProcessorKind,
  serviceBusTopicKind,
} from './service-bus-settings.ts';
import type { SettingsKind } from './setting.ts';
import {
  kinesisKind,
  lambdaAliasKind,
  lambdaFunctionKind,
  lambdaMappingKind,
  snsTopicKind,
  sqsQueueKind,
  sqsRedriveKind,
} from './sqs-settings.ts';

/** Every kind of section that settings files hold. A new one is an entry beside its system and a line here. */
export const settingsKinds: readonly SettingsKind[] = [
  kafkaConsumerKind,
  kafkaProducerKind,
  kafkaBrokerKind,
  kafkaTopicKind,
  kafkaStreamsKind,
  connectorKind,
  connectWorkerKind,
  flinkKind,
  springKafkaConsumerKind,
  springKafkaProducerKind,
  springCloudStreamKind,
  springRabbitKind,
  queueKind,
  rabbitmqServerKind,
  sqsQueueKind,
  sqsRedriveKind,
  lambdaMappingKind,
  lambdaFunctionKind,
  lambdaAliasKind,
  kinesisKind,
  snsTopicKind,
  pubsubSubscriptionKind,
  pubsubTopicKind,
  serviceBusKind,
  serviceBusTopicKind,
  serviceBusNamespaceKind,
  serviceBusProcessorKind,
  jetstreamStreamKind,
  jetstreamConsumerKind,
  jetstreamConsumerResourceKind,
  jetstreamStreamInSecondsKind,
  jetstreamConsumerInSecondsKind,
  pulsarBrokerKind,
  postgresKind,
  redisKind,
  massTransitKind,
  massTransitInboxKind,
  nServiceBusKind,
  celeryKind,
];

/** What configuration files say about a system; its clients, brokers and queues go together, each told once. */
export function settingsOf(system: string): readonly SettingsKind[] {
  const own = settingsKinds.filter(
    (kind) => kind.settings.length > 0 && findFamily(kind.system) === findFamily(system),
  );
  return own.filter((kind) => own.find(({ name }) => name === kind.name) === kind);
}
