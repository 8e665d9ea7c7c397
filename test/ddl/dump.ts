import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { onTestFinished } from 'vitest';
import { programPath, services } from '../services.ts';

/** pg_dump locks its tables before it prints anything, and then stalls until its output is read. */
export async function startDump(selection: string): Promise<() => Promise<unknown>> {
  const child = spawn(programPath('pg_dump'), [services.postgres, selection], { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  const closed = once(child, 'close');
  await once(child.stdout, 'readable');
  return async () => {
    child.stdout.resume();
    return (await closed)[0];
  };
}
