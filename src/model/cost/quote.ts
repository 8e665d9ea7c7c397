import { listStoredTables, sizeDemand } from '../capacity/demand.ts';
import { findAllocatedBytes } from '../capacity/largest-size.ts';
import { findTargetUtilization, findUtilization, type Load, prepareLoad, sizeLoad } from '../capacity/load.ts';
import { findLargestMachine, toMachine } from '../capacity/machines.ts';
import { isCall } from '../delivery/effects.ts';
import { type Design, type DesignContext, oncePerDesign } from '../designs/design.ts';
import { findKeyPlace, type KeyPlace } from '../designs/key-place.ts';
import { atLeastOnce } from '../designs/stateless.ts';
import { findInstance, GiB, type Instance, isDatabaseServer, type Service } from '../inputs/prices.ts';
import { text } from '../inputs/profile.ts';
import type { ServiceCost } from '../results/bill.ts';
import { knownOrNull } from '../results/cost.ts';
import { keysAreSeparate, storeOf } from '../stores/index.ts';
import { evaluateBill, type Purchase } from './bill.ts';
import { findCommandThreads, listUpgrades, placeMemory, placeOn } from './instances.ts';

/** The bill of one design on one cloud service, such as RDS. */
export interface Quote extends Load, Purchase {
  /** USD per month; NaN if unknown. */
  readonly monthly: number;
  /** The storage needed, if it exceeds the limit of the service. */
  readonly excessiveBytes: number | undefined;
}

export const listAmounts = ({ read }: Quote): Pick<ServiceCost, 'monthly' | 'usageMonthly' | 'totalMonthly'> => ({
  monthly: knownOrNull(read('cost.monthly')),
  usageMonthly: knownOrNull(read('cost.usageMonthly')),
  totalMonthly: knownOrNull(read('cost.total')),
});

function findExcessiveSize(service: Service, read: Load['read']): number | undefined {
  const bytes = findAllocatedBytes(service, read);
  return bytes > (service.rules.maximumGiB ?? Infinity) * GiB ? bytes : undefined;
}

function completeQuote({ profile }: DesignContext, design: Design, load: Load, wanted: Purchase): Quote {
  const { service, base } = wanted;
  const excessiveBytes = findExcessiveSize(service, load.read);
  const isAvailable = excessiveBytes === undefined;
  // What cannot be bought has no price.
  const placement = isAvailable ? wanted.placement : undefined;
  const { read, listFigures } = evaluateBill({ service, placement, base, profile, design, load, isAvailable });
  return {
    service,
    placement,
    base,
    machine: load.machine,
    monthly: read('cost.monthly'),
    excessiveBytes,
    read,
    listFigures: () => [...load.listFigures(), ...listFigures()],
  };
}

/**
 * Where a design without tables keeps keys that count toward the bill. Only a unique index is in the priced database.
 * Keys in a warehouse or in a stream processor's state store are in another system.
 */
const findBilledKeys = ({ hasUniqueRow }: Design): KeyPlace | undefined => hasUniqueRow && 'unique-index';

/**
 * Quotes the instance and volume with the lowest total bill among those that can carry the load. That need not be the
 * cheapest instance, because more RAM can save IOPS.
 * @param least the smallest instance to consider
 * @param base the quote for the same database without dedup, if the design shares it with the effect
 */
function buyServer(context: DesignContext, design: Design, service: Service, least?: Instance, base?: Quote): Quote {
  const { profile } = context;
  const [loadOn, target] = [prepareLoad(context, design, findBilledKeys(design)), findTargetUtilization(profile)];
  const atLimit = loadOn(findLargestMachine(profile));
  // Without a CPU and I/O model of the store, the cost of cache misses is unknown, so require the full cache size.
  const cache = storeOf(profile).load === undefined ? atLimit.read('provision.memoryBytes') : 0;
  let best: Quote | undefined;
  let hasRejected = false;
  for (const instance of listUpgrades(profile, service, least)) {
    const instances = instance.hourly.amount * service.hoursPerMonth * (best?.read('cost.servers') ?? 0);
    if (best !== undefined && !(instances < best.read('cost.total'))) break;
    const machine = toMachine(service, instance);
    // The load on the largest machine is the least, so it rules out most small sizes without being computed again.
    if (!(machine.cache >= cache) || (hasRejected && findUtilization(machine, atLimit) > target)) continue;
    const load = loadOn(machine);
    if (findUtilization(machine, load) > target) {
      hasRejected = true;
      continue;
    }
    const quote = completeQuote(context, design, load, { service, placement: placeOn(service, instance), base });
    if (best === undefined || quote.read('cost.total') < best.read('cost.total')) best = quote;
  }
  return best ?? completeQuote(context, design, atLimit, { service, placement: undefined, base });
}

/**
 * The design for which the database without dedup is quoted. It is a copy so that it has its own cache entry: its quote
 * is for the whole database, whereas that of `atLeastOnce` is for what the design adds.
 */
const withoutDedup: Design = { ...atLeastOnce };

const quotesOf = oncePerDesign(() => new Map<Service, Quote>());

/** Caches quotes, because a plan needs the same one to rank a design, to explain the ranking and to report the cost. */
function cacheQuote(context: DesignContext, design: Design, service: Service, compute: () => Quote): Quote {
  const quotes = quotesOf(context, design);
  const quote = quotes.get(service) ?? compute();
  quotes.set(service, quote);
  return quote;
}

function computeQuote(context: DesignContext, design: Design, service: Service): Quote {
  const { profile } = context;
  if (!isDatabaseServer(service)) {
    const load = sizeLoad(context, design, findBilledKeys(design));
    const placement = placeMemory(service, load.read('provision.memoryBytes'), findCommandThreads(profile, load));
    return completeQuote(context, design, load, { service, placement, base: undefined });
  }
  // The keys of external calls are assumed to go into a SQL database that the consumer already has.
  const sharesDatabase = isCall(profile);
  if (keysAreSeparate(profile) && listStoredTables(profile, design).length > 0 && !sharesDatabase) {
    return buyServer(context, design, service);
  }
  // The database without dedup: the stated or usual instance, or a larger one if the effect alone needs it.
  const usual = findInstance(service, text(profile, 'cost.existing.instance') ?? service.baseInstance);
  const base = cacheQuote(context, withoutDedup, service, () => buyServer(context, withoutDedup, service, usual));
  return buyServer(context, design, service, base.placement?.instance ?? service.instances.at(-1), base);
}

export const quoteDesign = (context: DesignContext, design: Design, service: Service): Quote =>
  cacheQuote(context, design, service, () => computeQuote(context, design, service));

/** The `provision.*` metrics of a design and, if a service is named, its `cost.*` metrics. */
export function evaluateDesign(context: DesignContext, design: Design): Load {
  const service = context.profile.pricing?.service;
  const place = findKeyPlace(context.profile, design);
  if (service === undefined) return sizeLoad(context, design, place);
  const quote = quoteDesign(context, design, service);
  if (place === findBilledKeys(design)) return quote;
  // Keys that are not on this bill still have a size.
  const sizes = new Map(
    sizeDemand(context, design, place)
      .listFigures()
      .map((figure) => [figure.id, figure]),
  );
  return {
    machine: quote.machine,
    read: (id) => sizes.get(id)?.value ?? quote.read(id),
    listFigures: () => quote.listFigures().map((figure) => sizes.get(figure.id) ?? figure),
  };
}
