import { chmodSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { folderWith } from '../folder.ts';
import { commit, createRepository, git, writeTree } from '../git-repository.ts';
import { runInMemory } from '../program.ts';

const program = fileURLToPath(new URL('../../../bin/dedup-planner.js', import.meta.url));
const profile = 'source: sqs\ndatabase: postgres\ndesign: inbox-table\nthroughput: 50/s\nwindow: 15 d\n';
const services = { 'svc/a.yaml': profile, 'svc/b.yaml': profile };
const weaker = { 'svc/a.yaml': `${profile}impact: none\n` };

test.each(['shop', 'linked'])('a hook that changes directory finds its baseline in the checkout %s', (name) => {
  const root = createRepository(services);
  git(root, 'worktree', 'add', '../linked');
  const hook = '.git/hooks/pre-commit';
  const check = `"${process.execPath}" "${program}" check a.yaml --baseline HEAD`.replaceAll('\\', '/');
  writeTree(root, { [hook]: `#!/bin/sh\ncd svc && ${check}\n` });
  chmodSync(join(root, hook), 0o755);
  const checkout = join(dirname(root), name);
  commit(checkout, { 'svc/a.yaml': `${profile}# Billing\n` });
  expect(() => commit(checkout, weaker)).toThrow('baseline.weaker-guarantee');
});

test('GIT_DIR still names the repository of a directory that is in none', async () => {
  const env = { PATH: process.env['PATH'] ?? '', GIT_DIR: join(createRepository(services), '.git') };
  const cwd = folderWith({ ...services, ...weaker });
  const { stdout, stderr } = await runInMemory(['check', 'svc', '--baseline', 'HEAD'], { cwd, env });
  expect(stdout + stderr).toContain('baseline.weaker-guarantee');
});
