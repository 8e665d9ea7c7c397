import type { Query, Row } from '../../../connections/sql-connection.ts';
import { findNamed, type IndexDefinition, type TableDefinition } from '../definition.ts';
import { classifyDefault, classifyMethod } from '../table-traits.ts';
import { type Catalog, readNumber, readText } from './catalog.ts';
import { readPostgresStatistics } from './postgres-statistics.ts';

const columnsQuery = `SELECT a.attname AS name, a.attnotnull AS required,
    CASE t.typtype WHEN 'e' THEN 'enum' WHEN 'd' THEN format_type(t.typbasetype, t.typtypmod)
      ELSE format_type(a.atttypid, a.atttypmod) END AS type,
    a.attidentity <> '' OR pg_get_expr(d.adbin, d.adrelid) LIKE 'nextval(%' AS generated,
    CASE WHEN a.attgenerated = '' THEN pg_get_expr(d.adbin, d.adrelid) END AS default_value,
    EXISTS (SELECT FROM pg_partitioned_table p
      WHERE p.partrelid = a.attrelid AND p.partstrat <> 'h' AND p.partattrs[0] = a.attnum) AS partitions
  FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid
    LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
  WHERE a.attrelid = $1 AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum`;

/** An index whose concurrent build failed does not guarantee uniqueness. */
const indexesQuery = `SELECT c.relname AS name, m.amname AS method, i.indnkeyatts AS keys,
    i.indisprimary AS is_primary, i.indisunique AND i.indisvalid AS is_unique, i.indexprs IS NOT NULL AS computed,
    CASE WHEN i.indpred IS NOT NULL THEN (
      SELECT sum(greatest(part.reltuples, 0)) / nullif(sum(greatest(heap.reltuples, 0)), 0)
      FROM pg_index x JOIN pg_class part ON part.oid = x.indexrelid JOIN pg_class heap ON heap.oid = x.indrelid
      WHERE part.relkind = 'i' AND (part.oid = c.oid OR part.oid IN (SELECT relid FROM pg_partition_tree(c.oid)))
    ) END AS coverage,
    pg_get_expr(i.indpred, i.indrelid, true) AS predicate, pg_get_indexdef(c.oid) LIKE '%) NULLS NOT DISTINCT%' AS equal_nulls,
    ARRAY(SELECT pg_get_indexdef(c.oid, k, true) FROM generate_series(1, i.indnatts) k ORDER BY k) AS parts
  FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid JOIN pg_am m ON m.oid = c.relam
  WHERE i.indrelid = $1 ORDER BY c.oid`;

function toIndex(row: Row, { columns }: TableDefinition): IndexDefinition {
  const expressions: readonly unknown[] = Array.isArray(row['parts']) ? row['parts'] : [];
  const findColumns = (expression: unknown): TableDefinition['columns'] =>
    (String(expression).match(/"(?:[^"]|"")+"|[\w$]+/g) ?? []).flatMap(
      (word) => findNamed(columns, word.replaceAll(/^"|"$/g, '').replaceAll('""', '"')) ?? [],
    );
  const parts = expressions.map(findColumns);
  const predicate = readText(row, 'predicate');
  const [keys, coverage, method] = [readNumber(row, 'keys'), readNumber(row, 'coverage'), readText(row, 'method')];
  const plainKind = classifyMethod(method);
  return {
    name: readText(row, 'name'),
    kind: row['is_primary'] === true ? 'primary' : row['is_unique'] === true ? 'unique' : plainKind,
    parts: parts
      .slice(0, keys)
      .flat()
      .map((column) => ({ column })),
    included: parts.slice(keys).flat(),
    predicate:
      predicate === ''
        ? undefined
        : {
            columns: [...new Set(findColumns(predicate))],
            test: (['IS NULL', 'IS NOT NULL'] as const).find((test) =>
              predicate.split(' AND ').every((term) => term.replace(/^(?:"[^"]+"|\w+) /, '') === test),
            ),
          },
    equalNulls: expressions
      .filter((part) => row['equal_nulls'] === true || String(part).includes('COALESCE('))
      .flatMap(findColumns),
    rows: coverage === undefined ? undefined : Math.min(1, coverage),
    assumption:
      plainKind === 'index' && (row['computed'] === true || method !== 'btree')
        ? 'is sized as a plain B-tree on its columns'
        : undefined,
  };
}

async function readShape(query: Query, oid: string, table: TableDefinition): Promise<void> {
  const { rows } = await query(columnsQuery, [oid]);
  table.columns = rows.map((row) => ({
    name: readText(row, 'name'),
    type: readText(row, 'type')
      .replace('character varying', 'varchar')
      .replace(/^timestamp(.*) with time zone/, 'timestamptz$1'),
    isNullable: row['required'] !== true,
    values: row['generated'] === true ? 'sequence' : undefined,
    default: row['generated'] === true ? undefined : classifyDefault(readText(row, 'default_value')),
  }));
  table.partitionColumn = table.columns[rows.findIndex((row) => row['partitions'] === true)];
  table.indexes = (await query(indexesQuery, [oid])).rows.map((row) => toIndex(row, table));
}

const relations = 'pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace';

export const postgresCatalog: Catalog = {
  tablesQuery: `SELECT n.nspname AS table_schema, c.relname AS name FROM ${relations}
    WHERE c.relkind IN ('r', 'p') AND n.nspname !~ '^(pg_|information_schema$)'
      AND NOT EXISTS (SELECT FROM pg_catalog.pg_inherits WHERE inhrelid = c.oid) ORDER BY 1, 2`,
  readTable: async (query, name, place) => {
    // These end with the transaction. The search path keeps a user's functions from replacing built-in ones.
    await query(`SET LOCAL search_path = pg_catalog; SET LOCAL DateStyle = ISO; SET LOCAL jit = off`);
    const { rows } = await query(`SELECT c.oid FROM ${relations} WHERE n.nspname = $1 AND c.relname = $2`, [
      name.schema,
      name.name,
    ]);
    const oid = readText(rows[0], 'oid');
    const table: TableDefinition = { ...name, store: 'postgres', columns: [], indexes: [], place };
    await readShape(query, oid, table);
    return readPostgresStatistics(query, oid, table);
  },
};
