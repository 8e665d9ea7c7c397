import { cpSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { PlanDocument } from '../../src/documents/plan.ts';
import { decodeText } from '../../src/files/text.ts';
import { readSavedPlan } from '../../src/gate/index.ts';
import * as library from '../../src/index.ts';
import { inputAt } from '../../src/model/inputs/index.ts';
import { fromFragment } from '../../src/page/link.ts';
import { replan } from '../../src/page/replan.ts';
import { profileJsonSchema } from '../../src/profile/json-schema.ts';
import { METADATA_KEYS, sections } from '../../src/profile/keys.ts';
import { findShortName, readSourceKind, resolveKey } from '../../src/profile/short-names.ts';
import { runInMemory } from '../cli/program.ts';
import { locateRelease, releases } from './releases.ts';
import { folderWith } from '../cli/folder.ts';
import { rotateCases } from '../sample-cases.ts';

const ajv = new Ajv2020({ strict: false });
const validateProfile = ajv.compile(profileJsonSchema());
const isHeading = (key: string): boolean => ['$schema', ...METADATA_KEYS].includes(key);

function listKeys(value: unknown, path = ''): string[] {
  // An emptied section states nothing.
  if (value === null) return [];
  if (typeof value !== 'object' || Array.isArray(value)) return [path];
  return Object.entries(value).flatMap(([key, child]) => listKeys(child, path === '' ? key : `${path}.${key}`));
}

/** Many profiles are the same in several releases. */
const distinctProfiles = rotateCases(
  releases.flatMap((release) =>
    readdirSync(join(locateRelease(release), 'profiles')).map((name) => ({ release, file: `profiles/${name}` })),
  ),
  ({ release, file }) => [release, readFileSync(join(locateRelease(release), file), 'utf8')],
);

describe.each(releases)('release %s', (release) => {
  const cwd = locateRelease(release);
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
  const profiles = readdirSync(join(cwd, 'profiles'));
  const plans = readdirSync(join(cwd, 'plans'));

  test.each(profiles)('profile %s matches the JSON Schema and loads every key', (name) => {
    const text = decodeText(readFileSync(join(cwd, 'profiles', name)));
    // Capitalized names and values, and the printed name of a design, load, but no release had them in its schema for editors.
    const document: unknown = parse(
      text
        .replaceAll(/^[A-Z](?=[a-z-]+:)/gm, (letter) => letter.toLowerCase())
        .replace('design: Inbox-Table', 'design: inbox-table')
        .replace('design: partitioned-inbox', 'design: time-partitioned-inbox'),
    );
    expect(validateProfile(document), ajv.errorsText(validateProfile.errors)).toBe(true);
    const profile = library.loadProfile({ file: join(cwd, 'profiles', name) });
    const paths = listKeys(document)
      .filter((key) => !isHeading(key))
      .map((key) => (key === 'window' && /^window: forever/m.test(text) ? 'practices.expiry' : key))
      .map((key) =>
        sections.has(key) && !findShortName(key) ? `${key}.columns` : resolveKey(key, readSourceKind(profile)),
      );
    expect(paths.filter((path) => profile.inputs.get(path)?.origin.kind !== 'file')).toEqual([]);
  });

  test('check plans every profile and warns at most once', async () => {
    const files = distinctProfiles.filter((each) => each.release === release).map(({ file }) => file);
    // A profile can have a budget that needs a baseline.
    const { code, stdout, stderr } = await runInMemory(['check', ...files, '--baseline', '.', '--format', 'json'], {
      cwd,
    });
    // Two stored profiles describe a service that was always unsafe.
    const unsafe = release === '58a444e' ? 2 : 0;
    expect(code).toBe(Math.sign(unsafe));
    expect(files.length).toBeGreaterThan(0);
    expect(JSON.parse(stdout)).toMatchObject({ totals: { profiles: files.length, passing: files.length - unsafe } });
    expect(stdout).not.toContain('"rule": "baseline.');
    expect(stderr.match(/deprecated/g) ?? []).toHaveLength(release === 'dcaf93a' ? 1 : 0);
  });

  test.each(plans)('saved plan %s opens under the current keys', async (name) => {
    const text = read(`plans/${name}`);
    const reading = readSavedPlan(text);
    if (!reading?.ok) throw new Error(reading?.message);
    expect([...reading.document.profile.inputs.keys()].filter((path) => !inputAt(path))).toEqual([]);

    const profile = `profiles/${name.replace('.json', '.yaml')}`;
    const { code, stdout } = await runInMemory(['diff', `plans/${name}`, profile, '--format', 'json'], { cwd });
    expect(code).toBe(0);
    const { inputs } = v.parse(v.object({ inputs: v.array(v.object({ path: v.string() })) }), JSON.parse(stdout));
    const stated = listKeys(parse(read(profile))).flatMap((key) => [key, resolveKey(key)]);
    expect(inputs.filter(({ path }) => stated.includes(path))).toEqual([]);
  });
});

test.each([
  ['extends-kafka', '--design none'],
  ['hourly', '--window 1h'],
  ['saved-renewal', '--window 10s'],
  ['chosen-sqs', '--store redis'],
])('a plan of %s in either format catches the regressions of %s', async (name, flags) => {
  const release = locateRelease('0c70d16');
  const profile = join(release, `profiles/${name}.yaml`);
  const renewed = folderWith({ 'v2.json': (await runInMemory(['plan', profile, '--json'])).stdout });
  const [v1, v2] = await Promise.all(
    [join(release, `plans/${name}.json`), join(renewed, 'v2.json')].map(async (baseline) => {
      const { stdout } = await runInMemory(['plan', profile, ...flags.split(' '), '--baseline', baseline, '--json']);
      const { findings }: PlanDocument = JSON.parse(stdout);
      return findings.flatMap(({ rule, message }) => (rule.startsWith('baseline.') ? `${rule}: ${message}` : []));
    }),
  );
  expect(v1).not.toEqual([]);
  expect(v2).toEqual(v1);
});

test('the budget and price files of 0cf7ee7 give their results', async () => {
  const cwd = locateRelease('0cf7ee7');
  const run = (flags: string) =>
    runInMemory(['plan', 'profiles/payments-ledger.yaml', '--format=json', ...flags.split(' ')], { cwd });
  const gated = await run('--cost aws-rds --budgets budgets.yaml --baseline plans/payments-ledger.json');
  expect(gated.code).toBe(0);
  expect(gated.stdout.match(/"outcome": "broken"/g)).toHaveLength(1);
  expect((await run('--prices prices.yaml --cost own-postgres-reserved')).stdout).toContain('your prices');
});

test('the budget and price files of 7136128 give their results', async () => {
  const cwd = locateRelease('7136128');
  const run = (flags: string) =>
    runInMemory(['plan', 'profiles/sqs-to-postgres.yaml', '--format=json', ...flags.split(' ')], { cwd });
  const gated = await run('--cost aws-rds --budgets budgets.yaml --baseline plans/sqs-to-postgres.json');
  expect(gated.code).toBe(0);
  expect(gated.stdout.match(/"outcome": "broken"/g)).toHaveLength(1);
  expect((await run('--prices prices.yaml --cost own-postgres-reserved')).stdout).toContain('your prices');
});

test.each(['26f382f', '58a444e'])('the budget and price files of %s give their results', async (release) => {
  const cwd = locateRelease(release);
  const run = (flags: string) =>
    runInMemory(['plan', 'profiles/sqs-to-postgres.yaml', '--format=json', ...flags.split(' ')], { cwd });
  const gated = await run(
    '--cost aws-rds --budgets budgets.yaml --baseline plans/sqs-to-postgres.json --set inbox.key.length=60B',
  );
  expect(gated.code).toBe(0);
  expect(gated.stdout.match(/"outcome": "broken"/g)).toHaveLength(2);
  expect((await run('--prices prices.yaml --cost own-postgres-reserved')).stdout).toContain('your prices');
});

describe('the files of 35b5c4e', () => {
  const cwd = locateRelease('35b5c4e');
  const run = (line: string) => runInMemory(['plan', ...line.split(' '), '--json'], { cwd });

  test('give the results of their headline budgets and prices', async () => {
    const profile = 'profiles/short-queue.yaml';
    const gated = await run(`${profile} --budgets budgets.yaml --baseline plans/short-queue.json --key-size 60B`);
    expect(gated.code).toBe(0);
    expect(gated.stdout.match(/"outcome": "broken"/g)).toHaveLength(2);
    expect((await run(`${profile} --prices prices.yaml --cost own-postgres-reserved`)).stdout).toContain('your prices');
  });
});

test.each([
  ['0c70d16', 'hourly'],
  ['2e9fac2', 'write-then-call'],
])('the budget file of %s gives its results', async (release, name) => {
  const line = `plan profiles/${name}.yaml --cost aws --budgets budgets.yaml --baseline plans/${name}.json --json`;
  const { code, stdout } = await runInMemory(line.split(' '), { cwd: locateRelease(release) });
  const { budgets } = v.parse(v.object({ budgets: v.array(v.object({ outcome: v.string() })) }), JSON.parse(stdout));
  expect([code, ...budgets.map(({ outcome }) => outcome)]).toEqual([0, 'met', 'met', 'met', 'broken']);
});

describe.each(['35b5c4e', 'd42d6b7', '0c70d16', '2e9fac2'])('the reports of %s', (release) => {
  const cwd = locateRelease(release);
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');

  test.each(
    readdirSync(join(cwd, 'notes'))
      .filter((name) => name.endsWith('.md'))
      .map((name) => `notes/${name}`),
  )('let a report replace %s, unless it was edited', async (file) => {
    const folder = folderWith({ 'same.md': read(file), 'edited.md': read(file).replace('Deduplication', 'Our') });
    const command = file.includes('check') ? ['check', 'preset:telemetry'] : ['plan', '--preset=telemetry'];
    const write = async (name: string) => (await runInMemory([...command, '-o', name], { cwd: folder })).code;
    expect([await write('same.md'), await write('edited.md')]).toEqual([0, 2]);
  });
});

const fleetSchema = v.object({
  profiles: v.array(
    v.object({
      profile: v.string(),
      summary: v.object({ design: v.string(), window: v.nullable(v.number()), rows: v.nullable(v.number()) }),
    }),
  ),
});

const checkFleet = (cwd: string) => runInMemory('check services --fail-on=failure --format=json'.split(' '), { cwd });

/** The billing service of this fleet raises an inherited limit, so it needs the upgrade step for added budgets. */
function upgradeFleet(): string {
  const cwd = folderWith({ 'shared/no-budgets.yaml': 'budgets: []\n' });
  cpSync(locateRelease('d42d6b7/fleet'), cwd, { recursive: true });
  const billing = `${cwd}/services/billing.yaml`;
  const bases = '[../shared/company.yaml, ../shared/no-budgets.yaml]';
  writeFileSync(billing, readFileSync(billing, 'utf8').replace('../shared/company.yaml', bases));
  return cwd;
}

test('the fleet of d42d6b7 fails the inherited budget that one of its services replaced', async () => {
  const { code, stdout } = await checkFleet(locateRelease('d42d6b7/fleet'));
  expect([code, stdout]).toEqual([1, expect.stringContaining('size <= 30 GB: actual 50.4 GB')]);
});

test.each([
  ['d42d6b7', upgradeFleet],
  ['0c70d16', () => locateRelease('0c70d16/fleet')],
])('the fleet of %s passes with the same services and tables', async (release, openFleet) => {
  const { code, stdout } = await checkFleet(openFleet());
  const saved = readFileSync(locateRelease(`${release}/notes/check.json`), 'utf8');
  expect(code).toBe(0);
  // These profiles state their designs and windows.
  expect(v.parse(fleetSchema, JSON.parse(stdout))).toEqual(v.parse(fleetSchema, JSON.parse(saved)));
});

test.each(readdirSync(locateRelease('d42d6b7/nulls')))('%s of d42d6b7 opens with null for a number', async (name) => {
  const cwd = locateRelease('d42d6b7/nulls');
  expect(readFileSync(join(cwd, name), 'utf8')).toMatch(/"(?:available|seconds)": null/);
  expect(await runInMemory(['diff', name, name], { cwd })).toMatchObject({ code: 0, stderr: '' });
});

test('the accepted growth of 58a444e passes against its baseline', async () => {
  const line = 'check profiles/accepted-growth.yaml --baseline profiles/batched-inbox.yaml';
  expect(await runInMemory(line.split(' '), { cwd: locateRelease('58a444e') })).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('baseline.growth'),
  });
});

const linksSchema = v.array(v.object({ profile: v.string(), fragment: v.string(), shows: v.array(v.string()) }));

test.each(['7136128', '26f382f', '58a444e', '35b5c4e', 'd42d6b7', '0c70d16'])(
  'the page links of %s show their plans',
  (release) => {
    const cwd = locateRelease(release);
    const links = v.parse(linksSchema, JSON.parse(readFileSync(join(cwd, 'links.json'), 'utf8')));
    for (const { profile: file, fragment, shows } of links) {
      const profile = library.loadProfile({ file: join(cwd, file) });
      const edits = fromFragment(fragment, profile);
      const result = edits && replan({ profile, sampling: undefined, markdown: undefined }, edits);
      if (result?.ok !== true) throw new Error(`${fragment} does not open`);
      const page = library
        .renderHtml(result.plan)
        .replaceAll(/<[^<>]*>/g, '')
        .replaceAll(/\s+/g, ' ');
      expect(shows.filter((text) => !page.includes(text))).toEqual([]);
    }
  },
);
