// The configuration of a consumer process in a drill.
import type { StoreAddress } from '../../connections/store-url.ts';
import type { ApplicationStatement } from '../../../ddl/script.ts';
import type { SpaceName } from '../../connections/scratch-name.ts';
import type { Column } from '../../../model/inputs.ts';
import type { BrokerAddress } from '../brokers/address.ts';
import type { QueueSettings } from '../brokers/broker.ts';

/** When a consumer acknowledges messages or commits offsets. */
export type AckPolicy =
  | { readonly by: 'each' }
  | { readonly by: 'count' | 'fetch'; readonly messages: number }
  | { readonly by: 'timer'; readonly seconds: number };

/** Times are in seconds. */
export interface HandlerSettings {
  readonly concurrency: number;
  readonly prefetch: number;
  /** Processing time before the effect. */
  readonly before: number;
  /** Processing time between the effect and the acknowledgement. */
  readonly after: number;
  /** The fraction by which `before` varies in each direction. */
  readonly jitter?: number;
  /** Every nth message takes this long instead of `before`. */
  readonly slow?: { readonly every: number; readonly seconds: number };
  readonly ack: AckPolicy;
  /** Every nth message fails once, before anything is written. */
  readonly failEvery?: number;
  /** A held message waits between its commit and its acknowledgement, instead of before its transaction. */
  readonly holdsAfterCommit?: true;
}

/**
 * A mistake that the consumer makes on purpose, in place of the transaction that `ddl` prints.
 * - `marker-before`, `marker-after`: commits the dedup key or offset separately, before or after the effect.
 * - `read-before-write`: looks the key up first, instead of relying on the unique constraint.
 * - `no-fence`: overwrites the stored offset without checking whether another consumer has advanced it.
 * - `early-ack`: acknowledges before processing.
 * - `unstable-key`: gives a resend a different dedup key.
 */
export type Deviation =
  'marker-before' | 'marker-after' | 'read-before-write' | 'no-fence' | 'early-ack' | 'unstable-key';

/** The statements that manage a claim, for an effect that cannot commit together with its dedup key. */
export interface Claims extends Readonly<
  Record<'claim' | 'takeOver' | 'lookup' | 'complete' | 'release', ApplicationStatement>
> {
  /** Seconds after which another consumer may take over an incomplete claim. */
  readonly expiry: number;
}

/** How a consumer applies a message. */
export interface Application {
  /** The statements to run for each message. With `claims`, this is only the effect. */
  readonly transaction: readonly ApplicationStatement[];
  readonly claims?: Claims;
  /** With stored offsets: the statements that run when a partition is assigned. */
  readonly offsets?: {
    readonly start: readonly ApplicationStatement[];
    readonly resume: ApplicationStatement;
    /** False if offsets are stored as text. */
    readonly isNumeric: boolean;
  };
  /** With a partitioned table: creates the partition for an event time. */
  readonly ensure?: ApplicationStatement;
  /** The key columns, by parameter name. */
  readonly key: Readonly<Record<string, Column>>;
  readonly deviations: readonly Deviation[];
}

/** The fault is injected this long after the first message, or after this many processed or received messages. */
export type FaultTrigger =
  { readonly seconds: number } | { readonly processed: number } | { readonly received: number };

/** A lane is one queue or topic with its own load. Each lane gives one sample of a fault. */
export interface LaneConfig {
  readonly lane: number;
  readonly queue: string;
  /** Where the lane starts in its acknowledgement cycle, from 0 to 1. */
  readonly phase: number;
}

/** Sent over the IPC channel, not as arguments, because it contains credentials. */
export interface ConsumerConfig {
  readonly broker: BrokerAddress;
  readonly database: StoreAddress;
  readonly schema: SpaceName;
  /** The consumer's name within its group. */
  readonly member: string;
  readonly group: string;
  readonly lanes: readonly LaneConfig[];
  readonly queue: QueueSettings;
  readonly handler: HandlerSettings;
  readonly application: Application;
  readonly trigger: FaultTrigger;
  readonly seed: number;
}
