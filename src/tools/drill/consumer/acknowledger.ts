import type { Delivery } from '../brokers/message.ts';
import type { AckPolicy } from './config.ts';

/**
 * Collects the processed messages of one lane and acknowledges them by count, by timer or on request. A lane is one of
 * the queues or topics that a drill consumes in parallel.
 */
export class Acknowledger {
  /**
   * Set while the handler is held at a fault. The timer then acknowledges nothing, because real clients commit only
   * between records.
   */
  isBlocked = false;
  readonly #policy: AckPolicy;
  /**
   * Where the lane starts in its acknowledgement cycle, from 0 to 1. Lanes differ, so one fault hits each at another
   * point.
   */
  readonly #phase: number;
  readonly #send: (deliveries: readonly Delivery[]) => Promise<void>;
  #pending: Delivery[] = [];
  /** The number of messages by which the first batch is shortened, to shift acknowledgement by count to the phase. */
  #headStart: number;
  #timer: NodeJS.Timeout | undefined;

  constructor(policy: AckPolicy, phase: number, send: (deliveries: readonly Delivery[]) => Promise<void>) {
    this.#policy = policy;
    this.#phase = phase;
    this.#send = send;
    this.#headStart = policy.by === 'count' ? Math.floor(phase * policy.messages) : 0;
  }

  async add(delivery: Delivery): Promise<void> {
    const policy = this.#policy;
    this.#pending.push(delivery);
    if (policy.by === 'timer' && this.#timer === undefined) this.#schedule(policy.seconds * 1000);
    const isFull = policy.by === 'count' && this.#pending.length + this.#headStart >= policy.messages;
    if (isFull || policy.by === 'each') await this.flush();
  }

  async flush(): Promise<void> {
    this.#headStart = 0;
    if (this.#pending.length > 0) await this.#send(this.#pending.splice(0));
  }

  /** Messages from a lost connection or a revoked partition can no longer be acknowledged. */
  discard(): void {
    this.#pending = [];
  }

  /**
   * Schedules the next acknowledgement at a fixed point of the clock, not relative to the previous one. Otherwise
   * delays on a busy machine could make all lanes acknowledge at the same time.
   */
  #schedule(interval: number): void {
    const delay = interval - ((performance.now() + this.#phase * interval) % interval);
    this.#timer = setTimeout(() => {
      if (!this.isBlocked) void this.flush();
      this.#schedule(interval);
    }, Math.ceil(delay));
  }
}
