import type { BrokerAddress } from './address.ts';
import type { Handler, SubscribeOptions } from './broker.ts';
import type { LogPosition } from './message.ts';

/** What a drill needs from the Kafka client. */
export interface KafkaClient {
  readonly connectAdmin: () => Promise<KafkaAdmin>;
  /** Resolves after the first assignment, and then feeds the handler until the member leaves. */
  readonly joinGroup: (topic: string, options: SubscribeOptions, handler: Handler) => Promise<GroupMember>;
}

export interface KafkaAdmin {
  readonly createTopics: (topics: string[], partitions: number) => Promise<unknown>;
  readonly send: (topic: string, records: { partition: number; value: Buffer }[]) => Promise<unknown>;
  readonly readEndOffsets: (topic: string) => Promise<readonly number[]>;
  readonly readCommittedOffsets: (topic: string, group: string) => Promise<readonly number[]>;
  readonly listTopics: () => Promise<readonly string[]>;
  readonly deleteTopics: (topics: string[]) => Promise<unknown>;
  readonly listGroups: () => Promise<readonly string[]>;
  readonly deleteGroups: (groups: string[]) => Promise<unknown>;
  readonly close: () => Promise<unknown>;
}

export interface GroupMember {
  readonly partitions: () => readonly number[];
  readonly commit: (offsets: readonly LogPosition[]) => Promise<void>;
  readonly leave: () => Promise<void>;
}

export const clientId = 'dedup-planner';
export const heartbeatMilliseconds = 500;

/** The default of the broker's group.min.session.timeout.ms. A member that asks for less cannot join. */
const minimumSessionMilliseconds = 6000;

export const getSessionMilliseconds = ({ sessionMilliseconds }: BrokerAddress): number =>
  sessionMilliseconds ?? minimumSessionMilliseconds;
