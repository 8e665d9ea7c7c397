import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { defaultLimits } from '../../../src/tools/connections/driver.ts';
import { findActiveSchemas, startHeartbeat } from '../../../src/tools/connections/heartbeat.ts';
import { connectMysql } from '../../../src/tools/connections/mysql.ts';
import { connectPostgres } from '../../../src/tools/connections/postgres.ts';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import type { ConnectOptions } from '../../../src/tools/connections/watchdog.ts';
import { createDecoys, type Decoys } from './decoys.ts';

describe.each([
  { service: 'pgbouncer', connect: connectPostgres, sleep: 'pg_sleep', duplicate: '23505', cascade: 'CASCADE' },
  { service: 'mysql', connect: connectMysql, sleep: 'sleep', duplicate: 'ER_DUP_ENTRY', cascade: '' },
] as const)('$service', ({ service, connect, sleep, duplicate, cascade }) => {
  let decoys: Decoys;
  beforeAll(async () => {
    decoys = await createDecoys(service, { account: 'id int PRIMARY KEY' }, ['INSERT INTO account VALUES (1)']);
  });
  afterAll(() => decoys.remove());
  const open = async (options?: ConnectOptions) => {
    const connection = await connect(parseStore(decoys.url), options);
    onTestFinished(connection.close);
    return connection;
  };

  test('read-only and failed transactions change no data or session state', async () => {
    const before = await decoys.snapshot();
    const { transaction } = await open();
    const deleting = transaction((query) => query('DELETE FROM account'), { readOnly: true });
    await expect(deleting).rejects.toThrow('is read-only');
    const inserting = transaction(async (query) => {
      await query('INSERT INTO account VALUES (2)');
      await query('INSERT INTO account VALUES (1)');
    });
    await expect(inserting).rejects.toMatchObject({ name: 'StoreError', code: duplicate });
    expect((await transaction((query) => query('SELECT id FROM account'))).rows).toEqual([{ id: 1 }]);
    expect(await decoys.snapshot()).toEqual(before);
  });

  test('a slow statement times out', async () => {
    const { transaction } = await open({ limits: { ...defaultLimits, statementMilliseconds: 300 } });
    await expect(transaction((query) => query(`SELECT ${sleep}(60)`))).rejects.toMatchObject({ kind: 'timeout' });
  });

  test('a schema is active while it has a heartbeat or a running statement', async () => {
    const prefix = new URL(decoys.url).pathname.slice(1);
    const names = [`${prefix}_beating`, `${prefix}_busy`, `${prefix}_stopped`, `${prefix}_empty`] as const;
    const [beating, busy, stopped] = names;
    for (const name of names) {
      await decoys.query(`CREATE SCHEMA ${name}`);
      onTestFinished(async () => void (await decoys.query(`DROP SCHEMA ${name} ${cascade}`)));
    }
    onTestFinished(await startHeartbeat(await open(), beating));
    (await startHeartbeat(await open(), stopped))();
    const running = (await open()).transaction((query) => query(`SELECT ${sleep}(60) AS ${busy}`));
    running.catch(() => undefined);
    expect(await findActiveSchemas(await open(), names)).toEqual(new Set([beating, busy]));
  });
});

test('cancelling stops the statement on a server behind PgBouncer', async () => {
  const decoys = await createDecoys('pgbouncer', {});
  onTestFinished(decoys.remove);
  const controller = new AbortController();
  const { transaction } = await connectPostgres(parseStore(decoys.url), { signal: controller.signal });
  const running = transaction((query) => query('SELECT pg_sleep(100)'), { readOnly: true });
  const sleeping = `SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'PgSleep'`;
  const count = async () => (await decoys.query(sleeping)).rows.length;
  await expect.poll(count, { timeout: 30_000 }).toBe(1);
  controller.abort();
  await expect(running).rejects.toMatchObject({ name: 'Cancelled' });
  await expect.poll(count, { timeout: 30_000 }).toBe(0);
});

test('a snapshot detects each kind of change', async () => {
  const decoys = await createDecoys('pgbouncer', { account: 'id int' });
  onTestFinished(decoys.remove);
  for (const statement of [
    'INSERT INTO account VALUES (1)',
    'SET synchronous_commit = local',
    'SELECT pg_advisory_lock(1)',
    'PREPARE leaked AS SELECT 1',
    'CREATE TEMPORARY TABLE leaked (id int)',
  ]) {
    const before = await decoys.snapshot();
    const { query, close } = await connectPostgres(parseStore(decoys.url));
    await query(statement);
    await close();
    expect(await decoys.snapshot(), statement).not.toEqual(before);
  }
});
