import { expect, it } from 'vitest';
import { designOf, type Plan, plan, unprinted } from '../../../src/model/index.ts';
import type { Values } from '../../../src/model/inputs/profile.ts';
import { withUsedDefaults } from '../../../src/model/plan/used-inputs.ts';
import { restate } from '../../../src/model/recommend/restate.ts';
import { listPins } from '../../../src/profile/pins.ts';
import { listAssumptions } from '../../../src/report/answer/assumptions.ts';
import { listSystems } from '../../../src/systems/index.ts';
import { byEffort } from '../../effort.ts';
import type { Given } from '../given.ts';
import { healthy } from './healthy.ts';
import { listHarmfulFixes, listProblems, planQuickly } from './matrix.ts';
import { drawService } from './services.ts';
import { firstSeed, printFlags } from './suite.ts';
import { combine, rotateCases } from '../../sample-cases.ts';

const systems = listSystems();

/** What a reader of "Safe if" would state. */
const settings: Readonly<Record<string, readonly Values[]>> = {
  'auto.offset.reset=none': [{ 'consumer.offsetReset': 'none' }],
  'auto.offset.reset=none or earliest': [{ 'consumer.offsetReset': 'none' }, { 'consumer.offsetReset': 'earliest' }],
  'auto.offset.reset=error': [{ 'consumer.offsetReset': 'none' }],
  'auto.offset.reset=error or earliest': [{ 'consumer.offsetReset': 'none' }, { 'consumer.offsetReset': 'earliest' }],
  'fromBeginning=true': [{ 'consumer.offsetReset': 'earliest' }],
  'enable.idempotence=true on the producer': [{ 'producer.idempotent': true }],
  'appendonly yes (or a replica, if hosted)': [{ 'inbox.appendOnly': true }],
  'isolation.level=read_committed': [{ 'practices.readers': 'read-committed' }],
  'readUncommitted=false': [{ 'practices.readers': 'read-committed' }],
  'maxmemory-policy noeviction': [{ 'inbox.eviction': 'noeviction' }],
};

function listAdvised({ selected }: Plan): readonly Values[] {
  return selected.conditions.flatMap(({ setting }) => {
    if (setting !== undefined) expect(Object.keys(settings)).toContain(setting);
    return settings[setting ?? ''] ?? [];
  });
}

const listAssumed = (planned: Plan): readonly Values[] =>
  listAssumptions(planned, planned, designOf(planned.selected))
    .flatMap(({ inputs }) => inputs)
    .flatMap((input) => {
      const value =
        planned.decisions.find((each) => each.input === input)?.value ??
        withUsedDefaults(planned).inputs.get(input)?.value;
      return value === undefined ? [] : [{ [input]: value }];
    });

const naming = (role: 'source' | 'effect', rest: Given): Given[] =>
  rotateCases(
    combine(
      systems.filter(({ roles }) => roles.includes(role)),
      ['20/s', '2000/s'],
    ),
  ).map(([{ id }, rate]) => ({ ...rest, [`${role}.system`]: id, 'workload.throughput': rate }));

/** A test takes one group, which keeps it far below the timeout. */
const groupSize = byEffort(30, 100);
const randomGroups = Array.from({ length: byEffort(1, 4) }, (_, group) => firstSeed + group * groupSize).map(
  (first): [string, Given[]] => [
    `${groupSize} random services from seed ${first}`,
    Array.from({ length: groupSize }, (_, at) => drawService(first + at).given),
  ],
);

const groups = Object.entries({
  'every design': Object.values(healthy),
  'every source': naming('source', { 'effect.system': 'postgres' }),
  'every database and provider, from a log': naming('effect', { 'source.system': 'kafka' }),
  'every database and provider, from a queue': naming('effect', { 'source.system': 'sqs-standard' }),
  ...Object.fromEntries(randomGroups),
});

it.each(groups)('stating what the summary advises or assumes keeps its check mark: %s', (_name, services) => {
  const safe = services
    .map((given) => ({ given, planned: planQuickly(given) }))
    .filter(({ planned }) => planned.verdict.safe);
  const faults = safe.flatMap(({ given, planned }) => {
    const singles = [...listAdvised(planned), ...listAssumed(planned)];
    const pins = Object.fromEntries(listPins(planned).map(({ path, value }) => [path, String(value)]));
    const all = Object.fromEntries(singles.flatMap((values) => Object.entries(values)));
    // An assumed resend delay fills the whole window, whereas a stated one gets a margin. So its window is chosen anew.
    const unpinned = 'producer.upstreamHorizon' in all ? { ...all, 'inbox.shortWindow.length': undefined } : all;
    const profiles = [
      ...singles.map((values) => restate(planned.profile, values)),
      restate(planQuickly({ ...given, ...pins }).profile, unpinned),
    ];
    return profiles.flatMap((profile, at) => {
      const after = plan(profile, unprinted);
      return after.verdict.safe
        ? []
        : `${listProblems(after)[0]?.rule} after ${JSON.stringify(singles[at] ?? all)}: ${printFlags(given)}`;
    });
  });
  expect(safe.length).toBeGreaterThan(10);
  expect(faults).toEqual([]);
});

it.each(groups)('no printed fix lets more messages be lost or repeated: %s', (_name, services) => {
  const mistakes: readonly Given[] = [
    {},
    { design: 'at-least-once' },
    { design: 'provider-key' },
    { design: 'inbox-table', 'inbox.window': '1min' },
  ];
  const faults = rotateCases(combine(services, mistakes))
    .map(([given, mistake]) => ({ ...given, ...mistake }))
    .flatMap((given) => listHarmfulFixes(planQuickly(given)).map((fault) => `${fault} ${printFlags(given)}`));
  expect(faults).toEqual([]);
});
