// The evidence for `provenPartitions`: the printed SQL of an inbox with that many hourly partitions.
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { mysql as mysqlStore } from '../../src/model/stores/mysql.ts';
import { postgres as postgresStore } from '../../src/model/stores/postgres.ts';
import { countPartitionsAhead, countTimePartitions } from '../../src/model/tables/time-partitions.ts';
import { byEffort } from '../effort.ts';
import { services } from '../services.ts';
import { type Delivery, installBatches } from './conformance/batch-consumer.ts';
import { openPool } from './conformance/pool.ts';
import { type Borrow, loadQueries, printFiles } from './conformance/sql.ts';
import { day, hour, minute, printTime } from './database.ts';
import { startDump } from './dump.ts';
import { errorCode } from './error-code.ts';
import { connectPostgres, mysqlServers, postgres, type Server } from './servers.ts';

interface Message extends Delivery {
  readonly time: Date;
}

const stores = { postgres: postgresStore, mysql: mysqlStore };
const ahead = countPartitionsAhead(3600);
const prepared: Server = { ...postgres, connect: (schema) => connectPostgres(services.postgres, schema, true) };

/**
 * An engine for which hourly partitions are not recommended must still apply each message once if they are stated.
 * MySQL is slow to add them, so it gets a full week only in an exhaustive run.
 */
const countPartitions = ({ dialect }: Server): number =>
  stores[dialect].provenPartitions ?? countTimePartitions(byEffort(74, 168) * 3600, 3600);

const printFlags = (windowHours: number): string =>
  `--source sqs --design time-partitioned-inbox --window ${windowHours}h --partition-interval 1h`;

/** Lock timeouts, deadlocks, and MariaDB's "needs to be re-prepared" after several changes of the table in a row. */
const transientErrors = ['55P03', '40P01', '1205', '1213', '1615'];
const missingPartition = ['23514', '1526'];

const range = (length: number): readonly number[] => Array.from({ length }, (_, index) => index);

/**
 * A full inbox with four consumers. Its clock starts `hoursAgo`, because no partition expires ahead of the real clock.
 * @param partitions as many as the window and the lead give
 */
async function startService(server: Server, partitions: number, hoursAgo: number) {
  const isPostgres = server.dialect === 'postgres';
  const windowHours = partitions - 1 - ahead;
  const start = Math.floor(Date.now() / hour - hoursAgo) * hour;
  let now = start;
  const pool = await openPool(server);
  const startEarlier = (script: string): string =>
    script.replace(/(?<=^\w+ make_inbox_partitions\().*(?=\);$)/m, `'${printTime(start - (windowHours - 31) * hour)}'`);
  const borrow: Borrow = (work) =>
    pool((connection) => work({ ...connection, runScript: (script) => connection.runScript(startEarlier(script)) }));
  const consumer = await installBatches({ ...server, open: async () => borrow }, printFlags(windowHours));
  const select = async (sql: string): Promise<unknown> =>
    Object.values((await borrow(({ query }) => query(sql))).rows[0] ?? {})[0];
  const make = (time: number): Promise<unknown> =>
    select(`${isPostgres ? 'SELECT' : 'CALL'} make_inbox_partitions('${printTime(time)}')`);
  for (let time = start - (windowHours - 31) * hour; time < start; time += 2 * day) await make(time);
  await make(start);

  const sent: Message[] = [];
  const create = (time: number): Message => {
    const message = { id: sent.length, message_key: `order-${sent.length}`, time: new Date(time) };
    sent.push(message);
    return message;
  };
  /** The messages that found no partition, and those among them that were dead-lettered. */
  const [missed, expired] = [new Set<number>(), new Set<number>()];

  async function handle(message: Message): Promise<void> {
    try {
      await consumer.runSingly([message]).catch((error: unknown) => recover(message, error));
    } catch (error) {
      if (!transientErrors.includes(errorCode(error))) throw error;
      await handle(message);
    }
  }
  async function recover(message: Message, error: unknown): Promise<void> {
    if (!missingPartition.includes(errorCode(error))) throw error;
    missed.add(message.id);
    const { rows } = await consumer.execute('ensure_inbox_partition', {
      event_time: message.time.toISOString(),
      event_time_epoch: message.time.getTime() / 1000,
    });
    if (rows[0]?.['state'] === 'expired') expired.add(message.id);
    else await handle(message);
  }
  async function handleSingly(messages: readonly Message[]): Promise<void> {
    for (const message of messages) await handle(message);
  }
  const handleBatch = (messages: readonly Message[]): Promise<unknown> =>
    consumer.run(messages).catch((error: unknown) => {
      if (![...transientErrors, ...missingPartition, '1062'].includes(errorCode(error))) throw error;
      return handleSingly(messages);
    });

  /** Every consumer gets every message at the same time. */
  const deliver = (messages: readonly Message[]): Promise<unknown> =>
    Promise.all([handleBatch, handleSingly].flatMap((each) => [each(messages), each(messages.toReversed())]));

  const history = range(windowHours + 1).map((age) => create(start - age * hour));
  await handleBatch(history);

  /** New events that are on time, a day late and slightly ahead, with resends from the two oldest partitions. */
  const consume = (): Promise<unknown> =>
    deliver([...[0, -day, -1, 5 * minute, hour].map((offset) => create(now + offset)), ...history.slice(-2)]);

  /** Runs a job under load. Returns its error code, and whether an insert was seen waiting for the table. */
  async function runJob(job: () => Promise<unknown>) {
    const state: { result?: string; hasQueue: boolean } = { hasQueue: false };
    const countWaiting = isPostgres
      ? "SELECT count(*) FROM pg_locks WHERE relation = 'inbox'::regclass AND mode = 'RowExclusiveLock' AND NOT granted"
      : `SELECT count(*) FROM information_schema.processlist
         WHERE db = database() AND state = 'Waiting for table metadata lock' AND info LIKE 'INSERT%'`;
    const repeat = async (work: () => Promise<unknown>): Promise<void> => {
      do await Promise.all([work(), sleep(20)]);
      while (state.result === undefined);
    };
    await Promise.all([
      repeat(consume),
      repeat(async () => (state.hasQueue ||= Number(await select(countWaiting)) > 0)),
      job()
        .then(() => 'done', errorCode)
        .then((result) => (state.result = result)),
    ]);
    return state;
  }

  return {
    borrow,
    select,
    deliver,
    consume,
    create,
    missed,
    expired,
    history,
    window: windowHours * hour,
    now: () => now,
    wait: (hours: number) => void (now += hours * hour),
    make: () => runJob(() => make(now)),
    drop: () =>
      runJob(() =>
        consumer.execute('drop_inbox_partitions', { consumed_until: printTime(now), consumed_until_epoch: now / 1000 }),
      ),
    readHealth: async () => (await consumer.execute('health')).rows[0] ?? {},
    countPartitions: async () =>
      Number(
        await select(
          isPostgres
            ? "SELECT count(*) FROM pg_inherits WHERE inhparent = 'inbox'::regclass"
            : "SELECT count(*) - 1 FROM information_schema.partitions WHERE table_schema = database() AND table_name = 'inbox'",
        ),
      ),
    /** Resends everything, and then expects one effect of each message except those given. */
    expectEachOnce: async (...rejected: readonly Message[]) => {
      const applied = sent.filter((message) => !rejected.includes(message)).map(({ id }) => id);
      expect(await consumer.listEffects()).toEqual(applied);
      const isOld = ({ time }: Message): boolean => time.getTime() < now - windowHours * hour;
      await Promise.all([handleSingly(sent.filter(isOld)), handleBatch(sent.filter((each) => !isOld(each)))]);
      expect(await consumer.listEffects()).toEqual(applied);
    },
  };
}

test.each([prepared, ...mysqlServers])(
  '$name applies each message once while the partition job stops and catches up',
  async (server) => {
    const partitions = countPartitions(server);
    const service = await startService(server, partitions, ahead + 1);
    const { missed, expired, history } = service;
    expect(await service.countPartitions()).toBe(partitions);

    // The events that are an hour ahead reach the last partition.
    for (const hours of [0, 1, 5, ahead - 7]) {
      service.wait(hours);
      await service.consume();
    }
    expect([...missed]).toEqual([]);

    service.wait(2);
    await service.consume();
    expect(missed.size).toBeGreaterThan(0);
    expect([...expired]).toEqual([]);
    expect(await service.countPartitions()).toBe(partitions + 2);

    expect([(await service.make()).result, (await service.drop()).result]).toEqual(['done', 'done']);
    expect(await service.countPartitions()).toBe(partitions);

    const watermark = service.now() - service.window;
    const [tooOld, oldest] = [service.create(watermark - 1), service.create(watermark)];
    await service.deliver([tooOld, oldest]);
    await service.expectEachOnce(tooOld);
    expect(expired).toEqual(new Set([...history.slice(-ahead - 1), tooOld].map(({ id }) => id)));

    const health = await service.readHealth();
    // The real clock may have reached the next hour.
    const passed = Math.floor(Number(health['consumer_checked_timestamp_seconds']) / 3600) - service.now() / hour;
    expect(Number(health['inbox_future_partitions'])).toBe(ahead - passed);
    expect(Number(health['inbox_oldest_timestamp_seconds'])).toBe((watermark + hour) / 1000);
    // DedupTableTooLarge never fires below 100 MB.
    expect(Number(health['inbox_bytes'])).toSatisfy((bytes) => bytes > partitions * 8192 && bytes < 25e6);
  },
);

describe('PostgreSQL', () => {
  test('creates partitions and postpones their drop during pg_dump, and no insert waits', async () => {
    const partitions = countPartitions(postgres);
    const service = await startService(prepared, partitions, 6);
    // More than the buffer of a pipe.
    await service.select('CREATE TABLE filler AS SELECT md5(n::text) FROM generate_series(1, 50000) n');
    const finishDump = await startDump(`--schema=${String(await service.select('SELECT current_schema()'))}`);
    service.wait(6);

    expect(await service.make()).toEqual({ result: 'done', hasQueue: false });
    expect(await service.drop()).toEqual({ result: '55P03', hasQueue: false });
    expect(await service.countPartitions()).toBe(partitions + 6);
    await service.expectEachOnce();
    const countDumps = `SELECT count(*) FROM pg_locks JOIN pg_stat_activity USING (pid)
      WHERE relation = 'inbox'::regclass AND application_name = 'pg_dump'`;
    expect(await service.select(countDumps)).toBe('1');

    expect(await finishDump()).toBe(0);
    expect((await service.drop()).result).toBe('done');
    expect(await service.countPartitions()).toBe(partitions);
    await service.expectEachOnce();
    expect(service.expired.size).toBe(6);
  });

  test.each([
    ['batches', '--set inbox.messagesPerTransaction=50', 2],
    ['claims', '--set inbox.claim.expiry=2min', 4],
  ])('locks one partition for each prepared statement of %s', async (_name, flags, count) => {
    const printed = await printFiles(`--database postgres --throughput 10/s ${printFlags(168)} ${flags}`);
    const { execute } = loadQueries(printed);
    const names = printed.queries.filter(({ sql }) => /\binbox\b.*message_key/s.test(sql)).map(({ name }) => name);
    expect(names).toHaveLength(count);
    const time = new Date().toISOString();
    const values = { event_time: time, event_times: [time], message_key: 'a', message_keys: ['b'] };
    await (
      await openPool(prepared)
    )(async (connection) => {
      await connection.runScript(printed.schema);
      for (const name of names) {
        // The sixth run also builds a generic plan, which locks every partition. The server must not keep using it.
        for (let run = 0; run < 6; run += 1) await execute(connection, name, values);
        await connection.query('BEGIN');
        await execute(connection, name, values);
        const { rows } = await connection.query(
          'SELECT DISTINCT relation FROM pg_locks JOIN pg_inherits ON inhrelid = relation WHERE pid = pg_backend_pid() AND inhparent = $1::regclass',
          ['inbox'],
        );
        await connection.query('ROLLBACK');
        expect(rows.length, name).toBe(1);
      }
    });
  });
});

// A backup can be scheduled between two daily changes of the table, but not between hourly ones.
test.each(mysqlServers)(
  '$name keeps daily partitions, because a backup and the partition job collide',
  async (server) => {
    const service = await startService(server, ahead + 32, 2);
    await service.borrow(async ({ query }) => {
      // What mysqldump --single-transaction does.
      const startBackup = () => query('START TRANSACTION WITH CONSISTENT SNAPSHOT');
      const readInbox = () => query('SELECT * FROM inbox').then(() => 'done', errorCode);

      await startBackup();
      service.wait(1);
      expect((await service.make()).result).toBe('done');
      expect(await readInbox(), 'Table definition has changed').toBe('1412');

      await startBackup();
      expect(await readInbox()).toBe('done');
      service.wait(1);
      expect(await service.make()).toEqual({ result: '1205', hasQueue: true });
      expect(await service.drop()).toEqual({ result: '1205', hasQueue: true });
      await query('COMMIT');
    });
    expect((await service.drop()).result).toBe('done');
    await service.expectEachOnce();
    expect(mysqlStore.provenPartitions).toBeUndefined();
  },
);
