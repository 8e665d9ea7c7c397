import { replyText, StoreError } from '../../connections/driver.ts';
import { readRedisInfo, type RedisConnection } from '../../connections/redis.ts';
import type { Entries } from './entries.ts';

const useEmptyServer = 'Start an empty server of the same version (redis-server --port 6380) and measure there.';

/** A cluster with several shards spreads the keys over nodes whose memory one connection cannot read. */
export async function checkSingleShard(client: RedisConnection): Promise<void> {
  if ((await readRedisInfo(client, 'cluster')).get('cluster_enabled') !== '1') return;
  const shards = Number(/^cluster_size:(\d+)/m.exec(replyText(await client.command('CLUSTER', 'INFO')))?.[1]);
  if (shards > 1) {
    throw new StoreError('refused', `the cluster has ${shards} shards; measure supports only one`, useEmptyServer);
  }
}

/** A conservative bound: about twice the overhead of a key while the hash table is resized. */
const overheadBytes = 200;

const printMegabytes = (bytes: number): string => `${Math.ceil(bytes / 1e6).toLocaleString('en')} MB`;

/** Rejects a server on which the load could evict existing keys or reach `maxmemory`. */
export async function checkCapacity(
  client: RedisConnection,
  keys: number,
  { key, value, sets }: Entries,
): Promise<void> {
  const info = await readRedisInfo(client);
  const limit = Number(info.get('maxmemory') ?? 0);
  // Without a limit Redis evicts nothing, whatever its policy.
  if (limit === 0) return;
  const policy = info.get('maxmemory_policy');
  if (policy !== 'noeviction' && [...info.keys()].some((field) => /^db\d+$/.test(field))) {
    const message = `the server has a memory limit and the policy ${policy}, so the load could evict existing keys`;
    throw new StoreError('full', message, useEmptyServer);
  }
  const free = Math.max(0, limit - Number(info.get('used_memory')));
  const needed = keys * ((1 + sets.length) * (key(0).length + overheadBytes) + value(0).length);
  if (needed > free) {
    throw new StoreError(
      'full',
      `the server has ${printMegabytes(free)} free, but ${keys.toLocaleString('en')} keys may need ${printMegabytes(needed)}`,
      'Reduce --rows or raise maxmemory.',
    );
  }
}
