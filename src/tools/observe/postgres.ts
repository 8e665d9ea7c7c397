import { codeOf, defaultLimits, replyText, StoreError } from '../connections/driver.ts';
import { connectPostgres } from '../connections/postgres.ts';
import { parseStore } from '../connections/store-url.ts';
import { type Fault, InputError } from '../../errors/input-error.ts';
import { type Columns, describeMissingField, findRootColumn, listFields, splitColumnLists } from './columns.ts';
import { dialects, literal, type QueryDialect, quoteIdentifier, quoteTableName } from './dialects.ts';
import { convertEpoch } from './event-values.ts';
import { assumedUtcNote } from './notes.ts';
import { type QueryOptions, summaryQuery } from './query.ts';
import { type SummaryWithNotes, buildSummary } from './summary.ts';

export interface TableRequest {
  readonly address: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly table: string;
  readonly columns: Columns;
  readonly options: QueryOptions;
  /** Time zone for timestamps without a UTC offset. */
  readonly zone?: string | undefined;
  readonly timeoutMilliseconds: number;
  readonly signal: AbortSignal;
}

const readOnlyViolation = '25006';

/** SQL types by column name. */
type ColumnTypes = ReadonlyMap<string, string>;

/**
 * Runs the summary query on the server. Everything happens in one read-only transaction, so a transaction pooler sees no
 * session state.
 * @throws InputError for a missing table or column, StoreError, Cancelled.
 */
export async function readTable(request: TableRequest): Promise<SummaryWithNotes> {
  const { table, options, zone, signal } = request;
  const address = parseStore(request.address, request.env, 'LOG');
  const limits = { ...defaultLimits, statementMilliseconds: Math.ceil(request.timeoutMilliseconds) };
  const connection = await connectPostgres(address, { limits, signal });
  try {
    return await connection.transaction(
      async (query) => {
        const catalog = await query(
          `SELECT attname AS name, pg_catalog.format_type(atttypid, NULL) AS type FROM pg_catalog.pg_attribute
           WHERE attrelid = pg_catalog.to_regclass($1) AND attnum > 0 AND NOT attisdropped ORDER BY attnum`,
          [quoteTableName(table, dialects.postgres)],
        );
        if (catalog.rows.length === 0) throw new InputError([describeMissingTable(table, address.label)]);
        const types = new Map(catalog.rows.map((row) => [replyText(row['name']), replyText(row['type'])]));
        const columns = splitColumnLists(request.columns, [...types.keys()]);
        checkColumns(columns, types, table);
        const { time, notes } = chooseTimeExpression(columns.time, types, zone);
        const dialect: QueryDialect = { ...dialects.postgres, column: (path) => selectPath(path, types) };
        const { rows } = await query(summaryQuery(table, columns, options, dialect, time));
        return { summary: buildSummary(rows), notes };
      },
      { readOnly: true },
    );
  } catch (error) {
    if (!(error instanceof StoreError)) throw error;
    if (codeOf(error) === readOnlyViolation) {
      throw new StoreError(
        'failed',
        `${table} writes data when queried, but observe runs read-only`,
        'query the underlying table',
      );
    }
    if (error.kind === 'privilege') {
      throw new StoreError(
        'privilege',
        `permission denied for ${table} on ${address.label}`,
        `GRANT SELECT ON ${table} TO …`,
      );
    }
    if (error.kind === 'timeout')
      throw new StoreError('timeout', error.message, 'increase --timeout, or use --sample 1/64');
    throw error.kind === 'full' ? new StoreError('full', error.message, 'use --sample 1/64') : error;
  } finally {
    await connection.close();
  }
}

function checkColumns(columns: Columns, types: ColumnTypes, table: string): void {
  const names = [...types.keys()];
  const isJsonPath = (path: string): boolean => /^jsonb?$/.test(types.get(findRootColumn(path, names) ?? '') ?? '');
  const missing = listFields(columns, names).filter(({ path }) => !types.has(path) && !isJsonPath(path));
  if (missing.length > 0) throw new InputError(missing.map((field) => describeMissingField(field, names, table)));
}

function selectPath(path: string, types: ColumnTypes): string {
  const root = findRootColumn(path, [...types.keys()]) ?? path;
  const column = quoteIdentifier(root, dialects.postgres);
  if (root === path) return column;
  const steps = path
    .slice(root.length + 1)
    .split('.')
    .map(dialects.postgres.literal);
  return `(${column} #>> ARRAY[${steps.join(', ')}])`;
}

/**
 * Builds the SQL that converts the time columns to epoch milliseconds. The column types are known here, so it avoids
 * the cast to text that `summaryQuery` uses by default.
 */
function chooseTimeExpression(
  names: readonly string[],
  types: ColumnTypes,
  zone: string | undefined,
): { readonly time: string; readonly notes: readonly string[] } {
  const type = names
    .map((name) => types.get(name) ?? 'json')
    .toSorted()
    .join(' + ');
  const value = `(${names.map((name) => quoteIdentifier(name, dialects.postgres)).join(' + ')})`;
  const toEpoch = (timestamp: string): string => `FLOOR(EXTRACT(EPOCH FROM ${timestamp}) * 1000)`;
  if (/^(?:timestamp|date \+ time) with time zone$/.test(type)) return { time: toEpoch(value), notes: [] };
  if (/^(?:timestamp|date \+ time) without time zone$/.test(type)) {
    return zone === undefined
      ? { time: toEpoch(value), notes: [assumedUtcNote] }
      : { time: toEpoch(`${value} AT TIME ZONE ${literal(zone)}`), notes: [] };
  }
  if (/^(?:integer|bigint|numeric|double precision)$/.test(type)) {
    const notes = ['Numeric timestamps were read as time since 1970, with the unit inferred from their magnitude.'];
    return { time: convertEpoch(`CAST(${value} AS DOUBLE PRECISION)`), notes };
  }
  const expected =
    'a timestamp column, a date and a time column, or a number of seconds, milliseconds or microseconds since 1970';
  throw new InputError([{ place: '--time', message: `unsupported column type ${type}`, expected }]);
}

const describeMissingTable = (table: string, label: string): Fault => ({
  place: '--table',
  given: table,
  message: `table "${table}" does not exist on ${label}, or is not visible to this user`,
  expected: 'a table name, schema-qualified if it is not on the search path',
  example: '--table events.inbox_log',
});
