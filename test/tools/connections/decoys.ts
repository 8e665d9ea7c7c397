import { randomBytes } from 'node:crypto';
import { connectMysql } from '../../../src/tools/connections/mysql.ts';
import { connectPostgres } from '../../../src/tools/connections/postgres.ts';
import type { Query, Row, SqlConnection } from '../../../src/tools/connections/sql-connection.ts';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { services } from '../../services.ts';

/** A database that stands for the user's own, with tables named like those the tool creates. */
export interface Decoys {
  /** The URL to give to the command under test. */
  readonly url: string;
  /** Runs a statement in the database, bypassing the pooler. */
  readonly query: Query;
  /** Everything a command must leave unchanged: rows, objects, settings and the state of pooled sessions. */
  readonly snapshot: () => Promise<Readonly<Record<string, unknown>>>;
  readonly remove: () => Promise<void>;
}

const objects = {
  postgres: `SELECT n.nspname, c.relname, c.relkind, c.relnatts, c.reloptions, c.oid
    FROM pg_catalog.pg_namespace n LEFT JOIN pg_catalog.pg_class c ON c.relnamespace = n.oid
    WHERE n.nspname NOT IN ('pg_catalog', 'pg_toast', 'information_schema')`,
  mysql: `SELECT table_name, column_name, column_type FROM information_schema.columns WHERE table_schema = database()`,
};

const routines = {
  postgres: `SELECT proname, prosrc FROM pg_catalog.pg_proc WHERE pronamespace = 'public'::regnamespace`,
  mysql: `SELECT routine_name, routine_definition FROM information_schema.routines WHERE routine_schema = database()`,
};

const settings = {
  postgres: `SELECT name, setting FROM pg_catalog.pg_settings`,
  mysql: `SHOW GLOBAL VARIABLES WHERE variable_name NOT LIKE 'gtid%'`,
};

/** Defaults are left out: PL/pgSQL adds its own to pg_settings when a session first uses it. */
const sessionState = `SELECT 'setting ' || name || '=' || setting AS state FROM pg_catalog.pg_settings
    WHERE source <> 'default'
  UNION ALL SELECT 'advisory lock ' || objid FROM pg_catalog.pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()
  UNION ALL SELECT 'prepared ' || name FROM pg_catalog.pg_prepared_statements
  UNION ALL SELECT 'cursor ' || name FROM pg_catalog.pg_cursors
  UNION ALL SELECT 'listening ' || pg_listening_channels()
  UNION ALL SELECT 'temporary ' || relname FROM pg_catalog.pg_class WHERE relnamespace = pg_my_temp_schema()
  UNION ALL SELECT 'role ' || current_user`;

const sortRows = (rows: readonly Row[]): readonly string[] => rows.map((row) => JSON.stringify(row)).toSorted();

/** Holds one transaction per server connection, so that every session in the pool is inspected. */
async function readPooledSessions(url: string, direct: Query): Promise<readonly string[]> {
  const { rows: backends } = await direct(`SELECT 1 FROM pg_catalog.pg_stat_activity
    WHERE datname = current_database() AND backend_type = 'client backend' AND pid <> pg_backend_pid()`);
  const clients: SqlConnection[] = [];
  const state: Row[] = [];
  try {
    do {
      const client = await connectPostgres(parseStore(url));
      clients.push(client);
      await client.query('BEGIN');
      state.push(...(await client.query(sessionState)).rows);
    } while (clients.length < backends.length);
    for (const client of clients) await client.query('ROLLBACK');
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
  return [...new Set(sortRows(state))];
}

/**
 * @param tables column definitions by table name
 * @param statements run after the tables are created, for example to insert rows
 */
export async function createDecoys(
  service: 'postgres' | 'pgbouncer' | 'mysql' | 'mariadb',
  tables: Readonly<Record<string, string>>,
  statements: readonly string[] = [],
): Promise<Decoys> {
  const database = `decoys_${randomBytes(6).toString('hex')}`;
  const server = services[service === 'pgbouncer' ? 'postgres' : service];
  const connect = server === services.postgres ? connectPostgres : connectMysql;
  const admin = await connect(parseStore(server));
  await admin.query(`CREATE DATABASE ${database}`);
  const { dialect, query, close } = await connect(parseStore(new URL(`/${database}`, server).href));
  for (const [name, columns] of Object.entries(tables)) await query(`CREATE TABLE ${name} (${columns})`);
  for (const statement of statements) await query(statement);
  const url = new URL(`/${database}`, services[service]).href;
  const read = async (sql: string): Promise<readonly string[]> => sortRows((await query(sql)).rows);
  return {
    url,
    query,
    snapshot: async () => ({
      data: await Promise.all(Object.keys(tables).map(async (name) => [name, await read(`SELECT * FROM ${name}`)])),
      objects: await read(objects[dialect]),
      routines: await read(routines[dialect]),
      settings: await read(settings[dialect]),
      ...(service === 'pgbouncer' && { sessions: await readPooledSessions(url, query) }),
    }),
    remove: async () => {
      await close();
      await admin.query(`DROP DATABASE ${database}${dialect === 'postgres' ? ' WITH (FORCE)' : ''}`);
      await admin.close();
    },
  };
}
