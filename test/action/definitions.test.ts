import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { action, readProjectFile, templateSteps } from './definitions.ts';

test('inputs reach the shell only through environment variables', () => {
  const { steps } = action.runs;
  expect(steps.filter(({ run }) => run?.includes('${{'))).toEqual([]);
  const variables = steps.flatMap(({ env = {} }) => Object.values(env));
  for (const name of Object.keys(action.inputs)) expect(variables).toContain(`\${{ inputs.${name} }}`);
});

// An organization that requires full SHAs also rejects a tag inside a composite action.
test('the action pins every action that it uses', () => {
  const uses = action.runs.steps.flatMap((step) => step.uses ?? []);
  expect(uses).not.toEqual([]);
  for (const name of uses) expect(name).toMatch(/@[\da-f]{40}$/);
});

test('the template needs only a checkout and a commit of the action', () => {
  expect(templateSteps.map(({ uses }) => uses)).toEqual(['actions/checkout@v5', 'OWNER/dedup-planner@COMMIT']);
});

test('the manual names every input and output', () => {
  const page = readProjectFile('docs/ci.md');
  expect(page).toContain('OWNER/dedup-planner@COMMIT');
  for (const name of Object.keys({ ...action.inputs, ...action.outputs })) expect(page).toContain(`\`${name}\``);
});

test('the GitLab example neither starts a pipeline nor changes when other jobs run', () => {
  expect(parse(readProjectFile('docs/ci/gitlab-ci.yml'))).toEqual({
    deduplication: expect.objectContaining({ stage: '.post', needs: [], interruptible: true }),
  });
});

// The latest pipeline of a branch decides the merge, also if it was started by hand or by a schedule.
test('the GitLab job joins every pipeline that can allow a merge, without the default scripts and services', () => {
  expect(parse(readProjectFile('docs/ci/gitlab-ci.yml'))).toMatchObject({
    deduplication: {
      rules: [
        { if: '$CI_PIPELINE_SOURCE == "merge_request_event"' },
        { if: '$CI_COMMIT_BRANCH && $CI_COMMIT_BRANCH != $CI_DEFAULT_BRANCH' },
      ],
      before_script: [],
      after_script: [],
      services: [],
    },
  });
});
