// Looks up brokers, clients and stores in the built-in catalogue. A record is a catalogue entry as declared in YAML. A
// product, such as Amazon MSK, has no record of its own and is planned with another system's record. A class is a
// generic record for several products, and its `unchecked` field says what differs between them.
import { systemRecords } from '../generated/systems.ts';
import { systemNames } from '../generated/names.ts';
import type { NativeSetting, SystemName } from '../model/inputs.ts';
import { listFacts, type Option, type Role, type System, type SystemRecord } from './system.ts';

export type * from './system.ts';

/** A lookup that builds each entry when it is first asked for, and then keeps it. */
function lookUpOnce<Entry>(build: (id: string) => Entry | undefined): (id: string) => Entry | undefined {
  const entries = new Map<string, Entry | undefined>();
  return (id) => {
    if (!entries.has(id)) entries.set(id, build(id));
    return entries.get(id);
  };
}

/** The catalogue entry with this id. The build generates the entries from the YAML files in `data`. */
export const findRecord: (id: string) => SystemRecord | undefined = lookUpOnce((id) => systemRecords.get(id)?.());

function toSystem(record: SystemRecord): System {
  const {
    family: _family,
    broker: _broker,
    deliversTo: _targets,
    settingNames: _names,
    options: _options,
    asSource: _asSource,
    ...system
  } = record;
  return { ...system, facts: listFacts(record.facts) };
}

const findListed = lookUpOnce((id) => {
  const record = findRecord(id);
  return record && toSystem(record);
});

/**
 * The variant of a system that applies when it is the source, such as Stripe's webhooks instead of its API. It keeps
 * all documented facts of the system, because one profile can use the system in several roles.
 */
const findAsSource = lookUpOnce((id) => {
  const record = findRecord(id);
  if (record?.asSource === undefined) return undefined;
  const { asSource, traits, requires = [], facts } = record;
  const defaults = { source: record.defaults.source ?? [] };
  return toSystem({ id, ...asSource, roles: ['source'], defaults, ...(traits && { traits }), requires, facts });
});

export const systemIds: readonly string[] = [...systemRecords.keys()];

/** Every system that a profile can name, in the order of the listing. */
export const listSystems = (): readonly System[] => systemIds.flatMap((id) => findListed(id) ?? []);

/**
 * The system id for a name. A product in a class keeps its own id, because two products of one class are different
 * stores.
 */
export const resolveName = ({ system, words: [id] }: SystemName): string | undefined =>
  findListed(system ?? '')?.unchecked === undefined ? system : id;

/**
 * Adds a product's own facts and requirements to the system that it is planned as. They replace those with the same id, and those
 * listed in `replaces`.
 */
export function applyRequirements(system: System, { requires, facts = [] }: SystemName): System {
  if (requires === undefined) return facts.length === 0 ? system : { ...system, facts: [...facts, ...system.facts] };
  const replaced = requires.flatMap(({ id, replaces = [] }) => [id, ...replaces]);
  const kept = system.requires?.filter(({ id }) => !replaced.includes(id)) ?? [];
  return { ...system, requires: [...requires, ...kept], facts: [...facts, ...system.facts] };
}

/**
 * Returns the system with a product's name, defaults, requirements and traits. `reading` tells the user how the name was
 * interpreted, such as "Redpanda is planned as Kafka with its Java clients".
 */
export function nameProduct(system: System, product: SystemName): System {
  const { name, system: meant, as, note, traits = [], defaults } = product;
  if (name === undefined) return system;
  // `as` describes the product's usual system. It does not apply if settings replaced that broker with one of its
  // clients.
  const listed = (meant === system.id ? as : undefined) ?? system.name;
  const isPartlyChecked = defaults !== undefined || traits.includes('unlimited-retention');
  const unchecked = system.unchecked && (isPartlyChecked ? 'other defaults' : system.unchecked);
  const record = unchecked === undefined ? listed : `a generic ${listed}; its ${unchecked} were not checked`;
  return {
    ...applyRequirements(system, product),
    name,
    ...(defaults && { defaults: { ...system.defaults, source: [...(system.defaults.source ?? []), ...defaults] } }),
    traits: [...(system.traits ?? []), ...traits],
    reading: `${name} is planned as ${record}${note ? `. ${note.slice(0, -1)}` : ''}`,
  };
}

const findClassMember = lookUpOnce((id): System | undefined => {
  const entry = systemNames.findLast((each) => each.words[0] === id && findListed(each.system ?? '')?.unchecked);
  const record = findListed(entry?.system ?? '');
  // Each product says for itself how late a message can come again.
  const facts = record?.facts.filter((fact) => fact.id !== 'unknown-horizon') ?? [];
  return entry && record && { ...nameProduct({ ...record, facts }, entry), id };
});

/** Finds a system, or a product in a class, by id. With the role `source`, the system's source variant is preferred. */
export const findSystem = (id: string, role?: Role): System | undefined =>
  (role === 'source' ? findAsSource(id) : undefined) ?? findListed(id) ?? findClassMember(id);

/** The systems and then the products that can have this role, keyed by the name that a profile uses for each. */
export function listNames(role: Role): ReadonlyMap<string, System> {
  const listed = listSystems().map((system) => [system.id, findSystem(system.id, role) ?? system] as const);
  const products = systemNames.flatMap(({ system = '', name, words: [id] }) => {
    const record = findSystem(system, role);
    return record === undefined || name === undefined ? [] : [[id, { ...record, name }] as const];
  });
  return new Map([...listed, ...products].filter(([, { roles }]) => roles.includes(role)));
}

/**
 * The label of a `listNames` entry in a menu. A class is labelled "Another …", to set it apart from its named products.
 */
export const labelSystem = (word: string, { id, name, unchecked }: System): string =>
  unchecked !== undefined && word === id ? `Another ${name}` : name;

export const findFamily = (id: string): string => findRecord(id)?.family ?? id;

export const findOptions = (id: string): readonly Option[] => findRecord(id)?.options ?? [];

/** The system's own setting name and maximum value for each input that advice can tell the user to change. */
export function findSettingNames(id: string, role: Role): Readonly<Record<string, NativeSetting>> {
  const all = Object.entries(findRecord(id)?.settingNames ?? {});
  // Source and consumer settings come only from the source, because a consumer may use another client than the
  // producer.
  return Object.fromEntries(all.filter(([path]) => role === 'source' || !/^(?:source|consumer)\./.test(path)));
}
