import { execFileSync } from 'node:child_process';
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { version } from '../../src/version.ts';
import { projectRoot, readSteps } from '../action/definitions.ts';
import { Pipeline, runShell, unsafe } from '../action/pipeline.ts';
import { folderWith } from '../cli/folder.ts';

const timeout = 900_000;

// npm needs the user's registry and cache, but not the variables that point to this checkout.
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(?:npm_config_local_prefix|NODE_PATH|GIT_(?:DIR|INDEX_FILE|WORK_TREE))$/.test(name),
    ),
  ),
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
};

/** What a runner downloads: no history, no dependencies and no build. */
function copySources(): string {
  const copy = folderWith();
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  for (const file of execFileSync('git', list, { cwd: projectRoot, encoding: 'utf8' }).split('\0')) {
    if (file !== '' && existsSync(join(projectRoot, file))) cpSync(join(projectRoot, file), join(copy, file));
  }
  return copy;
}

const script = readSteps('.github/workflows/release.yml', 'package')
  .flatMap(({ run }) => (run === undefined ? [] : `(${run})`))
  .join('\n');

test('the action builds itself, also with NODE_ENV=production', { timeout }, async () => {
  const pipeline = await Pipeline.open(unsafe);
  pipeline.actionPath = copySources();
  pipeline.env = { ...env, NODE_ENV: 'production' };
  const { code, log, summary } = await pipeline.github();
  expect(summary, log).toContain('2 passed, 1 failed');
  expect(code).toBe(1);
});

test('the release workflow packs, installs and tests this version', { timeout }, async () => {
  const temp = folderWith();
  const { code, log } = await runShell(script, copySources(), {
    ...env,
    RUNNER_TEMP: temp,
    GITHUB_REF_NAME: `v${version}`,
  });
  expect(code, log).toBe(0);
  expect(existsSync(join(temp, 'project/dedup/consumer.schema.sql'))).toBe(true);
});

test('the release workflow rejects a tag of another version', async () => {
  const checkout = folderWith({ 'package.json': '{ "version": "1.2.3" }' });
  expect(await runShell(script, checkout, { ...env, GITHUB_REF_NAME: 'v1.2.4' })).toEqual({
    code: 1,
    log: '::error::The tag is v1.2.4, but package.json has version 1.2.3.\n',
  });
});
