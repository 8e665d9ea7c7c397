import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { splitAsShell } from '../../cli/paste.ts';
import { runInMemory } from '../../cli/program.ts';

const events = [
  { k: 'a', t: 1_780_000_000 },
  { k: 'b', t: 1_780_000_005 },
  { k: 'a', t: 1_780_000_009 },
];
const asFields = events.map((event) => Object.entries(event).map(([field, value]) => ({ field, value })));
const fields = ['--key', 'k', '--time', 't'];

test.each([
  JSON.stringify([...events, []]),
  JSON.stringify([[], ...events]),
  JSON.stringify([[1, 2], ...events], undefined, 2),
  JSON.stringify([null, ...events]),
  JSON.stringify({ events: [...events, 7] }),
  JSON.stringify({ results: [[], ...asFields] }),
  [[], ...events].map((record) => `${JSON.stringify(record)}\n`).join(''),
])('the stray value in %j is set aside', async (text) => {
  const cwd = folderWith({ 'log.json': text });
  const { code, stdout, stderr } = await runInMemory(['observe', 'log.json', ...fields, '--json'], { cwd });
  expect(code, stderr).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({
    events: 3,
    copies: [
      { copies: 1, keys: 1 },
      { copies: 2, keys: 1 },
    ],
    setAside: [{ count: 1 }],
  });
});

test.each([
  '2026-05-08 14:50:5#,028 - loader - INFO - got ID: @',
  '[2026-05-08T14:50:5#Z] INFO received ID: @ from a, b',
])('the error for free text such as "%s" suggests a command that can read it', async (line) => {
  const text = ['17', '18', '17'].map((id, second) => `${line.replace('#', String(second)).replace('@', id)}\n`);
  const cwd = folderWith({ FILE: text.join('') });
  const { stderr } = await runInMemory(['observe', 'FILE', ...fields], { cwd });
  expect(stderr).toContain('FILE: free-text logs are not supported');
  const [, extract = '', observe = ''] = /for example: (.*) \| (.*)/.exec(stderr) ?? [];
  const stdin = execFileSync('sh', ['-c', extract], { cwd, encoding: 'utf8' });
  const { stdout } = await runInMemory([...splitAsShell(observe, cwd), '--json'], { cwd, stdin });
  expect(JSON.parse(stdout)).toMatchObject({
    events: 3,
    copies: [
      { copies: 1, keys: 1 },
      { copies: 2, keys: 1 },
    ],
  });
});

test('every empty file is named', async () => {
  const cwd = folderWith(Object.fromEntries(Array.from({ length: 7 }, (_, index) => [`${index}.csv`, ''])));
  const { stderr } = await runInMemory(['observe', '.', ...fields], { cwd });
  expect(stderr.match(/is empty/g)).toHaveLength(7);
});
