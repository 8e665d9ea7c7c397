import type { Pricing, Service } from '../inputs/prices.ts';
import { findEngine, findStore } from '../stores/index.ts';

export function runsStore({ stores }: Service, store: string): boolean {
  const capabilities = findEngine(store);
  return stores.some((id) => id === store || (capabilities !== undefined && findStore(id) === capabilities));
}

/**
 * The first service that runs a store. For Valkey, a service that lists Valkey is preferred to one for Redis: the two
 * are modeled as one engine, but their prices differ.
 */
export const findServiceFor = (services: readonly Service[], store: string): Service | undefined =>
  services.find(({ stores }) => stores.includes('valkey') && /valkey/i.test(store)) ??
  services.find((service) => runsStore(service, store));

/** Among the cloud services that the profile selects, finds the one that would price the dedup keys in `store`. */
export const findPricedService = (
  { service, ofDatabase, family = [], compared }: Pricing,
  store: string,
): Service | undefined =>
  [ofDatabase ?? service, service].find((each) => runsStore(each, store)) ??
  findServiceFor([...family, ...compared], store);

/**
 * Whether the profile selects cloud services for pricing, but none of them runs `store`. Moving the dedup keys to that
 * store would then make the profile invalid.
 */
export const excludesStore = (pricing: Pricing | undefined, store: string): boolean =>
  pricing !== undefined && findPricedService(pricing, store) === undefined;
