// The tree that every configuration file is parsed into, whatever its syntax, and the limits that the parsers enforce.
import { InputError } from '../../profile/index.ts';

/** A source location: the file's path as messages print it, and a 1-based line number. */
export interface Place {
  readonly file: string;
  readonly line: number;
}

/** The directory of a path with its trailing slash, or an empty string if the path has no directory. */
export const folderOf = (file: string): string => file.slice(0, file.lastIndexOf('/') + 1);

export const isValuesFile = (file: string): boolean => /(?:^|\/)values[^/]*$/.test(file);

/** The default of a variable, which a deployment can replace. */
export interface VariableDefault {
  readonly kind: 'terraform' | 'environment' | 'parameter' | 'helm';
  readonly name: string;
  /** The keys that lead to the value, if the variable is a map or list. */
  readonly path: readonly string[];
  /** The default value as text. Use it only for comparisons and never print it, because it can be a secret. */
  readonly text: string | undefined;
  readonly file: string;
}

export interface SettingScalar {
  readonly kind: 'scalar';
  readonly value: string | number | boolean | null;
  readonly place: Place;
  /** Where the value is defined, if the setting only refers to it, for example through a variable. */
  readonly from?: Place;
  /** The variable defaults that the value was computed from. */
  readonly defaults?: readonly VariableDefault[];
  /** The expression and the values that this value was computed from, if one location in `from` is not enough. */
  readonly sources?: readonly Node[];
  /**
   * Set if the value comes from an environment that the user did not select explicitly. It is the value that applies if
   * that environment is not the deployed one.
   */
  readonly otherwise?: Node;
  /** Terraform may hold the value in another type, such as `"1"` for 1. For null, false means a number. */
  readonly isLoose?: boolean;
}

export interface SettingList {
  readonly kind: 'list';
  readonly items: readonly Node[];
  readonly place: Place;
  /**
   * In Terraform, what the value is if not a tuple. `json`: the string that encodes it. `unordered`: it has these items,
   * but their order and number are not known.
   */
  readonly type?: 'list' | 'set' | 'unordered' | 'json' | undefined;
}

export interface SettingEntry {
  readonly key: string;
  /** The location of the key. */
  readonly place: Place;
  readonly value: Node;
  /** The value is, or is within, a top-level block with a YAML anchor. Such a block is there to be repeated. */
  readonly isTemplate?: true;
}

export interface SettingMapping {
  readonly kind: 'mapping';
  readonly entries: readonly SettingEntry[];
  readonly place: Place;
  /**
   * In Terraform, what the value is if not an object. `json`: the string that encodes it. `map`: it may be a map, whose
   * values share a type. `open`: it may have other keys, or be null.
   */
  readonly type?: 'map' | 'open' | 'json' | undefined;
}

/**
 * An unevaluated reference, function call, operation or string template. The code for its configuration language, such
 * as Terraform or CloudFormation, evaluates it later.
 */
export interface Expression {
  readonly kind: 'expression';
  /** For example `reference`, `template`, `conditional`, `operator +`, `call jsonencode` or `call Ref`. */
  readonly operation: string;
  /**
   * For a reference, its segments, such as `['var', 'max_receives']`. For a `for` expression, its loop variables. For
   * an unsupported expression, its source text.
   */
  readonly path: readonly string[];
  readonly operands: readonly Node[];
  readonly place: Place;
}

/** A value that cannot be determined from the files. */
export interface Unresolved {
  readonly kind: 'unresolved';
  /** The reason, for the user. It may name a variable, but never quotes a value, which could be a secret. */
  readonly why: string;
  /** The names of the variables that the files do not set. */
  readonly variables: readonly string[];
  readonly place: Place;
  /** The expression and the values that the unresolved value depends on. */
  readonly sources?: readonly Node[];
  /** The value is known to be absent, like a missing key, so a fallback such as that of Terraform's `try` applies. */
  readonly isAbsent?: boolean;
  /** The value is null in the files, but a deployment can set it. */
  readonly isNull?: boolean;
  /** If the value is an attribute of a resource, the id of that resource. */
  readonly refersTo?: string;
}

/** A value that refers to another resource in the configuration, such as a queue, function or topic. */
export interface Reference {
  readonly kind: 'resource';
  readonly id: string;
  readonly place: Place;
  /** The resource is disabled, so a fallback such as that of Terraform's `try` applies. */
  readonly isAbsent?: boolean;
  /** The value is the resource itself or an attribute that identifies it, so it is neither null nor empty. */
  readonly isAddress?: boolean;
  /**
   * The value represents all instances of a Terraform `count` or `for_each` that was not expanded, for example because
   * the instances are identical or unknown.
   */
  readonly isList?: boolean;
  /** The number of those instances, if it is known. */
  readonly count?: number | undefined;
  /** The expression that selected the resource, or the block of a Terraform data source. */
  readonly sources?: readonly Node[];
  /**
   * Returns an attribute or instance of the resource. It is evaluated on demand, because two modules can use each
   * other's outputs.
   */
  readonly pick?: (key: string | undefined) => Node;
}

/** A value in a configuration file with its location. The tree does not record what a setting means for a plan. */
export type Node = SettingScalar | SettingList | SettingMapping | Expression | Unresolved | Reference;

export const scalar = (value: SettingScalar['value'], place: Place, from?: Place): SettingScalar => ({
  kind: 'scalar',
  value,
  place,
  ...(from && { from }),
});

export const listOf = (items: readonly Node[], place: Place): SettingList => ({ kind: 'list', items, place });

export const mapping = (entries: readonly SettingEntry[], place: Place): SettingMapping => ({
  kind: 'mapping',
  entries,
  place,
});

export const unresolved = (why: string, place: Place, variables: readonly string[] = []): Unresolved => ({
  kind: 'unresolved',
  why,
  variables,
  place,
});

/**
 * Creates an entry with an unknown value for each match of `names` in a text that assigns nothing in its syntax. Those
 * that are settings are then reported as not read.
 */
export const listUnassigned = (text: string, names: RegExp, place: Place, why: string): readonly SettingEntry[] =>
  [...text.matchAll(names)].map(([key]) => ({
    key,
    place,
    value: traceUnresolved(unresolved(why, place), [scalar(text, place)]),
  }));

/** Records what an unresolved value depends on, so that a comparison with a baseline detects edits to those sources. */
export const traceUnresolved = (result: Node, sources: readonly (Node | undefined)[]): Node =>
  result.kind === 'unresolved' ? { ...result, sources: sources.filter((source) => source !== undefined) } : result;

/** Returns the value at a path of keys. If a key is repeated, the last value applies, as in every supported syntax. */
export function at(node: Node | undefined, ...path: readonly string[]): Node | undefined {
  let current = node;
  for (const key of path) {
    if (current?.kind !== 'mapping') return undefined;
    current = current.entries.findLast((entry) => entry.key === key)?.value;
  }
  return current;
}

/** Returns the value at a path of keys, ignoring case and separators: `QueueName` matches `queue_name`. */
export function findIgnoringCase(node: Node | undefined, ...path: readonly string[]): Node | undefined {
  let current = node;
  for (const key of path) {
    if (current?.kind !== 'mapping') return undefined;
    current = current.entries.findLast((entry) => normalizeSettingName(entry.key) === normalizeSettingName(key))?.value;
  }
  return current;
}

/** Converts a name to lower case and removes its separators, so that its different spellings compare equal. */
export const normalizeSettingName = (name: string): string => name.toLowerCase().replaceAll(/[^a-z0-9]/g, '');

export const textOf = (node: Node | undefined): string | undefined =>
  node?.kind === 'scalar' && node.value !== null ? String(node.value) : undefined;

export const entriesOf = (node: Node | undefined): readonly SettingEntry[] =>
  node?.kind === 'mapping' ? node.entries : [];

export const isNull = (node: Node | undefined): boolean => node?.kind === 'scalar' && node.value === null;

/** Replaces each item of a list, or each value of a mapping. */
export function mapChildren(node: SettingList | SettingMapping, change: (child: Node, key: string) => Node): Node {
  return node.kind === 'list'
    ? { ...node, items: node.items.map((item, index) => change(item, String(index))) }
    : { ...node, entries: node.entries.map((entry) => ({ ...entry, value: change(entry.value, entry.key) })) };
}

/** Keeps one entry for each key, with its last value. */
export const keepLastEntries = (entries: readonly SettingEntry[]): readonly SettingEntry[] => [
  ...new Map(entries.map((entry) => [entry.key, entry])).values(),
];

/** The items of a list. Any other node is treated as a list of one. */
export const itemsOf = (node: Node | undefined): readonly Node[] => {
  if (node?.kind === 'list') return node.items;
  return node === undefined ? [] : [node];
};

/** Yields every mapping in a tree, parents first, with its key path and the location of its key or list item. */
export function* walkMappings(
  node: Node,
  keyPath: readonly string[] = [],
  place: Place = node.place,
): Generator<readonly [SettingMapping, readonly string[], Place]> {
  if (node.kind === 'list') {
    for (const item of node.items) yield* walkMappings(item, keyPath, item.place);
  }
  if (node.kind !== 'mapping') return;
  yield [node, keyPath, place];
  for (const entry of node.entries) yield* walkMappings(entry.value, [...keyPath, entry.key], entry.place);
}

/** The maximum file size. It is far above that of a hand-written configuration, and larger files are rejected. */
export const maxFileBytes = 4 * 1024 * 1024;
/** The maximum number of keys and list items in a file, after YAML aliases are expanded. */
const maxNodes = 100_000;
/** The maximum nesting depth of mappings, lists and expressions. */
export const maxNestingDepth = 64;

/** Throws an `InputError` for a location. The message must not quote the file, which may contain a password. */
export function rejectFile(place: Place, message: string, expected = 'a valid configuration file'): never {
  throw new InputError([{ place: `${place.file}:${place.line}`, position: place, message, expected }]);
}

/**
 * Counts the nodes that a parser creates for one file, and rejects the file if they are too many or nest too deeply.
 */
export class NodeLimit {
  readonly #file: string;
  #nodes = 0;

  constructor(file: string) {
    this.#file = file;
  }

  spend(line: number, depth: number): void {
    this.#nodes += 1;
    if (this.#nodes > maxNodes) rejectFile({ file: this.#file, line }, `has more than ${maxNodes} values`);
    if (depth > maxNestingDepth) rejectFile({ file: this.#file, line }, `nests deeper than ${maxNestingDepth} levels`);
  }
}

/** Converts a character offset in a text to a 1-based line number by binary search. */
export class LineStarts {
  readonly #starts: number[] = [0];

  constructor(text: string) {
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) this.#starts.push(end + 1);
  }

  lineAt(offset: number): number {
    let low = 0;
    let high = this.#starts.length - 1;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.#starts[middle] ?? 0) <= offset) low = middle;
      else high = middle - 1;
    }
    return low + 1;
  }
}

/** One parsed document. A YAML or properties file can contain several. */
export interface TextDocument {
  readonly file: string;
  readonly syntax: string;
  readonly node: Node;
  /** For a file that is embedded in another, such as an `application.yml` in a ConfigMap: the embedded file's name. */
  readonly embedded?: string;
  /** For an embedded file: the name of the Kubernetes resource that holds it. */
  readonly holder?: string | undefined;
  /** Set if the document is not deployed. It is the reason, worded as a clause for use in a message. */
  readonly disabled?: string | undefined;
}

/** Returns the scalar that all nodes share, if any. It resolves a conditional whose branches are all the same. */
export const findCommonValue = ([first, ...others]: readonly (Node | undefined)[]): SettingScalar | undefined =>
  first?.kind === 'scalar' && first.value !== null && others.every((each) => textOf(each) === textOf(first))
    ? first
    : undefined;

export const isEmpty = (node: Node): boolean =>
  itemsOf(node).every((item) => item.kind === 'scalar' && (item.value ?? '') === '');

export function indexBy<Item, Key>(
  items: readonly Item[],
  keyOf: (item: Item) => Key,
): ReadonlyMap<Key, readonly Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item)) ?? [];
    group.push(item);
    groups.set(keyOf(item), group);
  }
  return groups;
}

export const groupByFolder = (documents: readonly TextDocument[]): ReadonlyMap<string, readonly TextDocument[]> =>
  indexBy(documents, ({ file }) => folderOf(file));
