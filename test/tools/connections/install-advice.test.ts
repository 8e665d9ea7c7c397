import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { installAdvice } from '../../../src/tools/connections/install-advice.ts';

const root = mkdtempSync(join(tmpdir(), 'dedup-planner-test-'));
afterAll(() => rmSync(root, { recursive: true }));
for (const file of ['app/package.json', 'my app/package.json', '_npx/1a/package.json', 'clone/bin/dedup-planner.js']) {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), '{}');
}

test.each([
  ['the current project', 'app/node_modules/dedup-planner', 'npm install pg'],
  ['another project', 'my app/node_modules/dedup-planner', `npm install --prefix '${root}/my app' pg`],
  ['the global folder', 'usr/lib/node_modules/dedup-planner', `npm install -g --prefix ${root}/usr pg`],
  ['the npx cache', '_npx/1a/node_modules/dedup-planner', `npm install --prefix ${root}/_npx/1a pg`],
  ['a pnpm project', 'app/node_modules/.pnpm/x/node_modules/dedup-planner', `pnpm add --dir ${root}/app pg`],
  ["Yarn's Plug'n'Play", 'app/.yarn/__virtual__/x/0/cache/x.zip/node_modules/dedup-planner', 'yarn add pg'],
  ['a checkout', 'clone', `npm install --prefix ${root}/clone --include=dev pg`],
])('suggests the matching install command if dedup-planner is installed in %s', (_where, folder, command) => {
  expect(installAdvice('pg', join(root, folder, 'dist/bundle/cli.js'), join(root, 'app'))).toBe(command);
});
