import type { SpaceName } from '../connections/scratch-name.ts';
import { joinNames, type MeasuredIndex } from './row-shape.ts';
import type { RowSource } from './row-source.ts';

/** The size of one part of a table: its rows or an index. */
export interface PartSize {
  /**
   * Selects the estimate to compare with. `keys` is Redis keys with their values. `indexes` and `all` are for stores
   * that report only a combined size.
   */
  readonly role: 'heap' | 'unique index' | 'keys' | 'cleanup index' | 'secondary indexes' | 'indexes' | 'all';
  /** The label in the report, such as `heap`, `clustered row` or `index on received_at`. */
  readonly part: string;
  readonly bytes: number;
  /** The fraction of page space that holds rows or index entries, if known. */
  readonly fill?: number;
}

/** The role and label of an index that is stored separately from the rows. */
export function describeIndex({ use, columns }: MeasuredIndex): Pick<PartSize, 'role' | 'part'> {
  if (use === 'key') return { role: 'unique index', part: 'unique index' };
  if (use === 'cleanup') return { role: 'cleanup index', part: 'cleanup index' };
  const names = joinNames(columns);
  return { role: 'secondary indexes', part: `index on ${columns.length > 1 ? `(${names})` : names}` };
}

/** The sizes that a store reports for the test rows. */
export interface Sizes {
  readonly parts: readonly PartSize[];
  /** Whether Redis uses its bundled jemalloc or the system's, which round allocations differently. */
  readonly allocator?: 'bundled' | 'system';
  /** `maxmemory` and its policy, which can change the size of a Redis value. */
  readonly memoryLimit?: { readonly memory: number; readonly eviction: string };
  /** Caveats about the measurement, as sentences for the report. */
  readonly notes: readonly string[];
}

/** The scratch space of one run of `measure`: a table with its indexes, or keys under a prefix. */
export interface Space {
  /** Inserts the generated rows numbered `from` (inclusive) to `to` (exclusive). */
  readonly insert: (from: number, to: number) => Promise<void>;
  /** Deletes the rows in this range, which must be the oldest remaining rows. */
  readonly remove: (from: number, to: number) => Promise<void>;
  /** Reclaims the storage of deleted rows, as PostgreSQL's VACUUM or InnoDB's purge does. */
  readonly vacuum: () => Promise<void>;
  readonly sizes: () => Promise<Sizes>;
}

/** A scratch space that `measure --clean` found. */
export interface Leftover {
  readonly name: SpaceName;
  /** The run that owns the space is still active, so the space must not be removed. */
  readonly inUse: boolean;
}

/** A connection to a store. Its methods throw driver errors as StoreErrors. */
export interface Store {
  /** Product and version, such as `PostgreSQL 15.20`. */
  readonly server: string;
  /**
   * Values for the inputs `inbox.store` and `inbox.storeVersion`, which select the size model for this server. Set only
   * if the URL scheme does not determine the model, as with Redis and Valkey.
   */
  readonly model?: { readonly store: string; readonly storeVersion?: string };
  /** How many rows go into one statement. */
  readonly batchRows: number;
  /**
   * Creates a scratch space, and stores a marker with it that identifies it as test data. `leftovers` reports the space
   * as in use until this connection is closed.
   */
  readonly create: (name: SpaceName, source: RowSource) => Promise<Space>;
  /** Lists the scratch spaces of all runs: the objects that have both a generated name and the matching marker. */
  readonly leftovers: () => Promise<readonly Leftover[]>;
  /** Removes only what `create` made under this name. Does nothing if the space does not exist. */
  readonly drop: (name: SpaceName) => Promise<void>;
  readonly close: () => Promise<void>;
}
