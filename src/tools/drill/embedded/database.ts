import type { PGlite } from '@electric-sql/pglite';
import { replyText, StoreError } from '../../connections/driver.ts';
import { loadDriver } from '../../connections/load-driver.ts';
import type { Row } from '../../connections/sql-connection.ts';
import type { Database, Session } from '../databases/database.ts';
import { Semaphore } from '../semaphore.ts';

class SessionTerminated extends Error {
  readonly code = '25P03';

  constructor() {
    super('terminating connection due to idle-in-transaction timeout');
  }
}

/** PGlite has one connection, so sessions take turns by transaction, and the idle timeout is enforced here. */
function createSession(database: PGlite, turn: Semaphore): Session {
  let inTransaction = false;
  let isTerminated = false;
  let isBusy = false;
  let idleLimit = 0;
  let idleTimer: NodeJS.Timeout | undefined;
  const terminate = async (): Promise<void> => {
    clearTimeout(idleTimer);
    isTerminated = true;
    if (isBusy || !inTransaction) return;
    inTransaction = false;
    await database.exec('ROLLBACK');
    turn.release();
  };
  return {
    query: async (sql, values) => {
      clearTimeout(idleTimer);
      if (!inTransaction) await turn.acquire();
      isBusy = true;
      try {
        if (isTerminated) throw new SessionTerminated();
        const limit = /^SET LOCAL idle_in_transaction_session_timeout = '(\d+)ms'$/.exec(sql)?.[1];
        if (limit !== undefined) {
          idleLimit = Number(limit);
          return { rows: [], changed: 0 };
        }
        const { rows, affectedRows = 0 } = await database.query<Row>(sql, values && [...values]);
        if (/^(BEGIN|COMMIT|ROLLBACK)\b/.test(sql)) inTransaction = sql.startsWith('BEGIN');
        return { rows, changed: affectedRows };
      } finally {
        isBusy = false;
        if (!inTransaction) turn.release();
        else if (isTerminated) await terminate();
        else if (idleLimit > 0) idleTimer = setTimeout(() => void terminate(), idleLimit);
      }
    },
    close: terminate,
  };
}

/** PostgreSQL in the memory of this process. */
export async function openEmbeddedDatabase(): Promise<Database> {
  const pglite = await loadDriver('@electric-sql/pglite', () => import('@electric-sql/pglite')).catch(
    (error: unknown) => {
      if (!(error instanceof StoreError)) throw error;
      throw new StoreError(error.kind, `a drill without --database needs PGlite: ${error.message}`, error.advice);
    },
  );
  const database = await pglite.PGlite.create();
  const turn = new Semaphore(1);
  const { query } = createSession(database, turn);
  const { rows } = await query(`SELECT split_part(current_setting('server_version'), ' ', 1) AS version`);
  return {
    server: `PGlite (PostgreSQL ${replyText(rows[0]?.['version'])}) in this process`,
    dialect: 'postgres',
    query,
    createSchema: async (name) => void (await query(`CREATE SCHEMA ${name}`)),
    listSchemas: async () => [],
    dropSchema: async (name) => void (await query(`DROP SCHEMA IF EXISTS ${name} CASCADE`)),
    close: () => database.close(),
    accept: () => createSession(database, turn),
  };
}
