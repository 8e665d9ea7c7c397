import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { renderDdl } from '../../src/ddl/index.ts';
import { loadProfile, plan } from '../../src/index.ts';
import { createSchema, day, printTime, scriptOf } from './database.ts';
import { startDump } from './dump.ts';
import { errorCode } from './error-code.ts';
import { postgres } from './servers.ts';
import { Session } from './session.ts';

/** It states no window, so an upgrade must keep the installed one. */
const planned = plan(
  loadProfile({ text: '{ source: sqs, database: postgres, throughput: 2000/s, design: time-partitioned-inbox }' }),
);
const [past, now] = ['2020-03-10 12:00:00', printTime(Date.now())];
const lockNotAvailable = '55P03';

const current = renderDdl(planned, 'postgres');
const upgrade = renderDdl(planned, 'postgres', { upgrade: true });
const read = (file: string) => readFileSync(new URL(file, import.meta.url), 'utf8');
const readRelease = (release: string) => read(`../released/${release}/sql/time-partitioned-inbox.postgres.sql`);

/** An inbox with an expired partition, which is larger than the buffer of a pipe. */
async function install(script: string, ...upgrades: string[]) {
  const { schema, connect } = await createSchema(postgres);
  const open = async () => new Session(await connect(), scriptOf.postgres(planned));
  const [scheduler, writer] = [await open(), await open()];
  await scheduler.connection.runScript(script);
  await scheduler.ensure(past);
  await scheduler.run(
    `INSERT INTO inbox (event_date, message_key) SELECT '${past}', md5(n::text) FROM generate_series(1, 20000) n`,
  );
  for (const each of upgrades) await scheduler.connection.runScript(each);
  // The server reports a writer that queues behind the drop.
  await writer.run("SET lock_timeout = '500ms'");

  /** For as long as the drop runs, inserts keys and takes the lock that creating a partition needs. */
  const dropWhileWriting = async () => {
    const result: { drop?: string; writes: string[] } = { writes: [] };
    const drop = scheduler
      .dropPartitions(now)
      .then(() => 'dropped', errorCode)
      .then((code) => (result.drop = code));
    for (let key = 0; result.drop === undefined; key += 1)
      await writer
        .remember(now, `key-${key}`)
        .then(() => writer.run('SELECT FROM inbox_watermark FOR UPDATE'))
        .catch((error: unknown) => result.writes.push(errorCode(error)));
    await drop;
    return result;
  };
  return { schema, open, scheduler, writer, dropWhileWriting };
}

test.each([
  ['a new installation', current],
  ...['0cf7ee7', '7136128'].map((release) => [
    `${release}, upgraded`,
    read(`released/${release}-postgres-time-partitioned-inbox.sql`),
    upgrade,
  ]),
  ...['26f382f', '58a444e', '35b5c4e'].map((release) => [
    `${release}, upgraded twice`,
    readRelease(release),
    upgrade,
    upgrade,
  ]),
])('the drop of %s gives up during pg_dump, and no writer waits', async (_name, script = '', ...upgrades) => {
  const { schema, scheduler, writer, dropWhileWriting } = await install(script, ...upgrades);
  const recent = printTime(Date.now() - 3 * day);
  expect(await writer.remember(recent, 'recent')).toBe('new');
  const finishDump = await startDump(`--schema=${schema}`);

  expect(await dropWhileWriting()).toEqual({ drop: lockNotAvailable, writes: [] });
  expect(await writer.numbers(`SELECT count(*) FROM inbox WHERE event_date = '${past}'`)).toEqual([20_000]);

  expect(await finishDump()).toBe(0);
  await scheduler.dropPartitions(now);
  expect(await writer.ensure(past)).toBe('expired');
  expect(await writer.remember(recent, 'recent')).toBe('duplicate');
});

test('without the upgrade, writers wait behind the drop', async () => {
  const { schema, dropWhileWriting } = await install(readRelease('35b5c4e'));
  await startDump(`--schema=${schema}`);
  expect((await dropWhileWriting()).writes).toContain(lockNotAvailable);
});

test.each([
  ['only the newest partition', `SELECT count(*) FROM inbox WHERE event_date = '${now}'`],
  ['the expired partition without its parent', 'SELECT count(*) FROM inbox_20200310'],
])('no writer waits while a report reads %s', async (_name, query) => {
  const { open, dropWhileWriting } = await install(current);
  const report = await open();
  await report.connection.runScript(`BEGIN; ${query}`);
  expect(await dropWhileWriting()).toEqual({ drop: lockNotAvailable, writes: [] });
});

test('a call with nothing to drop succeeds during pg_dump', async () => {
  const { schema, scheduler } = await install(current);
  await startDump(`--schema=${schema}`);
  expect(await scheduler.numbers(`SELECT drop_inbox_partitions('${past}')`)).toEqual([0]);
});

test('the drop succeeds although short transactions always use the table', async () => {
  const { open, scheduler, writer } = await install(current);
  const stop = new AbortController();
  const consumers = (await Promise.all([open(), open(), open()])).map(async (session) => {
    while (!stop.signal.aborted)
      await session.connection.runScript('BEGIN; LOCK ONLY inbox IN ROW EXCLUSIVE MODE; SELECT pg_sleep(0.1); COMMIT');
  });
  await scheduler.dropPartitions(now).finally(() => stop.abort());
  await Promise.all(consumers);
  expect(await writer.ensure(past)).toBe('expired');
});
