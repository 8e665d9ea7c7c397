import type { StoreAddress } from '../connections/store-url.ts';
import type { BrokerAddress } from './brokers/address.ts';
import type { Broker } from './brokers/broker.ts';
import { openBroker } from './brokers/index.ts';
import { closeAfter } from './closing.ts';
import type { Database } from './databases/database.ts';
import { openDatabase } from './databases/index.ts';

export interface Servers {
  readonly broker: BrokerAddress;
  readonly database: StoreAddress;
}

export interface Connections {
  readonly broker: Broker;
  readonly database: Database;
}

/**
 * Connects to both servers for the duration of `work`.
 * @param signal cancels only the attempt to connect, because the cleanup after a cancellation needs the connections
 */
export async function useConnections<Result>(
  servers: Servers,
  work: (connections: Connections) => Promise<Result>,
  signal?: AbortSignal,
): Promise<Result> {
  const connecting = new AbortController();
  const cancel = (): void => connecting.abort();
  signal?.addEventListener('abort', cancel);
  return closeAfter(await openBroker(servers.broker, connecting.signal), async (broker) =>
    closeAfter(await openDatabase(servers.database, connecting.signal), (database) => {
      signal?.removeEventListener('abort', cancel);
      return work({ broker, database });
    }),
  );
}
