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

it.each(['out.json', 'out.txt', 'out.yaml'])('writes a single -o json=%s in place of standard output', async (name) => {
  const { code, stdout, files } = await run(`-o json=${name}`);
  expect([code, stdout, Object.keys(files)]).toEqual([0, '', [name]]);
  expect(JSON.parse(files[name] ?? '')).toMatchObject({ schema: 'dedup-planner/plan/v2' });
});

it('takes FORMAT=FILE in other commands too', async () => {
  const cwd = folderWith();
  await runInMemory(['diff', 'preset:telemetry', 'preset:telemetry', '-o', 'json=out.txt'], { cwd });
  expect(readFileSync(join(cwd, 'out.txt'), 'utf8')).toContain('"schema": "dedup-planner/diff/v2"');
});

it('gives a saved page the licenses of the packages in its script', async () => {
  const comment = /<!--.*-->/s.exec((await run('-o a.html')).files['a.html'] ?? '')?.[0];
  for (const file of ['yaml/LICENSE', 'valibot/LICENSE.md', 'quickselect/LICENSE', 'damerau-levenshtein/LICENSE'])
    expect(comment).toContain(readFileSync(`node_modules/${file}`, 'utf8').replaceAll('\r\n', '\n').trim());
});
