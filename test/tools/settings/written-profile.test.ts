import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { applies } from '../../../src/model/inputs/profile.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { loadProfile, type ProfileRequest, type ProfileSources } from '../../../src/profile/index.ts';
import { type SettingsFile } from '../../../src/tools/settings/index.ts';
import { renderNewProfile } from '../../../src/tools/settings/written-profile.ts';
import { caseNames, filesOfCase } from './read-files.ts';
import { readSettings } from './read-settings.ts';
import { cloudSpellings } from './spellings/cloud.ts';
import { kafkaSpellings } from './spellings/kafka.ts';
import { otherSpellings } from './spellings/others.ts';
import { springSpellings } from './spellings/spring.ts';
import { sampleCases } from '../../sample-cases.ts';

const spellings = [...kafkaSpellings, ...springSpellings, ...cloudSpellings, ...otherSpellings];

const filesOf = (files: Readonly<Record<string, string>>, folder = ''): SettingsFile[] =>
  Object.entries(files).map(([name, text]) => ({ name: `${folder}${name}`, bytes: new TextEncoder().encode(text) }));

const sources: ProfileSources = {
  preset: () => undefined,
  presetNames: () => [],
  file: () => {
    throw new Error('no file is read');
  },
};

const throughput = { flag: '--throughput', path: 'workload.throughput', text: '500 msg/s' };
const log = { flag: '--set', path: 'source.kind', text: 'log' };

/** All that a plan says, without the words that name where a value came from. */
function planned(request: ProfileRequest) {
  const profile = loadProfile({ flags: [throughput], ...request }, sources);
  const { figures, recommendation, findings } = plan(profile);
  return {
    inputs: Object.fromEntries(
      [...profile.inputs].filter(([path]) => applies(profile, path)).map(([path, { value }]) => [path, value]),
    ),
    figures: Object.fromEntries([...figures].map(([id, { value }]) => [id, value])),
    design: recommendation.design,
    // Only the inputs of a profile are examined for their use.
    findings: findings.filter(({ rule }) => rule !== 'inputs.not-used').map(({ rule, level }) => `${level} ${rule}`),
  };
}

const all: readonly (readonly [name: string, files: readonly SettingsFile[]])[] = [
  ...caseNames.map((name) => [name, filesOfCase(name)] as const),
  ...spellings.map(({ name, files }) => [name, filesOf(files)] as const),
];

describe('a written profile gives the same plan as the files that it was generated from', () => {
  test.each(sampleCases(all, 3))('%s', async (_name, files) => {
    const reading = await readSettings(files);
    const text = renderNewProfile(reading);
    // A profile of only comments cannot be loaded. Its settings must then leave the plan unchanged.
    // Files that name no broker rule out stored offsets, whereas a profile without one is taken to describe a log.
    const flags =
      reading.layer.has('source.system') || reading.layer.has('source.kind') ? [throughput] : [throughput, log];
    const written = planned({ flags, ...(/^\w/m.test(text) && { profile: { name: 'service.yaml', text } }) });
    expect(written).toEqual(planned({ flags, settings: reading.layer }));
  });
});

test('files give the same profile or the same conflicts in any order', async () => {
  const picked = fc.uniqueArray(fc.nat(spellings.length - 1), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.asyncProperty(picked, fc.infiniteStream(fc.nat()), async (indexes, dice) => {
      const files = indexes.flatMap((index) => filesOf(spellings[index]?.files ?? {}, `${index}/`));
      const order = new Map(files.map((file) => [file, dice.next().value]));
      const shuffled = files.toSorted((left, right) => (order.get(left) ?? 0) - (order.get(right) ?? 0));
      const [one, other] = await Promise.all([readSettings(files), readSettings(shuffled)]);
      expect([...other.layer]).toEqual([...one.layer]);
      expect(other.conflicts).toEqual(one.conflicts);
      expect(other.questions).toEqual(one.questions);
    }),
    { numRuns: 60 },
  );
});
