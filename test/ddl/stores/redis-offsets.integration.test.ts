// Runs the scripts for stored offsets on servers of its own, which it can kill, restore and join to a cluster.
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { createClient, createCluster } from 'redis';
import * as v from 'valibot';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { ServerGroup } from '../../../scripts/integration/server-group.mjs';
import { loadProfile, plan } from '../../../src/index.ts';
import { oneOf, race } from '../conformance/handler.ts';
import { writeFiles } from '../write-files.ts';

const group = new ServerGroup();
afterAll(() => group.stop());

const patience = { timeout: 30_000 };
const logId = 'q1Sh-9_ISia_zwGINzRvyQ';

async function startRedis(options: readonly string[] = [], folder?: string) {
  const port = String(await group.findPort());
  const dir = folder ?? group.createFolder(port);
  const listener = ['--bind', '127.0.0.1', '--port', port];
  await group.start('redis-server', [...listener, '--save', '', '--dir', dir, ...options], /Ready to accept/);
  return { url: `redis://127.0.0.1:${port}`, port, dir };
}

async function connect(url: string) {
  const client = createClient({ url, socket: { reconnectStrategy: false } });
  // A killed server also fails the next command, which is where a test sees it.
  client.on('error', () => {});
  onTestFinished(() => (client.isOpen ? client.destroy() : undefined));
  return client.connect();
}

/** What the clients of a node and of a cluster share. */
interface Client {
  readonly eval: (script: string, options: { keys: string[]; arguments: string[] }) => Promise<unknown>;
  readonly hGet: (key: string, field: string) => Promise<unknown>;
}

interface LogRecord {
  readonly offset: string;
  readonly id: string;
  readonly amount: string;
}

/** The offsets have gaps, and each amount is a digit of the balance, which so shows how often it was applied. */
const records = [
  { offset: '0', id: 'order-1', amount: '1' },
  { offset: '3', id: 'order-2', amount: '10' },
  { offset: '9', id: 'order-3', amount: '100' },
  { offset: '10', id: 'order-4', amount: '1000' },
] as const;
const [first, second, third] = records;

const designs = [
  { name: 'with ids', hasIds: true, flags: '--design stored-offsets --resend-delay 10min' },
  { name: 'without ids', hasIds: false, flags: '--design stored-offsets-only --resend-delay none' },
];

describe.each(designs)('stored offsets $name', ({ hasIds, flags }) => {
  const log = hasIds ? [...records, { ...first, offset: '12' }, { ...third, offset: '13' }] : records;

  /** A consumer of one partition that follows the comments of the scripts. */
  async function openConsumer(client: Client, tag = '{7}', source = 'kafka', edit = (script: string) => script) {
    const { read } = await writeFiles(`--source ${source} --database redis --throughput 2000/s ${flags}`);
    const [offsetKey, account] = [`offset:billing-consumer:order-events:${tag}`, `${tag}:account`];
    const run = async (name: string, keys: string[], ...values: readonly string[]) =>
      v.parse(
        v.string(),
        await client.eval(edit(read(`consumer.${name}.lua`)), { keys, arguments: [logId, ...values] }),
      );
    const resume = () => run('resume_partition', [offsetKey]);
    const apply = (previous: string, { offset, id, amount }: LogRecord) =>
      hasIds
        ? run('apply_once', [`dedup:billing:${tag}:${id}`, account, offsetKey], previous, offset, amount)
        : run('advance_offset', [offsetKey, account], previous, offset, amount);
    /** Seeks to the stored offset, and applies up to `count` records. */
    const consume = async (count = Infinity): Promise<void> => {
      let previous = await resume();
      for (const record of log.filter(({ offset }) => BigInt(offset) > BigInt(previous)).slice(0, count)) {
        if ((await apply(previous, record)) === 'fenced') return consume(count);
        previous = record.offset;
      }
      return undefined;
    };
    return {
      offsetKey,
      account,
      resume,
      apply,
      consume,
      register: (offset = '-1') => run('add_partition', [offsetKey], offset),
      skip: (previous: string, offset: string) => run('advance_offset', [offsetKey], previous, offset),
      readState: async () => ({ offset: await resume(), balance: Number(await client.hGet(account, 'balance')) }),
    };
  }

  const finished = { offset: log.at(-1)?.offset, balance: 1111 };

  let url = '';
  beforeAll(async () => {
    ({ url } = await startRedis());
  });

  async function start(source = 'kafka', offset = '-1') {
    const client = await connect(url);
    await client.flushAll();
    const consumer = await openConsumer(client, '{7}', source);
    expect(await consumer.register(offset)).toBe('added');
    return { client, consumer };
  }

  test('a crash before the script leaves the record to the next consumer', async () => {
    const { client, consumer } = await start();
    await consumer.consume(1);
    client.destroy();
    await expect(consumer.apply(first.offset, second)).rejects.toThrow('closed');
    const next = await openConsumer(await connect(url));
    expect(await next.readState()).toEqual({ offset: first.offset, balance: 1 });
    await next.consume();
    expect(await next.readState()).toEqual(finished);
  });

  test('a crash after the script does not repeat the record, even if the broker delivers it again', async () => {
    const { client, consumer } = await start();
    await consumer.consume(2);
    client.destroy();
    const next = await openConsumer(await connect(url));
    expect(await next.register()).toBe('exists');
    expect(await next.apply(first.offset, second)).toBe('fenced');
    await expect(next.apply(second.offset, second)).rejects.toThrow('offset must follow previous');
    await next.consume();
    expect(await next.readState()).toEqual(finished);
  });

  test('a killed server recovers offsets and effects together from its append-only file', async () => {
    const options = ['--appendonly', 'yes'];
    const server = await startRedis(options);
    const client = await connect(server.url);
    const consumer = await openConsumer(client);
    await consumer.register();
    await consumer.consume(2);
    process.kill(Number(/process_id:(\d+)/.exec(await client.info('server'))?.[1]), 'SIGKILL');
    const next = await openConsumer(await connect((await startRedis(options, server.dir)).url));
    await next.consume();
    expect(await next.readState()).toEqual(finished);
  });

  test('consumers that share a partition apply each record once', async () => {
    const { consumer } = await start();
    const openOther = async () => openConsumer(await connect(url));
    const others = await Promise.all([openOther(), openOther()]);
    expect(await race((worker) => (others[worker % 2] ?? consumer).apply('-1', first))).toEqual(
      oneOf('applied', 'fenced'),
    );
    expect(await consumer.apply(second.offset, third)).toBe('fenced');
    await Promise.all(others.map((other) => other.consume()));
    expect(await consumer.readState()).toEqual(finished);
  });

  test('a write that fails stores neither the id nor the offset, so the record is retried', async () => {
    const { client, consumer } = await start();
    await client.set(consumer.account, 'not a hash');
    await expect(consumer.consume()).rejects.toThrow('WRONGTYPE');
    expect([await consumer.resume(), await client.keys('dedup:*')]).toEqual(['-1', []]);
    await client.del(consumer.account);
    await consumer.consume();
    expect(await consumer.readState()).toEqual(finished);
  });

  const addWrite = (write: string) => (script: string) =>
    script.replace("redis.call('HINCRBY'", `${write}\n  redis.call('HINCRBY'`);

  test('a write before the failed one stays and is repeated, as the comments warn', async () => {
    const { client } = await start();
    const consumer = await openConsumer(client, '{7}', 'kafka', addWrite("redis.call('HINCRBY', KEYS[2], 'count', 1)"));
    await expect(consumer.apply('-1', { ...first, amount: 'not a number' })).rejects.toThrow('not an integer');
    expect(await consumer.apply('-1', first)).toBe('applied');
    expect({ ...(await client.hGetAll(consumer.account)) }).toEqual({ count: '2', balance: '1' });
  });

  test('full memory stops a script before its first write, and never after it', async () => {
    const client = await connect((await startRedis()).url);
    const fill = addWrite("redis.call('HSET', KEYS[2], 'filler', string.rep('x', 8e6))");
    const consumer = await openConsumer(client, '{7}', 'kafka', fill);
    await consumer.register();
    await client.configSet('maxmemory', '6mb');
    expect(await consumer.apply('-1', first)).toBe('applied');
    await expect(consumer.apply(first.offset, second)).rejects.toThrow('OOM');
    expect(await consumer.readState()).toEqual({ offset: first.offset, balance: 1 });
    expect(await client.keys('dedup:*')).toHaveLength(hasIds ? 1 : 0);
  });

  test('after the restore of an older snapshot, a consumer is fenced and recovers by seeking', async () => {
    const server = await startRedis();
    const client = await connect(server.url);
    const consumer = await openConsumer(client);
    await consumer.register();
    await consumer.consume(1);
    await client.sendCommand(['SAVE']);
    await consumer.consume(2);
    const folder = group.createFolder(`${server.port}-restored`);
    copyFileSync(join(server.dir, 'dump.rdb'), join(folder, 'dump.rdb'));
    const restored = await openConsumer(await connect((await startRedis([], folder)).url));
    expect(await restored.apply(third.offset, records[3])).toBe('fenced');
    expect(await restored.readState()).toEqual({ offset: first.offset, balance: 1 });
    await restored.consume();
    expect(await restored.readState()).toEqual(finished);
  });

  test('a lost offset stops the consumer', async () => {
    const { client, consumer } = await start();
    await client.del(consumer.offsetKey);
    expect(await consumer.apply('-1', first)).toBe('fenced');
    await expect(consumer.resume()).rejects.toThrow('has no stored offset');
    await expect(consumer.register('undefined')).rejects.toThrow('offset in digits');
    expect(await client.dbSize()).toBe(0);
  });

  test('a skipped record moves only the offset, which has no TTL', async () => {
    const { client, consumer } = await start();
    expect([await consumer.skip('-1', '5'), await consumer.skip('-1', '6')]).toEqual(['applied', 'fenced']);
    expect([await consumer.resume(), await client.dbSize(), await client.ttl(consumer.offsetKey)]).toEqual([
      '5',
      1,
      -1,
    ]);
  });

  test.each([
    ['kafka', 2n ** 53n],
    ['kinesis', 10n ** 128n],
  ])('offsets of %s that are equal as doubles stay apart', async (source, base) => {
    const [stored, next, later] = [String(base), String(base + 1n), String(base + 2n)];
    const { consumer } = await start(source, stored);
    expect(await consumer.apply(next, { ...first, offset: later })).toBe('fenced');
    expect(await consumer.apply(stored, { ...first, offset: next })).toBe('applied');
    for (const offset of [stored, `0${next}`, '1e+200', ''])
      await expect(consumer.apply(next, { ...second, offset })).rejects.toThrow('offset must follow previous');
    expect(await consumer.readState()).toEqual({ offset: next, balance: 1 });
  });

  test('an offset takes the memory that the plan gives it', async () => {
    const { client, consumer } = await start('kafka', '1234567890');
    const values = {
      'source.system': 'kafka',
      'effect.system': 'redis',
      'workload.throughput': '2000/s',
      'source.partitions': '1',
    };
    const { figures } = plan(loadProfile({ values }));
    // MEMORY USAGE leaves out the slot of the key in the hash table.
    const measured = Number(await client.memoryUsage(consumer.offsetKey)) + 8;
    expect(Math.abs(Number(figures.get('position.bytes')?.value) / measured - 1)).toBeLessThan(0.1);
  });

  test('on a cluster, the hash tag keeps a partition on one shard, and without it nothing is written', async () => {
    const startShard = async (from: number, to: number) => {
      const bus = String(await group.findPort());
      const node = await startRedis(['--cluster-enabled', 'yes', '--cluster-port', bus]);
      const client = await connect(node.url);
      await client.clusterAddSlotsRange({ start: from, end: to });
      return { ...node, bus, client };
    };
    const shards = await Promise.all([startShard(0, 5460), startShard(5461, 10_922), startShard(10_923, 16_383)]);
    for (const { port, bus } of shards.slice(1))
      await shards[0].client.sendCommand(['CLUSTER', 'MEET', '127.0.0.1', port, bus]);
    for (const { client } of shards)
      await expect.poll(() => client.clusterInfo(), patience).toContain('cluster_state:ok');
    const cluster = await createCluster({ rootNodes: [{ url: shards[0].url }] }).connect();
    onTestFinished(() => cluster.destroy());
    const countKeys = () => Promise.all(shards.map(({ client }) => client.dbSize()));

    // The slots of these tags are 13,907, 9,842 and 1,584.
    for (const tag of ['{0}', '{1}', '{3}']) {
      const consumer = await openConsumer(cluster, tag);
      await consumer.register();
      await consumer.consume();
      expect(await consumer.readState()).toEqual(finished);
    }
    expect(await countKeys()).toEqual(Array(3).fill(hasIds ? 6 : 2));

    const untagged = await openConsumer(cluster, '7');
    await untagged.register();
    const before = await countKeys();
    await expect(untagged.apply('-1', first)).rejects.toThrow('CROSSSLOT');
    expect([await untagged.resume(), await countKeys()]).toEqual(['-1', before]);
  });
});
