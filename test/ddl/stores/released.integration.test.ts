import { readFileSync } from 'node:fs';
import { MongoClient } from 'mongodb';
import { describe, expect, test } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { services } from '../../services.ts';
import { countOutcomes, type Message } from '../conformance/handler.ts';
import { describeInsert } from '../conformance/row.ts';
import { writeFiles, type Written } from '../write-files.ts';
import { createTable, send } from './dynamodb.ts';
import { openScratchDatabase } from './mongodb.ts';
import { call, importFiles, readEarlierNames } from './store.ts';
import { redisStores, releasedStores } from './stores.ts';

// Each test stores keys with the code that a release printed, and then runs the current code on the same data.

const message = { message_key: 'order-1' };
const effect = 'working';

/** A released script as the files of `ddl --directory`. */
function readReleased(store: string, design: string, release = '7136128'): Written {
  const file =
    release === '7136128'
      ? `../released/7136128-${store}-${design}.txt`
      : `../../released/${release}/sql/${design}.${store}.${store === 'redis' ? 'lua' : 'mjs.txt'}`;
  const text = readFileSync(new URL(file, import.meta.url), 'utf8');
  const [head, ...scripts] = text.split('-- name: ');
  const files: Record<string, string> =
    store === 'redis'
      ? Object.fromEntries(scripts.map((script) => [`consumer.${script.split('\n')[0]}.lua`, `${head}-- ${script}`]))
      : { 'consumer.schema.mjs': text, 'consumer.queries.mjs': text };
  return { folder: folderWith(files), names: Object.keys(files), read: (name) => files[name] ?? '' };
}

const installations = ['7136128', '26f382f', '58a444e', '35b5c4e'].flatMap((release) =>
  releasedStores.map((store) => ({ ...store, release })),
);

describe.each(installations)('the keys that $release stored in $name', ({ id, install, release }) => {
  // Since 26f382f, Redis keys have their prefix.
  const upgrade = id === 'redis' && release === '7136128' ? ' --upgrade --window 3d' : '';

  test('are duplicates in an inbox', async () => {
    const { run, deploy, readBalance } = await install(readReleased(id, 'inbox-table', release));
    const deliver = (next: Message) => run('applyOnce', next, { effect });
    await countOutcomes(5, deliver);
    await deploy(await writeFiles(`--source sqs --database ${id} --throughput 10/s${upgrade}`));
    expect(await countOutcomes(8, deliver)).toEqual({ duplicate: 5, applied: 3 });
    expect(await countOutcomes(8, deliver)).toEqual({ duplicate: 8 });
    // In Redis, this is the old name of a hash.
    expect([await deliver({ message_key: 'account' }), await readBalance()]).toEqual(['applied', 9]);
  });

  test('are completed or held claims', async () => {
    const { run, deploy } = await install(readReleased(id, 'claim', release));
    await countOutcomes(5, (next) => run('claimKey', next, { token: 'old' }));
    await countOutcomes(2, (next) => run('completeClaim', next, { token: 'old' }));
    await deploy(await writeFiles(`--preset redis-dedup-set --design claim --for ${id}${upgrade}`));
    const outcomes = await countOutcomes(6, (next) => run('claimKey', next, { token: 'new' }));
    expect(outcomes).toEqual({ duplicate: 2, busy: 3, claimed: 1 });
  });
});

test.each(redisStores)('on $name, a caller of 7136128 can keep its key names', async ({ install }) => {
  const released = readReleased('redis', 'inbox-table');
  const { run, deploy } = await install(released);
  await run('applyOnce', message, { effect });
  const { read, ...files } = await writeFiles('--source sqs --database redis --throughput 10/s');
  await deploy({ ...files, read: (name) => read(name).replace('dedup:CONSUMER:', '') });
  expect(await countOutcomes(3, (next) => run('applyOnce', next, { effect }))).toEqual({ duplicate: 1, applied: 2 });
});

test.each(installations.filter(({ id }) => id !== 'redis'))(
  'the offsets that $release stored in $name stop a redelivery, and their keys stop a resend',
  async ({ id, install, release }) => {
    const { run, deploy, readBalance } = await install(readReleased(id, 'offsets', release));
    const partition = { consumer_group: 'ledger', topic: 'payments', log_id: 'log-1', partition_number: 0 };
    let offset = 0;
    const deliver = (next: Message) =>
      run('applyOnce', { ...partition, ...next, previous: offset, offset: (offset += 1) }, { effect });
    await run('addPartition', { ...partition, offset: 0 });
    expect(await countOutcomes(5, deliver)).toEqual({ applied: 5 });

    await deploy(await writeFiles(`--preset payments-ledger --design stored-offsets --for ${id}`));
    await run('addPartition', { ...partition, offset: 0 });
    expect(await run('resumePartition', partition)).toBe('5');
    expect(await run('applyOnce', { ...partition, ...message, previous: 0, offset: 1 }, { effect })).toBe('fenced');
    expect(await countOutcomes(8, deliver)).toEqual({ duplicate: 5, applied: 3 });
    expect(await readBalance()).toBe(8);
  },
);

const importUniqueKey = async (store: string, release: string) => ({
  released: await importFiles(readReleased(store, 'unique-key', release)),
  current: await importFiles(await writeFiles(describeInsert(store))),
  names: readEarlierNames(await writeFiles(describeInsert(store))),
});

describe.each(['58a444e', '35b5c4e'])('the unique keys that %s stored', (release) => {
  test('are duplicates in MongoDB', async () => {
    const { released, current, names } = await importUniqueKey('mongodb', release);
    const { db } = openScratchDatabase(new MongoClient(services.mongodb));
    const insert = (count: number, code: typeof current) =>
      countOutcomes(count, async (next) =>
        String(await call(code['insertRow'], db, code === current ? names : undefined, next, {})),
      );
    await call(released['createSchema'], db);
    expect(await insert(5, released)).toEqual({ applied: 5 });
    expect(await insert(8, current)).toEqual({ duplicate: 5, applied: 3 });
  });

  test('are duplicates in DynamoDB on moto', async () => {
    const { released, current, names } = await importUniqueKey('dynamodb', release);
    await createTable(released['createTable']);
    await send('PutItem', call(released['insertRow'], message, {}));
    await expect(send('PutItem', call(current['insertRow'], names, message, {}))).rejects.toThrow(
      'ConditionalCheckFailed',
    );
    await send('PutItem', call(current['insertRow'], names, { message_key: 'order-2' }, {}));
    expect((await send('Scan', { TableName: 'your_table' })).Items).toHaveLength(2);
  });
});
