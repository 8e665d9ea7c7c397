import { countCommits, provenCommits } from '../capacity/load-checks.ts';
import { prepareLoad, sizeLoadAtLimit } from '../capacity/load.ts';
import { type Machine, statesDatabase } from '../capacity/machines.ts';
import { findBottleneck, listUsage, type Usage } from '../capacity/usage.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { contextOf, type Evaluation } from '../evaluation/evaluation.ts';
import { boundariesOf, domainOf } from '../evaluation/intervals.ts';
import { inputs } from '../inputs/index.ts';
import type { SpareCapacity, Utilization } from '../results/cost.ts';
import type { ComparedMachine } from '../results/resources.ts';

export const describeMachine = ({ name, vcpus, cache, iops }: Machine): ComparedMachine => ({
  name,
  vcpus,
  cacheBytes: cache,
  ...(iops !== Infinity && { iops }),
});

/** How much of a machine a design uses. */
export function compareOn(machine: Machine, context: DesignContext, design: Design): Utilization {
  const usage = listUsage(context.profile, prepareLoad(context, design)(machine));
  const bottleneck = findBottleneck(usage)?.resource.name;
  return {
    ...(usage.length > 0 && {
      utilization: Object.fromEntries(usage.map(({ resource, utilization }) => [resource.name, utilization])),
    }),
    ...(bottleneck !== undefined && { bottleneck }),
  };
}

/** The headroom of the user's database, and the highest throughput that it carries. */
export function findSpareCapacity(
  context: DesignContext,
  { vary }: Evaluation,
  design: Design,
): SpareCapacity | undefined {
  const { profile } = context;
  if (!statesDatabase(profile)) return undefined;
  const findTightest = (at: DesignContext): Usage | undefined =>
    findBottleneck(listUsage(profile, sizeLoadAtLimit(at, design)));
  const today = findTightest(context);
  if (today === undefined) return undefined;
  const evaluate = vary(['workload.throughput']);
  const fits = (throughput: number): boolean =>
    (findTightest(contextOf(profile, evaluate(throughput)))?.pressure ?? 0) <= 1;
  const [limit] = boundariesOf(fits, domainOf(inputs['workload.throughput']), 1);
  const maxThroughput = limit?.holds ?? 0;
  const isUpperBound = countCommits(contextOf(profile, evaluate(maxThroughput)), design) > provenCommits;
  return {
    resource: today.resource.name,
    fraction: 1 - today.utilization,
    maxThroughput,
    ...(isUpperBound && { isUpperBound }),
  };
}
