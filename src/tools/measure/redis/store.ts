import { replyText, StoreError, waitFor } from '../../connections/driver.ts';
import { readRedisInfo, readRedisServer, type RedisConnection } from '../../connections/redis.ts';
import type { RowSource } from '../row-source.ts';
import { isSpaceName, markerText, type SpaceName, spacePrefix } from '../../connections/scratch-name.ts';
import type { Leftover, Space, Store } from '../store.ts';
import { describeEntries, type Entries, keyPrefix } from './entries.ts';
import { createRedisSpace, unlinkKeys } from './space.ts';

/** The TTL of the marker key. It outlives the test keys, which expire after one day. */
const markerSeconds = 2 * 86_400;

/**
 * A store on one logical Redis database. Each run of `measure` writes its test keys under its own prefix, and one
 * marker key under the run's full name, by which `--clean` finds the run.
 */
export async function createRedisStore(client: RedisConnection, waitSeconds: number): Promise<Store> {
  const { product, version } = await readRedisServer(client);
  await checkSingleShard(client);
  return {
    server: `${product} ${version}`,
    model: { store: product.toLowerCase(), ...(version !== '' && { storeVersion: version }) },
    batchRows: 2000,
    create: (name, source) => create(client, name, source, waitSeconds),
    leftovers: () => listLeftovers(client),
    drop: (name) => drop(client, name),
    close: client.close,
  };
}

async function create(
  client: RedisConnection,
  name: SpaceName,
  source: RowSource,
  waitSeconds: number,
): Promise<Space> {
  const entries = describeEntries(name, source);
  // The connection name shows that the run is alive, and disappears with the connection.
  await client.command('CLIENT', 'SETNAME', name);
  // Redis reports memory for the whole server, so concurrent runs would count each other's keys.
  if (!(await waitFor(() => isFirst(client), { seconds: waitSeconds }))) {
    throw new StoreError('timeout', 'another measurement is still running on this server', 'Run one at a time.');
  }
  // Capacity is checked before the first write, because even the marker key could evict an existing key.
  await checkCapacity(client, source.count, entries);
  await client.command('SET', name, markerText(name), 'NX', 'EX', String(markerSeconds));
  return createRedisSpace(client, entries);
}

/** Whether this run is the earliest one that is still connected to the server. */
async function isFirst(client: RedisConnection): Promise<boolean> {
  const ownId = Number(replyText(await client.command('CLIENT', 'ID')));
  const list = replyText(await client.command('CLIENT', 'LIST'));
  return !list.split('\n').some((line) => {
    const [, id = '', name = ''] = /^id=(\d+) .*? name=(\S*) /.exec(line) ?? [];
    return isSpaceName(name) && Number(id) < ownId;
  });
}

/** The names of all runs that have a marker key. */
async function listMarkedRuns(client: RedisConnection): Promise<readonly SpaceName[]> {
  const found: SpaceName[] = [];
  for await (const keys of scan(client, `${spacePrefix}*`)) {
    for (const name of keys) {
      if (isSpaceName(name) && (await isMarked(client, name))) found.push(name);
    }
  }
  return [...new Set(found)].toSorted();
}

async function isMarked(client: RedisConnection, name: SpaceName): Promise<boolean> {
  if ((await client.command('TYPE', name)) !== 'string') return false;
  return (await client.command('GET', name)) === markerText(name);
}

async function listLeftovers(client: RedisConnection): Promise<readonly Leftover[]> {
  const found: Leftover[] = [];
  for (const name of await listMarkedRuns(client))
    found.push({ name, inUse: !(await waitFor(() => isFree(client, name))) });
  return found;
}

/** Removes the test keys of a run. The marker key goes last, so that an interrupted removal can be repeated. */
async function drop(client: RedisConnection, name: SpaceName): Promise<void> {
  if (!(await isMarked(client, name))) return;
  if (!(await waitFor(() => isFree(client, name)))) {
    throw new StoreError('in-use', `the keys of ${name} are in use by a running measurement`);
  }
  for await (const keys of scan(client, `${keyPrefix(name)}*`)) {
    await unlinkKeys(client, keys);
  }
  await client.command('DEL', name);
}

/** Whether the run has ended. An active run has a connection with the run's name. */
async function isFree(client: RedisConnection, name: SpaceName): Promise<boolean> {
  const ownId = replyText(await client.command('CLIENT', 'ID'));
  const list = replyText(await client.command('CLIENT', 'LIST'));
  return !list.split('\n').some((line) => line.includes(` name=${name} `) && !line.startsWith(`id=${ownId} `));
}

async function* scan(client: RedisConnection, pattern: string): AsyncGenerator<readonly string[]> {
  let cursor = '0';
  do {
    const reply = await client.command('SCAN', cursor, 'MATCH', pattern, 'COUNT', '5000');
    const parts: readonly unknown[] = Array.isArray(reply) ? reply : [];
    const keys: readonly unknown[] = Array.isArray(parts[1]) ? parts[1] : [];
    yield keys.map(replyText);
    cursor = replyText(parts[0]);
  } while (cursor !== '0' && cursor !== '');
}

const useEmptyServer = 'Start an empty server of the same version (redis-server --port 6380) and measure there.';

/** A cluster with several shards spreads the keys over nodes whose memory one connection cannot read. */
async function checkSingleShard(client: RedisConnection): Promise<void> {
  if ((await readRedisInfo(client, 'cluster')).get('cluster_enabled') !== '1') return;
  const shards = Number(/^cluster_size:(\d+)/m.exec(replyText(await client.command('CLUSTER', 'INFO')))?.[1]);
  if (shards > 1) {
    throw new StoreError('refused', `the cluster has ${shards} shards; measure supports only one`, useEmptyServer);
  }
}

/** A conservative bound on the overhead per key: about twice its real overhead while the hash table is resized. */
const overheadBytes = 200;

const printMegabytes = (bytes: number): string => `${Math.ceil(bytes / 1e6).toLocaleString('en')} MB`;

/** Rejects a server on which the load could evict existing keys or reach `maxmemory`. */
async function checkCapacity(client: RedisConnection, keys: number, { key, value, sets }: Entries): Promise<void> {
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
