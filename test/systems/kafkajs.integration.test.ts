// Checks what the record of KafkaJS says about the calls that it lacks, and about their substitutes.
import kafkajs from 'kafkajs';
import { expect, onTestFinished, test } from 'vitest';
import { createTopic, type Partition, startClient } from '../ddl/kafka/topic.ts';
import { services } from '../services.ts';

startClient();

const brokers = [new URL(services.kafka).host];
const kafka = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING });
const patience = { timeout: 30_000 };

async function connectAdmin() {
  const admin = kafka.admin();
  await admin.connect();
  onTestFinished(() => admin.disconnect());
  return admin;
}

/** Consumes from an offset. The handler pauses the partition at the message `last`. */
async function consume({ topic }: Partition, offset: number, last?: number) {
  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 });
  const [handled, positions]: [number[], number[]] = [[], []];
  consumer.on(consumer.events.END_BATCH_PROCESS, ({ payload }) => positions.push(Number(payload.lastOffset) + 1));
  await (
    await connectAdmin()
  ).setOffsets({ groupId: topic, topic, partitions: [{ partition: 0, offset: String(offset) }] });
  onTestFinished(() => consumer.disconnect());
  await consumer.subscribe({ topics: [topic] });
  await consumer.run({
    eachMessage: async ({ message }) => {
      handled.push(Number(message.value));
      if (handled.at(-1) === last) consumer.pause([{ topic }]);
    },
  });
  return { handled, positions };
}

test('KafkaJS exposes a cluster id, but no topic id', async () => {
  const [admin, topic] = [await connectAdmin(), await createTopic()];
  expect((await admin.describeCluster()).clusterId).toMatch(/\w/);
  const { topics } = await admin.fetchTopicMetadata({ topics: [topic.topic] });
  expect(topics.map((each) => Object.keys(each))).toEqual([['name', 'partitions']]);
});

test('the end offset and the position in KafkaJS stop at an open transaction', async () => {
  const [admin, topic] = [await connectAdmin(), await createTopic()];
  await topic.send(1, 10);
  await topic.send(11, 15, { mode: 'open' });
  expect(await topic.readRange()).toEqual({ first_offset: 0, end_offset: 15 });
  expect(await admin.fetchTopicOffsets(topic.topic)).toMatchObject([{ high: '10' }]);
  const { positions } = await consume(topic, 0);
  await expect.poll(() => positions, patience).toEqual([10]);
  await topic.run('finish');
  await expect.poll(() => positions.at(-1), patience).toBe(16);
});

test('a batch with only a transaction marker emits END_BATCH_PROCESS, but does not reach the handler', async () => {
  const topic = await createTopic();
  await topic.send(1, 10, { mode: 'commit' });
  const { handled, positions } = await consume(topic, 10);
  await expect.poll(() => positions, patience).toEqual([11]);
  expect(handled).toEqual([]);
});

test('END_BATCH_PROCESS can report an offset beyond the records that the handler received', async () => {
  const topic = await createTopic();
  await topic.send(1, 10);
  const { handled, positions } = await consume(topic, 0, 1);
  await expect.poll(() => positions.length, patience).toBe(1);
  expect(handled).toEqual([1]);
  expect(positions[0]).toBeGreaterThan(1);
});

/** The group has committed offset 20 of 30, and the stored offset, which takes a while to read, is 9. */
test.each([
  ['paused in the listener, it starts at the offset of the seek', true, 11],
  ['control: without the pause, it starts at the committed offset', false, 21],
])('%s', async (_, pauses, first) => {
  const [admin, partition] = [await connectAdmin(), await createTopic()];
  const { topic } = partition;
  await partition.send(1, 30);
  await admin.setOffsets({ groupId: topic, topic, partitions: [{ partition: 0, offset: '20' }] });
  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 });
  onTestFinished(() => consumer.disconnect());
  let fetches = 0;
  consumer.on(consumer.events.FETCH, () => (fetches += 1));
  consumer.on(consumer.events.GROUP_JOIN, () => pauses && consumer.pause([{ topic }]));
  const handled: number[] = [];
  await consumer.subscribe({ topics: [topic] });
  await consumer.run({ eachMessage: async ({ message }) => void handled.push(Number(message.value)) });
  await expect.poll(() => fetches, patience).toBeGreaterThan(1);
  consumer.seek({ topic, partition: 0, offset: '10' });
  consumer.resume([{ topic }]);
  await expect.poll(() => handled, patience).toContain(11);
  expect(handled[0]).toBe(first);
});

test('KafkaJS logs an offset out of range before it continues with the first retained record', async () => {
  const partition = await createTopic();
  const { topic } = partition;
  await partition.send(1, 30);
  await (await connectAdmin()).setOffsets({ groupId: topic, topic, partitions: [{ partition: 0, offset: '10' }] });
  await partition.run('truncate', 20);
  const events: string[] = [];
  const logging = new kafkajs.Kafka({
    brokers,
    logLevel: kafkajs.logLevel.ERROR,
    logCreator:
      () =>
      ({ log }) =>
        void events.push(log.message),
  });
  const consumer = logging.consumer({ groupId: topic, maxWaitTimeInMs: 100 });
  onTestFinished(() => consumer.disconnect());
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => void events.push(String(message.value)) });
  await expect.poll(() => events, patience).toContain('30');
  expect(events.filter((event) => /^(?:Offset|\d)/.test(event)).slice(0, 2)).toEqual([
    expect.stringMatching(/^Offset out of range/),
    '21',
  ]);
});
