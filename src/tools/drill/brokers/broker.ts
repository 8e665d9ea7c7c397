import type { SpaceName } from '../../connections/scratch-name.ts';
import type { BrokerAddress } from './address.ts';
import type { BrokerConnection } from '../embedded/protocol.ts';
import type { Delivery, OutgoingMessage } from './message.ts';

/** Settings of a queue or topic. Times are in seconds. */
export interface QueueSettings {
  readonly kind?: 'queue' | 'log';
  readonly partitions: number;
  /** The acknowledgement deadline. Without one, messages are redelivered when their connection closes. */
  readonly lease?: number;
  /** The delivery limit. */
  readonly deliveries?: number;
  /** The broker's own dedup window. */
  readonly window?: number;
  /** The maximum number of records per poll of a log. */
  readonly fetch?: number;
}

/** The consumer group whose backlog counts, and the independent group of the `two-owners` cause. */
export const groups = { main: 'drill', second: 'other' } as const;

/** The administrative and producing side of a broker. */
export interface Broker {
  /** Product and version. */
  readonly server: string;
  readonly create: (queues: readonly string[], settings: QueueSettings) => Promise<void>;
  /** Resolves when the broker has acknowledged the messages. */
  readonly publish: (queue: string, messages: readonly OutgoingMessage[]) => Promise<void>;
  /** Messages that consumers have not acknowledged or committed. */
  readonly backlog: (queue: string) => Promise<number>;
  /** Messages that reached the delivery limit. */
  readonly deadLetters?: (queue: string) => Promise<readonly number[]>;
  /** The queues of all drills. Empty if the protocol cannot list queues. */
  readonly queues: () => Promise<readonly string[]>;
  /** Marks a run as active until this connection closes. */
  readonly markActive?: (name: SpaceName) => Promise<void>;
  readonly isActive?: (name: SpaceName) => Promise<boolean>;
  /** Ignores queues that do not exist. */
  readonly remove: (queues: readonly string[]) => Promise<void>;
  readonly close: () => Promise<void>;
  /** Serves a consumer process. Only the embedded broker has this. */
  readonly accept?: () => BrokerConnection;
}

export interface SubscribeOptions {
  readonly settings: QueueSettings;
  readonly prefetch: number;
  readonly concurrency: number;
  /** The maximum number of processed messages that wait for a batch acknowledgement. */
  readonly batched: number;
  readonly member: string;
  readonly group: string;
}

export interface Handler {
  /** Processes a message. On a log, it may return an offset to seek to. */
  readonly handle: (delivery: Delivery) => Promise<number | undefined>;
  /** The partition assignment changed. */
  readonly assigned: () => void;
  /** All records of one poll were processed. */
  readonly fetched: () => Promise<void>;
  /** The subscription ended with an error. */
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
