import type { SpaceName } from '../connections/scratch-name.ts';
import { joinNames, type MeasuredIndex } from './row-shape.ts';
import type { RowSource } from './row-source.ts';

/** One part of what the rows take: the table itself, or an index. */
export interface PartSize {
  /** What the part is to a plan: `indexes` or `all` where a store cannot tell its parts apart. */
  readonly role: 'heap' | 'unique index' | 'keys' | 'cleanup index' | 'secondary indexes' | 'indexes' | 'all';
  /** `heap` or `clustered row`, `unique index`, `index on received_at`, `keys`. */
  readonly part: string;
  readonly bytes: number;
  /** Share of the pages that holds rows or entries, where it can be told. */
  readonly fill?: number;
}

/** Names an index that is stored apart from the rows. */
export function describeIndex({ use, columns }: MeasuredIndex): Pick<PartSize, 'role' | 'part'> {
  if (use === 'key') return { role: 'unique index', part: 'unique index' };
  if (use === 'cleanup') return { role: 'cleanup index', part: 'cleanup index' };
  const names = joinNames(columns);
  return { role: 'secondary indexes', part: `index on ${columns.length > 1 ? `(${names})` : names}` };
}

/** What a store says its rows take. */
export interface Sizes {
  readonly parts: readonly PartSize[];
  /** The memory allocator, where it decides sizes. */
  readonly allocator?: 'bundled' | 'system';
  /** `maxmemory` and its policy, which can change the size of a Redis value. */
  readonly memoryLimit?: { readonly memory: number; readonly eviction: string };
  /** Anything that makes the numbers less certain, in sentences. */
  readonly notes: readonly string[];
}

/** What one run has created in a store: a table with its indexes, or keys under a prefix. */
export interface Space {
  /** Rows `from` (inclusive) to `to` (exclusive) of the source. */
  readonly insert: (from: number, to: number) => Promise<void>;
  /** Removes rows of the source that were inserted before; they are the oldest ones. */
  readonly remove: (from: number, to: number) => Promise<void>;
  /** Gives the space of removed rows back to the store, as its vacuum or purge does. */
  readonly vacuum: () => Promise<void>;
  readonly sizes: () => Promise<Sizes>;
}

/** What a clean-up found. */
export interface Leftover {
  readonly name: SpaceName;
  /** A run that is still going owns it: it stays. */
  readonly inUse: boolean;
}

/** A connection to a store. Its own errors are StoreErrors. */
export interface Store {
  /** Product and version, such as `PostgreSQL 15.20`. */
  readonly server: string;
  /** The `inbox` inputs that select this server's size model, where the URL scheme is not enough. */
  readonly model?: { readonly store: string; readonly storeVersion?: string };
  /** How many rows go into one statement. */
  readonly batchRows: number;
  /** Creates and marks the objects of a run. `leftovers` reports them as in use until the store is closed. */
  readonly create: (name: SpaceName, source: RowSource) => Promise<Space>;
  /** What runs left behind: objects whose name and marker are both ours. */
  readonly leftovers: () => Promise<readonly Leftover[]>;
  /** Removes exactly what `create` made under this name; nothing, when there is nothing. */
  readonly drop: (name: SpaceName) => Promise<void>;
  readonly close: () => Promise<void>;
}
