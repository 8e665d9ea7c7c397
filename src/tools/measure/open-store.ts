import { closeOnError, type Limits } from '../connections/driver.ts';
import { connectMysql } from '../connections/mysql.ts';
import { connectPostgres } from '../connections/postgres.ts';
import { connectRedis } from '../connections/redis.ts';
import { readServerVersion } from '../connections/sql-connection.ts';
import type { StoreAddress } from '../connections/store-url.ts';
import { createMysqlStore } from './mysql/store.ts';
import { startPglite } from './postgres/pglite.ts';
import { createPostgresStore } from './postgres/store.ts';
import { createRedisStore } from './redis/store.ts';
import { openSqlite } from './sqlite/store.ts';
import type { Store } from './store.ts';

/**
 * Connects to a store. Aborting the signal closes a network connection.
 * @throws StoreError if the driver is missing or the store is unreachable.
 */
export async function openStore(address: StoreAddress, limits: Limits, signal?: AbortSignal): Promise<Store> {
  const options = { limits, signal };
  switch (address.kind) {
    case 'pglite':
      return closeOnError(await startPglite(address), async (connection) =>
        createPostgresStore(connection, `PGlite (${await readServerVersion(connection)})`),
      );
    case 'postgres':
      return closeOnError(await connectPostgres(address, options), async (connection) =>
        createPostgresStore(connection, await readServerVersion(connection)),
      );
    case 'mysql':
      return closeOnError(await connectMysql(address, options), createMysqlStore);
    case 'redis':
      return closeOnError(await connectRedis(address, options), (connection) =>
        createRedisStore(connection, limits.statementMilliseconds / 1000),
      );
    default:
      return openSqlite(address);
  }
}
