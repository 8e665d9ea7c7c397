import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import kafkajs from 'kafkajs';
import * as v from 'valibot';
import { vi } from 'vitest';
import { parseBroker } from '../../../../src/tools/drill/brokers/address.ts';
import type { Broker } from '../../../../src/tools/drill/brokers/broker.ts';
import { openBroker } from '../../../../src/tools/drill/brokers/index.ts';
import { readOptionalChoice, type Profile } from '../../../../src/model/inputs/profile.ts';
import { startJava } from '../kafka/java.ts';
import { services } from '../../../services.ts';
import { listMessages, patience, readMilliseconds, readSetting } from './scenario.ts';

const address = new URL(services.kafka).host;

/** A consumer that makes no progress is stopped after this many polls. */
export const mostPolls = 3;

interface Loop {
  /** What it does with the rest of a poll after the commit of one record has failed. */
  readonly onRejection?: 'continue' | 'abandon';
  /** It is stopped after this many polls. */
  readonly polls?: number;
}

const outcomeSchema = v.object({
  topic: v.string(),
  /** The offsets that were processed, by poll. */
  polls: v.array(v.array(v.number())),
  /** Commits that threw a CommitFailedException. */
  rejected: v.number(),
  committed: v.number(),
});

async function withTopic<T>(broker: Broker, backlog: number, consume: (topic: string) => Promise<T>): Promise<T> {
  const topic = `deadlines-${randomUUID()}`;
  await broker.create([topic], { partitions: 1 });
  try {
    await broker.publish(
      topic,
      listMessages(backlog).map((message) => ({ message, partition: 0, isResend: false })),
    );
    return await consume(topic);
  } finally {
    await broker.remove([topic]);
  }
}

async function consumeWithKafkajs(topic: string, profile: Profile, backlog: number) {
  const kafka = new kafkajs.Kafka({
    brokers: [address],
    logLevel: kafkajs.logLevel.NOTHING,
    connectionTimeout: 30_000,
  });
  const consumer = kafka.consumer({
    groupId: topic,
    sessionTimeout: readMilliseconds(profile, 'consumer.sessionTimeout'),
    heartbeatInterval: 500,
    maxWaitTimeInMs: 500,
  });
  const processed: number[] = [];
  let committed = 0;
  consumer.on(consumer.events.COMMIT_OFFSETS, ({ payload }) => {
    committed = Number(payload.topics[0]?.partitions[0]?.offset);
  });
  try {
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      eachMessage: async ({ message }) => {
        await sleep(readMilliseconds(profile, 'consumer.workTime'));
        processed.push(Number(message.offset));
      },
    });
    await vi.waitUntil(() => committed === backlog || processed.length >= mostPolls * backlog, patience);
    return { processed: [...processed], committed };
  } finally {
    await consumer.disconnect();
  }
}

/** Each consumer is alone in its group, on a topic with one partition. The Java consumers share one JVM. */
export async function openKafka() {
  const { child, exited } = startJava(new URL('PollingConsumers.java', import.meta.url).href, [address]);
  const lines = createInterface(child.stdout);
  const [broker] = await Promise.all([
    openBroker(parseBroker(services.kafka)),
    Promise.race([once(lines, 'line'), exited]),
  ]);
  const outcomes = new EventEmitter().setMaxListeners(0);
  lines.on('line', (line) => {
    const outcome = v.parse(outcomeSchema, JSON.parse(line));
    outcomes.emit(outcome.topic, outcome);
  });
  return {
    consumeWithJava: (profile: Profile, backlog: number, { onRejection = 'continue', polls = mostPolls }: Loop = {}) =>
      withTopic(broker, backlog, async (topic) => {
        const settings = [
          readOptionalChoice(profile, 'consumer.commitBy'),
          onRejection,
          readSetting(profile, 'consumer.fetch'),
          readMilliseconds(profile, 'consumer.pollInterval'),
          readMilliseconds(profile, 'consumer.workTime'),
        ];
        child.stdin.write(`${[topic, ...settings, backlog, polls].join(' ')}\n`);
        const done = await Promise.race([once(outcomes, topic), exited]);
        return v.parse(outcomeSchema, done?.[0]);
      }),
    consumeWithKafkajs: (profile: Profile, backlog: number) =>
      withTopic(broker, backlog, (topic) => consumeWithKafkajs(topic, profile, backlog)),
    close: async (): Promise<void> => {
      child.kill('SIGKILL');
      await Promise.all([exited, broker.close()]);
    },
  };
}
