// The functions of Terraform on lists and maps, and the splat operator. Each returns undefined where Terraform would
// fail, or where its result is not certain.
import {
  at,
  entriesOf,
  itemsOf,
  keepLastEntries,
  listOf,
  mapping,
  type Node,
  type Place,
  type Reference,
  scalar,
  type SettingList,
} from '../tree.ts';
import { convert, findCommonType, loosen } from './terraform-types.ts';
import {
  findOnlyReference,
  isCollection,
  isNull,
  isOpen,
  isOrdered,
  isUnknown,
  pick,
  readKey,
  toNumber,
  toText,
} from './terraform-values.ts';

const isList = (node: Node | undefined): node is SettingList => isCollection(node) && node.kind === 'list';

const isKnownMap = (node: Node): boolean => isCollection(node) && node.kind === 'mapping' && !isOpen(node);

export function applyToCollections(operation: string, values: readonly Node[], place: Place): Node | undefined {
  const [first, second, third] = values;
  if (first === undefined) return undefined;
  switch (operation) {
    case 'call length':
      if (isKnownMap(first)) return scalar(entriesOf(first).length, place);
      return isList(first) && first.type !== 'unordered' ? scalar(first.items.length, place) : undefined;
    case 'call element':
      if (!isList(first) || first.type === 'set') return undefined;
      return isOrdered(first)
        ? first.items[(toNumber(second) ?? Number.NaN) % first.items.length]
        : findOnlyReference(first);
    case 'call one':
      return isList(first) ? findOnlyItem(first, scalar(null, place)) : undefined;
    case 'call join':
      return isList(second) && third === undefined && toText(first) !== undefined
        ? joinOnlyItem(second, place)
        : undefined;
    case 'call concat':
      return values.every(isList) ? concatenate(values, place) : undefined;
    case 'call flatten':
      return isList(first) ? flatten(first, place) : undefined;
    case 'call lookup':
      return lookUp(first, readKey(second), third);
    case 'call merge':
      return merge(values, place);
    case 'object':
      return nameEntries(first, itemsOf(second).map(readKey));
    default:
      return undefined;
  }
}

function findOnlyItem(list: SettingList, empty: Node): Node | undefined {
  if (list.items.length > 1) return undefined;
  if (list.items.length === 0) return list.type === undefined ? empty : loosen(empty, 'wider');
  return list.type === 'unordered' ? findOnlyReference(list) : list.items[0];
}

function joinOnlyItem(list: SettingList, place: Place): Node | undefined {
  const item = findOnlyItem(list, scalar('', place));
  return item === undefined || isNull(item) ? undefined : convert(item, { kind: 'string' });
}

function concatenate(lists: readonly SettingList[], place: Place): Node | undefined {
  if (lists.some(({ type }) => type === 'set')) return undefined;
  const items = lists.flatMap((list) => list.items);
  if (!lists.every(isOrdered))
    return {
      ...listOf(
        items.map((item) => loosen(item, 'wider')),
        place,
      ),
      type: 'unordered',
    };
  if (lists.some(({ type }) => type === undefined)) return listOf(items, place);
  // Lists, unlike tuples, are converted to a common type.
  const type = findCommonType(lists);
  const joined = listOf(items, place);
  return type?.kind === 'list'
    ? convert(joined, type)
    : { ...joined, items: items.map((item) => loosen(item, 'wider')), type: 'list' };
}

function flatten(root: SettingList, place: Place): Node | undefined {
  const listParts = (node: Node): readonly Node[] => (isList(node) ? [node, ...node.items.flatMap(listParts)] : [node]);
  const parts = listParts(root);
  // An unknown item may be a list of any length, and Terraform fails on a null list.
  if (parts.some((part) => isUnknown(part) || isNull(part) || (part.kind === 'resource' && part.isList === true)))
    return undefined;
  const items = parts.filter((part) => !isList(part));
  return { ...listOf(items, place), type: items.length === 0 || parts.every(isOrdered) ? undefined : 'unordered' };
}

function lookUp(map: Node, key: string | undefined, fallback: Node | undefined): Node | undefined {
  if (!isCollection(map) || map.kind !== 'mapping' || key === undefined) return undefined;
  if (map.type !== 'map' || fallback === undefined) return at(map, key) ?? (isOpen(map) ? undefined : fallback);
  // A map converts the fallback to the type of its values, and fails if it cannot, even if it has the key.
  const sample = map.entries.find(({ value }) => !isNull(value))?.value;
  if (sample?.kind === 'scalar' && fallback.kind === 'scalar' && sample.isLoose !== true && !isNull(fallback)) {
    if (typeof sample.value === typeof fallback.value) return at(map, key) ?? fallback;
    const kind = typeof sample.value === 'number' ? 'number' : typeof sample.value === 'boolean' ? 'bool' : 'string';
    if (convert(fallback, { kind }) === undefined) return undefined;
  } else if (sample !== undefined && findCommonType([sample, fallback]) === undefined) return undefined;
  return at(map, key) ?? loosen(fallback, 'wider');
}

function merge(values: readonly Node[], place: Place): Node | undefined {
  const maps = values.filter((value) => !isNull(value));
  if (maps.length === 0 || !maps.every(isKnownMap)) return undefined;
  const isMap = maps.every((map) => map.kind === 'mapping' && map.type === 'map');
  return { ...mapping(keepLastEntries(maps.flatMap(entriesOf)), place), type: isMap ? 'map' : undefined };
}

/** Gives the entries of an object their computed keys. */
function nameEntries(object: Node, keys: readonly (string | undefined)[]): Node | undefined {
  if (keys.includes(undefined)) return undefined;
  const entries = entriesOf(object).map((entry, index) => ({ ...entry, key: keys[index] ?? entry.key }));
  return mapping(keepLastEntries(entries), object.place);
}

/** The limit on the copies of one reference, which identical instances share. */
const mostCopies = 16;

function listInstancesOf(resource: Reference, place: Place): SettingList {
  const items = Array.from({ length: Math.min(resource.count ?? 1, mostCopies) }, () => pick(resource, ['0'], place));
  return { ...listOf(items, place), type: resource.count === items.length ? undefined : 'unordered' };
}

export function evaluateSplat(root: Node, keys: readonly (string | undefined)[], place: Place): Node | undefined {
  if (isUnknown(root)) return root.kind === 'resource' ? root : undefined;
  const source = root.kind === 'resource' && root.isList === true ? listInstancesOf(root, place) : root;
  const list = isList(source) ? source : listOf(isNull(source) ? [] : [source], place);
  const items = list.items.map((item) => pick(item, keys, place));
  return { ...listOf(items, place), type: isOrdered(list) ? list.type && 'list' : 'unordered' };
}
