import { createHash, randomBytes } from 'node:crypto';
import { joinNames, type MeasuredIndex } from './row-shape.ts';
import type { RowSource } from './row-source.ts';

/**
 * The name of what one run creates: `dedup_planner_<second>_<random>_<check>`, in lower case because some servers fold
 * names. The check is computed from the rest, so that an object that merely looks similar is never taken for ours, and
 * a name is a marker already in the moment in which a server has created the object and nothing else yet.
 */
export type SpaceName = string & { readonly [brand]: true };

declare const brand: unique symbol;

const pattern = /^dedup_planner_([0-9a-z]{7})_([0-9a-f]{10})_([0-9a-f]{8})$/;

/** What every name begins with, for a server's own search. */
export const spacePrefix = 'dedup_planner_';

/** A new name, with the present second in it. */
export function newSpaceName(now: Date = new Date()): SpaceName {
  const second = Math.floor(now.getTime() / 1000)
    .toString(36)
    .padStart(7, '0');
  const random = randomBytes(5).toString('hex');
  const name = `dedup_planner_${second}_${random}_${checkOf(second, random)}`;
  if (!isSpaceName(name)) throw new Error(`${name} is not a name of its own kind`);
  return name;
}

/** Whether a name was made by `newSpaceName`. */
export function isSpaceName(name: string): name is SpaceName {
  const [, second = '', random = '', check] = pattern.exec(name) ?? [];
  return check !== undefined && check === checkOf(second, random);
}

/** When a name was made. */
export function createdAt(name: SpaceName): Date {
  return new Date(Number.parseInt(pattern.exec(name)?.[1] ?? '0', 36) * 1000);
}

/** The random part alone, for a key prefix that must be short. */
export function randomPart(name: SpaceName): string {
  return pattern.exec(name)?.[2] ?? '';
}

/** What a store keeps beside the name: the comment or marker that a clean-up asks for as well. */
export function markerText(name: SpaceName): string {
  return JSON.stringify({ tool: 'dedup-planner', space: name, created: createdAt(name).toISOString() });
}

function checkOf(second: string, random: string): string {
  return createHash('sha256').update(`dedup-planner space ${second} ${random}`).digest('hex').slice(0, 8);
}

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
