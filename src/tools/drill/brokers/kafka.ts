import { waitFor } from '../../connections/driver.ts';
import { spacePrefix } from '../../connections/scratch-name.ts';
import { type BrokerAdapter, consumerGroups } from './broker.ts';
import { encodePayload, findNextOffsets } from './message.ts';
import { getSessionMilliseconds, type GroupMember, type KafkaAdmin } from './kafka-client.ts';
import { loadKafka } from './kafka-platformatic.ts';

const nameGroup = (topic: string, group: string): string => `${topic}_${group}`;

/** A partition without a committed offset reports -1. */
const sumOffsets = (offsets: readonly number[]): number =>
  offsets.reduce((sum, offset) => sum + Math.max(0, offset), 0);

/**
 * A group cannot be deleted until the sessions of its killed members expire. Failing here is harmless: the broker
 * removes an empty group by itself once its topic is gone.
 */
async function deleteGroups(admin: KafkaAdmin, topics: readonly string[], sessionMilliseconds: number): Promise<void> {
  const own = new Set(topics.flatMap((topic) => Object.values(consumerGroups).map((group) => nameGroup(topic, group))));
  await waitFor(
    async () => {
      const remaining = (await admin.listGroups()).filter((group) => own.has(group));
      return (
        remaining.length === 0 ||
        admin.deleteGroups(remaining).then(
          () => true,
          () => false,
        )
      );
    },
    { seconds: sessionMilliseconds / 1000 + 1, pauseMilliseconds: 500 },
  );
}

/** Kafka: one consumer group per topic, with the classic group protocol. */
export const kafka: BrokerAdapter = {
  open: async (address) => {
    const admin = await (await loadKafka(address)).connectAdmin();
    return {
      server: 'Kafka',
      create: async (topics, { partitions }) => {
        await admin.createTopics([...topics], partitions);
        // The controller replies before the partition leaders are ready.
        for (const topic of topics) {
          await waitFor(() =>
            admin.readEndOffsets(topic).then(
              () => true,
              () => false,
            ),
          );
        }
      },
      publish: async (topic, messages) => {
        await admin.send(
          topic,
          messages.map((message) => ({ partition: message.partition, value: Buffer.from(encodePayload(message)) })),
        );
      },
      backlog: async (topic) =>
        sumOffsets(await admin.readEndOffsets(topic)) -
        sumOffsets(await admin.readCommittedOffsets(topic, nameGroup(topic, consumerGroups.main))),
      queues: async () => (await admin.listTopics()).filter((topic) => topic.startsWith(spacePrefix)),
      remove: async (topics) => {
        const existing = (await admin.listTopics()).filter((topic) => topics.includes(topic));
        if (existing.length > 0) await admin.deleteTopics(existing);
        await deleteGroups(admin, topics, getSessionMilliseconds(address));
      },
      close: async () => void (await admin.close()),
    };
  },
  openReader: async (address) => {
    const client = await loadKafka(address);
    const members: Promise<GroupMember>[] = [];
    return {
      subscribe: async (topic, options, handler) => {
        const joining = client.joinGroup(topic, { ...options, group: nameGroup(topic, options.group) }, handler);
        members.push(joining);
        const member = await joining;
        return {
          acknowledge: (deliveries) => member.commit(findNextOffsets(deliveries)),
          rewind: () => member.commit(member.partitions().map((partition) => ({ partition, offset: 0 }))),
        };
      },
      close: async () => void (await Promise.all(members.map(async (member) => (await member).leave()))),
    };
  },
};
