import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { sanitizeLine } from '../../errors/input-error.ts';
import { findMatches, hasProfileExtension } from '../../files/operands.ts';
import { findRepository, isInRepository } from '../../files/repository.ts';
import { hasCode } from '../../files/system-error.ts';

const isDirectory = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** A pull request can add a link to any file on the CI runner, so only one to a file in the repository is followed. */
export const isFollowed = (link: string, cwd: string): boolean =>
  existsSync(link) && statSync(link).isFile() && isInRepository(realpathSync(link), findRepository(link, cwd));

/** A note for each place below the directories among the operands where the search for profiles stops. */
export function describeSkipped(operands: readonly string[], cwd: string): readonly string[] {
  const paths = operands.map((operand) => resolve(cwd, operand)).filter((path) => existsSync(path));
  const named = paths.map((path) => realpathSync(path) + sep);
  const hidesProfiles = (link: string): boolean =>
    existsSync(link) &&
    !isFollowed(link, cwd) &&
    (hasProfileExtension(link) || isDirectory(link)) &&
    !named.some((path) => (realpathSync(link) + sep).startsWith(path));
  const note = (path: string, reason: string): string => sanitizeLine(`Not checked: ${relative(cwd, path)} ${reason}.`);
  return paths
    .filter(isDirectory)
    .flatMap(listDirectories)
    .flatMap(
      (directory) =>
        readLinks(directory)
          ?.filter(hidesProfiles)
          .map((link) =>
            note(
              link,
              'is a symbolic link that leads to no file in the repository. Name it as an argument to check it',
            ),
          ) ?? note(directory, 'cannot be read'),
    );
}

/** The symbolic links below a directory. */
export const findLinks = (root: string): readonly string[] =>
  isDirectory(root) ? listDirectories(root).flatMap((directory) => readLinks(directory) ?? []) : [];

const listDirectories = (root: string): readonly string[] => [
  root,
  ...findMatches(['**'], root, {
    onlyDirectories: true,
    followSymbolicLinks: false,
    ignore: '**/node_modules/**',
  }).filter(isDirectory),
];

/** Undefined if the directory cannot be read. */
function readLinks(directory: string): readonly string[] | undefined {
  try {
    return readdirSync(directory, { withFileTypes: true })
      .filter((entry) => entry.isSymbolicLink() && !/^\.|^node_modules$/.test(entry.name))
      .map(({ name }) => join(directory, name));
  } catch (error) {
    if (hasCode(error, 'EACCES')) return undefined;
    throw error;
  }
}
