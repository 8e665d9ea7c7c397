import { findTargetUtilization } from '../capacity/load.ts';
import { toMachine } from '../capacity/machines.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { headlineFigures } from '../evaluation/causes.ts';
import { findInstance, GiB, type Instance, isDatabaseServer, type Service, usableFraction } from '../inputs/prices.ts';
import { choice, type Profile, text } from '../inputs/profile.ts';
import type { PlanSnapshot } from '../results/diff.ts';
import { findStore, findStoreProduct, keysAreSeparate, storeOf } from '../stores/index.ts';
import { billing } from './billing-figures.ts';

type PriceMetric = 'cost.monthly' | 'cost.usageMonthly';

/** A profile with the metrics of its selected design. */
export interface Priced {
  readonly profile: Profile;
  readonly figures: Pick<ReadonlyMap<string, { readonly value: number }>, 'get'>;
}

/** Nobody starts a cluster for keys that need less than this part of its smallest node. */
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
 * The cache node that the user runs, if `cost.existing.instance` names one. It can also name the database of the
 * effect. A price file lists few of a provider's nodes, so the prefix of their names decides.
 */
export function findStatedNode(profile: Profile): string | undefined {
  const [service, name] = [profile.pricing?.service, text(profile, 'cost.existing.instance')];
  if (service === undefined || isDatabaseServer(service)) return undefined;
  const [prefix] = name?.split('.') ?? [];
  return service.instances.some((node) => node.name.split('.')[0] === prefix) ? name : undefined;
}

/** Whether the keys go into a cache that already runs: the stated one, or any if they are few. */
function joinsCache(priced: Priced): boolean {
  const service = priced.profile.pricing?.service;
  const [first] = service?.instances ?? [];
  if (service === undefined || first === undefined || isDatabaseServer(service)) return false;
  const name = findStatedNode(priced.profile);
  const stated = findInstance(service, name);
  if (name !== undefined) return stated === undefined || fitsNode(priced, service, stated, 1);
  // Capacity is sold by the GiB, and its instances are price bands.
  return fitsNode(priced, service, service.billing === 'cache-capacity' ? { ...first, memory: GiB } : first, smallPart);
}

/** The keys of a call go into a SQL database that already runs. */
function hasSeparateStore(profile: Profile): boolean {
  if (!keysAreSeparate(profile)) return false;
  const [store, effect] = [storeOf(profile), text(profile, 'effect.system')];
  if (findStore(effect) === store && findStoreProduct(profile) === undefined) return false;
  return store.medium === 'memory' || (effect !== undefined && choice(profile, 'effect.kind') !== 'external-call');
}

/** Nothing else uses the rest of such a store's nodes. */
const holdsOnlyKeys = (priced: Priced): boolean => hasSeparateStore(priced.profile) && !joinsCache(priced);

/** Whether the price is a share of a cache that the effect does not use, and that is assumed or stated to run already. */
export const sharesCache = (priced: Priced): boolean => hasSeparateStore(priced.profile) && joinsCache(priced);

/**
 * The price of a design in a store that also has other work. The change in the bill depends on where the effect leaves off between two
 * instance sizes, so it means something only for an instance that the user has.
 */
function chooseSharedMetric(profile: Profile): PriceMetric {
  const service = profile.pricing?.service;
  const isStated = text(profile, 'cost.existing.instance') !== undefined;
  return isStated && (service === undefined || isDatabaseServer(service)) ? 'cost.monthly' : 'cost.usageMonthly';
}

/** The metric that a report leads with, for all the designs that it compares. */
export const headlineMetric = (priced: Priced): PriceMetric =>
  holdsOnlyKeys(priced) ? 'cost.monthly' : chooseSharedMetric(priced.profile);

const producerFigures = ['cost.monthly', 'duplicates.total', 'outbox.bytes', 'outbox.walPerSecond'];

/** The default metrics of JSON and CSV, led by the share where it can differ from `cost.monthly` and no instance is stated. */
export function listUsualMetrics(profile: Profile): readonly string[] {
  const hasShare = profile.pricing !== undefined && billing[profile.pricing.service.billing].usage !== undefined;
  const figures = publishesOnly(profile) ? producerFigures : headlineFigures;
  return hasShare ? [...new Set([chooseSharedMetric(profile), ...figures])] : figures;
}

/** The price on which one version is compared with the other. A plan of an early release has no share. */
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

/** Which of the two prices of a design leads; null if it is unknown. */
export function chooseHeadline(
  priced: Priced,
  { monthly, usageMonthly }: { readonly monthly?: number | null; readonly usageMonthly?: number | null },
): number | null {
  return (headlineMetric(priced) === 'cost.monthly' ? monthly : usageMonthly) ?? null;
}
