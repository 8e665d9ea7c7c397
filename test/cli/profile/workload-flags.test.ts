import * as v from 'valibot';
import { expect, test } from 'vitest';
import { commands } from '../../../src/cli/commands/index.ts';
import { complete } from '../../../src/cli/help/completion.ts';
import { runInMemory } from '../program.ts';

const planSchema = v.object({ profile: v.object({ inputs: v.record(v.string(), v.object({ value: v.unknown() })) }) });

test.each([
  ['--effect append', 'effect.kind', 'append'],
  ['--effect email', 'effect.kind', 'external-call'],
  ['--effect upsert --effect absolute', 'effect.kind', 'absolute'],
  ['--effect email --set effect.kind=append', 'effect.kind', 'append'],
  ['--impact user-visible', 'effect.harm', 'user-visible'],
  ['--impact harmless', 'effect.harm', 'none'],
  ['--design inbox', 'design', 'inbox-table'],
  ['--peak 3', 'workload.peakFactor', 3],
  ['--peak 2.5x', 'workload.peakFactor', 2.5],
  // The preset has a mean of 2,000 msg/s.
  ['--peak 5000/s', 'workload.peakFactor', 2.5],
  ['--peak 6000/min --throughput 20/s', 'workload.peakFactor', 5],
])('%s sets %s to %s', async (flags, path, value) => {
  const { stdout } = await runInMemory(['plan', '--preset=payments-ledger', '--format=json', ...flags.split(' ')]);
  expect(v.parse(planSchema, JSON.parse(stdout)).profile.inputs[path]?.value).toBe(value);
});

test.each([
  ['--peak 50/s --throughput 100/s', '--peak: "50/s" is below the mean rate of 100/s'],
  ['--peak 0.5', 'for example: --peak 3'],
  ['--set workload.peakFactor=0.5', 'for example: --set workload.peakFactor=3'],
  ['--set observed.deliveries=9 --set observed.unique=10', 'for example: --set observed.unique=9'],
  ['--peak 50/s', '--peak: "50/s" is a rate, but the mean rate is not set'],
  ['--peak 50/s --throughput 1/s..9/s', 'is a rate, but the mean rate is a range'],
  ['--peak 50/s --throughput 100', '--throughput: "100" has no unit'],
])('%s is rejected', async (flags, message) => {
  const { code, stderr } = await runInMemory(['plan', ...flags.split(' ')]);
  expect(code).toBe(2);
  expect(stderr).toContain(message);
});

test('every command with --throughput has --effect, --impact and --peak', async () => {
  const flags = await Promise.all(Object.values(commands).map(async ({ load }) => Object.keys((await load()).flags)));
  const withWorkload = flags.filter((names) => names.includes('throughput'));
  expect(withWorkload.length).toBeGreaterThan(5);
  for (const names of withWorkload) expect(names).toEqual(expect.arrayContaining(['effect', 'impact', 'peak']));
});

test('completion offers the choices, their synonyms and the systems', async () => {
  expect(await complete(['plan', '--impact', ''])).toEqual(['financial', 'user-visible', 'internal', 'none']);
  expect(await complete(['plan', '--effect', 'em'])).toEqual(['email']);
  expect(await complete(['plan', '--source', 'sqs'])).toContain('sqs-fifo');
  expect(await complete(['ddl', '--pe'])).toEqual(['--peak']);
});
