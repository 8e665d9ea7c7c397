import { SECONDS } from '../../units/index.ts';
import { sizeLoad } from '../capacity/load.ts';
import type { Design } from '../designs/design.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { findOwningLibrary, isOpen, type Profile, quantity, withValues } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import { partitionedTable, partitionLength } from '../tables/inbox.ts';
import { countShards } from '../tables/load-settings.ts';
import { countTimePartitions, intervalInput } from '../tables/time-partitions.ts';
import { configureFor } from './configuration.ts';

/** Hourly partitions are 24 times as many as daily ones, so they must save both this fraction and this many IOPS. */
const leastSaving = { fraction: 1 / 3, iops: 1000 };

/**
 * The interval, in seconds, that a time-partitioned inbox should have instead of its default. With hourly partitions,
 * the index that takes the inserts is a 24th of the size, so far fewer of its pages are read and written.
 * Undefined if the interval is stated, or if the default is good enough.
 * @param planned the profile of a plan, which has its window
 */
export function chooseInterval(planned: Profile, design: Design): number | undefined {
  const partitions = countTimePartitions(quantity(planned, 'inbox.window') ?? Infinity, SECONDS.hour);
  const isCandidate =
    design.tables.includes(partitionedTable) &&
    isOpen(planned, intervalInput) &&
    findOwningLibrary(planned) === undefined &&
    partitionLength(planned) === SECONDS.day &&
    partitions <= (storeOf(planned).provenPartitions ?? 0);
  if (!isCandidate) return undefined;
  // Prices are left out: a price list brings its own machine sizes, which must not change the layout of the tables.
  const { pricing: _pricing, ...unpriced } = planned;
  const { context } = configureFor(unpriced, design);
  const [daily = 0, hourly = 0] = [
    context,
    contextOf(withValues(context.profile, { [intervalInput]: SECONDS.hour })),
  ].map((each) => countShards(each.profile) * sizeLoad(each, design).read('provision.iops'));
  return daily - hourly >= Math.max(leastSaving.iops, leastSaving.fraction * daily) ? SECONDS.hour : undefined;
}
