/** The position of a node in a file. Lines and columns start at 1. */
export interface SourcePosition {
  readonly line: number;
  readonly column: number;
  /** The comment that the `observe` command wrote next to the value, which describes the event log that it analysed. */
  readonly counted?: string;
  /** The comment that `measure` wrote next to the value: `measured 2026-06-01 on PostgreSQL 15.20: …`. */
  readonly measured?: string;
}

/** A single value. Files and flags always give the original string; only library callers pass numbers and booleans. */
export interface Scalar {
  readonly kind: 'scalar';
  readonly value: string | number | boolean;
  readonly position?: SourcePosition;
}

/** A key without a value. */
export interface Empty {
  readonly kind: 'empty';
  /** Whether a comment with a key, such as `# kind: log`, stands in place of the value. */
  readonly hasCommentedKey?: boolean;
  readonly position?: SourcePosition;
}

export interface List {
  readonly kind: 'list';
  readonly items: readonly Tree[];
  readonly position?: SourcePosition;
}

export interface Entry {
  readonly key: string;
  readonly keyPosition?: SourcePosition;
  readonly value: Tree;
}

export interface Mapping {
  readonly kind: 'mapping';
  readonly entries: readonly Entry[];
  readonly position?: SourcePosition;
}

/** An unvalidated syntax tree. YAML, JSON, flags and library values are all converted to it before they are checked. */
export type Tree = Scalar | Empty | List | Mapping;

/** Prints the tree on one line, in YAML flow style. */
export function printTree(tree: Tree): string {
  switch (tree.kind) {
    case 'scalar':
      return String(tree.value);
    case 'empty':
      return '';
    case 'list':
      return `[${tree.items.map(printTree).join(', ')}]`;
    default:
      return `{${tree.entries.map(({ key, value }) => `${key}: ${printTree(value)}`).join(', ')}}`;
  }
}

/** The kind of node in words, for an error message: `a list`. */
export function describeNodeKind(tree: Tree): string {
  return { scalar: 'a single value', empty: 'nothing', list: 'a list', mapping: 'a mapping' }[tree.kind];
}

export function scalar(value: string | number | boolean, position?: SourcePosition): Scalar {
  return { kind: 'scalar', value, ...(position && { position }) };
}

/** The prefix of the comment that the `observe` command writes next to each value that it puts in a profile. */
export const observeCommentPrefix = 'observe, ';
