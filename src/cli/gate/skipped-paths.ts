import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { sanitizeLine } from '../../errors/input-error.ts';
import { findMatches, hasProfileExtension } from '../../files/operands.ts';
import { hasCode } from '../../files/system-error.ts';

const isDirectory = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** A note for each place below the directories among the operands where the search for profiles stops. */
export function describeSkipped(operands: readonly string[], cwd: string): readonly string[] {
  const paths = operands.map((operand) => resolve(cwd, operand)).filter((path) => existsSync(path));
  const named = paths.map((path) => realpathSync(path) + sep);
  const hidesProfiles = (link: string): boolean =>
    existsSync(link) &&
    (hasProfileExtension(link) || isDirectory(link)) &&
    !named.some((path) => (realpathSync(link) + sep).startsWith(path));
  const note = (path: string, reason: string): string => sanitizeLine(`Not checked: ${relative(cwd, path)} ${reason}.`);
  return paths
    .filter(isDirectory)
    .flatMap(listDirectories)
    .flatMap((directory) => {
      try {
        return listLinks(directory)
          .filter(hidesProfiles)
          .map((link) => note(link, 'is a symbolic link. Name it as an argument to check it'));
      } catch (error) {
        if (hasCode(error, 'EACCES')) return note(directory, 'cannot be read');
        throw error;
      }
    });
}

const listDirectories = (root: string): readonly string[] => [
  root,
  ...findMatches(['**'], root, {
    onlyDirectories: true,
    followSymbolicLinks: false,
    ignore: '**/node_modules/**',
  }).filter(isDirectory),
];

const listLinks = (directory: string): readonly string[] =>
  readdirSync(directory, { withFileTypes: true })
    .filter((entry) => entry.isSymbolicLink() && !/^\.|^node_modules$/.test(entry.name))
    .map(({ name }) => join(directory, name));
