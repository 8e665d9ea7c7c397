import { InputError } from '../../profile/index.ts';

/** Where something stands: a file under the name it was given by, and a line from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
}

export const folderOf = (file: string): string => file.slice(0, file.lastIndexOf('/') + 1);

/** The default of a variable, which a deployment can replace. */
export interface VariableDefault {
  readonly kind: 'terraform' | 'environment' | 'parameter' | 'helm';
  readonly name: string;
  /** The keys that lead to the value, if the variable is a map or list. */
  readonly path: readonly string[];
  /** For comparison only: it can be a secret. */
  readonly text: string | undefined;
  readonly file: string;
}

export interface SettingScalar {
  readonly kind: 'scalar';
  readonly value: string | number | boolean | null;
  readonly place: Place;
  /** Where the value stands when the setting only refers to it. */
  readonly from?: Place;
  /** The defaults that the value was computed from. */
  readonly defaults?: readonly VariableDefault[];
  /** The expression and the values that it was computed from, if `from` cannot tell them all. */
  readonly sources?: readonly Node[];
  /** For the value of an environment that nobody selected: the one that applies without it. */
  readonly otherwise?: Node;
}

export interface SettingList {
  readonly kind: 'list';
  readonly items: readonly Node[];
  readonly place: Place;
}

export interface SettingEntry {
  readonly key: string;
  /** Where the key stands. */
  readonly place: Place;
  readonly value: Node;
}

export interface SettingMapping {
  readonly kind: 'mapping';
  readonly entries: readonly SettingEntry[];
  readonly place: Place;
}

/** What a language computes: a reference, a call, an operation, a text with holes. Its meaning is that of the language. */
export interface Expression {
  readonly kind: 'expression';
  /** `reference`, `template`, `conditional`, `operator +`, or the name of a function (`call jsonencode`, `call Ref`). */
  readonly operation: string;
  /** The words of a reference: `var`, `max_receives`. For an expression that is not evaluated, its text. */
  readonly path: readonly string[];
  readonly operands: readonly Node[];
  readonly place: Place;
}

/** A value that no file gives; `why` names the variable and never its text. */
export interface Unresolved {
  readonly kind: 'unresolved';
  readonly why: string;
  /** The variables that nobody gives. */
  readonly variables: readonly string[];
  readonly place: Place;
  /** The expression and the values that it would be computed from. */
  readonly sources?: readonly Node[];
  /** It is known to have no value, like a missing key, so a fallback for it applies. */
  readonly isAbsent?: boolean;
  /** The id of the resource that it is an attribute of. */
  readonly refersTo?: string;
}

/** A value that is another part of the configuration: a queue, a function, a topic. */
export interface Reference {
  readonly kind: 'resource';
  readonly id: string;
  readonly place: Place;
  /** The resource is disabled, so a fallback for it applies. */
  readonly isAbsent?: boolean;
  /** It is the resource itself or its address, and so neither null nor empty. */
  readonly isAddress?: boolean;
  /** It stands for all instances of a `count` or an unknown `for_each`. */
  readonly isList?: boolean;
  /** The expression that chose it, or the block of a data source. */
  readonly sources?: readonly Node[];
  /** Its attribute or instance. Each is evaluated on demand, because two modules can use outputs of each other. */
  readonly pick?: (key: string | undefined) => Node;
}

/** What all syntaxes have in common: what was said and on which line, not yet what it means. */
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

/** Records what an unresolved value depends on, so that an edit there is noticed although the value is unknown. */
export const traceUnresolved = (result: Node, sources: readonly (Node | undefined)[]): Node =>
  result.kind === 'unresolved' ? { ...result, sources: sources.filter((source) => source !== undefined) } : result;

/** The value of a key; where a key stands twice the last one counts, as in every syntax read here. */
export function at(node: Node | undefined, ...path: readonly string[]): Node | undefined {
  let here = node;
  for (const key of path) {
    if (here?.kind !== 'mapping') return undefined;
    here = here.entries.findLast((entry) => entry.key === key)?.value;
  }
  return here;
}

/** The value of a key whatever its case and separators (`QueueName`, `queue_name`). */
export function loosely(node: Node | undefined, ...path: readonly string[]): Node | undefined {
  let here = node;
  for (const key of path) {
    if (here?.kind !== 'mapping') return undefined;
    here = here.entries.findLast((entry) => plain(entry.key) === plain(key))?.value;
  }
  return here;
}

/** A name without what spellings differ in: case, dots, dashes, underscores. */
export const plain = (name: string): string => name.toLowerCase().replaceAll(/[^a-z0-9]/g, '');

export const textOf = (node: Node | undefined): string | undefined =>
  node?.kind === 'scalar' && node.value !== null ? String(node.value) : undefined;

export const entriesOf = (node: Node | undefined): readonly SettingEntry[] =>
  node?.kind === 'mapping' ? node.entries : [];

export const itemsOf = (node: Node | undefined): readonly Node[] => {
  if (node?.kind === 'list') return node.items;
  return node === undefined ? [] : [node];
};

/** Every mapping of a tree with the keys that lead to it and the place of the last of them, the outermost first. */
export function* mappings(
  node: Node,
  above: readonly string[] = [],
  place: Place = node.place,
): Generator<readonly [SettingMapping, readonly string[], Place]> {
  if (node.kind === 'list') {
    for (const item of node.items) yield* mappings(item, above, item.place);
  }
  if (node.kind !== 'mapping') return;
  yield [node, above, place];
  for (const entry of node.entries) yield* mappings(entry.value, [...above, entry.key], entry.place);
}

/** Larger than any configuration that a person wrote: the rest of a file is not looked at. */
export const mostBytes = 4 * 1024 * 1024;
/** Keys and items of one file, counted after anchors are followed. */
const mostNodes = 100_000;
/** Mappings within mappings. */
export const deepest = 64;

/** Refuses a file at a place. The message never quotes the file: what stands there may be a password. */
export function refuse(place: Place, message: string, expected = 'a valid configuration file'): never {
  throw new InputError([{ place: `${place.file}:${place.line}`, position: place, message, expected }]);
}

/** Counts what a reader makes of one file, and stops it where no configuration goes on. */
export class NodeLimit {
  readonly #file: string;
  #nodes = 0;

  constructor(file: string) {
    this.#file = file;
  }

  spend(line: number, depth: number): void {
    this.#nodes += 1;
    if (this.#nodes > mostNodes) refuse({ file: this.#file, line }, `has more than ${mostNodes} values`);
    if (depth > deepest) refuse({ file: this.#file, line }, `nests deeper than ${deepest} levels`);
  }
}

/** Line of an offset in a text, by bisection. */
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

/** One document of a file. */
export interface TextDocument {
  readonly file: string;
  readonly syntax: string;
  readonly node: Node;
  /** For a file that stands in another one, such as an `application.yml` in a ConfigMap: its own name. */
  readonly embedded?: string;
  /** Why it is not deployed, as a clause. */
  readonly disabled?: string | undefined;
}

/** The value of a choice that cannot be evaluated, if all its outcomes are the same. */
export const findCommonValue = ([first, ...others]: readonly (Node | undefined)[]): SettingScalar | undefined =>
  first?.kind === 'scalar' && first.value !== null && others.every((each) => textOf(each) === textOf(first))
    ? first
    : undefined;

export const isEmpty = (node: Node): boolean =>
  itemsOf(node).every((item) => item.kind === 'scalar' && (item.value ?? '') === '');
