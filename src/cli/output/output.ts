import {
  chmodSync,
  closeSync,
  constants,
  copyFileSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { Chalk } from 'chalk';
import { InputError } from '../../errors/input-error.ts';
import { type Layout, onOneLine } from '../../report/text/wrap.ts';
import type { ColorChoice } from '../flags.ts';
import { systemReason } from '../../files/system-error.ts';
import type { Io } from '../io.ts';
import { readWholeNumber } from '../parsing/whole-numbers.ts';
import { EnvironmentError } from '../../errors/environment-error.ts';
import { type DocumentKind, formatNames, formats } from './formats.ts';
import { readSignature, readSignedFile, type Signed } from './signature.ts';

/** Where a result goes. */
export interface Output {
  /**
   * @throws InputError instead of overwriting what the run has read or, without force, a foreign or edited file;
   * EnvironmentError when the disk fills, say.
   */
  readonly write: (text: string) => void;
  /** Throws now what `write` would refuse by then. */
  readonly check: () => void;
  /** What the file holds now, unless it is replaced by force. */
  readonly replacedText?: string | undefined;
  /** Whether the result is seen in the terminal, with its colours and width. */
  readonly isStandardOutput: boolean;
}

/** What may be overwritten besides what this tool wrote. */
export interface Overwriting {
  /** Any file that the run does not read. */
  readonly force?: boolean | undefined;
  /** Also one that it reads: the text is the old one with a change. */
  readonly edits?: boolean;
  /** The flag that names the file; `--output` without it. */
  readonly flag?: Named['flag'];
  /** With an explicit format, any file extension is accepted. */
  readonly format?: string | undefined;
  /** The document to be written. */
  readonly kind?: DocumentKind;
}

/** @throws InputError if the extension means a format whose viewer could not open our text. */
export function rejectUnsupportedFormat(file: string, kind: DocumentKind | undefined): void {
  const [extension] = /\.(?:pdf|docx?|xlsx?|pptx?|od[tsp]|rtf|epub|png|jpe?g|gif|svg|parquet)$/i.exec(file) ?? [];
  if (extension === undefined) return;
  const endings = kind && formatNames(kind).flatMap((name) => formats[name]?.endings[0] ?? []);
  const expected = endings ? `a file ending in .${endings.join(', .')}` : 'a text file';
  throw new InputError([{ place: `--output ${file}`, message: `cannot write ${extension} files`, expected }]);
}

/**
 * Opens the file of `--output`, or standard output without one, before any work is done.
 * @throws InputError when the file cannot be written.
 */
export function openOutput(
  file: string | undefined,
  io: Io,
  { force = false, edits = false, flag = '--output', format, kind }: Overwriting = {},
): Output {
  if (file === undefined || file === '-') {
    return { write: io.stdout.write, check: () => undefined, isStandardOutput: true };
  }
  if (flag === '--output' && format === undefined) rejectUnsupportedFormat(file, kind);
  const named = { flag, file };
  const path = attempt(named, () => target(resolve(io.cwd, file)));
  const replaced = attempt(named, () => existing(path));
  if (replaced?.isDirectory() === true) throw fault(named, 'it is a directory', 'a file name');
  const writer = replaced === undefined || replaced.isFile() ? atomically : directly;
  attempt(named, () => writer.check(path));
  const isProtected = !force && !edits && replaced?.isFile() === true && replaced.size > 0;
  const signed = isProtected ? attempt(named, () => readSignedFile(path)) : undefined;
  const check = (): void => {
    if (edits) return;
    if (io.filesRead.has(path)) throw fault(named, 'it is an input of this command', 'another file');
    const obstacle = signed && obstacles[signed.state];
    if (obstacle !== undefined) throw fault(named, obstacle, 'another name, or --force');
  };
  // Stopping would break the jobs that rewrite the files of an earlier release.
  const mayLoseEdits = (text: string): boolean =>
    signed?.state === 'unchecked' && (kind === 'plan' || kind === 'ddl') && signed.body !== readSignature(text).body;
  return {
    write: (text) => {
      check();
      try {
        if (mayLoseEdits(text)) {
          const note = `${file} had no checksum to show whether it was edited, so a copy is in ${relative(io.cwd, backUp(path))}.`;
          io.stderr.write(`${onOneLine(note)}\n`);
        }
        writer.write(path, text);
      } catch (error) {
        throw new EnvironmentError(`${flag} ${file}: cannot be written: ${systemReason(error)}`);
      }
    },
    check,
    isStandardOutput: false,
    replacedText: signed?.body,
  };
}

const obstacles: Readonly<Partial<Record<Signed['state'], string>>> = {
  foreign: 'the file exists and was not created by dedup-planner',
  edited: 'the file was edited after dedup-planner wrote it',
};

/** Copies a file to a name that is not taken, and returns that name. */
function backUp(path: string, count = 1): string {
  const copy = `${path}${count === 1 ? '' : `.${count}`}.bak`;
  if (existing(copy) !== undefined) return backUp(path, count + 1);
  copyFileSync(path, copy, constants.COPYFILE_EXCL);
  return copy;
}

interface Writer {
  readonly check: (path: string) => void;
  readonly write: (path: string, text: string) => void;
}

/** A reader of the file sees the old text or the new one, never a part of it. */
const atomically: Writer = {
  check: (path) => {
    const probe = temporary(path);
    writeFileSync(probe, '', { flag: 'wx' });
    rmSync(probe);
    if (existing(path) !== undefined) closeSync(openSync(path, 'r+'));
  },
  write: (path, text) => {
    const draft = temporary(path);
    try {
      writeFileSync(draft, text, { flag: 'wx' });
      const replaced = existing(path);
      if (replaced !== undefined) chmodSync(draft, replaced.mode);
      renameSync(draft, path);
    } catch (error) {
      rmSync(draft, { force: true });
      throw error;
    }
  },
};

/** A device or a pipe is written to; a file renamed onto it would take its place. */
const directly: Writer = {
  check: () => undefined,
  write: (path, text) => writeFileSync(path, text),
};

function temporary(path: string): string {
  // Unique by process and moment; node:crypto for a random name would cost a tenth of the whole run to load.
  return join(dirname(path), `.dedup-planner-${process.pid}-${process.hrtime.bigint()}`);
}

/** The file behind a link, so that a link to a file stays a link. */
function target(path: string): string {
  return existing(path) === undefined ? path : realpathSync(path);
}

function existing(path: string) {
  return statSync(path, { throwIfNoEntry: false });
}

function attempt<Result>(named: Named, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    throw fault(named, systemReason(error), 'a writable file');
  }
}

/** A file by the flag that names it. */
interface Named {
  readonly flag: keyof typeof examples;
  readonly file: string;
}

const examples = { '--output': 'plan.md', '--write': 'service.yaml', '--directory': 'dedup' } as const;

function fault({ flag, file }: Named, reason: string, expected: string): InputError {
  return new InputError([
    {
      place: `${flag} ${file}`,
      message: `cannot be written: ${reason}`,
      expected,
      example: `${flag} ${examples[flag]}`,
    },
  ]);
}

const usualWidth = 80;
const narrowest = 40;
const widest = 1000;

/** The arguments that say what a text is written on. */
export interface LayoutArguments {
  readonly color?: ColorChoice | undefined;
  readonly width?: string | undefined;
}

/** The columns and colours that the arguments, the environment and the terminal ask for. */
export function layoutOf({ color = 'auto', width }: LayoutArguments, io: Io, output: Output): Layout {
  const isTerminal = output.isStandardOutput && io.stdout.isTTY;
  // The sixteen colours that every terminal has; the reader's own palette decides what they look like.
  const level = wantsColor(color, io.env, isTerminal) ? 1 : 0;
  return { width: columns(width, isTerminal ? io.stdout.columns : undefined), color: new Chalk({ level }) };
}

function columns(given: string | undefined, terminal: number | undefined): number {
  // Some terminals without a window (serial lines, build logs) say that they have no columns at all.
  if (given === undefined) return Math.max(terminal || usualWidth, narrowest);
  return readWholeNumber(given, { name: 'width', least: narrowest, most: widest, example: '100' });
}

/**
 * Whether to colour. The flag decides before the environment; there FORCE_COLOR decides before NO_COLOR, as it does in
 * Node itself; then only a terminal that can show colours gets them.
 */
export function wantsColor(
  choice: ColorChoice,
  env: Readonly<Record<string, string | undefined>>,
  isTTY: boolean,
): boolean {
  if (choice !== 'auto') return choice === 'always';
  const forced = env['FORCE_COLOR'];
  if (forced !== undefined && forced !== '') return forced !== '0' && forced !== 'false';
  // The convention of no-color.org: any value but an empty one.
  if ((env['NO_COLOR'] ?? '') !== '') return false;
  return isTTY && env['TERM'] !== 'dumb';
}
