import { retentionInputs, warehouseInputs } from '../delivery/broker-retention.ts';
import { choice, readOptionalChoice, type DerivedInput, isOpen, type Profile, quantity } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import { statedInbox } from './inbox.ts';
import { claimInputs } from './claims.ts';
import { sharedKeyInputs } from './retention-limits.ts';
import { placeTable } from './table.ts';
import { uncleanedPaths } from './uncleaned.ts';

/**
 * The fraction of its capacity that Redis reliably retains under a policy that samples old keys for eviction, such as
 * LRU. 63% to 74% was measured on Redis 7.
 */
const sampledEvictionRetention = 0.6;

/**
 * Classifies the Redis eviction policy by its effect on dedup keys, which are written once and read once, in order of
 * arrival.
 * - `none`: the profile sets no policy.
 * - `refuses`: nothing is evicted, so writes fail when memory is full.
 * - `sampled`: approximately the oldest keys are evicted.
 * - `random`: any key can be evicted. That includes LFU, because all keys are used equally often.
 */
function evictionOf(profile: Profile): 'none' | 'refuses' | 'sampled' | 'random' {
  const policy = readOptionalChoice(profile, 'inbox.eviction');
  if (policy === undefined) return 'none';
  // A volatile policy finds nothing to evict among keys without an expiry.
  const keepsAll =
    policy.startsWith('volatile') &&
    storeOf(profile).medium === 'memory' &&
    placeTable(profile, statedInbox).cleanup !== 'ttl';
  if (policy === 'noeviction' || keepsAll) return 'refuses';
  return /-(?:lru|lrm|ttl)$/.test(policy) ? 'sampled' : 'random';
}

const expiresWholeSet = (profile: Profile): boolean => readOptionalChoice(profile, 'practices.expiry') === 'whole-set';

/** Which keys the store removes when it reaches its count limit. */
const readCountLimitEviction = (profile: Profile): 'oldest' | 'half' | 'all' => choice(profile, 'inbox.forgets');

/** The number of sets of keys that are rotated, each expiring as a whole. NaN if keys are not kept in such sets. */
const countGenerations = (profile: Profile): number =>
  quantity(profile, 'inbox.generations') ?? (expiresWholeSet(profile) ? 1 : Number.NaN);

/**
 * Whether the planner must assume the length of a consumer outage. A TTL keeps running while consumers are down, so the
 * dedup table's window must outlast an outage even if the profile states none.
 */
export const assumesOutage = (profile: Profile): boolean =>
  storeOf(profile).ttl !== undefined && !profile.inputs.has('horizons.outage');

/**
 * The settings that limit key retention, as numbers for formulas. The `memory.*` ids describe any dedup store, and NaN
 * means "does not apply".
 */
const limitInputs = {
  'memory.hasTtl': {
    label: 'keys expire by TTL',
    unit: '1',
    note: '1 if the dedup store has a TTL, which does not wait for consumers. Otherwise absent.',
    from: ['inbox.store', 'inbox.retention.kind'],
    value: (profile) => (storeOf(profile).ttl === undefined ? Number.NaN : 1),
  },
  'memory.assumesOutage': {
    label: 'the outage under a TTL is assumed',
    unit: '1',
    note: '1 if keys expire by TTL and horizons.outage is neither a duration nor none. Otherwise absent.',
    from: ['inbox.store', 'inbox.retention.kind', 'horizons.outage'],
    value: (profile) => (assumesOutage(profile) ? 1 : Number.NaN),
  },
  'memory.generations': {
    label: 'generations',
    unit: '1',
    note: 'inbox.generations, or 1 for a set that expires as a whole.',
    from: ['inbox.generations', 'practices.expiry'],
    value: countGenerations,
  },
  'memory.windowSaid': {
    label: 'the window is set',
    unit: '1',
    note: '1 if inbox.window is set, otherwise absent.',
    from: ['inbox.window'],
    value: (profile) => (isOpen(profile, 'inbox.window') ? Number.NaN : 1),
  },
  'memory.expiresKeys': {
    label: 'keys expire individually',
    unit: '1',
    note: '1 if keys expire by age. Absent for rotated sets, and for sets cleared by count without a stated window.',
    from: ['inbox.generations', 'practices.expiry', 'inbox.forgets', 'inbox.window'],
    value: (profile) =>
      Number.isNaN(countGenerations(profile)) &&
      (readCountLimitEviction(profile) === 'oldest' || !isOpen(profile, 'inbox.window'))
        ? 1
        : Number.NaN,
  },
  'memory.keptByClear': {
    label: 'fraction of keys kept after a clear',
    unit: 'share',
    note: '50% or 0%, according to inbox.forgets. Absent if each new key replaces the oldest one.',
    from: ['inbox.forgets'],
    value: (profile) => ({ oldest: Number.NaN, half: 0.5, all: 0 })[readCountLimitEviction(profile)],
  },
  'memory.leastKept': {
    label: 'fraction of capacity safe from eviction',
    unit: 'share',
    note: '60% for policies that sample old keys (63% to 74% measured on Redis 7), and 0% for random and LFU policies. Absent without eviction.',
    from: ['inbox.eviction', 'inbox.store', 'inbox.retention.kind', ...uncleanedPaths],
    value: (profile) =>
      ({ none: Number.NaN, refuses: Number.NaN, sampled: sampledEvictionRetention, random: 0 })[evictionOf(profile)],
  },
  'memory.refuses': {
    label: 'writes fail at the memory limit',
    unit: '1',
    note: '1 with noeviction, or with a volatile policy and keys without a TTL. Otherwise absent.',
    from: ['inbox.eviction', 'inbox.store', 'inbox.retention.kind', ...uncleanedPaths],
    value: (profile) => (evictionOf(profile) === 'refuses' ? 1 : Number.NaN),
  },
} as const satisfies Record<string, DerivedInput>;

export const retentionLimitInputs = {
  ...limitInputs,
  ...warehouseInputs,
  ...retentionInputs,
  ...claimInputs,
  ...sharedKeyInputs,
} as const satisfies Record<string, DerivedInput>;

/** If the store evicts keys under memory pressure, a clause that completes "the window is long enough only if". */
export const evictionProviso = (profile: Profile): string | undefined =>
  (readOptionalChoice(profile, 'inbox.eviction') ?? 'noeviction') === 'noeviction'
    ? undefined
    : 'nothing else fills the server';
