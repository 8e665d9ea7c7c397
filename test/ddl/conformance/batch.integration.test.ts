import { describe, expect, test } from 'vitest';
import { errorCode } from '../error-code.ts';
import { planOf } from '../plans.ts';
import { mysqlServers, postgres, type Server, servers, testOn } from '../servers.ts';
import { type BatchDatabase, type Delivery, installBatches } from './batch-consumer.ts';
import {
  deliver,
  describeBatches,
  inbox,
  installLog,
  offsets,
  partitioned,
  range,
  readRecords,
  shortWindow,
  span,
} from './batch.ts';
import { openPool } from './pool.ts';

const describeServer = (server: Server): BatchDatabase => ({ ...server, open: () => openPool(server) });

/** Long enough for another connection to reach the locks of an open transaction. */
const wait = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 300));

for (const server of servers) describeBatches(describeServer(server), testOn(server));

describe.each(servers.map(describeServer))('concurrent batches on $name', (database) => {
  const it = testOn(database);

  it.each([inbox, partitioned])('apply each key once in any order, without a deadlock: %s', async (flags) => {
    const { run, listEffects } = await installBatches(database, flags);
    // On MySQL, the loser of a race gets 1062. Any other error, such as a deadlock, fails the test.
    const handle = (batch: readonly Delivery[]): Promise<unknown> =>
      run(batch).catch((error: unknown) => {
        if (errorCode(error) !== '1062') throw error;
        return handle(batch);
      });
    for (const round of range(0, 9)) {
      const batch = readRecords(1000 * round, 1000 * round + 999);
      await Promise.all([batch, batch.toReversed()].map(handle));
    }
    expect(await listEffects()).toEqual(range(0, 9999));
  });

  it.each([
    ['commits', [1, 2, 13]],
    ['rolls back', [11, 13]],
  ])('wait for an overlapping batch that %s', async (ending, effects) => {
    const { run, runSingly, listEffects } = await installBatches(database, inbox);
    const overlapping = deliver(11, 'b', 'b', 'c');
    let second: Promise<unknown> | undefined;
    await run(deliver(1, 'a', 'b'), [], async () => {
      second = run(overlapping).catch(() => runSingly(overlapping));
      await wait();
      if (ending !== 'commits') throw new Error('stopped');
    }).catch(() => undefined);
    await second;
    expect(await listEffects()).toEqual(effects);
  });

  it.each([offsets, shortWindow])('fence the one that waited for the offset: %s', async (flags) => {
    const { run, resume, listEffects } = await installLog(database, flags);
    let successor: Promise<unknown> | undefined;
    await run(readRecords(0, 4), [span(0, 4)], async () => {
      successor = run(readRecords(0, 7), [span(0, 7)]);
      await wait();
    });
    expect([await successor, await resume(), await listEffects()]).toEqual(['fenced', 4, range(0, 4)]);
  });
});

describe.each(mysqlServers.map(describeServer))('the lookup on $name', (database) => {
  test('does not match an overlong key with a stored key that is its prefix', async () => {
    const { run } = await installBatches(database, inbox);
    await run(deliver(1, 'k'.repeat(255)));
    for (const length of [256, 70_000])
      expect(await run(deliver(2, 'k'.repeat(length))).catch(errorCode)).toMatch(/^(?:1406|1048)$/);
  });

  test.each(['uuid', 'bytes'])('takes a key of type %s in hex', async (type) => {
    const { run, runSingly } = await installBatches(database, `${inbox} --set inbox.key.type=${type}`);
    const hex = 'ff00'.repeat(8);
    expect(await runSingly(deliver(1, Buffer.from(hex, 'hex')))).toEqual(['applied']);
    expect(await run(deliver(2, hex, 'ab'.repeat(16), 'AB'.repeat(16)))).toEqual([3]);
  });

  test.each([inbox, partitioned, `${inbox} --set inbox.key.type=bigint`])('does not scan: %s', async (flags) => {
    const { run, borrow } = await installBatches(database, flags);
    const readNumbers = (first: number, last: number) => deliver(first, ...range(first, last));
    const countReads = (): Promise<number> =>
      borrow(async ({ query }) => {
        const { rows } = await query("SHOW SESSION STATUS LIKE 'Handler_read%'");
        return rows.reduce((sum, row) => sum + Number(row['Value']), 0);
      });
    await run(readNumbers(1, 10_000));
    const before = await countReads();
    expect(await run(readNumbers(9976, 10_025))).toEqual(range(10_001, 10_025));
    expect((await countReads()) - before).toBeLessThan(2000);
  });
});

test('batches fill the cleanup index of PostgreSQL no more than planned', async () => {
  const { run, borrow } = await installBatches(describeServer(postgres), inbox);
  for (const batch of range(0, 399)) await run(readRecords(50 * batch, 50 * batch + 49));
  const { rows } = await borrow(({ query }) => query("SELECT pg_relation_size('inbox_received_at') AS bytes"));
  const { figures } = planOf({ effect: { system: 'postgres' }, inbox: { messagesPerTransaction: 50 } });
  expect(Number(rows[0]?.['bytes']) / 20_000).toBeLessThan(
    figures.get('plainTable.cleanupIndexBytesPerRow')?.value ?? 0,
  );
});
