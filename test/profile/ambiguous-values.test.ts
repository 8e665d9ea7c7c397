import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadProfile, plan } from '../../src/index.ts';
import type { Plan } from '../../src/model/index.ts';
import { fromFragment } from '../../src/page/link.ts';
import { replan } from '../../src/page/replan.ts';
import { defaultSampling } from '../../src/model/explore.ts';
import { printArgument } from '../../src/profile/input-names.ts';
import { writeValue } from '../../src/profile/written-value.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

const service = 'source: sqs\ndatabase: postgres\nthroughput: 1/s\n';
const planText = (lines: string): Plan => plan(loadProfile({ text: `${service}${lines}\n` }));
const findWarning = ({ findings }: Plan): Plan['findings'][number] | undefined =>
  findings.find(({ rule }) => rule === 'inputs.ambiguous');

test.each([
  ['retry-rate: 0.05', 'producer.retryRate', 0.05, '0.05% or 5%'],
  ['producer: {upstreamRetryRate: 0.01}', 'producer.upstreamRetryRate', 0.01, '0.01% or 1%'],
  ['consumer.errorRate: 0.1', 'consumer.errorRate', 0.1, '0.1% or 10%'],
  ['peak: 150', 'workload.peakFactor', 150, '150/s or 150x'],
])('a profile with %s keeps its value and loses the tick', (line, path, value, spellings) => {
  const planned = planText(line);
  expect(planned.profile.inputs.get(path)?.value).toBe(value);
  expect(findWarning(planned)).toMatchObject({ level: 'warning', advice: `Write ${spellings}.` });
  expect(planned.verdict.safe).toBe(false);
});

test.each([
  'retry-rate: 5%',
  'retry-rate: 0.0005',
  'retry-rate: 1 in 2.000',
  'provision.headroom: 0.3',
  'peak: 99',
  'peak: 150x',
  'peak: 150/s',
  'workload: {peakFactor: 150}',
  'peak: 150 # observe, 1,000 events, 2026-11-01 to 2026-11-07',
])('a profile with %s has one meaning', (line) => {
  expect(findWarning(planText(line))).toBeUndefined();
});

test('the library takes a bare number in its documented unit', () => {
  const values = { source: 'sqs', throughput: 1, retryRate: 0.05, peak: 150 };
  expect(findWarning(plan(loadProfile({ values })))).toBeUndefined();
});

test('a page link keeps its value and gets the warning', () => {
  const profile = loadProfile({ text: service });
  const edits = fromFragment('#set=producer.retryRate%3D0.05', profile) ?? { changes: new Map<string, string>() };
  const result = replan({ profile, sampling: defaultSampling, markdown: '' }, edits);
  expect(result.ok && result.plan.profile.inputs.get('producer.retryRate')?.value).toBe(0.05);
  expect(result.ok && findWarning(result.plan)?.level).toBe('warning');
});

test.each(['150/s', '150x'])('a profile that plan writes for a peak of %s has one meaning', async (peak) => {
  const cwd = folderWith({ 'a.yaml': service });
  await runInMemory(['plan', 'a.yaml', '--peak', peak, '-o', 'b.yaml'], { cwd });
  const text = readFileSync(join(cwd, 'b.yaml'), 'utf8');
  expect(text).toContain('peak: 150x');
  expect(findWarning(plan(loadProfile({ text })))).toBeUndefined();
});

test('a large peak has its unit in an updated profile and in a suggested flag', () => {
  const update = { path: 'workload.peakFactor', value: '150', comment: 'seen', commentPrefix: 'seen' };
  expect(writeValue('a.yaml', service, update)).toContain('peak: 150x # seen');
  expect(printArgument('workload.peakFactor', 1500)).toBe('1500x');
});
