import {
  chmodSync,
  closeSync,
  constants,
  copyFileSync,
  lstatSync,
  openSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { Chalk } from 'chalk';
import { InputError } from '../../errors/input-error.ts';
import { type Layout, toSingleLine } from '../../report/text/wrap.ts';
import type { ColorChoice } from '../flags.ts';
import { describeSystemError } from '../../files/system-error.ts';
import type { Io } from '../io.ts';
import { readWholeNumber } from '../parsing/whole-numbers.ts';
import { EnvironmentError } from '../../errors/environment-error.ts';
import { describeContents, holdsReport, type Report } from './contents.ts';
import { type DocumentKind, listFormatNames, formats } from './formats.ts';
import { readSignature, readSignedFile, type Signed } from './signature.ts';

/** The destination of a result: a file or standard output. */
export interface Output {
  /**
   * @throws InputError if the file is an input of this run or, without `--force`, if dedup-planner did not write it,
   * it was edited since, or it holds another kind of report.
   * @throws EnvironmentError if the write fails, for example because the disk is full.
   */
  readonly write: (text: string) => void;
  /** Throws the InputError that `write` would throw, so that a command can fail before it does its work. */
  readonly check: () => void;
  /**
   * The current text of the file, without its signature. Undefined for a new file, or with `force` or
   * `editsInPlace`.
   */
  readonly readReplacedText?: () => string | undefined;
  /** Only standard output can use the colours and width of the terminal. */
  readonly isStandardOutput: boolean;
}

/** Options for opening an output file. By default, only an unedited file of the same report may be overwritten. */
export interface OutputOptions {
  /** Allows overwriting any file that is not an input of this run. */
  readonly force?: boolean | undefined;
  /** The command edits the file in place, so it may overwrite the file even if that is an input of this run. */
  readonly editsInPlace?: boolean;
  /** The profile that the same command saves values to, and which this output must therefore not replace. */
  readonly updatedProfile?: string | undefined;
  /** The flag that named the file, for error messages. Default: `--output`. */
  readonly flag?: OutputFile['flag'];
  /** With an explicit format, any file extension is accepted. */
  readonly format?: string | undefined;
  /** What will be written. Without it, no existing file counts as an earlier version of the output. */
  readonly report?: Report & { readonly kind: DocumentKind };
}

/** @throws InputError if the extension belongs to a format that dedup-planner cannot write, such as PDF or XLSX. */
export function rejectUnsupportedFormat(file: string, kind: DocumentKind | undefined): void {
  const [extension] = /\.(?:pdf|docx?|xlsx?|pptx?|od[tsp]|rtf|epub|png|jpe?g|gif|svg|parquet)$/i.exec(file) ?? [];
  if (extension === undefined) return;
  const extensions = kind && listFormatNames(kind).flatMap((name) => formats[name]?.extensions[0] ?? []);
  const expected = extensions ? `a file ending in .${extensions.join(', .')}` : 'a text file';
  throw new InputError([{ place: `--output ${file}`, message: `cannot write ${extension} files`, expected }]);
}

/**
 * Opens an output file, or standard output if `file` is undefined or `-`. Call this before doing any work. The file is
 * examined again when it is written, because the user may have saved it meanwhile.
 * @throws InputError if the file cannot be written.
 */
export function openOutput(
  file: string | undefined,
  io: Io,
  { force = false, editsInPlace = false, flag = '--output', format, report, updatedProfile }: OutputOptions = {},
): Output {
  if (file === undefined || file === '-') {
    return { write: io.stdout.write, check: () => undefined, isStandardOutput: true };
  }
  if (flag === '--output' && format === undefined) rejectUnsupportedFormat(file, report?.kind);
  const outputFile = { flag, file };
  const locate = (name: string): string => tryFileOperation(outputFile, () => resolveLinks(resolve(io.cwd, name)));
  const examine = (): Destination => {
    const path = locate(file);
    const stats = tryFileOperation(outputFile, () => statIfExists(path));
    if (stats?.isDirectory() === true) throw createWriteError(outputFile, 'it is a directory', 'a file name');
    const isProtected = !force && !editsInPlace && stats?.isFile() === true && stats.size > 0;
    return {
      path,
      writer: stats === undefined || stats.isFile() ? atomicWriter : directWriter,
      readSigned: () => (isProtected ? tryFileOperation(outputFile, () => readSignedFile(path)) : undefined),
    };
  };
  const check = ({ path, readSigned }: Destination): Signed | undefined => {
    if (!editsInPlace && io.filesRead.has(path))
      throw createWriteError(outputFile, 'it is an input of this command', 'another file');
    const signature = readSigned();
    const overwriteError = signature && findOverwriteError(signature, report);
    if (overwriteError !== undefined) throw createWriteError(outputFile, overwriteError, 'another name, or --force');
    return signature;
  };
  const first = examine();
  if (updatedProfile !== undefined && first.path === locate(updatedProfile))
    throw createWriteError(outputFile, 'it is the profile of --write', 'another file');
  tryFileOperation(outputFile, () => first.writer.check(first.path));
  return {
    write: (text) => {
      const destination = examine();
      const { path, writer } = destination;
      const signature = check(destination);
      try {
        if (mayLoseEdits(signature, report, text)) {
          const note = `${file} had no checksum to show whether it was edited, so a copy is in ${relative(io.cwd, backUp(path))}.`;
          io.stderr.write(`${toSingleLine(note)}\n`);
        }
        writer.write(path, text);
      } catch (error) {
        throw new EnvironmentError(`${flag} ${file}: cannot be written: ${describeSystemError(error)}`);
      }
    },
    check: () => void check(examine()),
    isStandardOutput: false,
    readReplacedText: () => examine().readSigned()?.body,
  };
}

/** What an output's name refers to at one moment. */
interface Destination {
  readonly path: string;
  readonly writer: Writer;
  /** Whether dedup-planner wrote the file, and whether it was edited. Undefined if any content may be replaced. */
  readonly readSigned: () => Signed | undefined;
}

/**
 * Earlier releases and shell redirections leave no checksum, so edits cannot be detected. Rejecting such a file would
 * break the CI jobs that regenerate it, so it is backed up if the new text differs.
 */
const mayLoseEdits = (signature: Signed | undefined, report: Report | undefined, text: string): boolean =>
  signature?.state === 'unchecked' &&
  report !== undefined &&
  invitesEdits(report) &&
  signature.body !== readSignature(text).body;

/** The reason why `report` must not replace a file, if there is one. */
function findOverwriteError({ state, contents }: Signed, report: Report | undefined): string | undefined {
  if (contents === undefined) return 'the file exists and was not created by dedup-planner';
  if (state === 'edited') return 'the file was edited after dedup-planner wrote it';
  if (report !== undefined && holdsReport(contents, report)) return undefined;
  return `the file holds another kind of report (${describeContents(contents)})`;
}

/** Whether people keep and annotate such a file: a script, a page or a design note. */
const invitesEdits = ({ kind, format }: Report): boolean =>
  kind === 'ddl' || format === 'html' || (kind === 'plan' && format === 'markdown');

/** Copies a file to the first unused name of `FILE.bak`, `FILE.2.bak` and so on, and returns that name. */
function backUp(path: string, count = 1): string {
  const copy = `${path}${count === 1 ? '' : `.${count}`}.bak`;
  if (statIfExists(copy) !== undefined) return backUp(path, count + 1);
  copyFileSync(path, copy, constants.COPYFILE_EXCL);
  return copy;
}

interface Writer {
  readonly check: (path: string) => void;
  readonly write: (path: string, text: string) => void;
}

/** Writes a temporary file and renames it, so that a reader sees either the old or the new text, never a part. */
const atomicWriter: Writer = {
  check: (path) => {
    const probe = makeTemporaryPath(path);
    writeFileSync(probe, '', { flag: 'wx' });
    rmSync(probe);
    if (statIfExists(path) !== undefined) closeSync(openSync(path, 'r+'));
  },
  write: (path, text) => {
    const temporaryPath = makeTemporaryPath(path);
    try {
      writeFileSync(temporaryPath, text, { flag: 'wx' });
      const existingStats = statIfExists(path);
      if (existingStats !== undefined) chmodSync(temporaryPath, existingStats.mode);
      renameSync(temporaryPath, path);
    } catch (error) {
      rmSync(temporaryPath, { force: true });
      throw error;
    }
  },
};

/** Writes in place. Used for devices and pipes, because a rename would replace them with a regular file. */
const directWriter: Writer = {
  check: () => undefined,
  write: (path, text) => writeFileSync(path, text),
};

function makeTemporaryPath(path: string): string {
  // The pid and a timestamp make the name unique. Loading node:crypto for a random name would add about 10% to a run.
  return join(dirname(path), `.dedup-planner-${process.pid}-${process.hrtime.bigint()}`);
}

/** Resolves symbolic links, so that writing replaces or creates the link's target and not the link itself. */
export function resolveLinks(path: string): string {
  if (statIfExists(path) !== undefined) return realpathSync(path);
  const directory = realpathSync(dirname(path));
  const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  return isLink ? resolveLinks(resolve(directory, readlinkSync(path))) : join(directory, basename(path));
}

function statIfExists(path: string) {
  return statSync(path, { throwIfNoEntry: false });
}

/** Runs a file operation, and converts any error to an InputError that names the flag and the file. */
function tryFileOperation<Result>(outputFile: OutputFile, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    throw createWriteError(outputFile, describeSystemError(error), 'a writable file');
  }
}

/** An output file and the flag that named it, for error messages. */
interface OutputFile {
  readonly flag: keyof typeof exampleFiles;
  readonly file: string;
}

const exampleFiles = { '--output': 'plan.md', '--write': 'service.yaml', '--directory': 'dedup' } as const;

function createWriteError({ flag, file }: OutputFile, reason: string, expected: string): InputError {
  return new InputError([
    {
      place: `${flag} ${file}`,
      message: `cannot be written: ${reason}`,
      expected,
      example: `${flag} ${exampleFiles[flag]}`,
    },
  ]);
}

const defaultWidth = 80;
const minWidth = 40;
const maxWidth = 1000;

/** The flags that control the colours and width of text output. */
export interface LayoutArguments {
  readonly color?: ColorChoice | undefined;
  readonly width?: string | undefined;
}

/** Determines the width and colours of an output from the flags, the environment and the terminal. */
export function readLayout({ color = 'auto', width }: LayoutArguments, io: Io, output: Output): Layout {
  const isTerminal = output.isStandardOutput && io.stdout.isTTY;
  // Chalk level 1 uses only the 16 basic ANSI colours, which every terminal supports and the user's theme defines.
  const level = wantsColor(color, io.env, isTerminal) ? 1 : 0;
  return { width: chooseWidth(width, isTerminal ? io.stdout.columns : undefined), color: new Chalk({ level }) };
}

function chooseWidth(widthFlag: string | undefined, terminalWidth: number | undefined): number {
  // Some terminals, such as serial lines and CI logs, report 0 columns. They get the default width.
  if (widthFlag === undefined) return Math.max(terminalWidth || defaultWidth, minWidth);
  return readWholeNumber(widthFlag, { name: 'width', least: minWidth, most: maxWidth, example: '100' });
}

/**
 * Whether to use colours. `--color` takes precedence over the environment. FORCE_COLOR overrides NO_COLOR, as it does
 * in Node.js. If none is set, colours are used on any terminal except TERM=dumb.
 */
export function wantsColor(
  choice: ColorChoice,
  env: Readonly<Record<string, string | undefined>>,
  isTTY: boolean,
): boolean {
  if (choice !== 'auto') return choice === 'always';
  const forceColor = env['FORCE_COLOR'];
  if (forceColor !== undefined && forceColor !== '') return forceColor !== '0' && forceColor !== 'false';
  // By the convention of no-color.org, any non-empty value disables colours.
  if ((env['NO_COLOR'] ?? '') !== '') return false;
  return isTTY && env['TERM'] !== 'dumb';
}
