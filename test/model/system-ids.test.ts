import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { systemNames, systemTraits } from '../../src/model/inputs.ts';
import { findStore } from '../../src/model/stores/index.ts';
import { systemIds, listSystems } from '../../src/systems/index.ts';

const systems = listSystems();

const cwd = fileURLToPath(new URL('../../src/model', import.meta.url));
const lines = globSync('**/*.ts', { cwd }).flatMap((file) =>
  readFileSync(`${cwd}/${file}`, 'utf8')
    .split('\n')
    .map((line, index) => `${file}:${index + 1}: ${line.trim()}`),
);

test('the model tells systems apart by their traits, not by their ids', () => {
  // The stores are the model's own records.
  const ids = systemIds.filter((id) => findStore(id) === undefined).join('|');
  const comparison = new RegExp(`(?:[=!]== |case )'(?:${ids})'|\\bid\\.(?:startsWith|endsWith|includes)\\(`);
  expect(lines.filter((line) => comparison.test(line) && /system|source|producer/i.test(line))).toEqual([]);
});

test.each(systemTraits)('a system has the trait %s, and the model reads it', (trait) => {
  expect([...systems, ...systemNames].some(({ traits }) => traits?.includes(trait))).toBe(true);
  expect(lines.some((line) => line.includes(`, '${trait}')`))).toBe(true);
});
