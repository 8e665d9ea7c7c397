import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Ajv2020 } from 'ajv/dist/2020.js';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { commands } from '../../src/cli/commands/index.ts';
import { readSavedPlan } from '../../src/gate/index.ts';
import * as library from '../../src/index.ts';
import { inputAt } from '../../src/model/inputs/index.ts';
import { rules } from '../../src/model/rules/index.ts';
import { listPublicIds } from '../../src/model/plan/known-figures.ts';
import { profileJsonSchema } from '../../src/profile/json-schema.ts';
import { HEADINGS, sections } from '../../src/profile/keys.ts';
import { migratePath } from '../../src/profile/migration.ts';
import { runInMemory } from '../cli/program.ts';

// Each folder holds what one release shipped or wrote. Never edit those files: a failure here breaks an upgrade.
const releases = ['dcaf93a', 'a67adf6', '0cf7ee7', '7136128'];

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
const isHeading = (key: string): boolean => HEADINGS.some((heading) => heading === key);

function listKeys(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [path];
  return Object.entries(value).flatMap(([key, child]) => listKeys(child, path === '' ? key : `${path}.${key}`));
}

/** The field paths of a JSON document, with `*` for array indexes, metric ids and input paths. */
function listFields(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [path];
  return Object.entries(value).flatMap(([key, child]) =>
    listFields(child, `${path}/${/^\d|\./.test(key) ? '*' : key}`),
  );
}

describe.each(releases)('release %s', (release) => {
  const cwd = fileURLToPath(new URL(release, import.meta.url));
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
  const surface = v.parse(surfaceSchema, JSON.parse(read('surface.json')));
  const profiles = readdirSync(join(cwd, 'profiles'));
  const plans = readdirSync(join(cwd, 'plans'));

  test('exports, profile keys, rule ids and metric ids still exist', () => {
    expect({
      exports: surface.exports.filter((name) => !(name in library)),
      keys: surface.keys.filter((key) => !isHeading(key) && !sections.has(key) && !inputAt(migratePath(key))),
      rules: surface.rules.filter((id) => !rules.some((rule) => rule.id === id)),
      figures: surface.figures.filter((id) => !publicIds.has(id)),
    }).toEqual({ exports: [], keys: [], rules: [], figures: [] });
  });

  test.each(Object.entries(surface.flags))('%s keeps its flags', async (name, flags) => {
    const command = await new Map(Object.entries(commands)).get(name)?.load();
    expect(command).toBeDefined();
    const current = [...Object.keys(command?.flags ?? {}), 'help', 'version'].map((flag) => `--${flag}`);
    expect(current).toEqual(expect.arrayContaining(flags));
  });

  test.each(profiles)('profile %s matches the JSON Schema and loads every key', (name) => {
    const text = read(`profiles/${name}`);
    const document: unknown = parse(text);
    expect(validateProfile(document), ajv.errorsText(validateProfile.errors)).toBe(true);
    const { inputs } = library.loadProfile({ text });
    const paths = listKeys(document)
      .filter((key) => !isHeading(key))
      .map((key) => (sections.has(key) ? `${key}.columns` : migratePath(key)));
    expect(paths.filter((path) => inputs.get(path)?.origin.kind !== 'file')).toEqual([]);
  });

  test('check plans every profile and warns at most once', async () => {
    const { code, stdout, stderr } = await runInMemory(['check', 'profiles', '--format', 'json'], { cwd });
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ totals: { profiles: 21, passing: 21 } });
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
    const stated = listKeys(parse(read(profile))).flatMap((key) => [key, migratePath(key)]);
    expect(inputs.filter(({ path }) => stated.includes(path))).toEqual([]);
  });

  test('every JSON field of the saved plans is still written', async () => {
    const current = new Set(
      profiles.flatMap((name) => {
        const plan = library.plan(library.loadProfile({ preset: name.replace('.yaml', '') }));
        return listFields(JSON.parse(library.renderJson(plan)));
      }),
    );
    for (const flags of [
      '--preset=sqs-fifo-to-dynamodb --cost=aws-dynamodb',
      '--preset=sqs-to-postgres --cost=aws-rds',
    ]) {
      const priced = await runInMemory(['plan', ...flags.split(' '), '--format=json']);
      for (const field of listFields(JSON.parse(priced.stdout))) current.add(field);
    }
    const saved = new Set(plans.flatMap((name) => listFields(JSON.parse(read(`plans/${name}`)))));
    expect([...saved].filter((field) => !current.has(field))).toEqual([]);
  });
});

test('the budget and price files of 0cf7ee7 give their results', async () => {
  const cwd = fileURLToPath(new URL('0cf7ee7', import.meta.url));
  const run = (flags: string) =>
    runInMemory(['plan', 'profiles/payments-ledger.yaml', '--format=json', ...flags.split(' ')], { cwd });
  const gated = await run('--cost aws-rds --budgets budgets.yaml --baseline plans/payments-ledger.json');
  expect(gated.code).toBe(0);
  expect(gated.stdout.match(/"outcome": "broken"/g)).toHaveLength(1);
  expect((await run('--prices prices.yaml --cost own-postgres-reserved')).stdout).toContain('example rate card');
});

test('the budget and price files of 7136128 give their results', async () => {
  const cwd = fileURLToPath(new URL('7136128', import.meta.url));
  const run = (flags: string) =>
    runInMemory(['plan', 'profiles/sqs-to-postgres.yaml', '--format=json', ...flags.split(' ')], { cwd });
  const gated = await run('--cost aws-rds --budgets budgets.yaml --baseline plans/sqs-to-postgres.json');
  expect(gated.code).toBe(0);
  expect(gated.stdout.match(/"outcome": "broken"/g)).toHaveLength(1);
  expect((await run('--prices prices.yaml --cost own-postgres-reserved')).stdout).toContain('example rate card');
});
