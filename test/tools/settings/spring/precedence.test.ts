import { expect, test } from 'vitest';
import { unread } from '../real-programs/comparison.ts';
import { examples } from './examples.ts';
import { readValue } from './service.ts';

test.each(examples.filter(({ isRare }) => isRare !== true))('reads $name', async (example) => {
  expect(await readValue(example)).toBe(example.value?.toString());
});

test.each(examples.filter(({ isRare }) => isRare === true))('reports $name as not read', async (example) => {
  expect(await readValue(example)).toBe(unread);
});
