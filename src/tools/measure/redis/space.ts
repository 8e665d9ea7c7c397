import { setTimeout as sleep } from 'node:timers/promises';
import { readRedisInfo, type RedisConnection } from '../../connections/redis.ts';
import type { Sizes, Space } from '../store.ts';
import type { Entries } from './entries.ts';

/** One command per key, because Redis Cluster rejects a command whose keys are in different hash slots. */
export async function unlinkKeys(client: RedisConnection, keys: readonly string[]): Promise<void> {
  await client.pipeline(keys.map((key) => ['UNLINK', key]));
}

const expirySeconds = '86400';
const sampledKeys = 100;

/** Inserts, deletes and measures the test keys. They are written with `SET key value EX`, as a consumer would. */
export async function createRedisSpace(
  client: RedisConnection,
  { prefix, key, value, claim, sets }: Entries,
): Promise<Space> {
  // The baseline waits for memory to settle, because a recently emptied hash table shrinks in the background.
  const before = await readSettledMemory(client);
  // Includes the one marker key that identifies this run, which the note below subtracts.
  const existingKeys = Number(await client.command('DBSIZE'));
  let oldest = 0;
  return {
    insert: async (from, to) => {
      await client.pipeline(
        range(from, to).flatMap((arrival) =>
          [...(claim === undefined ? [] : [claim]), value(arrival)].map((text) => [
            'SET',
            key(arrival),
            text,
            'EX',
            expirySeconds,
          ]),
        ),
      );
      for (const set of sets) {
        // `set.rows` is the fraction of the keys that belong to the sorted set.
        const members = range(from, to).filter((arrival) => arrival % 1000 < set.rows * 1000);
        if (members.length === 0) continue;
        await client.pipeline([
          ['ZADD', set.key, ...members.flatMap((arrival) => [String(arrival), key(arrival)])],
          ['EXPIRE', set.key, expirySeconds],
        ]);
      }
    },
    remove: async (from, to) => {
      await unlinkKeys(client, range(from, to).map(key));
      for (const set of sets) await client.command('ZREM', set.key, ...range(from, to).map(key));
      oldest = to;
    },
    vacuum: async () => {},
    sizes: async (): Promise<Sizes> => {
      const parts = await measureParts(client, sets, before);
      const allocator = await detectAllocator(client, prefix);
      const testKeys = Number(await client.command('DBSIZE')) - existingKeys;
      const info = await readRedisInfo(client);
      const memory = Number(info.get('maxmemory'));
      const eviction = info.get('maxmemory_policy');
      return {
        parts,
        allocator,
        ...(memory > 0 && eviction !== undefined && { memoryLimit: { memory, eviction } }),
        notes: [
          await describeMemoryUsage(client, range(oldest, oldest + Math.min(sampledKeys, testKeys)).map(key)),
          ...(existingKeys > 1
            ? [`The database holds ${existingKeys - 1} other keys, which share its hash table.`]
            : []),
          ...(info.get('cluster_enabled') === '1'
            ? ['Cluster mode adds overhead for hash slots, which the estimate does not include.']
            : []),
        ],
      };
    },
  };
}

/** Redis reports only its total memory, so the sorted sets are measured by removing them. */
async function measureParts(client: RedisConnection, sets: Entries['sets'], before: number): Promise<Sizes['parts']> {
  const loaded = await readSettledMemory(client);
  if (sets.length === 0) return [{ role: 'all', part: 'keys', bytes: loaded - before }];
  await unlinkKeys(
    client,
    sets.map(({ key }) => key),
  );
  const withoutSets = await readSettledMemory(client);
  return [
    { role: 'keys', part: 'keys', bytes: withoutSets - before },
    { role: 'secondary indexes', part: 'indexes (sorted sets)', bytes: loaded - withoutSets },
  ];
}

const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from }, (_, index) => from + index);

/** The server's used memory in bytes, without client buffers, which fluctuate. */
async function readUsedMemory(client: RedisConnection): Promise<number> {
  const info = await readRedisInfo(client, 'memory');
  return Number(info.get('used_memory')) - Number(info.get('mem_clients_normal') ?? 0);
}

/**
 * The used memory once it has stopped falling. After a resize, Redis keeps the old hash table until a background rehash
 * has moved every entry.
 */
async function readSettledMemory(client: RedisConnection): Promise<number> {
  const quietMilliseconds = 2000;
  const longestMilliseconds = 60_000;
  const pause = 200;
  let lowest = await readUsedMemory(client);
  let latest = lowest;
  for (let quiet = 0, waited = 0; quiet < quietMilliseconds && waited < longestMilliseconds; waited += pause) {
    await sleep(pause);
    latest = await readUsedMemory(client);
    quiet = lowest - latest > 1024 ? 0 : quiet + pause;
    lowest = Math.min(lowest, latest);
  }
  return latest;
}

/**
 * Detects whether Redis was built with its bundled jemalloc or the system's, which INFO does not distinguish. The
 * bundled one has size classes 8 bytes apart and the system's 16, which shows in the sizes of keys of several lengths.
 */
async function detectAllocator(client: RedisConnection, prefix: string): Promise<'bundled' | 'system'> {
  const usage = async (length: number): Promise<number> => {
    const key = prefix.padEnd(length, '-');
    await client.command('SET', key, '1', 'EX', expirySeconds);
    const bytes = Number(await client.command('MEMORY', 'USAGE', key));
    await client.command('UNLINK', key);
    return bytes;
  };
  const sizes = await Promise.all([14, 20, 28].map(usage));
  return new Set(sizes.map((bytes) => bytes % 16)).size > 1 ? 'bundled' : 'system';
}

async function describeMemoryUsage(client: RedisConnection, keys: readonly string[]): Promise<string> {
  let bytes = 0;
  for (const key of keys) bytes += Number(await client.command('MEMORY', 'USAGE', key));
  const mean = (bytes / Math.max(1, keys.length)).toFixed(1);
  return `MEMORY USAGE reports ${mean} B per key. It excludes the overhead of the hash tables.`;
}
