import { replyText, StoreError, waitFor } from '../../connections/driver.ts';
import { readRedisServer, type RedisConnection } from '../../connections/redis.ts';
import type { RowSource } from '../row-source.ts';
import { isSpaceName, markerText, type SpaceName, spacePrefix } from '../../connections/scratch-name.ts';
import type { Leftover, Space, Store } from '../store.ts';
import { describeEntries, keyPrefix } from './entries.ts';
import { checkCapacity, checkSingleShard } from './preflight.ts';
import { redisSpace, unlinkKeys } from './space.ts';

/** Keys of a run expire by themselves after a day, its marker after two. */
const markerSeconds = 2 * 86_400;

/** A logical database of Redis, in which a run has a key prefix of its own, and a marker key under its full name. */
export async function createRedisStore(client: RedisConnection, waitSeconds: number): Promise<Store> {
  const { product, version } = await readRedisServer(client);
  await checkSingleShard(client);
  return {
    server: `${product} ${version}`,
    model: { store: product.toLowerCase(), ...(version !== '' && { storeVersion: version }) },
    batchRows: 2000,
    create: (name, source) => create(client, name, source, waitSeconds),
    leftovers: () => leftovers(client),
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
  // Before the first write: even the marker could evict a key.
  await checkCapacity(client, source.count, entries);
  await client.command('SET', name, markerText(name), 'NX', 'EX', String(markerSeconds));
  return redisSpace(client, entries);
}

/** Whether no measurement that connected before this one is still going. */
async function isFirst(client: RedisConnection): Promise<boolean> {
  const own = Number(replyText(await client.command('CLIENT', 'ID')));
  const list = replyText(await client.command('CLIENT', 'LIST'));
  return !list.split('\n').some((line) => {
    const [, id = '', name = ''] = /^id=(\d+) .*? name=(\S*) /.exec(line) ?? [];
    return isSpaceName(name) && Number(id) < own;
  });
}

async function marked(client: RedisConnection): Promise<readonly SpaceName[]> {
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

async function leftovers(client: RedisConnection): Promise<readonly Leftover[]> {
  const found: Leftover[] = [];
  for (const name of await marked(client)) found.push({ name, inUse: !(await waitFor(() => isFree(client, name))) });
  return found;
}

/** Removes the keys under the prefix of a run, and its marker last: what is interrupted can be done again. */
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

/** Whether no other connection carries the name. */
async function isFree(client: RedisConnection, name: SpaceName): Promise<boolean> {
  const own = replyText(await client.command('CLIENT', 'ID'));
  const list = replyText(await client.command('CLIENT', 'LIST'));
  return !list.split('\n').some((line) => line.includes(` name=${name} `) && !line.startsWith(`id=${own} `));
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
