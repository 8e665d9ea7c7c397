import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { parse } from 'yaml';

export const projectRoot = join(import.meta.dirname, '../..');
export const readProjectFile = (file: string): string => readFileSync(join(projectRoot, file), 'utf8');

const strings = v.record(v.string(), v.string());
const steps = v.array(
  v.looseObject({
    id: v.optional(v.string()),
    if: v.optional(v.string()),
    uses: v.optional(v.string()),
    env: v.optional(strings),
    with: v.optional(v.record(v.string(), v.unknown())),
    run: v.optional(v.string()),
  }),
);

export const action = v.parse(
  v.object({
    inputs: v.record(v.string(), v.object({ default: v.optional(v.string(), '') })),
    outputs: v.record(v.string(), v.object({ value: v.string() })),
    runs: v.object({ steps }),
  }),
  parse(readProjectFile('action.yml')),
);

export function readSteps(file: string, job: string): v.InferOutput<typeof steps> {
  const workflow = v.object({ jobs: v.record(v.string(), v.object({ steps })) });
  return v.parse(workflow, parse(readProjectFile(file))).jobs[job]?.steps ?? [];
}

export const templateSteps = readSteps('docs/ci/github-actions.yml', 'check');
export const templateInputs = v.parse(strings, templateSteps.at(-1)?.with);

export const gitlabJob = v.parse(
  v.object({
    deduplication: v.object({
      variables: strings,
      script: v.array(v.string()),
      cache: v.object({ paths: v.strictTuple([v.string()]) }),
      artifacts: v.object({ reports: v.object({ junit: v.string() }) }),
    }),
  }),
  parse(readProjectFile('docs/ci/gitlab-ci.yml')),
).deduplication;
