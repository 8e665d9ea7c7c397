import { closeOnError, StoreError } from '../../connections/driver.ts';
import { findActiveSchemas, startHeartbeat } from '../../connections/heartbeat.ts';
import { connectMysql } from '../../connections/mysql.ts';
import { connectPostgres } from '../../connections/postgres.ts';
import { preventReplication } from '../../connections/replication.ts';
import { readServerVersion, type SqlConnection } from '../../connections/sql-connection.ts';
import type { StoreAddress } from '../../connections/store-url.ts';
import { openEmbeddedSession } from '../embedded/client.ts';
import { openEmbeddedDatabase } from '../embedded/database.ts';
import type { Database, Session, SqlDialect } from './database.ts';
import { mysqlCatalog } from './mysql.ts';
import { postgresCatalog } from './postgres.ts';

export const getDialect = ({ kind }: StoreAddress): SqlDialect => (kind === 'mysql' ? 'mysql' : 'postgres');

const connect = (address: StoreAddress, signal?: AbortSignal): Promise<SqlConnection> =>
  (address.kind === 'mysql' ? connectMysql : connectPostgres)(address, { signal });

/** Connects a consumer process. */
export async function openSession(address: StoreAddress): Promise<Session> {
  if (address.kind === 'pglite') return openEmbeddedSession();
  const connection = await connect(address);
  await closeOnError(connection, preventReplication);
  return connection;
}

/** Connects the drill itself. Aborting the signal closes the connection. */
export async function openDatabase(address: StoreAddress, signal?: AbortSignal): Promise<Database> {
  if (address.kind === 'pglite') return openEmbeddedDatabase();
  const connection = await connect(address, signal);
  const { dialect, query, close } = connection;
  const catalog = dialect === 'mysql' ? mysqlCatalog : postgresCatalog;
  let stopHeartbeat: (() => void) | undefined;
  return {
    server: await readServerVersion(connection),
    dialect,
    query,
    close,
    createSchema: async (name) => {
      // Unlogged tables are no option here: the drill tests the printed SQL, with its partitions and commit times.
      await preventReplication(connection);
      await catalog.create(connection, name).catch((error: unknown) => {
        const isDenied = error instanceof StoreError && error.kind === 'privilege';
        throw isDenied ? new StoreError(error.kind, error.message, catalog.grant) : error;
      });
      stopHeartbeat = await startHeartbeat(connection, name);
    },
    listSchemas: async () => {
      const names = await catalog.list(connection);
      const active = await findActiveSchemas(connection, names);
      return names.map((name) => ({ name, isActive: active.has(name) }));
    },
    dropSchema: async (name) => {
      stopHeartbeat?.();
      if ((await catalog.list(connection)).includes(name)) await catalog.drop(connection, name);
    },
  };
}
