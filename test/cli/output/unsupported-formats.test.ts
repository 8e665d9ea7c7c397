import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

async function run(line: string) {
  const cwd = folderWith({ 'a.yaml': 'extends: kafka-to-postgres\n' });
  const outcome = await runInMemory(line.split(' '), { cwd });
  return { ...outcome, created: readdirSync(cwd).length - 1 };
}

test.each([
  ['plan a.yaml -o b.pdf', 'cannot write .pdf files\n  expected a file ending in .txt, .json, .md, .html'],
  ['check a.yaml -o b.XLSX', 'cannot write .XLSX files'],
  ['ddl a.yaml -o b.docx', 'a file ending in .sql'],
  ['observe --sql postgres --table t --key k --time at -o b.pdf', 'cannot write .pdf files'],
])('%s is rejected', async (line, message) => {
  const outcome = await run(line);
  expect(outcome).toMatchObject({ code: 2, created: 0 });
  expect(outcome.stderr).toContain(message);
});

test.each(['plan a.yaml -o b.log', 'plan a.yaml --format text -o b.pdf', 'check a.yaml -o csv=b.xls'])(
  '%s is written',
  async (line) => {
    expect(await run(line)).toMatchObject({ code: 0, created: 1 });
  },
);
