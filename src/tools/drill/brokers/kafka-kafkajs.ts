import type { ICustomPartitioner, Kafka, SASLOptions } from 'kafkajs';
import { defaultLimits } from '../../connections/driver.ts';
import { loadTlsOptions } from '../../connections/tls.ts';
import type { BrokerAddress } from './address.ts';
import type { Handler, SubscribeOptions } from './broker.ts';
import { decodePayload } from './message.ts';
import {
  clientId,
  getSessionMilliseconds,
  type GroupMember,
  heartbeatMilliseconds,
  type KafkaAdmin,
  type KafkaClient,
} from './kafka-client.ts';

const mechanisms = { PLAIN: 'plain', 'SCRAM-SHA-256': 'scram-sha-256', 'SCRAM-SHA-512': 'scram-sha-512' } as const;

/** The fallback for installations that have only kafkajs. */
export async function loadKafkajs(address: BrokerAddress): Promise<KafkaClient> {
  const { default: kafkajs } = await import('kafkajs');
  const { servers, username, password, mechanism = 'PLAIN' } = address;
  const tls = loadTlsOptions(address.tls);
  const sasl: SASLOptions = { mechanism: mechanisms[mechanism], username, password };
  const kafka = new kafkajs.Kafka({
    clientId,
    brokers: servers.map(({ host, port }) => `${host}:${port}`),
    logLevel: kafkajs.logLevel.NOTHING,
    connectionTimeout: defaultLimits.connectMilliseconds,
    retry: { initialRetryTime: 100, retries: 5 },
    ...(tls !== undefined && { ssl: tls }),
    ...(username !== '' && { sasl }),
  });
  return {
    connectAdmin: () => connectAdmin(kafka, kafkajs.Partitioners.DefaultPartitioner),
    joinGroup: (topic, options, handler) => joinGroup(kafka, getSessionMilliseconds(address), topic, options, handler),
  };
}

async function connectAdmin(kafka: Kafka, createPartitioner: ICustomPartitioner): Promise<KafkaAdmin> {
  const producer = kafka.producer({ createPartitioner, allowAutoTopicCreation: false });
  const admin = kafka.admin();
  const close = (): Promise<unknown> => Promise.all([producer.disconnect(), admin.disconnect()]);
  try {
    await admin.connect();
    await producer.connect();
  } catch (error) {
    await close();
    throw error;
  }
  const timeout = defaultLimits.statementMilliseconds;
  return {
    createTopics: (topics, numPartitions) =>
      admin.createTopics({ topics: topics.map((topic) => ({ topic, numPartitions })), waitForLeaders: false, timeout }),
    send: (topic, messages) => producer.send({ topic, messages }),
    readEndOffsets: async (topic) => (await admin.fetchTopicOffsets(topic)).map(({ high }) => Number(high)),
    readCommittedOffsets: async (topic, groupId) =>
      (await admin.fetchOffsets({ groupId, topics: [topic] })).flatMap(({ partitions }) =>
        partitions.map(({ offset }) => Number(offset)),
      ),
    listTopics: () => admin.listTopics(),
    deleteTopics: (topics) => admin.deleteTopics({ topics, timeout }),
    listGroups: async () => (await admin.listGroups()).groups.map(({ groupId }) => groupId),
    deleteGroups: (groups) => admin.deleteGroups(groups),
    close,
  };
}

async function joinGroup(
  kafka: Kafka,
  sessionTimeout: number,
  topic: string,
  { group, settings }: SubscribeOptions,
  handler: Handler,
): Promise<GroupMember> {
  const consumer = kafka.consumer({
    groupId: group,
    sessionTimeout,
    rebalanceTimeout: sessionTimeout,
    heartbeatInterval: heartbeatMilliseconds,
    maxWaitTimeInMs: heartbeatMilliseconds,
    allowAutoTopicCreation: false,
  });
  let partitions: readonly number[] = [];
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    partitions = payload.memberAssignment[topic] ?? [];
    handler.assigned();
  });
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    if (!payload.restart) handler.failed(payload.error);
  });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    eachBatchAutoResolve: false,
    eachBatch: async (fetch) => {
      const { partition, messages } = fetch.batch;
      for (const { offset, value } of messages.slice(0, settings.fetch)) {
        if (!fetch.isRunning() || fetch.isStale()) return;
        const position = { partition, offset: Number(offset) };
        const seekTo = await handler.handle({ ...decodePayload(String(value)), redelivered: false, position });
        if (seekTo !== undefined) return consumer.seek({ topic, partition, offset: String(seekTo) });
        fetch.resolveOffset(offset);
        await fetch.heartbeat();
      }
      await handler.fetched();
    },
  });
  return {
    partitions: () => partitions,
    commit: (offsets) =>
      consumer.commitOffsets(offsets.map(({ partition, offset }) => ({ topic, partition, offset: String(offset) }))),
    leave: () => consumer.disconnect(),
  };
}
