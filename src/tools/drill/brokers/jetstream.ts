import type { JsMsg } from '@nats-io/jetstream';
import * as v from 'valibot';
import { messageOf } from '../../connections/driver.ts';
import { spacePrefix } from '../../connections/scratch-name.ts';
import { type Broker, type BrokerAdapter, consumerGroups, type QueueSettings } from './broker.ts';
import { decodePayload, type Delivery, encodePayload } from './message.ts';
import { connectNats, type NatsClient, watchErrors } from './nats-client.ts';

const durable = consumerGroups.main;
const advisorySchema = v.object({ stream_seq: v.number() });

/** NATS wildcards match whole tokens only, so a fixed first token lets one permission cover every run. */
const nameSubject = (name: string): string => `dedup_planner.${name}`;

const toNanoseconds = (seconds: number): number => Math.round(seconds * 1000) * 1e6;

/** Subscribes, and fails if the server denies the subscription. */
async function listen(
  { connection }: NatsClient,
  subject: string,
  onMessage: (body: string) => void = () => undefined,
): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    connection.subscribe(subject, {
      callback: (error, message) => {
        if (error === null) {
          onMessage(message.string());
          message.respond();
        } else reject(error);
      },
    });
    connection.flush().then(resolve, reject);
  });
}

async function createStream(
  { manager }: NatsClient,
  name: string,
  { lease, deliveries, window }: QueueSettings,
): Promise<void> {
  await manager.streams.add({
    name,
    subjects: [nameSubject(name)],
    storage: 'memory',
    ...(window !== undefined && { duplicate_window: toNanoseconds(window) }),
  });
  await manager.consumers.add(name, {
    durable_name: durable,
    ack_policy: 'explicit',
    deliver_policy: 'all',
    max_ack_pending: -1,
    ...(lease !== undefined && { ack_wait: toNanoseconds(lease) }),
    ...(deliveries !== undefined && { max_deliver: deliveries }),
  });
}

function wrapClient(client: NatsClient): Broker {
  const { connection, manager, streams } = client;
  // A message that reaches max_deliver stays in its stream. Only an advisory reports it.
  const advisories = new Map<string, string[]>();
  const listStreams = async (): Promise<readonly string[]> => {
    const names: string[] = [];
    for await (const name of manager.streams.names()) if (name.startsWith(spacePrefix)) names.push(name);
    return names;
  };
  return {
    server: `NATS ${connection.info?.version ?? ''}`,
    create: async (queues, settings) => {
      for (const queue of queues) {
        await createStream(client, queue, settings);
        if (settings.deliveries === undefined) continue;
        const bodies: string[] = [];
        advisories.set(queue, bodies);
        await listen(client, `$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.${queue}.${durable}`, (body) =>
          bodies.push(body),
        );
      }
    },
    publish: async (queue, messages) => {
      await Promise.all(
        messages.map(encodePayload).map((body) => streams.publish(nameSubject(queue), body, { msgID: body })),
      );
    },
    backlog: async (queue) => {
      const info = await manager.consumers.info(queue, durable);
      return info.num_pending + info.num_ack_pending;
    },
    deadLetters: async (queue) => {
      const sequences = (advisories.get(queue) ?? []).map(
        (body) => v.parse(advisorySchema, JSON.parse(body)).stream_seq,
      );
      const stored = await Promise.all(sequences.map((seq) => manager.streams.getMessage(queue, { seq })));
      return stored.flatMap((message) => (message === null ? [] : decodePayload(message.string()).message));
    },
    queues: listStreams,
    markActive: (name) => listen(client, nameSubject(name)),
    isActive: (name) =>
      connection.request(nameSubject(name), '', { timeout: 2000 }).then(
        () => true,
        (error: unknown) => !/^503$|no responders/i.test(messageOf(error)),
      ),
    remove: async (queues) => {
      for (const name of await listStreams()) if (queues.includes(name)) await manager.streams.delete(name);
    },
    close: () => connection.close(),
  };
}

/** NATS JetStream: an in-memory stream with one durable pull consumer. */
export const jetstream: BrokerAdapter = {
  open: async (address) => {
    const client = await connectNats(address);
    try {
      const denied = new Promise((_, reject) => void watchErrors(client, reject));
      await Promise.race([client.manager.getAccountInfo(), denied]);
    } catch (error) {
      await client.connection.close();
      throw error;
    }
    return wrapClient(client);
  },
  openReader: async (address) => {
    const client = await connectNats(address);
    let isOpen = true;
    return {
      subscribe: async (queue, { prefetch, concurrency, batched }, { handle, failed }) => {
        void watchErrors(client, failed);
        const consumer = await client.streams.consumers.get(queue, durable);
        // The client's buffer excludes messages that are being processed or waiting for a batch acknowledgement.
        const buffer = Math.max(1, prefetch - concurrency - batched);
        const messages = await consumer.consume({ max_messages: buffer, expires: 5000 });
        const received = new WeakMap<Delivery, JsMsg>();
        const inProgress = new Set<Promise<unknown>>();
        const read = async (): Promise<void> => {
          for await (const message of messages) {
            const delivery = { ...decodePayload(message.string()), redelivered: message.redelivered };
            received.set(delivery, message);
            const work = handle(delivery);
            inProgress.add(work);
            void work.finally(() => inProgress.delete(work));
            if (inProgress.size >= concurrency) await Promise.race(inProgress);
          }
        };
        read().catch((error: unknown) => {
          if (isOpen) failed(error);
        });
        return {
          acknowledge: async (deliveries) => {
            for (const delivery of deliveries) received.get(delivery)?.ack();
            await client.connection.flush();
          },
          reject: async (delivery) => {
            received.get(delivery)?.nak();
            await client.connection.flush();
          },
        };
      },
      close: () => {
        isOpen = false;
        return client.connection.close();
      },
    };
  },
};
