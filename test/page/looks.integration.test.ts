import { join } from 'node:path';
import axe from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import * as v from 'valibot';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startBrowser } from './browser.ts';
import { csvOf, eventsOf } from '../tools/observe/events.ts';
import { generateLog } from '../tools/observe/generated-log.ts';
import { folderWith } from '../cli/folder.ts';
import { openAnswer, openPlan, unfoldForm } from './opened-page.ts';
import { sampleCases } from '../sample-cases.ts';

const findings = v.array(
  v.object({ id: v.string(), impact: v.nullish(v.string()), nodes: v.array(v.object({ html: v.string() })) }),
);

/** What axe finds wrong, one line each. */
async function violations(page: Page): Promise<string[]> {
  await page.evaluate(axe.source);
  const found = v.parse(findings, await page.evaluate('axe.run().then(({ violations }) => violations)'));
  return found.map(({ id, impact, nodes }) => `${impact ?? ''} ${id}: ${nodes[0]?.html.slice(0, 200) ?? ''}`);
}

describe('the page', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
  });
  afterAll(() => browser.close());

  // The test of a narrow screen also checks the light colours.
  it.each(sampleCases(['dark', 'light'] as const, 2))(
    'has no accessibility violations with the %s theme',
    async (colorScheme) => {
      const opened = await openPlan(browser, ['--preset', 'payments-ledger', '--window=1d'], { colorScheme });
      await opened.page
        .locator('details')
        .evaluateAll((all) => all.forEach((details) => details.setAttribute('open', '')));
      expect(await violations(opened.page)).toEqual([]);
      await opened.page.locator('#plan [data-explain="inbox.bytes"]').first().click();
      expect(await violations(opened.page)).toEqual([]);
      await opened.page.keyboard.press('Escape');
      await opened.page.locator('[id="input-inbox.window"]').fill('long');
      await opened.page.keyboard.press('Tab');
      expect(await violations(opened.page)).toEqual([]);
      await opened.close();
    },
  );

  it.each([390, 844])('has touch targets of 44 px on a phone that is %i px wide', async (width) => {
    const service = ['--source=kafka', '--database=postgres', '--throughput=2000/s'];
    const phone = { viewport: { width, height: 800 }, hasTouch: true, isMobile: true };
    const { page, close } = await openPlan(browser, service, { ...phone, fragment: '#set=source.partitions%3D24' });
    await unfoldForm(page);
    await page.locator('.key-figures [data-explain="size"]').tap();
    const sizes = await page
      .locator('input, select, summary, :is(.tools, .controls, .offer, .bar, .key-figures .value) button, nav a')
      .evaluateAll((all) =>
        all
          .filter((control) => control.checkVisibility())
          .map((control) => {
            const box = control.getBoundingClientRect();
            return { control: control.outerHTML.slice(0, 80), least: Math.round(Math.min(box.width, box.height)) };
          }),
      );
    expect(sizes.length).toBeGreaterThan(50);
    expect(sizes.filter(({ least }) => least < 44)).toEqual([]);
    await close();
  });

  it('prefers the theme that the user selects to the system theme', async () => {
    const opened = await openPlan(browser, ['--preset', 'payments-ledger'], { colorScheme: 'light' });
    const layout = () => opened.page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    const light = await layout();
    await opened.page.getByLabel('Theme').selectOption('dark');
    const dark = await layout();
    expect(dark).not.toBe(light);
    await opened.page.getByLabel('Theme').selectOption('auto');
    expect(await layout()).toBe(light);
    await opened.close();
  });

  it('fits a narrow screen, with wide content in its own scroll area', async () => {
    const opened = await openPlan(browser, ['--preset', 'payments-ledger'], { viewport: { width: 380, height: 800 } });
    const width = await opened.page.evaluate(() => document.documentElement.scrollWidth);
    expect(width).toBe(380);
    expect(await violations(opened.page)).toEqual([]);
    await opened.close();
  });

  it('prints in the light theme, with the inputs and the expanded sections, and without the controls', async () => {
    const opened = await openPlan(browser, ['--preset', 'payments-ledger'], { colorScheme: 'dark' });
    await opened.page.emulateMedia({ media: 'print' });
    for (const id of ['controls', 'tools']) {
      expect(await opened.page.locator(`#${id}`).isVisible()).toBe(false);
    }
    expect(await opened.page.evaluate(() => getComputedStyle(document.body).backgroundColor)).toBe(
      'rgb(255, 255, 255)',
    );
    expect(await opened.page.locator('#printed-inputs').innerText()).toMatch(/Throughput: 2000 msg\/s.*12 min chosen/s);
    expect(await opened.page.locator('#answer').isVisible()).toBe(true);
    expect(await opened.page.locator('#findings').isVisible()).toBe(false);
    await opened.page.locator('details:has(#findings)').evaluate((details) => details.setAttribute('open', ''));
    expect(await opened.page.locator('#findings .finding').first().isVisible()).toBe(true);
    await opened.close();
  });

  it('prints the question without its buttons', async () => {
    const { page, close } = await openPlan(browser, ['--source=sqs', '--database=postgres', '--throughput=100/s'], {
      colorScheme: 'light',
    });
    expect(await page.locator('#decide').innerText()).toContain('Plan with');
    await page.emulateMedia({ media: 'print' });
    expect(await page.locator('#decide').innerText()).not.toContain('Plan with');
    await close();
  });

  it('has no animation if the user prefers reduced motion', async () => {
    const opened = await openPlan(browser, ['--preset', 'payments-ledger'], { reducedMotion: 'reduce' });
    const behavior = await opened.page.evaluate(() => getComputedStyle(document.documentElement).scrollBehavior);
    expect(behavior).toBe('auto');
    await opened.close();
  });

  const log = generateLog({
    seed: 3,
    days: 5,
    rate: 0.05,
    retries: { share: 0.02, mean: 20 },
    rebalances: { perDay: 3, commitInterval: 300 },
  });

  it.each(
    sampleCases(
      [
        ['dark', 'wide', { colorScheme: 'dark' }],
        ['light', 'wide', { colorScheme: 'light' }],
        ['narrow', 'narrow', { viewport: { width: 380, height: 800 } }],
      ] as const,
      2,
    ),
  )('for an event log has legible charts when it is %s', async (_name, frame, options) => {
    const file = join(folderWith({ 'events.csv': csvOf(eventsOf(log)) }), 'events.csv');
    const argv = ['observe', file, '--key', 'event_id', '--time', 'received_at', '--window', '6h'];
    const { page, close } = await openAnswer(browser, argv, options);
    expect(await violations(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);
    const drawings = page.locator('svg:visible');
    expect(await drawings.count()).toBe(3);
    for (const drawing of await drawings.all()) {
      expect(await drawing.getAttribute('class')).toBe(frame);
      const words = await drawing.locator('text').evaluateAll((all) =>
        all.map((text) => {
          const { left, right, top, bottom } = text.getBoundingClientRect();
          return { text: text.textContent, left, right, top, bottom };
        }),
      );
      expect(words.length).toBeGreaterThan(5);
      const outline = await drawing.boundingBox();
      for (const [index, one] of words.entries()) {
        // Letters of 11 pixels take a line of 12.
        expect(one.bottom - one.top).toBeGreaterThan(12);
        expect(one.left).toBeGreaterThanOrEqual(outline?.x ?? Infinity);
        expect(one.right).toBeLessThanOrEqual((outline?.x ?? 0) + (outline?.width ?? 0));
        const overlapped = words
          .slice(index + 1)
          .filter(
            (other) =>
              one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom,
          );
        expect(overlapped, one.text).toEqual([]);
      }
    }
    const marker = await page
      .locator(`.${frame} .marker`)
      .evaluate((line) => line.getBoundingClientRect().x, undefined, { timeout: 5000 });
    const sixHours = await page.locator('text:visible', { hasText: /^6 h$/ }).first().boundingBox();
    expect(Math.abs(marker - (sixHours?.x ?? 0) - (sixHours?.width ?? 0) / 2)).toBeLessThan(2);
    await close();
  });
});
