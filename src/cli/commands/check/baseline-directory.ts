import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { hasProfileExtension } from '../../../files/operands.ts';
import { displayName, readProfile } from '../../../files/profile-files.ts';
import { isInside, listAncestors } from '../../../files/repository.ts';
import { pairRenames, type Renames, type UnpairedProfile } from '../../../gate/index.ts';
import { InputError, isProfile, readProfileLabel } from '../../../profile/index.ts';
import { findMembers } from '../../gate/fleet-files.ts';
import type { Io } from '../../io.ts';
import { quoteForShell } from '../../../errors/shell-word.ts';

/** A directory that holds the earlier version of the directory `head`. Both paths are absolute. */
export interface DirectoryPair {
  readonly base: string;
  readonly head: string;
}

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
  // The baseline mirrors the current directory if it has the first segment of a profile's relative path, such as
  // `services` for `services/a.yaml`. The profile itself need not be there, because every profile may be new.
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
  const other = findMembers([base], [], io).members.find(({ name }) => readProfileIdentity(name, cwd) !== undefined);
  if (other === undefined) return { base, head: cwd };
  throw new InputError([
    {
      place: '--baseline',
      given: operand,
      message: `${operand} has profiles, such as ${other.name}, but none matches ${displayName(first, cwd)}`,
      expected: 'a checkout of the base branch, or the directory in it that has these profiles',
      example: `--baseline ${quoteForShell(dirname(other.name))}`,
    },
  ]);
}

/** Reads a profile and the name that it gives itself. Returns undefined if the file is unreadable or is not a profile. */
export function readProfileIdentity(file: string, cwd: string): Omit<UnpairedProfile, 'path'> | undefined {
  try {
    const text = readProfile(file, cwd);
    return isProfile(text) ? { name: readProfileLabel(text, 'name'), text: text.text } : undefined;
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** Whether a file was a profile in the baseline, even an invalid one. */
export const wasProfile = (name: string, { base, head }: DirectoryPair, cwd: string): boolean =>
  readProfileIdentity(movePath(resolve(cwd, name), head, base) ?? name, cwd) !== undefined;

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

/** Pairs the new profiles with the removed ones. All paths are absolute, and in the current tree. */
export function findRenames(
  directories: DirectoryPair,
  profiles: readonly string[],
  operands: readonly string[],
  io: Io,
): Renames {
  const toBase = (path: string): string | undefined => movePath(path, directories.head, directories.base);
  const isNew = (path: string): boolean => !existsSync(toBase(path) ?? path);
  const selected = profiles.map((name) => resolve(io.cwd, name));
  const newProfiles = selected.filter(isNew);
  if (newProfiles.length === 0) return pairRenames([], []);
  // An operand that names one file selects nothing that was removed, so its directory is searched too.
  const folders = [...new Set(newProfiles.map((path) => dirname(path)))];
  const listFolder = (folder: string): readonly string[] =>
    existsSync(folder) ? readdirSync(folder).filter(hasProfileExtension) : [];
  const nearby = folders.flatMap((folder) =>
    [...listFolder(folder), ...listFolder(toBase(folder) ?? folder)].map((name) => join(folder, name)),
  );
  const removed = [
    ...listRemovedFiles(directories, operands, io).map((name) => resolve(io.cwd, name)),
    ...nearby.filter((path) => !existsSync(path)),
  ];
  const describe = (paths: readonly string[], locate: (path: string) => string): readonly UnpairedProfile[] =>
    [...new Set(paths)].flatMap((path) => {
      const read = readProfileIdentity(locate(path), io.cwd);
      return read === undefined ? [] : { path, ...read };
    });
  const added = describe([...newProfiles, ...nearby.filter(isNew)], (path) => path);
  const readEarlier = (paths: readonly string[]): readonly UnpairedProfile[] =>
    describe(paths, (path) => toBase(path) ?? path);
  // A profile has also been renamed if its old file now holds a different profile and a new file has its name.
  const displaced = readEarlier([...selected, ...nearby].filter((path) => existsSync(path))).filter(
    ({ path, name }) =>
      name !== undefined &&
      added.some((each) => each.name === name) &&
      readProfileIdentity(path, io.cwd)?.name !== name,
  );
  return pairRenames(added, [...readEarlier(removed), ...displaced]);
}
