import { replyText, StoreError } from './driver.ts';
import type { SqlConnection } from './sql-connection.ts';

/**
 * Ensures that rows which this connection writes to ordinary tables reach no subscriber. Call it before the first write.
 * @throws StoreError if they would.
 */
export const preventReplication = (connection: SqlConnection): Promise<void> =>
  connection.dialect === 'postgres' ? rejectSubscribers(connection) : skipBinaryLog(connection);

/** Only pgoutput and pglogical select tables on the server. Other plugins decode every logged table. */
const subscribersQuery = `SELECT 'publication' AS kind, pubname AS name FROM pg_catalog.pg_publication WHERE puballtables
  UNION ALL SELECT 'replication slot', slot_name FROM pg_catalog.pg_replication_slots
  WHERE database = pg_catalog.current_database() AND plugin NOT IN ('pgoutput', 'pglogical_output')`;

async function rejectSubscribers({ query }: SqlConnection): Promise<void> {
  const [found] = (await query(subscribersQuery)).rows;
  if (found === undefined) return;
  throw new StoreError(
    'refused',
    `${replyText(found['kind'])} ${JSON.stringify(found['name'])} includes every table of this database, so test rows could stop its subscribers`,
    'Nothing was written. Run CREATE DATABASE scratch on the same server, and name that database in the URL.',
  );
}

const refuse = (reason: string, advice: string): StoreError =>
  new StoreError('refused', `test rows would be replicated: ${reason}`, `Nothing was written. ${advice}`);

async function skipBinaryLog({ query, handshakeId }: SqlConnection): Promise<void> {
  const { rows: variables } = await query(`SHOW VARIABLES WHERE variable_name IN ('log_bin', 'wsrep_on')`);
  const isOn = (name: string): boolean =>
    variables.some((row) => row['Variable_name'] === name && row['Value'] === 'ON');
  if (isOn('wsrep_on')) throw refuse('this server is a Galera node', 'Use a server outside the cluster.');
  if (!isOn('log_bin')) return;
  const [session] = (await query('SELECT version() AS version, connection_id() AS id')).rows;
  // A pooler could hand the session to another client, whose writes would then never reach a replica.
  if (Number(session?.['id']) !== handshakeId) {
    throw refuse('the binary log cannot be switched off safely through a proxy', 'Connect to the server directly.');
  }
  try {
    await query('SET SESSION sql_log_bin = 0');
  } catch (error) {
    if (!(error instanceof StoreError) || error.kind !== 'privilege') throw error;
    const privilege = replyText(session?.['version']).includes('MariaDB') ? 'BINLOG ADMIN' : 'SESSION_VARIABLES_ADMIN';
    throw refuse(
      'this user cannot switch off the binary log for its session',
      `Run GRANT ${privilege} ON *.* TO user, or use a server without a binary log.`,
    );
  }
}
