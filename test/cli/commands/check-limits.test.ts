import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const service = 'extends: small-webhooks\n';

test.each([
  [60, false],
  [61, true],
])('a profile with %d errors says that some are not listed: %s', async (count, isCut) => {
  const keys = Array.from({ length: count }, (_, index) => `  wrong${index}: 1\n`).join('');
  const cwd = folderWith({ 'a.yaml': `${service}workload:\n${keys}` });
  const { code, stdout } = await runInMemory(['check', 'a.yaml', '--json'], { cwd });
  expect([code, stdout.includes('further errors are not listed')]).toEqual([2, isCut]);
});

test('links to profiles that are not checked are named', async () => {
  const cwd = folderWith({ 'services/deep/a.yaml': service, 'other/b.yaml': service });
  const links = { more: '../other', 'deep/b.yaml': '../../other/b.yaml', 'deep/up': '..', loop: 'loop' };
  for (const [link, target] of Object.entries(links)) symlinkSync(target, join(cwd, 'services', link));
  const { code, stdout, stderr } = await runInMemory(['check', 'services'], { cwd });
  expect([code, stderr.match(/(?<=Not checked: )\S+/g)]).toEqual([0, ['services/more']]);
  expect(stdout).toContain('2 profiles checked');
  const named = await runInMemory(['check', 'services', 'services/more'], { cwd });
  expect(named.stderr).toBe('');
  expect(named.stdout).toContain('services/more/b.yaml');
});
