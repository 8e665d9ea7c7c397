import { expect, test } from 'vitest';
import type { Space } from '../../../src/tools/measure/store.ts';
import { countRowsNeeded, applyChurn } from '../../../src/tools/measure/churn.ts';

/** Counts the rows that are dead when a vacuum comes, for a table of 1,000 rows replaced twice. */
async function deadAtVacuum(batchShare: number, vacuum: 'after-batch' | 'autovacuum'): Promise<number[]> {
  const found: number[] = [];
  let dead = 0;
  const space: Space = {
    insert: async () => Promise.resolve(),
    sizes: async () => Promise.reject(new Error('nobody asks')),
    remove: async (from: number, to: number) => {
      dead += to - from;
      await Promise.resolve();
    },
    vacuum: async () => {
      found.push(dead);
      dead = 0;
      await Promise.resolve();
    },
  };
  await applyChurn(space, 1000, { windows: 2, batchShare, vacuum }, async () => Promise.resolve(), 64);
  return found;
}

test('emulated autovacuum runs one batch after dead rows exceed 50 plus 20% of the table', async () => {
  // Batches of 100: above 250 at 300, and one batch more.
  expect(await deadAtVacuum(0.1, 'autovacuum')).toEqual([400, 400, 400, 400, 400]);
  expect(await deadAtVacuum(0.25, 'after-batch')).toEqual(Array.from({ length: 8 }, () => 250));
});

test('a run inserts the initial rows, and as many again for each window of churn', () => {
  expect(countRowsNeeded(1000, undefined)).toBe(1000);
  expect(countRowsNeeded(1000, { windows: 2, batchShare: 0.1, vacuum: 'autovacuum' })).toBe(3000);
});
