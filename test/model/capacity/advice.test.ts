import { expect, test } from 'vitest';
import { presetNames, profileSources } from '../../../src/files/profile-files.ts';
import { type Profile, quantity, withValues } from '../../../src/model/inputs/profile.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { unscaled } from '../given.ts';
import { listLimits, listRemedies } from '../inspect.ts';

function load(preset: string, times: number, given: Record<string, string> = {}): Profile {
  const flags = Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text }));
  // Stated capacities do not grow with the load, so that there is advice to follow.
  const profile = loadProfile({ preset, flags }, profileSources('.'));
  const capacities = [...profile.inputs.values()].flatMap(({ path, value, growth }) =>
    growth ? [[path, value] as const] : [],
  );
  const throughput = times * (quantity(profile, 'workload.throughput') ?? 0);
  return withValues(profile, { ...Object.fromEntries(capacities), 'workload.throughput': throughput });
}

/** Applies one remedy at a time until the plan fits, and returns the limits that remain. */
function follow(start: Profile, pick: 0 | -1): readonly string[] {
  let profile = start;
  for (let round = 0; ; round++) {
    const planned = plan(profile, { comparison: false, unused: false });
    const remedy = [...listRemedies(planned, 'choices'), ...listRemedies(planned)].at(pick);
    if (remedy === undefined || round === 8) return listLimits(planned);
    profile = withValues(profile, { [remedy.input]: remedy.value, ...('with' in remedy && remedy.with) });
  }
}

const cases = presetNames().flatMap((preset) => [30, 1000].map((times) => [preset, times] as const));

test.each(cases)('following the advice for %s at %d times its load ends in a plan that fits', (preset, times) => {
  expect([follow(load(preset, times), 0), follow(load(preset, times), -1)]).toEqual([[], []]);
});

test.each(['kafka-to-postgres', 'sqs-to-postgres', 'payments-ledger'])(
  '%s is made to fit a small database',
  (preset) => {
    const small = {
      'provision.existing.vcpus': '2',
      'provision.existing.iops': '500',
      'provision.existing.utilization': '80%',
    };
    expect(listLimits(plan(load(preset, 20, small)))[0]).toBe('store.overloaded');
    expect([follow(load(preset, 20, small), 0), follow(load(preset, 20, small), -1)]).toEqual([[], []]);
  },
);

test('a larger batch is advised with its longer transaction', () => {
  // 12 partitions and a peak of 15,000 msg/s allow 0.56 ms per message at 70%: b ÷ (2.8 ms + b × 0.2 ms) needs b ≥ 7.8.
  const changes = listRemedies(plan(load('kafka-to-postgres', 10, unscaled)));
  expect(changes).toContainEqual(expect.objectContaining({ value: 10, text: expect.stringContaining('4.8 ms') }));
  // No batch reaches 50,000 msg/s per partition.
  const advised = listRemedies(plan(load('kafka-to-postgres', 400, unscaled)));
  expect(advised.filter(({ limit }) => limit === 'position.partition-ceiling').map(({ input }) => input)).toEqual([
    'source.partitions',
  ]);
});

test('the size advised for a small database also carries its present load', () => {
  // (1 vCPU in use + 1.47 for the consumer) ÷ 70%, and 1 + 2.94 with a slow CPU.
  const given = { ...unscaled, 'provision.existing.vcpus': '1.25', 'provision.existing.utilization': '80%' };
  expect(listRemedies(plan(load('payments-ledger', 1, given))).at(-1)).toMatchObject({
    text: 'a database with 4 vCPUs',
    with: { 'provision.existing.utilization': 0.25 },
  });
});
