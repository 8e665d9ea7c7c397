import type { TableRole } from '../../../../src/model/stores/store.ts';
import type { StoreDerivation } from '../../tables/derivation.ts';
import { dynamodb } from './dynamodb.ts';
import { mongodb } from './mongodb.ts';
import { mysql } from './mysql.ts';
import { postgres } from './postgres.ts';
import { redis, redisOffsets } from './redis.ts';
import { rocksdb } from './rocksdb.ts';
import { sqlite } from './sqlite.ts';
import { sqlserver } from './sqlserver.ts';

/** They import no constant of the model, so a changed constant fails a test too. */
const derivations: Readonly<Record<string, StoreDerivation>> = {
  postgres,
  mysql,
  sqlite,
  rocksdb,
  dynamodb,
  redis,
  mongodb,
  sqlserver,
};

/** Redis cannot commit an event together with a business change. */
export function findDerivation(store: string, role: TableRole): StoreDerivation | undefined {
  if (store === 'redis' && role === 'offsets') return redisOffsets;
  return store === 'redis' && role.endsWith('outbox') ? undefined : derivations[store];
}
