import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { derivedInputs } from '../../../src/model/evaluation/derived.ts';
import { inputAt, inputPaths } from '../../../src/model/inputs/index.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { type Profile, withValues } from '../../../src/model/inputs/profile.ts';
import { prepareScenarios, Scenario } from '../../../src/model/explore/scenario.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { presets, presetSources } from '../../profile/presets.ts';
import { selectedSheetFor } from '../../../src/model/explore/selected-sheet.ts';
import { byEffort } from '../../effort.ts';
import { sampleCases } from '../../sample-cases.ts';

const profiles = sampleCases(presets, 4).map(({ name }) => ({
  name,
  profile: loadProfile({ preset: name }, presetSources),
}));

/** The preset with three numbers given, so that nothing hangs on whether they were. */
const given = (profile: Profile): Profile =>
  withValues(profile, { 'inbox.window': 1, 'workload.throughput': 1, 'inbox.retention.partition': 1 });

describe.each(profiles)('scenarios of the preset $name', ({ profile }) => {
  const paths = ['inbox.window', 'workload.throughput', 'inbox.retention.partition'];

  it('have the metrics, recommendation and findings of a plan with the same values', () => {
    const scenarioAt = prepareScenarios(given(profile), paths, selectedSheetFor);
    const numbers = fc.tuple(
      fc.integer({ min: 3600, max: 5_000_000 }),
      fc.integer({ min: 1, max: 20_000 }),
      fc.integer({ min: 3600, max: 200_000 }),
    );
    fc.assert(
      fc.property(numbers, (values) => {
        let changed = given(profile);
        for (const [index, value] of values.entries()) changed = withValues(changed, { [paths[index] ?? '']: value });
        const scenario = scenarioAt(...values);
        const planned = plan(changed);
        expect([...planned.figures.values()].filter(({ id, value }) => !Object.is(scenario.value(id), value))).toEqual(
          [],
        );
        const { design, parts, name } = planned.recommendation;
        expect(scenario.answer()).toEqual({ design, parts, name });
        const grave = planned.findings.filter(({ level }) => level !== 'info').map(({ rule }) => rule);
        expect(
          scenario
            .findings()
            .map(({ rule }) => rule)
            .toSorted(),
        ).toEqual(grave.toSorted());
      }),
      { numRuns: byEffort(2, 10) },
    );
  });

  it('list every metric that changes as dependent on the varied inputs', () => {
    const scenario = new Scenario(given(profile), paths, selectedSheetFor);
    scenario.evaluate();
    const reached = new Set(scenario.reached().map(([id]) => id));
    const before = scenario.numbers.slice();
    for (const [index, value] of [123_456, 777, 54_321].entries()) scenario.set(index, value);
    scenario.evaluate();
    for (const [index, { id }] of scenario.figures.entries()) {
      if (!Object.is(before[index], scenario.numbers[index])) expect(reached).toContain(id);
    }
  });
});

describe('a derived input', () => {
  const quantities = inputPaths.filter((path) => inputAt(path)?.kind === 'quantity');
  const cases = profiles.map(({ profile }) => ({
    profile,
    changes: quantities.map((path) => ({ path, changed: withValues(profile, { [path]: 3 }) })),
  }));

  it.each([...derivedInputs])('%s declares every quantity that changes it', (_, input) => {
    for (const { profile, changes } of cases) {
      const value = input.value(profile);
      const read = changes.filter(({ changed }) => !Object.is(input.value(changed), value)).map(({ path }) => path);
      expect(input.from).toEqual(expect.arrayContaining(read));
    }
  });
});

it('a scenario reports an overload that the first one did not have, although two rules share the load', () => {
  const profile = loadProfile({ preset: 'sqs-fifo-to-dynamodb' }, presetSources);
  const scenarioAt = prepareScenarios(profile, ['workload.throughput'], selectedSheetFor);
  const found = [100, 50_000].map((rate) =>
    scenarioAt(rate)
      .findings()
      .some(({ rule }) => rule === 'store.near-capacity'),
  );
  expect(found).toEqual([false, true]);
});

describe('an evaluator for a subset of the metrics', () => {
  it.each(profiles)('of the preset $name gives the same values as the full evaluation', ({ profile }) => {
    const paths = ['inbox.window', 'workload.throughput'];
    const [some, all] = [new Scenario(profile, paths), new Scenario(profile, paths)];
    const reached = some.reached();
    for (const wanted of [reached, reached.slice(0, 1), reached.slice(-3)]) {
      const evaluate = some.evaluatorOf(wanted.map(([id]) => id));
      for (const values of [
        [86_400, 5000],
        [3600, 12],
      ]) {
        for (const [index, value] of values.entries()) for (const scenario of [some, all]) scenario.set(index, value);
        evaluate();
        all.evaluate();
        for (const [id, position] of wanted) expect([id, some.numbers[position]]).toEqual([id, all.numbers[position]]);
      }
    }
  });
});
