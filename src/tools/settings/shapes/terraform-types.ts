// Terraform converts a value to the declared type of its variable, and the results of a conditional to a common type.
// A function returns undefined where Terraform would fail.
import {
  entriesOf,
  itemsOf,
  type Node,
  scalar,
  type SettingEntry,
  type SettingList,
  type SettingMapping,
  type SettingScalar,
  textOf,
} from '../tree.ts';
import {
  isCollection,
  isOpen,
  isUnset,
  listValues,
  readKey,
  type Resolve,
  toBoolean,
  toNumber,
  toText,
} from './terraform-values.ts';

/**
 * `any` converts nothing. `wider` is the common type with a value that is not known, and `unknown` a declared type that
 * is not known, which can also add and drop attributes.
 */
export type Type =
  | { readonly kind: 'string' | 'number' | 'bool' | 'any' | 'wider' | 'unknown' }
  | { readonly kind: 'list' | 'set' | 'map'; readonly element: Type }
  | { readonly kind: 'tuple'; readonly items: readonly Type[] }
  | { readonly kind: 'object'; readonly attributes: ReadonlyMap<string, Attribute> };

interface Attribute {
  readonly type: Type;
  /** Set for an optional attribute. */
  readonly fallback?: SettingEntry;
}

const [primitives, collections] = [['string', 'number', 'bool', 'any'] as const, ['list', 'set', 'map'] as const];

/** Reads the `type` of a variable. `resolve` evaluates the defaults of optional attributes. */
export function readType(node: Node | undefined, resolve: Resolve): Type {
  if (node === undefined) return { kind: 'any' };
  if (node.kind !== 'expression') return readTypeName(textOf(node) ?? '');
  const [name, [inner]] = [node.operation.replace('call ', ''), node.operands];
  if (name === 'reference') return readTypeName(node.path.join('.'));
  if (name === 'optional') return readType(inner, resolve);
  if (name === 'tuple') return { kind: 'tuple', items: itemsOf(inner).map((item) => readType(item, resolve)) };
  if (name === 'object')
    return {
      kind: 'object',
      attributes: new Map(entriesOf(inner).map((each) => [each.key, readAttribute(each, resolve)])),
    };
  const kind = collections.find((each) => each === name);
  return kind === undefined ? { kind: 'unknown' } : { kind, element: readType(inner, resolve) };
}

function readAttribute({ key, place, value }: SettingEntry, resolve: Resolve): Attribute {
  const type = readType(value, resolve);
  if (value.kind !== 'expression' || value.operation !== 'call optional') return { type };
  return { type, fallback: { key, place, value: resolve(value.operands[1] ?? scalar(null, place)) } };
}

/** Reads a keyword, or the string in which the JSON syntax writes a type. */
function readTypeName(text: string): Type {
  const [, name, inner = 'any'] = /^(\w+)(?:\((.{1,200})\))?$/.exec(text) ?? [];
  const kind = collections.find((each) => each === name);
  return kind
    ? { kind, element: readTypeName(inner) }
    : { kind: primitives.find((each) => each === name) ?? 'unknown' };
}

/** The type to which Terraform converts values that must share one. */
export function findCommonType(values: readonly Node[]): Type | undefined {
  const typed = values.filter((value) => value.kind !== 'scalar' || value.value !== null || value.isLoose === true);
  if (typed.length === 0) return { kind: 'any' };
  const kinds = new Set(typed.map(classify));
  if (kinds.has('wider')) return { kind: 'wider' };
  if (kinds.has('list') || kinds.has('mapping'))
    return kinds.size === 1 ? findCollectionType(typed.filter(isCollection)) : undefined;
  if (kinds.has('string')) return { kind: 'string' };
  return kinds.size === 1 ? { kind: 'any' } : undefined;
}

function classify(value: Node): string {
  if (value.kind === 'scalar') return value.isLoose === true ? 'wider' : typeof value.value;
  if (value.kind !== 'list' && value.kind !== 'mapping') return 'wider';
  if (value.type === 'json') return 'string';
  // An empty list or map still has an element type.
  return isOpen(value) || (value.type !== undefined && listValues(value).length === 0) ? 'wider' : value.kind;
}

/** Tuples of one length and objects with the same keys keep their shape. Others become lists and maps. */
function findCollectionType(all: readonly (SettingList | SettingMapping)[]): Type | undefined {
  const groups = new Map<string, Node[]>();
  for (const each of all) {
    const pairs =
      each.kind === 'list' ? [...each.items.entries()] : each.entries.map(({ key, value }) => [key, value] as const);
    for (const [key, value] of pairs) {
      const group = groups.get(String(key)) ?? [];
      group.push(value);
      groups.set(String(key), group);
    }
  }
  const isList = all[0]?.kind === 'list';
  if (all.every((each) => each.type === undefined && listValues(each).length === groups.size)) {
    const attributes = [...groups].flatMap(([key, group]) => {
      const type = findCommonType(group);
      return type === undefined ? [] : [[key, { type }] as const];
    });
    if (attributes.length < groups.size) return undefined;
    return isList
      ? { kind: 'tuple', items: attributes.map(([, { type }]) => type) }
      : { kind: 'object', attributes: new Map(attributes) };
  }
  const element = findCommonType(all.flatMap(listValues));
  if (element === undefined || !isList) return element && { kind: 'map', element };
  if (all.every(({ type }) => type === undefined || type === 'list')) return { kind: 'list', element };
  const isSet = all.every((each) => each.type === 'set' || (each.type === undefined && listValues(each).length === 0));
  return isSet ? { kind: 'set', element } : { kind: 'wider' };
}

/** Converts a value to the type that it shares with others. */
export function unify(value: Node, others: readonly Node[]): Node | undefined {
  const type = findCommonType([value, ...others]);
  return type && convert(value, type);
}

/** Marks what a conversion to a type that is not known could have changed. */
export function loosen(value: Node, kind: 'wider' | 'unknown'): Node {
  if (value.kind === 'scalar') {
    const isText = typeof value.value === 'string' && !/^(?:true|false|[+-]?[\d.][\d.eE+-]*)$/.test(value.value);
    return isText ? value : { ...value, isLoose: true };
  }
  if (!isCollection(value)) return value;
  if (value.kind === 'list')
    return { ...value, type: 'unordered', items: value.items.map((item) => loosen(item, kind)) };
  const entries = value.entries.map((entry) => ({ ...entry, value: loosen(entry.value, kind) }));
  return { ...value, entries, type: kind === 'unknown' || isOpen(value) ? 'open' : 'map' };
}

export function convert(value: Node, type: Type): Node | undefined {
  if (type.kind === 'any' || value.kind === 'unresolved' || value.kind === 'resource') return value;
  if (type.kind === 'wider' || type.kind === 'unknown') return loosen(value, type.kind);
  if (value.kind === 'scalar') return convertScalar(value, type);
  if (!isCollection(value)) return type.kind === 'string' ? value : undefined;
  if (isOpen(value)) return value;
  return value.kind === 'list' ? convertList(value, type) : convertMapping(value, type);
}

function convertScalar(node: SettingScalar, { kind }: Type): Node | undefined {
  // A null number or bool never widens another value.
  if (node.value === null) return { ...node, isLoose: kind !== 'number' && kind !== 'bool' };
  if (kind === 'string' && toText(node) === undefined) return { ...node, isLoose: true };
  const value =
    kind === 'string'
      ? toText(node)
      : kind === 'number'
        ? toNumber(node)
        : kind === 'bool'
          ? toBoolean(node)
          : undefined;
  return value === undefined ? undefined : { ...node, value, isLoose: false };
}

const keepComplete = <Item>(items: readonly (Item | undefined)[]): readonly Item[] | undefined =>
  items.includes(undefined) ? undefined : items.filter((item) => item !== undefined);

const hasAny = (type: Type): boolean =>
  type.kind === 'any' ||
  ('element' in type && hasAny(type.element)) ||
  ('items' in type && type.items.some(hasAny)) ||
  ('attributes' in type && [...type.attributes.values()].some((attribute) => hasAny(attribute.type)));

/** The elements of a list, set or map share one type, even where it is declared as `any`. */
function convertElements(values: readonly Node[], element: Type): readonly Node[] | undefined {
  const converted = keepComplete(values.map((value) => convert(value, element)));
  if (converted === undefined || !hasAny(element)) return converted;
  const common = findCommonType(converted);
  return common && keepComplete(converted.map((value) => convert(value, common)));
}

function convertList(list: SettingList, type: Type): Node | undefined {
  if (type.kind === 'tuple') {
    const items = keepComplete(list.items.map((item, index) => convert(item, type.items[index] ?? { kind: 'any' })));
    return items && { ...list, items };
  }
  if (type.kind !== 'list' && type.kind !== 'set') return undefined;
  const items = convertElements(list.items, type.element);
  if (items === undefined) return undefined;
  const isUnordered = list.type === 'unordered' || (list.type === 'set' && items.length > 1);
  if (type.kind === 'list') return { ...list, items, type: isUnordered ? 'unordered' : 'list' };
  // Only plain values are compared, so the size of any other set is not known.
  const distinct = new Map(items.map((item) => [item.kind === 'scalar' ? item.value : item, item]));
  const isCounted =
    items.length < 2 || items.every((item) => readKey(item) !== undefined && classify(item) !== 'wider');
  const isCertain = isCounted && (list.type !== 'unordered' || items.every((item) => readKey(item) !== undefined));
  return { ...list, items: [...distinct.values()], type: isCertain ? 'set' : 'unordered' };
}

function convertMapping(node: SettingMapping, type: Type): Node | undefined {
  if (type.kind === 'map') {
    const values = convertElements(listValues(node), type.element);
    const entries = node.entries.map((entry, index) => ({ ...entry, value: values?.[index] ?? entry.value }));
    return values && { ...node, entries, type: 'map' };
  }
  if (type.kind !== 'object') return undefined;
  const given = new Map(node.entries.map((entry) => [entry.key, entry]));
  const entries = keepComplete(
    [...type.attributes].map(([key, { type: own, fallback }]) => {
      const found = given.get(key);
      const entry = found === undefined || isUnset(found.value) ? (fallback ?? found) : found;
      const value = entry && convert(entry.value, own);
      return value && { ...entry, value };
    }),
  );
  return entries && { ...node, entries, type: undefined };
}
