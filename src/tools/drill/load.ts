import { setTimeout as sleep } from 'node:timers/promises';
import type { Broker } from './brokers/broker.ts';
import type { Lanes } from './ledger.ts';
import type { Scenario } from './scenario.ts';

const tickMilliseconds = 20;

/**
 * Publishes the messages of a drill scenario to all its lanes. A lane is a queue or topic with its own messages, and
 * gives one sample of the fault. Counts and rates are per lane.
 */
export class Load {
  published = 0;
  resent = 0;
  /** The achieved rate, which is below the scenario's if the broker is slow. */
  rate = 0;
  readonly #scenario: Scenario;
  readonly #broker: Broker;
  readonly #lanes: Lanes;
  #isStopped = false;
  #start = 0;

  constructor(scenario: Scenario, broker: Broker, lanes: Lanes) {
    this.#scenario = scenario;
    this.#broker = broker;
    this.#lanes = lanes;
  }

  get isExhausted(): boolean {
    return this.published >= this.#lanes.messagesPerLane;
  }

  /**
   * Seconds until the next instant that is halfway between two publishes, which is when a fault is injected. All lanes
   * publish at the same instants, so a fault at any other time would bias the duplicate count of every lane alike.
   */
  get secondsUntilMidpoint(): number {
    const { rate } = this.#scenario;
    if (rate === undefined) return 0;
    const messages = ((performance.now() - this.#start) / 1000) * rate;
    return (1 - ((messages + 0.5) % 1)) / rate;
  }

  /** Publishes a backlog at once, or at the scenario's rate until it is stopped. */
  async run(): Promise<void> {
    const { messagesPerLane, rate } = this.#scenario;
    if (rate === undefined) return this.#publishUpTo(messagesPerLane);
    this.#start = performance.now();
    while (!this.#isStopped && !this.isExhausted) {
      const seconds = (performance.now() - this.#start) / 1000;
      const due = Math.min(messagesPerLane, Math.floor(seconds * rate));
      if (due > this.published) {
        await this.#publishUpTo(due);
        this.rate = due / seconds;
      }
      await sleep(tickMilliseconds);
    }
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #publishUpTo(end: number): Promise<void> {
    const { resendEvery } = this.#scenario;
    const { queues, firstMessage, messagesPerLane } = this.#lanes;
    const indexes = Array.from({ length: end - this.published }, (_, index) => this.published + index);
    const repeated = indexes.filter((index) => resendEvery !== undefined && index % resendEvery === 0);
    await Promise.all(
      queues.map((queue, lane) => {
        const createMessages = (list: readonly number[], isResend: boolean) =>
          list.map((index) => ({ message: firstMessage + lane * messagesPerLane + index, isResend, partition: 0 }));
        return this.#broker.publish(queue, [...createMessages(indexes, false), ...createMessages(repeated, true)]);
      }),
    );
    this.published = end;
    this.resent += repeated.length;
  }
}
