import { defaultLimits } from '../../connections/driver.ts';
import { Watchdog } from '../../connections/watchdog.ts';
import type { BrokerAddress, BrokerKind } from './address.ts';
import type { Broker, BrokerAdapter, Reader } from './broker.ts';
import { translateBrokerError } from './errors.ts';

const adapters: Readonly<Record<BrokerKind, () => Promise<BrokerAdapter>>> = {
  rabbitmq: async () => (await import('./rabbitmq.ts')).rabbitmq,
  jetstream: async () => (await import('./jetstream.ts')).jetstream,
  'redis-streams': async () => (await import('./redis-streams.ts')).redisStreams,
  kafka: async () => (await import('./kafka.ts')).kafka,
  embedded: async () => (await import('../embedded/adapter.ts')).embedded,
};

/**
 * Connects to a broker. Every call has a time limit, and rejects with `StoreError` or `Cancelled`.
 * @param signal cancels the attempt to connect
 */
export async function openBroker(address: BrokerAddress, signal?: AbortSignal): Promise<Broker> {
  const translate = (error: unknown) => translateBrokerError(error, address);
  const guard =
    <Args extends readonly unknown[], Result>(call: (...args: Args) => Promise<Result>, cancel?: AbortSignal) =>
    (...args: Args): Promise<Result> => {
      const timeoutMessage = `${address.label} did not respond in time`;
      const watchdog = new Watchdog({ timeoutMessage, signal: cancel, translate, destroy: () => undefined });
      return watchdog.run(defaultLimits.statementMilliseconds, () =>
        call(...args).catch((error: unknown) => Promise.reject(translate(error))),
      );
    };
  const opening = (await adapters[address.kind]()).open(address);
  const broker = await guard(() => opening, signal)().catch((error: unknown) => {
    // The clients cannot abort an attempt to connect, so it may still succeed.
    opening.then((late) => late.close()).catch(() => undefined);
    throw error;
  });
  return {
    ...broker,
    create: guard(broker.create),
    publish: guard(broker.publish),
    backlog: guard(broker.backlog),
    queues: guard(broker.queues),
    remove: guard(broker.remove),
    close: () => guard(broker.close)().catch(() => undefined),
    ...(broker.deadLetters && { deadLetters: guard(broker.deadLetters) }),
    ...(broker.markActive && { markActive: guard(broker.markActive) }),
    ...(broker.isActive && { isActive: guard(broker.isActive) }),
  };
}

/** Connects a consumer process to a broker. */
export const openReader = async (address: BrokerAddress): Promise<Reader> =>
  (await adapters[address.kind]()).openReader(address);
