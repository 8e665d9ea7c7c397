import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { locateRelease, releases } from '../released/releases.ts';

const root = new URL('../../', import.meta.url);
const manual = readdirSync(new URL('docs', root))
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/${name}`);

function resolves(link: URL) {
  if (!existsSync(link)) return false;
  if (link.hash === '') return true;
  const page = readFileSync(link, 'utf8');
  if (page.includes(`<a id="${link.hash.slice(1)}">`)) return true;
  return [...page.matchAll(/^#+ (.+)$/gm)].some(
    ([, heading = '']) =>
      `#${heading
        .toLowerCase()
        .replaceAll(/[^\w -]/g, '')
        .replaceAll(' ', '-')}` === link.hash,
  );
}

test.each(['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...manual])('%s has no broken link', (path) => {
  const page = new URL(path, root);
  const links = [...readFileSync(page, 'utf8').matchAll(/\]\((?!https?:)([^)\s]+)\)/g)].map(([, link = '']) => link);
  expect(links.filter((link) => !resolves(new URL(link, page)))).toEqual([]);
});

test('the README lists every page of the manual, except the one that only forwards released links', () => {
  const readme = readFileSync(new URL('README.md', root), 'utf8');
  expect(manual.filter((path) => !readme.includes(`(${path})`))).toEqual(['docs/row-sizes.md']);
});

test.each(releases)('the links in the files that release %s wrote still resolve', (release) => {
  const links = readdirSync(locateRelease(release), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'))
    .flatMap((text) => text.match(/(?<![\w/])docs\/[\w-]+\.md(?:#[\w-]+)?/g) ?? []);
  expect([...new Set(links)].filter((link) => !resolves(new URL(link, root)))).toEqual([]);
});
