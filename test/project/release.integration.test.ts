import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { version } from '../../src/version.ts';
import { readSteps } from '../action/definitions.ts';
import { runShell } from '../action/pipeline.ts';
import { folderWith } from '../cli/folder.ts';
import { copySources, env } from './fresh-copy.ts';

const timeout = 900_000;

const script = readSteps('.github/workflows/release.yml', 'package')
  .flatMap(({ run }) => (run === undefined ? [] : `(${run})`))
  .join('\n');

test('the release workflow packs, installs and tests this version', { timeout }, async () => {
  const temp = folderWith();
  const { code, log } = await runShell(script, copySources(folderWith()), {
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
