import { existsSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { displayName, readProfile } from '../../../files/profile-files.ts';
import { InputError, isProfile } from '../../../profile/index.ts';
import { findMembers } from '../../gate/fleet-files.ts';
import type { Io } from '../../io.ts';

/** A directory that holds the earlier version of the directory `head`. Both paths are absolute. */
export interface DirectoryPair {
  readonly base: string;
  readonly head: string;
}

const isInside = (path: string, directory: string): boolean =>
  path === directory || path.startsWith(directory.endsWith(sep) ? directory : directory + sep);

/** The path of a file in the other directory; undefined for a file outside `from`. */
export const movePath = (path: string, from: string, to: string): string | undefined =>
  isInside(path, from) ? join(to, path.slice(from.length)) : undefined;

/**
 * Finds the directory that `--baseline` mirrors: the current one, or one that contains all the profiles.
 * @throws InputError if the baseline has profiles and none matches, because every budget would then pass as new.
 */
export function matchDirectory(operand: string, profiles: readonly string[], io: Io): DirectoryPair {
  const cwd = resolve(io.cwd);
  const base = resolve(cwd, operand);
  const paths = profiles.map((name) => resolve(cwd, name));
  const hasCounterpart = (path: string, head: string): boolean => existsSync(movePath(path, head, base) ?? '');
  // The top directory is enough, since every profile in it may be new.
  const isCheckout = paths.some((path) =>
    listAncestors(path).some((entry) => dirname(entry) === cwd && hasCounterpart(entry, cwd)),
  );
  const [first] = paths;
  if (isCheckout || first === undefined) return { base, head: cwd };
  const head = listAncestors(dirname(first)).find(
    (directory) =>
      paths.every((path) => isInside(path, directory)) && paths.some((path) => hasCounterpart(path, directory)),
  );
  if (head !== undefined) return { base, head };
  const other = findMembers([base], [], io).members.find(({ name }) => holdsProfile(name, cwd));
  if (other === undefined) return { base, head: cwd };
  throw new InputError([
    {
      place: '--baseline',
      given: operand,
      message: `${operand} has profiles, such as ${other.name}, but none matches ${displayName(first, cwd)}`,
      expected: 'a checkout of the base branch, or the directory in it that has these profiles',
      example: `--baseline ${dirname(other.name)}`,
    },
  ]);
}

/** From the root down to the path itself. */
const listAncestors = (path: string): readonly string[] =>
  dirname(path) === path ? [path] : [...listAncestors(dirname(path)), path];

function holdsProfile(file: string, cwd: string): boolean {
  try {
    return isProfile(readProfile(file, cwd));
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}

/** The files that the operands select in the baseline and that no longer exist, under the names that they had. */
export function listRemovedFiles({ base, head }: DirectoryPair, operands: readonly string[], io: Io): string[] {
  const selection = operands.flatMap((operand) => {
    const [, negation = '', path = ''] = /^(!?)(.*)$/s.exec(operand) ?? [];
    const moved = movePath(resolve(io.cwd, path), head, '.');
    return moved === undefined ? [] : negation + moved.split(sep).join('/');
  });
  if (selection.every((operand) => operand.startsWith('!'))) return [];
  return findMembers(selection, [], { ...io, cwd: base })
    .members.filter(({ name, kind }) => kind === 'file' && existsSync(resolve(base, name)))
    .map(({ name }) => join(head, name))
    .filter((path) => !existsSync(path))
    .map((path) => displayName(path, io.cwd));
}
