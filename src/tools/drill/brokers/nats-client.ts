import { defaultLimits } from '../../connections/driver.ts';
import { loadTlsOptions } from '../../connections/tls.ts';
import type { BrokerAddress } from './address.ts';
import { loadClient } from '../../connections/load-driver.ts';

// The parts of the API that @nats-io/* and its predecessor, nats, have in common.

interface CoreMessage {
  string(): string;
  respond(): unknown;
}

export interface StreamMessage {
  readonly redelivered: boolean;
  string(): string;
  ack(): void;
  nak(): void;
}

interface Connection {
  readonly info?: { readonly version: string } | undefined;
  subscribe(subject: string, options: { callback: (error: Error | null, message: CoreMessage) => undefined }): unknown;
  request(subject: string, payload: string, options: { timeout: number }): Promise<unknown>;
  status(): AsyncIterable<{ readonly type: string; readonly error?: Error; readonly data?: unknown }>;
  flush(): Promise<void>;
  close(): Promise<void>;
}

interface ConsumerSettings {
  durable_name?: string;
  ack_policy?: string;
  deliver_policy?: string;
  max_ack_pending?: number;
  ack_wait?: number;
  max_deliver?: number;
}

interface Manager {
  getAccountInfo(): Promise<unknown>;
  readonly streams: {
    add(settings: {
      name?: string;
      subjects?: string[];
      storage?: string;
      duplicate_window?: number;
    }): Promise<unknown>;
    names(): AsyncIterable<string>;
    getMessage(stream: string, query: { seq: number }): Promise<{ string(): string } | null>;
    delete(stream: string): Promise<unknown>;
  };
  readonly consumers: {
    add(stream: string, settings: ConsumerSettings): Promise<unknown>;
    info(stream: string, name: string): Promise<{ num_pending: number; num_ack_pending: number }>;
  };
}

interface PullConsumer {
  consume(options: { max_messages: number; expires: number }): Promise<AsyncIterable<StreamMessage>>;
}

export interface NatsClient {
  readonly connection: Connection;
  readonly manager: Manager;
  readonly streams: {
    publish(subject: string, payload: string, options: { msgID: string }): Promise<unknown>;
    readonly consumers: { get(stream: string, name: string): Promise<PullConsumer> };
  };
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
  return loadClient<NatsClient>([
    [
      ['@nats-io/transport-node', '@nats-io/jetstream'],
      async () => {
        const { jetstream, jetstreamManager } = await import('@nats-io/jetstream');
        const connection = await (await import('@nats-io/transport-node')).connect(options);
        return { connection, manager: await jetstreamManager(connection, api), streams: jetstream(connection, api) };
      },
    ],
    [
      ['nats'],
      async () => {
        const connection = await (await import('nats')).connect(options);
        return { connection, manager: await connection.jetstreamManager(api), streams: connection.jetstream(api) };
      },
    ],
  ]);
}

/** NATS reports a permissions violation asynchronously, and the operation that caused it may only time out. */
export async function watchErrors({ connection }: NatsClient, onError: (error: Error) => void): Promise<void> {
  for await (const { type, error, data } of connection.status()) {
    if (type === 'error') onError(error ?? new Error(String(data)));
  }
}
