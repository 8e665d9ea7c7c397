import { consumerGroups, type QueueSettings } from '../brokers/broker.ts';
import type { Delivery, OutgoingMessage } from '../brokers/message.ts';
import { LongPoll } from './long-poll.ts';
import type { EmbeddedResponse, LogRequest } from './protocol.ts';

export const sessionMilliseconds = 2000;

interface Group {
  /** The time of each member's last request, in the order of joining. */
  readonly members: Map<string, number>;
  /** By partition. */
  readonly committed: number[];
}

/** A simulated topic with consumer groups. */
export class EmbeddedLog {
  readonly #partitions: Delivery[][];
  readonly #fetchSize: number;
  readonly #groups = new Map<string, Group>();
  readonly #poll = new LongPoll();

  constructor({ partitions, fetch = Infinity }: QueueSettings) {
    this.#partitions = Array.from({ length: partitions }, () => []);
    this.#fetchSize = fetch;
  }

  get backlog(): number {
    const { committed } = this.#getGroup(consumerGroups.main);
    return this.#partitions.reduce((sum, { length }, partition) => sum + length - (committed[partition] ?? 0), 0);
  }

  publish(messages: readonly OutgoingMessage[]): void {
    for (const { partition, ...payload } of messages) {
      const records = this.#partitions[partition];
      records?.push({ ...payload, redelivered: false, position: { partition, offset: records.length } });
    }
    this.#poll.wake();
  }

  async handle(request: LogRequest): Promise<EmbeddedResponse> {
    const group = this.#getGroup(request.group);
    if (request.method === 'fetch') {
      const records = this.#partitions[request.partition] ?? [];
      const offset = request.offset ?? group.committed[request.partition] ?? 0;
      if (offset >= records.length) await this.#poll.wait();
      return { deliveries: records.slice(offset, offset + this.#fetchSize) };
    }
    const partitions = this.#renewSession(group, request);
    for (const { partition, offset } of request.method === 'commit' ? request.offsets : []) {
      if (partitions?.includes(partition) === true) group.committed[partition] = offset;
    }
    return { partitions };
  }

  /** Returns the member's partitions, or undefined if its session has expired. */
  #renewSession({ members }: Group, { method, member }: LogRequest): readonly number[] | undefined {
    if (method !== 'join' && !members.has(member)) return undefined;
    const now = performance.now();
    members.set(member, now);
    for (const [other, seen] of members) if (now - seen > sessionMilliseconds) members.delete(other);
    const rank = [...members.keys()].indexOf(member);
    return [...this.#partitions.keys()].filter((partition) => partition % members.size === rank);
  }

  #getGroup(name: string): Group {
    const group = this.#groups.get(name) ?? { members: new Map<string, number>(), committed: [] };
    this.#groups.set(name, group);
    return group;
  }
}
