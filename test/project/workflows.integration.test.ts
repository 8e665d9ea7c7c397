import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { programPath } from '../../scripts/integration/tools.mjs';

test.each([
  '.github/workflows/ci.yml',
  '.github/workflows/full.yml',
  '.github/workflows/pages.yml',
  'docs/ci/github-actions.yml',
])('actionlint accepts %s', (file) => {
  const result = spawnSync(programPath('actionlint'), [file], {
    cwd: new URL('../..', import.meta.url),
    encoding: 'utf8',
  });
  expect(result).toMatchObject({ status: 0, stdout: '', stderr: '' });
});
