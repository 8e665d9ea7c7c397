import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

export interface Written {
  readonly folder: string;
  readonly names: readonly string[];
  readonly read: (name: string) => string;
}

/** The same flags print the same files for every server and case. */
const printed = new Map<string, Readonly<Record<string, string>>>();

async function printDirectory(flags: string): Promise<Readonly<Record<string, string>>> {
  const folder = folderWith();
  const { code, stderr } = await runInMemory(['ddl', ...flags.split(' '), '--directory', folder]);
  if (code !== 0) throw new Error(stderr);
  return Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

/** The files of `ddl --directory`, in a folder that is removed when the test ends. */
export async function writeFiles(flags: string): Promise<Written> {
  const files = printed.get(flags) ?? (await printDirectory(flags));
  printed.set(flags, files);
  const folder = folderWith(files);
  return { folder, names: Object.keys(files).toSorted(), read: (name) => readFileSync(join(folder, name), 'utf8') };
}
