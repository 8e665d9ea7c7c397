// A preset assumes counts, such as source partitions and cleanup workers, that suit its own throughput. This module
// raises them if a higher throughput would fail a capacity check. In an input's `growth`, `least` is the preset's
// count, and `factor` is that count divided by the preset's throughput.
import { isExceeded } from '../capacity/check.ts';
import { listChecks, listStoreChecks } from '../capacity/checks.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import type { QuantityPath } from '../inputs/index.ts';
import { type Profile, quantity, type ResolvedInput, withCapacity } from '../inputs/profile.ts';

/**
 * The inputs that may be raised, in the order in which they are tried. Inputs in one group are raised together. Longer
 * cleanup runs come before more cleanup workers, as in the job that `ddl` prints.
 */
export const growingCounts: readonly (readonly QuantityPath[])[] = [
  ['source.partitions'],
  ['inbox.retention.batchesPerRun', 'inbox.retention.timeBudget'],
  ['inbox.retention.workers'],
];

/** Sets each of `paths` to `factor` times the preset's count. Inputs without `growth` are left unchanged. */
function multiply(profile: Profile, paths: readonly QuantityPath[], factor: number): Profile {
  const changed = paths.flatMap((path): readonly ResolvedInput[] => {
    const input = profile.inputs.get(path);
    const value = (input?.growth?.least ?? Number.NaN) * factor;
    return input?.growth === undefined || input.value === value ? [] : [withCapacity(input, value)];
  });
  if (changed.length === 0) return profile;
  return { ...profile, inputs: new Map([...profile.inputs, ...changed.map((input) => [input.path, input] as const)]) };
}

/** The profile with the preset's own counts. */
export const resetCounts = (profile: Profile): Profile => multiply(profile, growingCounts.flat(), 1);

/** The throughput as a multiple of the preset's own; 0 if the preset has none of these counts. */
function findRatio(profile: Profile, paths: readonly QuantityPath[]): number {
  const growth = paths.map((path) => profile.inputs.get(path)?.growth).find((each) => each !== undefined);
  const ratio = growth && (growth.factor * (quantity(profile, 'workload.throughput') ?? 0)) / growth.least;
  return Number((ratio ?? 0).toPrecision(12));
}

/**
 * Counts the failed capacity checks. Those of a plain inbox are always included, because a cleanup job that the profile
 * describes is checked whichever design is selected.
 */
function countExceeded(context: DesignContext, design: Design): number {
  const checks = [...listChecks(context.profile, design), ...listStoreChecks(context.profile, designs.keyedInbox)];
  return checks.filter((check) => isExceeded(context, check)).length;
}

function growGroup(context: DesignContext, design: Design, paths: readonly QuantityPath[]): DesignContext {
  const ratio = findRatio(context.profile, paths);
  const exceeded = ratio > 1 ? countExceeded(context, design) : 0;
  if (exceeded === 0) return context;
  const grow = (doublings: number): DesignContext => contextOf(multiply(context.profile, paths, 2 ** doublings));
  const maxDoublings = Math.ceil(Math.log2(ratio));
  const fewestExceeded = countExceeded(grow(maxDoublings), design);
  if (fewestExceeded >= exceeded) return context;
  for (let doublings = 1; ; doublings++) {
    const grown = grow(doublings);
    if (countExceeded(grown, design) <= fewestExceeded) return grown;
  }
}

/**
 * Returns the profile with the preset's counts doubled as often as needed to fail the fewest capacity checks. Doubling
 * stops once a count has grown as much as the throughput. Undefined if no count has to grow.
 */
export function growCounts(context: DesignContext, design: Design): Profile | undefined {
  const grown = growingCounts.reduce((sofar, paths) => growGroup(sofar, design, paths), context);
  return grown === context ? undefined : grown.profile;
}
