import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll } from 'vitest';
import { services } from '../../services.ts';
import { connectPostgres, mariadb, mysqlServers, postgres, type Server } from '../servers.ts';

export interface Engine extends Server {
  /** The JDBC subprotocol, which selects the driver. */
  readonly driver: 'postgresql' | 'mysql' | 'mariadb';
  readonly url: URL;
}

async function administer(sql: string): Promise<void> {
  const admin = await postgres.connect();
  await admin.query(sql).finally(admin.crash);
}

/** PostgreSQL gets its own database, because CREATE INDEX CONCURRENTLY would wait for the snapshots of other tests. */
export function prepareEngines(): readonly [postgres: Engine, ...mysql: Engine[]] {
  const database = `ddl_tools_${randomBytes(6).toString('hex')}`;
  const url = new URL(database, services.postgres);
  beforeAll(() => administer(`CREATE DATABASE ${database} TEMPLATE template0`));
  afterAll(() => administer(`DROP DATABASE ${database} WITH (FORCE)`));
  return [
    { ...postgres, driver: 'postgresql', url, connect: (schema) => connectPostgres(url.href, schema) },
    ...mysqlServers.map((server): Engine => {
      const driver = server === mariadb ? 'mariadb' : 'mysql';
      return { ...server, driver, url: new URL(services[driver]) };
    }),
  ];
}

export function printJdbcUrl({ driver, url }: Engine, schema: string): string {
  const path = driver === 'postgresql' ? `${url.pathname}?currentSchema=${schema}&` : `/${schema}?`;
  return `jdbc:${driver}://${url.host}${path}user=${url.username}`;
}
