import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { sampleCases } from '../../sample-cases.ts';
import { queryDuckDb } from './reference-log.ts';

afterEach(() => vi.unstubAllEnvs());

/** Writes `count` events whose keys occur in no log of another length. */
async function writeLog(path: string, format: string, count: number): Promise<void> {
  mkdirSync(dirname(path), { recursive: true });
  await queryDuckDb(`COPY (SELECT '${count}-' || i AS id, 1793491200 + i AS ts FROM range(${count}) AS r(i))
    TO '${path}' (FORMAT ${format})`);
}

async function observe(cwd: string, operand: string): Promise<unknown> {
  const { stdout, stderr } = await runInMemory(['observe', operand, '--key', 'id', '--time', 'ts', '--json'], { cwd });
  expect(stderr).toBe('');
  return JSON.parse(stdout);
}

const uniqueEvents = (keys: number): object => ({ events: keys, copies: [{ copies: 1, keys }] });

describe.each(['csv', 'json', 'parquet'])('a %s file', (format) => {
  const names = [
    ['e[1]', 'e1'],
    ['e*', 'e1'],
    ['e?', 'e1'],
    ['e{1,2}', 'e1'],
    ['d[1]/e', 'd1/e'],
    ['**/e', 'd1/e'],
    ['d?/e[!a]', 'd1/e1'],
  ] as const;

  test.each(sampleCases(names, 2))('named %s is not a pattern for %s', async (name, neighbour) => {
    const cwd = folderWith();
    await writeLog(join(cwd, 'l', `${name}.${format}`), format, 200);
    await writeLog(join(cwd, 'l', `${neighbour}.${format}`), format, 201);
    expect(await observe(cwd, `l/${name}.${format}`)).toMatchObject(uniqueEvents(200));
    expect(await observe(cwd, 'l')).toMatchObject(uniqueEvents(401));
  });
});

test('the name of the temporary directory is not a pattern', async () => {
  const cwd = folderWith();
  mkdirSync(join(cwd, 'tmp[1]'));
  vi.stubEnv('TMPDIR', join(cwd, 'tmp[1]'));
  writeFileSync(join(cwd, 'e.csv'), 'A title\nid,ts\na,1793491200\nb,1793491201\n');
  expect(await observe(cwd, 'e.csv')).toMatchObject(uniqueEvents(2));
});
