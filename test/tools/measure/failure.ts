import { expect } from 'vitest';
import { runInMemory } from '../../cli/program.ts';

export const password = 'correct-horse-battery';

/** Measures as the command line does; whatever goes wrong, the exit code is 3 and no password is printed. */
export async function failure(address: string, ...more: string[]): Promise<string> {
  return refusal(3, address, ...more);
}

export async function refusal(exitCode: number, address: string, ...more: string[]): Promise<string> {
  const { code, stdout, stderr } = await runInMemory(['measure', '--store', address, '--rows', '1000', ...more]);
  expect(code, stderr).toBe(exitCode);
  expect(stdout).toBe('');
  expect(stderr).not.toContain(password);
  return stderr;
}
