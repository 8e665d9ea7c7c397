import { existsSync, realpathSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';

export const isInside = (path: string, directory: string): boolean =>
  path === directory || path.startsWith(directory.endsWith(sep) ? directory : directory + sep);

/**
 * Whether a path is under `root` but outside `.git` and `.dedup-planner-*`. Those directories are excluded because
 * `.git` can hold the token of a CI job, and the job keeps its baseline and its cache in `.dedup-planner-*`.
 */
export const isInRepository = (path: string, root: string): boolean =>
  isInside(path, root) &&
  !relative(root, path)
    .split(sep)
    .some((part) => /^\.git$|^\.dedup-planner-/i.test(part));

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
