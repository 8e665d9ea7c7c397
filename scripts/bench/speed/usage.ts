import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';

/** What a process used, in all of its threads. */
export interface Usage {
  readonly milliseconds: number;
  readonly mebibytes: number;
}

/** A crash also exits with 1, so it must leave no report. */
const reportUsage = `process.on('uncaughtExceptionMonitor', () => process.removeAllListeners('exit'));
process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  process.getBuiltinModule('fs').writeSync(2, '\\nused ' + (userCPUTime + systemCPUTime) + ' ' + maxRSS);
});`;

/** Stands in for a user at a terminal who accepts every default answer, until service.yaml is written. */
const pressEnter = `const input = Object.assign(new (process.getBuiltinModule('stream').PassThrough)(), { isTTY: true });
Object.defineProperty(process, 'stdin', { value: input });
process.stderr.isTTY = true;
const press = () => setTimeout(() => {
  input.write('\\r');
  if (!process.getBuiltinModule('fs').existsSync('service.yaml')) press();
}, 20);
press();`;

// Loading extra CA certificates can triple the start-up time of Node.js, which would pull every ratio towards 1.
const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined, LC_ALL: 'C' };

/** Runs Node.js in a new process. Exit code 1 is accepted, because it reports a finding of a generated service. */
export async function measureProcess(args: readonly string[], cwd: string, isInteractive: boolean): Promise<Usage> {
  const hook = `data:text/javascript,${encodeURIComponent(reportUsage + (isInteractive ? pressEnter : ''))}`;
  const child = spawn(process.execPath, ['--import', hook, ...args], { cwd, env, stdio: ['ignore', 'ignore', 'pipe'] });
  const [stderr] = await Promise.all([text(child.stderr), once(child, 'close')]);
  const [, microseconds, kibibytes] = /\nused (\d+) (\d+)$/.exec(stderr) ?? [];
  if (microseconds === undefined || (child.exitCode !== 0 && child.exitCode !== 1))
    throw new Error(`${args.join(' ')} ended with ${child.exitCode}: ${stderr}`);
  return { milliseconds: Number(microseconds) / 1000, mebibytes: Number(kibibytes) / 1024 };
}
