// Judges the overhead of an inbox and of stored offsets by size and writes, which needs no prices.
import { type Check, makesInfeasible } from '../capacity/check.ts';
import { listLoadChecks } from '../capacity/load-checks.ts';
import { statesDatabase } from '../capacity/machines.ts';
import { exceededSmallLimit } from '../designs/crossings.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import type { Profile } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import { clearlyBelow } from './clear-saving.ts';
import { bytesPerWriteUnit } from './thresholds.ts';

/** The simplest inbox for the store: with a TTL if the store expires keys itself, otherwise with a delete job. */
export const findPlainInbox = (profile: Profile): Design =>
  storeOf(profile).ttl === undefined ? designs.keyedInbox : designs.keyedInboxExpiring;

/** The price of writes per second plus storage, in write units. A transactional write of a small item takes two. */
const weighItems = (writes: number, bytes = 0): number => 2 * writes + bytes / bytesPerWriteUnit;

/**
 * Whether a dedup table costs about as much as an inbox, in a store that bills each write, such as DynamoDB. If every
 * message is checked, the dedup table saves only storage, which is seldom much of the bill. Batching does not change
 * that.
 */
export function costsLikeInbox({ profile, value }: DesignContext): boolean {
  if (storeOf(profile).medium !== 'items') return false;
  const dedupTable = weighItems(value('narrowCheck.writesPerSecond') ?? 0, value('narrowCheck.peakBytes'));
  const inbox = weighItems(
    value('expiringTable.writesPerSecond') ?? Infinity,
    value('inbox.coveringBytes') ?? Infinity,
  );
  return value('narrowCheck.share') === 1 && dedupTable >= clearlyBelow(inbox);
}

/**
 * Whether stored offsets with a dedup table lose to an inbox with a TTL, which has one write per message and no cleanup
 * job. They lose if the inbox writes clearly less, or if `costsLikeInbox` holds. In Redis, one script makes all the
 * writes of a message, and memory is what costs.
 */
export function outwritesInbox(context: DesignContext): boolean {
  const { profile, value } = context;
  const { ttl, medium } = storeOf(profile);
  if (ttl === undefined || medium === 'memory') return false;
  const writes = (value('position.updatesPerSecond') ?? 0) + (value('narrowCheck.writesPerSecond') ?? 0);
  return clearlyBelow(writes) >= (value('expiringTable.writesPerSecond') ?? Infinity) || costsLikeInbox(context);
}

/**
 * The first load check that the design fails on the user's own database, if the profile states its vCPUs or IOPS. The
 * limits in `inbox.small.*` assume spare capacity, so even a small inbox can overload that database.
 */
export function findOverload(context: DesignContext, design: Design): Check | undefined {
  const { profile } = context;
  return statesDatabase(profile)
    ? listLoadChecks(profile, design).find((check) => makesInfeasible(context, check))
    : undefined;
}

/** Whether a plain inbox is within the limits of `inbox.small.*`, and does not overload the user's database. */
export const isInboxSmall = (context: DesignContext): boolean =>
  exceededSmallLimit(context) === undefined && findOverload(context, findPlainInbox(context.profile)) === undefined;

/** Whether the dedup table is so much smaller than an inbox that stored offsets are worth their code. */
export const isDedupTableSmall = ({ value }: DesignContext): boolean =>
  (value('narrowCheck.peakBytes') ?? 0) <= (value('narrowCheck.limit') ?? Infinity);
