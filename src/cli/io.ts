import { fstatSync, writeSync } from 'node:fs';
import { hasCode, describeSystemError } from '../files/system-error.ts';
import { exitCodes } from './verdict.ts';
import { DeprecationLog } from './profile/deprecations.ts';

/**
 * Escapes CI workflow commands, so that text from a profile or a file name cannot control the job that prints it.
 * GitHub Actions interprets lines that start with `::`. GitHub and Azure Pipelines interpret `##[…]` and `##vso[…]`
 * anywhere in a line. An inserted zero-width space disables both kinds of command.
 * @param isJson Writes the second `#` as a JSON escape sequence instead, which leaves the parsed data unchanged.
 */
export function escapeCiCommands(text: string, isJson = false): string {
  return text
    .replaceAll(/##(?=\[|vso\[)/g, isJson ? String.raw`#\u0023` : '#\u200B#')
    .replaceAll(/^([^\S\n]*)(?=::)/gm, '$1\u200B');
}

/** An output stream, with the terminal properties that a renderer needs. */
export interface OutputStream {
  readonly write: (text: string) => void;
  readonly isTTY: boolean;
  /** Columns of the terminal; undefined for a pipe or a file. */
  readonly columns: number | undefined;
}

/** The streams, environment and per-run state of the CLI. Tests pass an in-memory implementation. */
export interface Io {
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly stdin: AsyncIterable<Uint8Array>;
  /** The directory against which relative paths are resolved. */
  readonly cwd: string;
  /** The real paths of the files that this run has read. They are tracked so that no output overwrites them. */
  readonly filesRead: Set<string>;
  /** Collects the deprecated keys and values that were used, for one warning at the end of the run. */
  readonly deprecations: DeprecationLog;
  /** The streams for interactive prompts. Undefined unless both standard input and standard error are terminals. */
  readonly conversation?: PromptStreams | undefined;
}

/** The input and output streams of an interactive terminal. */
export interface PromptStreams {
  readonly input: NodeJS.ReadableStream;
  readonly output: NodeJS.WritableStream;
}

export function createProcessIo(): Io {
  return {
    stdout: createSink('stdout'),
    stderr: createSink('stderr', escapeCiCommands),
    env: process.env,
    // A getter, so that standard input is opened only by a run that reads it.
    get stdin() {
      return process.stdin;
    },
    cwd: process.cwd(),
    filesRead: new Set(),
    deprecations: new DeprecationLog(),
    get conversation() {
      // Prompts go to standard error, so that they stay visible when standard output is redirected.
      const { stdin: input, stderr: output } = process;
      return input.isTTY && output.isTTY ? { input, output } : undefined;
    },
  };
}

const descriptors = { stdout: 1, stderr: 2 } as const;

/**
 * Wraps standard output or standard error. Pipes and files are written synchronously, because loading Node's streams
 * takes about 5% of a short run. The stream is used only for a character device such as a terminal, or after a write to
 * a full non-blocking pipe has failed with EAGAIN.
 */
function createSink(name: 'stdout' | 'stderr', transform = (text: string) => text): OutputStream {
  // After a non-bigint stat of a pipe, Node.js stops resolving symbolic links, which breaks drivers installed by pnpm.
  const isDevice = fstatSync(descriptors[name], { bigint: true }).isCharacterDevice();
  // True from the start for standard error, so that a broken pipe there is never reported as a failure.
  let hadReader = name === 'stderr';
  let nodeStream: NodeJS.WriteStream | undefined;
  const handleError = (error: unknown): void => {
    // EPIPE after a successful write is normal: the reader stopped early, as `| head -1` does. EPIPE on the first write
    // means that no output was delivered, which is a failure.
    if (!hadReader || !hasCode(error, 'EPIPE')) reportFailure(name, error);
  };
  const openStream = (): NodeJS.WriteStream => {
    nodeStream ??= process[name].on('error', handleError);
    return nodeStream;
  };
  /** Writes as many bytes as the descriptor accepts without blocking, and returns the rest. */
  const writeAvailable = (text: Uint8Array): Uint8Array => {
    let rest = text;
    try {
      while (rest.length > 0) {
        rest = rest.subarray(writeSync(descriptors[name], rest));
        hadReader = true;
      }
    } catch (error) {
      if (hasCode(error, 'EAGAIN')) return rest;
      handleError(error);
    }
    return new Uint8Array();
  };
  return {
    write: (output) => {
      const text = transform(output);
      const rest = isDevice || nodeStream !== undefined ? text : writeAvailable(Buffer.from(text));
      if (rest.length > 0) openStream().write(rest);
    },
    get isTTY() {
      // Node leaves isTTY undefined where there is no terminal, whatever its types say.
      return isDevice && (openStream().isTTY ?? false);
    },
    get columns() {
      return isDevice ? openStream().columns : undefined;
    },
  };
}

function reportFailure(name: 'stdout' | 'stderr', error: unknown): void {
  // The command continues and sets its own exit code, so override that code when the process exits.
  process.once('exit', () => (process.exitCode = exitCodes.storeFailed));
  if (name === 'stdout') process.stderr.write(`standard output cannot be written: ${describeSystemError(error)}\n`);
}
