// Terraform converts a value to the declared type of its variable. It also converts values that must share a type, such
// as the results of a conditional. That type is not computed: what it could change is marked as uncertain.
import {
  entriesOf,
  isNull,
  type Node,
  scalar,
  type SettingEntry,
  type SettingList,
  textOf,
  traceUnresolved,
} from '../tree.ts';
import {
  isCollection,
  isOpen,
  isOrdered,
  isUnset,
  listValues,
  readKey,
  type Resolve,
  toBoolean,
  toNumber,
  toText,
  unknownValue,
} from './terraform-values.ts';

/** `any` converts nothing. `unknown` is a type that is not read, which can also add and drop attributes. */
export type Type =
  | { readonly kind: 'string' | 'number' | 'bool' | 'any' | 'unknown' }
  | { readonly kind: 'list' | 'set' | 'map'; readonly element: Type }
  | { readonly kind: 'object'; readonly attributes: readonly Attribute[] };

interface Attribute {
  readonly key: string;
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
  if (name === 'object')
    return { kind: name, attributes: entriesOf(inner).map((each) => readAttribute(each, resolve)) };
  const kind = collections.find((each) => each === name);
  return kind === undefined ? { kind: 'unknown' } : { kind, element: readType(inner, resolve) };
}

function readAttribute({ key, place, value }: SettingEntry, resolve: Resolve): Attribute {
  const type = readType(value, resolve);
  if (value.kind !== 'expression' || value.operation !== 'call optional') return { key, type };
  return { key, type, fallback: { key, place, value: resolve(value.operands[1] ?? scalar(null, place)) } };
}

/** Reads a keyword, or the string in which the JSON syntax writes a type. */
function readTypeName(text: string): Type {
  const [, name, inner = 'any'] = /^(\w+)(?:\((.{1,200})\))?$/.exec(text) ?? [];
  const kind = collections.find((each) => each === name);
  return kind
    ? { kind, element: readTypeName(inner) }
    : { kind: primitives.find((each) => each === name) ?? 'unknown' };
}

/** Each instance of a `for_each` can ask for the same large collection. */
const loosened = { map: new WeakMap<Node, Node>(), open: new WeakMap<Node, Node>() };

/** Marks what a conversion to a type that is not known could have changed. `type` is what an object can become. */
export function loosen(value: Node, type: 'map' | 'open' = 'map'): Node {
  if (value.kind === 'scalar')
    return /^(?:null|true|false|[+-]?[\d.][\d.eE+-]*)$/.test(String(value.value)) ? { ...value, isLoose: true } : value;
  if (!isCollection(value)) return value;
  const result =
    loosened[type].get(value) ??
    (value.kind === 'list'
      ? { ...value, type: 'unordered', items: value.items.map((item) => loosen(item, type)) }
      : {
          ...value,
          type: isOpen(value) ? 'open' : type,
          entries: value.entries.map((entry) => ({ ...entry, value: loosen(entry.value, type) })),
        });
  loosened[type].set(value, result);
  return result;
}

function classify(value: Node): string | undefined {
  if (value.kind !== 'scalar' || value.isLoose === true) return undefined;
  return isNull(value) ? (value.isLoose === false ? 'number' : undefined) : typeof value.value;
}

/** Whether the values are certainly all strings, all numbers or all bools. */
export function haveOneType(values: readonly Node[]): boolean {
  const kinds = new Set(values.map(classify));
  return kinds.size < 2 && !kinds.has(undefined);
}

const isSequence = (value: Node): boolean => value.kind === 'list' && (value.type ?? 'list') === 'list';

const isEmptyLiteral = (value: Node): boolean =>
  isCollection(value) && value.type === undefined && (value.kind === 'list' ? value.items : value.entries).length === 0;

/** A value that must share its type with others. It is certain only where they plainly have that type already. */
export function shareType(value: Node, others: readonly Node[]): Node {
  if (!isCollection(value)) return haveOneType([value, ...others]) ? value : loosen(value);
  if (value.type !== undefined && value.type !== 'unordered' && others.every(isEmptyLiteral)) return value;
  const result = loosen(value);
  // A list that shares its type with a set can become one.
  return result.kind === 'list' && [value, ...others].every(isSequence) ? { ...result, type: 'list' } : result;
}

/** A part on which Terraform would fail is unresolved. */
export function convert(value: Node, type: Type): Node {
  if (type.kind === 'any' || value.kind === 'unresolved' || value.kind === 'resource') return value;
  if (type.kind === 'unknown') return loosen(value, 'open');
  const fail = (): Node => traceUnresolved(unknownValue(value.place), [value]);
  if (value.kind === 'scalar') {
    if (value.value === null) return { ...value, isLoose: type.kind !== 'number' };
    const read = { string: toText, number: toNumber, bool: toBoolean };
    const converted = 'element' in type || 'attributes' in type ? undefined : read[type.kind](value);
    return converted === undefined ? fail() : { ...value, value: converted, isLoose: false };
  }
  if (!isCollection(value)) return type.kind === 'string' ? value : fail();
  if (isOpen(value)) return value;
  if (value.kind === 'list') {
    if (type.kind !== 'list' && type.kind !== 'set') return fail();
    const items = convertElements(value.items, type.element);
    return type.kind === 'set'
      ? makeSet(value, items)
      : { ...value, items, type: isOrdered(value) ? 'list' : 'unordered' };
  }
  if (type.kind === 'object')
    return { ...value, type: undefined, entries: type.attributes.map((each) => convertAttribute(value, each)) };
  if (type.kind !== 'map') return fail();
  const values = convertElements(listValues(value), type.element);
  const entries = value.entries.map((entry, index) => ({ ...entry, value: values[index] ?? entry.value }));
  return { ...value, type: 'map', entries };
}

const hasAny = (type: Type): boolean =>
  'attributes' in type
    ? type.attributes.some((each) => hasAny(each.type))
    : 'element' in type
      ? hasAny(type.element)
      : type.kind === 'any';

/** The elements of a list, set or map share one type, even where it is declared as `any`. */
function convertElements(values: readonly Node[], element: Type): readonly Node[] {
  const converted = values.map((value) => convert(value, element));
  const isSettled = !hasAny(element) || values.length < 2 || haveOneType(converted);
  return isSettled ? converted : converted.map((value) => loosen(value));
}

/** Only plain values are compared, so the size of any other set is not known. */
function makeSet(list: SettingList, items: readonly Node[]): Node {
  const distinct = new Map(items.map((item) => [readKey(item) ?? item, item]));
  const isCounted =
    list.type !== 'unordered' && haveOneType(items) && items.every((item) => readKey(item) !== undefined);
  return { ...list, items: [...distinct.values()], type: isCounted ? 'set' : 'unordered' };
}

function convertAttribute(object: Node, { key, type, fallback }: Attribute): SettingEntry {
  const given = entriesOf(object).findLast((entry) => entry.key === key);
  const entry = given === undefined || isUnset(given.value) ? (fallback ?? given) : given;
  if (entry === undefined) return { key, place: object.place, value: unknownValue(object.place) };
  return { ...entry, value: convert(entry.value, type) };
}
