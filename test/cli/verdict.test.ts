import { expect, test } from 'vitest';
import { failOnLevels } from '../../src/gate/fail-on.ts';
import { decidePlanVerdict } from '../../src/cli/gate/plan-verdict.ts';
import { choosePolicy } from '../../src/gate/fail-on.ts';
import { exitCodes } from '../../src/cli/verdict.ts';
import { listRefusals } from '../../src/gate/refusals.ts';
import type { Finding, Level } from '../../src/model/results/finding.ts';

const finding = (level: Level): Finding => ({ rule: `test.${level}`, level, message: '', figures: [], advice: '' });
const exitCodeOf = (findings: readonly Finding[], failOn: (typeof failOnLevels)[number]): number =>
  decidePlanVerdict(findings, undefined, failOn).code;
const all = [finding('info'), finding('warning'), finding('failure')];

test('the documented exit codes do not change', () => {
  expect(exitCodes).toMatchObject({ fine: 0, limitBroken: 1, inputWrong: 2, toolFailed: 70 });
});

test.each([
  ['warning', ['test.warning', 'test.failure']],
  ['failure', ['test.failure']],
  ['never', []],
] as const)('--fail-on %s fails on %j', (failOn, rules) => {
  expect(listRefusals(all, choosePolicy(failOn)).map(({ rule }) => rule)).toEqual(rules);
});

test('a finding of level info never fails a run', () => {
  for (const failOn of failOnLevels) expect(exitCodeOf([finding('info')], failOn)).toBe(0);
});

test('a finding at the level or above it fails a run', () => {
  expect(exitCodeOf([finding('warning')], 'warning')).toBe(1);
  expect(exitCodeOf([finding('failure')], 'warning')).toBe(1);
  expect(exitCodeOf([finding('warning')], 'failure')).toBe(0);
  expect(exitCodeOf(all, 'never')).toBe(0);
});
