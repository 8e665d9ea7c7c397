import { isCall, writesAfterCall } from '../delivery/effects.ts';
import { memoize, memoizeBy } from '../inputs/memoize.ts';
import { choice, flag, type Profile, type TableSection, text } from '../inputs/profile.ts';
import { listMeanings } from '../inputs/names.ts';
import { hasTrait, type SystemName } from '../inputs/system.ts';
import { dynamodb } from './dynamodb.ts';
import { mongodb } from './mongodb.ts';
import { mysql } from './mysql.ts';
import { postgres } from './postgres.ts';
import { redis } from './redis.ts';
import { rocksdb } from './rocksdb.ts';
import { sqlite } from './sqlite.ts';
import { sqlserver } from './sqlserver.ts';
import { relational, type Store } from './store.ts';

/** Every known engine. One without a size model needs only its capabilities. */
export const stores: readonly Store[] = [
  postgres,
  mysql,
  redis,
  sqlite,
  rocksdb,
  dynamodb,
  sqlserver,
  mongodb,
  // A conditional batch cannot span partitions, and expired cells remain as tombstones for gc_grace_seconds.
  {
    id: 'cassandra',
    name: 'Cassandra',
    aliases: [],
    medium: 'disk',
    transactions: false,
    timePartitions: false,
    ttl: { lag: 10 * 86_400 },
    itemSizeLimit: 16 * 2 ** 20,
  },
];

export const modelledStores: readonly Store[] = stores.filter(({ model }) => model !== undefined);

export const storeNames = ({ id, aliases }: Store): readonly string[] => [id, ...aliases];

const byName = new Map(stores.flatMap((store) => storeNames(store).map((name) => [name, store] as const)));

/** Finds a store by its id or an alias, in any letter case. */
export const findStore = (name: unknown): Store | undefined =>
  typeof name === 'string' ? (byName.get(name) ?? byName.get(name.toLowerCase())) : undefined;

/** Like `findStore`, but also resolves a product to its engine, such as ElastiCache to Redis. */
export const findEngine = (name: unknown): Store | undefined =>
  findStore(name) ?? (typeof name === 'string' ? findStore(findProduct(name)?.system) : undefined);

const findProduct = (name: string): SystemName | undefined =>
  findStore(name) ? undefined : listMeanings(name).find(({ system }) => findStore(system) !== undefined);

/**
 * The product that `inbox.store` names, such as ElastiCache, if it runs an engine in `stores`. Undefined if
 * `effect.system` names the same product, because loading the profile then replaces the name with a store id.
 */
export const findStoreProduct = (profile: Profile): SystemName | undefined => {
  const name = text(profile, 'inbox.store');
  return name === undefined ? undefined : findProduct(name);
};

export const unnamedStore: Store = { ...relational, id: '', name: 'the dedup store', aliases: [] };
const unlisted: Store = { ...unnamedStore, timePartitions: false };
const unlistedWithTtl: Store = { ...unlisted, ttl: { lag: 0 } };

/** An unnamed store is assumed to be relational. An unlisted one has only the cleanup method that the profile states. */
export const storeOf = (profile: Profile, section: TableSection = 'inbox'): Store => findStoreOf(profile, section);

const findStoreOf = memoizeBy((profile, section: TableSection): Store => {
  const name = text(profile, section === 'inbox' ? 'inbox.store' : 'outbox.store');
  const known = findEngine(name);
  if (known !== undefined) return known;
  const cleanup = choice(profile, section === 'inbox' ? 'inbox.retention.kind' : 'outbox.retention.kind');
  const expires =
    section === 'inbox' && hasTrait(profile, 'effect', 'expires-rows') && name === profile.systems?.effect?.id;
  if (cleanup === 'ttl' || expires) return unlistedWithTtl;
  return name === undefined || cleanup === 'drop-partitions' ? unnamedStore : unlisted;
});

/** The database of the effect under the user's name for it, if it can also hold dedup keys. */
export function databaseOf(profile: Profile): Store | undefined {
  const [input, system] = [profile.inputs.get('effect.system'), profile.systems?.effect];
  const known = findStore(input?.value);
  if (known !== undefined) return system && input?.alias !== undefined ? { ...known, name: system.name } : known;
  return system && hasTrait(profile, 'effect', 'holds-keys')
    ? { ...unlisted, id: system.id, name: system.name }
    : undefined;
}

/** Whether the storage of the dedup store grows automatically, so that there is no disk to provision. */
export const growsByItself = (profile: Profile): boolean =>
  findStoreProduct(profile)?.traits?.includes('elastic-storage') ??
  (hasTrait(profile, 'effect', 'elastic-storage') && text(profile, 'inbox.store') === databaseOf(profile)?.id);

/** Looks up the value of `inbox.store` in the list of product names and alternative spellings (systems/names.yaml). */
export const findStoreName = (profile: Profile): SystemName | undefined =>
  listMeanings(text(profile, 'inbox.store')).find(({ question }) => question?.role !== 'source');

/** The name of the dedup store for a message template. For an unknown store, it is the placeholder `{inbox.store}`. */
export function storeName(profile: Profile): string {
  const [{ id, name }, database, word] = [storeOf(profile), databaseOf(profile), text(profile, 'inbox.store')];
  if (word === undefined) return name;
  return word === database?.id ? database.name : (findStoreName(profile)?.name ?? (id === '' ? '{inbox.store}' : name));
}

/** Whether the writes of the dedup store cannot commit together with the effect. */
export const keysAreSeparate = memoize((profile): boolean => {
  if (isCall(profile)) return true;
  if (choice(profile, 'effect.kind') === 'none') return false;
  const { library } = profile;
  if (library?.defaults.design === 'claim') return true;
  if (library !== undefined && choice(profile, 'effect.kind') === 'broker-write') return library.hasOutbox !== true;
  return isOtherStore(profile);
});

/** Whether the database of the handler's write has transactions. */
export const hasTransactions = (profile: Profile): boolean =>
  flag(profile, 'effect.transactional') === true && databaseOf(profile)?.transactions !== false;

/** Whether the handler's writes are a script, which runs alone like a transaction, but does not roll back. */
export const writesByScript = (profile: Profile): boolean => databaseOf(profile)?.scripts === true;

/** Whether a write after the call can commit together with the call's result or the completion of its claim. */
export const writeJoinsCompletion = (profile: Profile): boolean =>
  writesAfterCall(profile) && hasTransactions(profile) && storeOf(profile).transactions && !isOtherStore(profile);

/** Whether the dedup store shares no transaction with the handler's database. */
function isOtherStore(profile: Profile): boolean {
  const name = text(profile, 'inbox.store');
  if (name === undefined) return false;
  if (flag(profile, 'effect.transactional') === false) return true;
  const [keys, effect] = [findEngine(name), databaseOf(profile)?.id];
  // Another product is another server, even with the same engine.
  if (effect !== undefined && findProduct(name) !== undefined) return true;
  if (keys?.transactions === false) return keys.scripts !== true || effect !== keys.id;
  return effect !== undefined && effect !== (keys?.id ?? name);
}
