import { isIP } from 'node:net';
import { defaultLimits, messageOf, replyText, type StoreError } from './driver.ts';
import { loadDriver } from './load-driver.ts';
import { connectionProblem, type Diagnosis, loginRejected, ServerError } from './server-error.ts';
import type { StoreAddress } from './store-url.ts';
import { loadTlsOptions } from './tls.ts';
import { type ConnectOptions, Watchdog } from './watchdog.ts';

/** A connection to one Redis or Valkey node. Calls reject with `StoreError` or `Cancelled`. */
export interface RedisConnection {
  readonly command: (...words: readonly string[]) => Promise<unknown>;
  /** Sends several commands in one round trip. */
  readonly pipeline: (commands: readonly (readonly string[])[]) => Promise<readonly unknown[]>;
  readonly close: () => Promise<void>;
}

const diagnoses: readonly (readonly [RegExp, Diagnosis])[] = [
  [/^(WRONGPASS|ERR invalid password|ERR AUTH)/, loginRejected],
  [/NOAUTH/, ['authentication', 'requires a password', 'Use redis://:PASSWORD@host.']],
  [/^NOPERM/, ['privilege', 'denied permission']],
  [/^OOM/, ['full', 'has reached its memory limit']],
  [/^MISCONF/, ['full', 'cannot write to its disk']],
  [/^READONLY/, ['privilege', 'is a read-only replica', 'Connect to the primary.']],
  [/^(MOVED|ASK) /, ['refused', 'redirected a key to another cluster node', 'Use a standalone server.']],
  [/^ERR (DB index|invalid DB)/, ['not-found', 'has no such database']],
  [/^ERR max number of clients/, ['refused', 'has too many connections']],
  [/^(LOADING|BUSY|CLUSTERDOWN)\b/, ['refused', 'is not accepting commands']],
];

export function translateRedisError(error: unknown, address: StoreAddress): StoreError {
  const diagnosis = diagnoses.find(([pattern]) => pattern.test(messageOf(error)))?.[1];
  if (diagnosis !== undefined) return new ServerError(error, address, diagnosis);
  return connectionProblem(error, address) ?? new ServerError(error, address);
}

/** Connects to Redis or Valkey. A lost connection is an error and is not reopened. */
export async function connectRedis(
  address: StoreAddress,
  { limits = defaultLimits, signal }: ConnectOptions = {},
): Promise<RedisConnection> {
  const { createClient } = await loadDriver('redis', () => import('redis'));
  // The protocol cannot negotiate TLS, so "prefer" has no fallback.
  const tls = loadTlsOptions(address.tls);
  const { hostname } = new URL(address.url);
  const hasHostName = isIP(hostname) === 0 && !hostname.startsWith('[');
  const closing = new AbortController();
  const watchdog = new Watchdog({
    timeoutMessage: `${address.label} did not respond in time${tls === undefined ? '' : ' over TLS'}`,
    signal,
    translate: (error) => translateRedisError(error, address),
    destroy: () => closing.abort(),
  });
  const socket = { connectTimeout: 0, reconnectStrategy: false, signal: closing.signal } as const;
  const client = await watchdog.open(limits.connectMilliseconds, async () =>
    createClient({
      url: tls === undefined ? address.url : address.url.replace(/^\w+:/, 'rediss:'),
      RESP: 2,
      disableOfflineQueue: true,
      commandOptions: { timeout: 0 },
      socket:
        tls === undefined ? socket : { ...socket, ...tls, tls: true, ...(hasHostName && { servername: hostname }) },
    })
      // A connection that is lost while idle is reported by the next command.
      .on('error', () => undefined)
      .connect(),
  );
  return {
    command: (...words) => watchdog.run(limits.statementMilliseconds, () => client.sendCommand(words)),
    pipeline: (commands) =>
      watchdog.run(limits.statementMilliseconds, () => Promise.all(commands.map((words) => client.sendCommand(words)))),
    close: () => watchdog.close(),
  };
}

/** The fields of `INFO`, by name. */
export async function readRedisInfo(
  connection: RedisConnection,
  section = 'default',
): Promise<ReadonlyMap<string, string>> {
  const lines = replyText(await connection.command('INFO', section)).matchAll(/^(\w+):(.*)$/gm);
  return new Map([...lines].map(([, name = '', value = '']) => [name, value]));
}

export async function readRedisServer(
  connection: RedisConnection,
): Promise<{ readonly product: 'Redis' | 'Valkey'; readonly version: string }> {
  const info = await readRedisInfo(connection, 'server');
  // Valkey also reports redis_version, fixed at 7.2.4 for compatibility.
  const valkey = info.get('valkey_version');
  if (valkey !== undefined) return { product: 'Valkey', version: valkey };
  return { product: 'Redis', version: info.get('redis_version') ?? '' };
}
