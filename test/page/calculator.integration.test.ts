import { basename, dirname, join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { browserNames, startBrowser } from './browser.ts';
import { commandLinePlan, numbersOf, shownFigures } from './figures.ts';
import { allowClipboard, copyWith, downloadProfile, enter, openForm, unfoldForm } from './opened-page.ts';
import { writeBusyProfile } from './services.ts';
import { sampleCases } from '../sample-cases.ts';

const webhook = ['--source=stripe', '--database=postgres', '--throughput=3000/day'];

const findField = (page: Page, path: string): Locator =>
  page.locator('.field', { has: page.locator(`[id="input-${path}"]`) });

async function readField(page: Page, path: string): Promise<readonly string[]> {
  const field = findField(page, path);
  return [await field.locator('input[type=text], select').inputValue(), await field.locator('.input-mark').innerText()];
}

async function expectPlanOf(page: Page, args: readonly string[]): Promise<void> {
  expect(await page.locator('#kept').isVisible()).toBe(false);
  expect(await shownFigures(page)).toEqual(numbersOf(await commandLinePlan(args)));
}

describe.each(browserNames)('in %s, the calculator', (name) => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser(name);
  });
  afterAll(() => browser.close());

  it('selects a source, a database and a cloud as the flags do', async () => {
    const { page, close } = await openForm(browser, webhook);
    await page.getByLabel('Source', { exact: true }).selectOption('rabbitmq');
    await page.getByLabel('Database or service').selectOption('mysql');
    await page.getByLabel('Cloud').selectOption({ label: 'AWS' });
    await expectPlanOf(page, ['--source=rabbitmq', '--database=mysql', '--throughput=3000/day', '--cost=aws']);
    await close();
  });

  it('resets the inputs to a preset, and stores the preset in the link', async () => {
    const { page, close } = await openForm(browser, webhook, { fragment: '#set=inbox.window%3D1+d' });
    await page.getByLabel('Preset').selectOption('payments-ledger-queue');
    await page.getByLabel('Cloud').selectOption('gcp');
    await page.reload();
    await unfoldForm(page);
    await expectPlanOf(page, ['--preset=payments-ledger-queue', '--cost=gcp']);
    expect(await page.locator('h1').innerText()).toBe('payments-ledger-queue');
    await page.getByLabel('Preset').selectOption('');
    await expectPlanOf(page, webhook);
    expect(new URL(page.url()).hash).toBe('');
    await close();
  });

  it('removes a stated input when its field is emptied', async () => {
    const { page, close } = await openForm(browser, [...webhook, '--window=40d', '--cost=aws']);
    await page.getByLabel('Cloud').selectOption('');
    await enter(page.getByLabel('Inbox window', { exact: true }), '');
    await expectPlanOf(page, webhook);
    expect(await readField(page, 'inbox.window')).toEqual(['30 d', 'chosen']);
    await close();
  });

  it('marks what was not stated, and has an empty field for each missing input', async () => {
    const { page, close } = await openForm(browser, [writeBusyProfile()]);
    expect(await readField(page, 'workload.throughput')).toEqual(['20000/s', '']);
    expect(await readField(page, 'workload.peakFactor')).toEqual(['1', 'assumed']);
    expect(await readField(page, 'inbox.messagesPerTransaction')).toEqual(['50', 'chosen']);
    expect(await readField(page, 'inbox.shortWindow.length')).toEqual(['12 min', 'chosen']);
    expect(await readField(page, 'producer.retryRate')).toEqual(['', 'missing']);
    await enter(findField(page, 'producer.retryRate').getByRole('textbox'), '0.1%');
    expect(await readField(page, 'producer.retryRate')).toEqual(['0.1%', '']);
    expect(await findField(page, 'effect.kind').locator('option:checked').innerText()).toContain('updates a balance');
    await close();
  });

  it.each(sampleCases([1360, 380], 2))(
    "keeps the user's unit and moves no slider when one is moved, at %i px",
    async (width) => {
      const { page, close } = await openForm(browser, webhook, { viewport: { width, height: 900 } });
      const measure = (): Promise<number[]> =>
        page.getByRole('slider').evaluateAll((sliders) => {
          const top = document.querySelector('.panel')?.getBoundingClientRect().top ?? 0;
          return sliders.map((slider) => slider.getBoundingClientRect().top - top);
        });
      const before = await measure();
      for (const path of ['workload.throughput', 'workload.peakFactor', 'inbox.window']) {
        await findField(page, path).getByRole('slider').press('ArrowRight');
        expect(await measure()).toEqual(before.map((top) => expect.closeTo(top, 0)));
      }
      expect(await readField(page, 'workload.throughput')).toEqual(['4,000/day', '']);
      await close();
    },
  );

  it('downloads a profile that the command line plans to the same result', async () => {
    const { page, close } = await openForm(browser, ['--preset=sqs-to-postgres']);
    await page.getByLabel('Database or service').selectOption('mysql');
    await findField(page, 'workload.throughput').getByRole('slider').press('ArrowRight');
    const file = await downloadProfile(page);
    expect(basename(file)).toBe('sqs-to-postgres.yaml');
    await expectPlanOf(page, [file]);
    await close();
  });

  it('copies the Markdown and the SQL of the command line, before and after a change', async () => {
    const budget = '--budget=inbox.bytes <= 1 GB';
    const print = async (...args: readonly string[]): Promise<string> =>
      (await runInMemory([...args, ...webhook])).stdout;
    const { page, close } = await openForm(browser, [...webhook, budget], allowClipboard(browser));
    expect(await copyWith(page, 'Copy Markdown')).toBe(await print('plan', '--format=markdown', budget));
    await page.getByLabel('Design to review').selectOption('time-partitioned-inbox');
    const design = '--design=time-partitioned-inbox';
    expect(await copyWith(page, 'Copy Markdown')).toBe(await print('plan', '--format=markdown', budget, design));
    await page.getByRole('heading', { name: 'SQL' }).click();
    const script = await copyWith(page, 'Copy script');
    expect(script).toContain('PARTITION BY');
    expect(script).toBe(await print('ddl', design));
    await close();
  });

  it.each(['profile', 'form'])(
    'plans MongoDB without the prices of a cloud from the %s, which then return',
    async (place) => {
      const text = 'source: kafka\ndatabase: postgres\nthroughput: 2000/s\n';
      const folder = folderWith({ 'form.yaml': text, 'profile.yaml': `${text}cost: aws\n` });
      const { page, close } = await openForm(browser, [join(folder, `${place}.yaml`)]);
      if (place === 'form') await page.getByLabel('Cloud').selectOption('aws');
      await page.getByLabel('Database or service').selectOption('mongodb');
      await expectPlanOf(page, [join(folder, 'form.yaml'), '--database=mongodb']);
      expect(await page.locator('.fault:visible').innerText()).toContain('mongodb, so the plan shows no cost');
      await page.getByLabel('Database or service').selectOption('postgres');
      await expectPlanOf(page, [join(folder, 'profile.yaml')]);
      expect(await page.locator('.fault:visible').count()).toBe(0);
      await close();
    },
  );

  it.each([
    ['--throughput=2000/s --partitions=24 --row-size=120B --window=7d', 'service.yaml --for postgres', 'CREATE TABLE'],
    ['--preset=kafka-to-kafka', 'kafka-to-kafka.yaml', 'transaction'],
    ['--preset=sqs-to-postgres', 'sqs-to-postgres.yaml', 'CREATE TABLE'],
    ['--source=sqs --database=dynamodb --throughput=50/s', 'service.yaml', 'export '],
    ['--source=sqs --database=stripe --throughput=50/s', 'service.yaml --for postgres', 'CREATE TABLE'],
  ])('names a command that turns the downloaded profile of %s into code', async (flags, args, code) => {
    const { page, close } = await openForm(browser, flags.split(' '));
    const cwd = dirname(await downloadProfile(page));
    expect(await page.locator('#download-command code:visible').innerText()).toBe(`dedup-planner ddl ${args}`);
    const run = await runInMemory(['ddl', ...args.split(' ')], { cwd });
    expect(run.code, run.stderr).toBe(0);
    expect(run.stdout).toContain(code);
    await close();
  });
});
