import { choice, flag, type Profile, text } from '../inputs/profile.ts';

/** What a dedup store can do. Designs are matched against this, never against the name of a store. */
export interface Capabilities {
  readonly name: string;
  /** The values of `inbox.store` and `effect.system` that mean this store. */
  readonly ids: readonly string[];
  /** A dedup key can commit atomically with an effect in the same store. */
  readonly transactions: boolean;
  /** The most items that one transaction may write. */
  readonly transactionItems?: number;
  /** A table can be partitioned by time, and a whole partition dropped. */
  readonly timePartitions: boolean;
  /** Present if the store expires keys itself. `lag` is how long an expired key typically still takes space, in seconds. */
  readonly ttl?: { readonly lag: number };
  /** The largest row or item, in bytes. */
  readonly itemSizeLimit?: number;
  /** Client writes per key with the store's usual cleanup: an insert, plus a delete where there is no TTL. */
  readonly writesPerMessage: number;
  /** All keys must fit in memory. */
  readonly inMemory?: true;
}

const KiB = 1024;
const MiB = 1024 * KiB;
const day = 86_400;

const relational = { transactions: true, timePartitions: true, writesPerMessage: 2 } as const;
const expiring = (lag: number) => ({ timePartitions: false, ttl: { lag }, writesPerMessage: 1 });

/** Every store with known capabilities, at its default settings. */
export const storeCapabilities: readonly Capabilities[] = [
  { ...relational, name: 'PostgreSQL', ids: ['postgres', 'postgresql', 'pglite'] },
  { ...relational, name: 'MySQL', ids: ['mysql', 'mariadb', 'innodb'] },
  { ...relational, name: 'SQL Server', ids: ['sqlserver', 'sql-server', 'mssql'] },
  { ...relational, name: 'SQLite', ids: ['sqlite'], timePartitions: false, itemSizeLimit: 1e9 },
  { name: 'RocksDB', ids: ['rocksdb'], transactions: true, timePartitions: false, writesPerMessage: 2 },
  { ...expiring(60), name: 'MongoDB', ids: ['mongodb', 'mongo'], transactions: true, itemSizeLimit: 16 * MiB },
  {
    ...expiring(2 * day),
    name: 'DynamoDB',
    ids: ['dynamodb'],
    transactions: true,
    transactionItems: 100,
    itemSizeLimit: 400 * KiB,
  },
  // A conditional batch cannot span partitions, and expired cells remain as tombstones for gc_grace_seconds.
  { ...expiring(10 * day), name: 'Cassandra', ids: ['cassandra'], transactions: false, itemSizeLimit: 16 * MiB },
  {
    ...expiring(0),
    name: 'Redis',
    ids: ['redis', 'valkey', 'redis-set-nx', 'redis-set'],
    transactions: false,
    itemSizeLimit: 512 * MiB,
    inMemory: true,
  },
];

const byId: ReadonlyMap<string, Capabilities> = new Map(
  storeCapabilities.flatMap((store) => store.ids.map((id) => [id, store] as const)),
);

/** The capabilities of a store by one of its ids; undefined for a store that is not listed. */
export const findCapabilities = (id: string | undefined): Capabilities | undefined =>
  id === undefined ? undefined : byId.get(id.toLowerCase());

/**
 * The capabilities of the dedup store, which defaults to the effect's store. An unnamed store is assumed to be a
 * relational database. An unlisted one has only the cleanup method that the profile states.
 */
export function capabilitiesOf(profile: Profile): Capabilities {
  const id = text(profile, 'inbox.store');
  const known = findCapabilities(id);
  if (known !== undefined) return known;
  const cleanup = choice(profile, 'inbox.retention.kind');
  if (cleanup === 'ttl') return unlistedWithTtl;
  return id === undefined || cleanup === 'drop-partitions' ? unnamed : unlisted;
}

const unnamed: Capabilities = { ...relational, name: 'the dedup store', ids: [] };
const unlisted: Capabilities = { ...unnamed, timePartitions: false };
const unlistedWithTtl: Capabilities = { ...unnamed, ...expiring(0) };

/** Whether the profile names a dedup store whose writes cannot commit together with the effect. */
export function keysAreSeparate(profile: Profile): boolean {
  const id = text(profile, 'inbox.store');
  if (id === undefined) return false;
  const keys = findCapabilities(id);
  if (keys?.transactions === false || flag(profile, 'effect.transactional') === false) return true;
  const effect = findCapabilities(text(profile, 'effect.system'));
  return effect !== undefined && effect !== keys;
}
