import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { checkSchema } from '../../src/documents/check.ts';
import { check, loadProfile, plan } from '../../src/index.ts';
import { listPublicIds } from '../../src/model/plan/known-figures.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { locateRelease, releases } from './releases.ts';

const publicIds = new Set(listPublicIds());

const savedPlan = v.object({
  figures: v.record(v.string(), v.unknown()),
  profile: v.object({ inputs: v.object({ 'cost.service': v.optional(v.object({ written: v.string() })) }) }),
});

describe.each(releases)('release %s', (release) => {
  const cwd = locateRelease(release);
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');

  test.each(readdirSync(join(cwd, 'plans')))('an unchanged profile passes against the saved %s', async (name) => {
    const saved = read(`plans/${name}`);
    const { figures, profile: savedProfile } = v.parse(savedPlan, JSON.parse(saved));
    const service = savedProfile.inputs['cost.service']?.written;
    const profile = read(`profiles/${name.replace('.json', '.yaml')}`);
    const text =
      service === undefined || /^cost:/m.test(profile) ? profile : `${profile}cost: { service: ${service} }\n`;
    const head = plan(loadProfile({ text }));
    const budgets = Object.keys(figures)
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
});
