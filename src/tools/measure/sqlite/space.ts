import type { Database } from 'node-sqlite3-wasm';
import { completionColumn, joinNames, type MeasuredColumn, printColumn } from '../row-shape.ts';
import { parseTimestamp, type RowSource, type Value } from '../row-source.ts';
import { describeIndex, type Space } from '../store.ts';
import type { translateSqliteErrors } from './errors.ts';

export const sqliteTypes: Readonly<Record<MeasuredColumn['type'], string>> = {
  text: 'TEXT',
  bytes: 'BLOB',
  uuid: 'BLOB',
  bigint: 'INTEGER',
  int: 'INTEGER',
  smallint: 'INTEGER',
  boolean: 'INTEGER',
  jsonb: 'BLOB',
  timestamp: 'INTEGER',
};

/** The statements that create the test table. WITHOUT ROWID stores each row once, in the primary key's B-tree. */
export function createTable({ shape: { columns, indexes, locator } }: RowSource): readonly string[] {
  return indexes.map(({ name, use, rows, columns: parts }) => {
    const key = joinNames(parts);
    if (use === 'key')
      return `CREATE TABLE inbox (${columns.map(printColumn).join(', ')}, PRIMARY KEY (${key})) WITHOUT ROWID`;
    // `rows` is the fraction of the table that the index covers. `locator` is the insert time, in milliseconds.
    const where = rows < 1 ? ` WHERE ${locator.name} % 1000 < ${Math.round(rows * 1000)}` : '';
    return `CREATE INDEX ${name} ON inbox (${key})${where}`;
  });
}

/** Converts a generated row from text to the driver's types. A timestamp becomes milliseconds since 1970. */
function toDriverValues(columns: readonly MeasuredColumn[], row: readonly Value[]): (Value | bigint | Uint8Array)[] {
  return columns.map(({ type }, index) => {
    const text = row[index] ?? null;
    if (text === null) return null;
    switch (type) {
      case 'text':
      case 'jsonb':
        return text;
      case 'bytes':
        return Buffer.from(text, 'hex');
      case 'uuid':
        return Buffer.from(text.replaceAll('-', ''), 'hex');
      case 'bigint':
      case 'int':
      case 'smallint':
      case 'boolean':
        return BigInt(text);
      default:
        return BigInt(parseTimestamp(text));
    }
  });
}

/** Inserts, deletes and measures the rows of the test table in the run's scratch database. */
export function createSqliteSpace(
  database: Database,
  source: RowSource,
  translate: ReturnType<typeof translateSqliteErrors>,
): Space {
  const { columns, indexes, locator, isClaimed } = source.shape;
  const completedAt = columns.findIndex(({ name }) => name === completionColumn);
  const onConflict = isClaimed ? ` ON CONFLICT DO UPDATE SET ${completionColumn} = excluded.${completionColumn}` : '';
  const placeholders = columns.map(() => '?').join(', ');
  return {
    insert: (from, to) =>
      translate(() => {
        const insert = database.prepare(`INSERT INTO inbox VALUES (${placeholders})${onConflict}`);
        try {
          database.exec('BEGIN');
          for (let arrival = from; arrival < to; arrival += 1) {
            const row = toDriverValues(columns, source.row(arrival));
            // A claim is first inserted without its completion time. The second insert then updates it.
            if (isClaimed) insert.run(row.with(completedAt, null));
            insert.run(row);
          }
          database.exec('COMMIT');
        } finally {
          insert.finalize();
        }
      }),
    remove: (_from, to) =>
      translate(() => {
        database.run(
          `DELETE FROM inbox WHERE ${locator.name} < ?`,
          toDriverValues([locator], source.values(locator, to, to + 1)),
        );
      }),
    // Nothing to do: SQLite puts freed pages on its free list at once and reuses them. The file does not shrink.
    vacuum: () => Promise.resolve(),
    sizes: () =>
      translate(() => {
        const relations = database.all(
          `SELECT name, sum(pgsize) AS bytes, sum(payload) AS payload FROM dbstat
           WHERE name NOT LIKE 'sqlite_%' GROUP BY name ORDER BY name = 'inbox' DESC, name`,
        );
        const file = database.get(
          `SELECT f.freelist_count * p.page_size AS free FROM pragma_freelist_count f, pragma_page_size p`,
        );
        const free = Number(file?.['free'] ?? 0);
        return {
          parts: relations.map((relation) => {
            const bytes = Number(relation['bytes']);
            const index = indexes.find(({ name }) => name === relation['name']);
            return {
              ...(index === undefined ? { role: 'heap' as const, part: 'clustered row' } : describeIndex(index)),
              bytes,
              fill: Number(relation['payload']) / bytes,
            };
          }),
          notes: free > 0 ? [`The file also contains ${free.toLocaleString('en')} B of free pages.`] : [],
        };
      }),
  };
}
