import { join } from 'node:path';
import { expect, it } from 'vitest';
import { presetNames, profileSources, readProfile } from '../../src/files/profile-files.ts';
import { plan, type Plan, readHeadline } from '../../src/model/index.ts';
import type { Profile } from '../../src/model/inputs.ts';
import { loadPreset } from '../../src/profile/embedded-presets.ts';
import { listProfileFiles } from '../../src/report/plan/profile-files.ts';
import { replan } from '../../src/page/replan.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { folderWith } from '../cli/folder.ts';
import type { Given } from '../model/given.ts';
import { combine, rotateCases } from '../sample-cases.ts';

function loadFiles(files: Readonly<Record<string, string>>): Profile {
  const cwd = folderWith(files);
  return loadProfile({ profile: readProfile(join(cwd, Object.keys(files)[0] ?? ''), cwd) }, profileSources(cwd));
}

const summarize = ({ profile, figures, recommendation, findings, decisions, accepted }: Plan): unknown => ({
  headings: [profile.name, profile.description],
  inputs: [...profile.inputs.values()].flatMap(({ path, value, range }) =>
    path === 'cost.prices' ? [] : [{ path, value, range }],
  ),
  figures: [...figures.values()].map(({ id, value }) => [id, value]),
  design: recommendation.key,
  findings: findings.map(({ rule, level }) => [rule, level]),
  decisions,
  accepted: accepted?.map(({ rule, reason }) => [rule, reason]),
});

/** What the stated choices of the planner must leave as it is. They add inputs, and take the place of decisions. */
const readOutcome = (planned: Plan): unknown => ({
  design: planned.selected.key,
  headline: readHeadline(planned),
  problems: planned.findings.flatMap(({ level, rule }) => (level === 'info' ? [] : `${level} ${rule}`)).toSorted(),
});

const pinned = /^.* # chosen by the planner.*\n/gm;

/** The result in the page, and that of its download, with and without the choices of the planner. */
function planBoth(profile: Profile, changes: Given): { shown: unknown; downloaded: unknown; text: string } {
  const planned = replan(
    { profile, sampling: { samples: 100, seed: 1 }, markdown: undefined },
    { changes: new Map(Object.entries(changes)) },
  );
  if (!planned.ok) throw new Error(planned.faults[0]?.message);
  const files = listProfileFiles(planned.plan.profile);
  const planFiles = (edit: (text: string) => string): Plan =>
    plan(loadFiles(Object.fromEntries(files.map(({ name, text }) => [name, edit(text)]))));
  return {
    shown: [readOutcome(planned.plan), summarize(planned.plan)],
    downloaded: [readOutcome(planFiles((text) => text)), summarize(planFiles((text) => text.replaceAll(pinned, '')))],
    text: files[0]?.text ?? '',
  };
}

const edits: readonly Given[] = [
  {
    'source.system': 'rabbitmq',
    'effect.system': 'mysql',
    'workload.throughput': '3000/day',
    'inbox.key.type': 'uuid',
  },
  { 'inbox.window': '', 'workload.peakFactor': '', 'source.retention': '14 d' },
];

it.each(rotateCases(combine(presetNames(), edits)))(
  'the download of %s with %j plans as the page does',
  (preset, changes) => {
    const { shown, downloaded } = planBoth(loadPreset(preset), changes);
    expect(downloaded).toEqual(shown);
  },
);

it('extends the preset, and states only the changes and the choices of the planner', () => {
  const { text } = planBoth(loadPreset('payments-ledger-queue'), { 'workload.throughput': '3000/day' });
  expect(text.replaceAll(pinned, '')).toMatch(/\nextends: payments-ledger-queue\nthroughput: 3000\/day\n$/);
  expect(text.match(pinned)).toEqual([expect.stringMatching(/^design: inbox-table /)]);
});

it('keeps ranges and their ties', () => {
  const { shown, downloaded } = planBoth(loadPreset('small-webhooks'), {
    'workload.throughput': '1..2..9/s',
    'producer.retryRate': '0.1%..1%',
    ties: '[[workload.throughput, -producer.retryRate]]',
  });
  expect(downloaded).toEqual(shown);
});

it('keeps lists, measurements, quoted text and the price file', () => {
  const profile = loadFiles({
    'service.yaml': `name: '../a: "b" # c'
description: 'null'
source: {system: sqs}
effect: {system: postgres}
workload: {throughput: 20/s}
horizons: {retryDelays: [30 s, 1.5 min]}
inbox:
  rowSize: 181 B # measured 2026-06-01 on PostgreSQL 15.20: 100,000 rows
  key: {columns: [{type: uuid}, {type: text, length: 12}]}
accept: [{rule: window.not-covered, reason: 'Redrives, too: [reviewed] # by hand'}]
cost: {service: aws-rds, prices: own.yaml}
`,
    'own.yaml': 'services: {aws-rds: {prices: {storage: 1}}}',
  });
  const { shown, downloaded, text } = planBoth(profile, {});
  expect(downloaded).toEqual(shown);
  expect(text).toContain('row-size: 181 B # measured 2026-06-01');
  expect(listProfileFiles(profile).map(({ name }) => name)).toEqual(['a-b-c.yaml', 'a-b-c.prices.yaml']);
});
