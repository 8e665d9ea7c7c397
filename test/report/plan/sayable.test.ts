import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { profileSources } from '../../../src/files/profile-files.ts';
import { renderText } from '../../../src/index.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { fillTemplate } from '../../../src/report/template.ts';
import { findSystem, systemIds } from '../../../src/systems/index.ts';
import { listRejections, readInstructions } from '../../model/inspect.ts';
import { sampleCases } from '../../sample-cases.ts';

const sources = profileSources(process.cwd());
const presets = readdirSync(new URL('../../../presets', import.meta.url)).map((file) => file.replace('.yaml', ''));
const brokers = systemIds.filter((id) => findSystem(id)?.roles.includes('source'));

/** Everything that a plan says in sentences. */
const sentences = (planned: Plan, { findings, recommendation } = planned): readonly string[] => [
  ...findings.flatMap(({ message, advice }) => [message, advice]),
  readInstructions(planned),
  ...recommendation.reasons,
  ...recommendation.uncovered,
  ...listRejections(planned).map(({ reason }) => reason),
  ...recommendation.flipPoints.map(({ text }) => text),
];

const unsayable = (planned: Plan): readonly string[] =>
  sentences(planned).filter((sentence) => fillTemplate(sentence, planned).includes('n/a'));

const lowerCase = (planned: Plan): readonly string[] =>
  sentences(planned)
    .map((sentence) => fillTemplate(sentence, planned))
    .filter((sentence) => /^[a-z]/.test(sentence));

describe('a plan with missing inputs has only complete sentences, for', () => {
  const starts = [...presets.map((preset) => ({ preset })), ...brokers.map((system) => ({ system }))];
  test.each(sampleCases(starts, 4))('%o', (start) => {
    const values = { workload: { throughput: '100/s' }, consumer: { crashRate: '1/day', unacked: '10 msg' } };
    const planned = plan(
      'preset' in start ? loadProfile(start, sources) : loadProfile({ values: { ...values, source: start } }, sources),
    );
    expect(lowerCase(planned)).toEqual([]);
    // A paragraph after an empty line.
    expect(renderText(planned, { full: true })).not.toMatch(/\n\n {2}(?:and|,|–)/);
  });
});

test('a report has no total row if none of its parts is known', () => {
  const values = { workload: { throughput: '300/s' }, source: { kind: 'queue', lease: '1 min' } };
  const consumer = { instances: 3, prefetch: '50 msg', workTime: '5 ms', receive: 'refill' };
  const planned = plan(loadProfile({ values: { ...values, consumer } }, sources));
  for (const full of [true, false]) expect(renderText(planned, { full })).not.toMatch(/^ {2}total /m);
});

test('a system with two roles is named once in the finding about its conflicting defaults', () => {
  const system = 'service-bus';
  const planned = plan(loadProfile({ values: { source: { system }, producer: { system } } }, sources));
  const finding = planned.findings.find(({ rule }) => rule === 'inputs.state-window');
  expect(finding?.message.match(/Service Bus/g)).toHaveLength(1);
});

describe('no sentence names a number that the plan does not have', () => {
  test.each(sampleCases(presets, 4))('preset %s', (preset) => {
    expect(unsayable(plan(loadProfile({ preset }, sources)))).toEqual([]);
  });

  test.each(sampleCases(brokers, 4))('a profile with only a rate and %s', (system) => {
    const values = { workload: { throughput: '100/s' }, source: { system } };
    expect(unsayable(plan(loadProfile({ values }, sources)))).toEqual([]);
  });
});
