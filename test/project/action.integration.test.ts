import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Pipeline, runShell, unsafe } from '../action/pipeline.ts';
import { folderWith } from '../cli/folder.ts';
import { copySources, env } from './fresh-copy.ts';
import { sampleCases } from '../sample-cases.ts';
import { isExhaustive } from '../effort.ts';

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

function expectParsers(planner: string): void {
  const cwd = folderWith({
    'queue.tf': 'resource "aws_sqs_queue" "orders" {\n  visibility_timeout_seconds = 420\n}\n',
    'inbox.sql': 'CREATE TABLE inbox (message_id uuid PRIMARY KEY, received_at timestamptz);',
  });
  const report = String(
    execFileSync(process.execPath, [join(planner, 'bin/dedup-planner.js'), 'settings', '.'], { cwd, env }),
  );
  expect(report).toContain('7 min');
  expect(report).toContain('uuid');
}

const platforms = ['github', 'gitlab'] as const;

test.each(sampleCases(platforms, 2))(
  'a version is built once on %s, and then serves both platforms',
  { timeout },
  async (first) => {
    const pipeline = await openWithSources();
    const checked = { code: 1, log: expect.stringContaining('2 passed, 1 failed') };
    expect(await pipeline[first]()).toMatchObject(checked);

    // Both platforms cache the same folder, under different keys.
    const key = String(execFileSync(process.execPath, [join(pipeline.actionPath, 'action/cache-key.mjs')]));
    const caches = { github: key.trim().replace('key=', ''), gitlab: 'gitlab' };
    for (const other of platforms.filter((each) => each !== first))
      cpSync(join(pipeline.root, 'caches', caches[first]), join(pipeline.root, 'caches', caches[other]), {
        recursive: true,
      });

    writeFileSync(join(pipeline.root, 'npm'), '#!/bin/sh\necho npm was called\nexit 1\n', { mode: 0o755 });
    pipeline.env['PATH'] = `${pipeline.root}:${pipeline.env['PATH']}`;
    pipeline.git('the planner', 'clean', '-xdf');
    for (const platform of platforms) expect(await pipeline[platform]()).toMatchObject(checked);
    expectParsers(pipeline.actionPath);

    pipeline.git('the planner', 'clean', '-xdf');
    appendFileSync(join(pipeline.actionPath, 'src/version.ts'), '\n');
    pipeline.commitPlanner();
    for (const platform of platforms) expect((await pipeline[platform]()).log).toContain('npm was called');
    // The GitLab job of 0.4.0 names no cache directory.
    expect((await runShell('bash action/build.sh', pipeline.actionPath, pipeline.env)).log).toContain('npm was called');
  },
);

if (isExhaustive)
  test('a build without a cache directory is complete', { timeout }, () => {
    const planner = copySources(folderWith());
    execFileSync('bash', [join(planner, 'action/build.sh')], { cwd: folderWith(), env });
    expectParsers(planner);
  });
