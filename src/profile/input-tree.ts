import type { InputDeclaration } from '../model/inputs.ts';
import type { FaultList } from './fault-list.ts';
import { InputError } from '../errors/input-error.ts';
import { type Entry, scalar, type Tree } from './tree.ts';
import type { Provenance } from './provenance.ts';
import { readYaml } from './yaml-tree.ts';
import type { ShortValues } from './short-names.ts';

/** An input value from the command line. */
export interface FlagValue {
  /** The flag as typed, with its dashes: `--throughput` or `--set`. */
  readonly flag: string;
  /** The profile key that the flag sets: `throughput` or `workload.throughput`. */
  readonly path: string;
  /** The value as typed. */
  readonly text: string;
  /**
   * What the user typed, if it was a system's native setting such as `max.poll.records`. `path` and `text` are then the
   * equivalent input and value.
   */
  readonly setting?: { readonly name: string; readonly text: string };
  /**
   * Present if the native setting maps directly to the input, so that advice can name the setting instead. `unit` is
   * the unit that the setting assumes for a plain number.
   */
  readonly sameValue?: { readonly unit: string };
}

/** Splits the argument of `--set`, `path=value`. Throws an InputError when there is no `=` or no path before it. */
export const readSetArgument = (argument: string): FlagValue => readAssignment('--set', argument, 'window=24h');

/** Splits the `path=value` argument of any flag. `example` is a valid argument for the error message. */
export function readAssignment(flag: string, argument: string, example: string): FlagValue {
  const equals = argument.indexOf('=');
  const path = argument.slice(0, Math.max(equals, 0)).trim();
  if (path === '') {
    throw new InputError([
      {
        place: flag,
        given: argument,
        message: `"${argument}" has no ${equals < 0 ? 'equals sign' : 'key before the equals sign'}`,
        expected: 'KEY=VALUE, where KEY is a profile key',
        example: `${flag} ${example}`,
      },
    ]);
  }
  return { flag, path, text: argument.slice(equals + 1).trim() };
}

/**
 * Parses the value of a flag. Lists and sections may be written as YAML (`[30 s, 5 min]`, `{type: uuid}`), and lists
 * also as comma-separated items. For invalid YAML, adds the error to `faults` and returns undefined.
 */
export function parseFlagValue(
  text: string,
  declaration: InputDeclaration | undefined,
  provenance: Provenance,
  faults: FaultList,
): Tree | undefined {
  const trimmed = text.trim();
  if (trimmed === '') return { kind: 'empty' };
  const isScalar = declaration !== undefined && !isListInput(declaration);
  if (!isScalar && /^[[{]/.test(trimmed)) {
    const tree = readYaml(trimmed, provenance, faults);
    return tree && withoutPositions(tree);
  }
  if (declaration === undefined || isScalar) return scalar(trimmed);
  return { kind: 'list', items: trimmed.split(ITEM_SEPARATOR).map((item) => scalar(item)) };
}

export const isListInput = ({ kind }: InputDeclaration): boolean =>
  !['quantity', 'choice', 'switch', 'text'].includes(kind);

/**
 * A comma that separates items: before a space, or after a unit (`30s,5min`). The one in `1,5 h` is a decimal comma.
 */
const ITEM_SEPARATOR = /\s*,\s+|(?<=[a-z%])\s*,/i;

/** Removes line and column numbers, which would be misleading in an error about a flag. */
function withoutPositions(tree: Tree): Tree {
  switch (tree.kind) {
    case 'scalar':
      return scalar(tree.value);
    case 'empty':
      return { kind: 'empty' };
    case 'list':
      return { kind: 'list', items: tree.items.map(withoutPositions) };
    default:
      return {
        kind: 'mapping',
        entries: tree.entries.map(({ key, value }) => ({ key, value: withoutPositions(value) })),
      };
  }
}

/** Input values for the library, nested like a profile. A quantity is a number in base units or text such as `7 d`. */
export interface ProfileValues {
  readonly [key: string]: ProfileValue;
}

export type ProfileValue =
  string | number | boolean | null | undefined | readonly ProfileValue[] | { readonly [key: string]: ProfileValue };

/** These names can also be sections, or take a name from a catalogue. */
type UncheckedKey = 'source' | 'effect' | 'cost' | 'design' | 'library';

/** A design is checked if it is a literal. Any other string is checked at run time. */
type CheckedDesign<Values> = Values extends { readonly design: infer Name extends string }
  ? string extends Name
    ? unknown
    : Pick<ShortValues, 'design'>
  : unknown;

/**
 * Type-checks the values of short names such as `window`. An object with an index signature has no known keys, so it is
 * validated only at run time.
 */
export type CheckedValues<Values> = string extends keyof Values
  ? unknown
  : ProfileValues & Omit<ShortValues, UncheckedKey> & CheckedDesign<Values>;

/** The nesting limit, well above the depth of any valid profile. */
const MAX_DEPTH = 32;

/**
 * Converts library values to a tree. Undefined properties are skipped. A circular or too deeply nested object becomes
 * an empty node.
 */
export function valuesToTree(value: ProfileValue, ancestors: readonly object[] = []): Tree {
  if (value === null || value === undefined) return { kind: 'empty' };
  if (typeof value !== 'object') return scalar(value);
  if (ancestors.length > MAX_DEPTH || ancestors.includes(value)) return { kind: 'empty' };
  const lineage = [...ancestors, value];
  if (isList(value)) return { kind: 'list', items: value.map((item) => valuesToTree(item, lineage)) };
  const entries: Entry[] = Object.entries(value)
    .filter(([, entry]) => entry !== undefined)
    .map(([key, entry]) => ({ key, value: valuesToTree(entry, lineage) }));
  return { kind: 'mapping', entries };
}

// Array.isArray does not narrow a readonly array.
function isList(value: object): value is readonly ProfileValue[] {
  return Array.isArray(value);
}
