import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { folderWith } from '../cli/folder.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

test('the examples in docs/library.md compile under strict, and print the values in their comments', () => {
  const page = readFileSync(join(root, 'docs/library.md'), 'utf8');
  const code = Array.from(page.matchAll(/^```ts\n(.*?)^```/gms), ([, block]) => block).join('');
  const cwd = folderWith({
    'example.mts': code,
    'infra/queue.tf': 'resource "aws_sqs_queue" "orders" {\n  visibility_timeout_seconds = 90\n}\n',
  });
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(root, join(cwd, 'node_modules/dedup-planner'));
  execFileSync(
    join(root, 'node_modules/.bin/tsc'),
    ['--strict', '--noUncheckedIndexedAccess', '--module', 'nodenext', 'example.mts'],
    { cwd, stdio: 'inherit' },
  );
  const printed = execFileSync(process.execPath, ['example.mjs'], { cwd, env: {}, encoding: 'utf8' });
  expect(printed.trimEnd().split('\n')).toEqual(Array.from(code.matchAll(/; \/\/ (.+)/g), ([, value]) => value));
});
