import type { InputDeclaration } from '../model/inputs.ts';
import type { FaultList } from './fault-list.ts';
import { InputError } from '../errors/input-error.ts';
import { type Entry, scalar, type Tree } from './tree.ts';
import type { Provenance } from './provenance.ts';
import { readYaml } from './yaml-tree.ts';
import type { ShortValues } from './short-names.ts';

/** One value of the command line. */
export interface FlagValue {
  /** The flag as typed, with its dashes: `--throughput`, or `--set`, which is named together with its path. */
  readonly flag: string;
  /** The key of the profile that it gives: `throughput` or `workload.throughput`. */
  readonly path: string;
  /** The value as typed. */
  readonly text: string;
  /** What was typed, if `path` and `text` were converted from a system's own setting. */
  readonly setting?: { readonly name: string; readonly text: string };
  /** The setting has the same value as the input, so advice can use its name. `unit` is that of a bare number. */
  readonly sameValue?: { readonly unit: string };
}

/** Splits the argument of `--set`, `path=value`. Throws an InputError when there is no `=` or no path before it. */
export const readSetting = (argument: string): FlagValue => readAssignment('--set', argument, 'window=24h');

/** The same for another flag that names a path. */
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
 * The tree that a flag's text stands for. Lists and sections may be written as YAML (`[30 s, 5 min]`, `{type: uuid}`),
 * lists also as words between commas. Without a tree, `faults` has been told why.
 */
export function flagTree(
  text: string,
  declaration: InputDeclaration | undefined,
  provenance: Provenance,
  faults: FaultList,
): Tree | undefined {
  const words = text.trim();
  if (words === '') return { kind: 'empty' };
  const single = declaration !== undefined && SINGLE.has(declaration.kind);
  if (!single && /^[[{]/.test(words)) {
    const tree = readYaml(words, provenance, faults);
    return tree && withoutPositions(tree);
  }
  if (declaration === undefined || single) return scalar(words);
  return { kind: 'list', items: words.split(BETWEEN_ITEMS).map((item) => scalar(item)) };
}

const SINGLE: ReadonlySet<string> = new Set(['quantity', 'choice', 'switch', 'text']);

/** A comma that can be no decimal comma: one with a space after it, or one after a letter (`30s,5min`). */
const BETWEEN_ITEMS = /\s*,\s+|(?<=[a-z%])\s*,/i;

/** The place of a flag is the flag; lines and columns within its text would mislead. */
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

/** Values as a program passes them: sections by name, numbers in base units or text as a person would write it. */
export interface ProfileValues {
  readonly [key: string]: ProfileValue;
}

export type ProfileValue =
  string | number | boolean | null | undefined | readonly ProfileValue[] | { readonly [key: string]: ProfileValue };

/** Released programs can have a value of any type under these keys. */
type OpenKey = 'source' | 'effect' | 'cost' | 'design' | 'library';

/** The types of the short names. A record whose keys are not known is checked only when it is loaded. */
export type CheckedValues<Values> = string extends keyof Values ? unknown : ProfileValues & Omit<ShortValues, OpenKey>;

/** Deeper than any profile. */
const DEEPEST = 32;

/** The tree of a program's values. What is undefined was not said; what nests too deep, or holds itself, is empty. */
export function programTree(value: ProfileValue, above: readonly object[] = []): Tree {
  if (value === null || value === undefined) return { kind: 'empty' };
  if (typeof value !== 'object') return scalar(value);
  if (above.length > DEEPEST || above.includes(value)) return { kind: 'empty' };
  const here = [...above, value];
  if (isList(value)) return { kind: 'list', items: value.map((item) => programTree(item, here)) };
  const entries: Entry[] = Object.entries(value)
    .filter(([, entry]) => entry !== undefined)
    .map(([key, entry]) => ({ key, value: programTree(entry, here) }));
  return { kind: 'mapping', entries };
}

// Array.isArray does not narrow a readonly array.
function isList(value: object): value is readonly ProfileValue[] {
  return Array.isArray(value);
}
