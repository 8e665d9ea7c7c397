import type { RowSource, Value } from '../row-source.ts';
import { completionColumn, type MeasuredColumn, type MeasuredIndex, printColumn } from '../row-shape.ts';
import type { SpaceName } from '../../connections/scratch-name.ts';
import { describeIndex, type PartSize, type Space } from '../store.ts';
import { StoreError, waitFor } from '../../connections/driver.ts';
import type { QueryResult, Row, SqlConnection } from '../../connections/sql-connection.ts';

function printIndex({ name, kind, use, columns }: MeasuredIndex): string {
  const parts = columns.map((part) => (part.prefix === undefined ? part.name : `${part.name}(${part.prefix})`));
  const secondary = `${kind === 'unique' ? 'UNIQUE ' : ''}KEY ${name}`;
  return `${use === 'key' ? 'PRIMARY KEY' : secondary} (${parts.join(', ')})`;
}

/** The statement that creates the test table in the run's scratch database. */
export function createTable(database: SpaceName, { shape }: RowSource): string {
  const lines = [...shape.columns.map(printColumn), ...shape.indexes.map(printIndex)];
  return `CREATE TABLE ${database}.inbox (${lines.join(', ')}) ENGINE = InnoDB ROW_FORMAT = DYNAMIC`;
}

function toDriverValue({ type, values }: MeasuredColumn, text: Value): Value | Buffer | bigint {
  if (text === null || values === 'partition') return text;
  if (type === 'uuid' || type === 'bytes') return Buffer.from(text.replaceAll('-', ''), 'hex');
  // A quoted number may be compared as a double, which cannot tell large integers apart.
  if (type === 'bigint') return BigInt(text);
  // The declared length of a JSON column is its stored size, so two characters are dropped to make room for the quotes
  // or a header.
  return type === 'jsonb' ? `"${text.slice(0, -2)}"` : text;
}

/** Inserts, deletes and measures the rows of the test table in the run's scratch database. */
export function createMysqlSpace(client: SqlConnection, database: SpaceName, source: RowSource): Space {
  const { columns, locator, isClaimed } = source.shape;
  return {
    insert: async (from, to) => {
      const rows = Array.from({ length: to - from }, (_, index) => {
        const row = source.row(from + index);
        return columns.map((column, at) => toDriverValue(column, row[at] ?? null));
      });
      const insert = `INSERT INTO ${database}.inbox VALUES ?`;
      if (!isClaimed) return void (await client.query(insert, [rows]));
      // Each row is sent twice: as a claim with a NULL completion time, and then completed. The second becomes an
      // update through ON DUPLICATE KEY, which avoids a round trip per row.
      const steps = rows.flatMap((row) => [
        row.with(
          columns.findIndex(({ name }) => name === completionColumn),
          null,
        ),
        row,
      ]);
      await client.query(`${insert} ON DUPLICATE KEY UPDATE ${completionColumn} = values(${completionColumn})`, [
        steps,
      ]);
    },
    remove: async (from, to) => {
      const values = source.values(locator, from, to).map((value) => toDriverValue(locator, value));
      await client.query(`DELETE FROM ${database}.inbox WHERE ${locator.name} IN (?)`, [values]);
    },
    vacuum: () => waitForPurge(client),
    sizes: async () => {
      await client.query(`ANALYZE TABLE ${database}.inbox`);
      const parts = (await readIndexSizes(client, database, source)) ?? (await readTableSizes(client, database));
      return { parts, notes: await describeFileSize(client, database) };
    },
  };
}

/**
 * Waits up to 15 s for InnoDB's background purge of deleted rows, that is, until the history list is nearly empty.
 * Returns at once if the user may not read that metric.
 */
async function waitForPurge(client: SqlConnection): Promise<void> {
  await waitFor(
    async () => {
      const [row] = await queryIfAvailable(() =>
        client.query(`SELECT count FROM information_schema.innodb_metrics WHERE name = 'trx_rseg_history_len'`),
      );
      return row === undefined || Number(row['count']) < 20;
    },
    { seconds: 15, pauseMilliseconds: 100 },
  );
}

/**
 * The size of each index, from the statistics that ANALYZE TABLE has just written. Undefined if they are not readable.
 */
async function readIndexSizes(
  client: SqlConnection,
  database: SpaceName,
  source: RowSource,
): Promise<readonly PartSize[] | undefined> {
  const rows = await queryIfAvailable(() =>
    client.query(
      `SELECT index_name AS name, stat_value * @@innodb_page_size AS bytes FROM mysql.innodb_index_stats
       WHERE database_name = ? AND table_name = 'inbox' AND stat_name = 'size'`,
      [database],
    ),
  );
  const sizeOf = (...names: readonly unknown[]): number =>
    Number(rows.find((row) => names.includes(row['name']))?.['bytes']);
  const parts: readonly PartSize[] = [
    { role: 'heap', part: 'clustered row', bytes: sizeOf('PRIMARY', 'GEN_CLUST_INDEX') },
    ...source.shape.indexes
      .filter(({ use }) => use !== 'key')
      .map((index) => ({ ...describeIndex(index), bytes: sizeOf(index.name) })),
  ];
  return parts.every(({ bytes }) => Number.isFinite(bytes)) ? parts : undefined;
}

/** The size of the rows and the total size of the indexes, for a user who may not read `mysql.innodb_index_stats`. */
async function readTableSizes(client: SqlConnection, database: SpaceName): Promise<readonly PartSize[]> {
  const {
    rows: [row],
  } = await client.query(
    `SELECT data_length AS data, index_length AS indexes FROM information_schema.tables
     WHERE table_schema = ? AND table_name = 'inbox'`,
    [database],
  );
  const indexes = Number(row?.['indexes'] ?? 0);
  return [
    { role: 'heap', part: 'clustered row', bytes: Number(row?.['data'] ?? Number.NaN) },
    ...(indexes > 0 ? [{ role: 'indexes' as const, part: 'indexes', bytes: indexes }] : []),
  ];
}

/** A note with the size of the tablespace file, which exceeds the measured size because it grows by several extents. */
async function describeFileSize(client: SqlConnection, database: SpaceName): Promise<readonly string[]> {
  // MariaDB and MySQL 8 have different names for this table.
  for (const table of ['innodb_sys_tablespaces', 'innodb_tablespaces']) {
    const [row] = await queryIfAvailable(() =>
      client.query(`SELECT file_size AS bytes FROM information_schema.${table} WHERE name = ?`, [`${database}/inbox`]),
    );
    const bytes = Number(row?.['bytes'] ?? 0);
    if (bytes > 0)
      return [
        `The tablespace file is ${bytes.toLocaleString('en')} B, including space that InnoDB has not yet assigned to an index.`,
      ];
  }
  return [];
}

/** Returns no rows if this user or server version cannot read the statistics. */
async function queryIfAvailable(query: () => Promise<QueryResult>): Promise<readonly Row[]> {
  try {
    return (await query()).rows;
  } catch (error) {
    if (error instanceof StoreError && (error.kind === 'failed' || error.kind === 'privilege')) return [];
    throw error;
  }
}
