import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startBrowser } from './browser.ts';
import { commandLinePlan, numbersOf, shownFigures } from './figures.ts';
import { sampleCases } from '../sample-cases.ts';

let browser: Browser;
let folder: string;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'dedup-planner-site-'));
  execFileSync(process.execPath, ['scripts/build-site.mjs', folder]);
  browser = await startBrowser();
});
afterAll(async () => {
  await browser.close();
  rmSync(folder, { recursive: true });
});

async function openSite(fragment = '', width = 1360): Promise<Page> {
  const page = await browser.newPage({ viewport: { width, height: 900 }, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  await page.goto(pathToFileURL(join(folder, 'index.html')).href + fragment);
  return page;
}

const listOpenFields = (page: Page): Promise<string[]> => page.locator('.field label:visible').allInnerTexts();
const readFocus = (page: Page): Promise<string | undefined> => page.evaluate(() => document.activeElement?.id);

it('has one calculator, its licenses and the manual', async () => {
  expect(readdirSync(folder).toSorted()).toEqual(['LICENSE.txt', 'THIRD-PARTY-NOTICES.txt', 'index.html', 'manual']);
  const page = await openSite('#preset=telemetry');
  expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan(['--preset=telemetry'])));
  await page.getByRole('link', { name: 'Tutorial' }).click();
  await page.waitForURL(/tutorial/);
  expect(await page.locator('h1').innerText()).toContain('Tutorial');
});

// That site had no prices, so its links can name a database that has no list price.
it.each([
  ['stripe', ['--cost=aws']],
  ['cassandra', []],
])('opens a link to %s that was saved from the site of 0.3.0', async (database, prices) => {
  const page = await openSite(`#set=effect.system%3D${database}&of=145ma1s`);
  // The limits of a small inbox have changed since.
  expect(await page.locator('#warning').innerText()).toContain('other inputs or defaults');
  const flags = ['--source=kafka', `--database=${database}`, '--throughput=2000/s', '--partitions=24', ...prices];
  expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan(flags)));
});

it('has no broken link in its manual', () => {
  const pages = readdirSync(join(folder, 'manual'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.html'))
    .map((name) => pathToFileURL(join(folder, 'manual', name)));
  const links = pages.flatMap((page) =>
    [...readFileSync(page, 'utf8').matchAll(/ (?:href|src)="([^":]*)"/g)].map(([, link = '']) => new URL(link, page)),
  );
  expect(links.length).toBeGreaterThan(100);
  const isWhole = (link: URL): boolean =>
    existsSync(link) && (link.hash === '' || readFileSync(link, 'utf8').includes(`id="${link.hash.slice(1)}"`));
  expect(links.filter((link) => !isWhole(link)).map(String)).toEqual([]);
});

it('opens with twelve fields, each defined, and four figures', async () => {
  const page = await openSite();
  expect(await listOpenFields(page)).toEqual([
    'Source',
    'Database or service',
    'What the handler does',
    'What it does next',
    'Throughput',
    'Commit interval',
    'Rebalance rate',
    'Producer retry rate',
    'Resend delay',
    'Inbox window',
    'Resend window',
    'Row size',
  ]);
  expect(await page.locator('.hint:visible').count()).toBe(12);
  expect(await page.locator('.key-figures .value').allInnerTexts()).toEqual(['about 5,000', '39.6 GB', '1 d', '$556']);
  expect(await page.getByLabel('Resend window', { exact: true }).inputValue()).toBe('1 d');
  const databases = page.getByLabel('Database or service').locator('optgroup').first();
  expect(await databases.textContent()).toMatch(/MongoDB.*MySQL.*PostgreSQL/);
  expect(await databases.textContent()).not.toMatch(/Adyen|Wolverine/);
  for (const name of ['39.6 GB', '$556']) {
    await page.locator('.key-figures').getByRole('button', { name }).click();
    expect(await page.locator('#explanation .value').innerText()).toContain(name);
    await page.keyboard.press('Escape');
  }
});

it('opens the fields of a queue, and plans a database that has no list price', async () => {
  const page = await openSite();
  await page.getByLabel('Source', { exact: true }).selectOption('rabbitmq');
  await page.getByLabel('Database or service').selectOption('mongodb');
  expect((await listOpenFields(page)).slice(5)).toEqual([
    'Crash rate',
    'Producer retry rate',
    'Resend delay',
    'Inbox window',
    'Row size',
  ]);
  const flags = ['--source=rabbitmq', '--database=mongodb', '--throughput=2000/s'];
  expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan(flags)));
  await page.locator('.key-figures').getByRole('link', { name: 'cloud' }).click();
  await page.getByLabel('Cloud').selectOption('aws');
  expect(await page.locator('.field .fault:visible').innerText()).toContain('mongodb');
});

it('keeps the edited window in place when it changes the design', async () => {
  const page = await openSite('#set=workload.throughput=100/s&set=producer.upstreamHorizon=10min');
  const slider = page.getByLabel('Inbox window, slider');
  await slider.scrollIntoViewIfNeeded();
  const before = await slider.boundingBox();
  await slider.press('End');
  expect(await page.locator('.design-name').innerText()).toContain('Stored offsets');
  expect(await slider.boundingBox()).toEqual(before);
  expect(await listOpenFields(page)).toContain('Resend window');
});

it.each(sampleCases([380, 1360], 2))('opens the field of every link in the answer, at %i px', async (width) => {
  const page = await openSite('', width);
  const links = await page.locator('a[data-field]').all();
  expect(links.length).toBeGreaterThan(5);
  for (const link of links) {
    await link.click();
    expect(await readFocus(page)).toBe(`input-${await link.getAttribute('data-field')}`);
    expect((await page.locator(':focus').boundingBox())?.y).toSatisfy((y: number) => y > 0 && y < 900);
  }
  expect(new URL(page.url()).hash).toBe('');
});

it('defines a term where it appears', async () => {
  const page = await openSite();
  await page.locator('#answer').getByRole('button', { name: 'idempotent producer' }).press('Enter');
  expect(await page.locator('[popover]:visible').innerText()).toContain('sequence numbers');
  await page.keyboard.press('Escape');
  expect(await page.locator('[popover]:visible').count()).toBe(0);
});

it('keeps the answer in view on a narrow screen, in one line', async () => {
  const page = await openSite('', 380);
  const [brief, window] = [page.locator('#brief'), page.getByLabel('Resend window', { exact: true })];
  await window.evaluate((field) => field.scrollIntoView());
  const box = await brief.boundingBox();
  expect(box?.y).toBe(0);
  expect(box?.height).toBeLessThan(50);
  for (const [text, line] of [
    ['12 h', /^!\s+Offsets \+ dedup table\s+12 h · 19\.\d GB/],
    ['1 d', /^✓\s+Offsets \+ dedup table\s+1 d · /],
    ['soon', /^An input is invalid\.$/],
    ['1 s', /^[^✓]+With the fix/],
  ] as const) {
    await window.fill(text);
    await window.press('Enter');
    expect(await brief.innerText()).toMatch(line);
  }
});
