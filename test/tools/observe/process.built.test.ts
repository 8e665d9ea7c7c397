import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { runBuilt, starter } from '../../cli/built-program.ts';
import { folderWith } from '../../cli/folder.ts';
import { queryDuckDb } from './reference-log.ts';

const columns = ['--key', 'k', '--time', 't'];
const smallLog = 'k,t\na,1796292000\n';

/** Node.js keeps its compile cache in the same folder, where it would count as a leftover. */
const usingTemporary = (folder: string): Record<string, string> => ({
  TMPDIR: folder,
  NODE_DISABLE_COMPILE_CACHE: '1',
});

async function writeLog(events: number): Promise<string> {
  const path = join(folderWith(), 'log.parquet');
  await queryDuckDb(`COPY (SELECT i // 2 AS k, 1793491200000 + i AS t FROM range(${events}) AS r(i)) TO '${path}'`);
  return path;
}

/** Sends a signal once the run has started to write temporary data, and returns the exit code. */
async function interrupt(log: string, temporary: string, signal: NodeJS.Signals): Promise<number | null> {
  const child = spawn(process.execPath, [starter, 'observe', log, ...columns], { env: usingTemporary(temporary) });
  const exited = once(child, 'exit');
  try {
    await vi.waitUntil(() => readdirSync(temporary, { recursive: true }).join().includes('part-'), {
      timeout: 120_000,
    });
  } finally {
    child.kill(signal);
  }
  await exited;
  return child.exitCode;
}

test.each(['a query', 'standard input'])('Ctrl-C while waiting for %s removes the temporary files', async (source) => {
  const temporary = folderWith();
  expect(await interrupt(source === 'a query' ? await writeLog(2_000_000) : '-', temporary, 'SIGINT')).toBe(130);
  expect(readdirSync(temporary)).toEqual([]);
});

test('the next run removes what a killed run left', async () => {
  const temporary = folderWith();
  await interrupt('-', temporary, 'SIGKILL');
  expect(readdirSync(temporary)).toHaveLength(1);
  expect(runBuilt(['observe', '-', ...columns], { stdin: smallLog, env: usingTemporary(temporary) })).toMatchObject({
    code: 0,
    stderr: '',
  });
  expect(readdirSync(temporary)).toEqual([]);
});

test('reads compressed standard input', () => {
  const { stdout } = spawnSync(process.execPath, [starter, 'observe', '-', ...columns, '--format', 'json'], {
    input: gzipSync(smallLog),
    encoding: 'utf8',
  });
  expect(JSON.parse(stdout)).toMatchObject({ events: 1 });
});

test('running out of temporary space gives advice and leaves nothing behind', async () => {
  const temporary = folderWith();
  const command = [process.execPath, starter, 'observe', await writeLog(100_000), ...columns];
  // A file size limit makes writes fail as a full disk does, and needs no privileges.
  const result = spawnSync('/bin/sh', ['-c', 'ulimit -f 200 && exec "$@"', 'sh', ...command], {
    env: usingTemporary(temporary),
    encoding: 'utf8',
  });
  expect(result).toMatchObject({ status: 3, stdout: '', stderr: expect.stringMatching(/disk is full.*TMPDIR/s) });
  expect(readdirSync(temporary)).toEqual([]);
});
