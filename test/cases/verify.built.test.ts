import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** A copy of what the package ships, in which a report can be changed. */
const copy = mkdtempSync(join(tmpdir(), 'verify-'));
afterAll(() => rmSync(copy, { recursive: true }));

test('verify exits with 1 and names the reference case that fails', () => {
  for (const part of ['bin', 'dist', 'cases', 'presets', 'package.json']) {
    cpSync(join(root, part), join(copy, part), { recursive: true });
  }
  const file = join(copy, 'cases/public-reports.json');
  writeFileSync(file, readFileSync(file, 'utf8').replace('"duplicates.total": 186400', '"duplicates.total": 186900'));
  const { status, stdout } = spawnSync(process.execPath, [join(copy, 'bin/dedup-planner.js'), 'verify'], {
    encoding: 'utf8',
  });
  expect(status).toBe(1);
  expect(stdout).toMatch(/✗ +duplicates\.total +186,900 msg\/day +186,400 msg\/day/);
  expect(stdout.trimEnd().split('\n').at(-1)).toMatch(/^1 of \d+ reference cases failed: worked-example\.$/);
});
