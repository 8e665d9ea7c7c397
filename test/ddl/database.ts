import { randomBytes } from 'node:crypto';
import { onTestFinished } from 'vitest';
import { renderDdl } from '../../src/ddl/index.ts';
import { mysqlScript } from '../../src/ddl/mysql.ts';
import { postgresScript } from '../../src/ddl/postgres.ts';
import type { Plan } from '../../src/model/results/plan.ts';
import type { Connection, Server } from './servers.ts';
import { Session } from './session.ts';

export const scriptOf = { postgres: postgresScript, mysql: mysqlScript } as const;

interface Schema {
  readonly schema: string;
  readonly connect: () => Promise<Connection>;
}

/** An empty schema that is dropped when the current test ends. */
export async function createSchema(server: Server): Promise<Schema> {
  const schema = `ddl_test_${randomBytes(6).toString('hex')}`;
  const connections: Connection[] = [];
  const admin = await server.connect();
  await admin.query(`CREATE SCHEMA ${schema}`);
  admin.crash();
  onTestFinished(async () => {
    for (const connection of connections) connection.crash();
    const cleaner = await server.connect();
    await cleaner.query(`DROP SCHEMA ${schema}${server.dialect === 'postgres' ? ' CASCADE' : ''}`);
    cleaner.crash();
  });
  return {
    schema,
    connect: async () => {
      const connection = await server.connect(schema);
      connections.push(connection);
      return connection;
    },
  };
}

export interface Database extends Schema {
  readonly session: () => Promise<Session>;
  /** The balance of account 1. */
  readonly balance: () => Promise<number | undefined>;
}

/** Runs the printed script in a new schema, which also gets the table of the example effect. */
export async function install(server: Server, plan: Plan, { qualified = false } = {}): Promise<Database> {
  const { schema, connect } = await createSchema(server);
  const options = qualified ? { schema } : {};
  const script = scriptOf[server.dialect](plan, options);
  const session = async (): Promise<Session> => new Session(await connect(), script);
  const admin = await session();
  await admin.connection.runScript(renderDdl(plan, server.dialect, options));
  await admin.run('CREATE TABLE account (id integer PRIMARY KEY, balance integer NOT NULL)');
  await admin.run('INSERT INTO account VALUES (1, 0)');
  return {
    schema,
    connect,
    session,
    balance: async () => (await admin.numbers('SELECT balance FROM account WHERE id = 1'))[0],
  };
}

/** Epoch milliseconds as a UTC literal that both dialects accept. */
export const printTime = (time: number): string => new Date(time).toISOString().slice(0, 23).replace('T', ' ');

export const minute = 60_000;
export const hour = 60 * minute;
export const day = 24 * hour;
