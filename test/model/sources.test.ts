import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sections } from '../../src/model/formula/sections.ts';

test('every section that a formula cites is a heading of the manual', () => {
  const page = readFileSync(new URL('../../docs/model.md', import.meta.url), 'utf8');
  const anchors = [...page.matchAll(/^#+ (.+)$/gm)].map(
    ([, title = '']) => `docs/model.md#${title.toLowerCase().replaceAll(' ', '-')}`,
  );
  expect(Object.values(sections).filter((section) => !anchors.includes(section))).toEqual([]);
});
