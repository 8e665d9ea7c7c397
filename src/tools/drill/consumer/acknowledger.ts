import type { Delivery } from '../brokers/message.ts';
import type { AckPolicy } from './config.ts';

/** Collects processed messages and acknowledges them by count, by timer or on request. */
export class Acknowledger {
  /** Clients commit between records, so the timer does nothing while a record is stuck. */
  isBlocked = false;
  readonly #policy: AckPolicy;
  readonly #phase: number;
  readonly #send: (deliveries: readonly Delivery[]) => Promise<void>;
  #pending: Delivery[] = [];
  /** Shortens the first batch, which shifts the cycle to the lane's phase. */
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

  /** The clock fixes the ticks, so that delays on a busy machine do not bring the lanes into step. */
  #schedule(interval: number): void {
    const delay = interval - ((performance.now() + this.#phase * interval) % interval);
    this.#timer = setTimeout(() => {
      if (!this.isBlocked) void this.flush();
      this.#schedule(interval);
    }, Math.ceil(delay));
  }
}
