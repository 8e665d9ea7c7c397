import type { SpaceName } from '../../connections/scratch-name.ts';
import type { BrokerAddress } from './address.ts';
import type { BrokerConnection } from '../embedded/protocol.ts';
import type { Delivery, OutgoingMessage } from './message.ts';

/** Settings of a queue or topic. Times are in seconds. */
export interface QueueSettings {
  readonly kind?: 'queue' | 'log';
  readonly partitions: number;
  /** The visibility timeout (ack deadline). Without one, messages are redelivered when their connection closes. */
  readonly lease?: number;
  /** The maximum number of deliveries of a message, after which it is dead-lettered. */
  readonly deliveries?: number;
  /** The broker's own dedup window. */
  readonly window?: number;
  /** The maximum number of records per poll of a log. */
  readonly fetch?: number;
}

/**
 * The names of the consumer groups. `main` is the group under test, whose backlog is measured. `second` reads the same
 * log independently for the cause `two-owners`, in which two consumers process each message at once.
 */
export const consumerGroups = { main: 'drill', second: 'other' } as const;

/** The administrative and producing side of a broker. */
export interface Broker {
  /** Product and version. */
  readonly server: string;
  readonly create: (queues: readonly string[], settings: QueueSettings) => Promise<void>;
  /** Resolves when the broker has acknowledged the messages. */
  readonly publish: (queue: string, messages: readonly OutgoingMessage[]) => Promise<void>;
  /** The number of messages that consumers have not acknowledged or committed. */
  readonly backlog: (queue: string) => Promise<number>;
  /** The business keys of the messages that reached the delivery limit. */
  readonly deadLetters?: (queue: string) => Promise<readonly number[]>;
  /** The queues of all drills. Empty if the protocol cannot list queues. */
  readonly queues: () => Promise<readonly string[]>;
  /** Marks the drill with this unique name as running until the connection closes, so that `--clean` skips it. */
  readonly markActive?: (name: SpaceName) => Promise<void>;
  readonly isActive?: (name: SpaceName) => Promise<boolean>;
  /** Deletes the queues, ignoring any that do not exist. */
  readonly remove: (queues: readonly string[]) => Promise<void>;
  readonly close: () => Promise<void>;
  /**
   * Opens a connection for a consumer's child process. Only the embedded broker, which runs inside the drill's own
   * process, has this method.
   */
  readonly accept?: () => BrokerConnection;
}

export interface SubscribeOptions {
  readonly settings: QueueSettings;
  readonly prefetch: number;
  readonly concurrency: number;
  /** The maximum number of processed messages that wait for a batch acknowledgement. */
  readonly batched: number;
  /** The consumer's name within its group. */
  readonly member: string;
  readonly group: string;
}

export interface Handler {
  /** Processes a message. On a log, it may return an offset to seek to. */
  readonly handle: (delivery: Delivery) => Promise<number | undefined>;
  /** Called when the partition assignment changes. */
  readonly assigned: () => void;
  /** Called when all records of one poll have been processed. */
  readonly fetched: () => Promise<void>;
  /** Called when the subscription ends with an error. */
  readonly failed: (error: unknown) => void;
}

export interface Subscription {
  /** Acknowledges the deliveries, or commits their offsets. */
  readonly acknowledge: (deliveries: readonly Delivery[]) => Promise<void>;
  /** Returns a message to its queue. */
  readonly reject?: (delivery: Delivery) => Promise<void>;
  /** Commits offset 0 for the assigned partitions of a log. */
  readonly rewind?: () => Promise<void>;
}

/** The consuming side of a broker. */
export interface Reader {
  readonly subscribe: (queue: string, options: SubscribeOptions, handler: Handler) => Promise<Subscription>;
  /** Disconnects without acknowledging anything. */
  readonly close: () => Promise<void>;
}

export interface BrokerAdapter {
  readonly open: (address: BrokerAddress) => Promise<Broker>;
  readonly openReader: (address: BrokerAddress) => Promise<Reader>;
}
