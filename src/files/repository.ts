import { existsSync, realpathSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';

export const isInside = (path: string, directory: string): boolean =>
  path === directory || path.startsWith(directory.endsWith(sep) ? directory : directory + sep);

/** From the root down to the path itself. */
export const listAncestors = (path: string): readonly string[] =>
  dirname(path) === path ? [path] : [...listAncestors(dirname(path)), path];

/** Resolves the symbolic links in as much of a path as exists. */
export function resolveLinks(path: string): string {
  const existing = listAncestors(path).findLast((each) => existsSync(each));
  return existing === undefined ? path : join(realpathSync(existing), path.slice(existing.length));
}

/** The real path of the git checkout that has this profile, or else of the smallest directory that has both it and `cwd`. */
export function findRepository(profile: string, cwd: string): string {
  const current = realpathSync(cwd);
  const ancestors = listAncestors(resolveLinks(dirname(resolve(current, profile))));
  return (
    ancestors.findLast((directory) => existsSync(join(directory, '.git'))) ??
    ancestors.findLast((directory) => isInside(current, directory)) ??
    current
  );
}
