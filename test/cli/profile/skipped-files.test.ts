import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runInMemory } from '../program.ts';

const cwd = mkdtempSync(join(tmpdir(), 'skipped-'));
writeFileSync(join(cwd, 'appsettings.json'), '{ "ServiceBus": { "PrefetchCount": 10 } }');
writeFileSync(join(cwd, 'appsettings.Production.json'), '{ "ServiceBus": { "PrefetchCount": 50');
afterAll(() => rmSync(cwd, { recursive: true }));

test.each(['plan', 'check'])('%s names a configuration file that it could not read', async (command) => {
  const { code, stderr } = await runInMemory([command, '--from', '.', '--set', 'workload.throughput=5/s'], { cwd });
  expect(code).toBe(0);
  expect(stderr).toMatch(/Skipped configuration .*appsettings\.Production\.json:1: is not valid JSON/);
});
