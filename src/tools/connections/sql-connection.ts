import { replyText } from './driver.ts';

export type Row = Readonly<Record<string, unknown>>;

export interface QueryResult {
  readonly rows: readonly Row[];
  /** Rows affected by the statement. */
  readonly changed: number;
}

export type Query = (sql: string, values?: readonly unknown[]) => Promise<QueryResult>;

/**
 * A connection that sets no session state of its own, so it is safe behind a transaction pooler.
 * Calls run one at a time and reject with `StoreError` or `Cancelled`.
 */
export interface SqlConnection {
  readonly dialect: 'postgres' | 'mysql';
  /** MySQL's connection id as announced at login. A pooler announces its own. */
  readonly handshakeId?: number;
  readonly query: Query;
  /** Commits if `action` resolves, otherwise rolls back. `action` must use the `query` it is given: other calls wait. */
  readonly transaction: <Result>(
    action: (query: Query) => Promise<Result>,
    options?: { readonly readOnly?: boolean },
  ) => Promise<Result>;
  readonly close: () => Promise<void>;
}

interface SqlDriver extends Omit<SqlConnection, 'transaction'> {
  /** The first statement of every transaction. */
  readonly localSettings?: string;
}

/** Adds queueing and transactions to a driver. */
export function createSqlConnection({ query, close, localSettings, ...identity }: SqlDriver): SqlConnection {
  let previous: Promise<unknown> = Promise.resolve();
  const enqueue = <Result>(call: () => Promise<Result>): Promise<Result> => {
    const result = previous.then(call);
    previous = result.catch(() => undefined);
    return result;
  };
  return {
    ...identity,
    close,
    query: (sql, values) => enqueue(() => query(sql, values)),
    transaction: (action, { readOnly = false } = {}) =>
      enqueue(async () => {
        await query(readOnly ? 'START TRANSACTION READ ONLY' : 'START TRANSACTION');
        try {
          if (localSettings !== undefined) await query(localSettings);
          const result = await action(query);
          // A view may call a function that changes a setting. A rollback undoes that too.
          await query(readOnly ? 'ROLLBACK' : 'COMMIT');
          return result;
        } catch (error) {
          await query('ROLLBACK').catch(close);
          throw error;
        }
      }),
  };
}

/** Product and version, such as `PostgreSQL 15.20` or `MariaDB 10.11.19`. */
export async function readServerVersion({ dialect, query }: SqlConnection): Promise<string> {
  const source = dialect === 'postgres' ? `pg_catalog.current_setting('server_version')` : 'version()';
  const { rows } = await query(`SELECT ${source} AS version`);
  const version = replyText(rows[0]?.['version']);
  const number = version.replace(/[ -].*/, '');
  if (dialect === 'postgres') return `PostgreSQL ${number}`;
  return `${version.includes('MariaDB') ? 'MariaDB' : 'MySQL'} ${number}`;
}
