import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startBrowser } from './browser.ts';
import { commandLinePlan, numbersOf, shownFigures } from './figures.ts';
import { openPlan } from './opened-page.ts';

const six =
  '--throughput 2000/s --partitions 24 --commit-interval 5s --rebalance-rate 20/day --retry-rate 0.05% --row-size 120B --window 7d'.split(
    ' ',
  );
const priced = '--source kafka --database postgres --partitions 24 --throughput 2000/s --cost aws'.split(' ');

const readDesign = (page: Page): Promise<string> => page.locator('.design-name h2').innerText();

describe.each([1360, 390])('"Decide" at a width of %i', (width) => {
  const viewport = { width, height: 900 };
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
  });
  afterAll(() => browser.close());

  it('is answered by its button, and the link keeps the answer', async () => {
    const first = await openPlan(browser, six, { viewport });
    await first.page.getByRole('button', { name: 'Set resend delay to 7 d' }).click();
    expect(await readDesign(first.page)).toBe('Time-partitioned inbox');
    expect(await first.page.locator('#answer :focus').count()).toBe(1);
    const fragment = new URL(first.page.url()).hash;
    await first.close();

    const second = await openPlan(browser, six, { viewport, fragment });
    expect(await readDesign(second.page)).toBe('Time-partitioned inbox');
    expect(await shownFigures(second.page)).toEqual(numbersOf(await commandLinePlan([...six, '--resend-delay=7d'])));
    await second.close();
  });

  it('sets several inputs at once, and fits on the screen', async () => {
    const { page, close } = await openPlan(browser, priced, { viewport });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    await page.getByRole('button', { name: /^Yes, set design to time-partitioned inbox/ }).press('Enter');
    const flags = ['--design=time-partitioned-inbox', '--partition-interval=1h'];
    expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan([...priced, ...flags])));
    await close();
  });

  it('accepts a custom duration, and shows an error for an invalid one', async () => {
    const { page, close } = await openPlan(browser, six, { viewport });
    const field = page.getByLabel('or another time');
    await field.fill('soon');
    await field.press('Enter');
    expect(await page.locator('.field:has(:focus) .fault').isVisible()).toBe(true);
    await field.fill('2h');
    await field.press('Enter');
    expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan([...six, '--resend-delay=2h'])));
    expect(await page.locator('#answer').innerText()).not.toContain('How late can a resend come?');
    await close();
  });
});
