// Terraform repeats a block or an expression with `for_each`, `dynamic` and `for`. Each binds a name to every item.
import {
  at,
  entriesOf,
  type Expression,
  listOf,
  mapping,
  type Node,
  type Place,
  refuse,
  scalar,
  type SettingEntry,
  textOf,
} from '../tree.ts';
import { addCondition } from '../variables/defaults.ts';
import { pick, trace, unknown } from './terraform-operations.ts';

type Resolve = (node: Node) => Node;

/** One instance of a resource or module call. */
export interface Instance {
  /** With `each` filled in. */
  readonly body: Node;
  readonly key?: string;
  /** Where its key is written. The keys that one expression computes share a place. */
  readonly place?: Place;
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

/** One instance for each entry of a `for_each` that the files determine, or else a single one. */
export function listInstances(block: Node, resolve: Resolve): readonly Instance[] {
  const body = omit(block, 'depends_on');
  const each = at(body, 'for_each');
  const collection = each && resolve(each);
  const isNamed = collection?.kind !== 'list' || collection.items.every(({ kind }) => kind === 'scalar');
  const items = (isNamed ? listItems(collection) : undefined) ?? [];
  if (items.length > mostInstances) refuse(body.place, `has a for_each with more than ${mostInstances} entries`);
  if (items.length === 0) return [{ body, unevaluated: collection }];
  const rest = omit(body, 'for_each');
  return [...new Map(items.map((item) => [item.key, item])).values()].map((item) => ({
    key: item.key,
    place: item.place,
    body: bindIterator(rest, 'each', item),
  }));
}

/** The blocks that a `dynamic` block generates. It is kept as it is if their number is unknown. */
export function expandDynamic(entry: SettingEntry, resolve: Resolve): readonly SettingEntry[] {
  const [block] = entry.key === 'dynamic' ? entriesOf(entry.value) : [];
  const [each, content, iterator] = ['for_each', 'content', 'iterator'].map((key) => at(block?.value, key));
  const items = each && listItems(resolve(each));
  if (block === undefined || each === undefined || content === undefined || items === undefined) return [entry];
  const [name = block.key] = iterator?.kind === 'expression' ? iterator.path : [];
  const [condition] = each.kind === 'expression' && each.operation === 'conditional' ? each.operands : [];
  return items.map((item) => {
    const value = resolve(bindIterator(content, name, item));
    return { ...block, value: condition ? addCondition(value, resolve(condition)) : value };
  });
}

const byKey = (one: SettingEntry, other: SettingEntry): number => (one.key < other.key ? -1 : 1);

/** Evaluates a `for` expression. If any key or condition is unknown, so is the whole result. */
export function evaluateLoop(loop: Expression, resolve: Resolve): Node {
  const { path, operands, place } = loop;
  const [collection = unknown(place)] = operands.slice(0, 1).map(resolve);
  const [valueName = '', keyName] = path.toReversed();
  const evaluate = (key: Node, value: Node): readonly Node[] =>
    operands
      .slice(1)
      .map((part) => resolve(bind(keyName === undefined ? part : bind(part, keyName, key), valueName, value)));
  // The key is an index in a list and the item in a set, which are not told apart.
  const listKey = (key: string): Node => (collection.kind === 'list' ? unknown(place) : scalar(key, place));
  // Terraform goes through a map in the order of its keys.
  const items = collection.kind === 'mapping' ? collection.entries.toSorted(byKey) : listItems(collection);
  const rows = items?.map(({ key, value }) => evaluate(listKey(key), value)) ?? [
    evaluate(unknown(place), unknown(place)),
  ];
  const kept = rows.filter(([condition]) => textOf(condition) !== 'false');
  const isMap = operands.length === 4;
  const isKnown = ([condition, key]: readonly Node[]): boolean =>
    textOf(condition) === 'true' && (!isMap || textOf(key) !== undefined);
  if (items === undefined || !kept.every(isKnown)) return trace(loop, unknown(place), [collection, ...rows.flat()]);
  if (isMap)
    return mapping(
      kept.map(([, key, value = unknown(place)]) => ({ key: textOf(key) ?? '', place, value })),
      place,
    );
  return listOf(
    kept.map(([, item = unknown(place)]) => ({ ...item, place })),
    place,
  );
}
