// Tells `--clean` which schemas belong to a run in progress. A session lock cannot: behind a transaction pooler it
// stays on a server connection that other clients use, and outlives the run.
import { setTimeout as sleep } from 'node:timers/promises';
import { codeOf, replyText } from './driver.ts';
import type { SqlConnection } from './sql-connection.ts';

const intervalMilliseconds = 500;
/** Time for the last statement of a killed run to end. */
const settleMilliseconds = 2000;
/** A run is considered dead after this many intervals without activity. */
const silentIntervals = 8;

/** Creates `schema.heartbeat` and updates it until the returned function is called or the connection closes. */
export async function startHeartbeat({ dialect, query }: SqlConnection, schema: string): Promise<() => void> {
  // A publication never includes an unlogged table.
  const kind = dialect === 'postgres' ? 'UNLOGGED TABLE' : 'TABLE';
  await query(`CREATE ${kind} ${schema}.heartbeat (id integer PRIMARY KEY, beats bigint NOT NULL)`);
  await query(`INSERT INTO ${schema}.heartbeat VALUES (1, 0)`);
  const stopping = new AbortController();
  const beat = async (): Promise<void> => {
    for (;;) {
      await sleep(intervalMilliseconds, undefined, { signal: stopping.signal, ref: false });
      await query(`UPDATE ${schema}.heartbeat SET beats = beats + 1 WHERE id = 1`);
    }
  };
  // The run's next statement reports a broken connection.
  beat().catch(() => undefined);
  return () => stopping.abort();
}

/** Watches the schemas for up to six seconds and returns those in use. The names must be safe as SQL identifiers. */
export async function findActiveSchemas<Name extends string>(
  connection: SqlConnection,
  schemas: readonly Name[],
): Promise<ReadonlySet<Name>> {
  const active = new Set<Name>();
  const watch = async (schema: Name): Promise<void> => {
    await sleep(settleMilliseconds);
    const first = await readBeats(connection, schema);
    for (let interval = 0; interval < silentIntervals && !active.has(schema); interval += 1) {
      await sleep(intervalMilliseconds);
      if ((await isBusy(connection, schema)) || (await readBeats(connection, schema)) !== first) active.add(schema);
    }
  };
  await Promise.all(schemas.map(watch));
  return active;
}

/**
 * Error codes for a missing table, a missing schema or denied access, which count as no heartbeat instead of an error.
 * Such a schema was not fully created, is from an older release, or is not this user's to drop.
 */
const unreadable = new Set(['42P01', '3F000', '42501', 'ER_NO_SUCH_TABLE', 'ER_BAD_DB_ERROR']);

async function readBeats({ query }: SqlConnection, schema: string): Promise<string | undefined> {
  try {
    const { rows } = await query(`SELECT beats FROM ${schema}.heartbeat`);
    return replyText(rows[0]?.['beats']);
  } catch (error) {
    if (unreadable.has(codeOf(error))) return undefined;
    throw error;
  }
}

const runningStatements = {
  postgres: `SELECT 1 FROM pg_catalog.pg_stat_activity WHERE state <> 'idle' AND backend_type = 'client backend'
             AND pg_catalog.strpos(query, $1) > 0 AND query NOT LIKE 'SELECT beats %'`,
  mysql: `SELECT 1 FROM information_schema.processlist
          WHERE locate(?, info) > 0 AND info NOT LIKE '%SELECT beats %' AND id <> connection_id()`,
} as const;

/** Whether another connection runs a statement on the schema. A long one delays the heartbeat. */
export async function isBusy({ dialect, query }: SqlConnection, schema: string): Promise<boolean> {
  const { rows } = await query(runningStatements[dialect], [schema]);
  return rows.length > 0;
}
