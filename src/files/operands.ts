// Expands file operands for every command, so that they mean the same on every platform.
import { existsSync, type Stats, statSync } from 'node:fs';
import nativePath, { type PlatformPath } from 'node:path';
import { convertPathToPattern, type GlobOptions, globSync, isDynamicPattern } from 'tinyglobby';

type Search = Omit<GlobOptions, 'cwd' | 'absolute'>;

/** On Windows a backslash separates directories. Elsewhere it escapes a character of the pattern. */
export const toPattern = (operand: string, { sep }: PlatformPath = nativePath): string => operand.replaceAll(sep, '/');

/** A pattern for a path and everything below it, whatever characters the path has. */
export const toTreePattern = (path: string): string => `${convertPathToPattern(path)}/**`;

export const hasProfileExtension = (file: string): boolean => /\.(?:ya?ml|json)$/i.test(file);

export const isGlob = (operand: string): boolean => isDynamicPattern(toPattern(operand));

/** The results of a glob always have slashes. They are sorted first, so that their order is the same everywhere. */
export const toPaths = (matches: readonly string[], path: PlatformPath = nativePath): readonly string[] =>
  matches.toSorted().map((match) => path.resolve(match));

/** The absolute paths that match, in the form that `resolve` gives. */
export const findMatches = (patterns: readonly string[], cwd: string, search: Search): readonly string[] =>
  toPaths(
    globSync(
      patterns.map((pattern) => toPattern(pattern)),
      { expandDirectories: false, ...search, cwd, absolute: true },
    ),
  );

export type Expansion =
  /** The status is undefined if the file does not exist or cannot be examined. Reading it reports why. */
  | { readonly kind: 'file'; readonly path: string; readonly status: Stats | undefined }
  | { readonly kind: 'directory' | 'glob'; readonly root: string; readonly paths: readonly string[] };

interface Searches {
  /** What a directory contributes. */
  readonly directory: Search & { readonly pattern: string };
  readonly glob: Search;
}

/** A file or directory that exists is meant even if its name looks like a glob. */
export function expandOperand(operand: string, cwd: string, { directory, glob }: Searches): Expansion {
  const path = nativePath.resolve(cwd, operand);
  // `statSync` throws for a circular link or a name that is too long.
  const status = existsSync(path) ? statSync(path) : undefined;
  if (status?.isDirectory() === true) {
    const { pattern, ...search } = directory;
    return { kind: 'directory', root: path, paths: findMatches([pattern], path, search) };
  }
  if (status !== undefined || !isGlob(operand)) return { kind: 'file', path, status };
  return { kind: 'glob', root: cwd, paths: findMatches([operand], cwd, glob) };
}
