// Decides whether the keys fit in a cache that already runs. The bill is for nodes of their own either way, because
// the planner does not know how much room that cache has left.
import { findTargetUtilization } from '../capacity/load.ts';
import { toMachine } from '../capacity/machines.ts';
import { isCall } from '../delivery/effects.ts';
import { findInstance, GiB, type Instance, isDatabaseServer, type Service, usableFraction } from '../inputs/prices.ts';
import { type Profile, text } from '../inputs/profile.ts';
import { findStore, findStoreProduct, keysAreSeparate, storeOf } from '../stores/index.ts';

/** A profile with the metrics of its selected design. */
interface Priced {
  readonly profile: Profile;
  readonly figures: Pick<ReadonlyMap<string, { readonly value: number }>, 'get'>;
}

/** Keys that need at most this fraction of the smallest node are assumed to go into an existing cache. */
const smallPart = 0.5;

/** Whether the keys and their commands fit in a part of one cache node. */
function fitsNode({ profile, figures }: Priced, service: Service, node: Instance, part: number): boolean {
  const read = (id: string, absent: number): number => figures.get(id)?.value ?? absent;
  const threads = read('provision.commandUtilization', 0) / findTargetUtilization(profile);
  return (
    read('load.shards', 1) === 1 &&
    read('provision.memoryBytes', Infinity) <= part * node.memory * usableFraction(service) &&
    threads <= part * Math.min(1, toMachine(service, node).vcpus)
  );
}

/**
 * The value of `cost.existing.instance` if it names a cache node and not the database of the effect. A price file lists
 * only some of a provider's nodes, so only the prefix is compared, such as `cache` in `cache.r6g.xlarge`.
 */
export function findStatedNode(profile: Profile): string | undefined {
  const [service, name] = [profile.pricing?.service, text(profile, 'cost.existing.instance')];
  if (service === undefined || isDatabaseServer(service)) return undefined;
  const [prefix] = name?.split('.') ?? [];
  return service.instances.some((node) => node.name.split('.')[0] === prefix) ? name : undefined;
}

/** Whether the keys go into a cache that already runs: the stated node, or an assumed one if the keys are small. */
function joinsCache(priced: Priced): boolean {
  const service = priced.profile.pricing?.service;
  const [first] = service?.instances ?? [];
  if (service === undefined || first === undefined || isDatabaseServer(service)) return false;
  const name = findStatedNode(priced.profile);
  const stated = findInstance(service, name);
  if (name !== undefined) return stated === undefined || fitsNode(priced, service, stated, 1);
  // A `cache-capacity` service is sold by the GiB and lists price bands as instances, so 1 GiB is its smallest node.
  return fitsNode(priced, service, service.billing === 'cache-capacity' ? { ...first, memory: GiB } : first, smallPart);
}

/**
 * Whether the keys are in another store than the effect. If the effect is an external call, only an in-memory store
 * counts, because a SQL database for the keys is assumed to run already.
 */
function hasSeparateStore(profile: Profile): boolean {
  if (!keysAreSeparate(profile)) return false;
  const [store, effect] = [storeOf(profile), text(profile, 'effect.system')];
  if (findStore(effect) === store && findStoreProduct(profile) === undefined) return false;
  return store.medium === 'memory' || (effect !== undefined && !isCall(profile));
}

/** Whether the keys fit in a cache that the effect does not use, and that is assumed or stated to run already. */
export const sharesCache = (priced: Priced): boolean => hasSeparateStore(priced.profile) && joinsCache(priced);
