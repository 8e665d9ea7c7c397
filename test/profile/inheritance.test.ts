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

test('only a replaced budget that the plan exceeds is listed', async () => {
  const { budgets, replacedBudgets } = await planJson({
    'a.yaml': 'extends: base.yaml\nbudgets: [size <= 1 TB]',
    'base.yaml': 'source: sqs\nthroughput: 5/s\nbudgets: [size <= 1 kB, window <= 400 d]',
  });
  expect(budgets).toMatchObject([{ expression: 'size <= 1 TB', outcome: 'met' }]);
  expect(replacedBudgets).toMatchObject([{ expression: 'size <= 1 kB', outcome: 'broken' }]);
});
