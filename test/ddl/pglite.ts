import { PGlite } from '@electric-sql/pglite';
import { postgresScript } from '../../src/ddl/postgres.ts';
import { once } from '../../src/model/index.ts';
import type { Plan } from '../../src/model/results/plan.ts';
import type { Connection, Row } from './servers.ts';
import { Session } from './session.ts';

/** It takes seconds to start, so the files of a worker share it. It is in memory, and ends with the worker. */
const start = once(() => PGlite.create());

/** Resets the session and empties the schema `public`, which ends any earlier use of the database. */
export async function connectPglite(): Promise<Connection> {
  const database = await start();
  for (const sql of ['ROLLBACK', 'DISCARD ALL', 'DROP SCHEMA public CASCADE; CREATE SCHEMA public'])
    await database.exec(sql);
  return {
    query: async (sql, values = []) => {
      const { rows, affectedRows = 0 } = await database.query<Row>(sql, [...values]);
      return { rows, changed: affectedRows };
    },
    runScript: async (script) => void (await database.exec(script)),
    crash: () => {
      throw new Error('PGlite has no socket to close');
    },
  };
}

/** The same, with the script of a plan installed. */
export async function openSession(plan: Plan): Promise<Session> {
  const connection = await connectPglite();
  const script = postgresScript(plan);
  for (const statement of script.parts.flatMap(({ setup }) => setup)) await connection.runScript(statement);
  return new Session(connection, script);
}
