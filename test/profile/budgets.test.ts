import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BudgetParser } from '../../src/gate/index.ts';
import type { Profile } from '../../src/model/inputs.ts';
import { loadProfile, noSources, type ProfileRequest, readSetArgument } from '../../src/profile/index.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { inputErrorOf, load } from './sources.ts';

const texts = {
  presets: { small: 'throughput: 5/s\nbudgets: [rows <= 9]' },
  files: {
    'team.yaml': 'extends: small\nbudgets:\n  - size <= 5 GB\n  - vcpus <= 4',
    'none.yaml': 'budgets: []',
    'wrong.yaml': 'extends: small\nbudgets:\n  - size <= 5 GB\n  - sise <= 5 GB',
  },
};
const team = ['rows <= 9', 'size <= 5 GB', 'vcpus <= 4'];
const own = 'budgets: [iops <= 50]';

const parseBudgets = (profile: Profile) => new BudgetParser().parseProfile(profile);
const listExpressions = (profile: Profile) => parseBudgets(profile).map(({ expression }) => expression);

test.each<[string, ProfileRequest, string[]]>([
  [`extends: team.yaml\n${own}`, {}, [...team, 'iops <= 50']],
  [own, { preset: 'team.yaml' }, [...team, 'iops <= 50']],
  ['extends: team.yaml\nbudgets: [size<=5GB]', {}, team],
  ['extends: team.yaml\nbudgets: [size <= 9 GB]', {}, [...team, 'size <= 9 GB']],
  ['extends: team.yaml\nbudgets: [{expression: vcpus <= 4, level: warning}]', {}, [...team, 'vcpus <= 4']],
  ['extends: team.yaml\nbudgets: []', {}, []],
  [`extends: [team.yaml, none.yaml]\n${own}`, {}, ['iops <= 50']],
  [`extends: [none.yaml, team.yaml]\n${own}`, {}, ['size <= 5 GB', 'vcpus <= 4', 'iops <= 50']],
  ['extends: team.yaml', { flags: [readSetArgument('budgets=[iops <= 50]')] }, [...team, 'iops <= 50']],
  ['extends: team.yaml', { flags: [readSetArgument('budgets=[]')] }, []],
  ['extends: team.yaml', { values: { budgets: ['iops <= 50'] } }, [...team, 'iops <= 50']],
])('the budgets of %j with %j', (text, request, expected) => {
  expect(listExpressions(load(text, request, texts))).toEqual(expected);
});

test('each budget keeps its file and line, also when the profile is loaded again', () => {
  const text = `extends: team.yaml\n${own}`;
  const base = load(text, {}, texts);
  for (const profile of [base, loadProfile({ base }, noSources), load(text, { base }, texts)]) {
    expect(parseBudgets(profile).map(({ origin }) => origin)).toMatchObject([
      { preset: 'small', line: 2 },
      { file: 'team.yaml', line: 3 },
      { file: 'team.yaml', line: 4 },
      { file: 'service.yaml', line: 2 },
    ]);
  }
});

test('an invalid inherited budget is reported where it is written', () => {
  const { faults } = inputErrorOf(() => parseBudgets(load(`extends: wrong.yaml\n${own}`, {}, texts)));
  expect(faults).toMatchObject([{ place: 'wrong.yaml:4:5 budgets[2]' }]);
});

test('a plan that 0.8.0 saved with replaced budgets opens, and can be saved again', async () => {
  const saved = readFileSync(new URL('replaced-budgets.plan.json', import.meta.url), 'utf8');
  expect(JSON.parse(saved)).toMatchObject({ replacedBudgets: [{ expression: 'size <= 1 kB' }] });
  const cwd = folderWith({
    'old.json': saved,
    'team.yaml': 'source: sqs\nthroughput: 5/s\nbudgets: [size <= 1 kB]',
    'none.yaml': 'budgets: []',
    'svc.yaml': 'extends: [team.yaml, none.yaml]\nbudgets: [size <= 1 TB]',
  });
  for (const line of ['diff old.json svc.yaml', 'check svc.yaml --baseline old.json', 'plan svc.yaml -o old.json']) {
    const { code, stderr } = await runInMemory(line.split(' '), { cwd });
    expect([code, stderr], line).toEqual([0, '']);
  }
});
