import type { QueueSettings } from './brokers/broker.ts';
import type { Application, FaultTrigger, HandlerSettings } from './consumer/config.ts';
import type { LaneCount } from './ledger.ts';

/** What is done to a consumer process. Except for `cut` and `none`, a second process then starts consuming. */
type Fault =
  | 'kill'
  /** SIGSTOP, and later SIGCONT. */
  | 'pause'
  /** The process disconnects from the broker and reconnects. */
  | 'cut'
  /** One message takes longer than the broker allows. */
  | 'stall'
  /** The committed offsets of the process are reset to 0, and it is killed. */
  | 'rewind'
  /** The second process reads the same log in another group. */
  | 'second-owner'
  | 'none';

/** A load and the fault that is injected into it. Times are in seconds. */
export interface Scenario {
  /** The path of the built consumer program. */
  readonly program: string;
  readonly queue: QueueSettings;
  readonly handler: HandlerSettings;
  readonly application: Application;
  /**
   * The number of lanes: queues or topics that each have their own load. Every process reads all lanes, so one fault
   * gives one sample per lane.
   */
  readonly lanes: number;
  /** The number of processes that consume from the start. The fault is injected into the first. */
  readonly members: number;
  readonly messagesPerLane: number;
  /** Messages per second and lane. Without a rate, all messages are published before the consumers start. */
  readonly rate?: number;
  /** Every nth message is sent twice. */
  readonly resendEvery?: number;
  readonly fault: Fault;
  /** The fault waits for a message in progress. Otherwise it falls between two messages, unless the load is heavy. */
  readonly hitsMessage?: true;
  /** How many times in a row the fault is injected. */
  readonly repetitions: number;
  readonly trigger: FaultTrigger;
  /** The delay before the second process subscribes. */
  readonly takeoverDelay?: number;
  /** How long a pause or stall lasts after the second process has taken over. */
  readonly duration?: number;
  /** Simulates RabbitMQ's consumer_timeout: the stalled process loses its connection after this time. */
  readonly consumerTimeout?: number;
  /** How long the load continues after the last fault. */
  readonly cooldown?: number;
  /** After this long without a delivery, the remaining messages count as unfinished. */
  readonly idleTimeout: number;
  readonly seed: number;
}

/** The results of running a scenario. */
export interface Outcome {
  readonly lanes: readonly LaneCount[];
  /**
   * Mean seconds per message: for all of its processing (`work`), and for the part after the effect (`afterEffect`).
   */
  readonly times: { readonly work: number; readonly afterEffect: number };
  /** The achieved rate per lane. */
  readonly rate: number;
  /** Messages per lane. */
  readonly published: number;
  readonly publishedBeforeFault: number;
  readonly resent: number;
  /** Consumer lag at the fault, in seconds. */
  readonly lag: number;
  /** The broker still had messages at the end, so missing messages are not known to be lost. */
  readonly isUnfinished: boolean;
}
