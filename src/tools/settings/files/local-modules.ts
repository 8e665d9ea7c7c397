// A Terraform configuration includes the local modules that it calls, wherever in the repository they are.
import { readdirSync, realpathSync, statSync } from 'node:fs';
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import { findRepository, isInRepository, resolveLinks } from '../../../files/repository.ts';
import { listLocalSources } from '../collect.ts';
import type { SettingsFile } from '../syntax.ts';
import { folderOf } from '../tree.ts';

const isModuleFile = (path: string): boolean => /(?:^|[/\\])[^./\\][^/\\]*\.tf(?:\.json)?$/.test(path);

/** Anyone who can open a pull request can write a source or a link, and reports quote what it leads to. */
function findRealPath(path: string, repository: string): string | undefined {
  try {
    const real = realpathSync(path);
    return isInRepository(real, repository) ? real : undefined;
  } catch {
    // The call is reported as not read.
    return undefined;
  }
}

function listModuleFiles(directory: string, repository: string): readonly string[] {
  try {
    return readdirSync(directory).filter(
      (name) => isModuleFile(name) && statSync(findRealPath(join(directory, name), repository) ?? directory).isFile(),
    );
  } catch {
    // The same holds for a source that is no directory.
    return [];
  }
}

/** Returns undefined after reporting a file that cannot be read. */
type FileOpener = (path: string, name: string) => Promise<SettingsFile | undefined>;

/**
 * The files, with those of the modules that they call. A file that a search left empty, such as one below `examples`,
 * is opened again if it is part of a called module.
 */
export async function addLocalModules(
  files: readonly SettingsFile[],
  cwd: string,
  open: FileOpener,
): Promise<readonly SettingsFile[]> {
  const all = new Map(files.map((file) => [file.name, file]));
  const callers = files.filter(({ name }) => isModuleFile(name));
  if (callers.length === 0) return files;
  const locate = (folder: string): string => resolveLinks(resolve(cwd, folder));
  const given = [...new Set(callers.map(({ name }) => folderOf(name)))];
  // A directory has one name, even if links give it several.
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
      // A relative name is the same in a baseline.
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
        const followed = { ...added, isFollowed: true };
        all.set(name, followed);
        callers.push(followed);
      }
    }
    if (modules.size > 0) all.set(file.name, { ...file, modules });
  }
  return [...all.values()];
}
