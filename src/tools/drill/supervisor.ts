import { setTimeout as sleep } from 'node:timers/promises';
import { Cancelled, StoreError } from '../connections/driver.ts';
import { SplitMix64 } from '../../model/explore.ts';
import { consumerGroups } from './brokers/broker.ts';
import type { Action, Counters, Milestone } from './consumer/messages.ts';
import { ConsumerProcess } from './consumer/process.ts';
import { EmbeddedHost } from './embedded/host.ts';
import type { Lanes } from './ledger.ts';
import type { Scenario } from './scenario.ts';
import type { DrillSpace } from './space.ts';

const pollSeconds = 0.02;
const responseSeconds = 120;

/** Starts the consumer processes of a scenario. Every wait ends as soon as one fails or the drill is cancelled. */
export class Supervisor {
  readonly #space: DrillSpace;
  readonly #scenario: Scenario;
  readonly #lanes: Lanes;
  readonly #random: SplitMix64;
  readonly #processes: ConsumerProcess[] = [];
  readonly #failure = new AbortController();
  readonly #cancellation: AbortSignal | undefined;

  constructor(space: DrillSpace, scenario: Scenario, lanes: Lanes, signal: AbortSignal | undefined) {
    this.#space = space;
    this.#scenario = scenario;
    this.#lanes = lanes;
    this.#random = new SplitMix64(scenario.seed);
    this.#cancellation = signal;
  }

  get alive(): readonly ConsumerProcess[] {
    return this.#processes.filter(({ isAlive }) => isAlive);
  }

  sum(counter: keyof Counters): number {
    return this.#processes.reduce((total, { counters }) => total + counters[counter], 0);
  }

  spawn(group: string = consumerGroups.main): ConsumerProcess {
    const { name, servers, broker, database } = this.#space;
    const { program, queue, handler, application, trigger } = this.#scenario;
    const { first, queues } = this.#lanes;
    const shift = this.#random.next();
    const config = {
      ...servers,
      schema: name,
      member: `member-${this.#processes.length}`,
      group,
      // A lane is one queue or topic, and its phase (0 to 1) is where it starts in the cycle between two
      // acknowledgements. With evenly spaced phases, one fault samples the whole cycle.
      lanes: queues.map((laneQueue, index) => ({
        lane: first + index,
        queue: laneQueue,
        phase: (index + shift) / queues.length,
      })),
      queue,
      handler,
      application,
      trigger,
      seed: Math.floor(this.#random.next() * 2 ** 32),
    };
    const consumer = new ConsumerProcess(program, config, new EmbeddedHost(broker, database), (error) =>
      this.fail(error),
    );
    this.#processes.push(consumer);
    return consumer;
  }

  fail(error: unknown): void {
    this.#failure.abort(error);
  }

  async wait(seconds: number): Promise<void> {
    await this.waitUntil(() => false, seconds);
  }

  /** Returns false after the timeout. */
  async waitUntil(isDone: () => boolean, seconds: number): Promise<boolean> {
    const deadline = performance.now() + seconds * 1000;
    for (;;) {
      if (this.#cancellation?.aborted === true) throw new Cancelled();
      this.#failure.signal.throwIfAborted();
      if (isDone()) return true;
      if (performance.now() >= deadline) return false;
      await sleep(pollSeconds * 1000);
    }
  }

  async expect(consumers: readonly ConsumerProcess[], milestone: Milestone): Promise<void> {
    // At a low message rate, also allow the time until the next message is published.
    const seconds = responseSeconds + 1 / (this.#scenario.rate ?? Infinity);
    if (await this.waitUntil(() => consumers.every((consumer) => consumer.hasReached(milestone)), seconds)) return;
    throw new StoreError('timeout', `a consumer did not complete the step "${milestone}" in ${Math.round(seconds)} s`);
  }

  async perform(consumers: readonly ConsumerProcess[], action: Action): Promise<void> {
    for (const consumer of consumers) consumer.request(action);
    await this.expect(consumers, action);
  }

  async killAll(): Promise<void> {
    await Promise.all(this.alive.map((consumer) => consumer.kill()));
  }
}
