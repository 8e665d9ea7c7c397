import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startBrowser } from './browser.ts';
import { commandLinePlan, numbersOf, shownFigures } from './figures.ts';
import { copyWith, openForm } from './opened-page.ts';

const preset = ['--preset', 'payments-ledger'];

describe('a link to the page', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
  });
  afterAll(() => browser.close());

  it('stores the inputs, so that anyone who opens it sees the same plan', async () => {
    const first = await openForm(browser, preset);
    await first.page.locator('[id="input-inbox.window"]').fill('36 h');
    await first.page.locator('[id="input-workload.throughput"]').fill('5k msg/s');
    await first.page.locator('[id="input-workload.throughput"]').press('Enter');
    const figures = await shownFigures(first.page);
    const fragment = new URL(first.page.url()).hash;
    expect(fragment).toContain('inbox.window');
    await first.close();

    const second = await openForm(browser, preset, { fragment });
    expect(await shownFigures(second.page)).toEqual(figures);
    expect(figures).toEqual(numbersOf(await commandLinePlan([...preset, '--window=36h', '--throughput=5k msg/s'])));
    expect(await second.page.locator('[id="input-inbox.window"]').inputValue()).toBe('36 h');
    expect(await second.page.locator('.fault.general').isVisible()).toBe(false);
    await second.close();
  });

  it('shows a warning if it was created for other inputs', async () => {
    const opened = await openForm(browser, preset, { fragment: '#set=inbox.window%3D1+d&of=other' });
    expect(await opened.page.locator('.fault.general').innerText()).toContain('other inputs');
    expect((await shownFigures(opened.page))['window.requested']).toBe(86_400);
    await opened.close();
  });

  it('with an invalid value shows the original plan and the error', async () => {
    const opened = await openForm(browser, preset, { fragment: '#set=inbox.windw%3D1+d&set=nonsense' });
    expect(await opened.page.locator('.fault.general').innerText()).toMatch(/did you mean window/i);
    expect(await shownFigures(opened.page)).toEqual(numbersOf(await commandLinePlan(preset)));
    await opened.close();
  });

  it('can be copied to the clipboard', async () => {
    const opened = await openForm(browser, preset, { permissions: ['clipboard-read', 'clipboard-write'] });
    await opened.page.locator('[id="input-inbox.window"]').fill('1 d');
    await opened.page.locator('[id="input-inbox.window"]').press('Enter');
    const copied = await copyWith(opened.page, 'Copy link');
    expect(copied).toBe(opened.page.url());
    expect(copied).toContain('#set=inbox.window%3D1+d');
    await opened.close();
  });

  it('is displayed if the browser denies clipboard access', async () => {
    const { page, close } = await openForm(browser, preset, { permissions: [] });
    await page.evaluate(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }));
    await page.getByRole('button', { name: 'Copy link' }).click();
    expect(await page.getByLabel('The link to copy').inputValue()).toBe(page.url());
    await close();
  });

  it('of an earlier release opens with its old keys and names', async () => {
    const fragment =
      '#set=source.commitInterval%3D30+s&set=source.rebalanceRate%3D50%2Fday&set=design%3Dkeyed-inbox&of=1k3xq9z';
    const { page, close } = await openForm(browser, preset, { fragment });
    const flags = ['--commit-interval=30s', '--rebalance-rate=50/day', '--design=keyed-inbox'];
    expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan([...preset, ...flags])));
    expect(await page.locator('[id="input-consumer.commitInterval"]').inputValue()).toBe('30 s');
    expect(await page.getByLabel('Design to review').inputValue()).toBe('keyed-inbox');
    await close();
  });

  it('with an unknown preset shows the original plan and the error', async () => {
    const { page, close } = await openForm(browser, preset, { fragment: '#preset=telemetri' });
    expect(await page.locator('.fault.general').innerText()).toContain('Did you mean "telemetry"?');
    expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan(preset)));
    await close();
  });
});
