import { capabilitiesOf } from './capabilities.ts';
import { choice, type DerivedInput, type Profile, precedenceOf } from '../inputs/profile.ts';
import { dynamodb } from './dynamodb.ts';
import { orderInputs } from './key-order.ts';
import { mysql } from './mysql.ts';
import type { StoreModel } from './store-model.ts';
import { derivedOfOutbox } from './outbox.ts';
import { postgres } from './postgres.ts';
import { redis } from './redis.ts';
import { rocksdb } from './rocksdb.ts';
import { sqlite } from './sqlite.ts';

/** Every engine with a model. A new one is a file beside this and a line here. */
export const stores = {
  postgres,
  mysql,
  redis,
  sqlite,
  rocksdb,
  dynamodb,
} as const satisfies Record<string, StoreModel>;

const models: readonly StoreModel[] = Object.values(stores);

/** The words of `inbox.store` for a store, its own first. */
export const storeNames = ({ id, aliases }: StoreModel): readonly string[] => [id, ...aliases];

/** The model of the engine that a word of `inbox.store` means; undefined when it names none, or one without a model. */
export const storeNamed = (word: unknown): StoreModel | undefined =>
  models.find((model) => storeNames(model).some((name) => name === word));

/** The model of the engine that a profile names for a table. */
export const storeOf = (profile: Profile, table: 'inbox' | 'outbox' = 'inbox'): StoreModel | undefined =>
  storeNamed(profile.inputs.get(`${table}.store`)?.value);

/** How old rows are removed: as stated if the store can do that, otherwise by TTL where there is one, or by deletes. */
export function rowsLeaveBy(profile: Profile): 'delete' | 'drop-partitions' | 'ttl' {
  const { timePartitions, ttl } = capabilitiesOf(profile);
  const kind = choice(profile, 'inbox.retention.kind');
  if (kind === 'drop-partitions' && timePartitions) return kind;
  const asksForDeletes = kind === 'delete' && precedenceOf(profile, 'inbox.retention.kind') > 0;
  return ttl === undefined || asksForDeletes ? 'delete' : 'ttl';
}

const order = orderInputs(rowsLeaveBy);

/** The numbers that the formulas of the stores read and no profile key holds as such. */
export const storeInputs: Readonly<Record<string, DerivedInput>> = {
  ...order,
  ...derivedOfOutbox(order),
  ...Object.fromEntries(models.flatMap(({ derived }) => Object.entries(derived))),
  ...Object.fromEntries(models.flatMap(({ id, derived }) => Object.entries(derivedOfOutbox(derived, id)))),
};
