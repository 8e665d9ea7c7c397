import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startBrowser } from './browser.ts';
import { commandLinePlan, numbersOf, shownFigures } from './figures.ts';
import { type OpenedPage, openForm } from './opened-page.ts';

const service = ['--source=kafka', '--database=postgres', '--partitions=24'];
const typed = [...service, '--throughput=3000/s'];

let browser: Browser;
beforeAll(async () => {
  browser = await startBrowser();
});
afterAll(() => browser.close());

const expectPlanOf = async (page: Page, args: readonly string[]): Promise<void> =>
  expect.poll(() => shownFigures(page), { timeout: 10_000 }).toEqual(numbersOf(await commandLinePlan(args)));

describe.each(['mouse', 'finger'])('the first click after typing, with a %s,', (pointer) => {
  const press = (control: Locator): Promise<void> =>
    pointer === 'mouse' ? control.click({ delay: 50 }) : control.tap();
  const type = (page: Page): Promise<void> => page.getByLabel('Throughput', { exact: true }).fill('3000/s');
  const open = (): Promise<OpenedPage> =>
    openForm(browser, [...service, '--throughput=2000/s'], pointer === 'mouse' ? {} : { hasTouch: true });

  it('answers "Decide"', async () => {
    const { page, close } = await open();
    await type(page);
    await press(page.locator('[data-set]'));
    await expectPlanOf(page, [...typed, '--resend-delay=10min']);
    await close();
  });

  it('submits an own answer', async () => {
    const { page, close } = await open();
    await page.locator('#own-answer').fill('2h');
    await type(page);
    await press(page.locator('.own-answer button'));
    await expectPlanOf(page, [...typed, '--resend-delay=2h']);
    await close();
  });

  it('focuses the field for an own answer', async () => {
    const { page, close } = await open();
    await type(page);
    await press(page.locator('#own-answer'));
    await expectPlanOf(page, typed);
    expect(await page.locator('#own-answer:focus').count()).toBe(1);
    await close();
  });

  it('explains a number of the new plan', async () => {
    const { page, close } = await open();
    const size = page.locator('.key-figures [data-explain="size"]');
    const before = await size.innerText();
    await type(page);
    await press(size);
    expect(await size.innerText()).not.toBe(before);
    expect(await page.getByRole('dialog').innerText()).toContain(await size.innerText());
    await page.keyboard.press('Escape');
    expect(await size.evaluate((button) => button === document.activeElement)).toBe(true);
    await close();
  });

  it('defines a term, and follows a link', async () => {
    const { page, close } = await open();
    await type(page);
    await press(page.locator('#answer .term').first());
    expect(await page.locator(':popover-open').count()).toBe(1);
    await page.keyboard.press('Escape');
    await page.getByLabel('Throughput', { exact: true }).fill('4000/s');
    await press(page.getByRole('link', { name: /^Findings:/ }));
    expect(await page.locator('#findings :focus').count()).toBe(1);
    await close();
  });
});
