import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sections } from '../../../src/model/formula/sections.ts';

test.each(Object.values(sections))('%s, which a formula cites, is a heading of the manual', (section) => {
  const [file = '', anchor] = section.split('#');
  const page = readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8');
  const anchors = [...page.matchAll(/^#+ (.+)$/gm)].map(([, title = '']) => title.toLowerCase().replaceAll(' ', '-'));
  expect(anchors).toContain(anchor);
});
