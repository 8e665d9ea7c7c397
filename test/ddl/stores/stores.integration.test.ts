import { createClient } from 'redis';
import { describe, expect, onTestFinished, test } from 'vitest';
import { services } from '../../services.ts';
import { countOutcomes, day, type Message, oneOf, race } from '../conformance/handler.ts';
import { writeFiles } from '../write-files.ts';
import { moduleStores, redisStores, stores } from './stores.ts';

// What the stores without SQL must do beyond the conformance suites.

const message = { message_key: 'order-1' };
const effect = 'working';
const patience = { timeout: 30_000 };

/** Rounds to 100 s, to allow for the time that the test takes. */
const expectTtl = (seconds: number, expected: number): void => expect(seconds).toBeCloseTo(expected, -2);

describe.each(stores)('$name', ({ id, install }) => {
  const inbox = '--preset small-webhooks --design inbox-table';
  const installTogether = async (flags: string) => install(await writeFiles(`${inbox} --database ${id} ${flags}`));
  const installClaims = async (flags: string) =>
    install(await writeFiles(`--preset redis-dedup-set --design claim --set inbox.store=${id} ${flags}`));

  // moto never removes an expired item, so there the condition must accept it.
  test('a key is accepted again after the window', async () => {
    const { run } = await installTogether('--window 1s');
    await run('applyOnce', message, { effect });
    await expect.poll(() => run('applyOnce', message, { effect }), patience).toBe('applied');
  });

  test('keys that do not commit with the effect get the conditional write alone', async () => {
    const files = await writeFiles(`${inbox} --set inbox.store=${id} --window 1d`);
    const text = files.names.map(files.read).join('');
    expect(text).toContain('The key does not commit with the effect');
    expect(text).not.toMatch(/apply_?once/i);
    const { run, readTtl } = await install(files);
    expect(await race(() => run('insertKey', message))).toEqual(oneOf('new', 'duplicate'));
    expectTtl(await readTtl('order-1'), day);
  });

  test('a client that repeats its claim keeps it', async () => {
    const { run, readTtl } = await installClaims('--window 1d --set inbox.claim.expiry=5min');
    expect(await countOutcomes(2, () => run('claimKey', message, { token: '$first' }))).toEqual({ claimed: 2 });
    expectTtl(await readTtl('order-1'), 300);
  });

  test.each([
    ['applyOnce', `${inbox} --database ${id}`, { effect }],
    ['insertKey', `${inbox} --set inbox.store=${id}`, {}],
    ['claimKey', `--preset redis-dedup-set --design claim --set inbox.store=${id}`, { token: 'first' }],
  ] as const)('%s fails for other data under the key, and leaves it unchanged', async (name, flags, options) => {
    const { run, plant } = await install(await writeFiles(flags));
    const read = await plant('order-1');
    const planted = await read();
    for (let attempt = 0; attempt < 2; attempt += 1)
      await expect(run(name, message, options)).rejects.toThrow(/did not write|not a dedup key|ConditionalCheckFailed/);
    expect(await read()).toEqual(planted);
  });

  test('code without claims does not treat an unfinished claim as a duplicate', async () => {
    const { run, deploy } = await installTogether('--set inbox.claim.expiry=5min');
    await run('claimKey', message, { token: 'crashed' });
    await deploy(await writeFiles(`${inbox} --database ${id}`));
    await expect(run('applyOnce', message, { effect })).rejects.toThrow(
      /did not write|is claimed|ConditionalCheckFailed/,
    );
  });

  test('a released claim is free at once, also in an inbox', async () => {
    const { run } = await install(await writeFiles(`${inbox} --set inbox.store=${id} --set inbox.claim.expiry=5min`));
    await run('claimKey', message, { token: 'first' });
    expect(await run('releaseClaim', message, { token: 'first' })).toBe('released');
    expect(await run('claimKey', message, { token: 'second' })).toBe('claimed');
  });

  test('without a stated expiry, a claim lasts twice the longest processing time', async () => {
    const { run, readTtl } = await installClaims('--set consumer.slowTime=10min');
    await run('claimKey', message, { token: 'first' });
    expectTtl(await readTtl('order-1'), 1200);
  });

  test('a claim in the store of the effect is completed together with the effect', async () => {
    const { run, readBalance } = await installTogether('--window 1d --set inbox.claim.expiry=5min');
    const token = 'owner';
    await run('claimKey', message, { token });
    expect(await run('completeClaim', message, { token: 'stalled', effect })).toBe('lost');
    await expect(run('completeClaim', message, { token, effect: 'failing' })).rejects.toThrow(/failed|not an integer/i);
    expect(await race(() => run('completeClaim', message, { token, effect }))).toEqual(oneOf('completed', 'lost'));
    expect(await readBalance()).toBe(1);
  });
});

describe.each(moduleStores)('$name', ({ id, install }) => {
  test('the parts of a key stay apart, and a missing one is an error', async () => {
    const { run } = await install(await writeFiles(`--preset outbox-relay --for ${id}`));
    expect(await run('applyOnce', { handler: 'a:b', message_key: 'c' }, { effect })).toBe('applied');
    expect(await run('applyOnce', { handler: 'a', message_key: 'b:c' }, { effect })).toBe('applied');
    expect(await run('applyOnce', { handler: 'b', message_key: 'b:c' }, { effect })).toBe('applied');
    expect(await run('applyOnce', message, { effect })).toBe('invalid');
  });

  test.each([Number.NaN, 2 ** 53, false])(
    '%s is rejected as a key, because different ids could produce it',
    async (message_key) => {
      const { run } = await install(await writeFiles(`--preset small-webhooks --for ${id}`));
      expect(await run('applyOnce', { message_key }, { effect })).toBe('invalid');
    },
  );
});

describe.each(stores)('$name', ({ id, install }) => {
  // Redis does not stand in for the database of another plan.
  test.each([`--database ${id} --design stored-offsets`, ...(id === 'redis' ? [] : [`--for ${id}`])])(
    'with %s, the keys of the ledger outlast its outage of 2 h and a resend after 10 min',
    async (flags) => {
      const { run, age, clean } = await install(await writeFiles(`--preset payments-ledger ${flags}`));
      const partition = { consumer_group: 'ledger', topic: 'payments', log_id: 'log-1', partition_number: 0 };
      await run('addPartition', { ...partition, offset: 0 });
      let offset = 0;
      const deliver = (next: Message) =>
        run('applyOnce', { ...partition, ...next, previous: offset, offset: (offset += 1) }, { effect });
      expect(await countOutcomes(20, deliver)).toEqual({ applied: 20 });
      await age(130 * 60);
      await clean();
      expect(await countOutcomes(20, deliver)).toEqual({ duplicate: 20 });
    },
  );

  test.each([
    ['kafka', { partition_number: 0 }, '-1', ''],
    ['kinesis', { shard_id: 'shardId-000000000000' }, '', '4'.repeat(55)],
  ])('stored offsets of %s stop a redelivery, and their keys stop a resend', async (source, shard, start, digits) => {
    const flags = `--source ${source} --database ${id} --throughput 500/s --design stored-offsets`;
    const { run, readBalance } = await install(await writeFiles(`${flags} --set producer.upstreamHorizon=10min`));
    const partition = { consumer_group: 'ledger', topic: 'payments', log_id: 'log-1', ...shard };
    const deliver = (previous: string, offset: string, more: Message = {}) =>
      run('applyOnce', { ...partition, ...message, previous, offset, ...more }, { effect });
    const [first = '', second = '', third = ''] = [1, 4, 7].map((last) => digits + last);
    // For DynamoDB, the code only builds the request, which finds no item.
    expect(await run('resumePartition', partition).catch(String)).toMatch(
      id === 'dynamodb' ? /^$/ : /payments.* has no stored offset/,
    );
    await run('addPartition', { ...partition, offset: start });
    expect(await race(() => deliver(start, first))).toEqual(oneOf('applied', 'fenced'));
    expect(await deliver(first, second)).toBe('duplicate');
    expect(await deliver(second, third, { message_key: 'order-2', log_id: 'log-2' })).toBe('fenced');
    await expect(deliver(second, first)).rejects.toThrow('offset must follow previous');
    await run('addPartition', { ...partition, offset: start });
    expect(await run('resumePartition', partition)).toBe(second);
    expect(await run('resumePartition', { ...partition, log_id: 'log-2' }).catch(String)).toContain(
      id === 'dynamodb' ? second : 'another log (log-1, not log-2)',
    );
    expect(await run('advanceOffset', { ...partition, previous: second, offset: third }, { effect })).toBe('applied');
    expect(await readBalance()).toBe(2);
  });

  test('a message that upstream cannot resend gets the shorter window', async () => {
    const producer =
      '--set producer.upstreamHorizon=1h --set producer.upstreamShare=10% --set horizons.producerRetry=2min --set horizons.outage=none';
    const database = id === 'redis' ? id : 'postgres';
    const flags = `--source kinesis --database ${database} --throughput 500/s --design stored-offsets ${producer} --for ${id}`;
    const { run, readTtl } = await install(await writeFiles(flags));
    const partition = { consumer_group: 'ledger', topic: 'payments', log_id: 'log-1', shard_id: 'shard' };
    await run('addPartition', { ...partition, offset: '' });
    await run('applyOnce', { ...partition, previous: '', offset: '1', message_key: 'a' }, { effect });
    await run(
      'applyOnce',
      { ...partition, previous: '1', offset: '2', message_key: 'b', resendable: false },
      { effect },
    );
    // 62 min plus 20%, and 2 min plus one.
    expectTtl(await readTtl('a'), 62 * 60 * 1.2);
    expectTtl(await readTtl('b'), 180);
  });
});

describe.each(redisStores)('$name', ({ install }) => {
  test('a message key can be the name of the business data that it changes', async () => {
    const { run } = await install(await writeFiles('--source sqs --database redis --throughput 10/s'));
    const deliver = (message_key: string) => run('applyOnce', { message_key, account: 'order:7' }, { effect });
    expect([await deliver('other'), await deliver('order:7'), await deliver('order:7')]).toEqual([
      'applied',
      'applied',
      'duplicate',
    ]);
  });
});

test('a counter without a TTL is not mistaken for a dedup key', async () => {
  const { read } = await writeFiles('--source sqs --database redis --throughput 10/s');
  const client = await createClient({ url: services.redis }).connect();
  const keys = ['ddl-test:counter', 'ddl-test:account'];
  onTestFinished(async () => {
    await client.del(keys);
    client.destroy();
  });
  await client.incr('ddl-test:counter');
  await expect(client.eval(read('consumer.apply_once.lua'), { keys, arguments: ['1'] })).rejects.toThrow(
    'did not write',
  );
});
