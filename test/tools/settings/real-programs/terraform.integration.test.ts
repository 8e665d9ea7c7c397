// OpenTofu has no provider here, so it gets each queue as the built-in `terraform_data`, with the retention as its input.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { programPath } from '../../../../scripts/integration/tools.mjs';
import { folderWith } from '../../../cli/folder.ts';
import { writeOutput } from '../terraform-files.ts';
import type { Files } from '../write-files.ts';
import { type Comparison, expectExactOrUnread } from './comparison.ts';
import { cases, type Configuration, joinValues, readRetentions, writeQueue } from './terraform-cases.ts';
import { declarations, expressions, layouts } from './terraform-generators.ts';

/** Set TEST_SEED to try other configurations. */
const seed = Number(process.env['TEST_SEED'] ?? 1);

const typed = v.object({ value: v.unknown() });
const stateSchema = v.object({
  outputs: v.record(v.string(), typed),
  resources: v.array(
    v.object({
      name: v.string(),
      instances: v.array(v.object({ attributes: v.object({ input: v.nullable(typed) }) })),
    }),
  ),
});

function apply(files: Files, passed: readonly string[] = []): v.InferOutput<typeof stateSchema> {
  const translate = (text: string): string =>
    text.replaceAll('aws_sqs_queue', 'terraform_data').replaceAll('message_retention_seconds', 'input');
  const cwd = folderWith(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, translate(text)])));
  const run = (...args: readonly string[]): unknown =>
    execFileSync(programPath('tofu'), [...args, '-no-color'], {
      cwd,
      env: { CHECKPOINT_DISABLE: '1', HOME: cwd },
      stdio: 'pipe',
    });
  if (Object.values(files).some((text) => text.includes('module "'))) run('get');
  run('apply', '-auto-approve', '-input=false', ...passed.map((file) => `-var-file=${file}`));
  return v.parse(stateSchema, JSON.parse(readFileSync(join(cwd, 'terraform.tfstate'), 'utf8')));
}

async function compare(configurations: readonly Configuration[]): Promise<readonly Comparison[]> {
  const comparisons: Comparison[] = [];
  for (const each of configurations) {
    const queues = apply(each.files, each.passed).resources.flatMap(({ name, instances }) =>
      name === 'q' ? instances : [],
    );
    const theirs = joinValues(queues.map(({ attributes }) => attributes.input?.value));
    comparisons.push({ ...each, theirs, ours: await readRetentions(each) });
  }
  return comparisons;
}

test('written configurations have the value of OpenTofu, or are not read', async () => {
  const comparisons = await compare(cases);
  expectExactOrUnread('Terraform, written', comparisons);
  expect(comparisons.map(({ name, theirs }) => [name, theirs])).toEqual(cases.map(({ name, value }) => [name, value]));
});

test('generated variable files give the value of OpenTofu, or are not read', async () => {
  expectExactOrUnread('Terraform, generated variable files', await compare(fc.sample(layouts, { seed, numRuns: 80 })));
});

test('generated expressions have the value of OpenTofu, or are not read', async () => {
  const all = [...new Set(fc.sample(expressions, { seed, numRuns: 1500 }))];
  const blocks = all.map((expression, index) =>
    writeOutput(`e${index}`, `try([jsonencode(tonumber(${expression}))], [])`),
  );
  const { outputs } = apply({ 'main.tf': declarations + blocks.join('') });
  const comparisons: Comparison[] = [];
  for (const [index, name] of all.entries()) {
    // A configuration that OpenTofu rejects has no value to compare with.
    for (const value of v.parse(v.array(v.string()), outputs[`e${index}`]?.value)) {
      const files = { 'main.tf': declarations + writeQueue(name) };
      comparisons.push({
        name,
        files,
        theirs: joinValues([JSON.parse(value)]),
        ours: await readRetentions({ name, files }),
      });
    }
  }
  expectExactOrUnread('Terraform, generated expressions', comparisons);
});
