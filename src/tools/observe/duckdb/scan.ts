import { InputError } from '../../../errors/input-error.ts';
import { type Columns, describeMissingField, findRootColumn, listFields, type RequestedField } from '../columns.ts';
import { dialects, literal, quoteIdentifier } from '../dialects.ts';
import type { CsvLayout } from '../files/csv-layout.ts';
import { maxRecordBytes } from '../files/file-content.ts';
import { type JsonLayout, listJsonPaths } from '../files/json-layout.ts';
import type { FileGroup } from '../files/prepare-files.ts';
import { addPathColumn, listPrefixes, selectMember, toPointer } from './field-paths.ts';
import { listFiles, listLiteral, type Session } from './session.ts';
import { selectTextRecords } from './text-records.ts';

export interface ScanField extends RequestedField {
  /** The field's column in the scan, and its SQL type. */
  readonly column: string;
  readonly type: string;
}

/** A relation with one row per record: a column for each requested field, and `is_malformed`. */
export interface Scan {
  readonly relation: string;
  readonly fields: readonly ScanField[];
  /** The available columns and nested paths, for error messages. */
  readonly listPaths: () => Promise<readonly string[]>;
  readonly notes: readonly string[];
}

/** DuckDB records at most this many rejected CSV lines. */
export const maxRejects = 1000;

const previewRows = 100;

/** @throws InputError if a Parquet column does not exist. */
export async function openScan(session: Session, group: FileGroup, columns: Columns): Promise<Scan> {
  const { layout } = group;
  const paths = listFiles(group.files);
  const source = `${paths}, compression = '${group.compression}', hive_partitioning = false`;
  if (layout.format === 'json') return scanJson(session, source, layout, columns);
  const table = layout.format === 'csv' ? describeCsv(source, layout) : await describeParquet(session, paths);
  return scanTable(session, table, columns, group.name);
}

interface Table {
  readonly relation: string;
  readonly columns: ReadonlyMap<string, { readonly sql: string; readonly type: string }>;
}

/** Nothing is left to DuckDB's sniffer: it guesses quotes from the first lines and turns the key 007 into 7. */
function describeCsv(source: string, { names, delimiter }: CsvLayout): Table {
  const types = names.map((_, index) => `c${index}: 'VARCHAR'`).join(', ');
  // trim() is slow, and most cells do not need it.
  const trim = (cell: string): string =>
    `CASE WHEN prefix(${cell}, ' ') OR suffix(${cell}, ' ') THEN trim(${cell}) ELSE ${cell} END`;
  return {
    relation: `read_csv(${source}, auto_detect = false, header = true, columns = {${types}}, delim = ${literal(delimiter)},
      quote = '"', escape = '"', buffer_size = ${maxRecordBytes}, store_rejects = true, rejects_limit = ${maxRejects})`,
    columns: new Map(names.map((name, index) => [name, { sql: trim(`c${index}`), type: 'VARCHAR' }])),
  };
}

async function describeParquet(session: Session, paths: string): Promise<Table> {
  const relation = `read_parquet(${paths}, union_by_name = true)`;
  const described = await session.query(`DESCRIBE FROM ${relation}`);
  const columns = described.map((row) => {
    const name = String(row['column_name']);
    return [name, { sql: quoteIdentifier(name, dialects.duckdb), type: String(row['column_type']) }] as const;
  });
  return { relation, columns: new Map(columns) };
}

function scanTable(session: Session, table: Table, columns: Columns, source: string): Scan {
  const names = [...table.columns.keys()];
  const requested = listFields(columns, names);
  const missing = requested.filter(({ path }) => findRootColumn(path, names) === undefined);
  if (missing.length > 0) throw new InputError(missing.map((field) => describeMissingField(field, names, source)));
  const fields = requested.map((field, index) => {
    const root = findRootColumn(field.path, names) ?? '';
    const { sql = '', type = '' } = table.columns.get(root) ?? {};
    const column = `field_${index}`;
    return root === field.path
      ? { ...field, root, column, type, selection: `${sql} AS ${column}` }
      : { ...field, root, column, type: 'VARCHAR', selection: `${toJsonText(sql, type)} AS ${column}_root` };
  });
  const nested = fields.filter(({ root, path }) => root !== path);
  const roots = `(SELECT false AS is_malformed, ${fields.map(({ selection }) => selection).join(', ')} FROM ${table.relation})`;
  const hasFloatKey = fields.some(({ flag, type }) => flag === 'key' && /^(?:DOUBLE|FLOAT)$/.test(type));
  return {
    fields,
    relation: nested.reduce(
      (inner, { path, root, column }) =>
        addPathColumn(inner, path, column, (name) => (name === root ? `${column}_root` : undefined)),
      roots,
    ),
    listPaths: async () => {
      const rows = await session.query(`FROM ${roots} LIMIT ${previewRows}`);
      const paths = nested.flatMap(({ root, column }) =>
        rows.flatMap((row) => listJsonPaths({ [root]: row[`${column}_root`] })),
      );
      return [...new Set([...names, ...paths])];
    },
    notes: hasFloatKey
      ? ['Keys are stored as floating-point numbers, so long keys may have been rounded to the same value.']
      : [],
  };
}

function toJsonText(sql: string, type: string): string {
  if (type === 'VARCHAR') return sql;
  return type === 'BLOB' ? `TRY(decode(${sql}))` : `CAST(to_json(${sql}) AS VARCHAR)`;
}

/** Records are read as raw JSON. An inferred schema would lose fields that are rare or first appear late. */
async function scanJson(
  session: Session,
  source: string,
  { framing, envelope }: JsonLayout,
  columns: Columns,
): Promise<Scan> {
  const isLines = framing === 'newline_delimited' || framing === 'text';
  const documents =
    framing === 'text'
      ? selectTextRecords(source)
      : `read_json_objects(${source}, format = '${framing}', ignore_errors = ${isLines}, maximum_object_size = ${maxRecordBytes})`;
  // A document without the event list stays as one record, so that it is counted.
  const records =
    envelope === undefined
      ? documents
      : `(SELECT unnest(COALESCE(TRY_CAST(json -> '$.${envelope}' AS JSON[]), [json])) AS json FROM ${documents})`;
  const preview = await session.query(`SELECT json FROM ${records} WHERE json IS NOT NULL LIMIT ${previewRows}`);
  const known = [...new Set(preview.flatMap((row) => listJsonPaths(row['json'])))];
  const fields = listFields(columns, known).map((field, index) => ({
    ...field,
    column: `field_${index}`,
    type: 'VARCHAR',
  }));
  const names = [...new Set(fields.flatMap(({ path }) => listPrefixes(path)))];
  const hasLists = !isLines && preview.some((row) => String(row['json']).startsWith('['));
  // One call with all pointers parses each record once.
  const members = hasLists
    ? `[${names.map((name) => selectMember('json', name)).join(', ')}]`
    : `json_extract_string(json, ${listLiteral(names.map(toPointer))})`;
  // Logs Insights writes each record as a list. A list without any requested field is not a record.
  const isRecord = `starts_with(json, '{')${hasLists ? " OR (starts_with(json, '[') AND list_count(members) > 0)" : ''}`;
  const [keyTypes] = await session.query(`SELECT COUNT(DISTINCT type = 'VARCHAR') > 1 AS mixed
    FROM (SELECT json_type(json, ${literal(toPointer(fields[0]?.path ?? ''))}) AS type FROM ${records} LIMIT ${previewRows}) WHERE type <> 'NULL'`);
  return {
    fields,
    relation: fields.reduce(
      (inner, { path, column }) => addPathColumn(inner, path, column, (name) => `members[${names.indexOf(name) + 1}]`),
      `(SELECT json IS NULL OR NOT (${isRecord}) AS is_malformed, members FROM (SELECT json, ${members} AS members FROM ${records}))`,
    ),
    listPaths: () => Promise.resolve(known),
    notes:
      keyTypes?.['mixed'] === true
        ? ['Keys are numbers in some events and strings in others. 7 and "7" count as the same key.']
        : [],
  };
}
