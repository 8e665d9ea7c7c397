import { findTargetUtilization } from '../capacity/load.ts';
import { type Machine, toMachine } from '../capacity/machines.ts';
import type { Worksheet } from '../evaluation/worksheet.ts';
import { oncePer } from '../formula/once-per.ts';
import { GiB, type Instance, isDatabaseServer, type Service, usableFraction } from '../inputs/prices.ts';
import { type Profile, quantity } from '../inputs/profile.ts';

/** The machines that hold a given amount of memory. */
export interface Placement {
  readonly instance: Instance;
  readonly shards: number;
  /** Usable bytes across all shards. */
  readonly capacity: number;
}

export const placeOn = (service: Service, instance: Instance, shards = 1): Placement => ({
  instance,
  shards,
  capacity: shards * instance.memory * usableFraction(service),
});

/** An unknown price sorts last. */
const sortablePrice = ({ hourly }: Instance): number =>
  Number.isNaN(hourly.amount) ? Number.MAX_VALUE : hourly.amount;

const sortByPrice = oncePer(({ instances }: Service) =>
  instances.toSorted((one, other) => sortablePrice(one) - sortablePrice(other)),
);

/**
 * The database instances with at least the cache and vCPUs of `least` and of the server that the profile states.
 * `least` comes first if it qualifies, and the others follow in order of price.
 */
export function* listUpgrades(profile: Profile, service: Service, least: Instance | undefined): Iterable<Instance> {
  const floor = least && toMachine(service, least);
  const stated = Math.min(
    quantity(profile, 'inbox.memory') ?? 0,
    (service.instances.at(-1)?.memory ?? 0) * usableFraction(service),
  );
  const cache = Math.max(floor?.cache ?? 0, stated);
  const vcpus = Math.max(floor?.vcpus ?? 0, quantity(profile, 'provision.existing.vcpus') ?? 0);
  const qualifies = (instance: Instance): boolean => {
    const machine = toMachine(service, instance);
    return machine.cache >= cache && machine.vcpus >= vcpus;
  };
  if (least !== undefined && qualifies(least)) yield least;
  for (const instance of sortByPrice(service)) if (instance !== least && qualifies(instance)) yield instance;
}

/**
 * The lowest hourly price per unit of a resource, such as a vCPU, among the sizes that a growing load can still move
 * to. The unit price of the chosen size is not used, because it can drop when the load grows, as in a move from a
 * memory-optimized to a general-purpose instance.
 */
function findLowestRate(service: Service, chosen: Instance, units: (machine: Machine) => number): number {
  // A database only moves to more vCPUs. A cache can move to smaller nodes when it gains shards, so all sizes count.
  const least = isDatabaseServer(service) ? toMachine(service, chosen).vcpus : 0;
  let lowest = Infinity;
  for (const instance of service.instances) {
    const machine = toMachine(service, instance);
    const rate = instance.hourly.amount / units(machine);
    if (machine.vcpus >= least && (instance === chosen || !Number.isNaN(rate))) lowest = Math.min(lowest, rate);
  }
  // Rounded, because the `explain` command prints this value verbatim.
  return Number(lowest.toPrecision(6));
}

/** Hourly prices per unit. A GiB is one of usable memory, and a thread runs the commands of a cache. */
export type UnitRates = Readonly<Record<'vcpu' | 'thread' | 'iops' | 'gibibyte', number>>;

const ratesOf = oncePer((service: Service) =>
  oncePer((chosen: Instance): UnitRates => ({
    vcpu: findLowestRate(service, chosen, ({ vcpus }) => vcpus),
    thread: findLowestRate(service, chosen, ({ vcpus }) => Math.min(1, vcpus)),
    iops: findLowestRate(service, chosen, ({ iops }) => iops),
    gibibyte: findLowestRate(service, chosen, ({ cache }) => cache / GiB),
  })),
);

export const findUnitRates = (service: Service, chosen: Instance): UnitRates => ratesOf(service)(chosen);

/** The threads that the commands of a cache need at the target utilization. */
export const findCommandThreads = (profile: Profile, { read }: Worksheet): number =>
  read('provision.commandUtilization') / findTargetUtilization(profile) || 0;

/** A shard runs its commands on one thread, of which a burstable node sustains only a part. */
export const countCommandShards = (service: Service, instance: Instance, threads: number): number =>
  service.billing === 'cache-nodes' ? Math.ceil(threads / Math.min(1, toMachine(service, instance).vcpus)) : 1;

/**
 * The cheapest cache node for one shard of the plan; undefined if nothing is large enough. A shard that outgrows the
 * largest node, as it can in a growth projection, is priced as the fewest nodes that hold it.
 */
export function placeMemory(service: Service, bytes: number, threads: number): Placement | undefined {
  const maxShards = service.billing === 'cache-nodes' ? (service.rules.maxShards ?? 1) : 1;
  const fitting = service.instances
    .map((instance) => {
      const forMemory = Math.ceil(bytes / placeOn(service, instance).capacity);
      return placeOn(service, instance, Math.max(1, forMemory, countCommandShards(service, instance, threads)));
    })
    .filter(({ shards }) => shards <= maxShards);
  return service.billing === 'cache-capacity'
    ? chooseBand(service, bytes, fitting)
    : fitting.toSorted(byShardsAndPrice)[0];
}

/**
 * The fewest GiB that are billed. With `cache-capacity` billing, each instance stands for a band: a range of sizes with
 * one price per GiB. A band starts at the first whole GiB above the previous band.
 */
export function findMinimumGiB({ billing, instances, rules }: Service, band: Instance | undefined): number | undefined {
  const previous = billing === 'cache-capacity' && band ? instances[instances.indexOf(band) - 1] : undefined;
  return previous ? Math.max(Math.floor(previous.memory / GiB) + 1, rules.minimumGiB ?? 0) : rules.minimumGiB;
}

/**
 * Chooses the cheapest band. Larger bands cost less per GiB, so the minimum size of a larger band can be cheaper than
 * the size needed.
 */
function chooseBand(service: Service, bytes: number, fitting: readonly Placement[]): Placement | undefined {
  const needed = Math.max(1, Math.ceil(bytes / usableFraction(service) / GiB));
  const price = ({ instance }: Placement): number =>
    Math.max(needed, findMinimumGiB(service, instance) ?? 0) * instance.hourly.amount;
  return fitting.toSorted((one, other) => price(one) - price(other))[0];
}

const byShardsAndPrice = (one: Placement, other: Placement): number =>
  one.shards - other.shards || sortablePrice(one.instance) - sortablePrice(other.instance);
