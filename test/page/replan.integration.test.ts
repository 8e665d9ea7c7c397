import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { plan as planProfile } from '../../src/model/index.ts';
import { loadPreset } from '../../src/profile/embedded-presets.ts';
import { renderRegions } from '../../src/report/html/regions.ts';
import { startBrowser } from './browser.ts';
import { commandLinePlan, numbersOf, shownFigures } from './figures.ts';
import { openForm, waitForCompletion } from './opened-page.ts';

const preset = ['--preset', 'payments-ledger'];

const field = (page: Page, path: string) => page.locator(`[id="input-${path}"]`);

const wordsOf = async (page: Page, id: string): Promise<string> =>
  ((await page.locator(`#${id}`).textContent()) ?? '').replaceAll(/\s+/g, ' ').trim();

async function write(page: Page, path: string, text: string): Promise<void> {
  await field(page, path).fill(text);
  await field(page, path).press('Tab');
}

describe('a changed input', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
  });
  afterAll(() => browser.close());

  it.each([
    ['workload.throughput', 'ArrowRight'],
    ['inbox.window', 'ArrowLeft'],
    ['producer.retryRate', 'End'],
    ['consumer.commitInterval', 'Home'],
    ['consumer.rebalanceRate', 'PageUp'],
  ])('updates every metric to match the command line when the slider of %s gets the key %s', async (path, key) => {
    const opened = await openForm(browser, preset);
    const before = await field(opened.page, path).inputValue();
    const slider = opened.page.locator('.field', { has: field(opened.page, path) }).locator('input[type=range]');
    await slider.press(key);
    const text = await field(opened.page, path).inputValue();
    expect(text).not.toBe(before);
    expect(await slider.getAttribute('aria-valuetext')).toBe(text);
    const expected = numbersOf(await commandLinePlan([...preset, '--set', `${path}=${text}`]));
    expect(await shownFigures(opened.page)).toEqual(expected);
    await opened.close();
  });

  it.each([
    ['inbox.window', '36h'],
    ['workload.throughput', '2k msg/s'],
    ['workload.throughput', '1.2M/day'],
    ['producer.retryRate', '1 in 500'],
    ['inbox.rowSize', '0.3 KiB'],
    ['source.partitions', '128'],
  ])('is read as the command line reads it: %s = %s', async (path, text) => {
    const opened = await openForm(browser, preset);
    await write(opened.page, path, text);
    const expected = numbersOf(await commandLinePlan([...preset, '--set', `${path}=${text}`]));
    expect(await shownFigures(opened.page)).toEqual(expected);
    await opened.close();
  });

  it('may be any key of a profile, and several at once', async () => {
    const opened = await openForm(browser, preset);
    const settings = ['inbox.store=postgres', 'consumer.commitEvery=500 msg', 'inbox.countLimit=1M msg'];
    for (const setting of settings) {
      const [path = '', text = ''] = setting.split('=');
      await opened.page.getByLabel('Key', { exact: true }).fill(path);
      await opened.page.getByLabel('Value', { exact: true }).fill(text);
      await opened.page.getByRole('button', { name: 'Set', exact: true }).click();
    }
    await field(opened.page, 'effect.harm').selectOption('none');
    const sets = [...settings, 'effect.harm=none'].flatMap((setting) => ['--set', setting]);
    const plan = await commandLinePlan([...preset, ...sets]);
    expect(await shownFigures(opened.page)).toEqual(numbersOf(plan));
    expect(await opened.page.locator('#flow figcaption').textContent()).toContain(plan.recommendation.name);
    await opened.page.getByRole('button', { name: 'Undo all changes' }).click();
    expect(await shownFigures(opened.page)).toEqual(numbersOf(await commandLinePlan(preset)));
    await opened.close();
  });

  it('moves the row size with its model, unless the row size is set', async () => {
    const flags = ['--source', 'rabbitmq', '--database', 'postgres', '--throughput', '300/s'];
    const modelled = async (...more: string[]): Promise<string> => {
      const { figures } = await commandLinePlan([...flags, ...more]);
      return `${Math.round(figures['plainTable.bytesPerRow']?.value ?? Number.NaN)} B/row`;
    };
    const { page, close } = await openForm(browser, flags);
    const rowSize = field(page, 'inbox.rowSize');
    const initial = await modelled();
    expect(await rowSize.inputValue()).toBe(initial);

    await write(page, 'workload.handlers', '3');
    const wider = await modelled('--set', 'workload.handlers=3');
    expect(wider).not.toBe(initial);
    expect(await rowSize.inputValue()).toBe(wider);
    expect(page.url()).not.toContain('rowSize');

    await page.locator('.field', { has: rowSize }).getByRole('slider').press('ArrowRight');
    expect(Number.parseFloat(await rowSize.inputValue())).toBeGreaterThan(Number.parseFloat(wider));
    await write(page, 'inbox.rowSize', '120 B');
    await page.reload();
    expect(await rowSize.inputValue()).toBe('120 B');

    await page.getByRole('button', { name: 'Undo all changes' }).click();
    expect(await rowSize.inputValue()).toBe(initial);
    await close();
  });

  it('that is invalid gets an error at its field, and the plan does not change', async () => {
    const opened = await openForm(browser, preset);
    await write(opened.page, 'inbox.window', '7 dayz');
    const control = field(opened.page, 'inbox.window');
    expect(await control.getAttribute('aria-invalid')).toBe('true');
    const fault = opened.page.locator(`[id="${(await control.getAttribute('aria-describedby')) ?? ''}"]`);
    expect(await fault.innerText()).toMatch(/unknown unit "dayz".*Did you mean "7 days"\?/s);
    expect(await opened.page.locator('#kept').isVisible()).toBe(true);
    expect(await shownFigures(opened.page)).toEqual(numbersOf(await commandLinePlan(preset)));
    await write(opened.page, 'inbox.window', '7 days');
    expect(await control.getAttribute('aria-invalid')).toBeNull();
    expect(await opened.page.locator('#kept').isVisible()).toBe(false);
    await opened.close();
  });

  it.each([
    ['inbox.window', '1 d', '--window'],
    ['producer.retryRate', '0.02%..0.2%', '--retry-rate'],
    ['effect.kind', 'external-call', '--set=effect.kind'],
    ['inbox.store', 'mysql', '--store'],
    ['design', 'inbox-table', '--design'],
  ])('gives the same report as the command line: %s = %s', async (path, text, flag) => {
    const setting = new URLSearchParams({ set: `${path}=${text}` }).toString();
    const changed = await openForm(browser, preset, { fragment: `#${setting}` });
    await waitForCompletion(changed.page);
    const made = await openForm(browser, [...preset, `${flag}=${text}`], { javaScriptEnabled: false });
    for (const id of Object.keys(renderRegions(planProfile(loadPreset('payments-ledger'))))) {
      expect(await wordsOf(changed.page, id), id).toBe(await wordsOf(made.page, id));
    }
    await changed.close();
    await made.close();
  });

  it("is planned with the formulas of the profile's source, Kinesis", async () => {
    const stream = [...preset, '--set', 'source.system=kinesis', '--set', 'producer.system=kinesis'];
    const opened = await openForm(browser, stream);
    await write(opened.page, 'workload.throughput', '4000 msg/s');
    const plan = await commandLinePlan([...stream, '--set', 'workload.throughput=4000 msg/s']);
    expect(await shownFigures(opened.page)).toEqual(numbersOf(plan));
    expect(plan.recommendation.name).toBe('stored offsets + dedup table');
    await opened.close();
  });

  it('is judged against the budgets', async () => {
    const opened = await openForm(browser, [...preset, '--budget', 'inbox.bytes <= 200 GB']);
    const budgets = opened.page.locator('#budgets');
    expect(await budgets.innerText()).toContain('✓ pass');
    await write(opened.page, 'inbox.window', '30 d');
    // 2,000 msg/s × 30 d × 120 B
    expect(await budgets.innerText()).toMatch(/✗ failed\s+622 GB/);
    await opened.close();
  });

  it('announces the new result to screen readers', async () => {
    const opened = await openForm(browser, preset);
    await write(opened.page, 'inbox.window', '1 d');
    await opened.page.waitForFunction(() => document.querySelector('[role=status]')?.textContent !== '');
    expect(await opened.page.getByRole('status').textContent()).toMatch(/12 min.*Offsets in your database/s);
    await opened.close();
  });

  it('redraws the size chart', async () => {
    const { page, close } = await openForm(browser, preset);
    await write(page, 'workload.throughput', '4000 msg/s');
    // 4,000 msg/s × 7 d × 120 B
    expect(await wordsOf(page, 'size-chart')).toMatch(/Now: 4,000 msg\/s.*Inbox table 290 GB/);
    await close();
  });
});
