import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Channel, connect, type ConsumeMessage } from 'amqplib';
import { vi } from 'vitest';
import { startRabbitmq } from '../../../../scripts/integration/brokers.mjs';
import { ServerGroup } from '../../../../scripts/integration/server-group.mjs';
import { readOptionalChoice, type Profile, quantity } from '../../../../src/model/inputs/profile.ts';
import { countRuns, listMessages, patience, readMilliseconds, readSetting } from './scenario.ts';

/** What a client does with the messages that it has buffered when their channel is closed. */
type OnClose = 'process' | 'discard';

/** A consumer is stopped when a message has run this often, and is still in the queue. */
export const mostRuns = 4;

/** One handler with manual acknowledgements. It reconnects as soon as the broker closes its channel. */
class Consumer {
  readonly processed: number[] = [];
  /** Acknowledgements that were sent on an open channel. */
  readonly acknowledged: number[] = [];
  /** Why the broker closed each channel. */
  readonly errors: string[] = [];
  readonly #profile: Profile;
  readonly #onClose: OnClose;
  readonly #closed = new Set<Channel>();
  #handler = Promise.resolve();
  #opening = Promise.resolve();
  #isStopped = false;

  constructor(profile: Profile, onClose: OnClose) {
    this.#profile = profile;
    this.#onClose = onClose;
  }

  async subscribe(url: string, queue: string): Promise<void> {
    // A channel number that is reused at once can receive the close frame of its predecessor, so each channel has
    // its own connection. That frame then fails only a connection that is no longer in use.
    const connection = await connect(url, { noDelay: true });
    connection.on('error', () => undefined);
    const channel = await connection.createChannel();
    channel.on('error', (error: Error) => this.errors.push(error.message));
    channel.on('close', () => {
      this.#closed.add(channel);
      if (!this.#isStopped) this.#opening = this.subscribe(url, queue);
    });
    await channel.prefetch(readSetting(this.#profile, 'consumer.prefetch'));
    await channel.consume(queue, (message) => {
      if (message !== null) this.#handler = this.#handler.then(() => this.#handle(channel, message));
    });
  }

  /** Waits for the messages that were delivered so far. */
  drain(): Promise<void> {
    return this.#handler;
  }

  /** The connections end with the server. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#opening;
  }

  async #handle(channel: Channel, message: ConsumeMessage): Promise<void> {
    if (this.#isStopped || (this.#closed.has(channel) && this.#onClose === 'discard')) return;
    await sleep(readMilliseconds(this.#profile, 'consumer.workTime'));
    const id = Number(message.content.toString());
    this.processed.push(id);
    try {
      channel.ack(message);
      this.acknowledged.push(id);
    } catch (error) {
      if (!(error instanceof Error && error.name === 'IllegalOperationError')) throw error;
    }
  }
}

async function consume(url: string, profile: Profile, backlog: number, onClose: OnClose) {
  const connection = await connect(url, { noDelay: true });
  const consumer = new Consumer(profile, onClose);
  try {
    const admin = await connection.createConfirmChannel();
    const [queue, dead] = [randomUUID(), randomUUID()];
    const deliveries = quantity(profile, 'source.deliveries') ?? Infinity;
    await admin.assertQueue(dead);
    await admin.assertQueue(queue, {
      deadLetterExchange: '',
      deadLetterRoutingKey: dead,
      arguments: {
        'x-queue-type': readOptionalChoice(profile, 'source.queueType'),
        ...(deliveries < Infinity && { 'x-delivery-limit': deliveries - 1 }),
      },
    });
    for (const message of listMessages(backlog)) admin.sendToQueue(queue, Buffer.from(String(message)));
    await admin.waitForConfirms();
    const deadLettered: number[] = [];
    await admin.consume(dead, (message) => deadLettered.push(Number(message?.content.toString())), { noAck: true });

    await consumer.subscribe(url, queue);
    const { processed, acknowledged, errors } = consumer;
    const isSettled = (): boolean => new Set([...acknowledged, ...deadLettered]).size === backlog;
    await vi.waitUntil(() => isSettled() || countRuns(processed, backlog).includes(mostRuns), patience);
    if (isSettled()) await consumer.drain();
    return { runs: countRuns(processed, backlog), acknowledged: [...acknowledged], deadLettered, errors: [...errors] };
  } finally {
    await consumer.stop();
    await connection.close();
  }
}

/** Starts a server for each consumer_timeout of the profiles. Before RabbitMQ 3.12, it applies to all queues. */
export async function openRabbitmq(profiles: readonly Profile[]) {
  const group = new ServerGroup();
  const close = (): void => group.stop();
  // The servers are in process groups of their own, so they would outlive an interrupted run.
  process.once('exit', close);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.once(signal, () => {
      close();
      process.kill(process.pid, signal);
    });
  const readTimeout = (profile: Profile): number => readMilliseconds(profile, 'source.lease');
  const start = async (timeout: number) =>
    [timeout, await startRabbitmq(group, { consumer_timeout: timeout, channel_tick_interval: 100 })] as const;
  try {
    const urls = new Map(await Promise.all([...new Set(profiles.map(readTimeout))].map(start)));
    return {
      consume: (profile: Profile, backlog: number, onClose: OnClose = 'process') => {
        const url = urls.get(readTimeout(profile));
        if (url === undefined) throw new Error('No server was started for this consumer_timeout.');
        return consume(url, profile, backlog, onClose);
      },
      close,
    };
  } catch (error) {
    close();
    throw error;
  }
}
