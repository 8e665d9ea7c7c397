import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { presetNames } from '../../src/files/profile-files.ts';
import { sampleCases } from '../sample-cases.ts';
import { startBrowser } from './browser.ts';
import { openPlan } from './opened-page.ts';
import { writeBusyProfile } from './services.ts';

let browser: Browser;
beforeAll(async () => {
  browser = await startBrowser();
});
afterAll(() => browser.close());

async function expectShortReport(args: readonly string[]): Promise<void> {
  const { page, close } = await openPlan(browser, args);
  for (const format of ['A4', 'Letter']) {
    const pages = (await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g) ?? [];
    expect(pages.length, format).toBeOneOf([1, 2]);
  }
  expect(await page.locator('main details').count()).toBeLessThanOrEqual(4);
  const text = await page
    .locator('main')
    .evaluate(({ innerHTML }) => innerHTML.replaceAll(/<pre.*?<\/pre>|<[^>]*>/gs, ' '));
  expect(text.match(/.{0,40}(?:[1-9]\d*\.\d{7}|\.0*[1-9]\d{6}|NaN|Infinity|undefined)/g)).toBeNull();
  await close();
}

it.each(sampleCases(presetNames(), 11))('%s prints on two pages and folds at most four sections', (preset) =>
  expectShortReport(['--preset', preset]),
);

it('a priced report with a warning and two designs prints on two pages', () =>
  expectShortReport(['--preset=redis-dedup-set', '--cost=aws']));

it.each(sampleCases(['--cost=aws --design=inbox-table --window=1h', '--cost=aws', ''], 3))(
  'the report for Kafka at 20,000 msg/s prints on two pages with "%s"',
  (flags) => expectShortReport([writeBusyProfile(), ...flags.split(' ').filter(Boolean)]),
);
