import { isIP } from 'node:net';
import type { Admin, BaseOptions, Producer } from '@platformatic/kafka';
import { defaultLimits } from '../../connections/driver.ts';
import { loadDriver } from '../../connections/load-driver.ts';
import { loadTlsOptions } from '../../connections/tls.ts';
import { closeAfter } from '../closing.ts';
import type { BrokerAddress } from './address.ts';
import {
  clientId,
  getSessionMilliseconds,
  heartbeatMilliseconds,
  type KafkaAdmin,
  type KafkaClient,
} from './kafka-client.ts';
import { PollLoop } from './kafka-poll-loop.ts';

const requestMilliseconds = 30_000;
const latestOffset = -1n;

export async function loadKafka(address: BrokerAddress): Promise<KafkaClient> {
  const kafka = await loadDriver('@platformatic/kafka', () => import('@platformatic/kafka'));
  const { servers, username, password, mechanism = 'PLAIN' } = address;
  const tls = loadTlsOptions(address.tls);
  const sessionTimeout = getSessionMilliseconds(address);
  const connection: BaseOptions = {
    clientId,
    bootstrapBrokers: [...servers],
    connectTimeout: defaultLimits.connectMilliseconds,
    timeout: requestMilliseconds,
    requestTimeout: requestMilliseconds + sessionTimeout,
    retries: 8,
    retryDelay: 400,
    ...(tls !== undefined && { tls, tlsServerName: servers.every(({ host }) => isIP(host) === 0) }),
    ...(username !== '' && { sasl: { mechanism, username, password } }),
  };
  return {
    connectAdmin: async () => {
      // The clients connect lazily and retry. Check the address once without retries, so that a mistake fails quickly.
      const probe = new kafka.Admin({ ...connection, retries: 0, requestTimeout: defaultLimits.connectMilliseconds });
      await closeAfter(probe, () => probe.listTopics());
      return wrapAdmin(new kafka.Admin(connection), new kafka.Producer({ ...connection, acks: kafka.ProduceAcks.ALL }));
    },
    joinGroup: async (topic, { group, settings }, handler) => {
      const options = {
        ...connection,
        groupId: group,
        sessionTimeout,
        rebalanceTimeout: sessionTimeout,
        heartbeatInterval: heartbeatMilliseconds,
        // With retries, a fenced member would rejoin and commit its stale offsets over those of the new owner.
        retries: 0,
      };
      const limits = { pollMilliseconds: sessionTimeout, pollRecords: settings.fetch ?? Infinity };
      const loop = new PollLoop(() => new kafka.Consumer(options), topic, limits, handler);
      await loop.start();
      return loop;
    },
  };
}

function wrapAdmin(admin: Admin, producer: Producer): KafkaAdmin {
  return {
    createTopics: (topics, partitions) => admin.createTopics({ topics, partitions }),
    send: (topic, records) => producer.send({ messages: records.map((record) => ({ topic, ...record })) }),
    readEndOffsets: async (name) => {
      const { topics } = await admin.metadata({ topics: [name] });
      const partitions = (topics.get(name)?.partitions ?? []).map((_, partitionIndex) => ({
        partitionIndex,
        timestamp: latestOffset,
      }));
      const listed = await admin.listOffsets({ topics: [{ name, partitions }] });
      return listed.flatMap((topic) => topic.partitions.map(({ offset }) => Number(offset)));
    },
    readCommittedOffsets: async (topic, group) =>
      (await admin.listConsumerGroupOffsets({ groups: [group] }))
        .flatMap(({ topics }) => topics.filter(({ name }) => name === topic))
        .flatMap(({ partitions }) => partitions.map(({ committedOffset }) => Number(committedOffset))),
    listTopics: () => admin.listTopics(),
    deleteTopics: (topics) => admin.deleteTopics({ topics }),
    listGroups: async () => [...(await admin.listGroups()).keys()],
    deleteGroups: async (groups) => {
      // Removing the killed members saves waiting for their session timeout.
      await Promise.allSettled(groups.map((groupId) => admin.removeMembersFromConsumerGroup({ groupId })));
      await admin.deleteGroups({ groups });
    },
    close: () => Promise.all([producer.close(), admin.close()]),
  };
}
