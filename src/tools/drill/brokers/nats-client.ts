import type { JetStreamClient, JetStreamManager } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';
import { defaultLimits } from '../../connections/driver.ts';
import { loadDriver } from '../../connections/load-driver.ts';
import { loadTlsOptions } from '../../connections/tls.ts';
import type { BrokerAddress } from './address.ts';

export interface NatsClient {
  readonly connection: NatsConnection;
  readonly manager: JetStreamManager;
  readonly streams: JetStreamClient;
}

export async function connectNats({ host, port, username, password, tls }: BrokerAddress): Promise<NatsClient> {
  const timeout = defaultLimits.connectMilliseconds;
  // By NATS convention, a URL with a user but no password carries a token.
  const credentials = password === '' ? { token: username } : { user: username, pass: password };
  const options = {
    servers: `${host.includes(':') ? `[${host}]` : host}:${port}`,
    timeout,
    reconnect: false,
    ...(username !== '' && credentials),
    // Without `host`, the certificate of a server that is addressed by IP would be checked against "localhost".
    ...(tls !== undefined && { tls: { ...loadTlsOptions(tls), host } }),
  };
  const api = { timeout, checkAPI: false };
  const [{ connect }, { jetstream, jetstreamManager }] = await loadDriver(
    ['@nats-io/transport-node', '@nats-io/jetstream'],
    () => Promise.all([import('@nats-io/transport-node'), import('@nats-io/jetstream')]),
  );
  const connection = await connect(options);
  return { connection, manager: await jetstreamManager(connection, api), streams: jetstream(connection, api) };
}

/** NATS reports a permissions violation asynchronously, and the operation that caused it may only time out. */
export async function watchErrors({ connection }: NatsClient, onError: (error: Error) => void): Promise<void> {
  for await (const status of connection.status()) if (status.type === 'error') onError(status.error);
}
