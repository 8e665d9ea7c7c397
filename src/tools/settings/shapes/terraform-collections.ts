// The functions of Terraform on lists and maps, and the splat operator. Each returns undefined where Terraform would
// fail, or where its result is not certain.
import {
  at,
  entriesOf,
  isNull,
  itemsOf,
  keepLastEntries,
  listOf,
  mapping,
  type Node,
  type Place,
  scalar,
  type SettingList,
} from '../tree.ts';
import { convert, loosen } from './terraform-types.ts';
import {
  findOnlyReference,
  isCollection,
  isOpen,
  isOrdered,
  isUnknown,
  pick,
  readKey,
  toNumber,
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
      if (!isList(first)) return undefined;
      return isOrdered(first)
        ? first.items[(toNumber(second) ?? Number.NaN) % first.items.length]
        : findOnlyReference(first);
    case 'call one':
      return findOnlyItem(first, scalar(null, place));
    case 'call join': {
      const item = third === undefined ? findOnlyItem(second, scalar('', place)) : undefined;
      return item && convert(item, { kind: 'string' });
    }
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

function findOnlyItem(list: Node | undefined, empty: Node): Node | undefined {
  if (!isList(list) || list.items.length > 1) return undefined;
  return list.type === 'unordered' && list.items.length > 0 ? findOnlyReference(list) : (list.items[0] ?? empty);
}

function concatenate(lists: readonly SettingList[], place: Place): Node {
  const items = lists.flatMap((list) => list.items);
  // Lists, unlike tuples, are converted to a common type.
  const hasTuple = lists.some(({ type }) => type === undefined);
  const joined = listOf(hasTuple ? items : items.map((item) => loosen(item)), place);
  return { ...joined, type: lists.every(isOrdered) ? (hasTuple ? undefined : 'list') : 'unordered' };
}

function flatten(root: SettingList, place: Place): Node | undefined {
  const listParts = (node: Node): readonly Node[] => (isList(node) ? [node, ...node.items.flatMap(listParts)] : [node]);
  const parts = listParts(root);
  // An unknown item may be a list of any length.
  if (parts.some((part) => isUnknown(part) || (part.kind === 'resource' && part.isList === true))) return undefined;
  const items = parts.filter((part) => !isList(part));
  return { ...listOf(items, place), type: items.length === 0 || parts.every(isOrdered) ? undefined : 'unordered' };
}

function lookUp(map: Node, key: string | undefined, fallback: Node | undefined): Node | undefined {
  if (!isCollection(map) || map.kind !== 'mapping' || key === undefined) return undefined;
  if (fallback === undefined || isOpen(map)) return at(map, key);
  // A map converts the fallback to the type of its values.
  return at(map, key) ?? (map.type === 'map' ? loosen(fallback) : fallback);
}

function merge(values: readonly Node[], place: Place): Node | undefined {
  const maps = values.filter((value) => !isNull(value));
  if (maps.length === 0 || !maps.every(isKnownMap)) return undefined;
  const merged = mapping(keepLastEntries(maps.flatMap(entriesOf)), place);
  // Maps give a map or an object, depending on their types.
  return maps.every((map) => map.kind === 'mapping' && map.type === 'map') ? loosen(merged) : merged;
}

/** Gives the entries of an object their computed keys. */
function nameEntries(object: Node, keys: readonly (string | undefined)[]): Node | undefined {
  if (keys.includes(undefined)) return undefined;
  const entries = entriesOf(object).map((entry, index) => ({ ...entry, key: keys[index] ?? entry.key }));
  return mapping(keepLastEntries(entries), object.place);
}

export function evaluateSplat(root: Node, keys: readonly (string | undefined)[], place: Place): Node | undefined {
  if (isUnknown(root)) return root.kind === 'resource' ? root : undefined;
  if (root.kind === 'resource' && root.isList === true) {
    // Identical instances share one reference.
    const items = root.count === 0 ? [] : [pick(root, ['0', ...keys], place)];
    return { ...listOf(items, place), type: root.count === items.length ? undefined : 'unordered' };
  }
  const list = isList(root) ? root : listOf(isNull(root) ? [] : [root], place);
  const items = list.items.map((item) => pick(item, keys, place));
  return { ...listOf(items, place), type: isOrdered(list) ? list.type && 'list' : 'unordered' };
}
