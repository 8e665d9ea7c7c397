import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import * as library from '../../src/index.ts';
import { describeChoices, grid } from './choices.ts';
import { locateRelease } from './releases.ts';

// Budgets and installed tables depend on these. Change a default only where it is wrong, and list it here with the reason.
test('the planner chooses the designs, windows, batches and shards of 0.4.0', () => {
  const text = readFileSync(locateRelease('58a444e/choices.json'), 'utf8');
  const today = [...grid].map(([name, profile]) => [name, describeChoices(library, profile)]);
  expect(Object.fromEntries(today)).toEqual(v.parse(v.record(v.string(), v.string()), JSON.parse(text)));
});
