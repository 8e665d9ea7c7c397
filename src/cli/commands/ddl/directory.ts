import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, readFileSync } from 'node:fs';
import { extname, join, resolve } from 'node:path';
import type { DdlFile } from '../../../ddl/index.ts';
import { InputError } from '../../../errors/input-error.ts';
import { systemReason } from '../../../files/system-error.ts';
import { onOneLine } from '../../../report/text/wrap.ts';
import type { Io } from '../../io.ts';
import { openOutput } from '../../output/output.ts';

const commentMarks: Readonly<Record<string, string>> = { '.sql': '-- ', '.lua': '-- ', '.mjs': '// ', '.yaml': '# ' };
const signature = /^(?:-- |\/\/ |# )?dedup-planner checksum (\w+)\n/;

const digest = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 16);

/** The checksum tells a later run whether the user has changed the file. */
const sign = ({ name, text }: DdlFile): string =>
  `${commentMarks[extname(name)] ?? ''}dedup-planner checksum ${digest(text)}\n${text}`;

/** Why a file must not be replaced, if there is a reason. */
function findObstacle(path: string, force: boolean): string | undefined {
  const existing = lstatSync(path, { throwIfNoEntry: false });
  if (existing === undefined) return undefined;
  // Git may have converted the line endings.
  const text = existing.isFile() ? readFileSync(path, 'utf8').replaceAll('\r\n', '\n') : '';
  const checksum = signature.exec(text)?.[1];
  if (checksum === undefined) return 'exists and was not created by dedup-planner. Move it, or use another directory';
  if (force || checksum === digest(text.replace(signature, ''))) return undefined;
  return 'was edited after dedup-planner wrote it. Move it, or use --force to discard the changes';
}

/** Writes the files and lists them. If any of them must not be replaced, none is written. */
export function writeDirectory(directory: string, files: readonly DdlFile[], io: Io, force = false): void {
  const attempt = <Result>(action: () => Result): Result => {
    try {
      return action();
    } catch (error) {
      const message = `cannot be written: ${systemReason(error)}`;
      throw new InputError([{ place: `--directory ${directory}`, message, expected: 'a writable directory' }]);
    }
  };
  if (directory === '')
    throw new InputError([{ place: '--directory', message: 'is empty', example: '--directory dedup' }]);
  const targets = files.map((file) => ({ path: join(directory, file.name), text: sign(file) }));
  const faults = targets.flatMap(({ path }) => {
    const message = attempt(() => findObstacle(resolve(io.cwd, path), force));
    return message === undefined ? [] : { place: path, message };
  });
  if (faults.length > 0) throw new InputError(faults);
  attempt(() => mkdirSync(resolve(io.cwd, directory), { recursive: true }));
  // The checksums have shown that the existing files are ours.
  const overwriting = { flag: '--directory', force: true } as const;
  const opened = targets.map((target) => ({ ...target, output: openOutput(target.path, io, overwriting) }));
  for (const { output } of opened) output.check();
  for (const { path, text, output } of opened) {
    output.write(text);
    io.stdout.write(`${onOneLine(path)}\n`);
  }
}
