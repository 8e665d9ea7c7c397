import { expect, test } from 'vitest';
import { run } from './priced-profiles.ts';

test('solve finds the longest affordable window', async () => {
  expect((await run('solve inbox.window week.yaml --such-that', 'cost.monthly <= 100 USD')).stdout).toMatch(
    /2\.15\d* d/,
  );
});
