import { execFileSync } from 'node:child_process';
import { appendFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Pipeline, unsafe } from '../action/pipeline.ts';
import { folderWith } from '../cli/folder.ts';
import { copySources, env } from './fresh-copy.ts';

const timeout = 900_000;

async function openWithSources(): Promise<Pipeline> {
  const pipeline = await Pipeline.open(unsafe);
  rmSync(pipeline.actionPath, { recursive: true });
  copySources(pipeline.actionPath);
  pipeline.commitPlanner();
  pipeline.env = {
    ...env,
    GIT_CONFIG_GLOBAL: join(pipeline.root, '.gitconfig'),
    TMPDIR: pipeline.root,
    NODE_ENV: 'production',
  };
  return pipeline;
}

test.each(['github', 'gitlab'] as const)(
  'on %s, only the first run of a version installs packages',
  { timeout },
  async (platform) => {
    const pipeline = await openWithSources();
    const checked = { code: 1, log: expect.stringContaining('2 passed, 1 failed') };
    expect(await pipeline[platform]()).toMatchObject(checked);

    writeFileSync(join(pipeline.root, 'npm'), '#!/bin/sh\necho npm was called\nexit 1\n', { mode: 0o755 });
    pipeline.env['PATH'] = `${pipeline.root}:${pipeline.env['PATH']}`;
    pipeline.git('the planner', 'clean', '-xdf');
    expect(await pipeline[platform]()).toMatchObject(checked);

    pipeline.git('the planner', 'clean', '-xdf');
    appendFileSync(join(pipeline.actionPath, 'src/version.ts'), '\n');
    pipeline.commitPlanner();
    expect((await pipeline[platform]()).log).toContain('npm was called');
  },
);

test('the build has the parsers for Terraform and SQL', { timeout }, () => {
  const planner = copySources(folderWith());
  const cwd = folderWith({
    'queue.tf': 'resource "aws_sqs_queue" "orders" {\n  visibility_timeout_seconds = 420\n}\n',
    'inbox.sql': 'CREATE TABLE inbox (message_id uuid PRIMARY KEY, received_at timestamptz);',
  });
  // The GitLab job of 0.4.0 names no cache directory.
  execFileSync('bash', [join(planner, 'action/build.sh')], { cwd, env });
  const report = String(
    execFileSync(process.execPath, [join(planner, 'bin/dedup-planner.js'), 'settings', '.'], { cwd, env }),
  );
  expect(report).toContain('7 min');
  expect(report).toContain('uuid');
});
