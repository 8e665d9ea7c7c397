import { GiB, type Instance, isDatabaseServer, type Service } from '../inputs/prices.ts';
import { type Profile, quantity, text } from '../inputs/profile.ts';

/** The machines that hold a given amount of memory. */
export interface Placement {
  readonly instance: Instance;
  readonly shards: number;
  /** Usable bytes across all shards. */
  readonly capacity: number;
}

export const usableFraction = ({ rules }: Service): number => rules.usableMemory ?? 1;

/** Finds an instance by name; the `db.` prefix is optional. */
export const findInstance = ({ instances }: Service, wanted: string | undefined): Instance | undefined =>
  wanted === undefined ? undefined : instances.find(({ name }) => name === wanted || name === `db.${wanted}`);

/** The instance that the effect needs anyway: as stated, or the service's default, enlarged to hold `inbox.memory`. */
export function findBaseInstance(profile: Profile, service: Service): Instance | undefined {
  if (!isDatabaseServer(service)) return undefined;
  const stated = findInstance(service, text(profile, 'cost.existing.instance'));
  if (stated !== undefined) return stated;
  const usual = findInstance(service, service.baseInstance);
  const memory = quantity(profile, 'inbox.memory') ?? 0;
  return placeMemory(service, memory, usual)?.instance ?? service.instances.at(-1);
}

/** The cheapest machines with this much usable memory; undefined if nothing is large enough. */
export function placeMemory(service: Service, bytes: number, base?: Instance): Placement | undefined {
  const maxShards = service.billing === 'cache-nodes' ? (service.rules.maxShards ?? 1) : 1;
  const fitting = service.instances
    .map((instance): Placement => {
      const usable = instance.memory * usableFraction(service);
      const shards = Math.max(1, Math.ceil(bytes / usable));
      return { instance, shards, capacity: shards * usable };
    })
    .filter(({ shards }) => shards <= maxShards);
  if (service.billing === 'cache-capacity') return chooseBand(service, bytes, fitting);
  // An existing instance that is large enough stays.
  return fitting.find(({ instance }) => instance === base) ?? fitting.toSorted(byPrice)[0];
}

/** The fewest GiB that are billed. A band starts above the end of the previous one. */
export function findMinimumGiB({ billing, instances, rules }: Service, band: Instance | undefined): number | undefined {
  const previous = billing === 'cache-capacity' && band ? instances[instances.indexOf(band) - 1] : undefined;
  return previous ? Math.max(Math.floor(previous.memory / GiB) + 1, rules.minimumGiB ?? 0) : rules.minimumGiB;
}

/** The rate falls from band to band, so the start of a larger band can cost less than the size needed. */
function chooseBand(service: Service, bytes: number, fitting: readonly Placement[]): Placement | undefined {
  const needed = Math.max(1, Math.ceil(bytes / usableFraction(service) / GiB));
  const price = ({ instance }: Placement): number =>
    Math.max(needed, findMinimumGiB(service, instance) ?? 0) * instance.hourly.amount;
  return fitting.toSorted((one, other) => price(one) - price(other))[0];
}

/** Rounded, so that two shards at half the price tie with one. */
const hourlyMicros = ({ instance, shards }: Placement): number => Math.round(shards * instance.hourly.amount * 1e6);

const byPrice = (one: Placement, other: Placement): number =>
  hourlyMicros(one) - hourlyMicros(other) || one.shards - other.shards;
