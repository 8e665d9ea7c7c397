import type { QueueSettings } from '../brokers/broker.ts';
import type { Delivery, Payload } from '../brokers/message.ts';
import { LongPoll } from './long-poll.ts';
import type { EmbeddedResponse, QueueRequest } from './protocol.ts';

interface Entry {
  readonly payload: Payload;
  deliveries: number;
}

interface Connection {
  readonly isOpen: boolean;
}

interface Lease {
  readonly entry: Entry;
  readonly connection: Connection;
  readonly timer: NodeJS.Timeout | undefined;
}

/** A simulated queue with an acknowledgement deadline and a delivery limit. It accepts late acknowledgements. */
export class EmbeddedQueue {
  readonly deadLetters: number[] = [];
  readonly #settings: QueueSettings;
  readonly #unacknowledged = new Set<Entry>();
  readonly #ready: Entry[] = [];
  /** By delivery tag, including deliveries whose lease has expired. */
  readonly #delivered: Entry[] = [];
  readonly #leases = new Map<number, Lease>();
  readonly #poll = new LongPoll();

  constructor(settings: QueueSettings) {
    this.#settings = settings;
  }

  get backlog(): number {
    return this.#unacknowledged.size;
  }

  publish(messages: readonly Payload[]): void {
    for (const payload of messages) {
      const entry = { payload, deliveries: 0 };
      this.#ready.push(entry);
      this.#unacknowledged.add(entry);
    }
    this.#poll.wake();
  }

  async handle(request: QueueRequest, connection: Connection): Promise<EmbeddedResponse> {
    if (request.method === 'receive') return this.#receive(connection, request.limit);
    for (const tag of request.tags) {
      const entry = this.#delivered[tag];
      if (request.method === 'acknowledge' && entry !== undefined) this.#unacknowledged.delete(entry);
      this.#endLease(tag);
    }
    return {};
  }

  disconnect(connection: Connection): void {
    for (const [tag, lease] of this.#leases) if (lease.connection === connection) this.#endLease(tag);
  }

  async #receive(connection: Connection, limit: number): Promise<EmbeddedResponse> {
    if (this.#ready.length === 0) await this.#poll.wait();
    const deliveries: Delivery[] = [];
    const tags: number[] = [];
    while (connection.isOpen && tags.length < limit) {
      const entry = this.#ready.shift();
      if (entry === undefined) break;
      if (!this.#unacknowledged.has(entry)) continue;
      entry.deliveries += 1;
      const tag = this.#delivered.push(entry) - 1;
      const { lease } = this.#settings;
      const timer = lease === undefined ? undefined : setTimeout(() => this.#endLease(tag), lease * 1000);
      this.#leases.set(tag, { entry, connection, timer });
      tags.push(tag);
      deliveries.push({ ...entry.payload, redelivered: entry.deliveries > 1 });
    }
    return { deliveries, tags };
  }

  /** Requeues the message, unless it was acknowledged or has reached the delivery limit. */
  #endLease(tag: number): void {
    const lease = this.#leases.get(tag);
    if (lease === undefined) return;
    clearTimeout(lease.timer);
    this.#leases.delete(tag);
    const { entry } = lease;
    if (!this.#unacknowledged.has(entry)) return;
    if (entry.deliveries >= (this.#settings.deliveries ?? Infinity)) {
      this.deadLetters.push(entry.payload.message);
      this.#unacknowledged.delete(entry);
      return;
    }
    this.#ready.unshift(entry);
    this.#poll.wake();
  }
}
