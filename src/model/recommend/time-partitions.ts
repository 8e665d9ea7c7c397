// Decides whether time partitions replace the best design without them, and whether they should be hourly.
import { SECONDS } from '../../units/index.ts';
import { listFailedChecks } from '../capacity/checks.ts';
import { sizeLoad } from '../capacity/load.ts';
import { replaysWithoutEnd } from '../delivery/oldest-messages.ts';
import { hasStableEventTime } from '../delivery/resends.ts';
import { type Design, type DesignContext, hasPartitionedInbox, hasTable } from '../designs/design.ts';
import { exceededSmallLimit } from '../designs/thresholds.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import { findOwningLibrary, isFromPreset, isOpen, type Profile, quantity } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import { partitionLength } from '../tables/inbox.ts';
import { countShards } from '../tables/load-settings.ts';
import { countTimePartitions, intervalInput } from '../tables/time-partitions.ts';
import { clearlyBelow } from './clear-saving.ts';
import { estimateBill } from './price.ts';
import { hourlySaving } from './thresholds.ts';

/** A design with the batch size, shards and partition interval that it gets. */
export interface Deployed {
  readonly context: DesignContext;
  readonly design: Design;
}

export const allowsPartitions = (profile: Profile): boolean =>
  hasStableEventTime(profile) && storeOf(profile).timePartitions && findOwningLibrary(profile) === undefined;

/** Partitions compete with a plain inbox and with stored offsets, but not with a design that has no table of its own. */
export const competesWithPartitions = (design: Design): boolean =>
  hasTable(design, 'keys') || hasTable(design, 'offsets');

const fits = ({ context, design }: Deployed): boolean => listFailedChecks(context, design).length === 0;

export const coversDelays = ({ context, design }: Deployed): boolean =>
  !design.conditions(context).some(({ step, holds }) => step === 'sizing' && holds === false);

/** Whether a partitioned inbox replaces `best`, the best design without partitions, if it is as safe. */
export function partitionsBeat(partitioned: Deployed, best: Deployed): boolean {
  // An inbox is also cheap if its window is too short for the replays that stored offsets catch.
  if (!coversDelays(partitioned) && coversDelays(best)) return false;
  if (replaysWithoutEnd(best.context.profile) && hasTable(best.design, 'offsets')) return false;
  if (fits(partitioned) !== fits(best)) return fits(partitioned);
  const [own, other] = [partitioned, best].map(({ context, design }) => estimateBill(context, design));
  if (own !== undefined && other !== undefined && own < Infinity) return own <= clearlyBelow(other, 'bill');
  return hasTable(best.design, 'keys') && exceededSmallLimit(best.context) !== undefined;
}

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
