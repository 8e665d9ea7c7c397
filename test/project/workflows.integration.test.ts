import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { programPath } from '../../scripts/integration/tools.mjs';
import { action, gitlabJob, projectRoot, readProjectFile } from '../action/definitions.ts';
import { folderWith } from '../cli/folder.ts';

const clean = { status: 0, stdout: '', stderr: '' };

/** actionlint reads a local action only inside a repository. */
function lint(workflow: string): SpawnSyncReturns<string> {
  const file = '.github/workflows/workflow.yml';
  const cwd = folderWith({ '.git/HEAD': '', 'action.yml': readProjectFile('action.yml'), [file]: workflow });
  return spawnSync(programPath('actionlint'), ['-shellcheck', programPath('shellcheck'), file], {
    cwd,
    encoding: 'utf8',
  });
}

test.each(readdirSync(join(projectRoot, '.github/workflows')))('actionlint accepts %s', (file) => {
  expect(lint(readProjectFile(`.github/workflows/${file}`))).toMatchObject(clean);
});

test('actionlint accepts the template and the inputs that it gives the action', () => {
  const workflow = readProjectFile('docs/ci/github-actions.yml').replace(/OWNER\/dedup-planner@\S+/, './');
  expect(lint(workflow)).toMatchObject(clean);
  expect(lint(workflow.replace('budgets:', 'budget:')).stdout).toContain('input "budget" is not defined');
});

// actionlint does not read the steps of a composite action, so they become a reusable workflow.
test('actionlint accepts the steps of the action', () => {
  const inputs = Object.fromEntries(Object.keys(action.inputs).map((name) => [name, { type: 'string' }]));
  const outputs = Object.fromEntries(Object.entries(action.outputs).map(([name, { value }]) => [name, value]));
  const workflow = stringify({
    on: { workflow_call: { inputs } },
    jobs: { action: { 'runs-on': 'ubuntu-latest', outputs, steps: action.runs.steps } },
  });
  expect(lint(workflow)).toMatchObject(clean);
  expect(lint(workflow.replace('"$GITHUB_OUTPUT"', '$GITHUB_OUTPUT')).stdout).toContain('SC2086');
});

test.each([
  ['the build script of the action', readProjectFile('action/build.sh')],
  ['.ci/run', readProjectFile('.ci/run')],
  ['the GitLab job', gitlabJob.script.join('\n')],
])('shellcheck accepts %s', (_name, input) => {
  expect(spawnSync(programPath('shellcheck'), ['--shell=bash', '-'], { input, encoding: 'utf8' })).toMatchObject(clean);
});
