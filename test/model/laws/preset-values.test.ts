import { expect, test } from 'vitest';
import { presetNames } from '../../../src/files/profile-files.ts';
import { loadProfile, plan, type Profile } from '../../../src/index.ts';
import { readHeadline, unprinted } from '../../../src/model/index.ts';
import { isExhaustive } from '../../effort.ts';

const readFigures = (profile: Profile) =>
  Object.entries(readHeadline(plan(profile, unprinted))).map(([id, each]) => [
    id,
    typeof each === 'string' ? each : each.value,
  ]);

test.each(presetNames())('stating a value of %s again changes no figure', (preset) => {
  const profile = loadProfile({ preset });
  const own = [...profile.inputs.values()].filter(
    ({ path, origin, value }) =>
      origin.kind === 'preset' &&
      typeof value !== 'object' &&
      (isExhaustive || /^inbox\.(?:key|window)|^source\.partitions/.test(path)),
  );
  const expected = readFigures(profile);
  const restated = own.map(({ path, written }) => [
    path,
    readFigures(loadProfile({ preset, values: { [path]: written } })),
  ]);
  expect(restated).toEqual(own.map(({ path }) => [path, expected]));
});
