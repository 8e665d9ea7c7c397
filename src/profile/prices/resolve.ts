import { type Fault, InputError } from '../../errors/input-error.ts';
import { buildCatalog, findProductService, findServiceFor, selectService } from '../../model/index.ts';
import { isDatabaseServer, type Profile, type Service } from '../../model/inputs.ts';
import { findClosestMatch, findWord } from '../../units/index.ts';
import type { ProfileSources, ProfileText } from '../layers.ts';
import type { Layer } from '../merge.ts';
import { defaultProvenance, locationOf } from '../provenance.ts';
import type { Statement } from '../statement.ts';
import { readPriceFile } from './read.ts';

interface ResolvedPricing extends Pick<Profile, 'pricing' | 'priceFile'> {
  /** The names of the service and the instance as the price list spells them, and a dedup store that follows from them. */
  readonly statements?: readonly Statement[];
}

/** A fleet usually shares one price file, or has none. */
let lastCatalog: { readonly file: ProfileText | undefined; readonly services: readonly Service[] } | undefined;

function loadCatalog(file: ProfileText | undefined): readonly Service[] {
  if (lastCatalog === undefined || lastCatalog.file?.text !== file?.text || lastCatalog.file?.name !== file?.name) {
    lastCatalog = { file, services: buildCatalog(file && readPriceFile(file)) };
  }
  return lastCatalog.services;
}

/** Resolves `cost.service` and `cost.prices`. Throws an InputError if they are invalid or do not match the store. */
export function resolvePricing(merged: Layer, sources: ProfileSources, base: Profile | undefined): ResolvedPricing {
  const [named, path] = [merged.get('cost.service'), merged.get('cost.prices')];
  if (named === undefined && path === undefined) return {};
  const priceFile = path && loadPriceText(path, sources, base);
  const catalog = loadCatalog(priceFile);
  if (named === undefined) return { ...(priceFile && { priceFile }) };
  // `cost.service` names either a service (`family`: that service and those that extend it) or a provider (`compared`:
  // all its services).
  const names = [...new Set(catalog.flatMap(({ provider, id }) => [provider, id]))];
  const name = findWord(named.written, names) ?? named.written;
  const family = catalog.filter((service) => service.id === name || service.extends === name);
  const compared = family.length > 0 ? [] : catalog.filter(({ provider }) => provider === name);
  const [first] = [...family, ...compared];
  if (first === undefined) throw new InputError([unknownName(named, 'service', names)]);
  const [store, database] = [merged.get('inbox.store'), merged.get('effect.system')];
  const ofDatabase = findProductService(compared, database?.alias);
  const select = ({ written }: Statement): Service | undefined =>
    selectService({ family, compared }, written, database);
  const matching = store && select(store);
  // Naming a cache or DynamoDB moves the keys there, unless the profile says where they are.
  const movesKeys = store?.origin.kind === 'default' && !isDatabaseServer(first);
  if (store !== undefined && matching === undefined && !movesKeys) {
    throw new InputError([wrongStore(named, merged, store, catalog)]);
  }
  // Without a dedup store, the database to price may be that of the outbox.
  const outbox = merged.get('outbox.store');
  const ofOutbox = outbox && isDatabaseServer(first) ? select(outbox) : undefined;
  const service = matching ?? ofOutbox ?? first;
  const instance = resolveInstance(merged.get('cost.existing.instance'), service);
  return {
    statements: [respell(named, name), ...instance, ...(matching === undefined ? [defaultStoreOf(service)] : [])],
    pricing: {
      service,
      family,
      compared,
      ...(ofDatabase && { ofDatabase }),
      otherModes: listOtherModes(service, catalog),
      place: named.place,
    },
    ...(priceFile && { priceFile }),
  };
}

/**
 * The provider's other billing modes for the same store, such as provisioned instead of on demand. A switch to another
 * database service is a migration, except between those on shared storage, such as Aurora Standard and I/O-Optimized.
 */
function listOtherModes(service: Service, catalog: readonly Service[]): readonly Service[] {
  const isMode = ({ id, billing }: Service): boolean =>
    isDatabaseServer(service)
      ? billing === 'shared-storage' && billing === service.billing && id !== service.id
      : billing !== service.billing;
  return catalog.filter(
    (each) => each.provider === service.provider && each.stores.join() === service.stores.join() && isMode(each),
  );
}

function loadPriceText(path: Statement, sources: ProfileSources, base: Profile | undefined): ProfileText {
  if (base?.priceFile !== undefined && base.inputs.get(path.path)?.value === path.value) return base.priceFile;
  try {
    // A path in a profile is relative to that profile; any other is relative to the working directory.
    return sources.file(path.written, path.origin.kind === 'file' ? path.origin.file : 'standard input');
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(
      error.faults.map(({ place, message }) => ({
        ...locationOf(path),
        message: `${place}: ${message}`,
        expected: 'a price file in YAML or JSON',
      })),
    );
  }
}

function defaultStoreOf({ stores: [store = ''] }: Service): Statement {
  const path = 'inbox.store';
  return {
    path,
    value: store,
    written: store,
    origin: defaultProvenance.origin(undefined),
    ...defaultProvenance.where(undefined, path),
  };
}

const respell = (statement: Statement, name: string): Statement => ({ ...statement, value: name, written: name });

function resolveInstance(instance: Statement | undefined, service: Service): readonly Statement[] {
  if (instance === undefined) return [];
  const names = service.instances.map(({ name }) => name);
  const listed = findWord(instance.written, [...names, ...names.map((name) => name.replace(/^db\./, ''))]);
  if (listed !== undefined) return [respell(instance, listed)];
  if (!isDatabaseServer(service)) return [];
  const entry = `services: {${service.id}: {instances: {${instance.written}: {memoryGiB: GIB, vcpu: COUNT, iops: IOPS, hourly: USD}}}}`;
  const expected = `a listed size, from ${names[0]} to ${names.at(-1)}, or one that you add with this line in a --prices file: ${entry}`;
  throw new InputError([{ ...unknownName(instance, `${service.id} instance`, names), expected }]);
}

function unknownName(statement: Statement, kind: string, names: readonly string[]): Fault {
  const { written } = statement;
  const meant = names.find((name) => name.endsWith(`-${written}`)) ?? findClosestMatch(written, names);
  return {
    ...locationOf(statement),
    given: written,
    message: `unknown ${kind} "${written}"`,
    expected: `one of ${names.join(', ')}, or one defined with --prices`,
    ...(meant !== undefined && { suggestion: `"${meant}"` }),
  };
}

function wrongStore(named: Statement, merged: Layer, store: Statement, catalog: readonly Service[]): Fault {
  const { place } = store.origin.kind === 'default' ? (merged.get('effect.system') ?? store) : store;
  const fitting = findServiceFor(catalog, store.written);
  return {
    ...locationOf(named),
    given: named.written,
    message: `${named.written} does not run the dedup store ${store.written} in the price list (${place})`,
    expected: `a service that runs ${store.written}, another --store, or your own service defined with --prices`,
    ...(fitting && { suggestion: `"${fitting.id}"` }),
  };
}
