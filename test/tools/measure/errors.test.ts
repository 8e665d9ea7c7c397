import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createErrorTranslator } from '../../../src/tools/connections/driver.ts';
import { translateMysqlError } from '../../../src/tools/connections/mysql.ts';
import { translatePostgresError } from '../../../src/tools/connections/postgres.ts';
import { translateRedisError } from '../../../src/tools/connections/redis.ts';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { translateSqliteErrors as inSqlite } from '../../../src/tools/measure/sqlite/errors.ts';
import { runInMemory } from '../../cli/program.ts';
import { listen } from '../connections/listen.ts';
import { failure, password, refusal } from './failure.ts';

const inPostgres = createErrorTranslator(translatePostgresError);
const inMysql = createErrorTranslator(translateMysqlError);
const inRedis = createErrorTranslator(translateRedisError);

describe('a store that cannot be reached', () => {
  test.each(['postgres', 'mysql', 'redis'])('%s: the server has stopped', async (scheme) => {
    const { port, close } = await listen(createServer());
    close();
    const message = await failure(`${scheme}://app:${password}@127.0.0.1:${port}/1`);
    expect(message).toContain(`${scheme}://127.0.0.1:${port}/1 refused the connection`);
  });

  test.each(['postgres', 'mysql', 'redis', 'rediss'])('%s: the server does not respond', async (scheme) => {
    const { port, close } = await listen(createServer());
    onTestFinished(close);
    const message = await failure(`${scheme}://app:${password}@127.0.0.1:${port}/1`, '--timeout', '300ms');
    expect(message).toMatch(new RegExp(`^${scheme}://127\\.0\\.0\\.1:${port}/1 .*in time`));
  });

  test('an unsupported URL scheme is an input error', async () => {
    expect(await refusal(2, `oracle://app:${password}@db/orders`)).toMatch(
      /^--store: unsupported URL scheme "oracle:"\n {2}expected pglite, postgres:/,
    );
  });

  test('a missing or read-only SQLite directory is reported', async () => {
    expect(await failure('sqlite:/nowhere/at/all/app.db')).toContain('is in a directory that does not exist');
    expect(await failure('sqlite:/proc/app.db')).toMatch(/does not exist|not writable/);
  });
});

describe('a driver error becomes a StoreError of the right kind, without the password', () => {
  const thrown = (code: string, message: string, errno?: number): Error =>
    Object.assign(new Error(message), { code, ...(errno !== undefined && { errno }) });
  const postgres = parseStore(`postgres://app:${password}@db/orders`);
  const mysql = parseStore(`mysql://app:${password}@db/orders`);
  const redis = parseStore(`redis://:${password}@db/1`);

  test.each([
    ['PostgreSQL', inPostgres(postgres), thrown('53100', `could not extend file, ${password}`), 'full'],
    ['PostgreSQL', inPostgres(postgres), thrown('57014', 'canceling statement due to statement timeout'), 'timeout'],
    ['PostgreSQL', inPostgres(postgres), thrown('57P01', 'terminating connection'), 'lost'],
    ['PostgreSQL', inPostgres(postgres), thrown('', `cannot parse ${postgres.url}`), 'failed'],
    ['MySQL', inMysql(mysql), thrown('ER_RECORD_FILE_FULL', 'The table is full', 1114), 'full'],
    ['MySQL', inMysql(mysql), thrown('ER_DISK_FULL', 'Disk full', 1021), 'full'],
    ['MySQL', inMysql(mysql), thrown('PROTOCOL_CONNECTION_LOST', 'Connection lost'), 'lost'],
    ['MySQL', inMysql(mysql), thrown('ER_SOMETHING', `closed ${mysql.url}`, 4999), 'failed'],
    ['Redis', inRedis(redis), new Error("OOM command not allowed when used memory > 'maxmemory'."), 'full'],
    ['Redis', inRedis(redis), new Error('MISCONF Redis is configured to save RDB snapshots'), 'full'],
    ['Redis', inRedis(redis), new Error(`NOPERM this user has no permissions, ${password}`), 'privilege'],
    ['SQLite', inSqlite('sqlite:app.db'), thrown('SQLITE_FULL', 'database or disk is full'), 'full'],
    ['SQLite', inSqlite('sqlite:app.db'), thrown('ENOSPC', 'ENOSPC: no space left on device'), 'full'],
  ])('%s: %#', async (_name, translate, error, kind) => {
    const translated: unknown = await translate(() => Promise.reject(error)).catch((caught: unknown) => caught);
    expect(translated).toMatchObject({ name: 'StoreError', kind });
    expect(String(translated)).not.toContain(password);
  });
});

test('a missing --write profile is reported before any rows are loaded', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'dedup-planner-test-'));
  const { code, stderr } = await runInMemory(['measure', '--write', 'missing.yaml', '--rows', '1M'], { cwd: folder });
  expect(code).toBe(2);
  expect(stderr).toContain('missing.yaml');
  rmSync(folder, { recursive: true });
});
