import { expect, test } from 'vitest';
import { printForPage, printListForPage, trimForPage } from '../../scripts/generate/page-systems.ts';
import { libraries } from '../../src/generated/libraries.ts';
import { systemNames } from '../../src/generated/names.ts';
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

test('the module of the page gives back the records that it was printed from', async () => {
  const records = [...systemRecords.values()].map((read) => trimForPage(read()));
  const printed: { systemRecords: typeof systemRecords } = await import(
    `data:text/javascript;base64,${Buffer.from(printForPage(records)).toString('base64')}`
  );
  expect([...printed.systemRecords].map(([id, read]) => [id, read()])).toEqual(records.map((each) => [each.id, each]));
});

test.each([
  ['missed-events', true],
  ['without-dedup', true],
  ['confirm-latency', false],
])('the script of the page has the fact %s %s', (key, isEmbedded) => {
  expect(pageAsset.script.includes(`"${key}":`)).toBe(isEmbedded);
});

test.each([[systemNames], [libraries]])(
  'a list in the page equals the one that it was printed from: %#',
  async (list) => {
    const printed: { list: unknown } = await import(
      `data:text/javascript;base64,${Buffer.from(printListForPage('list =', list)).toString('base64')}`
    );
    expect(printed.list).toEqual(list);
  },
);
