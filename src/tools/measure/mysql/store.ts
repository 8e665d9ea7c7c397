import { replyText, StoreError, waitFor } from '../../connections/driver.ts';
import { findActiveSchemas, isBusy, startHeartbeat } from '../../connections/heartbeat.ts';
import { preventReplication } from '../../connections/replication.ts';
import { readServerVersion, type SqlConnection } from '../../connections/sql-connection.ts';
import { isSpaceName, markerText, type SpaceName, spacePrefix } from '../../connections/scratch-name.ts';
import type { Store } from '../store.ts';
import { createTable, createMysqlSpace } from './space.ts';

/**
 * A marker text identifies a database as a scratch database (a `space`) that the planner created and may drop. MySQL
 * has no database comments, so the marker is the comment of this table.
 */
const markerTable = 'dedup_planner_marker';

/** MySQL or MariaDB. Each run has its own database. */
export async function createMysqlStore(connection: SqlConnection): Promise<Store> {
  const { query, close } = connection;
  const server = await readServerVersion(connection);
  let stopHeartbeat: (() => void) | undefined;
  return {
    server,
    model: { store: server.startsWith('MariaDB') ? 'mariadb' : 'mysql' },
    batchRows: 5000,
    create: async (name, source) => {
      await preventReplication(connection);
      await query(`CREATE DATABASE ${name} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
      await query(`CREATE TABLE ${name}.${markerTable} (id int PRIMARY KEY) COMMENT = '${markerText(name)}'`);
      stopHeartbeat = await startHeartbeat(connection, name);
      await query(createTable(name, source));
      return createMysqlSpace(connection, name, source);
    },
    leftovers: async () => {
      const names = await findMarked(connection);
      const active = await findActiveSchemas(connection, names);
      return names.map((name) => ({ name, inUse: active.has(name) }));
    },
    drop: (name) => {
      stopHeartbeat?.();
      return drop(connection, name);
    },
    close,
  };
}

/**
 * Lists the planner's scratch databases. An empty database with a valid scratch name counts too: DDL is not
 * transactional, so a run that is killed before it writes its marker leaves one behind.
 */
async function findMarked({ query }: SqlConnection): Promise<readonly SpaceName[]> {
  const { rows } = await query(
    `SELECT s.schema_name AS name, t.table_name AS present, t.table_comment AS marker
     FROM information_schema.schemata s LEFT JOIN information_schema.tables t ON t.table_schema = s.schema_name
     WHERE s.schema_name LIKE ? ORDER BY s.schema_name`,
    [`${spacePrefix}%`],
  );
  return rows.flatMap((row) => {
    const name = replyText(row['name']);
    if (!isSpaceName(name)) return [];
    const empty = row['present'] === null;
    return empty || (row['present'] === markerTable && row['marker'] === markerText(name)) ? [name] : [];
  });
}

async function drop(connection: SqlConnection, name: SpaceName): Promise<void> {
  // Wait for running statements first. MySQL finishes a statement whose client has disconnected, so a CREATE DATABASE
  // could otherwise complete after the check below.
  await waitFor(async () => !(await isBusy(connection, name)));
  if (!(await findMarked(connection)).includes(name)) return;
  const { rows: foreign } = await connection.query(
    `SELECT table_name AS name FROM information_schema.tables
     WHERE table_schema = ? AND table_name NOT IN ('inbox', 'heartbeat', ?)`,
    [name, markerTable],
  );
  if (foreign.length > 0) {
    const names = foreign.map((row) => replyText(row['name'])).join(', ');
    const message = `database ${name} contains tables that measure did not create: ${names}`;
    throw new StoreError('failed', message, 'Drop it manually.');
  }
  await connection.query(`DROP DATABASE IF EXISTS ${name}`);
}
