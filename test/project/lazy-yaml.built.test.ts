import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

test.each([
  ['--preset=payments-ledger', false],
  ['presets/payments-ledger.yaml', true],
])('plan %s loads the YAML parser: %s', (argument, isLoaded) => {
  const { status, stderr } = spawnSync(process.execPath, ['bin/dedup-planner.js', 'plan', argument], {
    cwd: fileURLToPath(new URL('../..', import.meta.url)),
    env: { ...process.env, NODE_DEBUG: 'module' },
    encoding: 'utf8',
  });
  expect(status).toBe(0);
  expect(stderr.includes('yaml.cjs')).toBe(isLoaded);
});
