import { setTimeout as sleep } from 'node:timers/promises';
import { replyText } from '../../connections/driver.ts';
import { connectRedis, readRedisServer, type RedisConnection } from '../../connections/redis.ts';
import { spacePrefix } from '../../connections/scratch-name.ts';
import type { BrokerAddress } from './address.ts';
import {
  type BrokerAdapter,
  consumerGroups,
  type Handler,
  type SubscribeOptions,
  type Subscription,
} from './broker.ts';
import { decodePayload, type Delivery, encodePayload, type Payload } from './message.ts';

const group = consumerGroups.main;
const claimMilliseconds = 100;
const fullBufferMilliseconds = 10;

interface Entry {
  readonly id: string;
  readonly payload: Payload;
}

const connect = (address: BrokerAddress): Promise<RedisConnection> => connectRedis({ ...address, kind: 'redis' });

const nameDeadLetterStream = (queue: string): string => `${queue}_dead`;

const toList = (reply: unknown): readonly unknown[] => (Array.isArray(reply) ? reply : []);

const parseEntries = (reply: unknown): readonly Entry[] =>
  toList(reply)
    .map(toList)
    .map(([id, fields]) => ({ id: replyText(id), payload: decodePayload(replyText(toList(fields)[1])) }));

/** Redis Streams: one stream and group. With a lease, consumers claim idle entries with XAUTOCLAIM. */
export const redisStreams: BrokerAdapter = {
  open: async (address) => {
    const redis = await connect(address);
    const { product, version } = await readRedisServer(redis).catch(async (error: unknown) => {
      await redis.close();
      throw error;
    });
    return {
      server: `${product} ${version}`,
      create: async (queues) => {
        for (const queue of queues) await redis.command('XGROUP', 'CREATE', queue, group, '0', 'MKSTREAM');
      },
      publish: async (queue, messages) => {
        await redis.pipeline(messages.map((message) => ['XADD', queue, '*', 'm', encodePayload(message)]));
      },
      backlog: async (queue) => {
        const fields = toList(toList(await redis.command('XINFO', 'GROUPS', queue))[0]);
        const readField = (name: string): string => replyText(fields[fields.indexOf(name) + 1]);
        const unread = await redis.command('XRANGE', queue, `(${readField('last-delivered-id')}`, '+');
        return toList(unread).length + Number(readField('pending'));
      },
      deadLetters: async (queue) =>
        parseEntries(await redis.command('XRANGE', nameDeadLetterStream(queue), '-', '+')).map(
          ({ payload }) => payload.message,
        ),
      queues: async () => {
        const names: string[] = [];
        let cursor = '0';
        do {
          const [next, keys] = toList(
            await redis.command('SCAN', cursor, 'MATCH', `${spacePrefix}*`, 'COUNT', '1000', 'TYPE', 'stream'),
          );
          names.push(...toList(keys).map(replyText));
          cursor = replyText(next);
        } while (cursor !== '0' && cursor !== '');
        return names;
      },
      markActive: async (name) => void (await redis.command('CLIENT', 'SETNAME', name)),
      isActive: async (name) => replyText(await redis.command('CLIENT', 'LIST')).includes(`name=${name} `),
      remove: async (queues) => {
        // One key per command: Redis Cluster rejects keys of different hash slots.
        await redis.pipeline([...queues.map(nameDeadLetterStream), ...queues].map((key) => ['DEL', key]));
      },
      close: redis.close,
    };
  },
  openReader: async (address) => {
    const shared = await connect(address);
    const connections = [shared];
    let isOpen = true;
    return {
      subscribe: async (queue, options, handler) => {
        const blocking = await connect(address);
        connections.push(blocking);
        return subscribe({ shared, blocking, isOpen: () => isOpen }, queue, options, handler);
      },
      close: async () => {
        isOpen = false;
        for (const connection of connections) await connection.close();
      },
    };
  },
};

interface ReaderConnections {
  readonly shared: RedisConnection;
  /** XREADGROUP blocks its connection, so each stream has its own. */
  readonly blocking: RedisConnection;
  readonly isOpen: () => boolean;
}

function subscribe(
  { shared, blocking, isOpen }: ReaderConnections,
  queue: string,
  { prefetch, settings, member }: SubscribeOptions,
  { handle, failed }: Handler,
): Subscription {
  const ids = new WeakMap<Delivery, string>();
  const unacknowledged = new Set<string>();
  const deliver = ({ id, payload }: Entry, redelivered: boolean): void => {
    const delivery = { ...payload, redelivered };
    ids.set(delivery, id);
    unacknowledged.add(id);
    void handle(delivery);
  };
  const read = async (count: string): Promise<void> => {
    const reply = await blocking.command(
      'XREADGROUP',
      'GROUP',
      group,
      member,
      'COUNT',
      count,
      'BLOCK',
      '100',
      'STREAMS',
      queue,
      '>',
    );
    for (const entry of parseEntries(toList(toList(reply)[0])[1])) deliver(entry, false);
  };
  // Redis counts deliveries but enforces no limit, so the claiming consumer does.
  const isOverLimit = async ({ id }: Entry): Promise<boolean> => {
    if (settings.deliveries === undefined) return false;
    const [pending] = toList(await shared.command('XPENDING', queue, group, id, id, '1'));
    return Number(toList(pending)[3]) > settings.deliveries;
  };
  const claim = async (count: string, lease: number): Promise<void> => {
    const reply = await shared.command(
      'XAUTOCLAIM',
      queue,
      group,
      member,
      String(Math.round(lease * 1000)),
      '0-0',
      'COUNT',
      count,
    );
    for (const entry of parseEntries(toList(reply)[1])) {
      if (await isOverLimit(entry)) {
        await shared.command('XADD', nameDeadLetterStream(queue), '*', 'm', encodePayload(entry.payload));
        await shared.command('XACK', queue, group, entry.id);
      } else deliver(entry, true);
    }
    await sleep(claimMilliseconds);
  };
  const keepFilling = async (fill: (count: string) => Promise<void>): Promise<void> => {
    try {
      while (isOpen()) {
        const room = prefetch - unacknowledged.size;
        await (room > 0 ? fill(String(room)) : sleep(fullBufferMilliseconds));
      }
    } catch (error) {
      if (isOpen()) failed(error);
    }
  };
  const { lease } = settings;
  void keepFilling(read);
  if (lease !== undefined) void keepFilling((count) => claim(count, lease));
  return {
    acknowledge: async (deliveries) => {
      const acknowledged = deliveries.flatMap((delivery) => ids.get(delivery) ?? []);
      for (const id of acknowledged) unacknowledged.delete(id);
      if (acknowledged.length > 0) await shared.command('XACK', queue, group, ...acknowledged);
    },
    // Redis has no negative acknowledgement. The entry stays pending until it is claimed.
    reject: (delivery) => {
      unacknowledged.delete(ids.get(delivery) ?? '');
      return Promise.resolve();
    },
  };
}
