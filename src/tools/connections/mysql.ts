import { isIP, Socket } from 'node:net';
import type { SslOptions } from 'mysql2';
import { defaultLimits, StoreError } from './driver.ts';
import { loadDriver } from './load-driver.ts';
import {
  connectionProblem,
  type Diagnosis,
  loginRejected,
  readErrno,
  ServerError,
  tlsRequired,
} from './server-error.ts';
import { createSqlConnection, type Row, type SqlConnection } from './sql-connection.ts';
import type { StoreAddress } from './store-url.ts';
import { negotiateTls, removeTlsParameters, type TlsOptions } from './tls.ts';
import { type ConnectOptions, Watchdog } from './watchdog.ts';

/** By the error numbers of MySQL and MariaDB. */
const diagnoses: Readonly<Record<number, Diagnosis>> = {
  1021: ['full', 'is out of disk space'],
  1040: ['refused', 'has too many connections'],
  1044: ['privilege', 'denied permission'],
  1045: loginRejected,
  1049: ['not-found', 'has no such database', 'Check the database name in the URL.'],
  1053: ['lost', 'is shutting down'],
  1114: ['full', 'has no space left for the table'],
  1129: ['refused', 'has blocked this host'],
  1142: ['privilege', 'denied permission'],
  1203: ['refused', 'has too many connections for this user'],
  1205: ['timeout', 'did not grant a lock in time'],
  1227: ['privilege', 'denied permission'],
  1698: loginRejected,
  1792: ['privilege', 'is read-only'],
  1927: ['lost', 'closed the connection'],
  1969: ['timeout', 'did not finish a statement in time'],
  3024: ['timeout', 'did not finish a statement in time'],
  3159: tlsRequired,
  4031: ['lost', 'closed the connection'],
};

export function translateMysqlError(error: unknown, address: StoreAddress): StoreError {
  const errno = readErrno(error);
  // Server errors have positive numbers; those of the operating system are negative.
  if (errno > 0) return new ServerError(error, address, diagnoses[errno]);
  return connectionProblem(error, address) ?? new ServerError(error, address);
}

const isRow = (row: unknown): row is Row => typeof row === 'object' && row !== null && !Array.isArray(row);

function toSslOptions({ checkServerIdentity, ...options }: TlsOptions, host: string): SslOptions {
  const verifyIdentity = options.rejectUnauthorized && checkServerIdentity === undefined;
  // For any IP address, mysql2 compares the certificate with the name "localhost".
  if (verifyIdentity && isIP(host) !== 0 && host !== '127.0.0.1' && host !== '::1') {
    throw new StoreError(
      'refused',
      'the MySQL driver cannot verify a TLS certificate against an IP address',
      'Use the host name in the URL, or ssl-mode=VERIFY_CA.',
    );
  }
  return { ...options, verifyIdentity };
}

/** Connects to MySQL or MariaDB. Timeouts are enforced by the client: MySQL has no transaction-local settings. */
export async function connectMysql(
  address: StoreAddress,
  { limits = defaultLimits, signal }: ConnectOptions = {},
): Promise<SqlConnection> {
  const { createConnection } = await loadDriver('mysql2', () => import('mysql2/promise'));
  const url = removeTlsParameters(new URL(address.url));
  const host = url.hostname.replaceAll(/^\[|\]$/g, '') || 'localhost';
  const path = url.searchParams.get('socketPath');
  return negotiateTls(address.tls, async (tls) => {
    // The driver's own destroy() only half-closes its socket, which then waits for the server.
    const socket = new Socket().setNoDelay().setKeepAlive(true);
    const watchdog = new Watchdog({
      timeoutMessage: `${address.label} did not respond in time`,
      signal,
      translate: (error) => translateMysqlError(error, address),
      destroy: () => socket.destroy(),
    });
    const client = await watchdog.open(limits.connectMilliseconds, async () =>
      createConnection({
        uri: url.href,
        connectTimeout: 0,
        stream: () => socket.connect(path === null ? { host, port: Number(url.port || 3306) } : { path }),
        ...(tls !== undefined && !url.searchParams.has('ssl') && { ssl: toSslOptions(tls, host) }),
      }),
    );
    // A connection that is lost while idle is reported by the next statement.
    client.on('error', () => undefined);
    return createSqlConnection({
      dialect: 'mysql',
      handshakeId: client.threadId,
      query: (sql, values) =>
        watchdog.run(limits.statementMilliseconds, async () => {
          // query() escapes values in the client. execute() would leave a prepared statement in the session.
          const [result] = await client.query(sql, values && [...values]);
          if (!Array.isArray(result)) return { rows: [], changed: result.affectedRows };
          // CALL returns a list of result sets.
          const rows: readonly unknown[] = Array.isArray(result[0]) ? result[0] : result;
          return { rows: rows.filter(isRow), changed: 0 };
        }),
      close: () => watchdog.close(() => client.end()),
    });
  });
}
