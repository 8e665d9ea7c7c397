import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { fullRunOnly, independent, installing, slow, slowest } from '../tiers.ts';

const cwd = join(import.meta.dirname, '../..');

const listFolders = (path: string): readonly string[] =>
  readdirSync(join(cwd, path), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => `${path}/${name}`);

/** `a/{b,c}` as `a/b` and `a/c`, so that one file that still exists does not hide a renamed one. */
function expand(pattern: string): readonly string[] {
  const [group, names] = /\{(.+?)\}/.exec(pattern) ?? [];
  return group === undefined ? [pattern] : (names ?? '').split(',').map((name) => pattern.replace(group, name));
}

test('every pattern in the lists of test tiers matches a file', () => {
  const patterns = [...slow, ...slowest, ...independent, ...installing, ...fullRunOnly].flatMap(expand);
  expect(patterns.filter((pattern) => globSync(pattern, { cwd }).length === 0)).toEqual([]);
});

test('npm test has a file in every area', () => {
  const quick = globSync('test/**/*.test.ts', { cwd, ignore: ['**/*.integration.test.ts', ...slow] });
  // These two test the formulas and the plans of all the other areas of the model.
  const areas = ['test', 'test/model', 'test/tools']
    .flatMap(listFolders)
    .filter((area) => !/soundness|mutation/.test(area));
  expect(areas.filter((area) => !quick.some((file) => file.startsWith(`${area}/`)))).toEqual([]);
});

test('every run of CI has all tests of the printed code, and no slow file needs a server', () => {
  expect(globSync([...slowest, ...fullRunOnly], { cwd }).filter((file) => file.startsWith('test/ddl/'))).toEqual([]);
  expect(globSync([...slow], { cwd }).filter((file) => file.includes('.integration.'))).toEqual([]);
});

test('the summary of CI names each quick file that takes over 3% of its tier', () => {
  const report = JSON.stringify({
    numPassedTests: 1,
    numFailedTests: 0,
    numPendingTests: 0,
    numTodoTests: 0,
    testResults: [],
  });
  const folder = folderWith({
    'quick.json': report,
    'quick.json.times': JSON.stringify(Object.entries({ long: 94, above: 3.1, below: 2.9 })),
    'slow.json': report,
    'slow.json.times': JSON.stringify([['slow', 500]]),
  });
  const args = [join(cwd, 'scripts/test-summary.mjs'), 'quick.json', 'slow.json'];
  const summary = execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  expect(summary.match(/\w+ takes [\d.]+%/g)).toEqual(['long takes 94.0%', 'above takes 3.1%']);
});
