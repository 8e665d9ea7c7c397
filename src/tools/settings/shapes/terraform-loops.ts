// `count`, `for_each`, `dynamic` and `for` repeat a block or an expression, and bind a name to each item.
import {
  at,
  entriesOf,
  type Expression,
  listOf,
  mapping,
  type Node,
  type Place,
  rejectFile,
  scalar,
  type SettingEntry,
  textOf,
  mapChildren,
} from '../tree.ts';
import { addCondition } from '../variables/defaults.ts';
import { recordSources } from './terraform-operations.ts';
import {
  isCollection,
  isOpen,
  isOrdered,
  listValues,
  makeUncertain,
  pick,
  readKey,
  type Resolve,
  toBoolean,
  toNumber,
  unknownValue,
} from './terraform-values.ts';

/** One instance of a resource or module call. */
export interface Instance {
  /** With `each` filled in. */
  readonly body: Node;
  readonly key?: string;
  /** A `for_each` that could not be evaluated. */
  readonly unevaluated?: Node | undefined;
}

export const mostInstances = 10_000;

function usesName(node: Node, name: string): boolean {
  if (node.kind === 'expression' && node.path[0] === name) return true;
  return (node.kind === 'expression' ? node.operands : listValues(node)).some((part) => usesName(part, name));
}

/** Replaces the references that start with a name. A part without any stays the same node, and so is evaluated once. */
function bind(node: Node, name: string, value: Node): Node {
  if (!usesName(node, name)) return node;
  if (node.kind === 'list' || node.kind === 'mapping') return mapChildren(node, (each) => bind(each, name, value));
  if (node.kind !== 'expression') return node;
  const { operation, path, operands, place } = node;
  if (operation === 'reference') return pick(value, path.slice(1), place);
  const isShadowed = operation === 'for' && path.includes(name);
  return {
    ...node,
    operands: operands.map((each, index) => (isShadowed && index > 0 ? each : bind(each, name, value))),
  };
}

/** An item of a collection, with the key that a loop sees. */
interface Item {
  readonly key: Node;
  readonly value: Node;
  readonly place: Place;
}

function bindIterator(body: Node, name: string, { key, value, place }: Item): Node {
  const entries = [
    { key: 'key', place, value: key },
    { key: 'value', place, value },
  ];
  return bind(body, name, mapping(entries, place));
}

/** Undefined unless the collection is known. The key of an item is its index in a list, and itself in a set. */
function listItems(collection: Node | undefined): readonly Item[] | undefined {
  if (!isCollection(collection)) return undefined;
  if (collection.kind === 'mapping')
    return collection.entries.map(({ key, value, place }) => ({ key: scalar(key, place), value, place }));
  return collection.items.map((value, index) => {
    const { place } = value;
    const position = collection.type === 'unordered' ? unknownValue(place) : scalar(index, place);
    return { key: collection.type === 'set' ? value : position, value, place };
  });
}

/** The instances of a `for_each`, by name. Terraform takes no list there, so one is taken for a set. */
function nameItems(collection: Node | undefined): ReadonlyMap<string, Item> {
  const isList = collection?.kind === 'list';
  if (isList && collection.items.some(({ kind }) => kind === 'unresolved')) return new Map();
  const items = listItems(isList ? { ...collection, type: 'set' } : collection) ?? [];
  return new Map(items.map((item, index) => [textOf(item.key) ?? String(index), item]));
}

const omit = (body: Node, ...keys: readonly string[]): Node =>
  body.kind === 'mapping' ? { ...body, entries: body.entries.filter(({ key }) => !keys.includes(key)) } : body;

/** Instances that do not use `count.index` are all the same. */
function listCounted(body: Node, length: number): readonly Instance[] {
  if (!(length >= 1 && length <= mostInstances) || !usesName(body, 'count')) return [{ body }];
  const { place } = body;
  return Array.from({ length }, (_, index) => ({
    ...(length > 1 && { key: String(index) }),
    body: bind(body, 'count', mapping([{ key: 'index', place, value: scalar(index, place) }], place)),
  }));
}

/** One instance for each entry of a `count` or `for_each` that the files determine, or else a single one. */
export function listInstances(block: Node, resolve: Resolve): readonly Instance[] {
  const body = omit(block, 'depends_on');
  const [count, each] = [at(body, 'count'), at(body, 'for_each')];
  if (count !== undefined) return listCounted(body, toNumber(resolve(count)) ?? 0);
  const collection = each && resolve(each);
  const items = nameItems(collection);
  if (items.size > mostInstances) rejectFile(body.place, `has a for_each with more than ${mostInstances} entries`);
  if (items.size === 0) return [{ body, unevaluated: collection }];
  const rest = omit(body, 'for_each');
  return [...items].map(([key, item]) => ({ key, body: bindIterator(rest, 'each', item) }));
}

/** The blocks that a `dynamic` block generates. */
export function expandDynamic(entry: SettingEntry, resolve: Resolve): readonly SettingEntry[] {
  const [block] = entry.key === 'dynamic' ? entriesOf(entry.value) : [];
  const [each, content, iterator] = ['for_each', 'content', 'iterator'].map((key) => at(block?.value, key));
  if (block === undefined || each === undefined || content === undefined) return [entry];
  const [name = block.key] = iterator?.kind === 'expression' ? iterator.path : [textOf(iterator)];
  const collection = resolve(each);
  const items = listItems(collection);
  if (items === undefined)
    return [{ ...block, value: makeUncertain(resolve(bind(content, name, collection)), collection) }];
  const [condition] = each.kind === 'expression' && each.operation === 'conditional' ? each.operands : [];
  return items.map((item) => ({
    ...block,
    value: addCondition(resolve(bindIterator(content, name, item)), condition ? resolve(condition) : item.value),
  }));
}

const byKey = (one: Item, other: Item): number => ((textOf(one.key) ?? '') < (textOf(other.key) ?? '') ? -1 : 1);

/** Evaluates a `for` expression. If any key or condition is unknown, so is the whole result. */
export function evaluateLoop(loop: Expression, resolve: Resolve): Node {
  const { path, operands, place } = loop;
  const [collection = unknownValue(place)] = operands.slice(0, 1).map(resolve);
  const [valueName = '', keyName] = path.toReversed();
  const evaluate = (key: Node, value: Node): readonly Node[] =>
    operands
      .slice(1)
      .map((part) => resolve(bind(keyName === undefined ? part : bind(part, keyName, key), valueName, value)));
  const listed = isOpen(collection) ? undefined : listItems(collection);
  // Terraform goes through a map in the order of its keys.
  const items = collection.kind === 'mapping' ? listed?.toSorted(byKey) : listed;
  const rows = items?.map(({ key, value }) => evaluate(key, value)) ?? [
    evaluate(unknownValue(place), unknownValue(place)),
  ];
  const kept = rows.filter(([condition]) => toBoolean(condition) !== false);
  const isMap = operands.length === 4;
  // Terraform rejects a repeated key.
  const keys = new Set(kept.flatMap(([, key]) => readKey(key) ?? []));
  const isKnown = kept.every(([condition]) => toBoolean(condition)) && (!isMap || keys.size === kept.length);
  if (items === undefined || !isKnown) return recordSources(loop, unknownValue(place), [collection, ...rows.flat()]);
  if (isMap)
    return mapping(
      kept.map(([, key, value = unknownValue(place)]) => ({ key: textOf(key) ?? '', place, value })),
      place,
    );
  const results = kept.map(([, item = unknownValue(place)]) => item);
  return { ...listOf(results, place), type: results.length === 0 || isOrdered(collection) ? undefined : 'unordered' };
}
