// `count`, `for_each`, `dynamic` and `for` repeat a block or an expression, and bind a name to each item.
import {
  at,
  entriesOf,
  type Expression,
  listOf,
  mapping,
  type Node,
  rejectFile,
  scalar,
  type SettingEntry,
  textOf,
} from '../tree.ts';
import { addCondition } from '../variables/defaults.ts';
import { makeUncertain, pick, recordSources, unknownValue } from './terraform-operations.ts';

type Resolve = (node: Node) => Node;

/** One instance of a resource or module call. */
export interface Instance {
  /** With `each` filled in. */
  readonly body: Node;
  readonly key?: string;
  /** A `for_each` that could not be evaluated. */
  readonly unevaluated?: Node | undefined;
}

export const mostInstances = 10_000;

/** Replaces the references that start with a name. */
function bind(node: Node, name: string, value: Node): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map((item) => bind(item, name, value)) };
  if (node.kind === 'mapping')
    return { ...node, entries: node.entries.map((entry) => ({ ...entry, value: bind(entry.value, name, value) })) };
  if (node.kind !== 'expression') return node;
  const { operation, path, operands, place } = node;
  if (operation === 'reference') return path[0] === name ? pick(value, path.slice(1), place) : node;
  const isShadowed = operation === 'for' && path.includes(name);
  return {
    ...node,
    operands: operands.map((each, index) => (isShadowed && index > 0 ? each : bind(each, name, value))),
  };
}

function bindIterator(body: Node, name: string, { key, value, place }: SettingEntry): Node {
  const entries = [
    { key: 'key', place, value: scalar(key, place) },
    { key: 'value', place, value },
  ];
  return bind(body, name, mapping(entries, place));
}

/** Undefined unless the collection is known. A set is read as a list, so a text is its own key. */
function listItems(collection: Node | undefined): readonly SettingEntry[] | undefined {
  if (collection?.kind === 'mapping') return collection.entries;
  if (collection?.kind !== 'list') return undefined;
  return collection.items.map((value, index) => ({ key: textOf(value) ?? String(index), place: value.place, value }));
}

const omit = (body: Node, ...keys: readonly string[]): Node =>
  body.kind === 'mapping' ? { ...body, entries: body.entries.filter(({ key }) => !keys.includes(key)) } : body;

function usesIndex(node: Node): boolean {
  if (node.kind === 'expression') return node.path[0] === 'count' || node.operands.some(usesIndex);
  return (node.kind === 'list' ? node.items : entriesOf(node).map(({ value }) => value)).some(usesIndex);
}

/** Instances that do not use `count.index` are all the same. */
function listCounted(body: Node, length: number): readonly Instance[] {
  if (!(length >= 1 && length <= mostInstances) || !usesIndex(body)) return [{ body }];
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
  if (count !== undefined) return listCounted(body, Number(textOf(resolve(count))));
  const collection = each && resolve(each);
  const isNamed = collection?.kind !== 'list' || collection.items.every(({ kind }) => kind !== 'unresolved');
  const items = (isNamed ? listItems(collection) : undefined) ?? [];
  if (items.length > mostInstances) rejectFile(body.place, `has a for_each with more than ${mostInstances} entries`);
  if (items.length === 0) return [{ body, unevaluated: collection }];
  const rest = omit(body, 'for_each');
  return [...new Map(items.map((item) => [item.key, item])).values()].map((item) => ({
    key: item.key,
    body: bindIterator(rest, 'each', item),
  }));
}

/** The blocks that a `dynamic` block generates. */
export function expandDynamic(entry: SettingEntry, resolve: Resolve): readonly SettingEntry[] {
  const [block] = entry.key === 'dynamic' ? entriesOf(entry.value) : [];
  const [each, content, iterator] = ['for_each', 'content', 'iterator'].map((key) => at(block?.value, key));
  if (block === undefined || each === undefined || content === undefined) return [entry];
  const [name = block.key] = iterator?.kind === 'expression' ? iterator.path : [];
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

const byKey = (one: SettingEntry, other: SettingEntry): number => (one.key < other.key ? -1 : 1);

/** Evaluates a `for` expression. If any key or condition is unknown, so is the whole result. */
export function evaluateLoop(loop: Expression, resolve: Resolve): Node {
  const { path, operands, place } = loop;
  const [collection = unknownValue(place)] = operands.slice(0, 1).map(resolve);
  const [valueName = '', keyName] = path.toReversed();
  const evaluate = (key: Node, value: Node): readonly Node[] =>
    operands
      .slice(1)
      .map((part) => resolve(bind(keyName === undefined ? part : bind(part, keyName, key), valueName, value)));
  // The key of a text is its index in a list and itself in a set, which are not told apart.
  const listKey = ({ key, value }: SettingEntry): Node =>
    collection.kind === 'list' && value.kind === 'scalar' ? unknownValue(place) : scalar(key, place);
  // Terraform goes through a map in the order of its keys.
  const items = collection.kind === 'mapping' ? collection.entries.toSorted(byKey) : listItems(collection);
  const rows = items?.map((item) => evaluate(listKey(item), item.value)) ?? [
    evaluate(unknownValue(place), unknownValue(place)),
  ];
  const kept = rows.filter(([condition]) => textOf(condition) !== 'false');
  const isMap = operands.length === 4;
  const isKnown = ([condition, key]: readonly Node[]): boolean =>
    textOf(condition) === 'true' && (!isMap || textOf(key) !== undefined);
  if (items === undefined || !kept.every(isKnown))
    return recordSources(loop, unknownValue(place), [collection, ...rows.flat()]);
  if (isMap)
    return mapping(
      kept.map(([, key, value = unknownValue(place)]) => ({ key: textOf(key) ?? '', place, value })),
      place,
    );
  return listOf(
    kept.map(([, item = unknownValue(place)]) => item),
    place,
  );
}
