import { describe, expect, it } from 'vitest';
import { check, loadProfile, plan, type Plan } from '../../../src/index.ts';
import { designOf, hasDedupTable, usesWindow } from '../../../src/model/index.ts';
import { once } from '../../../src/model/evaluation/once.ts';
import { replan } from '../../../src/page/replan.ts';
import { loadProfile as load, noSources } from '../../../src/profile/index.ts';
import { answerOf } from '../../../src/report/answer/index.ts';
import { listOtherLimits } from '../../../src/report/sections/limits.ts';
import { plainText } from '../../../src/report/content.ts';
import { byEffort } from '../../effort.ts';
import type { Given } from '../given.ts';
import { tablesOf } from '../inspect.ts';
import { harmless, hazards, unrelated } from './hazards.ts';
import { nest } from './outputs.ts';
import { Dice, drawService } from './services.ts';
import { firstSeed, printFlags as print } from './suite.ts';
import { nameFlagOrKey } from '../../../src/profile/input-names.ts';
import { combine, rotateCases } from '../../sample-cases.ts';

const quick = { details: false, unused: false, trials: false };

const toFlags = (given: Given) => Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text }));
const planOf = (given: Given): Plan => plan(load({ flags: toFlags(given) }, noSources), quick);

const hasTick = (planned: Plan) =>
  answerOf(planned).parts.some((part) => part.kind === 'statement' && part.mark === '✓');
/** The headline and "Safe if". */
const readSafeIf = (planned: Plan) =>
  answerOf(planned)
    .parts.flatMap((part) =>
      'sentences' in part && ['design', 'safe-if'].includes(part.topic) ? part.sentences.map(plainText) : [],
    )
    .join(' ');

/** The gate as the manual sets it up. */
const passes = async (planned: Plan, baseline: Plan) => (await check(planned, { baseline, failOn: 'failure' })).passes;

/** What a profile in CI states, so that the design does not follow the edit. */
function pin(planned: Plan): Given {
  const design = designOf(planned.selected);
  const window = (id: string) => `${planned.figures.get(id)?.value}s`;
  return {
    design: design.choices?.[0] ?? design.id,
    ...(usesWindow(design) && { 'inbox.window': window('window.configured') }),
    ...(hasDedupTable(design) && { 'inbox.shortWindow.length': window('narrowCheck.window') }),
  };
}

interface Healthy {
  readonly seed: number;
  readonly given: Given;
  readonly planned: Plan;
}

/** Random services that have a tick, and an effect that a duplicate harms. */
function drawHealthy(count: number): readonly Healthy[] {
  const services: Healthy[] = [];
  for (let seed = firstSeed; services.length < count; seed++) {
    const { 'cost.service': _, ...drawn } = drawService(seed).given;
    // Without a stable event time, no service gets time partitions.
    const open: Given = { ...drawn, ...(seed % 2 === 1 && { 'producer.stableEventTime': 'true' }) };
    if (open['effect.harm'] === 'none' || open['effect.kind'] === 'versioned') continue;
    const first = planOf(open);
    if (!first.verdict.safe || tablesOf(first).length === 0) continue;
    const given = { ...open, ...pin(first) };
    const planned = planOf(given);
    if (planned.verdict.safe) services.push({ seed, given, planned });
  }
  return services;
}

const listHealthy = once(() => drawHealthy(byEffort(100, 300)));

/** The services that can have a hazard, with it. The ordinary run takes a few. */
function listPlanted(name: string) {
  const all = listHealthy().flatMap((service) => {
    const edit = hazards[name]?.plant(service.planned);
    return edit === undefined ? [] : { ...service, edit };
  });
  expect(all.length, 'no service can have this hazard').toBeGreaterThan(0);
  return new Dice(firstSeed + name.length).shuffle(all).slice(0, byEffort(3, 40));
}

it('the catalogue has at least 25 hazards', () => {
  expect(Object.keys(hazards).length).toBeGreaterThanOrEqual(25);
});

describe.each(Object.keys(hazards))('%s', (name) => {
  it('removes the check mark and fails the gate, whichever unrelated inputs are added', async () => {
    const faults: string[] = [];
    const noises = [
      [0, 0],
      [0, 1],
      [1, 5],
    ] as const;
    for (const [{ seed, given, planned, edit }, range] of rotateCases(combine(listPlanted(name), noises))) {
      const noise = new Dice(seed + name.length).shuffle(unrelated).slice(...range);
      const added = Object.fromEntries(noise.flatMap((each) => Object.entries(each)));
      const changed = { ...added, ...given, ...edit };
      const after = planOf(changed);
      // Nobody is harmed if the profile says so; only its baseline knows better.
      if (hasTick(after) && edit['effect.harm'] !== 'none') faults.push(`tick: ${print(changed)}`);
      if (await passes(after, planned)) faults.push(`gate: ${print(changed)}`);
      const silent = after.verdict.requirements.filter(({ state, rule }) => state === 'broken' && rule === undefined);
      if (silent.length > 0) faults.push(`no finding for ${silent.map(({ id }) => id).join()}: ${print(changed)}`);
    }
    expect(faults).toEqual([]);
  });

  it('has the same verdict from flags, a file, values and the page', () => {
    for (const { given, planned, edit } of listPlanted(name).slice(0, byEffort(1, 5))) {
      const changed = { ...given, ...edit };
      const byFlags = planOf(changed);
      const text = JSON.stringify(nest(Object.entries(changed))).replaceAll(/"\[(\w+)\]"/g, '["$1"]');
      const page = replan(
        { profile: planned.profile, sampling: undefined, markdown: undefined },
        { changes: new Map(Object.entries(edit)) },
      );
      const others = [
        plan(load({ profile: { name: 'service.yaml', text } }, noSources), quick),
        plan(loadProfile({ values: JSON.parse(text) }), quick),
        page.ok ? page.plan : undefined,
      ];
      const judge = (each?: Plan) => [
        each?.verdict.safe,
        each?.verdict.requirements.map(({ id, state, level }) => [id, state, level]),
      ];
      for (const other of others) expect(judge(other), print(changed)).toEqual(judge(byFlags));
    }
  });
});

it.each(Object.entries(hazards).flatMap(([name, { statedBy }]) => (statedBy === undefined ? [] : [[name, statedBy]])))(
  'if %s and the profile does not say so, the full report and JSON name %s',
  (name, path) => {
    const faults = listPlanted(name).flatMap(({ given, edit }) => {
      const { [path]: _, ...silent } = { ...given, ...edit };
      const planned = planOf(silent);
      const limits = [
        readSafeIf(planned),
        ...listOtherLimits(planned, planned.selected.key, answerOf(planned).quotedLimits).map(plainText),
      ].join(' ');
      const isOpen = planned.verdict.requirements.some(
        ({ state, inputs }) => state === 'open' && inputs.includes(path),
      );
      return hasTick(planned) && !(isOpen && limits.includes(nameFlagOrKey(path, planned.profile)))
        ? print(silent)
        : [];
    });
    expect(faults).toEqual([]);
  },
);

it.each(harmless.map((edit) => [print(edit), edit] as const))(
  '%s keeps the check mark and passes',
  async (_name, edit) => {
    const faults: string[] = [];
    for (const { given, planned } of listHealthy().slice(0, byEffort(4, 100))) {
      const after = planOf({ ...given, ...edit });
      if (!hasTick(after) || !(await passes(after, planned))) faults.push(print({ ...given, ...edit }));
    }
    expect(faults).toEqual([]);
  },
);

it('a longer window keeps the check mark and passes, if there is room for it', async () => {
  const faults: string[] = [];
  const small = listHealthy().filter(
    ({ given, planned }) =>
      usesWindow(designOf(planned.selected)) &&
      (planned.figures.get('inbox.bytes')?.value ?? 0) < 1e9 &&
      !('horizons.outage' in given),
  );
  for (const { given, planned } of small) {
    const changed = { ...given, 'inbox.window': `${2 * Number.parseFloat(given['inbox.window'] ?? '')}s` };
    const after = planOf(changed);
    if (!hasTick(after) || !(await passes(after, planned))) faults.push(print(changed));
  }
  expect(small.length).toBeGreaterThan(0);
  expect(faults).toEqual([]);
});
