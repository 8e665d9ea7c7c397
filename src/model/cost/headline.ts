// Chooses which price of a design a report shows first. `cost.monthly` is the change in the bill: the bill with the
// design, less the bill for the effect alone. `cost.usageMonthly` is the share: what the design would cost if any fraction of
// an instance could be bought.
import { findTargetUtilization } from '../capacity/load.ts';
import { toMachine } from '../capacity/machines.ts';
import { isCall } from '../delivery/effects.ts';
import { findInstance, GiB, type Instance, isDatabaseServer, type Service, usableFraction } from '../inputs/prices.ts';
import { type Profile, text } from '../inputs/profile.ts';
import type { PlanSnapshot } from '../results/diff.ts';
import { findStore, findStoreProduct, keysAreSeparate, storeOf } from '../stores/index.ts';

type PriceMetric = 'cost.monthly' | 'cost.usageMonthly';

/** A profile with the metrics of its selected design. */
export interface Priced {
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

/** Whether the store runs only for the dedup keys, so that the design pays for its whole nodes. */
const holdsOnlyKeys = (priced: Priced): boolean => hasSeparateStore(priced.profile) && !joinsCache(priced);

/** Whether the price is a share of a cache that the effect does not use, and that is assumed or stated to run already. */
export const sharesCache = (priced: Priced): boolean => hasSeparateStore(priced.profile) && joinsCache(priced);

/**
 * The price metric for a store that also does other work. The added cost jumps whenever a larger instance is needed, so
 * it is used only if the user states the database instance. Otherwise the share is used.
 */
function chooseSharedMetric(profile: Profile): PriceMetric {
  const service = profile.pricing?.service;
  const isStated = text(profile, 'cost.existing.instance') !== undefined;
  return isStated && (service === undefined || isDatabaseServer(service)) ? 'cost.monthly' : 'cost.usageMonthly';
}

/** The metric that a report leads with, for all the designs that it compares. */
export const headlineMetric = (priced: Priced): PriceMetric =>
  holdsOnlyKeys(priced) ? 'cost.monthly' : chooseSharedMetric(priced.profile);

/**
 * The price metric of `side` in a comparison of two versions of a plan, which are `sides`. A plan saved by an early
 * release lacks `cost.usageMonthly`, so both versions then use `cost.monthly`.
 */
export function chooseComparedMetric(
  side: Priced,
  sides: readonly Pick<PlanSnapshot, 'profile' | 'figures'>[],
): PriceMetric {
  if (holdsOnlyKeys(side)) return 'cost.monthly';
  const priced = sides.filter(({ figures }) => figures.has('cost.monthly'));
  const hasShares = priced.every(({ figures }) => figures.has('cost.usageMonthly'));
  return hasShares && priced.some((each) => headlineMetric(each) === 'cost.usageMonthly')
    ? 'cost.usageMonthly'
    : 'cost.monthly';
}

/** The value of the price that `headlineMetric` selects; null if it is unknown. */
export function chooseHeadline(
  priced: Priced,
  { monthly, usageMonthly }: { readonly monthly?: number | null; readonly usageMonthly?: number | null },
): number | null {
  return (headlineMetric(priced) === 'cost.monthly' ? monthly : usageMonthly) ?? null;
}
