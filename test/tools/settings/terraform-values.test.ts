import { expect, test } from 'vitest';
import { readSettings } from '../../../src/library/settings.ts';
import { folderWith } from '../../cli/folder.ts';
import { unread } from './real-programs/comparison.ts';
import { cases, readRetentions, writeQueue, writeVariable } from './real-programs/terraform-cases.ts';
import type { Files } from './write-files.ts';

test.each(cases.map((each) => [each.name, each] as const))('%s has the value of OpenTofu', async (_name, each) => {
  expect(each.mustBeExact === true ? [each.value] : [each.value, unread]).toContain(await readRetentions(each));
});

const inFolder = (folder: string): Files => ({
  [`${folder}/main.tf`]: writeVariable('v') + writeQueue('var.v'),
  [`${folder}/terraform.tfvars`]: 'v = 10',
});

test.each<[Files, string[], string | typeof unread]>([
  [{ ...inFolder('a'), 'env/prod.tfvars': 'v = 20' }, ['.'], unread],
  [{ ...inFolder('a'), 'env/dev.tfvars': 'v = 20' }, ['.'], '10'],
  [{ ...inFolder('a'), ...inFolder('b'), 'prod.tfvars': 'v = 20' }, ['a', 'b', 'prod.tfvars'], unread],
])('a variable file outside the module is reported if it may apply (%#)', async (files, paths, expected) => {
  expect(await readRetentions({ name: '', files, paths })).toBe(expected);
});

test('the variable files in the `from` of a profile apply in their order', async () => {
  const cwd = folderWith({
    ...inFolder('infra'),
    'infra/a.tfvars': 'v = 20',
    'infra/b.tfvars': 'v = 40',
    'p.yaml': 'from: [infra, infra/b.tfvars, infra/a.tfvars]',
  });
  const { values } = (await readSettings([], { cwd, profile: 'p.yaml' })).document;
  expect(values).toContainEqual(expect.objectContaining({ input: 'source.retention', value: 20 }));
});

// Evaluating the loop for each instance would exceed the limit on evaluated values.
test('a part of a block that does not use `each` is evaluated once', async () => {
  const names = JSON.stringify(Array.from({ length: 1500 }, (_, index) => `q${index}`));
  const queue = writeQueue('length([for name in var.v : name])', 'for_each = toset(var.v)');
  const files = { 'main.tf': writeVariable('v', `default = ${names}`) + queue };
  expect(await readRetentions({ name: '', files, paths: ['.#q.q7'] })).toBe('1500');
});
