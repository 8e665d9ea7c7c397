import { oncePer } from '../formula/once-per.ts';
import { GiB, type Instance, isDatabaseServer, MiB, type Service, usableFraction } from '../inputs/prices.ts';
import { type Profile, quantity } from '../inputs/profile.ts';
import { cachePerVcpu, findStatedCache } from '../tables/load-settings.ts';

/** What one database server sustains. Sizes are in bytes, and Infinity means that there is no limit. */
export interface Machine {
  readonly name: string;
  readonly vcpus: number;
  readonly cache: number;
  readonly iops: number;
  readonly bandwidth: number;
  readonly disk: number;
}

export const largestVolume = 65_536 * GiB;

const defineNode = (vcpus: number, iops: number, megabytes: number): Machine => ({
  name: 'a typical node',
  vcpus,
  cache: vcpus * cachePerVcpu,
  iops,
  bandwidth: megabytes * 1e6,
  disk: largestVolume,
});

/** The most vCPUs on RDS, with the limits of its fastest volume. */
const largestNode: Machine = { ...defineNode(192, 256_000, 4194), name: 'the largest single node' };

/** The largest node size for which a write benchmark was found. */
export const provenNode = defineNode(96, 120_000, 3750);

/**
 * The nodes of a plan without prices, the smallest first. Their I/O limits are the baseline (sustained) limits of
 * memory-optimized RDS instances.
 */
export const typicalNodes: readonly Machine[] = [
  defineNode(2, 3600, 78.8),
  defineNode(4, 6000, 148.5),
  defineNode(8, 12_000, 297),
  defineNode(16, 20_000, 594),
  defineNode(32, 40_000, 1188),
  defineNode(64, 80_000, 2375),
  provenNode,
  largestNode,
];

/** Whether the price file omits a limit of this instance, so that a typical one is assumed. */
export const hasAssumedLimits = ({ billing }: Service, { vcpus, iops }: Instance): boolean =>
  Number.isNaN(vcpus) || (billing === 'instance' && Number.isNaN(iops));

function describeInstance(service: Service, instance: Instance): Machine {
  const { rules } = service;
  const vcpus = instance.vcpus || instance.memory / (8 * GiB);
  const typical = typicalNodes.find((node) => node.vcpus >= vcpus) ?? largestNode;
  const hasVolume = service.billing === 'instance';
  const volumeIops = rules.fastMaximumIops ?? rules.maximumIops ?? Infinity;
  const volumeBandwidth = (rules.maximumMiBps ?? Infinity) * MiB;
  return {
    name: instance.name,
    vcpus,
    cache: instance.memory * usableFraction(service),
    iops: hasVolume ? Math.min(instance.iops || typical.iops, volumeIops) : Infinity,
    bandwidth: hasVolume ? Math.min(instance.bandwidth || typical.bandwidth, volumeBandwidth) : Infinity,
    disk: (rules.maximumGiB ?? Infinity) * GiB,
  };
}

const machinesOf = oncePer((service: Service) => oncePer((instance: Instance) => describeInstance(service, instance)));

/** An instance with the fastest volume of its service. Shared storage has no I/O limit of its own. */
export const toMachine = (service: Service, instance: Instance): Machine => machinesOf(service)(instance);

const findLargestOf = oncePer((service: Service): Machine => {
  const all = [largestNode, ...service.instances.map((instance) => toMachine(service, instance))];
  const most = (limit: Exclude<keyof Machine, 'name'>): number => Math.max(...all.map((machine) => machine[limit]));
  return {
    name: largestNode.name,
    vcpus: most('vcpus'),
    cache: most('cache'),
    iops: most('iops'),
    bandwidth: most('bandwidth'),
    disk: most('disk'),
  };
});

/**
 * The upper limits of a single node: for each resource, the maximum over `largestNode` and the instances of the priced
 * cloud service. A price file that lists only small instances therefore does not lower the limits.
 */
export function findLargestMachine({ pricing }: Profile): Machine {
  const service = pricing?.service;
  return service !== undefined && isDatabaseServer(service) ? findLargestOf(service) : largestNode;
}

/**
 * The machine on which a fix for an overload, such as batching or sharding, must bring the load down to the target
 * utilization: the largest instance of the priced cloud service, or else `provenNode`.
 */
export function findPlannedMachine({ pricing }: Profile): Machine {
  const service = pricing?.service;
  const largest = service && isDatabaseServer(service) ? service.instances.at(-1) : undefined;
  return service && largest ? toMachine(service, largest) : provenNode;
}

export const statesDatabase = ({ inputs }: Profile): boolean =>
  inputs.has('provision.existing.vcpus') || inputs.has('provision.existing.iops');

/** A machine with the limits that the profile states in place of its own. */
export function applyStatedLimits(profile: Profile, machine: Machine): Machine {
  return {
    name: statesDatabase(profile) ? 'your database' : machine.name,
    vcpus: quantity(profile, 'provision.existing.vcpus') ?? machine.vcpus,
    cache: findStatedCache(profile) ?? machine.cache,
    iops: quantity(profile, 'provision.existing.iops') ?? machine.iops,
    bandwidth: machine.bandwidth,
    disk: machine.disk,
  };
}
