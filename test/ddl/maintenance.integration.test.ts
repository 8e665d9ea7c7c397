import { describe, expect, onTestFinished, test } from 'vitest';
import { renderDdl } from '../../src/ddl/index.ts';
import { services } from '../services.ts';
import { createSchema, day, hour, install, printTime, scriptOf } from './database.ts';
import { logPlan, queuePlan } from './plans.ts';
import { errorCode } from './error-code.ts';
import { connectPostgres, mysqlServers, postgres, servers, testOn } from './servers.ts';
import { Session } from './session.ts';

const hourly = queuePlan({ window: '2 h', retention: { kind: 'drop-partitions', partition: '1 h' } });
const fromNow = (offset: number): string => printTime(Date.now() + offset);
const [past, later] = ['2020-03-10 12:00:00', '2020-03-11 12:00:00'];
const countKeys = 'SELECT count(*) FROM inbox';

describe.each(servers)('partition maintenance on $name', (server) => {
  const it = testOn(server);
  const lockTimeout = server.dialect === 'postgres' ? '55P03' : '1205';

  it('rejects nothing after a late start, an outage or a stopped scheduler', async () => {
    const session = await (await install(server, hourly)).session();
    await session.dropPartitions(fromNow(-7 * day));
    await session.makePartitions(fromNow(9 * hour));
    for (const time of [-7 * day, -3 * hour, 4 * hour, day, 3650 * day].map(fromNow)) {
      expect(await session.handle(time, time), time).toBe('applied');
      expect(await session.handle(time, time), time).toBe('duplicate');
    }
  });

  test.each(['1 d', '6 h', '1 h'])('creates the partition of %s for an event in its last second', async (partition) => {
    const plan = queuePlan({ window: '3 d', retention: { kind: 'drop-partitions', partition } });
    const session = await (await install(server, plan)).session();
    expect(await session.handle('2020-03-10 23:59:59', 'a')).toBe('applied');
    expect(await session.handle('2020-03-10 23:59:59', 'a')).toBe('duplicate');
  });

  it('never recreates a dropped partition, even from an older snapshot', async () => {
    const database = await install(server, hourly);
    const [session, stale] = [await database.session(), await database.session()];
    await session.handle(past, 'a');
    await stale.run(server === postgres ? 'BEGIN ISOLATION LEVEL REPEATABLE READ' : 'BEGIN');
    await stale.run('SELECT * FROM inbox_watermark');
    await session.dropPartitions(later);
    expect(await stale.ensure(past).catch(errorCode)).toBe(server === postgres ? '40001' : 'expired');
    await session.makePartitions(past);
    expect(await session.handle(past, 'a')).toBe('expired');
  });

  it('keeps live keys when progress is unknown or in the future', async () => {
    const session = await (await install(server, hourly)).session();
    const now = fromNow(0);
    for (const time of [past, now]) await session.handle(time, time);
    await session.dropPartitions(null);
    expect(await session.handle(past, past)).toBe('duplicate');
    await session.dropPartitions(fromNow(365 * day));
    expect(await session.handle(now, now)).toBe('duplicate');
  });

  it('times out behind a reader, leaves no session state, and completes on the next run', async () => {
    const database = await install(server, hourly);
    const [session, reader] = [await database.session(), await database.session()];
    const settings =
      server === postgres ? 'SHOW lock_timeout' : 'SELECT @@lock_wait_timeout, @@innodb_lock_wait_timeout, @dedup_ddl';
    const before = await session.connection.query(settings);
    await session.handle(past, 'a');
    await reader.begin();
    await reader.run(countKeys);
    expect(await session.ensure(later).catch(errorCode)).toBe(server === postgres ? 'ready' : lockTimeout);
    expect(await session.dropPartitions(later).catch(errorCode)).toBe(lockTimeout);
    expect(await session.connection.query(settings)).toEqual(before);
    expect(await session.handle(past, 'a')).toBe('duplicate');
    await reader.commit();
    await reader.dropPartitions(later);
    expect(await session.handle(past, 'a')).toBe('expired');
  });

  it('applies a key once while consumers race with the creation and the drop of its partition', async () => {
    const database = await install(server, hourly);
    const scheduler = await database.session();
    const consumers = await Promise.all([1, 2, 3].map(() => database.session()));
    const retry = async <Result>(session: Session, work: () => Promise<Result>): Promise<Result> => {
      try {
        return await work();
      } catch (error) {
        if (![lockTimeout, '40P01', '1213'].includes(errorCode(error))) throw error;
        await session.rollback();
        return retry(session, work);
      }
    };
    for (let round = 0; round < 10; round += 1) {
      const time = `2020-03-10 0${round}:00:00`;
      const deliver = () => Promise.all(consumers.map((session) => retry(session, () => session.handle(time, time))));
      expect((await deliver()).toSorted()).toEqual(['applied', 'duplicate', 'duplicate']);
      await Promise.all([retry(scheduler, () => scheduler.dropPartitions(later)), deliver().then(deliver)]);
      expect(await deliver()).toEqual(['expired', 'expired', 'expired']);
    }
    expect(await database.balance()).toBe(100);
  });

  it.each([
    ['partitioned', hourly],
    ['plain', queuePlan({ retention: { kind: 'delete' } })],
  ])('acts on its own %s inbox when called from the schema of another', async (_, plan) => {
    const [own, other] = [await install(server, plan), await install(server, plan)];
    const decoy = await other.session();
    const caller = new Session(await other.connect(), scriptOf[server.dialect](plan, { schema: own.schema }));
    await decoy.run('CREATE TABLE unrelated (id int) PARTITION BY HASH (id)');
    for (const session of [decoy, caller]) expect(await session.handle(past, 'a')).toBe('applied');
    for (const { schema } of [own, other]) await decoy.run(`UPDATE ${schema}.inbox SET received_at = '${past}'`);
    await (caller.has('drop') ? caller.dropPartitions(later) : caller.execute('clean', { consumed_until: fromNow(0) }));
    expect(await decoy.numbers(countKeys)).toEqual([1]);
    expect(await (await own.session()).numbers(countKeys)).toEqual([0]);
  });
});

describe.each(servers)('cleanup of the dedup table on $name', (server) => {
  test('waits for the slowest partition, accepts an idle one, and does not wait for open transactions', async () => {
    const database = await install(server, logPlan());
    const [session, consumer] = [await database.session(), await database.session()];
    const report = (partition: number, time: string) =>
      session.execute('progress', { partition_number: partition, consumed_until: time, offset: -1 });
    const clean = async () => {
      await session.execute('clean');
      return session.numbers(countKeys);
    };
    await session.run(`INSERT INTO inbox (message_key, received_at) VALUES ('a', '${past}')`);
    expect(await clean()).toEqual([1]);
    for (const partition of [0, 1]) await session.execute('start', { partition_number: partition, offset: -1 });
    const [clock] = await session.rows('clock');
    await session.execute('progress', { ...clock, offset: -1 });
    expect(await clean()).toEqual([1]);
    await report(1, '2020-03-10 12:12:00');
    expect(await clean()).toEqual([1]);
    await report(1, '2020-03-10 12:12:01');
    await consumer.begin();
    await consumer.advance(0, -1);
    expect(await clean()).toEqual([0]);
  });
});

test.each(mysqlServers)('$name retains keys when sessions differ in time zone', async (server) => {
  const session = await (await install(server, queuePlan({ window: '1 h', retention: { kind: 'delete' } }))).session();
  await session.run("SET time_zone = '-08:00'");
  await session.handle(past, 'a');
  await session.run("SET time_zone = '+09:00'");
  await session.execute('clean', { consumed_until: fromNow(0) });
  expect(await session.handle(past, 'a')).toBe('duplicate');
});

test('PostgreSQL creates the partitions of a second installation on the same search path', async () => {
  const [first, second] = [await install(postgres, hourly), await createSchema(postgres)];
  const session = new Session(await second.connect(), scriptOf.postgres(hourly));
  await session.run(`SET search_path = ${second.schema}, ${first.schema}`);
  await session.connection.runScript(renderDdl(hourly, 'postgres'));
  expect(await session.remember(fromNow(0), 'a')).toBe('new');
});

test('PostgreSQL lets a consumer role create a partition only with EXECUTE', async () => {
  const { schema, session: connect } = await install(postgres, hourly);
  const session = await connect();
  // Never committed, so the role does not outlive the test.
  await session.connection.runScript(`BEGIN; CREATE ROLE ${schema}; GRANT USAGE ON SCHEMA ${schema} TO ${schema};
    GRANT SELECT, INSERT ON inbox TO ${schema}; SAVEPOINT denied; SET ROLE ${schema}`);
  expect(await session.ensure(past).catch(errorCode)).toBe('42501');
  await session.connection.runScript(
    `ROLLBACK TO denied; GRANT EXECUTE ON FUNCTION ensure_inbox_partition TO ${schema}; SET ROLE ${schema}`,
  );
  expect(await session.ensure(past)).toBe('ready');
  expect(await session.remember(past, 'a')).toBe('new');
});

test.each([
  ['a time-partitioned inbox', hourly],
  ['stored offsets', logPlan()],
])('every statement for %s runs through PgBouncer and leaves no setting behind', async (_, plan) => {
  const database = await install(postgres, plan, { qualified: true });
  const script = scriptOf.postgres(plan, { schema: database.schema });
  const session = new Session(await connectPostgres(services.pgbouncer), script);
  onTestFinished(() => session.crash());
  const settings =
    "SELECT name, setting FROM pg_settings WHERE name LIKE '%timeout' OR name = 'search_path' ORDER BY name";
  const before = await session.connection.query(settings);
  const values = {
    event_time: past,
    consumed_until: past,
    message_key: 'a',
    amount: 10,
    account: 1,
    offset: 0,
    previous: -1,
    reason: 'test',
    record_offset: 0,
  };
  for (const { name } of script.parts.flatMap(({ application }) => application)) await session.execute(name, values);
  expect(await session.connection.query(settings)).toEqual(before);
  // Stored offsets have a second effect, in the redrive.
  expect(await database.balance()).toBe(session.has('redrive') ? 20 : 10);
});
