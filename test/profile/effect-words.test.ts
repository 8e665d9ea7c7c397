import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadProfile } from '../../src/index.ts';
import { writeValue } from '../../src/profile/input-names.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

const service = ['--source', 'rabbitmq', '--database', 'postgres', '--throughput', '40/s'];
const internalWords = /\b(?:relative(?! to)|append|absolute|external-call|broker-write)\b/;

test.each([
  ['update', 'relative'],
  ['insert', 'append'],
  ['upsert', 'absolute'],
  ['call', 'external-call'],
  ['publish', 'broker-write'],
])('%s is accepted under every key, as is %s, and is the one that is suggested', (word, value) => {
  for (const key of ['effect', 'effect.kind'])
    for (const text of [word, value])
      expect(loadProfile({ values: { throughput: '40/s', [key]: text } }).inputs.get('effect.kind')?.value).toBe(value);
  expect(writeValue('effect.kind', value)).toBe(`--effect ${word}`);
  expect(writeValue('effect.then', value)).toBe(`--set effect.then=${word}`);
});

test.each(['update,call', 'relative,external-call'])('--effect %s is saved in the words of the help', async (text) => {
  const cwd = folderWith();
  await runInMemory(['plan', ...service, '--effect', text, '-o', 'saved.yaml'], { cwd });
  expect(readFileSync(join(cwd, 'saved.yaml'), 'utf8')).toContain('effect: [ update, call ]');
  const { stdout } = await runInMemory(['plan', 'saved.yaml', '--json'], { cwd });
  expect(JSON.parse(stdout)).toMatchObject({
    profile: { inputs: { 'effect.kind': { value: 'relative' }, 'effect.then': { value: 'external-call' } } },
  });
});

test.each([
  ['plan --full', 'insert, publish'],
  ['plan --format markdown', 'call, update'],
  ['plan --full --provider-window 1d', 'upsert'],
  ['explain effect.kind', 'update'],
  ['explain effect.then', 'update, call'],
  ['diff preset:order-receipt preset:payments-ledger', undefined],
  ['systems stripe', undefined],
])('%s prints no internal word for the effect %s', async (command, effect) => {
  const inputs = effect === undefined ? [] : [...service, '--effect', effect];
  const { code, stdout } = await runInMemory([...command.split(' '), ...inputs]);
  expect(code).toBe(0);
  expect(stdout).not.toMatch(internalWords);
});

test.each([
  ['--effect', 'updte'],
  ['--set', 'effect.kind=updte'],
])('the error for %s %s lists the words of the help', async (flag, text) => {
  const { stderr } = await runInMemory(['plan', ...service, flag, text]);
  expect(stderr).toContain('publish');
  expect(stderr).not.toMatch(internalWords);
});
