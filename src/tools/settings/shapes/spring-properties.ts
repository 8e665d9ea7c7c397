// Spring's property sources: how their names are compared, and how one source overrides another.
import { serializeValue } from '../environments.ts';
import type { UnreadSetting } from '../section.ts';
import {
  entriesOf,
  itemsOf,
  listOf,
  maxNestingDepth,
  type Node,
  normalizeSettingName,
  type Place,
  type SettingEntry,
  textOf,
  traceUnresolved,
  unresolved,
} from '../tree.ts';

/** An entry whose `key` is a dotted path in kebab case, without brackets. */
export interface Property extends SettingEntry {
  /** The name as its source spells it. */
  readonly written: string;
  /** The name of an environment variable does not show which of its underscores are dots. */
  readonly isVariable?: true;
}

/** Creates the unresolved value for the setting at `place`, which the property at `cause` may override. */
export type Doubt = (cause: Place, place: Place) => Node;

export interface PropertySource {
  readonly properties: readonly Property[];
  /** Set if the files do not show whether the source applies. */
  readonly doubt?: Doubt | undefined;
}

/** @param condition completes the sentence "may be set at FILE:LINE, …" */
export const createDoubt =
  (condition: string): Doubt =>
  ({ file, line }, place) =>
    unresolved(`may be set at ${file}:${line}, ${condition}`, place);

export const reportProperty = ({ written, place, value }: Property, reason: string): UnreadSetting => ({
  setting: written,
  place,
  node: value,
  reason,
});

/** What all spellings of a name have in common. Spring ignores case, dashes and underscores, but not dots. */
export const identifyName = (name: string): string => name.toLowerCase().replaceAll(/[^a-z0-9.]/g, '');

const identifyProperty = ({ key }: Property): string => identifyName(key);

/** Flattens nested keys. Indexed keys, such as `active[0]` and `active[1]`, become one list. */
export function listProperties(node: Node): readonly Property[] {
  const lists = new Map<string, Node[]>();
  return flatten(node, [], '')
    .flatMap((property) => {
      const [, written, index] = /^(.+)\[(\d{1,3})\]$/.exec(property.written) ?? [];
      if (written === undefined) return property;
      const items = lists.get(written) ?? [];
      items[Number(index)] = property.value;
      if (lists.has(written)) return [];
      lists.set(written, items);
      return { ...property, written, key: property.key.replace(/\.\d+$/, '') };
    })
    .map((property) => {
      const items = lists.get(property.written);
      return items === undefined ? property : { ...property, value: listOf(Object.values(items), property.place) };
    });
}

function flatten(node: Node, parentKeys: readonly string[], parentName: string): readonly Property[] {
  return entriesOf(node).flatMap(({ key, place, value, isTemplate }): readonly Property[] => {
    const path = [...parentKeys, canonicalizeKey(key, parentKeys)];
    const written = parentName === '' || key.startsWith('[') ? `${parentName}${key}` : `${parentName}.${key}`;
    if (value.kind !== 'mapping') return [{ key: path.join('.'), written, place, value }];
    const properties = flatten(value, path, written);
    return isTemplate ? properties.map((each) => ({ ...each, isTemplate })) : properties;
  });
}

function canonicalizeKey(key: string, parentKeys: readonly string[]): string {
  // `properties[a.b]` is `properties.a.b`, and `[a.b]` alone is `a.b`.
  const unbracketedKey = key.replaceAll(/(.?)\[([^\]]*)\]/g, (_all, before: string, name: string) =>
    before === '' || before === '.' ? `${before}${name}` : `${before}.${name}`,
  );
  // Keys under `properties` are the Kafka client's own names, so they keep their spelling.
  if (parentKeys.includes('properties') || parentKeys.join('.').includes('.properties')) return unbracketedKey;
  const [springPart, ...rest] = unbracketedKey.split('.properties.');
  const kebabCase = (springPart ?? '')
    .replaceAll(/([a-z0-9])([A-Z])/g, '$1-$2')
    .replaceAll('_', '-')
    .toLowerCase();
  return [kebabCase, ...rest].join('.properties.');
}

/** The ancestors of a key and the key itself, shortest first. */
function listPrefixes(key: string): readonly string[] {
  const words = key.split('.', maxNestingDepth);
  return words.map((_word, index) => words.slice(0, index + 1).join('.'));
}

/**
 * Returns a function that spells an environment variable like the known key, or the longest parent of one, that it
 * matches. `…_ORDERS_IN_0_GROUP` then belongs to the binding `orders-in-0`.
 */
export function createSpeller(knownKeys: readonly string[]): (property: Property) => Property {
  const spellings = new Map(
    knownKeys
      .filter((key) => key.startsWith('spring.'))
      .flatMap(listPrefixes)
      .map((prefix) => [normalizeSettingName(prefix), prefix]),
  );
  return (property) => {
    if (property.isVariable !== true) return property;
    const prefix = listPrefixes(property.key).findLast((each) => spellings.has(normalizeSettingName(each))) ?? '';
    const spelling = spellings.get(normalizeSettingName(prefix)) ?? '';
    return { ...property, key: `${spelling}${property.key.slice(prefix.length)}` };
  };
}

const serialize = (node: Node): string =>
  itemsOf(node)
    .map((item) => textOf(item) ?? serializeValue(item))
    .join();

/** A property, and those that may or may not replace it. */
interface Contest {
  readonly certain?: Property;
  readonly rivals: { readonly property: Property; readonly doubt: Doubt }[];
}

/** The certain property if no rival differs from it, and otherwise an unresolved one. */
function settle({ certain, rivals }: Contest): Property | undefined {
  const text = certain && rivals.length > 0 ? serialize(certain.value) : undefined;
  const others = rivals.filter(({ property }) => serialize(property.value) !== text);
  const [first] = others;
  if (first === undefined) return certain;
  const reported = certain ?? first.property;
  const value =
    certain?.value.kind === 'unresolved' ? certain.value : first.doubt(first.property.place, reported.place);
  return {
    ...reported,
    value: traceUnresolved(value, [certain?.value, ...others.map(({ property }) => property.value)]),
  };
}

const spellingDoubt = createDoubt('where its name has another spelling');

/** The property that applies for each name. A later source overrides an earlier one. */
export function mergeSources(
  sources: readonly PropertySource[],
  identify: (property: Property) => string = identifyProperty,
): ReadonlyMap<string, Property> {
  const contests = new Map<string, Contest>();
  for (const { properties, doubt } of sources) {
    const seen = new Set<string>();
    // A repeated name replaces the earlier one. Two spellings of one name in a source have no documented order.
    for (const property of new Map(properties.map((each) => [each.written, each])).values()) {
      const id = identify(property);
      const ownDoubt = doubt ?? (seen.has(id) ? spellingDoubt : undefined);
      const contest: Contest =
        ownDoubt === undefined ? { certain: property, rivals: [] } : (contests.get(id) ?? { rivals: [] });
      if (ownDoubt !== undefined) contest.rivals.push({ property, doubt: ownDoubt });
      contests.set(id, contest);
      seen.add(id);
    }
  }
  const merged = new Map<string, Property>();
  for (const [id, contest] of contests) {
    const property = settle(contest);
    if (property !== undefined) merged.set(id, property);
  }
  return merged;
}

export type PropertyLookup = (name: string) => Property | undefined;

/** Finds properties as a placeholder does: a name in kebab case matches every spelling, and any other only itself. */
export function createLookup(sources: readonly PropertySource[]): PropertyLookup {
  const [relaxed, exact] = [mergeSources(sources), mergeSources(sources, ({ written }) => written)];
  return (name) => (/^[a-z0-9.-]+$/.test(name) ? relaxed.get(identifyName(name)) : exact.get(name));
}

/** The items of a list or of a comma-separated text. Undefined if any of them is unknown. */
export function splitList(node: Node): readonly string[] | undefined {
  const items = itemsOf(node);
  if (items.some((item) => item.kind !== 'scalar' || /\$[{(\w]|^@.*@$/.test(textOf(item) ?? ''))) return undefined;
  return items.flatMap((item) => (textOf(item) ?? '').split(',').map((word) => word.trim())).filter(Boolean);
}
