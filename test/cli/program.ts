import { run } from '../../src/cli/run.ts';
import type { PromptStreams, Io } from '../../src/cli/io.ts';
import { DeprecationLog } from '../../src/cli/profile/deprecations.ts';

/** What a run left behind. */
export interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** The world that a run in memory sees. */
export interface World {
  /** A function is called when the command reads it, and so can change files during a run. */
  readonly stdin?: string | Uint8Array | (() => string);
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
  /** Whether standard output is a terminal, and how wide it is. */
  readonly terminal?: number;
  /** Where a person answers questions. */
  readonly conversation?: PromptStreams;
}

/** Runs the whole command line in this process. */
export async function runInMemory(argv: readonly string[], world: World = {}): Promise<Outcome> {
  let stdout = '';
  let stderr = '';
  const io: Io = {
    stdout: {
      write: (text) => {
        stdout += text;
      },
      isTTY: world.terminal !== undefined,
      columns: world.terminal,
    },
    stderr: {
      write: (text) => {
        stderr += text;
      },
      isTTY: false,
      columns: undefined,
    },
    env: world.env ?? {},
    stdin: pieces(world.stdin ?? ''),
    cwd: world.cwd ?? process.cwd(),
    deprecations: new DeprecationLog(),
    filesRead: new Set(),
    conversation: world.conversation,
  };
  const code = await run(argv, io);
  return { code, stdout, stderr };
}

async function* pieces(content: NonNullable<World['stdin']>): AsyncIterable<Uint8Array> {
  yield* await Promise.resolve([Buffer.from(typeof content === 'function' ? content() : content)]);
}
