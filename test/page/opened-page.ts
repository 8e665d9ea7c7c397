import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

/** A plan that the command line wrote, open in a browser. */
export interface OpenedPage {
  readonly page: Page;
  /** Closes it, and fails when it did what it should not have done: an error, or a request to anywhere but its file. */
  readonly close: () => Promise<void>;
}

/** A tab, the only address that it may ask for, and all that went wrong in it. */
interface Tab {
  readonly page: Page;
  allowed: string;
  readonly wrongs: string[];
}

/** The tabs with the usual settings, one a browser: a new one for each plan would take longer than all tests in it. */
const usualTabs = new WeakMap<Browser, Tab>();

/** Plans with these arguments as HTML and opens the file. */
export const openPlan = (
  browser: Browser,
  args: readonly string[],
  options?: Parameters<typeof openAnswer>[2],
): Promise<OpenedPage> => openAnswer(browser, ['plan', ...args], options);

/** The same with every field of the form in view. */
export async function openForm(...plan: Parameters<typeof openPlan>): Promise<OpenedPage> {
  const opened = await openPlan(...plan);
  await unfoldForm(opened.page);
  return opened;
}

/** Opens what a command answers as HTML; every request but that for the file is cut off. */
export async function openAnswer(
  browser: Browser,
  argv: readonly string[],
  {
    fragment = '',
    failure,
    ...options
  }: BrowserContextOptions & { readonly fragment?: string; readonly failure?: RegExp } = {},
): Promise<OpenedPage> {
  const folder = mkdtempSync(join(tmpdir(), 'dedup-planner-page-'));
  const file = join(folder, 'plan.html');
  const made = await runInMemory([...argv, '--format', 'html', '--output', file]);
  expect(made).toMatchObject(failure ? { code: 1, stderr: expect.stringMatching(failure) } : { code: 0, stderr: '' });
  const isUsual = Object.keys(options).length === 0;
  const tab = (isUsual ? usualTabs.get(browser) : undefined) ?? (await newTab(browser, options));
  if (isUsual) usualTabs.set(browser, tab);
  const { page, wrongs } = tab;
  tab.allowed = pathToFileURL(file).href;
  await page.goto(tab.allowed + fragment);
  return {
    page,
    close: async () => {
      if (!isUsual) await page.context().close();
      rmSync(folder, { recursive: true });
      expect(wrongs.splice(0)).toEqual([]);
    },
  };
}

/** Types a text and Enter. In Firefox, `fill` assigns the value by script, after which Enter is no change. */
export async function enter(field: Locator, text: string): Promise<void> {
  for (const key of ['ControlOrMeta+a', 'Delete']) await field.press(key);
  await field.pressSequentially(text);
  await field.press('Enter');
}

/** Waits for the results that follow the plan. */
export const waitForCompletion = (page: Page): Promise<void> =>
  page.locator('[aria-busy="true"]').first().waitFor({ state: 'detached' });

/** Firefox has no such permissions, and is started with a preference for them. */
export const allowClipboard = (browser: Browser): BrowserContextOptions =>
  browser.browserType().name() === 'chromium' ? { permissions: ['clipboard-read', 'clipboard-write'] } : {};

/** Presses "Download profile", and returns the path of the file in a folder of its own. */
export async function downloadProfile(page: Page): Promise<string> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download profile' }).click(),
  ]);
  const file = join(folderWith({}), download.suggestedFilename());
  await download.saveAs(file);
  // Firefox would add a number to the name of the next one.
  await download.delete();
  return file;
}

/** Presses a copy button and reads the clipboard, for which the page needs both permissions. */
export async function copyWith(page: Page, name: string): Promise<string> {
  const button = await page.getByRole('button', { name }).elementHandle();
  await button.click();
  await page.waitForFunction((pressed) => pressed.textContent === 'Copied', button);
  return page.evaluate(() => navigator.clipboard.readText());
}

async function newTab(browser: Browser, options: BrowserContextOptions): Promise<Tab> {
  const context = await browser.newContext({ viewport: { width: 1360, height: 900 }, ...options });
  const tab: Tab = { page: await context.newPage(), allowed: '', wrongs: [] };
  tab.page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') tab.wrongs.push(`console: ${message.text()}`);
  });
  tab.page.on('pageerror', (error) => tab.wrongs.push(`error: ${error.message}`));
  await tab.page.route('**/*', (route) => {
    const address = route.request().url();
    if (address.split('#')[0] === tab.allowed) return route.continue();
    tab.wrongs.push(`request: ${address}`);
    return route.abort();
  });
  return tab;
}

/** Opens the folded groups of the form. */
export const unfoldForm = (page: Page): Promise<void> =>
  page.locator('#controls details').evaluateAll((all) => all.forEach((details) => details.setAttribute('open', '')));
