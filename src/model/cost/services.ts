import { once } from '../evaluation/once.ts';
import { listMeanings } from '../inputs/names.ts';
import type { Pricing, Service } from '../inputs/prices.ts';
import type { Profile, ResolvedInput } from '../inputs/profile.ts';
import { findEngine, findStore } from '../stores/index.ts';
import { buildCatalog } from './catalog.ts';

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

/** The service that a product name stands for, if that product has a price list of its own, as Aurora does. */
export const findProductService = (services: readonly Service[], name: string | undefined): Service | undefined =>
  services.find(({ id }) => listMeanings(name).some(({ service }) => service === id));

/** The service that prices `store`, as it was written. A store in the effect's database is priced as that product. */
export const selectService = (
  { family = [], compared }: Pick<Pricing, 'family' | 'compared'>,
  store: string,
  database: ResolvedInput | undefined,
): Service | undefined =>
  findProductService(compared, store) ??
  (findStore(store) === findStore(database?.written) ? findProductService(compared, database?.alias) : undefined) ??
  findServiceFor([...family, ...compared], store);

const listAwsServices = once(() => buildCatalog().filter(({ provider }) => provider === 'aws'));

/** The profile with its own prices, or else with the AWS list prices. Undefined if its store has neither. */
export function addListPrices(profile: Profile): Profile | undefined {
  if (profile.pricing !== undefined) return profile;
  const store = profile.inputs.get('inbox.store');
  if (store === undefined) return undefined;
  const compared = listAwsServices();
  const service = selectService({ compared }, store.written, profile.inputs.get('effect.system'));
  return service && { ...profile, pricing: { service, compared, place: 'AWS list prices' } };
}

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
