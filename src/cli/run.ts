import { Cancelled } from '../tools/connections/driver.ts';
import { InputError } from '../errors/input-error.ts';
import { version } from '../version.ts';
import { completionRequest } from './command.ts';
import type { Io } from './io.ts';
import { findCommandName, printHelpOrVersion, runCommand, withDefaultCommand } from './parsing/parser.ts';
import { type CommandLine, maskArguments } from './parsing/passwords.ts';
import { restoreHyphens } from './parsing/shorthands.ts';
import { type ExitCode, exitCodes } from './verdict.ts';
import { EnvironmentError } from '../errors/environment-error.ts';

/**
 * Runs the CLI with the given arguments and returns the exit code. Results go to standard output; errors and notes go
 * to standard error.
 */
export async function run(argv: readonly string[], io: Io): Promise<ExitCode> {
  try {
    return await dispatch(maskArguments(restoreHyphens(argv), io.cwd), io);
  } catch (error) {
    if (error instanceof InputError) {
      io.stderr.write(`${error.message}\n`);
      return exitCodes.inputWrong;
    }
    if (error instanceof Cancelled) {
      io.stderr.write('Cancelled. Temporary data was removed.\n');
      return exitCodes.cancelled;
    }
    if (error instanceof EnvironmentError) {
      io.stderr.write(`${[error.message, error.advice].filter(Boolean).join('\n  ')}\n`);
      return exitCodes.storeFailed;
    }
    io.stderr.write(describeInternalError(error, Boolean(io.env['DEBUG'])));
    return exitCodes.toolFailed;
  } finally {
    const warning = io.deprecations.formatWarning();
    if (warning !== undefined) io.stderr.write(`${warning}\n`);
  }
}

async function dispatch({ words: argv, originals }: CommandLine, io: Io): Promise<ExitCode> {
  if (argv.length === 0) {
    const { renderOverview } = await import('./help/help.ts');
    io.stderr.write(renderOverview(io.stderr));
    return exitCodes.inputWrong;
  }
  // The shell completion scripts call the CLI with this hidden flag, and expect one candidate per line.
  if (argv[0] === completionRequest) {
    const { complete } = await import('./help/completion.ts');
    io.stdout.write((await complete(argv.slice(1))).map((word) => `${word}\n`).join(''));
    return exitCodes.fine;
  }
  const words = withDefaultCommand(argv);
  const name = await findCommandName(words);
  if (name !== undefined) return (await runCommand(name, { words, originals }, io)) ?? exitCodes.fine;
  await printHelpOrVersion(argv, io);
  return exitCodes.fine;
}

/** The message for an unexpected error. It says that this is a bug, and what to include in a bug report. */
function describeInternalError(error: unknown, includeStack: boolean): string {
  const message = error instanceof Error ? error.message : String(error);
  const stack = includeStack && error instanceof Error ? `${error.stack ?? ''}\n` : '';
  return `dedup-planner failed: ${message}
This is a bug in dedup-planner ${version}. Please report it with the command, the profile
and the output of a run with DEBUG=1.
${stack}`;
}
