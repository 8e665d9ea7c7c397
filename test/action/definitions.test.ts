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

// GitLab runs jobs without rules in a merge request pipeline only if the workflow has rules.
test('the GitLab example moves the other jobs into the merge request pipeline, and keeps other pipelines', () => {
  expect(parse(readProjectFile('docs/ci/gitlab-ci.yml'))).toHaveProperty('workflow.rules', [
    { if: '$CI_PIPELINE_SOURCE == "merge_request_event"' },
    { if: expect.stringMatching(/"push".*CI_OPEN_MERGE_REQUESTS/), when: 'never' },
    { when: 'always' },
  ]);
});
