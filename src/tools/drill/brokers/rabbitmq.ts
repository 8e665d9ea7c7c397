import type { Channel, ChannelModel, ConsumeMessage } from 'amqplib';
import { defaultLimits } from '../../connections/driver.ts';
import { loadDriver } from '../../connections/load-driver.ts';
import { loadTlsOptions } from '../../connections/tls.ts';
import type { BrokerAddress } from './address.ts';
import type { BrokerAdapter, QueueSettings } from './broker.ts';
import { decodePayload, type Delivery, encodePayload } from './message.ts';

/** The broker closes the connection of a paused consumer after two to three of these intervals. */
const consumerHeartbeatSeconds = 2;

/** AMQP cannot list queues, so those of a killed drill must expire by themselves. */
const expiry = { 'x-expires': 5 * 60_000 };

async function connect(address: BrokerAddress, heartbeat?: number): Promise<ChannelModel> {
  const amqp = await loadDriver('amqplib', () => import('amqplib'));
  const url = new URL(address.url);
  url.protocol = address.tls === undefined ? 'amqp:' : 'amqps:';
  if (heartbeat !== undefined) url.searchParams.set('heartbeat', String(heartbeat));
  const connection = await amqp.connect(url.href, {
    timeout: defaultLimits.connectMilliseconds,
    noDelay: true,
    ...loadTlsOptions(address.tls),
  });
  // The next command reports a broken connection.
  connection.on('error', () => undefined);
  return connection;
}

const nameDeadLetterQueue = (queue: string): string => `${queue}_dead`;

async function createQueue(channel: Channel, queue: string, { deliveries }: QueueSettings): Promise<void> {
  if (deliveries === undefined) {
    await channel.assertQueue(queue, { arguments: { ...expiry, 'x-queue-type': 'classic' } });
    return;
  }
  await channel.assertQueue(nameDeadLetterQueue(queue), { arguments: expiry });
  await channel.assertQueue(queue, {
    arguments: {
      ...expiry,
      'x-queue-type': 'quorum',
      // RabbitMQ counts redeliveries, not deliveries.
      'x-delivery-limit': deliveries - 1,
      'x-dead-letter-exchange': '',
      'x-dead-letter-routing-key': nameDeadLetterQueue(queue),
    },
  });
}

/** RabbitMQ: a classic queue, or a quorum queue if there is a delivery limit. */
export const rabbitmq: BrokerAdapter = {
  open: async (address) => {
    const connection = await connect(address);
    const channel = await connection.createConfirmChannel();
    // A denied publish closes the channel, and only this event carries the reason.
    let channelError: Error | undefined;
    channel.on('error', (error: Error) => (channelError = error));
    const { product, version } = connection.connection.serverProperties;
    return {
      server: `${product} ${version}`,
      create: async (queues, settings) => {
        for (const queue of queues) await createQueue(channel, queue, settings);
      },
      publish: async (queue, messages) => {
        try {
          for (const message of messages) channel.sendToQueue(queue, Buffer.from(encodePayload(message)));
          await channel.waitForConfirms();
        } catch (error) {
          throw channelError ?? error;
        }
      },
      backlog: async (queue) => (await channel.checkQueue(queue)).messageCount,
      deadLetters: async (queue) => {
        const messages: number[] = [];
        for (;;) {
          const message = await channel.get(nameDeadLetterQueue(queue));
          if (message === false) return messages;
          messages.push(decodePayload(message.content.toString()).message);
        }
      },
      queues: () => Promise.resolve([]),
      remove: async (queues) => {
        for (const queue of [...queues, ...queues.map(nameDeadLetterQueue)]) await channel.deleteQueue(queue);
      },
      close: () => connection.close(),
    };
  },
  openReader: async (address) => {
    const connection = await connect(address, consumerHeartbeatSeconds);
    return {
      subscribe: async (queue, { prefetch }, { handle, failed }) => {
        const channel = await connection.createChannel();
        channel.on('error', failed);
        await channel.prefetch(prefetch);
        const received = new WeakMap<Delivery, ConsumeMessage>();
        await channel.consume(queue, (message) => {
          if (message === null) return;
          const delivery = { ...decodePayload(message.content.toString()), redelivered: message.fields.redelivered };
          received.set(delivery, message);
          void handle(delivery);
        });
        // Async, so that a closed channel rejects instead of throwing.
        const reply = async (deliveries: readonly Delivery[], method: 'ack' | 'nack'): Promise<void> => {
          for (const message of deliveries.flatMap((delivery) => received.get(delivery) ?? []))
            channel[method](message);
        };
        return {
          acknowledge: (deliveries) => reply(deliveries, 'ack'),
          reject: (delivery) => reply([delivery], 'nack'),
        };
      },
      close: () => connection.close(),
    };
  },
};
