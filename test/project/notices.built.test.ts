import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { renderNotices } from '../../scripts/build/notices.mjs';
import { folderWith } from '../cli/folder.ts';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test.each([
  ['the CLI', 'yargs/LICENSE'],
  ['the CLI', 'mathjs/LICENSE'],
  ['the CLI', 'mathjs/NOTICE'],
  ['a dependency of a dependency', 'typed-function/LICENSE'],
  ['the HTML page', 'quickselect/LICENSE'],
  ['the HCL grammar', '@tree-sitter-grammars/tree-sitter-hcl/LICENSE'],
])('the notices cover %s: %s', (_part, file) => {
  const text = read(`node_modules/${file}`).replaceAll('\r\n', '\n').trim();
  expect(read('dist/THIRD-PARTY-NOTICES.txt')).toContain(text);
});

test('the notices omit packages that are not bundled', () => {
  expect(read('dist/THIRD-PARTY-NOTICES.txt')).not.toMatch(/^(?:pg|libpg-query|vitest) \d/m);
});

test.each([
  ['no license file', { NOTICE: 'A notice' }],
  ['an empty license file', { LICENSE: '\n' }],
])('a bundled package with %s is an error', (_case, files) => {
  const inner = 'node_modules/outer/node_modules/@scope/inner';
  const folder = folderWith({
    'node_modules/outer/LICENSE': 'The license of another package',
    [`${inner}/package.json`]: '{ "name": "@scope/inner", "version": "1.0.0", "license": "MIT" }',
    ...Object.fromEntries(Object.entries(files).map(([name, text]) => [`${inner}/${name}`, text])),
  });
  expect(() => renderNotices([join(folder, inner, 'lib/index.js')])).toThrow(
    '@scope/inner@1.0.0 is bundled but has no license text',
  );
});
