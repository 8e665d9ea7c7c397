import type { DesignId } from './design.ts';
import type { InputPath } from './index.ts';
import type { Applicability } from './input.ts';
/**
 * The kind of evidence for a fact. `memory` means unverified, and `derived` means that it follows from other facts.
 * Both count as assumptions.
 */
export type Grade = 'official' | 'measured' | 'quoted' | 'memory' | 'derived';

/** A statement about a system in the built-in catalogue of brokers, clients and databases, with its source. */
export interface Fact {
  readonly id: string;
  readonly text: string;
  readonly grade: Grade;
  readonly source: string;
  readonly url?: string;
}

/**
 * The position of a system on a message's path. The inputs `producer.system`, `source.system` and `effect.system` name
 * the system in each role.
 */
export type Role = 'producer' | 'source' | 'effect';

/** The roles in the order of a message's path. */
export const roles: readonly Role[] = ['producer', 'source', 'effect'];

/** What a system does about the duplicates of one stage, with its dedup feature enabled. `left`: they remain. */
export type HopCoverage = 'removed' | 'removed-within-window' | 'left' | 'not-applicable';

/** The coverage on the producer side (`hop1`), on the consumer side (`hop2`) and at the effect (`hop3`). */
export interface Hops {
  readonly hop1: HopCoverage;
  readonly hop2: HopCoverage;
  readonly hop3: HopCoverage;
}

/** A published measurement of a design's overhead, such as added latency. */
export interface Cost {
  /** The quantity that was measured. `low` and `high` are the ends of its range, as text. */
  readonly what: string;
  readonly low: string;
  readonly high: string;
  /** The id of the fact that gives the source. */
  readonly fact: string;
  readonly design: DesignId;
}

/** What ends a system's dedup window. */
export type WindowKind =
  | 'time'
  | 'count'
  | 'time-and-count'
  /** The window ends with the producer's session. */
  | 'session'
  /** The system keeps the highest sequence number of each named producer, without a time limit. */
  | 'sequence'
  | 'none';

/** How long the system detects a duplicate. */
export interface DedupWindow {
  readonly kind: WindowKind;
  /** The scope in which ids are compared, such as a queue, stream, message group, producer session or partition key. */
  readonly scope: string;
  /** Whether a duplicate, or further traffic from the producer, restarts the window. */
  readonly sliding: boolean;
  /** Whether the system deduplicates without any setting. Messages may still need an id. */
  readonly onByDefault: boolean;
  readonly seconds?: number;
  readonly minimumSeconds?: number;
  readonly maximumSeconds?: number;
  readonly countLimit?: number;
  /** What `countLimit` counts: ids, batches or blocks of many messages, or producers. */
  readonly countOf?: 'id' | 'batch' | 'block' | 'producer';
}

/** A default that a system supplies for an input that the profile does not set. */
export interface DefaultValue {
  readonly path: InputPath;
  /** In the syntax of a profile: `2 min`, `log`, `true`, `[0 s, 1 min]`. */
  readonly value: string;
  /** The id of the entry in the system's `facts` that supports this value. */
  readonly fact: string;
  /** Applies only if the profile meets this condition. It then replaces an earlier default for the same input. */
  readonly onlyWhen?: Applicability;
  /** Applies only if the profile states one of these inputs, with any value. */
  readonly onlyWith?: readonly InputPath[];
  /** The default does not apply if the profile sets this input to anything but `false`. */
  readonly unless?: InputPath;
  /** If the profile states this duration, the default is half of it. */
  readonly halfOf?: InputPath;
  /**
   * If the profile limits the retries, the default is the sum of their delays. The delay before retry n is a polynomial
   * in n, in seconds, and these are its coefficients for n⁰, n¹ and so on. The first retry has n = 0.
   */
  readonly retryWaits?: readonly number[];
  /** A further term of that delay, which doubles with each retry: its first and its largest value. */
  readonly retryDoubling?: readonly [first: number, most: number];
}

/** An input whose published defaults (`values`) disagree, so the profile must state it. */
export interface UnsettledValue {
  readonly path: string;
  readonly values: readonly string[];
  readonly fact: string;
}

/** When a client commits its offsets: on a timer, after a number of records, after each fetch, or after each record. */
export type CommitRule = 'timer' | 'count' | 'fetch' | 'each';

/** How a client behaves under one commit rule. `onRevoke`: it also commits before it gives up a partition. */
export interface ClientCommit {
  readonly onRevoke: boolean;
  readonly fact: string;
}

/** The system's own setting for an input, such as `max.poll.records` for `consumer.fetch`. */
export interface NativeSetting {
  readonly name: string;
  /** The unit of a bare number. Absent if the setting takes a duration. */
  readonly unit?: 's' | 'ms';
  /** For a choice or boolean input: the system's spelling of each value that it supports. */
  readonly values?: Readonly<Record<string, string>>;
  /** The largest value that the system accepts, in the base unit of the input. 0 if the user cannot change it. */
  readonly maximum?: number;
  /**
   * A larger maximum that another mode of the system allows. Advice prints `where` after the value to name that mode.
   */
  readonly extended?: { readonly maximum: number; readonly where: string };
  /** The setting to use instead if the consumer is a serverless function. */
  readonly inFunction?: NativeSetting;
}

/** The parts of a service under which the steps of a design are listed. */
export const owners = ['producer', 'table', 'handler', 'consumer', 'worker', 'cleanup'] as const;
export type Owner = (typeof owners)[number];

/**
 * Something that users of a system must do, because its defaults lose or repeat messages. Usually only a review of
 * their code can confirm it.
 */
export interface SystemRequirement {
  readonly id: string;
  /**
   * For a product that is based on another system: the ids of that system's requirements, or of its conditions as a
   * dedup store, that this requirement replaces. One with the same id is always replaced.
   */
  readonly replaces?: readonly string[];
  /** The role in which the requirement applies. If absent, it applies in every role and to a separate dedup store. */
  readonly role?: Role;
  /** Whose step it is, if the role would put it under another owner. */
  readonly owner?: Owner;
  /** The designs to which it applies, as families, added mechanisms or values of `design`. If absent, all designs. */
  readonly designs?: readonly string[];
  /** The id of the fact that the requirement follows from. The fact names the source. */
  readonly fact: string;
  /** One sentence without its period: what to do, in the imperative, and what happens otherwise. */
  readonly text: string;
  /** What a summary prints in place of `text`: usually its start, without the reason. */
  readonly condition?: string;
  /**
   * Templates that replace `text`, by input path. One is used if the profile states that input, which makes the default
   * that `text` quotes wrong.
   */
  readonly ifStated?: Readonly<Record<string, string>>;
  /** The setting that meets the requirement. The summary prints it instead of the sentence. */
  readonly setting?: string;
  /** The values of an input that meet the requirement. Any other stated value breaks it. */
  readonly metBy?: Applicability;
  /**
   * Does not apply if one of these inputs is stated: they select another variant of the system, or have their own rule.
   */
  readonly unless?: readonly string[];
  /** Applies only if one of these inputs is stated. */
  readonly onlyWith?: readonly string[];
  /** Applies only if the given input has one of the given values. */
  readonly onlyWhen?: Applicability;
  /** Does not apply if the given input has one of the given values. */
  readonly exceptWhen?: Applicability;
  /** Applies only if a transaction has more messages than this. */
  readonly aboveBatch?: number;
  /** Applies only if this system is the dedup store. */
  readonly isAboutKeys?: true;
  /** The maximum size of one database. Larger dedup tables break the requirement. */
  readonly maxBytes?: number;
  /** The product always meets the requirement, so reports do not ask the user to. */
  readonly isBuiltIn?: true;
  /** For a framework: the requirement concerns its usual broker, and does not apply when it runs on another one. */
  readonly isOfBroker?: true;
  /** By default the system drops a message whose handler fails, so an error rate above 0 breaks the requirement. */
  readonly skipsFailures?: true;
  /**
   * The requirement concerns acknowledgements. It does not apply if a library or framework sends them, or if the
   * profile states when they are sent and has dead letters.
   */
  readonly isAboutAcks?: true;
  /** The step makes up for lost writes by a replay. If the source has none, the loss is a risk of the plan instead. */
  readonly needsReplay?: true;
  /** The requirement concerns only a serverless function or the KCL. The summary omits it unless the profile names that. */
  readonly runtime?: 'function' | 'kcl';
}

/** Properties of systems. The model tests for these traits instead of for the ids of particular systems. */
export const systemTraits = [
  /** A Kafka broker, or a client or runtime that talks to one. */
  'kafka-protocol',
  /** An offset is a shard id and a long sequence number, not two integers. */
  'shard-sequences',
  /** A producer that publishes from an outbox. */
  'relays-outbox',
  /** An outbox relay that reads the write-ahead log, and so does not mark rows as published. */
  'reads-wal',
  /** Has RabbitMQ's classic and quorum queues, and closes a connection when its heartbeats stop. */
  'amqp-queues',
  /** Unacknowledged messages stay with a connection until it closes. A prefetch of 0 means no limit. */
  'holds-until-disconnect',
  /** Can trigger a Lambda function, for which AWS advises a longer visibility timeout and partial batch responses. */
  'lambda-queue',
  /** Its throughput quota is that of an SQS FIFO queue without high-throughput mode. */
  'fifo-quota',
  /** Its dead-letter queue counts retention from the original enqueue time. */
  'dead-letters-keep-age',
  /** Its dead-letter queue can keep a message for up to 14 days. */
  'dead-letters-last-14-days',
  /** A log that keeps every record until a limit is configured. */
  'unlimited-retention',
  /** Rejects a lock duration above five minutes. */
  'five-minute-lock',
  /** Reads a bare duration in its JSON as nanoseconds. */
  'nanosecond-durations',
  /** Rejects a dedup window that is longer than the retention. */
  'window-within-retention',
  /** Offers exactly-once delivery, which needs a pull subscription and a long enough ack deadline. */
  'exactly-once-pull',
  /**
   * Has a listener container, as in Spring Kafka, which commits after the listener returns unless auto-commit is on.
   */
  'listener-container',
  /** Commits a prepared transaction when it recovers, so its records are lost if the broker has aborted it. */
  'commits-on-recovery',
  /** Reads the log itself, so the settings and the error handling of a consumer client do not apply. */
  'own-consumer',
  /**
   * A table format such as Delta Lake. An engine such as Spark usually writes it, and keeps the offsets in checkpoints.
   */
  'table-format',
  /** It gives up on a message at the delivery limit, and has no queue to move it to. */
  'no-dead-letter-queue',
  /** Appends every record itself. It cannot replace a row by key, and has no handler that could skip a duplicate. */
  'append-only',
  /** Stores a key as a column without an index. */
  'columnar',
  /** Writes by key with a MERGE, which reads the keys of the target table. */
  'merges-batches',
  /** The sender of a webhook. Its documented retries are the only resends that are assumed. */
  'sends-webhooks',
  /** Its messages are API requests, whose callers wait for the response and decide when to retry. */
  'answers-callers',
  /** A database that has no size model. If it holds the effect, it is also the dedup store by default. */
  'holds-keys',
  /** A database with the trait `holds-keys` that expires rows by TTL. */
  'expires-rows',
  /** Its storage grows by itself, so there is no disk to provision. */
  'elastic-storage',
  /** Its client enqueues a failed job again, so a job that is acknowledged on receipt is lost only in a crash. */
  'requeues-failures',
  /** A change stream of a table, so a repeated write appears as a new record with a new id. */
  'records-changes',
] as const;

export type Trait = (typeof systemTraits)[number];

/** The ids of a source's messages, each as a noun phrase. */
export interface MessageIds {
  /** The id that the sender keeps in every resend. */
  readonly stable?: string;
  /** An id that looks like a dedup key, with the reason why it is not suitable as one. */
  readonly misleading?: string;
}

/** What to use in a client that lacks a feature of Kafka's Java client, as sentences for each missing feature. */
export interface Substitutes {
  readonly topicId?: string;
  readonly highWatermark?: string;
  readonly position?: string;
  /** Replaces the rebalance listener and the error for an offset that is out of range. */
  readonly assignment?: string;
}

/** The inputs whose default a catalogue entry can mark as a guess. */
export const guessedInputs = ['source.lease', 'source.retryDelays'] as const;

/** The catalogue entry of a broker, client, framework or database that a profile names. */
export interface NamedSystem {
  readonly id: string;
  readonly name: string;
  readonly hops: Hops;
  /** A description of where the system's guarantee ends. */
  readonly boundary: string;
  readonly unsettled?: readonly UnsettledValue[];
  readonly costs: readonly Cost[];
  readonly window?: DedupWindow;
  /** The designs that the system supports. */
  readonly designs: readonly DesignId[];
  readonly requires?: readonly SystemRequirement[];
  /**
   * For a client: the id of its broker. Naming that broker is consistent with configuration files that use this client.
   */
  readonly clientOf?: string;
  /** The write quota of one partition or shard, per second. */
  readonly shardQuota?: { readonly records: number; readonly bytes: number };
  /** The commit rules that a log client supports. */
  readonly commits?: Readonly<Partial<Record<CommitRule, ClientCommit>>>;
  /** The client has no heartbeat thread, so its session timeout spans the handler. */
  readonly heartbeatsBetweenMessages?: true;
  readonly substitutes?: Substitutes;
  /** For a system that appends rows by default: a sentence that says how to write by key instead. */
  readonly upsert?: string;
  /** For a store in which the application chooses row ids: a sentence that says how to insert under the dedup key. */
  readonly rowId?: string;
  /**
   * For a generic entry that covers several products: what differs between them and is therefore not checked, as a
   * plural noun phrase such as `commit and poll settings`.
   */
  readonly unchecked?: string;
  /**
   * For a product without an entry of its own: a note such as `Amazon MSK is planned as Kafka`, without the last
   * period.
   */
  readonly reading?: string;
  /** The inputs whose default is a guess, because the vendor publishes none. A guess never causes a failure. */
  readonly guesses?: readonly (typeof guessedInputs)[number][];
  readonly ids?: MessageIds;
  readonly traits?: readonly Trait[];
  /** The system's own settings, by input path. */
  readonly settings?: Readonly<Record<string, NativeSetting>>;
  readonly facts: readonly Fact[];
  /** The inputs that decide which of its defaults apply. */
  readonly selectors?: readonly string[];
}

/** The requirements of a system or product, with the facts that they follow from. */
export type SystemTerms = Pick<NamedSystem, 'id' | 'requires' | 'facts'>;

/** An entry of systems/names.yaml, which describes the fields. */
export interface SystemName {
  readonly words: readonly [id: string, ...others: string[]];
  readonly name?: string;
  readonly system?: string;
  readonly as?: string;
  readonly note?: string;
  readonly traits?: readonly Trait[];
  readonly sets?: Readonly<Record<string, string | undefined>>;
  readonly defaults?: readonly DefaultValue[];
  readonly deliversTo?: readonly string[];
  readonly service?: string;
  readonly requires?: readonly SystemRequirement[];
  readonly facts?: readonly Fact[];
  readonly question?: { readonly role: Role; readonly part: string; readonly choices: readonly string[] };
  readonly keys?: 'in-process' | 'none';
}

export type NamedSystems = Readonly<Partial<Record<Role, NamedSystem>>>;

/** Whether the system in a role has a trait. False if the profile names no system in that role. */
export function hasTrait({ systems }: { readonly systems?: NamedSystems }, role: Role, trait: Trait): boolean {
  return systems?.[role]?.traits?.includes(trait) === true;
}

/** The source's own word for a partition. */
export const namePartition = (profile: { readonly systems?: NamedSystems }): string =>
  hasTrait(profile, 'source', 'shard-sequences') ? 'shard' : 'partition';

export const isAssumption = ({ grade }: Fact): boolean => grade === 'memory' || grade === 'derived';

/** Formats the grade and source of a fact for reports, which print the grade `memory` as "unverified". */
export function describeEvidence({ grade, source }: Pick<Fact, 'grade' | 'source'>): string {
  if (grade === 'memory') return 'unverified';
  return `${grade === 'derived' ? 'assumption' : grade}: ${source}`;
}

/**
 * The ids of the facts that rules and reports quote. The HTML page embeds only these, and the facts that a default cites.
 */
export const quotedFacts = [
  'early-acknowledgement',
  'key-retention',
  'missed-events',
  'response-size',
  'unknown-horizon',
  'without-dedup',
] as const;

export const findQuotedFact = (system: NamedSystem | undefined, id: (typeof quotedFacts)[number]): Fact | undefined =>
  system?.facts.find((fact) => fact.id === id);
