import type { Applicability } from './input.ts';
/** The evidence for a fact. `memory` is unverified and `derived` follows from other facts; both count as assumptions. */
export type Grade = 'official' | 'measured' | 'quoted' | 'memory' | 'derived';

export interface Fact {
  readonly id: string;
  readonly text: string;
  readonly grade: Grade;
  readonly source: string;
  readonly url?: string;
}

/** The inputs that name a system: `producer.system`, `source.system` and `effect.system`. */
export type Role = 'producer' | 'source' | 'effect';

/** The roles in the order of a message's path. */
export const roles: readonly Role[] = ['producer', 'source', 'effect'];

/** What the system does about the duplicates of one stage, with its dedup feature enabled. */
export type HopCoverage = 'removed' | 'removed-within-window' | 'left' | 'not-applicable';

export interface Hops {
  readonly hop1: HopCoverage;
  readonly hop2: HopCoverage;
  readonly hop3: HopCoverage;
}

/** A published overhead, as a range from one source. */
export interface Cost {
  readonly what: string;
  readonly low: string;
  readonly high: string;
  readonly fact: string;
  readonly design: DesignId;
}

export type WindowKind =
  | 'time'
  | 'count'
  | 'time-and-count'
  /** Ends with the producer's session. */
  | 'session'
  /** The highest sequence number of each named producer, without a bound in time. */
  | 'sequence'
  | 'none';

/** How long the system detects a duplicate. */
export interface DedupWindow {
  readonly kind: WindowKind;
  /** What an id is compared within: queue, stream, message group, producer session, partition key. */
  readonly scope: string;
  /** A duplicate, or further traffic from the producer, restarts the window. */
  readonly sliding: boolean;
  /** No setting is needed, although messages may need an id. */
  readonly onByDefault: boolean;
  readonly seconds?: number;
  readonly minimumSeconds?: number;
  readonly maximumSeconds?: number;
  readonly countLimit?: number;
  /** What `countLimit` counts: ids, batches or blocks of many messages, or producers. */
  readonly countOf?: 'id' | 'batch' | 'block' | 'producer';
}

/** A value whose published defaults disagree, so the profile must state it. */
export interface UnsettledValue {
  readonly path: string;
  readonly values: readonly string[];
  readonly fact: string;
}

/** What makes a client commit its offsets. */
export type CommitRule = 'timer' | 'count' | 'fetch' | 'each';

/** `onRevoke`: the client commits before it gives up a partition. */
export interface ClientCommit {
  readonly onRevoke: boolean;
  readonly fact: string;
}

/** An input as a system names it. */
export interface NativeSetting {
  readonly name: string;
  /** The unit of a bare number. Absent if the setting takes a duration. */
  readonly unit?: 's' | 'ms';
  /** Of a choice or a switch: how the system spells each value of the input that it has. */
  readonly values?: Readonly<Record<string, string>>;
  /** The largest value that the system accepts, in the base unit of the input. 0 if the user cannot change it. */
  readonly maximum?: number;
  /** A larger maximum in another mode of the system. `where` follows the value in advice. */
  readonly extended?: { readonly maximum: number; readonly where: string };
  /** The setting that takes its place for a serverless function. */
  readonly inFunction?: NativeSetting;
}

/** What a team must do on a system, because its defaults lose or repeat messages. Usually only their code shows it. */
export interface SystemRequirement {
  readonly id: string;
  /** Of a product: the conditions of its record, or of its engine as a dedup store, that it replaces besides the one with its id. */
  readonly replaces?: readonly string[];
  /** Absent if it concerns the system in any role, and as a separate dedup store. */
  readonly role?: Role;
  /** Families of designs, their parts, or values of `design`. Absent if it concerns all designs. */
  readonly designs?: readonly string[];
  /** The id of the fact that it follows from, which names its source. */
  readonly fact: string;
  /** One sentence without its period: what must hold, and what happens otherwise. */
  readonly text: string;
  /** What a summary prints in place of `text`: usually its start, without the reason. */
  readonly condition?: string;
  /** If `text` names a default: by the input that changes it, the template to use once the profile states that input. */
  readonly ifStated?: Readonly<Record<string, string>>;
  /** The setting that meets it. The summary then has this in place of the sentence. */
  readonly setting?: string;
  /** The values of an input that meet it. Any other stated value breaks it. */
  readonly metBy?: Applicability;
  /** It is left out if one of these inputs is stated, because they show another variant or have a rule of their own. */
  readonly unless?: readonly string[];
  /** It is left out unless one of these inputs is stated. */
  readonly onlyWith?: readonly string[];
  /** It is left out unless the input has one of these values. */
  readonly onlyWhen?: Applicability;
  /** It is left out if the input has one of these values. */
  readonly exceptWhen?: Applicability;
  /** It is left out unless a transaction has more messages than this. */
  readonly aboveBatch?: number;
  /** It is left out unless this system holds the dedup keys. */
  readonly isAboutKeys?: true;
  /** The most that one database holds. Larger dedup tables break it. */
  readonly maxBytes?: number;
  /** The product meets it by itself, so nobody is asked to. */
  readonly isBuiltIn?: true;
  /** In the record of a framework: it does not apply on another broker. */
  readonly isOfBroker?: true;
  /** By default, a message whose handler fails is dropped, so an error rate breaks it. */
  readonly skipsFailures?: true;
  /** It is left out if a library acknowledges the messages, or the profile says how they are acknowledged and has dead letters. */
  readonly isAboutAcks?: true;
}

/** The properties by which the model tells systems apart, so that it needs no system ids. */
export const systemTraits = [
  /** A Kafka broker, or a client or runtime that talks to one. */
  'kafka-protocol',
  /** An offset is a shard id and a long sequence number, not two integers. */
  'shard-sequences',
  /** A producer that publishes from an outbox. */
  'relays-outbox',
  /** A relay that follows the write-ahead log, and so marks no rows. */
  'reads-wal',
  /** Classic and quorum queues, on connections that end when heartbeats stop. */
  'amqp-queues',
  /** A connection holds its messages until it ends. With a prefetch of 0, it holds any number. */
  'holds-until-disconnect',
  /** Can trigger a Lambda function, for which AWS advises a longer visibility timeout and partial batch responses. */
  'lambda-queue',
  /** Its throughput quota is that of the normal FIFO mode. */
  'fifo-quota',
  /** Its dead-letter queue counts retention from the original enqueue time. */
  'dead-letters-keep-age',
  /** Rejects a lock duration above five minutes. */
  'five-minute-lock',
  /** Reads a bare duration in its JSON as nanoseconds. */
  'nanosecond-durations',
  /** Rejects a dedup window that is longer than the retention. */
  'window-within-retention',
  /** Exactly-once delivery, which needs a pull subscription and a long enough ack deadline. */
  'exactly-once-pull',
  /** A container commits after the listener returns, unless the client commits on a timer. */
  'listener-container',
  /** Commits a prepared transaction when it recovers, so its records are lost if the broker has aborted it. */
  'commits-on-recovery',
  /** Reads the log itself, so the settings and the error handling of a consumer client do not apply. */
  'own-consumer',
  /** An engine such as Spark usually writes it, and keeps its offsets in its own checkpoints. */
  'table-format',
  /** It gives up on a message at the delivery limit, and has no queue to move it to. */
  'no-dead-letter-queue',
  /** Appends every record itself. It cannot replace a row by its key, and has no handler that could skip a duplicate. */
  'append-only',
  /** Stores a key as a column without an index. */
  'columnar',
  /** Writes by key with a MERGE, which reads the keys of the target table. */
  'merges-batches',
  /** Its messages are requests, whose callers wait for the response and decide when to retry. */
  'answers-callers',
  /** A database without a size model, which is the default dedup store. */
  'holds-keys',
  /** Such a database with a TTL. */
  'expires-rows',
  /** Its storage grows by itself, so there is no disk to provision. */
  'elastic-storage',
  /** Its client enqueues a failed job again, so only a crash loses one that was acknowledged on receipt. */
  'requeues-failures',
  /** It records the writes to a table, so a repeated write is a new record with a new id. */
  'records-changes',
] as const;

export type Trait = (typeof systemTraits)[number];

/** The ids of a source's messages, each as a noun phrase. */
export interface MessageIds {
  /** The id that the sender keeps in every resend. */
  readonly stable?: string;
  /** The id that looks like a dedup key, with the reason why it is none. */
  readonly misleading?: string;
}

/** For each call of Kafka's Java client that another client lacks, the sentences that say what it has instead. */
export interface Substitutes {
  readonly topicId?: string;
  readonly highWatermark?: string;
  readonly position?: string;
  /** For the rebalance listener, and the error for an offset out of range. */
  readonly assignment?: string;
}

/** The defaults that a record can mark as a guess. */
export const guessedInputs = ['source.lease', 'source.retryDelays'] as const;

export interface NamedSystem {
  readonly id: string;
  readonly name: string;
  readonly hops: Hops;
  /** Where the guarantee ends. */
  readonly boundary: string;
  readonly unsettled?: readonly UnsettledValue[];
  readonly costs: readonly Cost[];
  readonly window?: DedupWindow;
  /** The designs that the system supports. */
  readonly designs: readonly DesignId[];
  readonly requires?: readonly SystemRequirement[];
  /** The broker whose name also stands for this client, if settings show the client. */
  readonly clientOf?: string;
  /** What one partition accepts per second. */
  readonly shardQuota?: { readonly records: number; readonly bytes: number };
  /** The commit rules that a log client supports. */
  readonly commits?: Readonly<Partial<Record<CommitRule, ClientCommit>>>;
  /** The client has no heartbeat thread, so its session timeout spans the handler. */
  readonly heartbeatsBetweenMessages?: true;
  readonly substitutes?: Substitutes;
  /** Of an effect that appends: how to write by key instead, as a sentence. */
  readonly upsert?: string;
  /** Of a store whose writer chooses the ids: how an insert uses the dedup key, as a sentence. */
  readonly rowId?: string;
  /** Of a class of systems: what differs between its products, as a plural noun phrase. */
  readonly unchecked?: string;
  /** Of a product that has no record of its own: how its name was read, without the last period. */
  readonly reading?: string;
  /** The defaults for which the vendor publishes no value. They cause no failure. */
  readonly guesses?: readonly (typeof guessedInputs)[number][];
  readonly ids?: MessageIds;
  readonly traits?: readonly Trait[];
  /** By the path of the input. */
  readonly settings?: Readonly<Record<string, NativeSetting>>;
  readonly facts: readonly Fact[];
  /** The inputs that decide which of its defaults apply. */
  readonly selectors?: readonly string[];
}

/** What a system or a product requires, with the facts that this follows from. */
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
  readonly deliversTo?: readonly string[];
  readonly service?: string;
  readonly requires?: readonly SystemRequirement[];
  readonly facts?: readonly Fact[];
  readonly question?: { readonly role: Role; readonly part: string; readonly choices: readonly string[] };
  readonly keys?: 'in-process' | 'none';
}

export type NamedSystems = Readonly<Partial<Record<Role, NamedSystem>>>;

/** False if the profile names no system in that role. */
export function hasTrait({ systems }: { readonly systems?: NamedSystems }, role: Role, trait: Trait): boolean {
  return systems?.[role]?.traits?.includes(trait) === true;
}

export const namePartition = (profile: { readonly systems?: NamedSystems }): string =>
  hasTrait(profile, 'source', 'shard-sequences') ? 'shard' : 'partition';

export const isAssumption = ({ grade }: Fact): boolean => grade === 'memory' || grade === 'derived';

/** Grade and source for display. The grade `memory` appears only in JSON. */
export function describeEvidence({ grade, source }: Pick<Fact, 'grade' | 'source'>): string {
  if (grade === 'memory') return 'unverified';
  return `${grade === 'derived' ? 'assumption' : grade}: ${source}`;
}

/** The families of designs, as JSON documents name them. */
export const designIds = [
  'at-most-once',
  'at-least-once',
  'broker-dedup',
  'idempotent-producer',
  'broker-transactions',
  'keyed-inbox',
  'stored-position',
  'external-idempotency-key',
  'claim',
  'natural-idempotence',
] as const;

export type DesignId = (typeof designIds)[number];

/** The facts that rules quote by id. The page embeds only these and the ones that a default or a cost cites. */
export const quotedFacts = [
  'early-acknowledgement',
  'key-retention',
  'missed-events',
  'response-size',
  'without-dedup',
] as const;

export const findQuotedFact = (system: NamedSystem | undefined, id: (typeof quotedFacts)[number]): Fact | undefined =>
  system?.facts.find((fact) => fact.id === id);
