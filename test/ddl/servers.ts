import { createHash } from 'node:crypto';
import { createConnection } from 'mysql2/promise';
import { Client } from 'pg';
import type { TestAPI } from 'vitest';
import type { DdlDialect } from '../../src/ddl/index.ts';
import { services } from '../services.ts';
import { statementsOf } from './statements-of.ts';
import { combine, rotateCases, takeTurns } from '../sample-cases.ts';

export type Row = Readonly<Record<string, unknown>>;

export interface Result {
  readonly rows: readonly Row[];
  readonly changed: number;
}

export interface Connection {
  readonly query: (sql: string, values?: readonly unknown[]) => Promise<Result>;
  readonly runScript: (script: string) => Promise<void>;
  /** What scripts have shown as a warning. */
  readonly warnings?: readonly string[];
  /** Closes the socket without ending the transaction. */
  readonly crash: () => void;
}

export interface Server {
  readonly name: string;
  readonly dialect: DdlDialect;
  readonly connect: (schema?: string, user?: string) => Promise<Connection>;
}

/** @param prepares whether statements with parameters are prepared once and reused, as they always are on MySQL */
export async function connectPostgres(url: string, schema?: string, prepares = false): Promise<Connection> {
  const client = new Client({ connectionString: url });
  client.on('error', () => undefined);
  const warnings: string[] = [];
  client.on('notice', ({ severity, message = '' }) => severity === 'WARNING' && warnings.push(message));
  await client.connect();
  if (schema !== undefined) await client.query(`SET search_path = ${schema}; SET timezone = 'UTC'`);
  return {
    query: async (sql, values = []) => {
      const name = prepares && values.length > 0 ? createHash('sha1').update(sql).digest('hex') : '';
      const { rows, rowCount } = await client.query<Row>({ name, text: sql, values: [...values] });
      return { rows, changed: rowCount ?? 0 };
    },
    warnings,
    runScript: async (script) => void (await client.query(script)),
    crash: () => void client.connection.stream.destroy(),
  };
}

const isRow = (row: unknown): row is Row => typeof row === 'object' && row !== null;
const toParameter = (value: unknown): string | number | Buffer | null =>
  typeof value === 'number' || typeof value === 'string' || Buffer.isBuffer(value) ? value : null;

async function connectMysql(uri: string, schema?: string): Promise<Connection> {
  const connection = await createConnection({ uri, dateStrings: true });
  connection.on('error', () => undefined);
  if (schema !== undefined) await connection.query(`USE ${schema}`);
  const warnings: string[] = [];
  return {
    query: async (sql, values = []) => {
      const [result] = await (values.length === 0
        ? connection.query(sql)
        : connection.execute(sql, values.map(toParameter)));
      if (!Array.isArray(result)) return { rows: [], changed: result.affectedRows };
      // CALL returns a list of result sets.
      const rows: readonly unknown[] = Array.isArray(result[0]) ? result[0] : result;
      return { rows: rows.filter(isRow), changed: 0 };
    },
    warnings,
    runScript: async (script) => {
      for (const statement of statementsOf(script)) {
        const [result]: readonly unknown[] = await connection.query(statement);
        const rows = [result].flat(2).filter(isRow);
        warnings.push(...rows.flatMap(({ warning }) => (typeof warning === 'string' ? warning : [])));
      }
    },
    crash: () => connection.destroy(),
  };
}

/** The URL for a user without a password. */
const logIn = (url: string, user: string | undefined): string =>
  user === undefined ? url : Object.assign(new URL(url), { username: user, password: '' }).href;

export const postgres: Server = {
  name: 'PostgreSQL',
  dialect: 'postgres',
  connect: (schema, user) => connectPostgres(logIn(services.postgres, user), schema),
};
export const mariadb: Server = {
  name: 'MariaDB',
  dialect: 'mysql',
  connect: (schema, user) => connectMysql(logIn(services.mariadb, user), schema),
};
export const mysqlServers: readonly Server[] = [
  { name: 'MySQL', dialect: 'mysql', connect: (schema, user) => connectMysql(logIn(services.mysql, user), schema) },
  mariadb,
];
export const servers: readonly Server[] = [postgres, ...mysqlServers];

/** The `test` of a suite that runs on each server. MySQL and MariaDB get the same SQL, so they take its cases in turns. */
export const testOn = ({ name }: Pick<Server, 'name'>): TestAPI =>
  takeTurns(
    name,
    mysqlServers.map((each) => each.name),
  );

/** Each variant in each dialect, and at least one on each server. */
export const spreadOverServers = <Variant>(variants: readonly Variant[]): readonly [Server, Variant][] =>
  rotateCases(combine(servers, variants), ([server, variant]) => [
    server,
    `${server.dialect} ${variants.indexOf(variant)}`,
  ]);
