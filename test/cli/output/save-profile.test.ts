import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { presetNames, profileSources, readProfile } from '../../../src/files/profile-files.ts';
import type { PlanDocument } from '../../../src/index.ts';
import { headlineIds, plan, type Plan, readHeadline } from '../../../src/model/index.ts';
import { isStated } from '../../../src/model/inputs.ts';
import { loadProfile, type ProfileRequest, readSetArgument } from '../../../src/profile/index.ts';
import { byEffort } from '../../effort.ts';
import { drawService } from '../../model/soundness/services.ts';
import { sampleCases } from '../../sample-cases.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const kafka = ['--source', 'kafka', '--database', 'postgres', '--throughput', '2000/s'];
const file = 'out/service.yaml';

async function save(args: readonly string[], files: Readonly<Record<string, string>> = {}) {
  const cwd = folderWith({ 'out/.keep': '', ...files });
  const outcome = await runInMemory(['plan', ...args, '-o', file], { cwd });
  expect(outcome.stderr).toContain(`Next: dedup-planner check ${file}\n`);
  const text = readFileSync(join(cwd, file), 'utf8');
  const written: unknown = parse(text);
  return { ...outcome, cwd, text, written };
}

const summarize = (planned: Plan) => ({
  design: planned.selected.key,
  headline: readHeadline(planned),
  problems: planned.findings.flatMap(({ level, rule }) => (level === 'info' ? [] : `${level} ${rule}`)).toSorted(),
});

/** Saves a plan, and lists what the profile states although it was neither given nor chosen. */
async function roundTrip(args: readonly string[], request: ProfileRequest): Promise<readonly string[]> {
  const { cwd, stderr } = await save(args);
  const replan = (from: ProfileRequest): Plan => plan(loadProfile(from, profileSources(cwd)), { details: false });
  const [before, after] = [replan(request), replan({ profile: readProfile(file, cwd) })];
  expect(summarize(after)).toEqual(summarize(before));
  const { stdout } = await runInMemory(['check', file, '--json'], { cwd });
  expect(stdout).toContain(file);
  expect(stdout.includes('"unpinned"')).toBe(/Not pinned: (?!inbox\.(?:claim|short))/.test(stderr));
  const chosen = new Set([
    'design',
    // Not to batch or shard is a choice too.
    ...['inbox.messagesPerTransaction', 'provision.shards'].filter(
      (path) => after.profile.inputs.get(path)?.value === 1,
    ),
    ...before.decisions.flatMap(({ kind, input }) => (kind === 'chosen' ? input : [])),
  ]);
  return [...after.profile.inputs.keys()].filter(
    (path) => isStated(after.profile, path) && !isStated(before.profile, path) && !chosen.has(path),
  );
}

test.each(sampleCases(presetNames(), 3))('the preset %s plans the same once saved', async (preset) => {
  expect(await roundTrip(['--preset', preset], { preset })).toEqual([]);
});

test.each(Array.from({ length: byEffort(12, 300) }, (_, seed) => seed))(
  'random service %i plans the same once saved',
  async (seed) => {
    const settings = Object.entries(drawService(seed).given).map((entry) => entry.join('='));
    const args = settings.flatMap((setting) => ['--set', setting]);
    expect(await roundTrip(args, { flags: settings.map(readSetArgument) })).toEqual([]);
  },
);

async function readAnswer(args: readonly string[], cwd: string) {
  const { stdout } = await runInMemory(['plan', ...args, '--json'], { cwd });
  const { assessment, summary, figures, findings }: PlanDocument = JSON.parse(stdout);
  return {
    assessment,
    headline: headlineIds.map((id) => summary[id]),
    provision: Object.entries(figures).filter(([id]) => id.startsWith('provision.')),
    problems: new Set(findings.flatMap(({ rule, level }) => (level === 'info' ? [] : { rule, level }))),
  };
}

const cases = resolve('test/tools/settings/cases');
const project = {
  'schema.sql': 'CREATE TABLE processed_events (id uuid PRIMARY KEY, at timestamptz DEFAULT now());\n',
  'measured.yaml': 'design: inbox-table\ninbox: {measured: {rows: 1000000, bytes: 300 MB, retention: 9 d}}\n',
};

test.each([
  [...kafka, '--library', 'masstransit'],
  [...kafka, '--library', 'cap'],
  [...kafka, '--effect', 'none'],
  [...kafka, '--design', 'stored-offsets', '--window', '2h'],
  [...kafka, '--set', 'max.poll.records=50', '--peak', '5000/s'],
  [...kafka, '--from', 'schema.sql'],
  [...kafka, 'measured.yaml'],
  [...kafka, 'measured.yaml', '--row-size', '100B'],
  ['--preset', 'kafka-to-postgres', '--set', 'retention.ms=-1'],
  ...sampleCases(readdirSync(cases), 4).map((name) => ['--throughput', '200/s', '--from', join(cases, name)]),
])('other kinds of input plan the same once saved (%#)', async (...args) => {
  const { cwd, stderr } = await save(args, project);
  expect(stderr).not.toContain('Warning:');
  expect(await readAnswer([file], cwd)).toEqual(await readAnswer(args, cwd));
});

test('only the flags, the design and the chosen values are written', async () => {
  const { code, stdout, written } = await save([...kafka, '--retry-rate', '0.02%..0.2%', '--samples', '100']);
  expect({ code, stdout }).toEqual({ code: 0, stdout: '' });
  expect(written).toEqual({
    design: 'stored-offsets',
    throughput: '2000/s',
    'retry-rate': '0.02%..0.2%',
    source: 'kafka',
    database: 'postgres',
    'resend-window': '1 d',
    'inbox.messagesPerTransaction': 1,
    'provision.shards': 1,
  });
});

test('texts, budgets, measurements and prices move to another directory', async () => {
  const own = { name: 'a: b # c', accept: [{ rule: 'window.not-covered', reason: '"yes", [no]\ndesign: x' }] };
  const [flag, listed, stated] = [
    { expression: 'provision.dataBytes < 1 B' },
    { expression: 'provision.iops < 9000', level: 'warning', message: 'ask: #db' },
    { expression: 'provision.vcpus < 64' },
  ];
  const measured = 'rowSize: 90 B # measured 2026-06-01 on PostgreSQL 15';
  const { code, stderr, written, text } = await save(
    ['team/a.yaml', ...kafka, '--cost', 'aws', '--budget', flag.expression, '--budgets', 'b.json', '--seed', '2'],
    {
      'team/a.yaml': `${stringify({ ...own, budgets: [stated] })}cost: {prices: base/p.yaml}\ninbox:\n  ${measured}\n`,
      'team/base/p.yaml': 'discount: 0.2\n',
      'b.json': JSON.stringify([listed]),
    },
  );
  const cost = { cost: 'aws', prices: '../team/base/p.yaml' };
  expect(written).toMatchObject({ ...own, ...cost, budgets: [flag.expression, listed, stated.expression] });
  expect(text).toContain(measured.replace('rowSize', 'row-size'));
  expect(stderr).toMatch(/Not saved.*--seed/);
  expect(stderr).not.toContain('Warning:');
  expect(code).toBe(1);
});

test('a choice that would add a failure is reported instead of pinned', async () => {
  const { stderr, text, written } = await save([...kafka, '--effect', 'call', '--window', '1d']);
  expect(written).not.toHaveProperty('design');
  for (const each of [stderr, text]) expect(each).toMatch(/Not pinned: design .* adds the failure window.not-covered/);
});

test('a profile is replaced only with --force, and never while it is an input', async () => {
  const { cwd, text } = await save(kafka);
  const run = async (...args: string[]) => (await runInMemory(['plan', ...args, '-o', file], { cwd })).stderr;
  expect(await run('--preset', 'telemetry')).toContain('already exists');
  expect(await run(file, '--force')).toContain('it is an input');
  expect(readFileSync(join(cwd, file), 'utf8')).toBe(text);
  expect(await run('--preset', 'telemetry', '--force')).toContain('Wrote');
});

test.each([
  [['-o', 'a.YML'], /^# Written/],
  [['--format', 'json', '-o', 'a.yaml'], /^\{/],
])('%j selects the format', async (args, start) => {
  const cwd = folderWith();
  await runInMemory(['plan', ...kafka, ...args], { cwd });
  expect(readFileSync(join(cwd, args.at(-1) ?? ''), 'utf8')).toMatch(start);
});

test.each([
  '--source kafka --database postgres --partitions 600',
  '--source kinesis --database dynamodb --partitions 600',
  '--source sqs --database mysql --design time-partitioned-inbox',
  '--source sqs --database postgres --effect insert',
  '--source sqs --database redis --effect call',
])('a profile saved for %s leaves nothing to choose at a higher load', async (service) => {
  const { cwd } = await save(`${service} --throughput 200/s`.split(' '));
  const request = { profile: readProfile(file, cwd), flags: [readSetArgument('workload.throughput=300000/s')] };
  const { decisions } = plan(loadProfile(request, profileSources(cwd)), { details: false });
  // The cleanup method is a part of the design.
  expect(decisions.filter(({ kind, input }) => kind === 'chosen' && input !== 'inbox.retention.kind')).toEqual([]);
});
