import { setTimeout as sleep } from 'node:timers/promises';
import { StoreError } from '../connections/driver.ts';
import { createdAt, isSpaceName, type SpaceName } from '../connections/scratch-name.ts';
import type { Broker } from './brokers/broker.ts';
import { openBroker } from './brokers/index.ts';
import { type Closable, closeAfter } from './closing.ts';
import { openDatabase } from './databases/index.ts';
import { Ledger } from './ledger.ts';
import { type Connections, type Servers, useConnections } from './servers.ts';

const reconnectAttempts = 4;
const reconnectMilliseconds = 1000;

/** Where nothing shows whether a drill is running, it counts as running for this long. */
const maxDrillMilliseconds = 60 * 60_000;

const isDenied = (error: unknown): boolean => error instanceof StoreError && error.kind === 'privilege';

/** Tries the run's own connection, and then new ones, because a broken connection may be why the run ended. */
async function retry<Connection extends Closable>(
  current: Connection,
  reconnect: () => Promise<Connection>,
  action: (connection: Connection) => Promise<void>,
): Promise<void> {
  for (let attempt = 0; ; attempt += 1) {
    try {
      if (attempt === 0) return await action(current);
      return await closeAfter(await reconnect(), action);
    } catch (error) {
      if (attempt === reconnectAttempts || isDenied(error)) throw error;
      if (attempt > 0) await sleep(reconnectMilliseconds);
    }
  }
}

/** Removes the queues and then the schema. While the broker is unreachable, the schema keeps the list of queues. */
export async function removeDrill(
  servers: Servers,
  current: Connections,
  name: SpaceName,
  queues: readonly string[],
): Promise<void> {
  const dropSchema = (): Promise<void> =>
    retry(
      current.database,
      () => openDatabase(servers.database),
      (database) => database.dropSchema(name),
    );
  try {
    if (queues.length > 0)
      await retry(
        current.broker,
        () => openBroker(servers.broker),
        (broker) => broker.remove(queues),
      );
  } catch (error) {
    if (isDenied(error)) await dropSchema();
    throw error;
  }
  await dropSchema();
}

export interface CleanupResult {
  readonly removed: readonly { readonly name: SpaceName; readonly queues: number }[];
  readonly active: readonly SpaceName[];
}

/** The drill that created a queue, judging by its name. */
function findOwner(queue: string): SpaceName | undefined {
  const name = /^(.+)_\d+$/.exec(queue)?.[1] ?? '';
  return isSpaceName(name) ? name : undefined;
}

const isActiveOnBroker = async (broker: Broker, name: SpaceName): Promise<boolean> =>
  broker.isActive?.(name) ?? Date.now() - createdAt(name).getTime() < maxDrillMilliseconds;

/** Removes what killed drills left on these servers. */
export function cleanDrills(servers: Servers): Promise<CleanupResult> {
  return useConnections(servers, async ({ broker, database }) => {
    const schemas = new Map((await database.listSchemas()).map(({ name, isActive }) => [name, isActive]));
    const listed = await broker.queues();
    const removed = [];
    const active = [];
    for (const name of new Set([...schemas.keys(), ...listed.flatMap((queue) => findOwner(queue) ?? [])])) {
      if (schemas.get(name) ?? (await isActiveOnBroker(broker, name))) {
        active.push(name);
        continue;
      }
      const recorded = schemas.has(name) ? await new Ledger(database, name).listQueues() : [];
      const queues = [...new Set([...recorded, ...listed])].filter((queue) => findOwner(queue) === name);
      await removeDrill(servers, { broker, database }, name, queues);
      removed.push({ name, queues: queues.length });
    }
    return { removed, active };
  });
}
