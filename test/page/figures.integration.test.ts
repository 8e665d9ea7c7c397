import type { Browser } from 'playwright-core';
import * as v from 'valibot';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isUnit, parseQuantity } from '../../src/units/index.ts';
import { presetNames } from '../../src/files/profile-files.ts';
import { runBuilt } from '../cli/built-program.ts';
import { readSummary } from '../report/plan/summary-parts.ts';
import { runInMemory } from '../cli/program.ts';
import { sampleCases } from '../sample-cases.ts';
import { startBrowser } from './browser.ts';
import { commandLinePlan, numbersOf, shownFigures, shownNumbers } from './figures.ts';
import { openPlan } from './opened-page.ts';

describe('the metrics on the page', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
  });
  afterAll(() => browser.close());

  it.each(sampleCases(presetNames(), 11))('equal those of the command line for %s', async (preset) => {
    const plan = await commandLinePlan(['--preset', preset]);
    // The link makes the browser plan it.
    const opened = await openPlan(browser, ['--preset', preset], { fragment: `#preset=${preset}` });
    expect(await shownFigures(opened.page)).toEqual(numbersOf(plan));
    const answer = (await opened.page.locator('#answer').textContent())?.replaceAll(/\s+/g, ' ');
    const { stdout } = await runInMemory(['plan', '--preset', preset]);
    const { steps } = readSummary(stdout);
    expect(steps.join('')).not.toBe('');
    for (const step of steps) expect(answer).toContain(step.replace(/^\w+: /, ''));
    if (plan.review?.verdict === 'acceptable')
      expect(answer).toContain(`The preset's design (${plan.assessment.name}) is correct`);
    for (const { rule, message } of plan.findings) {
      const finding = opened.page.locator('.finding', { hasText: rule });
      expect((await finding.textContent())?.replaceAll(/\s+/g, ' ')).toContain(message.slice(0, 20));
    }
    await opened.close();
  });

  it('equal those of the built CLI', () => {
    const html = runBuilt(['plan', '--preset', 'payments-ledger', '--format', 'html']);
    const { figures } = v.parse(
      v.object({ figures: v.record(v.string(), v.object({ value: v.number() })) }),
      JSON.parse(runBuilt(['plan', '--preset', 'payments-ledger', '--format', 'json']).stdout),
    );
    const words = html.stdout.replaceAll(/\s+/g, ' ');
    for (const id of Object.keys(numbersOf({ figures }))) {
      expect(words).toContain(`data-explain="${id}" data-value="${String(figures[id]?.value)}"`);
    }
    expect(html.stdout.length).toBeLessThan(2_000_000);
    expect(html.stdout).not.toMatch(/(?:src|href)=["']?https?:/);
  });

  it('are displayed as text that parses back to their values', async () => {
    const opened = await openPlan(browser, ['--preset', 'payments-ledger']);
    const { figures } = await commandLinePlan(['--preset', 'payments-ledger']);
    for (const { id, value, text: shown } of await shownNumbers(opened.page)) {
      // What lacks an unknown cause says so before its number.
      const text = shown.replace(/^(?:at least |≥ |[<>])/, '');
      const unit = figures[id]?.unit ?? '';
      if (!isUnit(unit)) throw new Error(`${unit} is no unit`);
      // In a table with a unit in its head the cell has the bare number.
      const parsed = [text, `${text} ${unit}`].map((words) => parseQuantity(words, unit)).find(({ ok }) => ok);
      expect(parsed?.ok === true ? parsed.value : text, `${id}: ${shown}`).toSatisfy((read: number) => {
        // A value too near to zero or to 100% is printed as a limit.
        if (shown.startsWith('<')) return Number(value) < read;
        if (shown.startsWith('>')) return Number(value) > read;
        // Three significant digits are within half a percent.
        return Math.abs(read - Number(value)) <= 5e-3 * Math.abs(Number(value));
      });
    }
    await opened.close();
  });

  it('are in the HTML file before any script runs', async () => {
    const opened = await openPlan(browser, ['--preset', 'payments-ledger'], { javaScriptEnabled: false });
    expect(await opened.page.locator('#answer').innerText()).toContain('145 GB');
    expect(await opened.page.locator('noscript').innerText()).toContain('Enable JavaScript');
    await opened.close();
  });

  it('come with a profile name and description in which HTML is escaped', async () => {
    const name = '</script><script>document.title="taken"</script><img src=x onerror=alert(1)>&amp;';
    const opened = await openPlan(browser, [
      '--throughput=2000/s',
      '--rebalance-rate=20/day',
      '--set',
      `name=${name}`,
      '--set',
      'description=<!-- <b>bold</b> "quoted"',
    ]);
    expect(await opened.page.locator('h1').innerText()).toBe(name);
    expect(await opened.page.title()).toContain(name);
    expect(await opened.page.locator('.description').innerText()).toBe('<!-- <b>bold</b> "quoted"');
    expect(await opened.page.locator('img').count()).toBe(0);
    await opened.close();
  });
});
