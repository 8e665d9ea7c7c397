import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runInMemory } from '../cli/program.ts';
import { browserNames, startBrowser } from './browser.ts';
import { commandLinePlan, numbersOf, shownFigures } from './figures.ts';
import { allowClipboard, enter, openPlan, waitForCompletion } from './opened-page.ts';

const service = ['--source=kafka', '--database=postgres', '--retry-rate=0.02%..0.2%', '--samples=200'];
const stated = [...service, '--throughput=2000/s'];

const setThroughput = (page: Page, text: string): Promise<void> =>
  enter(page.getByLabel('Throughput', { exact: true }), text);
const readText = async (page: Page, id: string): Promise<string> =>
  ((await page.locator(`#${id}`).textContent()) ?? '').replaceAll(/\s+/g, ' ').trim();

/** Keeps each job from the worker until `releaseJob`, and counts the jobs. */
const holdJobs = (page: Page): Promise<void> =>
  page.evaluate(() => {
    window.Worker = class extends Worker {
      override postMessage(job: unknown): void {
        document.body.dataset['jobs'] = String(Number(document.body.dataset['jobs'] ?? 0) + 1);
        window.addEventListener('release', () => super.postMessage(job), { once: true });
      }
    };
  });

async function releaseJob(page: Page, count: number): Promise<void> {
  await page.locator(`body[data-jobs="${count}"]`).waitFor();
  await page.evaluate(() => window.dispatchEvent(new Event('release')));
}

describe.each(browserNames)('in %s, the ranges', (name) => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser(name);
  });
  afterAll(() => browser.close());

  async function readSaved(throughput: string, id: string): Promise<string> {
    const { page, close } = await openPlan(browser, [...service, `--throughput=${throughput}`]);
    const text = await readText(page, id);
    await close();
    return text;
  }

  it('follow the plan, and never belong to an earlier one', async () => {
    const expected = await readSaved('900/s', 'answer');
    const { page, close } = await openPlan(browser, stated);
    await holdJobs(page);
    for (const text of ['300/s', '500/s', '900/s']) await setThroughput(page, text);
    expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan([...service, '--throughput=900/s'])));
    expect(await readText(page, 'progress')).toBe('Ranges: Calculating…');
    await releaseJob(page, 1);
    await page.locator('body[data-jobs="2"]').waitFor();
    expect(await readText(page, 'ranges-line')).toBe('Ranges Calculating…');
    expect(await page.locator('#ranges').count()).toBe(0);
    await releaseJob(page, 2);
    await waitForCompletion(page);
    expect(await readText(page, 'answer')).toBe(expected);
    expect(await readText(page, 'progress')).toContain('The same design is recommended');
    await close();
  });

  it('leave the focus and half-typed text alone when they come', async () => {
    const { page, close } = await openPlan(browser, stated);
    await holdJobs(page);
    await setThroughput(page, '3000/s');
    await page.getByLabel('or another time').pressSequentially('2');
    await releaseJob(page, 1);
    await waitForCompletion(page);
    expect(await page.locator('#own-answer:focus').inputValue()).toBe('2');
    await close();
  });

  it('are awaited by "Print" and "Copy Markdown"', async () => {
    const { page, close } = await openPlan(browser, stated, allowClipboard(browser));
    await holdJobs(page);
    await page.evaluate(() => {
      window.print = () => void (document.body.dataset['printed'] = document.querySelector('main')?.innerText);
    });
    await setThroughput(page, '500/s');
    await page.getByRole('button', { name: 'Print' }).click();
    await page.getByRole('button', { name: 'Copy Markdown' }).click();
    expect(await page.locator('.tools [aria-busy]').count()).toBe(2);
    await releaseJob(page, 1);
    await page.getByRole('button', { name: 'Copied' }).waitFor();
    const { stdout } = await runInMemory(['plan', ...service, '--throughput=500/s', '--format=markdown']);
    const readRanges = (text: string): string | undefined => /\*\*Ranges:\*\*.*/.exec(text)?.[0];
    expect(readRanges(await page.evaluate(() => navigator.clipboard.readText()))).toBe(readRanges(stdout) ?? 'a line');
    const printed = await page.locator('body').getAttribute('data-printed');
    expect(printed).toContain('The same design is recommended');
    expect(printed).not.toContain('Calculating');
    await close();
  });

  it('of a link follow too, and those of the saved plan need no worker', async () => {
    const expected = await readSaved('500/s', 'calculations');
    const { page, close } = await openPlan(browser, stated, { fragment: '#set=workload.throughput%3D500%2Fs' });
    await waitForCompletion(page);
    expect(await readText(page, 'calculations')).toBe(expected);
    await page.getByRole('button', { name: 'Undo all changes' }).click();
    expect(await page.locator('[aria-busy="true"]').count()).toBe(0);
    expect(await readText(page, 'ranges-line')).toContain('The same design is recommended');
    await close();
  });

  it('come without a worker if the browser allows none', async () => {
    const { page, close } = await openPlan(browser, stated);
    await page.evaluate(() => Object.defineProperty(window, 'Worker', { value: undefined }));
    await setThroughput(page, '500/s');
    await waitForCompletion(page);
    expect(await readText(page, 'ranges-line')).toContain('The same design is recommended');
    await close();
  });
});
