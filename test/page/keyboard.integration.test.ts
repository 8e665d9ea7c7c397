import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startBrowser } from './browser.ts';
import { openPlan } from './opened-page.ts';

const preset = ['--preset', 'payments-ledger'];

describe('with the keyboard alone', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
  });
  afterAll(() => browser.close());

  it('the user can skip to the plan, open nested formulas, go back, and regain the previous focus', async () => {
    const { page, close } = await openPlan(browser, preset);
    const focused = () =>
      page.evaluate(() => {
        const active = document.activeElement;
        return (
          active?.getAttribute('data-explain') ??
          (active?.hasAttribute('aria-haspopup') ? active.textContent : active?.id)
        );
      });
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    expect(await focused()).toBe('main');
    for (let count = 0; count < 20 && (await focused()) !== 'duplicates.total'; count++)
      await page.keyboard.press('Tab');
    expect(await focused()).toBe('duplicates.total');
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog', { name: 'Duplicates per day' });
    await dialog.waitFor();
    expect(await dialog.innerText()).toMatch(/186,400 msg\/day\s+=\s+86,400 msg\/day\s+\+\s+100,000 msg\/day/);
    expect(await dialog.innerText()).toContain('86,400 msg/day');
    expect(await dialog.innerText()).toContain('preset payments-ledger:');

    await page.keyboard.press('Tab');
    expect(await focused()).toBe('duplicates.producerRetry');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: /producer retry/i, level: 2 }).waitFor();
    await page.getByRole('button', { name: 'Back' }).focus();
    await page.keyboard.press('Space');
    await dialog.waitFor();
    await page.keyboard.press('Escape');
    expect(await page.locator('dialog').isVisible()).toBe(false);
    expect(await focused()).toBe('duplicates.total');
    await close();
  });

  it('the user can skip to "Decide" and answer it, and the link goes with the question', async () => {
    const { page, close } = await openPlan(browser, ['--source=kafka', '--database=postgres', '--throughput=2000/s']);
    for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
    expect(await page.locator(':focus dt').innerText()).toContain('Decide');
    for (let count = 0; count < 3 && (await page.locator('[data-set]:focus').count()) === 0; count++)
      await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    expect(page.url()).toContain('producer.upstreamHorizon');
    await page.getByLabel('Throughput', { exact: true }).fill('');
    await page.keyboard.press('Enter');
    expect(await page.locator('.skip').allTextContents()).toEqual(['Skip to the plan']);
    await close();
  });

  it('the user can reach every control and number, with a visible focus outline', async () => {
    const { page, close } = await openPlan(browser, preset);
    const reachable = await page
      .locator('a, button, input, select, summary')
      .evaluateAll((elements) => elements.filter((element) => element.checkVisibility()).length);
    const seen = new Set<string>();
    let outlined = 0;
    for (let count = 0; count < reachable + 5; count++) {
      await page.keyboard.press('Tab');
      const [place, outline] = await page.evaluate(() => {
        const active = document.activeElement ?? document.body;
        const all = Array.from(document.querySelectorAll('*'));
        return [String(all.indexOf(active)), getComputedStyle(active).outlineStyle];
      });
      if (!seen.has(place) && outline !== 'none') outlined++;
      seen.add(place);
    }
    expect(seen.size).toBeGreaterThanOrEqual(reachable);
    expect(outlined).toBeGreaterThanOrEqual(reachable);
    await close();
  });
});
