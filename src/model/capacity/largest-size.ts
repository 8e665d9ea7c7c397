import { printEstimate } from '../../units/index.ts';
import { type Design, type DesignContext, oncePerDesign } from '../designs/design.ts';
import { findKeyPlace } from '../designs/key-place.ts';
import type { Worksheet } from '../evaluation/worksheet.ts';
import type { QuantityPath } from '../inputs/index.ts';
import { GiB, isDatabaseServer, type Service, usableFraction } from '../inputs/prices.ts';
import type { Profile } from '../inputs/profile.ts';
import { growsByItself, storeOf } from '../stores/index.ts';
import { countShards } from '../tables/load-settings.ts';
import { findTargetUtilization, findUtilization, prepareLoad, sizeLoadAtLimit } from './load.ts';
import { findLargestMachine, largestVolume, statesDatabase, toMachine } from './machines.ts';
import { findBottleneck, listUsage } from './usage.ts';

/**
 * What one shard of the dedup store needs, compared with the largest size that can be bought. `Service` in this file is
 * a cloud service, such as Amazon RDS.
 */
export interface SizeLimit {
  /** The need divided by the limit. Above 1, the shard does not fit. */
  readonly ratio: number;
  /** Words the need and the limit as part of a sentence. */
  readonly describe: () => string;
}

/** Three quarters of cache.r7g.16xlarge, as ElastiCache reserves the rest. */
export const largestCache = 0.75 * 419 * GiB;

/** The storage that a service must allocate for one shard. */
export function findAllocatedBytes(service: Service, read: Worksheet['read']): number {
  const own =
    service.billing === 'instance' ? read('provision.diskBytes') : read('provision.dataBytes') / read('load.shards');
  return own + (isDatabaseServer(service) ? read('cost.existing.storage') || 0 : 0);
}

const limitBytes = (needed: number, limit: number, medium: string, holder: string): SizeLimit => ({
  ratio: needed / limit,
  describe: () => `${printEstimate(needed, 'B')} of ${medium}, and ${holder} holds ${printEstimate(limit, 'B')}`,
});

/**
 * Compares the load with the instance that handles it best. The search starts at the largest instance and stops at the
 * first that fits, so it usually takes one step.
 */
function limitInstance(context: DesignContext, design: Design, service: Service): SizeLimit | undefined {
  const { profile } = context;
  const [loadOn, target] = [prepareLoad(context, design), findTargetUtilization(profile)];
  let best: SizeLimit | undefined;
  for (const instance of service.instances.toReversed()) {
    const machine = toMachine(service, instance);
    const ratio = findUtilization(machine, sizeLoadAtLimit(context, design)) / target;
    if (best !== undefined && ratio >= best.ratio) continue;
    const load = loadOn(machine);
    const describe = (): string => {
      const rates = listUsage(profile, load).filter(({ resource }) => resource.name !== 'disk');
      return `${findBottleneck(rates)?.resource.describe(load)}. No size of ${service.id} leaves enough headroom`;
    };
    const limit = { ratio: Math.max(ratio, findUtilization(machine, load) / target), describe };
    if (best === undefined || limit.ratio < best.ratio) best = limit;
    if (best.ratio <= 1) break;
  }
  return best;
}

/** The limit of one node, unless the profile states its own. A load model checks the disk of its store itself. */
function limitNode(context: DesignContext, design: Design): SizeLimit | undefined {
  const { profile, value } = context;
  const [{ medium, load }, { read }] = [storeOf(profile), sizeLoadAtLimit(context, design)];
  if (medium === 'memory' && !profile.inputs.has('inbox.memory'))
    return limitBytes(read('provision.memoryBytes'), largestCache, 'RAM', 'the largest node');
  if (medium !== 'disk' || load !== undefined || growsByItself(profile) || profile.inputs.has('inbox.freeDisk'))
    return undefined;
  const isState = findKeyPlace(profile, design) === 'state-store';
  const bytes = isState
    ? ((value('narrowCheck.peakBytes') ?? 0) * read('provision.rehashFactor')) / countShards(profile)
    : read('provision.diskBytes');
  return limitBytes(bytes, largestVolume, 'disk', 'the largest volume');
}

function listLimits(context: DesignContext, design: Design): readonly (SizeLimit | undefined)[] {
  const { profile } = context;
  const service = profile.pricing?.service;
  const { read } = sizeLoadAtLimit(context, design);
  const memory = read('provision.memoryBytes');
  const isInMemory = storeOf(profile).medium === 'memory';
  // A state store is on the job's own nodes, and not in the service that is priced.
  const isBilled = findKeyPlace(profile, design) !== 'state-store';
  if (service === undefined || !isBilled) return [limitNode(context, design)];
  if (statesDatabase(profile)) return [];
  const holder = `the largest size of ${service.id}`;
  const largest = Math.max(...service.instances.map((instance) => instance.memory)) * usableFraction(service);
  // A stated `inbox.memory` may be the total of a cache cluster, so the limit is then that of the largest cluster.
  const shards =
    service.billing === 'cache-nodes' && profile.inputs.has('inbox.memory') ? (service.rules.maxShards ?? 1) : 1;
  return [
    limitBytes(findAllocatedBytes(service, read), (service.rules.maximumGiB ?? Infinity) * GiB, 'storage', holder),
    isDatabaseServer(service) ? limitInstance(context, design, service) : undefined,
    isInMemory && largest > 0 ? limitBytes(memory, shards * largest, 'RAM', holder) : undefined,
  ];
}

/**
 * The tightest limit of the cloud service that the profile names, or else of the largest node. Undefined if no
 * limit is known.
 */
export const findSizeLimit = oncePerDesign(
  (context, design): SizeLimit | undefined =>
    listLimits(context, design)
      .filter((limit) => limit !== undefined)
      .filter(({ ratio }) => ratio >= 0)
      .toSorted((one, other) => other.ratio - one.ratio)[0],
);

/** The most that one node can have of an input in bytes. */
export function findLargestAmount(profile: Profile, input: QuantityPath): number {
  if (input !== 'inbox.memory') return input === 'inbox.freeDisk' ? largestVolume : Infinity;
  return storeOf(profile).medium === 'memory' ? largestCache : findLargestMachine(profile).cache;
}
