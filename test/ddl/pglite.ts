import { PGlite } from '@electric-sql/pglite';
import { afterAll, beforeAll } from 'vitest';
import { postgresScript } from '../../src/ddl/postgres.ts';
import type { Plan } from '../../src/model/results/plan.ts';
import type { Connection, Row } from './servers.ts';
import { Session } from './session.ts';

/** One database for a test file, because it takes seconds to start. The returned function empties it. */
export function startPglite(): () => Promise<Connection> {
  let database: PGlite;
  beforeAll(async () => {
    database = await PGlite.create();
  });
  afterAll(() => database.close());
  return async () => {
    await database.exec('DROP SCHEMA public CASCADE; CREATE SCHEMA public');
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
  };
}

/** The same, with the script of a plan installed. */
export function startSessions(): (plan: Plan) => Promise<Session> {
  const connect = startPglite();
  return async (plan) => {
    const connection = await connect();
    const script = postgresScript(plan);
    for (const statement of script.parts.flatMap(({ setup }) => setup)) await connection.runScript(statement);
    return new Session(connection, script);
  };
}
