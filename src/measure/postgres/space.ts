import { indexedNames, keyNames, type MeasuredColumn } from '../row-shape.ts';
import { lengthOf, type RowSource } from '../row-source.ts';
import type { PartSize, Space, SpaceName } from '../store.ts';
import { replyText } from '../../connections/driver.ts';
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

const types: Readonly<Record<MeasuredColumn['type'], string>> = {
  text: 'text COLLATE "C"',
  bytes: 'bytea',
  uuid: 'uuid',
  bigint: 'bigint',
  smallint: 'smallint',
  boolean: 'boolean',
  jsonb: 'jsonb',
  int: 'integer',
  timestamp: 'timestamptz',
};

/** An unlogged table has the same pages and is never replicated. Autovacuum is off so that its timing changes no size. */
export function createTable(schema: SpaceName, { columns, shape }: RowSource): readonly string[] {
  const lines = columns.map(({ name, type }) => `${name} ${types[type]} NOT NULL`);
  return [
    `CREATE UNLOGGED TABLE ${schema}.inbox (${lines.join(', ')}, CONSTRAINT unique_key PRIMARY KEY (${keyNames(shape).join(', ')}))
     WITH (autovacuum_enabled = off)`,
    `ALTER TABLE ${schema}.inbox SET (toast.autovacuum_enabled = off)`,
    ...indexedNames(shape).map((column, index) => `CREATE INDEX index_${index + 1} ON ${schema}.inbox (${column})`),
  ];
}

/** A bulk insert that takes one text array per column. */
function insertRows(schema: SpaceName, { columns }: RowSource): string {
  const arrays = columns.map((_, index) => `$${index + 1}::text[]`).join(', ');
  const aliases = columns.map(({ name }) => name).join(', ');
  const values = columns.map(({ name, type }) => {
    if (type === 'text') return name;
    return type === 'bytes' ? `decode(${name}, 'hex')` : `${name}::${types[type]}`;
  });
  return `INSERT INTO ${schema}.inbox (${aliases}) SELECT ${values.join(', ')} FROM unnest(${arrays}) AS given (${aliases})`;
}

/** The table of a run in its schema. */
export function postgresSpace(connection: SqlConnection, schema: SpaceName, source: RowSource): Space {
  const run: Query = (sql, values) => runIsolated(connection, (query) => query(sql, values));
  const insert = insertRows(schema, source);
  return {
    insert: async (from, to) => {
      const rows = Array.from({ length: to - from }, (_, index) => source.row(from + index));
      await run(
        insert,
        source.columns.map((_, column) => rows.map((row) => row[column] ?? '')),
      );
    },
    remove: async (_from, to) => {
      await run(`DELETE FROM ${schema}.inbox WHERE received_at < $1::timestamptz`, [source.receivedAt(to)]);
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
         ORDER BY c.relkind DESC, c.relname DESC`,
      );
      const parts = relations.map((relation): PartSize => {
        const bytes = Number(relation['bytes']);
        const part = partName(replyText(relation['name']), replyText(relation['kind']), source);
        const width = part === 'unique index' ? entryWidth(source) : undefined;
        const role = roleOf(part);
        if (width === undefined || bytes === 0) return { role, part, bytes };
        const page = Number(relation['page']);
        // 24 bytes of page header and 16 that a B-tree keeps at the end of a page.
        return { role, part, bytes, fill: (Number(relation['rows']) * width) / ((bytes / page) * (page - 40)) };
      });
      return { parts: parts.filter(({ bytes, part }) => bytes > 0 || part !== 'out-of-line values'), notes: [] };
    },
  };
}

function partName(relation: string, kind: string, { shape }: RowSource): string {
  if (relation === 'unique_key') return 'unique index';
  if (kind === 't') return 'out-of-line values';
  const index = /^index_(\d+)$/.exec(relation)?.[1];
  return index === undefined ? 'heap' : `index on ${indexedNames(shape)[Number(index) - 1] ?? ''}`;
}

function roleOf(part: string): PartSize['role'] {
  if (part === 'unique index') return part;
  return part.startsWith('index on ') ? 'secondary indexes' : 'heap';
}

const fixed: Readonly<Partial<Record<MeasuredColumn['type'], readonly [width: number, alignment: number]>>> = {
  uuid: [16, 1],
  bigint: [8, 8],
  int: [4, 4],
  smallint: [2, 2],
  boolean: [1, 1],
  timestamp: [8, 8],
};

/** Bytes of one entry of the unique index: header, key, and the line pointer to it. */
function entryWidth({ shape }: RowSource): number {
  let key = 0;
  for (const column of shape.keyColumns) {
    const length = lengthOf(column);
    const varlena: readonly [number, number] = length <= 126 ? [1 + length, 1] : [4 + length, 4];
    const [width, alignment] = fixed[column.type] ?? varlena;
    key = aligned(key, alignment) + width;
  }
  return aligned(8 + key, 8) + 4;
}

const aligned = (offset: number, alignment: number): number => Math.ceil(offset / alignment) * alignment;
