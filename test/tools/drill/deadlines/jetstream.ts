import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { AckPolicy, type ConsumerMessages, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, nanos } from '@nats-io/transport-node';
import { vi } from 'vitest';
import type { Profile } from '../../../../src/model/inputs/profile.ts';
import { services } from '../../../services.ts';
import { countRuns, listMessages, patience, readMilliseconds, readSetting } from './scenario.ts';

/** Each instance fetches a whole buffer, and processes it before the next. Returns the runs of each message. */
export async function consumeJetstream(profile: Profile, backlog: number): Promise<number[]> {
  const connection = await connect({ servers: services.nats });
  const manager = await jetstreamManager(connection, { timeout: patience.timeout });
  const client = jetstream(connection, { timeout: patience.timeout });
  const name = randomUUID();
  const done = new AbortController();
  await manager.streams.add({ name, subjects: [name] });
  try {
    for (const message of listMessages(backlog)) await client.publish(name, String(message));
    await manager.consumers.add(name, {
      durable_name: name,
      ack_policy: AckPolicy.Explicit,
      ack_wait: nanos(readMilliseconds(profile, 'source.lease')),
    });
    const processed: number[] = [];
    const readInfo = () => manager.consumers.info(name, name);
    const prefetch = readSetting(profile, 'consumer.prefetch');
    const fetches: ConsumerMessages[] = [];
    const runInstance = async (): Promise<void> => {
      const consumer = await client.consumers.get(name, name);
      while (!done.signal.aborted) {
        const messages = await consumer.fetch({ max_messages: prefetch, expires: patience.timeout });
        fetches.push(messages);
        if (done.signal.aborted) messages.stop();
        for await (const message of messages) {
          await sleep(readMilliseconds(profile, 'consumer.workTime'));
          // Unconfirmed, the acknowledgement could be overtaken by the next fetch.
          await message.ackAck({ timeout: patience.timeout });
          processed.push(Number(message.string()));
        }
      }
    };
    // The others start when the first instance has its buffer, so that they do not share it.
    const joinLater = async (): Promise<void> => {
      await vi.waitUntil(async () => (await readInfo()).delivered.stream_seq >= Math.min(backlog, prefetch), patience);
      await runInstance();
    };
    const stopWhenDrained = async (): Promise<void> => {
      await vi.waitUntil(async () => {
        const { num_pending, num_ack_pending, delivered } = await readInfo();
        return num_pending + num_ack_pending === 0 && processed.length === delivered.consumer_seq;
      }, patience);
      done.abort();
      for (const messages of fetches) messages.stop();
    };
    const others = Array.from({ length: readSetting(profile, 'consumer.instances') - 1 }, joinLater);
    await Promise.all([runInstance(), ...others, stopWhenDrained()]);
    return countRuns(processed, backlog);
  } finally {
    done.abort();
    await manager.streams.delete(name);
    await connection.close();
  }
}
