import { expect, test } from 'vitest';
import { loadProfile, plan } from '../../../src/index.ts';
import { evaluateProfile } from '../../../src/model/evaluation/evaluation.ts';

const profile = loadProfile({ preset: 'payments-ledger' });

// `npm run types` fails if one of these lines compiles.
test('a misspelled id, which would silently find nothing, fails to compile', () => {
  // @ts-expect-error -- inbox.bytes
  expect(plan(profile).figures.get('inbox.byte')).toBeUndefined();
  // @ts-expect-error -- inbox.window
  expect(profile.inputs.has('inbox.windw')).toBe(false);
  // @ts-expect-error -- inbox.rows
  expect(evaluateProfile(profile).read('inbox.row')).toBeNaN();
});

test('an id built at run time can be looked up', () => {
  expect(plan(profile).figures.get(['inbox', 'bytes'].join('.'))?.value).toBe(145_152_000_000);
});
