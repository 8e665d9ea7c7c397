import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

function linkCheckout(files: Readonly<Record<string, string>>): string {
  const folder = folderWith({ 'outside.yaml': 'window: secret', 'real/.git/HEAD': '', ...files });
  // A junction needs no privilege on Windows.
  symlinkSync(join(folder, 'real'), join(folder, 'link'), 'junction');
  return join(folder, 'link');
}

async function check(cwd: string) {
  return runInMemory(['check', join(cwd, 'a.yaml')], { cwd, env: { COLUMNS: '300' } });
}

test('check shows the details of an error in a checkout that is reached through a symbolic link', async () => {
  const { stdout } = await check(linkCheckout({ 'real/a.yaml': 'throughput: 5/s\nwindow: 7 dayz' }));
  expect(stdout).toContain('7 days');
});

test('check reads the files under the key "from" in a symlinked checkout', async () => {
  const cwd = linkCheckout({
    'real/a.yaml': 'throughput: 5/s\nfrom: main.tf',
    'real/main.tf': 'resource "aws_sqs_queue" "a" {}',
  });
  expect(await check(cwd)).toMatchObject({ code: 0, stdout: expect.stringContaining('main.tf:1') });
});

test('check does not quote a file outside a symlinked checkout', async () => {
  const { code, stdout } = await check(linkCheckout({ 'real/a.yaml': 'extends: ../outside.yaml' }));
  expect([code, stdout.includes('secret')]).toEqual([2, false]);
});
