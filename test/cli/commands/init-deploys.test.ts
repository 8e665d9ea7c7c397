import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { questions } from '../../../src/cli/commands/init/questions.ts';
import { profileOf } from '../../model/given.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';
import { type Keys, person } from './person.ts';

const down = '\u001B[B';

function runInit(answers: Keys) {
  const { conversation } = person({ 'workload.throughput': '200/s', ...answers });
  return runInMemory(['init', '-'], { cwd: folderWith({}), conversation });
}

test.each([
  ['kafka', 'rebalanceRate', 'rebalance'],
  ['sqs', 'crashRate', 'restart'],
  ['webhook', 'crashRate', 'restart'],
])('deploys on %s set consumer.%s, and give a daily count', async (source, key, event) => {
  const { stdout, stderr } = await runInit({ 'source.system': source, [`consumer.${key}`]: down.repeat(2) });
  expect(parse(stdout)).toHaveProperty(key.replace('Rate', '-rate'), '5/day');
  expect(stdout).toContain(`# deployed about 5 times a day, with one ${event} per deploy`);
  expect(stderr).toMatch(/^Duplicates .*\d per day/m);
});

test('a deploy restarts every instance', () => {
  const { toInputs, explain } = questions.find(({ path }) => path === 'consumer.crashRate') ?? {};
  const profile = profileOf({ 'source.kind': 'queue', 'consumer.instances': '6' });
  expect(toInputs?.('3/week', profile)).toEqual({ 'consumer.crashRate': '18/week' });
  expect(explain?.('3/week', profile)).toContain('for each of 6 instances');
});

test.each([
  ['"not sure"', ''],
  ['the end of the input', '\u0004'],
])('%s leaves the rebalance rate commented out in the profile', async (_name, keys) => {
  const { code, stdout } = await runInit({ 'consumer.rebalanceRate': keys });
  expect(code).toBe(0);
  expect(stdout).toContain('# rebalance-rate:');
});

test('Ctrl-C cancels at the last question too', async () => {
  expect(await runInit({ 'consumer.rebalanceRate': '\u0003' })).toMatchObject({ code: 130, stdout: '' });
});
