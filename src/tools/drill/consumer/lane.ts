import { setTimeout as sleep } from 'node:timers/promises';
import type { Handler, Reader, Subscription } from '../brokers/broker.ts';
import { translateBrokerError } from '../brokers/errors.ts';
import type { Delivery } from '../brokers/message.ts';
import { Semaphore } from '../semaphore.ts';
import { Acknowledger } from './acknowledger.ts';
import { Applier } from './applier.ts';
import type { ConsumerConfig, LaneConfig } from './config.ts';
import type { Hooks } from './hooks.ts';
import type { LedgerWriter } from './ledger-writer.ts';
import type { Counters } from './messages.ts';
import type { Pool } from './pool.ts';

/** What all lanes of one consumer process share. A lane is one queue or topic, and gives one sample of each fault. */
export interface LaneContext {
  readonly config: ConsumerConfig;
  readonly pool: Pool;
  /** Records deliveries, skipped messages and claim events in the database, for the drill to count. */
  readonly ledger: LedgerWriter;
  readonly counters: Counters;
  readonly random: () => number;
  /** Called whenever `counters` change because a message arrives or is finished. */
  readonly onProgress: () => void;
  readonly onError: (error: unknown) => void;
}

/** Consumes one lane of a drill: simulates the handler's work, applies each message and acknowledges it. */
export class LaneConsumer {
  /** Whether at least one message has been processed. */
  hasStarted = false;
  readonly #lane: LaneConfig;
  readonly #context: LaneContext;
  readonly #applier: Applier;
  readonly #acknowledger: Acknowledger;
  readonly #handlers: Semaphore;
  readonly #failedOnce = new Set<number>();
  #subscription: Promise<Subscription> | undefined;
  /** Incremented on each `detach`. A message from an earlier connection is not acknowledged. */
  #connection = 0;
  /** Incremented on each partition assignment. A message from an earlier assignment is not acknowledged. */
  #assignment = 0;
  /** The number of messages whose work has started, not counting the deliberately slow ones. */
  #begun = 0;
  #onHold: (() => void) | undefined;
  #release: (() => void) | undefined;

  constructor(lane: LaneConfig, context: LaneContext) {
    const { config, pool } = context;
    this.#lane = lane;
    this.#context = context;
    this.#applier = new Applier(config, pool, lane.queue);
    this.#acknowledger = new Acknowledger(config.handler.ack, lane.phase, (deliveries) =>
      this.#acknowledge(deliveries),
    );
    this.#handlers = new Semaphore(config.handler.concurrency);
  }

  async subscribe(reader: Reader): Promise<void> {
    const {
      queue: settings,
      handler: { prefetch, concurrency, ack },
      member,
      group,
      broker,
    } = this.#context.config;
    const connection = this.#connection;
    const handler: Handler = {
      handle: (delivery) => {
        const assignment = this.#assignment;
        return this.#receive(delivery, () => this.#connection === connection && this.#assignment === assignment);
      },
      assigned: () => {
        this.#assignment += 1;
        this.#acknowledger.discard();
        this.#applier.resetOffsets();
      },
      fetched: () => (ack.by === 'fetch' ? this.flush() : Promise.resolve()),
      failed: (error) => this.#context.onError(translateBrokerError(error, broker)),
    };
    const batched = ack.by === 'count' ? ack.messages - 1 : 0;
    // Kept as a promise, because messages may arrive before it resolves.
    this.#subscription = reader.subscribe(
      this.#lane.queue,
      { settings, prefetch, concurrency, batched, member, group },
      handler,
    );
    await this.#subscription;
  }

  /** Nothing that arrives on the current connection is acknowledged after this. */
  detach(): void {
    this.#connection += 1;
    this.#acknowledger.discard();
    this.#subscription = undefined;
  }

  flush(): Promise<void> {
    return this.#acknowledger.flush();
  }

  /**
   * Pauses the next message at its crash point, the moment at which a fault does the most harm, and blocks
   * acknowledgements until `release`. Resolves once the message is paused.
   */
  hold(): Promise<void> {
    return new Promise((resolve) => (this.#onHold = resolve));
  }

  release(): void {
    this.#onHold = undefined;
    this.#acknowledger.isBlocked = false;
    this.#release?.();
  }

  async rewind(): Promise<void> {
    const subscription = await this.#subscription;
    this.detach();
    await subscription?.rewind?.();
  }

  async #receive(delivery: Delivery, isOwned: () => boolean): Promise<number | undefined> {
    const { config, counters, ledger, onProgress, onError } = this.#context;
    ledger.addDelivery(this.#lane.lane, delivery);
    counters.received += 1;
    counters.inProgress += 1;
    onProgress();
    try {
      const acksEarly = config.application.deviations.includes('early-ack');
      if (acksEarly && isOwned()) await this.#acknowledge([delivery]);
      return await this.#handlers.run(() => this.#process(delivery, () => !acksEarly && isOwned()));
    } catch (error) {
      onError(error);
      return undefined;
    } finally {
      counters.inProgress -= 1;
      onProgress();
    }
  }

  /** Returns the offset to seek to, if any. */
  async #process(delivery: Delivery, needsReply: () => boolean): Promise<number | undefined> {
    const { config, counters, ledger } = this.#context;
    const start = performance.now();
    const { outcome, seekTo } = await this.#applier.apply(delivery, this.#createHooks(delivery));
    if (outcome !== 'applied') ledger.addSkip(this.#lane.lane, delivery, outcome);
    if (outcome === 'failed')
      return config.application.offsets === undefined ? this.#retry(delivery, needsReply()) : undefined;
    if (outcome === 'another owner') return seekTo;
    if (outcome === 'transaction ended') return this.#retry(delivery, needsReply());
    const applied = performance.now();
    if (config.handler.after > 0) await sleep(config.handler.after * 1000);
    if (needsReply()) await this.#acknowledger.add(delivery);
    this.hasStarted = true;
    counters.processed += 1;
    counters.workSeconds += (performance.now() - start) / 1000;
    counters.afterEffectSeconds += (performance.now() - applied) / 1000;
    return undefined;
  }

  #createHooks(delivery: Delivery): Hooks {
    const { config, ledger } = this.#context;
    const { lane } = this.#lane;
    return {
      work: async () => {
        await sleep(this.#drawWorkSeconds(delivery) * 1000);
        return !this.#shouldFail(delivery);
      },
      crashPoint: () => this.#passCrashPoint(),
      crashesBeforeEffect: lane % 2 === 1,
      holdsAfterCommit: config.handler.holdsAfterCommit === true,
      record: (event) => ledger.addClaimEvent(lane, delivery, event),
      wasTakenOver: () => ledger.hasTakeover(delivery),
    };
  }

  async #passCrashPoint(): Promise<void> {
    if (this.#onHold === undefined) return;
    this.#onHold();
    this.#onHold = undefined;
    this.#acknowledger.isBlocked = true;
    await new Promise<void>((resolve) => (this.#release = resolve));
  }

  #drawWorkSeconds({ message }: Delivery): number {
    const { config, random } = this.#context;
    const { before, after, concurrency, slow, ack, jitter = 0 } = config.handler;
    if (slow !== undefined && message % slow.every === 0) return slow.seconds;
    const seconds = before * (1 + jitter * (2 * random() - 1));
    this.#begun += 1;
    if (this.#begun > concurrency) return seconds;
    // Stagger the lanes and handlers with their first messages, as in a consumer that has run for a long time. `phase`,
    // from 0 to 1, is where this lane starts in its acknowledgement cycle.
    if (ack.by === 'fetch') return this.#lane.phase * ack.messages * before;
    return ((before + after) * (this.#begun - this.#lane.phase)) / concurrency;
  }

  #shouldFail({ message }: Delivery): boolean {
    const { failEvery } = this.#context.config.handler;
    if (failEvery === undefined || message % failEvery !== 0 || this.#failedOnce.has(message)) return false;
    this.#failedOnce.add(message);
    return true;
  }

  /** Requests a redelivery. On a queue, it rejects the message. On a log, it returns the offset to seek back to. */
  async #retry(delivery: Delivery, needsReply: boolean): Promise<number | undefined> {
    // If the connection is lost, the broker requeues the message anyway.
    if (needsReply) await (await this.#subscription)?.reject?.(delivery).catch(() => undefined);
    return delivery.position?.offset;
  }

  async #acknowledge(deliveries: readonly Delivery[]): Promise<void> {
    // A rejected commit is normal during a rebalance or after a disconnect. The broker redelivers the messages.
    await (await this.#subscription)?.acknowledge(deliveries).catch(() => undefined);
  }
}
