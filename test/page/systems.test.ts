import { expect, test } from 'vitest';
import { trimForPage } from '../../scripts/generate/page-systems.ts';
import { pageAsset } from '../../src/generated/page-asset.ts';
import { systemRecords } from '../../src/generated/systems.ts';

test('the system catalogue entries in the page keep every fact that they cite', () => {
  for (const { facts, asSource, ...record } of [...systemRecords.values()].map((read) => trimForPage(read()))) {
    const cited = Array.from(JSON.stringify([record, asSource?.costs]).matchAll(/"fact":"(.*?)"/g), ([, id]) => id);
    expect(
      facts.flatMap(({ texts }) => Object.keys(texts)),
      record.id,
    ).toEqual(expect.arrayContaining(cited));
  }
});

test.each([
  ['missed-events', true],
  ['without-dedup', true],
  ['confirm-latency', false],
])('the script of the page has the fact %s %s', (key, isEmbedded) => {
  expect(pageAsset.script.includes(`"${key}":`)).toBe(isEmbedded);
});
