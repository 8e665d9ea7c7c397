import type { Broker, BrokerAdapter } from '../brokers/broker.ts';
import { EmbeddedLog } from './log.ts';
import { EmbeddedQueue } from './queue.ts';
import { createReader } from './reader.ts';

function createBroker(server: string): Broker {
  const logs = new Map<string, EmbeddedLog>();
  const queues = new Map<string, EmbeddedQueue>();
  const find = (name: string): EmbeddedLog | EmbeddedQueue | undefined => logs.get(name) ?? queues.get(name);
  return {
    server,
    create: async (names, settings) => {
      for (const name of names) {
        if (settings.kind === 'log') logs.set(name, new EmbeddedLog(settings));
        else queues.set(name, new EmbeddedQueue(settings));
      }
    },
    publish: async (name, messages) => find(name)?.publish(messages),
    backlog: async (name) => find(name)?.backlog ?? 0,
    deadLetters: async (name) => queues.get(name)?.deadLetters ?? [],
    queues: async () => [...logs.keys(), ...queues.keys()],
    remove: async (names) => {
      for (const name of names) if (!logs.delete(name)) queues.delete(name);
    },
    close: () => Promise.resolve(),
    accept: () => {
      const connection = { isOpen: true };
      return {
        handle: async (request) =>
          ('group' in request
            ? logs.get(request.queue)?.handle(request)
            : queues.get(request.queue)?.handle(request, connection)) ?? {},
        close: () => {
          connection.isOpen = false;
          for (const queue of queues.values()) queue.disconnect(connection);
        },
      };
    },
  };
}

/** A simulated broker, for testing a design and its SQL without a server. */
export const embedded: BrokerAdapter = {
  open: async ({ label }) => createBroker(label),
  openReader: async () => createReader(),
};
