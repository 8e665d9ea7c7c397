// Usage: node scripts/record-keys.mjs REVISION
// Builds a released revision, and writes the keys of its JSON plans and its default choices to test/released/REVISION.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as library from '../../src/index.ts';
import { describeChoices, grid } from '../../test/released/choices.ts';
import { listKeys, listServices, type PlanKeys, type RecordedKeys } from '../../test/released/keys.ts';
import { buildRevision } from './revision.ts';

const [revision] = process.argv.slice(2);
if (revision === undefined) throw new Error('Usage: node scripts/record-keys.mjs REVISION');

const folder = mkdtempSync(join(tmpdir(), 'record-keys-'));
try {
  buildRevision(revision, folder);
  const { InputError, loadProfile, plan, renderJson }: typeof library = await import(
    pathToFileURL(join(folder, 'dist/index.js')).href
  );
  const release = resolve('test/released', revision);
  const planned = new Map<string, PlanKeys>();
  for (const [name, text] of listServices(release)) {
    try {
      planned.set(name, listKeys(renderJson(plan(loadProfile({ text })))));
    } catch (error) {
      // A service may state an input that this release did not have yet.
      if (!(error instanceof InputError)) throw error;
    }
  }
  const plans = [...planned.values()];
  const tabulate = (part: keyof PlanKeys): Record<string, string> =>
    Object.fromEntries(
      [...new Set(plans.flatMap((keys) => [...keys[part]]))]
        .toSorted()
        .map((key) => [key, plans.map((keys) => Number(keys[part].has(key))).join('')]),
    );
  const recorded: RecordedKeys = {
    services: [...planned.keys()],
    metrics: tabulate('metrics'),
    inputs: tabulate('inputs'),
    fields: Object.keys(tabulate('fields')),
  };
  writeFileSync(join(release, 'keys.json'), `${JSON.stringify(recorded, undefined, 1)}\n`);
  const choices = [...grid].map(([name, text]) => [name, describeChoices({ loadProfile, plan }, text)]);
  writeFileSync(join(release, 'choices.json'), `${JSON.stringify(Object.fromEntries(choices), undefined, 1)}\n`);
} finally {
  rmSync(folder, { recursive: true });
}
