import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { commands } from '../../src/cli/commands/index.ts';
import { listShorthands } from '../../src/cli/parsing/shorthands.ts';
import { presetNames } from '../../src/files/profile-files.ts';
import { readSavedPlan } from '../../src/gate/index.ts';
import * as library from '../../src/index.ts';
import { inputAt } from '../../src/model/inputs/index.ts';
import { ruleCatalogue } from '../../src/model/rules/catalogue.ts';
import { listPublicIds } from '../../src/model/plan/known-figures.ts';
import { fromFragment } from '../../src/page/link.ts';
import { replan } from '../../src/page/replan.ts';
import { profileJsonSchema } from '../../src/profile/json-schema.ts';
import { METADATA_KEYS, sections } from '../../src/profile/keys.ts';
import { findShortName, readSourceKind, resolveKey } from '../../src/profile/short-names.ts';
import { runInMemory } from '../cli/program.ts';
import { listFields } from './keys.ts';
import { locateRelease, releases } from './releases.ts';
import { folderWith } from '../cli/folder.ts';
import { allowRounding } from '../allow-rounding.ts';
import { rotateCases } from '../sample-cases.ts';

const names = v.array(v.string());
const surfaceSchema = v.object({
  exports: names,
  flags: v.record(v.string(), names),
  keys: names,
  rules: names,
  figures: names,
});
const publicIds = new Set(listPublicIds());
const ajv = new Ajv2020({ strict: false });
const validateProfile = ajv.compile(profileJsonSchema());
const validatePlan = ajv.compile(library.planJsonSchema());
const isHeading = (key: string): boolean => METADATA_KEYS.some((heading) => heading === key);

function listKeys(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [path];
  return Object.entries(value).flatMap(([key, child]) => listKeys(child, path === '' ? key : `${path}.${key}`));
}

/** Many profiles are the same in several releases. */
const distinctProfiles = rotateCases(
  releases.flatMap((release) =>
    readdirSync(join(locateRelease(release), 'profiles')).map((name) => ({ release, file: `profiles/${name}` })),
  ),
  ({ release, file }) => [release, readFileSync(join(locateRelease(release), file), 'utf8')],
);

const written = new Map<string, readonly string[]>();

/** A preset gives the same plan in every directory. */
async function listWrittenFields(flags: string, cwd: string): Promise<readonly string[]> {
  const key = flags.startsWith('--preset') ? flags : `${cwd} ${flags}`;
  const fields =
    written.get(key) ??
    listFields(JSON.parse((await runInMemory(['plan', ...flags.split(' '), '--format=json'], { cwd })).stdout));
  written.set(key, fields);
  return fields;
}

describe.each(releases)('release %s', (release) => {
  const cwd = locateRelease(release);
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
  const surface = v.parse(surfaceSchema, JSON.parse(read('surface.json')));
  const profiles = readdirSync(join(cwd, 'profiles'));
  const plans = readdirSync(join(cwd, 'plans'));

  test('exports, profile keys, rule ids and metric ids still exist', () => {
    expect({
      exports: surface.exports.filter((name) => !(name in library)),
      keys: surface.keys.filter((key) => !isHeading(key) && !sections.has(key) && !inputAt(resolveKey(key))),
      rules: surface.rules.filter((id) => !ruleCatalogue.some((rule) => rule.id === id)),
      figures: surface.figures.filter((id) => !publicIds.has(id)),
    }).toEqual({ exports: [], keys: [], rules: [], figures: [] });
  });

  test.each(Object.entries(surface.flags))('%s keeps its flags', async (name, flags) => {
    const command = await new Map(Object.entries(commands)).get(name)?.load();
    expect(command).toBeDefined();
    const current = [
      ...[...Object.keys(command?.flags ?? {}), 'help', 'version'].map((flag) => `--${flag}`),
      ...listShorthands(command?.flags ?? {}).map(({ spelling }) => spelling),
    ];
    for (const flag of ['-h', '-V']) if ((await runInMemory([name, flag])).code === 0) current.push(flag);
    expect(current).toEqual(expect.arrayContaining(flags));
  });

  test.each(profiles)('profile %s matches the JSON Schema and loads every key', (name) => {
    const text = read(`profiles/${name}`);
    // A short name loads in any case, but no release had the capitalized ones in its schema for editors.
    const document: unknown = parse(text.replaceAll(/^[A-Z](?=[a-z-]+:)/gm, (letter) => letter.toLowerCase()));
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
    expect(code).toBe(0);
    expect(profiles.length).toBeGreaterThanOrEqual(21);
    expect(JSON.parse(stdout)).toMatchObject({ totals: { profiles: files.length, passing: files.length } });
    expect(stderr.match(/deprecated/g) ?? []).toHaveLength(release === 'dcaf93a' ? 1 : 0);
  });

  test.each(plans)('saved plan %s opens under the current keys', async (name) => {
    const text = read(`plans/${name}`);
    expect(validatePlan(JSON.parse(text)), ajv.errorsText(validatePlan.errors)).toBe(true);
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

  test('every JSON field of the saved plans is still written', async () => {
    // A plan was saved either from its profile or from the preset of that name.
    const lines = [
      ...presetNames().map((name) => `--preset=${name}`),
      ...plans.map((name) => `profiles/${name.replace('.json', '.yaml')}`),
      '--preset=sqs-fifo-to-dynamodb --cost=aws-dynamodb',
      '--preset=sqs-to-postgres --cost=aws-rds',
      // Some were saved with a fix for idempotence, which is needed only if the dedup table misses the retries.
      '--preset=payments-ledger --set=producer.idempotent=false --set=producer.upstreamShare=10%',
    ];
    const current = new Set<string>();
    for (const line of lines) for (const field of await listWrittenFields(line, cwd)) current.add(field);
    const saved = new Set(plans.flatMap((name) => listFields(JSON.parse(read(`plans/${name}`)))));
    expect([...saved].filter((field) => !current.has(field))).toEqual([]);
  });
});

test('the budget and price files of 0cf7ee7 give their results', async () => {
  const cwd = locateRelease('0cf7ee7');
  const run = (flags: string) =>
    runInMemory(['plan', 'profiles/payments-ledger.yaml', '--format=json', ...flags.split(' ')], { cwd });
  const gated = await run('--cost aws-rds --budgets budgets.yaml --baseline plans/payments-ledger.json');
  expect(gated.code).toBe(0);
  expect(gated.stdout.match(/"outcome": "broken"/g)).toHaveLength(1);
  expect((await run('--prices prices.yaml --cost own-postgres-reserved')).stdout).toContain('example rate card');
});

test('the budget and price files of 7136128 give their results', async () => {
  const cwd = locateRelease('7136128');
  const run = (flags: string) =>
    runInMemory(['plan', 'profiles/sqs-to-postgres.yaml', '--format=json', ...flags.split(' ')], { cwd });
  const gated = await run('--cost aws-rds --budgets budgets.yaml --baseline plans/sqs-to-postgres.json');
  expect(gated.code).toBe(0);
  expect(gated.stdout.match(/"outcome": "broken"/g)).toHaveLength(1);
  expect((await run('--prices prices.yaml --cost own-postgres-reserved')).stdout).toContain('example rate card');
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
  expect((await run('--prices prices.yaml --cost own-postgres-reserved')).stdout).toContain('example rate card');
});

describe('the files of 35b5c4e', () => {
  const cwd = locateRelease('35b5c4e');
  const run = (line: string) => runInMemory(['plan', ...line.split(' '), '--json'], { cwd });

  test('give the results of their headline budgets and prices', async () => {
    const profile = 'profiles/short-queue.yaml';
    const gated = await run(`${profile} --budgets budgets.yaml --baseline plans/short-queue.json --key-size 60B`);
    expect(gated.code).toBe(0);
    expect(gated.stdout.match(/"outcome": "broken"/g)).toHaveLength(2);
    expect((await run(`${profile} --prices prices.yaml --cost own-postgres-reserved`)).stdout).toContain(
      'example rate card',
    );
  });
});

describe.each(['35b5c4e', 'd42d6b7'])('the reports of %s', (release) => {
  const cwd = locateRelease(release);
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
  const run = (line: string) => runInMemory(['plan', ...line.split(' '), '--json'], { cwd });
  const summaries = v.parse(v.record(v.string(), v.looseObject({})), JSON.parse(read('summaries.json'), allowRounding));

  test.each(Object.entries(summaries))('keep the JSON summary of %s', async (name, summary) => {
    const known = Array.isArray(summary['comparison']) ? summary['comparison'].length : 0;
    // A later release may append rows. Since 0.6.0, it also says that a row keeps keys for less than the stated window.
    const omitAdded = (key: string, value: unknown): unknown => {
      if (!Array.isArray(value)) return value;
      if (key === 'misses' && release === '35b5c4e') return value.filter(({ id }) => id !== 'window');
      return key === 'comparison' ? value.slice(0, known) : value;
    };
    expect(JSON.parse((await run(`profiles/${name}`)).stdout, omitAdded)).toMatchObject({ summary });
  });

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

describe('the files of d42d6b7', () => {
  const cwd = locateRelease('d42d6b7');
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
  const check = (format: string) =>
    runInMemory(['check', 'services', '--fail-on=failure', `--format=${format}`], { cwd: join(cwd, 'fleet') });

  test('name the same systems by their products', () => {
    const words = v.record(v.string(), names);
    const { products } = v.parse(
      v.object({ products: v.object({ source: words, database: words }) }),
      JSON.parse(read('surface.json')),
    );
    for (const [key, path] of [
      ['source', 'source.system'],
      ['database', 'effect.system'],
    ] as const) {
      const released = Object.entries(products[key]).flatMap(([id, all]) => all.map((word) => [word, id]));
      const find = (word = '') =>
        library.loadProfile({ values: { [key]: word, throughput: 1 } }).inputs.get(path)?.value;
      expect(released.map(([word]) => [word, find(word)])).toEqual(released);
    }
  });

  test('give the JSON of their fleet', async () => {
    const omitWording = (key: string, value: unknown): unknown =>
      ['version', 'message', 'advice', 'text', 'note'].includes(key) ? undefined : allowRounding(key, value);
    const { code, stdout } = await check('json');
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject(JSON.parse(read('notes/check.json'), omitWording));
  });

  test('keep the columns of their CSV, in order', async () => {
    const listColumns = (csv: string) => csv.slice(0, csv.indexOf('\r')).split(',');
    const released = listColumns(read('notes/check.csv'));
    expect(released).toContain('qualifiers');
    expect(listColumns((await check('csv')).stdout).slice(0, released.length)).toEqual(released);
  });

  test.each(readdirSync(join(cwd, 'nulls')))('open %s, which has null for a number', async (name) => {
    const file = `nulls/${name}`;
    expect(read(file)).toMatch(/"(?:available|seconds)": null/);
    expect(await runInMemory(['diff', file, file], { cwd })).toMatchObject({ code: 0, stderr: '' });
  });
});

test('the accepted growth of 58a444e passes against its baseline', async () => {
  const line = 'check profiles/accepted-growth.yaml --baseline profiles/batched-inbox.yaml';
  expect(await runInMemory(line.split(' '), { cwd: locateRelease('58a444e') })).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('baseline.growth'),
  });
});

const linksSchema = v.array(v.object({ profile: v.string(), fragment: v.string(), shows: names }));

test.each(['7136128', '26f382f', '58a444e', '35b5c4e', 'd42d6b7'])(
  'the page links of %s show their plans',
  (release) => {
    const cwd = locateRelease(release);
    const links = v.parse(linksSchema, JSON.parse(readFileSync(join(cwd, 'links.json'), 'utf8')));
    for (const { profile: file, fragment, shows } of links) {
      const profile = library.loadProfile({ file: join(cwd, file) });
      const edits = fromFragment(fragment, profile);
      const result = edits && replan({ profile, sampling: undefined, markdown: undefined }, edits);
      if (result?.ok !== true) throw new Error(`${fragment} does not open`);
      const page = library.renderHtml(result.plan).replaceAll('\u00A0', ' ');
      expect(shows.filter((text) => !page.includes(text))).toEqual([]);
    }
  },
);
