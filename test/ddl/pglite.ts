import { PGlite } from '@electric-sql/pglite';
import { afterAll, beforeAll } from 'vitest';
import type { Connection, Row } from './servers.ts';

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
