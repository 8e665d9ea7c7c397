import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { readTable } from '../systems/libraries/cases.ts';
import { run } from '../systems/libraries/run.ts';
import { nilUuid } from './conformance/handler.ts';
import { describeInsert, readMigration } from './conformance/row.ts';
import { createSchema } from './database.ts';
import { type Connection, mariadb, mysqlServers, postgres, type Server, servers, testOn } from './servers.ts';
import { statementsOf } from './statements-of.ts';

interface Migration {
  readonly name: string;
  readonly table: string;
  /** The column for a unique text, and any others with their values. */
  readonly key: string;
  readonly others?: Readonly<Record<string, string>>;
  readonly create: (dialect: string) => string;
  readonly print: (dialect: string) => Promise<readonly string[]>;
}

const print = async (flags: string) => (await run(`ddl ${flags}`)).stdout;
const addSemicolon = (sql: string) => `${sql};`;

const uniqueKey: Migration = {
  name: 'the unique key',
  table: 'your_table',
  key: 'id',
  create: () => 'CREATE TABLE your_table (id varchar(40) PRIMARY KEY);',
  print: async (dialect) => readMigration(await print(describeInsert(dialect))).map(addSemicolon),
};

const library: Migration = {
  name: "a library's column and index",
  table: 'INT_METADATA_STORE',
  key: 'METADATA_KEY',
  others: { REGION: "'default'" },
  create: () => readTable('spring-integration'),
  print: async (dialect) =>
    statementsOf(
      await print(`--source kafka --throughput 50/s --library spring-integration --database ${dialect}`),
    ).map(addSemicolon),
};

const describeUpgrade = (file: string, flags: string): Migration => ({
  name: `the upgrade of ${file}`,
  table: 'inbox',
  key: 'message_key',
  create: (dialect) => readFileSync(`test/${file.replace('*', dialect)}.sql`, 'utf8'),
  print: async (dialect) => [await print(`${flags} --for ${dialect} --upgrade`)],
});

const inbox = '--preset payments-ledger-queue --design inbox-table';
const claims = describeUpgrade('released/58a444e/sql/inbox-table.*', `${inbox} --set inbox.claim.expiry=5min`);
const constraint = describeUpgrade('ddl/released/7136128-*-inbox-table', inbox);
const spelling = describeUpgrade(
  'released/26f382f/sql/batched-inbox.*',
  'test/released/26f382f/profiles/batched-inbox.yaml',
);
const offsets = describeUpgrade(
  'ddl/released/0cf7ee7-*-offsets',
  '--preset payments-ledger --set inbox.shortWindow.length=12min',
);

/** Creates the table with 10 to the power of `digits` rows. */
async function prepare(server: Server, migration: Migration, digits: number) {
  const { table, key, others = {} } = migration;
  const { schema, connect } = await createSchema(server);
  const admin = await connect();
  const printInsert = (value: string) =>
    `INSERT INTO ${table} (${[key, ...Object.keys(others)].join()}) SELECT ${[value, ...Object.values(others)].join()}`;
  await admin.runScript(migration.create(server.dialect));
  const ten = Array.from({ length: 10 }, (_, digit) => `SELECT ${digit} AS digit`).join(' UNION ALL ');
  const places = Array.from({ length: digits }, (_, at) => `place_${at}`);
  await admin.query(
    `${printInsert(`concat('key-', ${places.map((place) => `${place}.digit`).join()})`)} FROM ${places.map((place) => `(${ten}) AS ${place}`).join()} ORDER BY 1`,
  );
  const scripts = await migration.print(server.dialect);
  const read = async (sql: string) =>
    Number(Object.values((await admin.query(sql)).rows[0] ?? {})[0] ?? expect.unreachable(sql));
  return {
    admin,
    connect,
    insert: (connection: Connection, value: string = randomUUID()) => connection.query(printInsert(`'${value}'`)),
    count: () => read(`SELECT count(*) FROM ${table}`),
    /** Changes when the table is copied. */
    readFileId: () =>
      read(
        server === postgres
          ? `SELECT pg_relation_filenode('${table}')`
          : `SELECT space FROM information_schema.innodb_${server === mariadb ? 'sys_' : ''}tables WHERE name = '${schema}/${table}'`,
      ),
    readTimeout: async () =>
      (await admin.query(server === postgres ? 'SHOW lock_timeout' : 'SELECT @@lock_wait_timeout')).rows,
    migrate: async () => {
      for (const script of scripts) await admin.runScript(script);
    },
  };
}

/** Writes until the returned function is called, which gives the number of writes or throws the first error. */
function keepWriting(write: () => Promise<unknown>): () => Promise<number> {
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const loop = async () => {
    let count = 0;
    for (; !stop.signal.aborted; count++) await write().then(() => setTimeout(5));
    return count;
  };
  const done = loop();
  done.catch(() => undefined);
  return () => {
    stop.abort();
    return done;
  };
}

describe.each(servers)('on $name', (server) => {
  const it = testOn(server);

  it.each([uniqueKey, library, claims, constraint, offsets])(
    '$name times out behind a long reader, and succeeds once it ends',
    async (migration) => {
      const { connect, insert, count, migrate, readTimeout } = await prepare(server, migration, 2);
      const [reader, writer, timeout] = [await connect(), await connect(), await readTimeout()];
      await reader.query('BEGIN');
      await reader.query(`SELECT count(*) FROM ${migration.table}`);

      // Without a timeout, neither the migration nor the writer behind it would return while the reader is open.
      const stopWriting = keepWriting(() => insert(writer));
      await expect(migrate()).rejects.toThrow(/lock (?:wait )?timeout/i);
      const written = await stopWriting();

      await reader.query('COMMIT');
      await migrate();
      expect([await count(), await readTimeout()]).toEqual([100 + written, timeout]);
    },
  );

  it.each([uniqueKey, library, claims, spelling])(
    '$name does not copy 100,000 rows or fail a writer',
    async (migration) => {
      const { connect, insert, count, migrate, readFileId } = await prepare(server, migration, 5);
      const [writer, file] = [await connect(), await readFileId()];
      const stopWriting = keepWriting(() => insert(writer));
      await migrate();
      const written = await stopWriting();
      expect([await count(), await readFileId()]).toEqual([100_000 + written, file]);
    },
  );
});

test.each(mysqlServers)('$name copies more than 10,000 rows for a constraint only on request', async (server) => {
  const { admin, insert, count, migrate } = await prepare(server, constraint, 4);
  await insert(admin);
  await migrate();
  expect(admin.warnings).toEqual([expect.stringContaining('Your handler must reject a key that is empty')]);
  await insert(admin, nilUuid);

  await admin.query('SET @dedup_allow_copy = 1');
  await migrate();
  await expect(insert(admin, '')).rejects.toThrow('inbox_key_is_set');
  expect([await count(), admin.warnings?.length]).toEqual([10_001, 1]);
});
