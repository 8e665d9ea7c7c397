import { describe, expect, test } from 'vitest';
import { evaluateProfile } from '../../../src/model/evaluation/evaluation.ts';
import type { Profile } from '../../../src/model/inputs/profile.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { findSystem, systemIds } from '../../../src/systems/index.ts';
import { presets, presetSources } from '../../profile/presets.ts';

/** What a redelivery, a dead-letter resubmission and a replay follow from. */
const ingredients = [
  'source.lease',
  'source.deliveries',
  'source.retention',
  'source.deadLetterRetention',
  'consumer.pollInterval',
] as const;

type Start = Parameters<typeof loadProfile>[0];

const starts: readonly (readonly [name: string, start: Start])[] = [
  ...systemIds
    .filter((id) => findSystem(id)?.roles.includes('source') === true)
    .map((id) => [`system ${id}`, { values: { workload: { throughput: 10 }, source: { system: id } } }] as const),
  ...presets.map(({ name }) => [`preset ${name}`, { preset: name }] as const),
];

const seconds = (profile: Profile): readonly number[] => {
  const { read } = evaluateProfile(profile);
  return ['horizon.redelivery', 'horizon.deadLetter', 'horizon.replay'].map(read);
};

const cases = starts.map(([name, start]) => {
  const before = loadProfile(start, presetSources);
  const given = ingredients.flatMap((path) => {
    const input = before.inputs.get(path);
    return typeof input?.value === 'number' ? [{ path, value: input.value, written: input.written }] : [];
  });
  return { name, start, before, given };
});

describe.each(cases.filter(({ given }) => given.length > 0))(
  'the maximum delays of $name',
  ({ start, before, given }) => {
    const stating = (path: string, text: string): readonly number[] =>
      seconds(loadProfile({ ...start, flags: [{ flag: '--set', path, text }] }, presetSources));

    test('do not change when the defaults that they depend on are stated', () => {
      for (const { path, written } of given) expect(stating(path, written), path).toEqual(seconds(before));
    });

    if (!seconds(before).every(Number.isNaN))
      test('never shrink when a visibility timeout, delivery limit or retention grows', () => {
        for (const { path, value } of given) {
          const unit = path === 'source.deliveries' ? '' : ' s';
          for (const factor of [2, 10]) {
            for (const [index, after] of stating(path, `${value * factor}${unit}`).entries()) {
              const earlier = seconds(before)[index] ?? Number.NaN;
              if (!Number.isNaN(earlier)) expect(after, `${path} × ${factor}`).toBeGreaterThanOrEqual(earlier);
            }
          }
        }
      });
  },
);

const queues = cases.filter(({ before }) => before.inputs.get('source.kind')?.value === 'queue');

describe.each(queues)('the maximum delays of $name', ({ start }) => {
  test('follow a stated visibility timeout and delivery limit, whatever the catalogue or the preset says', () => {
    const flags = [
      { flag: '--set', path: 'source.lease', text: '7 min' },
      { flag: '--set', path: 'source.deliveries', text: '9' },
      { flag: '--set', path: 'source.retention', text: '30 d' },
    ];
    // Nine leases, or more where the client renews them or a sweep finds them late; work is quicker than a lease.
    const [redelivery] = seconds(loadProfile({ ...start, flags }, presetSources));
    expect(redelivery).toBeGreaterThanOrEqual(9 * 7 * 60);
  });
});
