// A Terraform configuration includes the local modules that it calls, wherever in the repository they are.
import { readdirSync, realpathSync, statSync } from 'node:fs';
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import { findRepository, isInRepository, resolveLinks } from '../../../files/repository.ts';
import { listLocalSources } from '../collect.ts';
import { isHidden, isModuleFile } from '../shapes/terraform-modules.ts';
import type { SettingsFile } from '../syntax.ts';
import { folderOf } from '../tree.ts';

const isLoaded = (name: string): boolean => isModuleFile(name) && !isHidden(name);

/**
 * Resolves symbolic links, and returns undefined for a path outside the repository. Anyone who can open a pull request
 * controls module sources and links, and could otherwise make a report quote any file on the CI machine.
 */
function findRealPath(path: string, repository: string): string | undefined {
  try {
    const real = realpathSync(path);
    return isInRepository(real, repository) ? real : undefined;
  } catch {
    // The path cannot be resolved. The module call is later reported as not read.
    return undefined;
  }
}

function listModuleFiles(directory: string, repository: string): readonly string[] {
  try {
    return readdirSync(directory).filter(
      (name) => isLoaded(name) && statSync(findRealPath(join(directory, name), repository) ?? directory).isFile(),
    );
  } catch {
    // The module's `source` is not a readable directory. The module call is later reported as not read.
    return [];
  }
}

/** Returns undefined after reporting a file that cannot be read. */
type FileOpener = (path: string, name: string) => Promise<SettingsFile | undefined>;

/**
 * Returns `files` plus the files of the local modules that they call, recursively. The directory search keeps a skipped
 * file, such as one below `examples`, with empty content. Such a file is read again if it belongs to a called module.
 */
export async function addLocalModules(
  files: readonly SettingsFile[],
  cwd: string,
  open: FileOpener,
): Promise<readonly SettingsFile[]> {
  const all = new Map(files.map((file) => [file.name, file]));
  const callers = files.filter(({ name }) => isLoaded(name));
  if (callers.length === 0) return files;
  const locate = (folder: string): string => resolveLinks(resolve(cwd, folder));
  const given = [...new Set(callers.map(({ name }) => folderOf(name)))];
  // Maps each real directory to one display name, even if symbolic links give it several paths.
  const folders = new Map(given.toReversed().map((folder) => [locate(folder), folder]));
  const repositories = new Map<string, string>();
  const visited = new Set<string>();
  for (const file of callers) {
    const own = folderOf(file.name);
    const modules = new Map<string, string>();
    for (const source of new Set(await listLocalSources(file))) {
      const repository = repositories.get(own) ?? findRepository(file.name, cwd);
      repositories.set(own, repository);
      const directory = findRealPath(resolve(locate(own), source), repository);
      if (directory === undefined) continue;
      // Prefer a relative name, which stays the same when the baseline's files are read from another directory.
      const path = isAbsolute(own) ? directory : relative(locate('.'), directory);
      const folder = folders.get(directory) ?? (path === '' ? '' : `${path.split(sep).join('/')}/`);
      folders.set(directory, folder);
      modules.set(source, folder);
      if (visited.has(directory)) continue;
      visited.add(directory);
      if (!repositories.has(folder)) repositories.set(folder, repository);
      for (const base of listModuleFiles(directory, repository)) {
        const name = `${folder}${base}`;
        const added = (all.get(name)?.bytes.length ?? 0) > 0 ? undefined : await open(join(directory, base), name);
        if (added === undefined) continue;
        // `isFollowed` marks a file that is read only because of a module call.
        const followed = { ...added, isFollowed: true };
        all.set(name, followed);
        callers.push(followed);
      }
    }
    if (modules.size > 0) all.set(file.name, { ...file, modules });
  }
  return [...all.values()];
}
