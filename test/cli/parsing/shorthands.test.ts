import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { complete } from '../../../src/cli/help/completion.ts';
import type { PlanDocument } from '../../../src/index.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const plan = 'plan --preset small-webhooks';

test.each([
  [`${plan} --json`, `${plan} --format json`],
  [`${plan} --json --format json`, `${plan} --format json`],
  [`${plan} --format md`, `${plan} --format markdown`],
  [`${plan} -v`, `${plan} --full`],
  // As a word processor or a web page changes them.
  [`${plan} –window 3d`, `${plan} --window 3d`],
  [`${plan} —window=3d —json`, `${plan} --window=3d --json`],
  [`${plan} –-retry‑rate 1% –v`, `${plan} --retry-rate 1% -v`],
  ['−−preset small-webhooks', plan],
  ['—help', '--help'],
  [`${plan} --no-color`, `${plan} --color never`],
  ['systems --json', 'systems --format json'],
  ['presets sqs-to-postgres', 'presets show sqs-to-postgres'],
  ['systems kafka', 'systems show kafka'],
  ['systems msk --json', 'systems show msk --json'],
  ['rules window.not-covered', 'rules show window.not-covered'],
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
  ['plan -- –window', '–window: cannot be read'],
  ['plan –windw 3d', 'did you mean --window?'],
  // Printing the version would pass a check that never ran.
  ['check -v', '-v: unknown option for check'],
])('%s is an error', async (line, message) => {
  expect(await runInMemory(line.split(' '))).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
});

test('completion knows the shorthands', async () => {
  expect(await complete(['plan', '--js'])).toEqual(['--json']);
  expect(await complete(['explain', '-o', ''])).toEqual([]);
});

describe('a switch', () => {
  const queue = 'source: sqs\ndatabase: postgres\nthroughput: 10000/s\nwindow: 7d\n';
  const files = { 'a.yaml': queue, 'stable.yaml': `${queue}stable-event-time: true\n` };

  test.each([
    ['a.yaml', undefined],
    ['a.yaml --stable-event-time', true],
    ['--stable-event-time a.yaml', true],
    ['--stable-event-time --peak 1 a.yaml', true],
    ['--stable_event_time a.yaml', true],
    ['--stable-event-time true a.yaml', true],
    ['--stable-event-time false a.yaml', false],
    ['--stable-event-time=false a.yaml', false],
    ['a.yaml --set stable-event-time=true', true],
    ['stable.yaml', true],
    ['stable.yaml --stable-event-time=false', false],
  ])('in "plan %s" is %s', async (line, value) => {
    const { stdout } = await runInMemory(['plan', '--json', ...line.split(' ')], { cwd: folderWith(files) });
    const { profile, recommendation }: PlanDocument = JSON.parse(stdout);
    expect([profile.inputs['producer.stableEventTime']?.value, recommendation.name]).toEqual([
      value,
      value === true ? 'time-partitioned inbox' : 'inbox table',
    ]);
  });

  test('rejects a value that is no boolean', async () => {
    expect(await runInMemory([...plan.split(' '), '--stable-event-time=maybe'])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('--stable-event-time: "maybe" is not a boolean'),
    });
  });
});
