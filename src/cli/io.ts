import { fstatSync, writeSync } from 'node:fs';
import { hasCode, systemReason } from '../files/system-error.ts';
import { exitCodes } from './verdict.ts';
import { decodeStream } from '../files/unicode.ts';
import { DeprecationLog } from './profile/deprecations.ts';

/**
 * Text for the log of a build, in which no word of a profile or a file name is a command to the build: GitHub obeys lines
 * that begin with `::`, GitHub and Azure obey `##[…]` and `##vso[…]` anywhere. A character of no width stands between.
 * @param isJson keeps the data as it is: a string of JSON may spell any character by its number
 */
export function inert(text: string, isJson = false): string {
  return text
    .replaceAll(/##(?=\[|vso\[)/g, isJson ? String.raw`#\u0023` : '#\u200B#')
    .replaceAll(/^([^\S\n]*)(?=::)/gm, '$1\u200B');
}

/** A stream that takes text, and what a renderer has to know about it. */
export interface Sink {
  readonly write: (text: string) => void;
  readonly isTTY: boolean;
  /** Columns of the terminal; undefined for a pipe or a file. */
  readonly columns: number | undefined;
}

/** The world as the command line sees it; tests hand in one of their own. */
export interface Io {
  readonly stdout: Sink;
  readonly stderr: Sink;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** What comes from standard input, in pieces. */
  readonly stdin: AsyncIterable<string>;
  /** Standard input without decoding, for binary formats. A run reads either this or `stdin`. */
  readonly stdinBytes?: AsyncIterable<Uint8Array>;
  /** The folder that relative file names start from. */
  readonly cwd: string;
  /** The real paths of the files that this run has read, none of which it overwrites. */
  readonly filesRead: Set<string>;
  readonly deprecations: DeprecationLog;
  /** Where a person can be asked; undefined in a pipe. */
  readonly conversation?: Conversation | undefined;
}

/** The two directions of a terminal. */
export interface Conversation {
  readonly input: NodeJS.ReadableStream;
  readonly output: NodeJS.WritableStream;
}

/** The streams, environment and folder of this process. */
export function processIo(): Io {
  return {
    stdout: sink('stdout'),
    stderr: sink('stderr', inert),
    env: process.env,
    // Only a run that reads it pays for opening it.
    get stdin() {
      return decodeStream(process.stdin);
    },
    get stdinBytes() {
      return process.stdin;
    },
    cwd: process.cwd(),
    filesRead: new Set(),
    deprecations: new DeprecationLog(),
    get conversation() {
      // Questions are no result: they go where a redirected standard output does not take them.
      const { stdin: input, stderr: output } = process;
      return input.isTTY && output.isTTY ? { input, output } : undefined;
    },
  };
}

const descriptors = { stdout: 1, stderr: 2 } as const;

/**
 * Standard output or standard error. A pipe and a file take their text at once and without the streams of Node, which are a
 * twentieth of a short run to load; these serve a terminal, and a reader that makes the tool wait.
 */
function sink(name: 'stdout' | 'stderr', prepared = (text: string) => text): Sink {
  // After a non-bigint stat of a pipe, Node.js stops resolving symbolic links, which breaks drivers installed by pnpm.
  const isDevice = fstatSync(descriptors[name], { bigint: true }).isCharacterDevice();
  // Nobody misses what a closed standard error would have said.
  let hadReader = name === 'stderr';
  let opened: NodeJS.WriteStream | undefined;
  const fail = (error: unknown): void => {
    // A reader may stop reading (`| head -1`), and what is left unread is not our error; one that never read got nothing.
    if (!hadReader || !hasCode(error, 'EPIPE')) reportFailure(name, error);
  };
  const stream = (): NodeJS.WriteStream => {
    opened ??= process[name].on('error', fail);
    return opened;
  };
  /** Writes what the other side takes now, and returns the rest. */
  const unwritten = (text: Uint8Array): Uint8Array => {
    let rest = text;
    try {
      while (rest.length > 0) {
        rest = rest.subarray(writeSync(descriptors[name], rest));
        hadReader = true;
      }
    } catch (error) {
      if (hasCode(error, 'EAGAIN')) return rest;
      fail(error);
    }
    return new Uint8Array();
  };
  return {
    write: (output) => {
      const text = prepared(output);
      const rest = isDevice || opened !== undefined ? text : unwritten(Buffer.from(text));
      if (rest.length > 0) stream().write(rest);
    },
    get isTTY() {
      // Node leaves isTTY undefined where there is no terminal, whatever its types say.
      return isDevice && (stream().isTTY ?? false);
    },
    get columns() {
      return isDevice ? stream().columns : undefined;
    },
  };
}

function reportFailure(name: 'stdout' | 'stderr', error: unknown): void {
  // The run goes on to its end and sets its own code; this one is known later and counts.
  process.once('exit', () => (process.exitCode = exitCodes.storeFailed));
  if (name === 'stdout') process.stderr.write(`standard output cannot be written: ${systemReason(error)}\n`);
}
