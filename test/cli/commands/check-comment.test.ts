import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { type CheckDocument, checkSchema } from '../../../src/documents/check.ts';
import { folderWith } from '../folder.ts';
import { type Outcome, runInMemory } from '../program.ts';

type Files = Readonly<Record<string, string>>;

const service = 'extends: sqs-to-postgres\ndesign: time-partitioned-inbox\nwindow: 30 d\n';
const shared: Files = { 'budgets.yaml': '- size <= 9 TB\n', 'services/other.yaml': service };
const gate = 'check services --budgets budgets.yaml --baseline .base --fail-on failure';

function check(base: Files, head: Files, format = 'markdown', line = gate): Promise<Outcome> {
  const earlier = Object.entries({ ...shared, ...base }).map(([name, text]) => [`.base/${name}`, text] as const);
  const cwd = folderWith({ ...Object.fromEntries(earlier), ...shared, ...head });
  return runInMemory([...line.split(' '), '--format', format], { cwd });
}

const readJson = async (base: Files, head: Files, line = gate): Promise<CheckDocument> =>
  v.parse(checkSchema, JSON.parse((await check(base, head, 'json', line)).stdout));
const withProfile = (text: string): Files => ({ 'services/a.yaml': text });
const withLine = (line = ''): Files => withProfile(`${service}${line}\n`);
const withBudgets = (list: string): Files => ({ 'budgets.yaml': `[${list}]` });
const withPrices = (text: string): Files => ({
  ...withLine('cost: { service: aws-rds, prices: prices.yaml }'),
  'services/prices.yaml': text,
});
const accept = (...rules: readonly string[]): string =>
  `accept: [${rules.map((rule) => `{ rule: ${rule}, reason: Intended }`).join(', ')}]`;

describe('differs', () => {
  it.each<readonly [boolean, string, Files, Files]>([
    [false, 'a comment', withLine(), withLine('# Orders')],
    [false, 'another unit', withLine('throughput: 1/s'), withLine('throughput: 60/min')],
    [false, 'a respelled budget', withLine('budgets: [size <= 9 TB]'), withLine('budgets: [size<=9000GB]')],
    [false, 'reordered budgets', withBudgets('size < 9 TB, rows > 1'), withBudgets('1 < rows, size < 9 TB')],
    [
      false,
      'reordered entries',
      withLine(accept('baseline.growth', 'window.not-covered')),
      withLine(accept('window.not-covered', 'baseline.growth')),
    ],
    [false, 'a comment on prices', withPrices('discount: 0.1'), withPrices('discount: 0.1 # Ours')],
    [false, 'a profile that stays invalid', withLine('nope: 1'), withLine('nope: 1')],
    [false, 'a budget that stays invalid', withLine('budgets: [nope < 1]'), withLine('budgets: [nope < 1]')],
    [true, 'an input', withLine(), withLine('throughput: 1/s')],
    [true, 'a price', withPrices('discount: 0.1'), withPrices('discount: 0.2')],
    [true, 'an entry under accept', withLine(), withLine(accept('baseline.growth'))],
    [true, 'a new profile', {}, withLine()],
    [true, 'a removed profile', withLine(), {}],
    [true, 'a removed invalid profile', withLine('nope: 1'), {}],
    [true, 'a newly invalid profile', withLine(), withLine('nope: 1')],
    [true, 'a repaired profile', withLine('nope: 1'), withLine()],
    [true, 'the budget of a profile', withLine(), withLine('budgets: [size <= 9 TB]')],
    [true, 'the budget file', {}, withBudgets('size <= 8 TB')],
  ])('is %s for %s', async (differs, _, base, head) => {
    expect((await readJson(base, head)).differs).toBe(differs);
  });

  it.each([
    ['--budgets budgets.yaml', undefined],
    ['--budgets .base/budgets.yaml --baseline .base', false],
    ['--budgets budgets.yaml --baseline .base/services', true],
  ])('with %s and an edited budget file is %s', async (flags, differs) => {
    expect((await readJson({}, withBudgets('size <= 8 TB'), `check services ${flags}`)).differs).toBe(differs);
  });
});
