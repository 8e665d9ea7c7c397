import { replyText } from '../../connections/driver.ts';
import { findActiveSchemas, startHeartbeat } from '../../connections/heartbeat.ts';
import type { SqlConnection } from '../../connections/sql-connection.ts';
import { isSpaceName, markerText, type SpaceName, spacePrefix } from '../../connections/scratch-name.ts';
import type { Store } from '../store.ts';
import { createTable, createPostgresSpace, runIsolated } from './space.ts';

/** PostgreSQL or PGlite. Each run has its own schema. */
export function createPostgresStore(connection: SqlConnection, server: string): Store {
  let stopHeartbeat: (() => void) | undefined;
  return {
    server,
    batchRows: 5000,
    create: async (name, source) => {
      // One transaction, so the schema is never visible without its marker.
      await runIsolated(connection, async (query) => {
        await query(`CREATE SCHEMA ${name}`);
        await query(`COMMENT ON SCHEMA ${name} IS '${markerText(name)}'`);
        for (const statement of createTable(name, source)) await query(statement);
      });
      stopHeartbeat = await startHeartbeat(connection, name);
      return createPostgresSpace(connection, name, source);
    },
    leftovers: async () => {
      const names = await findMarked(connection);
      const active = await findActiveSchemas(connection, names);
      return names.map((name) => ({ name, inUse: active.has(name) }));
    },
    drop: async (name) => {
      stopHeartbeat?.();
      if (!(await findMarked(connection)).includes(name)) return;
      // RESTRICT keeps the schema if it contains, or is used by, anything that the run did not create.
      await runIsolated(connection, async (query) => {
        await query(`DROP TABLE IF EXISTS ${name}.inbox, ${name}.heartbeat RESTRICT`);
        await query(`DROP SCHEMA IF EXISTS ${name} RESTRICT`);
      });
    },
    close: connection.close,
  };
}

async function findMarked(connection: SqlConnection): Promise<readonly SpaceName[]> {
  const { rows } = await runIsolated(connection, (query) =>
    query(
      `SELECT nspname AS name, obj_description(oid, 'pg_namespace') AS marker FROM pg_namespace
       WHERE starts_with(nspname, $1) ORDER BY nspname`,
      [spacePrefix],
    ),
  );
  return rows.flatMap((row) => {
    const name = replyText(row['name']);
    return isSpaceName(name) && row['marker'] === markerText(name) ? [name] : [];
  });
}
