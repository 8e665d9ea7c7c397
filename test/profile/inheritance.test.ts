import { expect, test } from 'vitest';
import type { PlanDocument } from '../../src/index.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

async function planJson(files: Readonly<Record<string, string>>): Promise<PlanDocument> {
  return JSON.parse((await runInMemory(['plan', 'a.yaml', '--json'], { cwd: folderWith(files) })).stdout);
}

test("a profile's own from replaces the one that it inherits", async () => {
  const { profile } = await planJson({
    'a.yaml': 'extends: base.yaml\nfrom: own.properties',
    'base.yaml': 'throughput: 5/s\nfrom: inherited.properties',
    'own.properties': 'max.poll.records=7',
    'inherited.properties': 'max.poll.records=9',
  });
  expect(profile.inputs['consumer.fetch']?.value).toBe(7);
});
