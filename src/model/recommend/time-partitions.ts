// Says where time partitions are a candidate, and whether they should be hourly.
import { SECONDS } from '../../units/index.ts';
import { sizeLoad } from '../capacity/load.ts';
import { hasStableEventTime } from '../delivery/resends.ts';
import { type Design, hasPartitionedInbox, hasTable } from '../designs/design.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import { findOwningLibrary, isFromPreset, isOpen, type Profile, quantity } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import { partitionLength } from '../tables/inbox.ts';
import { countShards } from '../tables/load-settings.ts';
import { countTimePartitions, intervalInput } from '../tables/time-partitions.ts';
import type { Deployed } from './contest.ts';
import { hourlySaving } from './thresholds.ts';

export const allowsPartitions = (profile: Profile): boolean =>
  hasStableEventTime(profile) && storeOf(profile).timePartitions && findOwningLibrary(profile) === undefined;

/** Partitions compete with a plain inbox and with stored offsets, but not with a design that has no table of its own. */
export const competesWithPartitions = (design: Design): boolean =>
  hasTable(design, 'keys') || hasTable(design, 'offsets');

/**
 * The interval, in seconds, that a time-partitioned inbox should have instead of a day. With hourly partitions, the
 * index that takes the inserts is a 24th of the size, so far fewer of its pages are read and written.
 * Undefined if the user has set the interval, or if a day is good enough.
 */
export function chooseInterval({ context: { profile }, design }: Deployed): number | undefined {
  const partitions = countTimePartitions(quantity(profile, 'inbox.window') ?? Infinity, SECONDS.hour);
  const isCandidate =
    hasPartitionedInbox(design) &&
    (isOpen(profile, intervalInput) || isFromPreset(profile, intervalInput)) &&
    findOwningLibrary(profile) === undefined &&
    partitionLength(profile) === SECONDS.day &&
    partitions <= (storeOf(profile).provenPartitions ?? 0);
  if (!isCandidate) return undefined;
  // Prices are left out: a price list brings its own machine sizes, which must not change the layout of the tables.
  const { pricing: _pricing, ...unpriced } = profile;
  const [daily = 0, hourly = 0] = [SECONDS.day, SECONDS.hour].map(
    (seconds) =>
      countShards(profile) *
      sizeLoad(evaluateWith(unpriced, { [intervalInput]: seconds }), design).read('provision.iops'),
  );
  return daily - hourly >= Math.max(hourlySaving.iops, hourlySaving.fraction * daily) ? SECONDS.hour : undefined;
}
