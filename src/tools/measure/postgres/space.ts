import { laidOut } from '../../../model/index.ts';
import { completionColumn, joinNames, type MeasuredColumn, type MeasuredIndex, printColumn } from '../row-shape.ts';
import type { RowSource } from '../row-source.ts';
import type { SpaceName } from '../../connections/scratch-name.ts';
import { describeIndex, type PartSize, type Space } from '../store.ts';
import type { Query, SqlConnection } from '../../connections/sql-connection.ts';

/** Runs a transaction in which no name can resolve to a user's table, function, type or operator. */
export const runIsolated = <Result>(
  connection: SqlConnection,
  action: (query: Query) => Promise<Result>,
): Promise<Result> =>
  connection.transaction(async (query) => {
    await query('SET LOCAL search_path = pg_catalog, pg_temp');
    return action(query);
  });

/**
 * The statements that create the test table. It is unlogged, which gives the same size and keeps it out of replication.
 * Autovacuum is off, so that its timing cannot affect the size.
 */
export function createTable(schema: SpaceName, { shape }: RowSource): readonly string[] {
  const table = `${schema}.inbox`;
  return [
    `CREATE UNLOGGED TABLE ${table} (${shape.columns.map(printColumn).join(', ')}) WITH (autovacuum_enabled = off)`,
    `ALTER TABLE ${table} SET (toast.autovacuum_enabled = off)`,
    ...shape.indexes.map((index) => createIndex(table, index, shape.locator)),
  ];
}

function createIndex(table: string, index: MeasuredIndex, locator: MeasuredColumn): string {
  const { kind, columns, included, rows } = index;
  const parts = columns.map(({ name, prefix }) => (prefix === undefined ? name : `substr(${name}, 1, ${prefix})`));
  const key = `(${parts.join(', ')})${included.length > 0 ? ` INCLUDE (${joinNames(included)})` : ''}`;
  if (kind === 'primary' && columns.every(({ prefix }) => prefix === undefined)) {
    return `ALTER TABLE ${table} ADD CONSTRAINT ${index.name} PRIMARY KEY ${key}`;
  }
  const unique = kind === 'primary' || kind === 'unique' ? 'UNIQUE ' : '';
  // `rows` is the fraction of the table that the index covers.
  const where = rows < 1 ? ` WHERE ${selectFraction(locator, rows)}` : '';
  // A hash index can have only one column. The first is enough, because its size does not depend on the values' length.
  if (kind === 'hash')
    return `CREATE INDEX ${index.name} ON ${table} USING hash (${joinNames(columns.slice(0, 1))})${where}`;
  return `CREATE ${unique}INDEX ${index.name} ON ${table} USING ${kind === 'brin' ? 'brin' : 'btree'} ${key}${where}`;
}

/**
 * A predicate for a partial index that selects a fraction of the rows by hashing a column. A timestamp is hashed as
 * epoch seconds, because a predicate must be immutable and casting a timestamp to text is not.
 */
function selectFraction({ name, type }: MeasuredColumn, fraction: number): string {
  const value = type === 'timestamp' ? `extract(epoch FROM ${name} AT TIME ZONE 'UTC')` : name;
  return `hashtext(${value}::text) & 65535 < ${Math.round(fraction * 65_536)}`;
}

/**
 * A SELECT that builds rows from one text array per column. By default, the arrays are the parameters $1, $2 and so on.
 */
function selectRows(
  columns: readonly MeasuredColumn[],
  printArray = (index: number): string => `$${index + 1}`,
): string {
  const arrays = columns.map((_, index) => `${printArray(index)}::text[]`).join(', ');
  const values = columns.map(({ name, type, sqlType }) => {
    // The declared length of a jsonb column is its stored size, so 8 characters are dropped to allow for its headers.
    if (type === 'jsonb') return `to_jsonb(left(${name}, -8))`;
    return type === 'bytes' ? `decode(${name}, 'hex')` : `${name}::${sqlType}`;
  });
  return `SELECT ${values.join(', ')} FROM unnest(${arrays}) AS given (${joinNames(columns)})`;
}

/**
 * A DO block that inserts each row as a claim and then completes it. The insert and the update commit separately, as in
 * a real consumer, because only then is the old row version pruned from its page. A DO block takes no parameters, so
 * the values are inlined, which is safe because generated values contain no quotes.
 */
function printClaims(
  table: string,
  { shape: { columns, indexes }, values }: RowSource,
  from: number,
  to: number,
): string {
  const arrays = columns.map((column) => `'{${JSON.stringify(values(column, from, to)).slice(1, -1)}}'`);
  const claimed = columns.map(({ name }) => (name === completionColumn ? 'NULL' : `item.${name}`));
  const key = indexes
    .flatMap((index) => (index.use === 'key' ? index.columns : []))
    .map(({ name }) => `${name} = item.${name}`);
  const isolate = 'SET LOCAL search_path = pg_catalog, pg_temp;';
  return `DO $$ DECLARE item ${table}; BEGIN
  ${isolate}
  FOR item IN ${selectRows(columns, (index) => arrays[index] ?? 'NULL')} LOOP
    INSERT INTO ${table} VALUES (${claimed.join(', ')});
    COMMIT; ${isolate}
    UPDATE ${table} SET ${completionColumn} = item.${completionColumn} WHERE ${key.join(' AND ')};
    COMMIT; ${isolate}
  END LOOP;
END $$`;
}

/** Inserts, deletes and measures the rows of the test table in the run's scratch schema. */
export function createPostgresSpace(connection: SqlConnection, schema: SpaceName, source: RowSource): Space {
  const run: Query = (sql, values) => runIsolated(connection, (query) => query(sql, values));
  const { columns, indexes, locator, isClaimed } = source.shape;
  return {
    insert: async (from, to) => {
      if (isClaimed) return void (await connection.query(printClaims(`${schema}.inbox`, source, from, to)));
      await run(
        `INSERT INTO ${schema}.inbox ${selectRows(columns)}`,
        columns.map((column) => source.values(column, from, to)),
      );
    },
    remove: async (from, to) => {
      await run(`DELETE FROM ${schema}.inbox WHERE ${locator.name} IN (${selectRows([locator])})`, [
        source.values(locator, from, to),
      ]);
    },
    vacuum: async () => {
      // VACUUM cannot run in a transaction, so only the client's timeout applies.
      await connection.query(`VACUUM ${schema}.inbox`);
    },
    sizes: async () => {
      const { rows: relations } = await run(
        `SELECT c.relname AS name, pg_relation_size(c.oid) AS bytes, c.relkind AS kind,
                current_setting('block_size')::int AS page, (SELECT count(*) FROM ${schema}.inbox) AS rows
         FROM pg_class c
         WHERE c.oid = '${schema}.inbox'::regclass
            OR c.oid IN (SELECT indexrelid FROM pg_index WHERE indrelid = '${schema}.inbox'::regclass)
            OR c.oid = (SELECT reltoastrelid FROM pg_class WHERE oid = '${schema}.inbox'::regclass)
         ORDER BY c.relkind DESC, length(c.relname), c.relname`,
      );
      const parts = relations.map((relation): PartSize => {
        const bytes = Number(relation['bytes']);
        const index = indexes.find(({ name }) => name === relation['name']);
        if (index === undefined)
          return { role: 'heap', part: relation['kind'] === 't' ? 'out-of-line values' : 'heap', bytes };
        const { role, part } = describeIndex(index);
        if (index.use !== 'key' || bytes === 0) return { role, part, bytes };
        const width = index.rows * entryWidth(index);
        const page = Number(relation['page']);
        // Each page loses 40 bytes: 24 for its header and 16 for the B-tree's special space.
        return { role, part, bytes, fill: (Number(relation['rows']) * width) / ((bytes / page) * (page - 40)) };
      });
      return { parts: parts.filter(({ bytes, part }) => bytes > 0 || part !== 'out-of-line values'), notes: [] };
    },
  };
}

/** The size of one index entry: an 8-byte header and the columns, aligned to 8 bytes, plus a 4-byte line pointer. */
function entryWidth({ columns, included }: MeasuredIndex): number {
  const key = columns.map((column) => (column.prefix === undefined ? column : { ...column, length: column.prefix }));
  return Math.ceil((8 + laidOut([...key, ...included])) / 8) * 8 + 4;
}
