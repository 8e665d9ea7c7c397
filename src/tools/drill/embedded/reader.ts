import { setTimeout as sleep } from 'node:timers/promises';
import type { Handler, Reader, SubscribeOptions, Subscription } from '../brokers/broker.ts';
import { type Delivery, findNextOffsets, type LogPosition } from '../brokers/message.ts';
import { sendRequest } from './client.ts';
import { sessionMilliseconds } from './log.ts';

const heartbeatMilliseconds = 200;
/** A member sends no heartbeats while a record takes longer than this. */
const slowRecordMilliseconds = 400;
const fullBufferMilliseconds = 10;

/** The client of the embedded broker, in a consumer process. */
export function createReader(): Reader {
  let isOpen = true;
  return {
    subscribe: async (queue, options, handler) =>
      (options.settings.kind === 'log' ? readLog : readQueue)(queue, options, handler, () => isOpen),
    close: async () => {
      isOpen = false;
    },
  };
}

function readLog(
  queue: string,
  { group, member }: SubscribeOptions,
  handler: Handler,
  isOpen: () => boolean,
): Subscription {
  const identity = { queue, group, member };
  const busySince = new Map<number, number>();
  let assignment: readonly number[] | undefined;
  let lastHeartbeat = performance.now();

  const readPartition = async (partition: number, isAssigned: () => boolean): Promise<void> => {
    let offset: number | undefined;
    while (isAssigned()) {
      const { deliveries = [] } = await sendRequest({ method: 'fetch', ...identity, partition, offset });
      for (const delivery of deliveries) {
        // After a pause, the partition may belong to another member.
        if (performance.now() - lastHeartbeat > sessionMilliseconds / 2) await sendHeartbeat();
        if (!isAssigned()) return;
        busySince.set(partition, performance.now());
        const seekTo = await handler.handle(delivery);
        busySince.delete(partition);
        offset = seekTo ?? (delivery.position?.offset ?? 0) + 1;
        if (seekTo !== undefined) break;
      }
      if (deliveries.length > 0) await handler.fetched();
    }
  };
  const sendHeartbeat = async (): Promise<void> => {
    const { partitions } = await sendRequest({ method: assignment === undefined ? 'join' : 'heartbeat', ...identity });
    lastHeartbeat = performance.now();
    if (partitions?.join() === assignment?.join()) return;
    assignment = partitions;
    handler.assigned();
    const isAssigned = (): boolean => isOpen() && assignment === partitions;
    for (const partition of partitions ?? []) readPartition(partition, isAssigned).catch(handler.failed);
  };
  const keepSession = async (): Promise<void> => {
    while (isOpen()) {
      const isStuck = [...busySince.values()].some((since) => performance.now() - since > slowRecordMilliseconds);
      if (!isStuck) await sendHeartbeat();
      await sleep(heartbeatMilliseconds);
    }
  };
  const commit = async (offsets: readonly LogPosition[]): Promise<void> => {
    await sendRequest({ method: 'commit', ...identity, offsets });
  };

  keepSession().catch(handler.failed);
  return {
    acknowledge: (deliveries) => commit(findNextOffsets(deliveries)),
    rewind: () => commit((assignment ?? []).map((partition) => ({ partition, offset: 0 }))),
  };
}

function readQueue(
  queue: string,
  { prefetch }: SubscribeOptions,
  handler: Handler,
  isOpen: () => boolean,
): Subscription {
  const unacknowledged = new Map<Delivery, number>();
  const receive = async (limit: number): Promise<void> => {
    const { deliveries = [], tags = [] } = await sendRequest({ method: 'receive', queue, limit });
    // Messages that were in flight when the connection closed never arrive.
    if (!isOpen()) return void (await sendRequest({ method: 'reject', queue, tags }));
    for (const [index, delivery] of deliveries.entries()) {
      unacknowledged.set(delivery, tags[index] ?? -1);
      void handler.handle(delivery);
    }
  };
  const keepFilling = async (): Promise<void> => {
    while (isOpen()) {
      const room = prefetch - unacknowledged.size;
      await (room > 0 ? receive(room) : sleep(fullBufferMilliseconds));
    }
  };
  const reply = async (method: 'acknowledge' | 'reject', deliveries: readonly Delivery[]): Promise<void> => {
    const tags = deliveries.flatMap((delivery) => unacknowledged.get(delivery) ?? []);
    for (const delivery of deliveries) unacknowledged.delete(delivery);
    await sendRequest({ method, queue, tags });
  };

  keepFilling().catch(handler.failed);
  return {
    acknowledge: (deliveries) => reply('acknowledge', deliveries),
    reject: (delivery) => reply('reject', [delivery]),
  };
}
