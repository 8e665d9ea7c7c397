import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

async function run(flags: string, files: Record<string, string> = {}) {
  const cwd = folderWith(files);
  const outcome = await runInMemory(`plan --source sqs --database postgres --throughput 5/s ${flags}`.split(' '), {
    cwd,
  });
  return {
    ...outcome,
    files: Object.fromEntries(readdirSync(cwd).map((name) => [name, readFileSync(join(cwd, name), 'utf8')])),
  };
}

it('writes each of several files as it writes that one alone, and prints the summary', async () => {
  const { code, stdout, files } = await run('-o a.md -o a.html -o a.yaml -o json=b.yaml --budget size<1kB');
  expect([code, stdout]).toEqual([1, expect.stringContaining('Recommended')]);
  for (const flags of ['-o a.md', '-o a.html', '-o a.yaml', '-o b.yaml --json']) {
    const alone = await run(`${flags} --budget size<1kB`);
    expect([alone.stdout, Object.keys(alone.files).length]).toEqual(['', 1]);
    expect(files).toMatchObject(alone.files);
  }
});

it.each(['-o a=b.txt', '-o a=b.txt -o a=b.txt'])('takes %s as the name of one file', async (flags) => {
  expect(await run(flags)).toMatchObject({ code: 0, stdout: '', files: { 'a=b.txt': expect.any(String) } });
});

it.each([
  ['-o a.md -o own.yaml', 'already exists'],
  ['-o a.yaml -o own.md', 'not created by dedup-planner'],
  ['own.yaml -o a.md -o own.yaml --force', 'an input of this command'],
  ['-o a.yaml -o json=./a.yaml', 'two reports'],
  ['-o a.md -o a.pdf', 'cannot write .pdf'],
])('writes nothing for %s', async (flags, error) => {
  const own = { 'own.yaml': 'peak: 2', 'own.md': 'Notes' };
  const { code, stderr, files } = await run(flags, own);
  expect([code, stderr, files]).toEqual([2, expect.stringContaining(error), own]);
});
