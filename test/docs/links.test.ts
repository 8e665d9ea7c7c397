import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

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

test('the README lists every page of the manual', () => {
  const readme = readFileSync(new URL('README.md', root), 'utf8');
  expect(manual.filter((path) => !readme.includes(`(${path})`))).toEqual([]);
});
