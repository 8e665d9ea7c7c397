import { isExceeded } from '../capacity/check.ts';
import { listChecks, listStoreChecks } from '../capacity/checks.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import type { QuantityPath } from '../inputs/index.ts';
import { type Profile, quantity, type ResolvedInput, withCapacity } from '../inputs/profile.ts';

/**
 * The counts that a preset assumes, in groups that grow together. Longer runs of the cleanup job come before more
 * workers, as in the job that `ddl` prints.
 */
export const growingCounts: readonly (readonly QuantityPath[])[] = [
  ['source.partitions'],
  ['inbox.retention.batchesPerRun', 'inbox.retention.timeBudget'],
  ['inbox.retention.workers'],
];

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

/** A delete job that the profile describes is checked whichever design is selected. */
function countExceeded(context: DesignContext, design: Design): number {
  const checks = [...listChecks(context.profile, design), ...listStoreChecks(context.profile, designs.keyedInbox)];
  return checks.filter((check) => isExceeded(context, check)).length;
}

function growGroup(context: DesignContext, design: Design, paths: readonly QuantityPath[]): DesignContext {
  const ratio = findRatio(context.profile, paths);
  const exceeded = ratio > 1 ? countExceeded(context, design) : 0;
  if (exceeded === 0) return context;
  const grow = (doublings: number): DesignContext => contextOf(multiply(context.profile, paths, 2 ** doublings));
  const most = Math.ceil(Math.log2(ratio));
  const least = countExceeded(grow(most), design);
  if (least >= exceeded) return context;
  for (let doublings = 1; ; doublings++) {
    const grown = grow(doublings);
    if (countExceeded(grown, design) <= least) return grown;
  }
}

/**
 * Doubles the counts of a preset while that removes a problem, at most until they have grown like the throughput.
 * Undefined if none has to grow.
 */
export function growCounts(context: DesignContext, design: Design): Profile | undefined {
  const grown = growingCounts.reduce((sofar, paths) => growGroup(sofar, design, paths), context);
  return grown === context ? undefined : grown.profile;
}
