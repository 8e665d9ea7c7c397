import { join } from 'node:path';
import type { Browser, Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { startBrowser } from './browser.ts';
import { commandLinePlan, numbersOf, shownFigures } from './figures.ts';
import { openPlan } from './opened-page.ts';

const preset = ['--preset', 'payments-ledger'];

let browser: Browser;
beforeAll(async () => {
  browser = await startBrowser();
});
afterAll(() => browser.close());

const measure = (locator: Locator) =>
  locator.first().evaluate((element) => {
    const { right, bottom, width } = element.getBoundingClientRect();
    return { right, bottom, width };
  });

it('shows the verdict, the comparison, the conditions and the window on the first screen, and folds the details', async () => {
  const { page, close } = await openPlan(browser, preset);
  for (const id of ['.size-table', '.line:has(dt:text-is("Safe if"))', '[id="input-inbox.window"]'])
    expect((await measure(page.locator(id))).bottom, id).toBeLessThan(900);
  expect(await page.locator('.core').getByLabel('Inbox window', { exact: true }).inputValue()).toBe('7 d');
  expect(await page.locator('.stage strong').allInnerTexts()).toEqual(['Producer', 'Broker', 'Consumer', 'Store']);
  expect(await page.locator('main details[open]').count()).toBe(0);
  await page.getByRole('link', { name: 'Findings' }).click();
  expect(await page.locator('.finding').first().isVisible()).toBe(true);
  await close();
});

it('opens with the answer on a phone, and unfolds the form for a link to a field', async () => {
  const { page, close } = await openPlan(browser, preset, { viewport: { width: 390, height: 700 } });
  expect((await measure(page.locator('.key-figures'))).bottom).toBeLessThan(700);
  expect((await measure(page.locator('.size-table table'))).right).toBeLessThan(360);
  await page.locator('#answer').getByRole('link', { name: 'Resend delay' }).click();
  expect(await page.getByLabel('Resend delay', { exact: true }).isVisible()).toBe(true);
  await close();
});

it('unfolds the section that a link names', async () => {
  const { page, close } = await openPlan(browser, preset, { fragment: '#findings' });
  expect(await page.locator('.finding').first().isVisible()).toBe(true);
  await close();
});

it('draws the delays that offsets remove apart from the window', async () => {
  const { page, close } = await openPlan(browser, preset);
  expect(await page.locator('.windowless .span', { hasText: 'replay' }).innerText()).toContain('removed by offsets');
  expect(await page.locator('.windowless .limit').count()).toBe(0);
  const resend = page.locator('.span', { hasText: 'resend' });
  expect((await measure(resend.locator('rect'))).right).toBeLessThan((await measure(resend.locator('.limit'))).right);
  await close();
});

it('places the present rate, the threshold and the sizes on their axes', async () => {
  const { page, close } = await openPlan(browser, preset);
  const locate = (selector: string, hasText?: RegExp) =>
    page.locator(`.plot ${selector}`, hasText && { hasText }).evaluate((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x: x + width / 2, y: y + height / 2 };
    });
  const [hundred, thousand] = [await locate('text', /^100$/), await locate('text', /^1k$/)];
  const readRate = ({ x }: { x: number }): number => 100 * 10 ** ((x - hundred.x) / (thousand.x - hundred.x));
  expect(readRate(await locate('.now line')) / 2000).toBeCloseTo(1, 1);
  // An inbox is small up to 1,000 rows/s, at which 7 d of 120 B rows take less than 100 GB.
  expect(readRate(await locate('.change line')) / 1000).toBeCloseTo(1, 1);
  const [low, high] = [await locate('text', /^10 MB$/), await locate('text', /^100 GB$/)];
  const { y } = await locate('.series-1 circle');
  expect(7 + (4 * (y - low.y)) / (high.y - low.y)).toBeCloseTo(Math.log10(145e9), 0);
  await close();
});

it('draws the fixed window, and shows that the stated one ends before the delay that it misses', async () => {
  const { page, close } = await openPlan(browser, [...preset, '--design=inbox-table', '--window=1d']);
  const ends = [];
  for (const hasText of ['outage', 'Window as stated', 'replay', 'with the fix'])
    ends.push((await measure(page.locator('.span', { hasText }).locator('rect'))).right);
  expect(ends).toEqual([...new Set(ends)].toSorted((a, b) => a - b));
  expect(await page.locator('#answer .failure').innerText()).toMatch(/window of 1 d is too short.*Fix: /s);
  expect(await page.locator('.flow').count()).toBe(2);
  await close();
});

it('leads with the required change when no design keeps up', async () => {
  const { page, close } = await openPlan(browser, [
    ...preset,
    '--set=effect.transactionTime=50ms',
    '--set=inbox.messagesPerTransaction=1',
  ]);
  expect(await page.locator('main').innerText()).toMatch(
    /Failure:.*Fix: .*per transaction.*include the fix only where they say so/s,
  );
  await close();
});

it("shows the monthly cost, and replans with the user's price file", async () => {
  const prices = join(folderWith({ 'prices.yaml': 'services: {aws-rds: {prices: {storage: 1}}}' }), 'prices.yaml');
  const args = [...preset, '--design=inbox-table', '--set=cost.service=aws-rds', '--prices', prices];
  const { page, close } = await openPlan(browser, args, { fragment: '#set=inbox.window%3D3+d' });
  expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan([...args, '--window=3d'])));
  await page.getByText('Capacity and cost').click();
  expect(await page.locator('#cost-with-the-fix table').isVisible()).toBe(true);
  const price = await page.locator('#answer tr', { hasText: '→ inbox table' }).innerText();
  expect(await page.locator('.key-figures').innerText()).toContain(/\$[\d,.]+/.exec(price)?.[0] ?? 'a price');
  await close();
});

it('draws the recommendation with its fix, and explains it with that fix', async () => {
  const { page, close } = await openPlan(
    browser,
    '--source sqs --database postgres --throughput 1100/s --design inbox --window 1h --cost aws'.split(' '),
  );
  const size = page.locator('.legend li', { hasText: 'Partitioned inbox' }).locator('[data-explain]');
  const text = await size.innerText();
  expect(await page.locator('#answer tr', { hasText: 'partitioned inbox' }).innerText()).toContain(text);
  await size.click();
  expect(await page.locator('#explanation-title').innerText()).toContain('with the fix');
  expect(await page.locator('#explanation .value').innerText()).toBe(text);
  expect(await page.locator('#explanation').innerText()).toMatch(/14 d\s+window\s+the fix/);
  const ids = await page.locator('[id]').evaluateAll((all) => all.map(({ id }) => id));
  expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
  await close();
});

it.each([360, 768, 1300])('cuts nothing off at %i px', async (width) => {
  const args = ['--preset=outbox-relay', '--design=inbox-table'];
  const { page, close } = await openPlan(browser, args, { viewport: { width, height: 800 } });
  await page.locator('details').evaluateAll((all) => all.forEach((details) => details.setAttribute('open', '')));
  const overflowing = await page
    .locator('html, .card, .diagram, .stage, .hop, .metric, .span, .key-figures div')
    .evaluateAll((all) =>
      all.filter((box) => box.scrollWidth > box.clientWidth + 1).map((box) => box.outerHTML.slice(0, 80)),
    );
  expect(overflowing).toEqual([]);
  await close();
});
