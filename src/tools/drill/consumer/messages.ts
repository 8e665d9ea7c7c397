// The messages between a drill and its consumer processes. A lane is one of the queues or topics that a process reads.
// The ledger is the record, in the database, of what happened to the deliveries.
import type { StoreErrorKind } from '../../connections/driver.ts';
import type { EmbeddedRequest, EmbeddedResponse } from '../embedded/protocol.ts';
import type { ConsumerConfig } from './config.ts';

export type Action =
  | 'subscribe'
  /** Closes the broker connection and subscribes again. Messages in progress continue. */
  | 'reconnect'
  /** Stops each lane in the middle of its next message, until `release`. */
  | 'hold'
  | 'release'
  /** Resets the committed offsets to 0, and commits nothing afterwards. */
  | 'rewind'
  /** Acknowledges all processed messages and writes the ledger. */
  | 'flush';

/**
 * A completed command, or a point that the process has reached. `started`: every lane has processed a message.
 * `triggered`: the process has received or processed the number of messages at which the fault is due.
 */
export type Milestone = Action | 'prepare' | 'started' | 'triggered';

/** From the drill to a consumer process. */
export type Command =
  | { readonly type: 'prepare'; readonly config: ConsumerConfig }
  | { readonly type: Action }
  | { readonly type: 'response'; readonly id: number; readonly response: EmbeddedResponse };

/** Totals of a process. Times are measured, because a busy machine takes longer than configured. */
export interface Counters {
  received: number;
  inProgress: number;
  processed: number;
  /**
   * The total time of the processed messages, from the start of the handler until the message is acknowledged or added
   * to a batch of pending acknowledgements.
   */
  workSeconds: number;
  /** The part of `workSeconds` after the effect was applied. */
  afterEffectSeconds: number;
}

export const createCounters = (): Counters => ({
  received: 0,
  inProgress: 0,
  processed: 0,
  workSeconds: 0,
  afterEffectSeconds: 0,
});

/** From a consumer process to the drill. */
export type Report =
  | { readonly type: 'reached'; readonly milestone: Milestone }
  | { readonly type: 'counters'; readonly counters: Counters }
  | { readonly type: 'request'; readonly id: number; readonly request: EmbeddedRequest }
  | {
      readonly type: 'failed';
      readonly kind: StoreErrorKind;
      readonly message: string;
      readonly advice: string | undefined;
    };
