import { version } from '../version.ts';
import { createProcessIo } from './io.ts';
import { exitCodes } from './verdict.ts';

const abortedCodes: readonly number[] = [exitCodes.storeFailed, exitCodes.cancelled];
const lingerMilliseconds = 2000;

async function start(): Promise<void> {
  const argv = process.argv.slice(2);
  // Scripts ask for the version to see whether the tool is installed, and need not wait for the planner to load.
  if (argv.length === 1 && ['--version', '-V', '-v'].includes(argv[0] ?? '')) {
    createProcessIo().stdout.write(`${version}\n`);
    return;
  }
  const { run } = await import('./run.ts');
  // process.exit() here would cut off output that a pipe has not taken yet.
  const code = await run(argv, createProcessIo());
  process.exitCode = code;
  // Some broker clients never close the socket of an unfinished handshake, which would keep the process alive.
  if (abortedCodes.includes(code)) setTimeout(() => process.exit(), lingerMilliseconds).unref();
}

void start();
