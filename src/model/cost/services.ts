import type { Pricing, Service } from '../inputs/prices.ts';
import { findEngine, findStore } from '../stores/index.ts';

export function runsStore({ stores }: Service, store: string): boolean {
  const capabilities = findEngine(store);
  return stores.some((id) => id === store || (capabilities !== undefined && findStore(id) === capabilities));
}

/** The first service that runs a store. An exact name wins, because Valkey and Redis differ only in price. */
export const findServiceFor = (services: readonly Service[], store: string): Service | undefined =>
  services.find(({ stores }) => stores.includes('valkey') && /valkey/i.test(store)) ??
  services.find((service) => runsStore(service, store));

/** The service that prices the keys once they move to this store, among those that the profile names. */
export const findPricedService = (
  { service, ofDatabase, family = [], compared }: Pricing,
  store: string,
): Service | undefined =>
  [ofDatabase ?? service, service].find((each) => runsStore(each, store)) ??
  findServiceFor([...family, ...compared], store);

/** Whether the profile names a service or provider that would be rejected once the keys move to this store. */
export const excludesStore = (pricing: Pricing | undefined, store: string): boolean =>
  pricing !== undefined && findPricedService(pricing, store) === undefined;
