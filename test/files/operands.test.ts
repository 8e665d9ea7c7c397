import { readFileSync } from 'node:fs';
import { join, posix, win32 } from 'node:path';
import { expect, test } from 'vitest';
import { expandOperand, findMatches, toPaths, toPattern } from '../../src/files/operands.ts';
import { folderWith } from '../cli/folder.ts';

const files = { 'p/a.yaml': '', 'p/b.yaml': '', 'p/deep/c.yaml': '', 'p/[x].yaml': '' };
const searches = { directory: { pattern: '*.yaml' }, glob: {} };

test.each([
  [String.raw`p\?.yaml`, ['p/a.yaml', 'p/b.yaml']],
  [String.raw`.\p\a.yaml`, ['p/a.yaml']],
  [String.raw`p\**\c.yaml`, ['p/deep/c.yaml']],
  [String.raw`p/deep\*.yaml`, ['p/deep/c.yaml']],
  [String.raw`p\deep\..\{a,b}.yaml`, ['p/a.yaml', 'p/b.yaml']],
])('on Windows, %s matches %j', (operand, names) => {
  const cwd = folderWith(files);
  expect(findMatches([toPattern(operand, win32)], cwd, {})).toEqual(names.map((name) => join(cwd, name)));
});

test('outside Windows, a backslash in a glob escapes a character', () => {
  expect(toPattern(String.raw`p/\[x\].*`, posix)).toBe(String.raw`p/\[x\].*`);
});

test('on Windows, a match equals the resolved name of its file, so that it is read once and can be excluded', () => {
  const named = win32.resolve(String.raw`C:\repo`, String.raw`db\migration\V2__b.sql`);
  expect(toPaths(['C:/repo/db/migration/V2__b.sql'], win32)).toEqual([named]);
});

test('matches have the same order on Windows', () => {
  // A slash sorts before a digit, and a backslash after it.
  expect(toPaths(['C:/v1/a', 'C:/v/a'], win32)).toEqual([String.raw`C:\v\a`, String.raw`C:\v1\a`]);
});

test.each([
  ['p', 'directory'],
  ['p/*.yaml', 'glob'],
  ['p/[x].yaml', 'file'],
  ['p/missing.yaml', 'file'],
  ['x'.repeat(300), 'file'],
])('%s is a %s', (operand, kind) => {
  expect(expandOperand(operand, folderWith(files), searches).kind).toBe(kind);
});

test('no other module expands a glob', () => {
  const sources = findMatches(['src/**/*.ts'], process.cwd(), { ignore: 'src/generated/**' });
  expect(sources.filter((file) => readFileSync(file, 'utf8').includes("from 'tinyglobby'"))).toEqual([
    join(process.cwd(), 'src/files/operands.ts'),
  ]);
});
