import type { Declarations } from '../formula/figure.ts';
import type { DerivedInput, Profile, TableSection } from '../inputs/profile.ts';
import type { Layout } from '../schema/layout.ts';
import type { LoadModel } from './load.ts';

export type TableRole = 'keys' | 'dedup-table' | 'offsets' | 'call-results' | 'claims' | 'outbox' | 'consumer-outbox';

/** Whether a table holds the events of a producer, or the calls and output of a consumer, until they are sent. */
export const isOutbox = (role: TableRole): boolean => role === 'outbox' || role === 'consumer-outbox';

/** A number that the formulas of a store read from the layout of a table. */
export interface LayoutInput extends Omit<DerivedInput, 'from' | 'value'> {
  readonly value: (layout: Layout, profile: Profile, section: TableSection) => number;
}

/**
 * The formulas for the size of a table in one engine. They use names such as `table.rows`, where `table` is replaced
 * for each table of a design.
 */
export interface SizeModel {
  readonly figures: Declarations;
  readonly derived: Readonly<Record<string, LayoutInput>>;
  /** Settings of the server, which are the same for all its tables. */
  readonly settings?: Readonly<Record<string, DerivedInput>>;
  /** Further formulas for tables that are not written like a table of keys. */
  readonly roles?: Readonly<Partial<Record<TableRole, Declarations>>>;
  /** The space needed during a rehash or compaction, relative to the data. */
  readonly spaceFactor?: number;
  /** The formulas follow the store's manual, and were not compared with a server. */
  readonly isCalculated?: true;
}

/** One engine at its default settings. Designs are matched against these capabilities, never against a name. */
export interface Store {
  /** Its value of `inbox.store`; empty for a store that is not listed. */
  readonly id: string;
  readonly name: string;
  readonly aliases: readonly string[];
  /** What is provisioned: a disk, memory for all keys, or write units for items. */
  readonly medium: (typeof media)[number];
  /** A dedup key can commit atomically with an effect in the same store. */
  readonly transactions: boolean;
  /** Without transactions, a script can still write a key atomically with an effect that is known to be in this store. */
  readonly scripts?: true;
  /** The most items that one transaction may write. */
  readonly transactionItems?: number;
  /** A table can be partitioned by time, and a whole partition dropped. */
  readonly timePartitions: boolean;
  /** The most partitions that the engine allows in one table. */
  readonly partitionLimit?: number;
  /**
   * The most hourly partitions with which the generated inbox passed its tests on this engine, including a backup. If
   * absent, hourly partitions are never recommended.
   */
  readonly provenPartitions?: number;
  /** Present if the store expires keys itself. `lag` is how long an expired key typically still takes space, in seconds. */
  readonly ttl?: { readonly lag: number };
  /** Rows are stored in the primary key, and there are no partial indexes. */
  readonly isClustered?: true;
  /**
   * Present if applications choose the id of a row, as in DynamoDB, so that a dedup key needs no index of its own. The
   * value is a sentence that tells the user how to use the dedup key as that id.
   */
  readonly rowId?: string;
  /** Each consumer has its own instance, so no table takes the writes of all. */
  readonly isPerConsumer?: true;
  /** The largest row or item, and the longest key, in bytes. */
  readonly itemSizeLimit?: number;
  readonly longestKey?: number;
  readonly model?: SizeModel;
  /** Present for a database whose CPU and I/O were measured. */
  readonly load?: LoadModel;
}

export const media = ['disk', 'memory', 'items'] as const;

export const relational = { medium: 'disk', transactions: true, timePartitions: true } as const;
