import { afterAll, describe, expect, test } from 'vitest';
import { ServerGroup } from '../../../scripts/integration/server-group.mjs';
import { defaultLimits, replyText, waitFor } from '../../../src/tools/connections/driver.ts';
import { connectRedis } from '../../../src/tools/connections/redis.ts';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { clean } from '../../../src/tools/measure/clean.ts';
import { keyPrefix } from '../../../src/tools/measure/redis/entries.ts';
import { markerText, newSpaceName } from '../../../src/tools/connections/scratch-name.ts';
import { runInMemory } from '../../cli/program.ts';
import { failure } from './failure.ts';
import { measureJson } from './measure-json.ts';

const group = new ServerGroup();
afterAll(() => group.stop());

async function startRedis(...options: string[]) {
  const port = String(await group.findPort());
  const args = ['--bind', '127.0.0.1', '--port', port, '--save', '', '--dir', group.createFolder(port)];
  await group.start('redis-server', [...args, ...options], /Ready to accept/);
  const url = `redis://127.0.0.1:${port}`;
  return { url, port, ...(await connectRedis(parseStore(url))) };
}

async function startShard(firstSlot: number, lastSlot: number) {
  const bus = String(await group.findPort());
  const node = await startRedis('--cluster-enabled', 'yes', '--cluster-port', bus);
  await node.command('CLUSTER', 'ADDSLOTSRANGE', String(firstSlot), String(lastSlot));
  const isReady = async () => replyText(await node.command('CLUSTER', 'INFO')).includes('cluster_state:ok');
  return { ...node, bus, waitUntilReady: () => waitFor(isReady, { seconds: 60 }) };
}

describe.concurrent('measure on Redis', () => {
  test('accepts an eviction policy only on an empty server', async () => {
    const { url, command } = await startRedis('--maxmemory', '1gb', '--maxmemory-policy', 'volatile-lru');
    const { total } = await measureJson(url, '--rows 60k');
    expect(Math.abs(Number(total.error))).toBeLessThan(0.02);
    await command('SET', 'session:1', 'precious', 'EX', '1000');
    expect(await failure(`${url}/3`)).toContain('could evict existing keys');
    expect(await command('KEYS', '*')).toEqual(['session:1']);
  });

  test('measures a secondary index as a sorted set, and removes it', async () => {
    const { url, command } = await startRedis();
    const { parts } = await measureJson(url, '--rows 60k --churn 1 --set inbox.indexes=[{"type":"timestamp"}]');
    expect(parts.map(({ part }) => part)).toEqual(['keys', 'indexes (sorted sets)']);
    for (const { error } of parts) expect(Math.abs(Number(error))).toBeLessThan(0.03);
    expect(await command('DBSIZE')).toBe(0);
  });

  test('rejects a server without enough free memory', async () => {
    const { url } = await startRedis('--maxmemory', '10mb');
    const { code, stderr } = await runInMemory(['measure', '--store', url]);
    expect(code).toBe(3);
    expect(stderr).toMatch(/has \d+ MB free, but 200,000 keys may need \d+ MB/);
  });

  test('measures, deletes and cleans on a cluster with one shard', async () => {
    const { url, command, waitUntilReady } = await startShard(0, 16_383);
    await waitUntilReady();
    expect((await measureJson(url, '--rows 5k --churn 1')).notes.join()).toContain('Cluster mode');
    expect(await command('DBSIZE')).toBe(0);
    const name = newSpaceName();
    await command('SET', name, markerText(name));
    for (const suffix of ['a', 'b', 'c']) await command('SET', keyPrefix(name) + suffix, '1');
    await clean(parseStore(url), defaultLimits);
    expect(await command('DBSIZE')).toBe(0);
  });

  test('rejects a cluster with several shards before writing', async () => {
    const [first, second] = await Promise.all([startShard(0, 0), startShard(1, 16_383)]);
    await first.command('CLUSTER', 'MEET', '127.0.0.1', second.port, second.bus);
    for (const { url, command, waitUntilReady } of [first, second]) {
      await waitUntilReady();
      expect(await failure(url)).toMatch(/^the cluster has 2 shards/);
      expect(await command('DBSIZE')).toBe(0);
    }
  });

  test('keeps concurrent runs from counting each other', async () => {
    const { url } = await startRedis();
    const results = await Promise.all([measureJson(url, '--rows 100k'), measureJson(url, '--rows 100k')]);
    for (const { total } of results) expect(Math.abs(Number(total.error))).toBeLessThan(0.01);
  });

  test('exits with 3 when the server stops during the load', async () => {
    const { url, command } = await startRedis();
    const running = runInMemory(['measure', '--store', url, '--rows', '20M']);
    await waitFor(async () => Number(await command('DBSIZE')) > 1, { seconds: 60 });
    await expect(command('SHUTDOWN', 'NOSAVE')).rejects.toMatchObject({ kind: 'lost' });
    expect(await running).toMatchObject({ code: 3, stderr: expect.stringContaining('measure --clean') });
  });
});
