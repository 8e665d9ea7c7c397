import { systemRecords } from '../generated/systems.ts';
import { systemNames } from '../generated/names.ts';
import type { NativeSetting, SystemName } from '../model/inputs.ts';
import { listFacts, type Option, type Role, type System, type SystemRecord } from './system.ts';

export type * from './system.ts';

/** A lookup that builds each entry when it is first asked for, and then keeps it. */
function lookUpOnce<Entry>(build: (id: string) => Entry | undefined): (id: string) => Entry | undefined {
  const entries = new Map<string, Entry>();
  return (id) => {
    const entry = entries.get(id) ?? build(id);
    if (entry !== undefined) entries.set(id, entry);
    return entry;
  };
}

/** The build generates the records from the files in `data`. */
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

/** The facts stay whole, because one profile can use a system in several roles. */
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

/** The id that a name leads to. A product in a class has its own, because two such products are different stores. */
export const resolveName = ({ system, words: [id] }: SystemName): string | undefined =>
  findListed(system ?? '')?.unchecked === undefined ? system : id;

/** A record with the conditions that a product replaces or adds. */
export function applyRequirements(system: System, { requires, facts = [] }: SystemName): System {
  if (requires === undefined) return system;
  const replaced = requires.flatMap(({ id, replaces = [] }) => [id, ...replaces]);
  const kept = system.requires?.filter(({ id }) => !replaced.includes(id)) ?? [];
  return { ...system, requires: [...requires, ...kept], facts: [...facts, ...system.facts] };
}

/** A record under the name of a product. */
export function nameProduct(system: System, product: SystemName): System {
  const { name, system: meant, as, note, traits = [] } = product;
  if (name === undefined) return system;
  // Settings can replace a broker with one of its clients.
  const listed = (meant === system.id ? as : undefined) ?? system.name;
  const { unchecked } = system;
  const record = unchecked === undefined ? listed : `a generic ${listed}; its ${unchecked} were not checked`;
  return {
    ...applyRequirements(system, product),
    name,
    traits: [...(system.traits ?? []), ...traits],
    reading: `${name} is planned as ${record}${note ? `. ${note.slice(0, -1)}` : ''}`,
  };
}

const findClassMember = lookUpOnce((id): System | undefined => {
  const entry = systemNames.findLast((each) => each.words[0] === id && findListed(each.system ?? '')?.unchecked);
  const record = findListed(entry?.system ?? '');
  return entry && record && { ...nameProduct(record, entry), id };
});

/** With a role, the record that describes the system in that role. */
export const findSystem = (id: string, role?: Role): System | undefined =>
  (role === 'source' ? findAsSource(id) : undefined) ?? findListed(id) ?? findClassMember(id);

/** The systems and then the products that can have a role, by the word that names each. */
export function listNames(role: Role): ReadonlyMap<string, System> {
  const listed = listSystems().map((system) => [system.id, findSystem(system.id, role) ?? system] as const);
  const products = systemNames.flatMap(({ system = '', name, words: [id] }) => {
    const record = findSystem(system, role);
    return record === undefined || name === undefined ? [] : [[id, { ...record, name }] as const];
  });
  return new Map([...listed, ...products].filter(([, { roles }]) => roles.includes(role)));
}

/** An entry of `listNames` as one of several choices. */
export const labelSystem = (word: string, { id, name, unchecked }: System): string =>
  unchecked !== undefined && word === id ? `Another ${name}` : name;

export const findFamily = (id: string): string => findRecord(id)?.family ?? id;

export const findOptions = (id: string): readonly Option[] => findRecord(id)?.options ?? [];

/** What a system calls the inputs that advice changes, and the largest values that it accepts. */
export function findSettingNames(id: string, role: Role): Readonly<Record<string, NativeSetting>> {
  const all = Object.entries(findRecord(id)?.settingNames ?? {});
  // A Java producer must not lend its names to a consumer that uses another client.
  return Object.fromEntries(all.filter(([path]) => role === 'source' || !/^(?:source|consumer)\./.test(path)));
}
