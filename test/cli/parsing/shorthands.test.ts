import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { complete } from '../../../src/cli/help/completion.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const plan = 'plan --preset small-webhooks';

test.each([
  [`${plan} --json`, `${plan} --format json`],
  [`${plan} --json --format json`, `${plan} --format json`],
  [`${plan} --format md`, `${plan} --format markdown`],
  [`${plan} -v`, `${plan} --full`],
  [`${plan} --no-color`, `${plan} --color never`],
  ['systems --json', 'systems --format json'],
  ['presets sqs-to-postgres', 'presets show sqs-to-postgres'],
  ['-v', '--version'],
  ['explain position.flush-ceiling', 'rules show position.flush-ceiling'],
  ['explain window.not-covered --json', 'rules show window.not-covered --format json'],
])('%s prints the same as %s', async (short, long) => {
  const world = { env: { FORCE_COLOR: '1' } };
  const outcome = await runInMemory(short.split(' '), world);
  expect(outcome.code).toBe(0);
  expect(outcome).toEqual(await runInMemory(long.split(' '), world));
});

test.each(['-o plan.json', '-o=plan.json'])('%s writes the file', async (flag) => {
  const cwd = folderWith({});
  expect(await runInMemory(`${plan} ${flag}`.split(' '), { cwd })).toMatchObject({ code: 0, stdout: '' });
  expect(JSON.parse(readFileSync(join(cwd, 'plan.json'), 'utf8'))).toHaveProperty('profile.name', 'small-webhooks');
});

test.each([
  ['plan --json=true', '--json: takes no value'],
  ['plan -- -o', '-o: cannot be read'],
  // Printing the version would pass a check that never ran.
  ['check -v', '-v: unknown option for check'],
])('%s is an error', async (line, message) => {
  expect(await runInMemory(line.split(' '))).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
});

test('completion knows the shorthands', async () => {
  expect(await complete(['plan', '--js'])).toEqual(['--json']);
  expect(await complete(['explain', '-o', ''])).toEqual([]);
});
