import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { checkSchema } from '../../src/documents/check.ts';
import { check, loadProfile, plan, renderJson } from '../../src/index.ts';
import { listPublicIds } from '../../src/model/plan/known-figures.ts';
import { migratePath } from '../../src/profile/migration.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { listKeys, listServices, type PlanKeys, recordedKeys } from './keys.ts';
import { locateRelease, releases } from './releases.ts';

const publicIds = new Set(listPublicIds());

const planned = new Map<string, PlanKeys>();

function readKeys(text: string): PlanKeys {
  const keys = planned.get(text) ?? listKeys(renderJson(plan(loadProfile({ text }))));
  planned.set(text, keys);
  return keys;
}

/** Values of 0.1.0 that were wrong, and that 0.2.0 withdrew. Nothing that a later release wrote may be listed. */
const wrongIn010 = [
  // Delivery and prefetch limits that a classic RabbitMQ queue does not have, and what follows from them.
  /^(?:source\.deliveries|crash\.redeliveredWorst|horizon\.redelivery|window\.(?:coverage|required))$/,
  // Designs that the effect cannot use.
  /^design\.idempotentUpsert\./,
  // No loss for keys in another store, although the crash rate is unknown.
  /^design\.(?:keyedInbox\w*|outboxKeyedInbox)\.lost$/,
];

const corrected: Readonly<Record<string, readonly RegExp[]>> = {
  dcaf93a: [
    ...wrongIn010,
    // Unknown rates and delays had defaults, mostly 0, and the counts rested on those.
    /^(?:\w+\.\w+(?:Rate|Share)|source\.unacked|horizons\.\w+)$/,
    /^(?:duplicates|escape|loss)\.|\.(?:hop[12]Left|lost|escaping)$/,
    // Stored offsets on a queue.
    /^(?:narrowCheck|design\.storedPositionNarrow)\./,
  ],
  a67adf6: wrongIn010,
  '0cf7ee7': wrongIn010,
};

const pricedBy = v.object({
  profile: v.object({ inputs: v.object({ 'cost.service': v.optional(v.object({ written: v.string() })) }) }),
});

describe.each(releases)('release %s', (release) => {
  const cwd = locateRelease(release);
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
  const recorded = v.parse(recordedKeys, JSON.parse(read('keys.json')));
  const services = listServices(cwd);
  const keysOf = (name: string): PlanKeys => readKeys(services.get(name) ?? '');

  /** The recorded keys that a plan lacks today, each with the first such service. */
  const listLost = (part: 'metrics' | 'inputs'): readonly string[] =>
    Object.entries(recorded[part])
      .filter(([key]) => !corrected[release]?.some((pattern) => pattern.test(key)))
      .flatMap(([key, digits]) => {
        const today = part === 'inputs' ? migratePath(key) : key;
        const name = recorded.services.find((each, at) => digits[at] === '1' && !keysOf(each)[part].has(today));
        return name === undefined ? [] : `${key} in ${name}`;
      });

  test.each(readdirSync(join(cwd, 'plans')))('an unchanged profile passes against the saved %s', async (name) => {
    const saved = read(`plans/${name}`);
    const service = v.parse(pricedBy, JSON.parse(saved)).profile.inputs['cost.service']?.written;
    const profile = read(`profiles/${name.replace('.json', '.yaml')}`);
    const text =
      service === undefined || /^cost:/m.test(profile) ? profile : `${profile}cost: { service: ${service} }\n`;
    const head = plan(loadProfile({ text }));
    const budgets = [...listKeys(saved).metrics]
      .filter((id) => publicIds.has(id) && head.figures.has(id))
      .map((expression) => ({ expression, baseline: '±0%' }));
    expect(budgets.length).toBeGreaterThan(50);
    const files = { 'saved.json': saved, 'service.yaml': text, 'budgets.json': JSON.stringify(budgets) };
    const line = 'check service.yaml --baseline saved.json --budgets budgets.json --format json';
    const { code, stdout } = await runInMemory(line.split(' '), { cwd: folderWith(files) });
    const { totals, changes } = v.parse(checkSchema, JSON.parse(stdout));
    expect({ code, ...totals.budgets }).toMatchObject({ code: 0, broken: 0, unknown: 0, new: 0 });
    expect(totals.budgets.met).toBeGreaterThanOrEqual(budgets.length);
    expect(changes?.flatMap(({ inputs }) => inputs)).toEqual([]);
    expect(await check(head, { budgets, baseline: saved })).toMatchObject({ passes: true });
  });

  test('a metric that a budget could name still has a value', () => {
    const { figures } = v.parse(v.object({ figures: v.array(v.string()) }), JSON.parse(read('surface.json')));
    expect(recorded.services.length).toBeGreaterThan(20);
    expect(listLost('metrics').filter((lost) => figures.includes(lost.split(' ')[0] ?? ''))).toEqual([]);
  });

  test('JSON keeps its inputs and fields', () => {
    const fields = new Set(recorded.services.flatMap((name) => [...keysOf(name).fields]));
    expect([...listLost('inputs'), ...recorded.fields.filter((field) => !fields.has(field))]).toEqual([]);
  });
});

describe('uses of 0.2.0', () => {
  const run = async (line: string, ...more: string[]) => {
    const cwd = folderWith({ 'budgets.yaml': '[{ expression: provision.dataBytes, baseline: +10% }]' });
    return runInMemory([...line.split(' '), ...more], { cwd });
  };

  test('a Redis profile passes although its keys now have a prefix, and fails if it grows', async () => {
    const baseline = join(locateRelease('7136128'), 'plans/redis-dedup-set.json');
    const line = 'check preset:redis-dedup-set --budgets budgets.yaml --fail-on budget --baseline';
    expect(await run(line, baseline)).toMatchObject({ code: 0 });
    expect(await run(line, baseline, '--set=inbox.window=4d')).toMatchObject({ code: 1 });
    expect(await run('plan --preset redis-dedup-set --budgets budgets.yaml --baseline', baseline)).toMatchObject({
      code: 0,
    });
    // Only diff shows what the upgrade changed: 27.5 GB with the prefix.
    expect((await run('diff', baseline, 'preset:redis-dedup-set')).stdout).toMatch(/size +22\.5 GB +27\.5 GB/);
  });

  test.each([
    ['1 d', 0],
    ['1 h', 1],
  ])('a limit of %s on an outage of 2 h that outlasts the retries exits with %i', async (limit, code) => {
    const line = 'plan --source slack --database postgres --throughput 1/s --set horizons.outage=2h --format json';
    const outcome = await run(line, `--budget=horizon.outage <= ${limit}`);
    expect(outcome.code).toBe(code);
    // Slack retries for 369 s, and waits 3 s for the last answer.
    expect(JSON.parse(outcome.stdout)).toMatchObject({
      figures: { 'horizon.outage': { value: 7200 }, 'window.required': { value: 372 } },
    });
  });

  test.each([
    ['sqs-to-postgres', 'inbox.rowSize', { value: 120, unused: true }],
    ['redis-dedup-set', 'inbox.key.length', { unused: true }],
  ])('the JSON of %s has the default of %s', (preset, path, entry) => {
    const json = renderJson(plan(loadProfile({ preset })));
    expect(JSON.parse(json)).toMatchObject({ profile: { inputs: { [path]: entry } } });
    expect(JSON.parse(json)).not.toHaveProperty(['profile', 'inputs', 'workload.throughput', 'unused']);
  });
});
