import { type Profile, text } from '../inputs/profile.ts';
import type { SystemTerms } from '../inputs/system.ts';
import { databaseOf, findStoreName } from './index.ts';

/** The named system or product that holds the dedup keys: the database of the effect, or a separate store. */
export function findKeyHolder(profile: Profile): SystemTerms | undefined {
  const word = text(profile, 'inbox.store');
  if (word === undefined) return undefined;
  if (word === databaseOf(profile)?.id) return profile.systems?.effect;
  const { words, requires, facts = [] } = findStoreName(profile) ?? {};
  return words && requires && { id: words[0], requires, facts };
}

/**
 * Whether the product that holds the keys replaces a requirement of the engine that it is based on. For example,
 * MemoryDB has durable writes, which replace the Redis requirement `append-only-file`.
 */
export const isReplaced = (profile: Profile, id: string): boolean =>
  findKeyHolder(profile)?.requires?.some(({ replaces }) => replaces?.includes(id)) === true;

export const canLoseKeysInFailover = (profile: Profile): boolean => !isReplaced(profile, 'replay-after-failover');

/** Whether the keys are priced on a serverless cache, whose users cannot set the eviction policy. */
export const hasFixedEviction = ({ pricing }: Profile): boolean => pricing?.service.billing === 'cache-serverless';
