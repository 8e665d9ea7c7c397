import { accessSync, constants, realpathSync, statSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { expandOperand, findMatches } from '../../../files/operands.ts';
import { redact } from '../../connections/store-url.ts';
import { InputError } from '../../../errors/input-error.ts';

export interface InputFile {
  readonly path: string;
  /** The name to show in messages. */
  readonly name: string;
}

const extensions = ['parquet', 'csv', 'tsv', 'ndjson', 'jsonl', 'json'];

/**
 * Expands a file, directory or glob to real paths. A directory contributes only files with a known extension.
 * @throws InputError if nothing matches or a file cannot be read.
 */
export function findFiles(operand: string, cwd: string): readonly InputFile[] {
  const paths = listFiles(operand, cwd);
  if (paths.length === 0) {
    throw new InputError([
      {
        // The operand may be a URL with a password.
        place: redact(operand, { secrets: [] }),
        message: 'no event files found',
        expected: `a file, a glob, a directory with ${extensions.join(', ')} files, or postgres://… with --table`,
        example: "dedup-planner observe 'events/*.parquet' --key event_id --time received_at",
      },
    ]);
  }
  return paths.map((path) => {
    const name = printPath(path, cwd);
    try {
      accessSync(path, constants.R_OK);
      return { name, path: realpathSync(path) };
    } catch {
      throw new InputError([
        { place: name, message: 'cannot be read: permission denied', expected: 'a readable file' },
      ]);
    }
  });
}

/**
 * The names of the files with content that directories among the operands do not contribute.
 * @param read the real paths of the files that are read, since another operand may name them
 */
export function findOtherFiles(operands: readonly string[], cwd: string, read: readonly string[]): readonly string[] {
  const known = new Set(read);
  const paths = operands
    .map((operand) => resolve(cwd, operand))
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true)
    .flatMap((path) => findMatches(['**/*'], path, {}))
    .filter((path) => (statSync(path, { throwIfNoEntry: false })?.size ?? 0) > 0)
    .map((path) => realpathSync(path))
    .filter((path) => !known.has(path));
  return [...new Set(paths)].toSorted().map((path) => printPath(path, cwd));
}

function printPath(path: string, cwd: string): string {
  const inside = relative(cwd, path);
  return inside.startsWith(`..${sep}`) ? path : inside;
}

const directory = { pattern: `**/*.{${extensions.join(',')}}{,.gz,.zst}`, caseSensitiveMatch: false };

function listFiles(operand: string, cwd: string): readonly string[] {
  const found = expandOperand(operand, cwd, { directory, glob: {} });
  if (found.kind !== 'file')
    return found.paths.filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile() === true);
  if (found.status === undefined) return [];
  if (found.status.isFile()) return [found.path];
  throw new InputError([
    { place: operand, message: 'is a pipe or a device', expected: 'a regular file, or - for standard input' },
  ]);
}
