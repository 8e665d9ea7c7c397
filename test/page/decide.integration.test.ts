import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startBrowser } from './browser.ts';
import { commandLinePlan, numbersOf, shownFigures } from './figures.ts';
import { openPlan, unfoldForm } from './opened-page.ts';

const six =
  '--throughput 2000/s --partitions 24 --commit-interval 5s --rebalance-rate 20/day --retry-rate 0.05% --row-size 120B --window 7d'.split(
    ' ',
  );
const priced =
  '--source kafka --database postgres --partitions 24 --throughput 2000/s --cost aws --design inbox --window 7d'.split(
    ' ',
  );
const queue = '--source sqs --database postgres --throughput 10000/s --window 7d'.split(' ');

const readDesign = (page: Page): Promise<string> => page.locator('.design-name h2').innerText();
const readWindow = (page: Page): Promise<string> => page.locator('.key-figures .value').nth(2).innerText();

describe.each([1360, 390])('"Decide" at a width of %i', (width) => {
  const viewport = { width, height: 900 };
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
  });
  afterAll(() => browser.close());

  it('is answered by its button, and the link keeps the answer', async () => {
    const first = await openPlan(browser, six, { viewport });
    await first.page.getByRole('button', { name: 'Plan with a resend delay of 10 min' }).click();
    expect(await readWindow(first.page)).toBe('12 min');
    expect(await first.page.locator('#answer :focus').count()).toBe(1);
    const fragment = new URL(first.page.url()).hash;
    await first.close();

    const second = await openPlan(browser, six, { viewport, fragment });
    expect(await readWindow(second.page)).toBe('12 min');
    expect(await shownFigures(second.page)).toEqual(numbersOf(await commandLinePlan([...six, '--resend-delay=10min'])));
    await second.close();
  });

  it('states a stable event time, which the form then shows and can take back', async () => {
    const { page, close } = await openPlan(browser, queue, { viewport });
    await page.getByRole('button', { name: 'Plan for resends that keep their event time' }).click();
    expect(await readDesign(page)).toBe('Time-partitioned inbox');
    expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan([...queue, '--stable-event-time'])));
    await unfoldForm(page);
    const field = page.getByLabel('Stable event time', { exact: true });
    expect(await field.locator('option:checked').innerText()).toBe('yes');
    await field.selectOption('no');
    expect(await readDesign(page)).toBe('Inbox table');
    await close();
  });

  it('sets several inputs at once, and fits on the screen', async () => {
    const { page, close } = await openPlan(browser, priced, { viewport });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    await page
      .getByRole('button', {
        name: /^Plan for resends that keep their event time, with the time-partitioned inbox design/,
      })
      .press('Enter');
    const flags = ['--stable-event-time', '--design=time-partitioned-inbox', '--partition-interval=1h'];
    expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan([...priced, ...flags])));
    await close();
  });

  it.each([
    ['--source=kafka --design=inbox-table', '--replay', '3d', '3 d'],
    ['--source=sqs', '--redrive', '2d', '2 d'],
  ])('moves the window of %s with an own delay', async (source, flag, delay, window) => {
    const service = [...source.split(' '), '--database=postgres', '--throughput=100/s'];
    const { page, close } = await openPlan(browser, service, { viewport });
    await page.getByLabel('or another time').fill(delay);
    await page.getByRole('button', { name: `and an inbox window of ${window}` }).click();
    expect(await readWindow(page)).toBe(window);
    const expected = await commandLinePlan([...service, `${flag}=${delay}`, `--window=${delay}`]);
    expect(await shownFigures(page)).toEqual(numbersOf(expected));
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
