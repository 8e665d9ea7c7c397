import { Socket } from 'node:net';
import { codeOf, defaultLimits, messageOf, type StoreError } from './driver.ts';
import { loadDriver } from './load-driver.ts';
import { connectionProblem, type Diagnosis, loginRejected, ServerError, tlsRequired } from './server-error.ts';
import { createSqlConnection, type Row, type SqlConnection } from './sql-connection.ts';
import type { StoreAddress } from './store-url.ts';
import { negotiateTls, removeTlsParameters } from './tls.ts';
import { type ConnectOptions, Watchdog } from './watchdog.ts';

/** By SQLSTATE code or two-character class. */
const diagnoses: Readonly<Record<string, Diagnosis>> = {
  '25006': ['privilege', 'is read-only'],
  '28': loginRejected,
  '3D000': ['not-found', 'has no such database', 'Check the database name in the URL.'],
  '42501': ['privilege', 'denied permission'],
  '53100': ['full', 'is out of disk space'],
  '53300': ['refused', 'has too many connections'],
  '53': ['full', 'is out of resources'],
  '57014': ['timeout', 'did not finish a statement in time'],
  '55P03': ['timeout', 'did not grant a lock in time'],
  '57P03': ['refused', 'is starting up or shutting down'],
  '57': ['lost', 'closed the connection'],
  '08': ['lost', 'closed the connection'],
};

/** PgBouncer reports its own errors as protocol violations (08P01). These are the codes PostgreSQL would use. */
const poolerStates: readonly (readonly [RegExp, string])[] = [
  [/authentication failed|no such user/i, '28000'],
  [/no such database|database .* does not exist/, '3D000'],
  [/no more connections/, '53300'],
];

export function translatePostgresError(error: unknown, address: StoreAddress): StoreError {
  const code = codeOf(error);
  if (!/^[0-9FHPX][0-9A-Z]{4}$/.test(code)) return connectionProblem(error, address) ?? new ServerError(error, address);
  const message = messageOf(error);
  if (/no encryption$|SSL (off|required)$/.test(message)) return new ServerError(error, address, tlsRequired);
  const state = code === '08P01' ? (poolerStates.find(([pattern]) => pattern.test(message))?.[1] ?? code) : code;
  return new ServerError(error, address, diagnoses[state] ?? diagnoses[state.slice(0, 2)]);
}

/** The server's own timeout should fire first, because it leaves the connection usable. */
const graceMilliseconds = 2000;

/**
 * The connection check stops the statement of a client that has disconnected; PostgreSQL has it from version 14 on Linux.
 * `pg_cancel_backend` is no alternative: behind a pooler, the process may already serve another client.
 */
const writeLocalSettings = (statementMilliseconds: number): string =>
  `SELECT pg_catalog.set_config('statement_timeout', '${Math.ceil(statementMilliseconds)}', true),
     CASE WHEN pg_catalog.current_setting('client_connection_check_interval', true) IS NOT NULL
           AND pg_catalog.version() LIKE '%linux%'
          THEN pg_catalog.set_config('client_connection_check_interval', '1000', true) END`;

/** Connects to PostgreSQL, directly or through a pooler. */
export async function connectPostgres(
  address: StoreAddress,
  { limits = defaultLimits, signal }: ConnectOptions = {},
): Promise<SqlConnection> {
  // Before 8.15, pg has no named exports.
  const { Client } = (await loadDriver('pg', () => import('pg'))).default;
  const url = removeTlsParameters(new URL(address.url));
  // In the URL, either parameter would replace the `ssl` option.
  const direct = url.searchParams.has('sslnegotiation');
  url.searchParams.delete('sslnegotiation');
  url.searchParams.delete('ssl');
  return negotiateTls(address.tls, async (tls) => {
    const socket = new Socket();
    const watchdog = new Watchdog({
      timeoutMessage: `${address.label} did not respond in time`,
      signal,
      translate: (error) => translatePostgresError(error, address),
      destroy: () => socket.destroy(),
    });
    const client = await watchdog.open(limits.connectMilliseconds, async () => {
      const opening = new Client({
        connectionString: url.href,
        application_name: 'dedup-planner',
        stream: () => socket,
        ...(address.tls !== undefined && { ssl: tls ?? false }),
        ...(direct && { sslnegotiation: 'direct' }),
      });
      // A connection that is lost while idle is reported by the next statement.
      opening.on('error', () => undefined);
      await opening.connect();
      return opening;
    });
    return createSqlConnection({
      dialect: 'postgres',
      localSettings: writeLocalSettings(limits.statementMilliseconds),
      query: (sql, values) =>
        watchdog.run(limits.statementMilliseconds + graceMilliseconds, async () => {
          // A script of several statements returns one result for each.
          const last = [await client.query<Row>(sql, values && [...values])].flat().at(-1);
          return { rows: last?.rows ?? [], changed: last?.rowCount ?? 0 };
        }),
      close: () => watchdog.close(() => client.end()),
    });
  });
}
