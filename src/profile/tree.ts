/** A place in a text, both from 1. */
export interface SourcePosition {
  readonly line: number;
  readonly column: number;
  /** Where a value was counted, when `observe` wrote it with that comment. */
  readonly counted?: string;
  /** The comment that `measure` wrote next to the value: `measured 2026-06-01 on PostgreSQL 15.20: …`. */
  readonly measured?: string;
}

/** A word or number. Texts keep it as it was written; only a program gives numbers and booleans. */
export interface Scalar {
  readonly kind: 'scalar';
  readonly value: string | number | boolean;
  readonly position?: SourcePosition;
}

/** A key without a value. */
export interface Empty {
  readonly kind: 'empty';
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

/** What YAML, JSON, a flag and a program have in common: the shape of what was said, not yet its meaning. */
export type Tree = Scalar | Empty | List | Mapping;

/** The tree in one line, as YAML would write it in flow form. */
export function written(tree: Tree): string {
  switch (tree.kind) {
    case 'scalar':
      return String(tree.value);
    case 'empty':
      return '';
    case 'list':
      return `[${tree.items.map(written).join(', ')}]`;
    default:
      return `{${tree.entries.map(({ key, value }) => `${key}: ${written(value)}`).join(', ')}}`;
  }
}

/** What the tree is, for a message: `a list`. */
export function shapeName(tree: Tree): string {
  return { scalar: 'a single value', empty: 'nothing', list: 'a list', mapping: 'a mapping' }[tree.kind];
}

/** A scalar with an optional position, without an undefined in it. */
export function scalar(value: string | number | boolean, position?: SourcePosition): Scalar {
  return { kind: 'scalar', value, ...(position && { position }) };
}

/** How the comments of `observe` begin, by which a profile knows that a value was counted. */
export const countedComment = 'observe, ';
