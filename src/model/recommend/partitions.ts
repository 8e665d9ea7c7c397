import { runCheck } from '../capacity/check.ts';
import { listChecks } from '../capacity/checks.ts';
import { findTargetUtilization } from '../capacity/load.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { applies, isOpen, type Profile, quantity, withValues } from '../inputs/profile.ts';

export const partitionInput = 'source.partitions';

/**
 * The partitions to assume if the profile states none: enough for the load at the target utilization, because a
 * problem that comes from a default is not the user's.
 * @param context with one partition
 */
export function countPartitions(context: DesignContext, design: Design): number {
  const { profile } = context;
  if (!isOpen(profile, partitionInput) || !applies(profile, partitionInput)) return 1;
  const ratios = listChecks(profile, design)
    .filter(({ raisedBy, rule }) => raisedBy.includes(partitionInput) && rule !== 'store.near-capacity')
    .flatMap((check) => runCheck(context, check) ?? [])
    .map(({ needed, available, exceeded }) => (exceeded ? needed / available : 0));
  return Math.max(
    1,
    ...ratios.filter(Number.isFinite).map((ratio) => Math.ceil(ratio / findTargetUtilization(profile))),
  );
}

export const assumesPartitions = (profile: Profile): boolean =>
  isOpen(profile, partitionInput) && (quantity(profile, partitionInput) ?? 1) > 1;

/** Like `countPartitions`, for a profile in which several may already be assumed. */
export const recountPartitions = (profile: Profile, design: Design): number =>
  assumesPartitions(profile)
    ? countPartitions(contextOf(withValues(profile, { [partitionInput]: 1 }, 'default')), design)
    : 1;
