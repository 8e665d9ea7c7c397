import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import * as library from '../../src/index.ts';
import { selectPairs } from '../sample-cases.ts';
import { describeChoices, grid } from './choices.ts';
import { locateRelease } from './releases.ts';

// Budgets and installed tables depend on these. Change a default only where it is wrong, and list it here with the reason.
test('the planner chooses the designs, windows, batches and shards of 0.4.0 to 0.6.0', () => {
  const services = selectPairs([...grid], ([name]) => name.split(' '));
  const today = services.map(([name, profile]) => [name, describeChoices(library, profile)]);
  for (const release of ['58a444e', '35b5c4e', 'd42d6b7']) {
    const text = readFileSync(locateRelease(`${release}/choices.json`), 'utf8');
    const recorded = v.parse(v.record(v.string(), v.string()), JSON.parse(text));
    expect([...grid.keys()]).toEqual(Object.keys(recorded));
    expect(today).toEqual(services.map(([name]) => [name, recorded[name]]));
  }
});
