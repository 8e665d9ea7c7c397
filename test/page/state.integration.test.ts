import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { browserNames, startBrowser } from './browser.ts';
import { commandLinePlan, numbersOf, shownFigures } from './figures.ts';
import { downloadProfile, enter, openForm, openPlan, unfoldForm } from './opened-page.ts';

const service = ['--source=kafka', '--database=postgres', '--partitions=24', '--throughput=2000/s'];

const field = (page: Page, path: string): Locator => page.locator(`[id="input-${path}"]`);
const readChanges = (page: Page): string[] => new URLSearchParams(new URL(page.url()).hash.slice(1)).getAll('set');

const expectPlanOf = async (page: Page, args: readonly string[]): Promise<void> =>
  expect.poll(() => shownFigures(page), { timeout: 20_000 }).toEqual(numbersOf(await commandLinePlan(args)));

async function setKey(page: Page, key: string, value: string): Promise<void> {
  await page.getByLabel('Key', { exact: true }).fill(key);
  await enter(page.getByLabel('Value', { exact: true }), value);
}

describe.each(browserNames)('in %s, the page', (name) => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser(name);
  });
  afterAll(() => browser.close());

  it('has one change for an input, under whichever key it was set', async () => {
    const { page, close } = await openForm(browser, service);
    await enter(field(page, 'workload.throughput'), '500/s');
    await setKey(page, 'throughput', '300/s');
    expect(await field(page, 'workload.throughput').inputValue()).toBe('300/s');
    await enter(field(page, 'workload.throughput'), '900/s');
    await setKey(page, 'effect', 'insert,call');
    expect(await field(page, 'effect.then').inputValue()).toBe('call');
    await field(page, 'effect.kind').selectOption('update');
    expect(readChanges(page)).toEqual(['workload.throughput=900/s', 'effect.then=call', 'effect.kind=update']);
    await expectPlanOf(page, [...service, '--throughput=900/s', '--effect=update,call']);
    await close();
  });

  it('takes a pasted value with Enter', async () => {
    const { page, close } = await openForm(browser, service);
    await enter(field(page, 'inbox.window'), '3d');
    for (const key of ['ControlOrMeta+a', 'ControlOrMeta+c']) await page.keyboard.press(key);
    await field(page, 'horizons.replay').focus();
    for (const key of ['ControlOrMeta+a', 'ControlOrMeta+v', 'Enter']) await page.keyboard.press(key);
    await expectPlanOf(page, [...service, '--window=3d', '--replay=3d']);
    await close();
  });

  it('keeps a peak that was given as a rate', async () => {
    const { page, close } = await openForm(browser, [...service, '--peak=6000/s']);
    await enter(field(page, 'workload.throughput'), '1000/s');
    expect(await field(page, 'workload.peakFactor').inputValue()).toBe('6000/s');
    await expectPlanOf(page, [...service, '--throughput=1000/s', '--peak=6000/s']);
    await enter(field(page, 'workload.throughput'), '9000/s');
    expect(await page.locator('.field:has(:focus) .fault').innerText()).toContain('below the mean rate of 9000/s');
    await close();
  });

  it('plans, links and downloads the valid changes next to an invalid one', async () => {
    const first = await openForm(browser, service);
    await enter(field(first.page, 'workload.throughput'), '500/s');
    await enter(field(first.page, 'inbox.window'), 'seven');
    await enter(field(first.page, 'source.partitions'), '12');
    const valid = [...service, '--throughput=500/s', '--partitions=12'];
    await expectPlanOf(first.page, valid);
    const fragment = new URL(first.page.url()).hash;
    await first.close();

    const { page, close } = await openPlan(browser, service, { fragment });
    await expectPlanOf(page, valid);
    expect(await page.locator('[aria-invalid]').inputValue()).toBe('seven');
    expect(await page.locator('#kept').isVisible()).toBe(true);
    await expectPlanOf(page, [await downloadProfile(page)]);
    await close();
  });

  it('follows Back and Forward through a link, edits and a preset', async () => {
    const { page, close } = await openPlan(browser, service);
    await page.evaluate(() => (location.hash = '#set=throughput%3D500%2Fs'));
    const linked = [...service, '--throughput=500/s'];
    await expectPlanOf(page, linked);
    await unfoldForm(page);
    await enter(field(page, 'inbox.window'), '9d');
    await page.getByLabel('Preset').press('ArrowDown');
    const preset = [`--preset=${await page.getByLabel('Preset').inputValue()}`];
    const travel = async (steps: number, args: readonly string[]): Promise<void> => {
      await page.evaluate((delta) => history.go(delta), steps);
      await expectPlanOf(page, args);
    };
    await travel(-1, [...linked, '--window=9d']);
    expect(await page.getByLabel('Preset').inputValue()).toBe('');
    await travel(-1, linked);
    await travel(-1, service);
    expect(await page.evaluate(() => location.hash)).toBe('');
    expect(await field(page, 'workload.throughput').inputValue()).toBe('2000/s');
    await travel(3, preset);
    await close();
  });

  it('undoes the whole drag of a slider with one Back', async () => {
    const { page, close } = await openPlan(browser, service);
    await enter(field(page, 'inbox.window'), '9d');
    const { x = 0, y = 0, height = 0 } = (await page.getByLabel('Throughput, slider').boundingBox()) ?? {};
    await page.mouse.move(x + 100, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + 200, y + height / 2, { steps: 4 });
    await page.mouse.up();
    expect(readChanges(page)).toHaveLength(2);
    await page.evaluate(() => history.back());
    await expectPlanOf(page, [...service, '--window=9d']);
    await close();
  });

  it('shows a window of forever, which can be cleared', async () => {
    const inbox = [...service, '--design=inbox-table'];
    const { page, close } = await openPlan(browser, [...inbox, '--window=forever']);
    expect(await field(page, 'inbox.window').inputValue()).toBe('forever');
    expect(await page.locator('[id="input-inbox.window-mark"]').innerText()).toBe('');
    await enter(field(page, 'inbox.window'), '');
    await expectPlanOf(page, inbox);
    await close();
  });

  it('judges a budget again, and names one that it cannot judge', async () => {
    const budgets = ['--budget=size <= 1 GB', '--budget=2 * rows <= 1000 rows'];
    const { page, close } = await openPlan(browser, [...service, ...budgets], { failure: /^Failed budgets/ });
    await enter(field(page, 'workload.throughput'), '4000/s');
    const size = await page.locator('.key-figures [data-explain="size"]').innerText();
    const answer = page.locator('#answer');
    expect(await answer.innerText()).toContain(`Failed budget size <= 1 GB: actual ${size}, limit 1 GB`);
    expect(await answer.innerText()).toContain(
      'Not checked for these inputs: the budget 2 * rows <= 1000 rows, which the original inputs fail',
    );
    await enter(field(page, 'workload.throughput'), '1/s');
    expect(await answer.innerText()).not.toContain('Failed budget');
    expect(await page.locator('#budgets').innerText()).toContain('✓ passed');
    await page.getByRole('button', { name: 'Undo all changes' }).click();
    expect(await answer.innerText()).toContain('1 more failed');
    await close();
  });

  it.each([
    ['14d', {}, 'baseline.'],
    ['1h', { failure: /^Less safe/ }, 'baseline, which has findings for the original inputs.'],
  ])(
    'says that an edited plan is not compared with the baseline, for a window of %s',
    async (window, options, words) => {
      const inbox = [...service, '--design=inbox-table'];
      const baseline = join(folderWith({}), 'baseline.json');
      await runInMemory(['plan', ...inbox, '--window=14d', '--output', baseline]);
      const { page, close } = await openPlan(
        browser,
        [...inbox, `--window=${window}`, '--baseline', baseline],
        options,
      );
      await enter(field(page, 'workload.throughput'), '500/s');
      expect(await page.locator('#answer').innerText()).toContain(
        `Not checked for these inputs: the comparison with the ${words}`,
      );
      expect(await page.locator('.stale-note').isVisible()).toBe('failure' in options);
      await close();
    },
  );

  it('has the tick before the design', async () => {
    const { page, close } = await openPlan(browser, service);
    await field(page, 'effect.kind').selectOption('call');
    expect(await page.locator('.statement.good').innerText()).toMatch(/^✓\s+Recommended: claimed keys/);
    await close();
  });

  it('names both inputs that a typed delay sets', async () => {
    const { page, close } = await openPlan(browser, ['--source=sqs', '--database=postgres', '--throughput=100/s']);
    await page.getByLabel('or another time').pressSequentially('2d');
    expect(await page.locator('.own-answer button').innerText()).toMatch(/delay of 2 d and an inbox window of 2 d$/);
    await page.keyboard.press('Enter');
    expect(readChanges(page)).toEqual(['horizons.deadLetter=2d', 'inbox.window=2d']);
    await page.getByRole('button', { name: 'Undo all changes' }).click();
    expect(await page.locator('.own-answer button').innerText()).toBe('Plan with it');
    await close();
  });

  it('shows the second effect and the resend delay at once', async () => {
    const { page, close } = await openPlan(browser, service);
    const labels = await page.locator('.field label:visible').allInnerTexts();
    expect(labels.join()).toMatch(/What the handler does,What it does next,.*,Resend delay/);
    await field(page, 'effect.then').selectOption('insert');
    const error = await page.locator('.fault:visible').innerText();
    expect(error).toContain('several writes');
    expect(error).not.toMatch(/relative|append/);
    await close();
  });

  it('prices another database with the cloud of the stated service', async () => {
    const { page, close } = await openForm(browser, [...service, '--cost=aws-rds']);
    await field(page, 'effect.system').selectOption('dynamodb');
    await expectPlanOf(page, [...service, '--database=dynamodb', '--cost=aws']);
    expect(await field(page, 'cost.service').inputValue()).toBe('aws');
    expect(await page.locator('#warning').innerText()).toContain('aws-rds does not run dynamodb');
    await field(page, 'effect.system').selectOption('postgres');
    await expectPlanOf(page, [...service, '--cost=aws-rds']);
    await close();
  });
});
