import { resolve } from 'node:path';
import { InputError } from '../../errors/input-error.ts';
import { findWord } from '../../units/index.ts';
import type { Io } from '../io.ts';
import { describeUnknownValue } from '../parsing/faults.ts';
import { type DocumentKind, listFormatNames, formatOfFile } from './formats.ts';
import { rejectUnsupportedFormat } from './output.ts';

interface Target {
  readonly format: string;
  readonly file: string;
}

/** Reads the values of a repeatable `--output`. */
export function readTargets(kind: DocumentKind, output: readonly string[], io: Io): readonly Target[] {
  const targets = output.map((argument) => readTarget(kind, argument));
  rejectSharedFile(
    targets.map(({ file }) => file),
    io,
  );
  return targets;
}

/** @throws InputError if two of the names resolve to the same path. */
export function rejectSharedFile(files: readonly string[], { cwd }: Io): void {
  const paths = files.map((file) => resolve(cwd, file));
  const duplicate = files.find((_file, index) => paths.indexOf(paths[index] ?? '') !== index);
  if (duplicate !== undefined) throw new InputError([describeSharedFile(duplicate)]);
}

/** Parses one `--output` value: either `FORMAT=FILE`, or a file name whose extension selects the format. */
function readTarget(kind: DocumentKind, argument: string): Target {
  const names = listFormatNames(kind);
  const equals = argument.indexOf('=');
  const formatName = argument.slice(0, Math.max(equals, 0));
  const file = argument.slice(equals + 1);
  if (equals > 0 && file !== '') {
    const named = findWord(formatName, names);
    if (named === undefined) throw new InputError([describeUnknownValue('--output', formatName, names)]);
    return { format: named, file };
  }
  const format = equals < 0 ? formatOfFile(kind, file) : undefined;
  if (format !== undefined) return { format, file };
  rejectUnsupportedFormat(file, kind);
  throw new InputError([
    {
      place: '--output',
      given: argument,
      message: `cannot determine the format and file from "${argument}"`,
      expected: `FORMAT=FILE, with one of ${names.join(', ')}`,
      example: '--output markdown=report.txt',
    },
  ]);
}

const describeSharedFile = (file: string) => ({
  place: `--output ${file}`,
  message: 'two reports would be written to this file',
  expected: 'a separate file for each report',
});
