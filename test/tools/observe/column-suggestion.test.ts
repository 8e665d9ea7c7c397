import { expect, test } from 'vitest';
import { describeMissingField } from '../../../src/tools/observe/columns.ts';

test('a suggested column with a space is quoted for the shell', () => {
  const { suggestion } = describeMissingField({ flag: 'time', path: 'seen_at' }, ['Id', 'Seen At'], 'log.csv');
  expect(suggestion).toBe("--time 'Seen At'");
});
