import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { type CheckDocument, checkSchema } from '../../../src/documents/check.ts';
import { folderWith } from '../folder.ts';
import { type Outcome, runInMemory } from '../program.ts';
import { combine, rotateCases } from '../../sample-cases.ts';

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

describe('the JSON field "differs"', () => {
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

const readOpen = ({ stdout }: Outcome): string => stdout.split('<details>')[0] ?? '';
const readInputs = (text: string): Readonly<Record<string, unknown>> =>
  v.parse(v.record(v.string(), v.unknown()), parse(`{ ${text} }`));
const write = (inputs: object): Files => withProfile(JSON.stringify(inputs));

/** The edits that a reader of the comment would make. */
function readFixes(comment: string): Readonly<Record<string, string | undefined>> {
  const fixes = comment.match(/^- Fix: .*/gm)?.join('\n') ?? '';
  const steps = fixes.matchAll(/(?:set|remove) `([\w.-]+)`(?:(?: back)? to (.+?))?(?=, | and |\.(?: |$))/gm);
  return Object.fromEntries([...steps].map(([, key = '', value]) => [key, value]));
}

const sqs = 'extends: sqs-to-postgres, design: time-partitioned-inbox, window: 30 d';
const rabbit = 'extends: rabbitmq-to-postgres, design: inbox, window: 30 d';
const kafka = 'extends: kafka-to-postgres, design: stored-offsets, window: 30 d';
const calls = 'extends: pubsub-to-payment-api, window: 30 d';
const redis = 'extends: redis-dedup-set, window: 30 d';

describe('the cause of a failed check', () => {
  it.each<readonly [string, string, number]>([
    ...rotateCases(combine(['design: at-least-once', 'resend-delay: 40 d'], [sqs, rabbit, kafka, redis], [1])),
    ['design: at-least-once', calls, 1],
    ['outage: 40 d', rabbit, 1],
    ...[sqs, rabbit, kafka, redis].map((base) => ['window: 1 min', base, 1] as const),
    ['store: redis', sqs, 1],
    ['ack-timeout: 1 s', sqs, 1],
    ['impact: none', rabbit, 1],
    ['throughput: 3000/s', `${rabbit}, consumer.drainRate: 2000/s`, 1],
    ['window: 1 h, store: redis', rabbit, 2],
    ['window: 1 h, ack-timeout: 1 s', sqs, 2],
  ])('passes once fixed or accepted: %s in { %s }', async (edit, text, causes) => {
    const base = readInputs(text);
    const judge = (more: object): Promise<Outcome> =>
      check(
        write(base),
        write({ ...base, ...readInputs(edit), ...more }),
        'markdown',
        'check services/a.yaml --baseline .base --fail-on failure',
      );
    const failed = await judge({});
    const comment = readOpen(failed);
    expect([failed.code, comment.match(/^\*\*/gm)?.length, comment.match(/Fix:/g)?.length], comment).toEqual([
      1,
      causes,
      causes,
    ]);
    expect((await judge(readFixes(comment))).code, comment).toBe(0);
    const rules = comment.match(/(?<=intended, add .*`)\w+\.[\w-]+(?=`)/g) ?? [];
    expect((await judge(readInputs(accept(...rules)))).code, comment).toBe(0);
  });

  it('appears once in text, Markdown and GitHub output, and with every finding in JSON and SARIF', async () => {
    const read = async (format: string): Promise<string> =>
      (await check(withLine(), withProfile(service.replace('30 d', '1 h')), format)).stdout;
    for (const format of ['markdown', 'text', 'github']) {
      const report = await read(format);
      expect(report.match(/no longer covered|too short|is retained in full/g), format).toEqual(['no longer covered']);
    }
    expect((await read('junit')).match(/<failure .*?>/g)).toEqual([
      expect.stringMatching(/no longer covered.*Fix: set window/),
    ]);
    for (const format of ['json', 'sarif']) expect(await read(format)).toMatch(/no longer covered.*too short/s);
    expect((await read('markdown')).match(/<details>/g)).toHaveLength(1);
  });
});

const createMany = (count: number, window: (at: number) => string): Files =>
  Object.fromEntries(
    Array.from({ length: count }, (_, at) => [
      `services/@team [${at}].yaml`,
      `${service.replace('30 d', window(at))}throughput: ${at + 1}/s\n`,
    ]),
  );

describe('the pull request comment', () => {
  it('has one entry for the same edit at different rates', async () => {
    const comment = readOpen(
      await check(
        createMany(20, () => '30 d'),
        createMany(20, () => '1 h'),
      ),
    );
    expect(comment.match(/^### .*|Fix:.*/gm)).toEqual([
      '### ✗ 20 profiles with the same edit',
      'Fix: set `window` to 14 d.',
    ]);
    expect(comment.split('\n').length).toBeLessThan(30);
    expect(comment).not.toMatch(/@team|\[\d+\]/);
  });

  it('only gives the verdict if nothing differs', async () => {
    expect((await check({}, {})).stdout).toBe(
      '## Deduplication check: 1 passed\n\nNo plan differs from the baseline.\n',
    );
  });

  it('says that a profile lost its last budget', async () => {
    expect(readOpen(await check(withLine('budgets: [size <= 1 TB]'), withLine()))).toContain(
      '**Deleted in services/a.yaml:** `size <= 1 TB`',
    );
  });

  const growth = (fields: string): string => `{ expression: size, baseline: ${fields} }`;

  it.each([
    ['Weakened', 'size <= 1 TB', 'size <= 2000 GB'],
    ['Weakened', 'size < 1 TB', '1 TB >= size'],
    ['Weakened', 'window >= 7 d', 'window >= 1 d'],
    ['Weakened', 'size <= 1 TB', '{ expression: size <= 900 GB, level: warning }'],
    ['Weakened', growth('+10%'), growth('+500%')],
    ['Weakened', growth('±10%'), growth('+10%')],
    ['Weakened', growth('+10%'), growth('+10%, floor: 1 TB')],
    ['Replaced', growth('+10%'), growth('+1 TB')],
    ['Replaced', 'size <= 1 TB', 'size / 2 <= 1 TB'],
    ['Deleted', 'size <= 1 TB, size <= 2 TB', 'size <= 2 TB'],
    ['Deleted', '{ expression: size <= 1 TB, baseline: +10% }', 'size <= 1 TB'],
    ['Tightened', 'size <= 1 TB', 'size <= 900 GB'],
  ])('says "%s" if [%s] becomes [%s]', async (word, base, head) => {
    const place = (list: string): Files => ({ ...withBudgets(list), ...withLine(`budgets: [${list}]`) });
    const outcome = await check(place(base), place(head));
    expect(outcome.code).toBe(0);
    expect(readOpen(outcome).match(/^- \*\*.*\*\*/gm)).toEqual([`- **${word} in budgets.yaml, services/a.yaml:**`]);
    expect(outcome.stdout.includes('need review')).toBe(word !== 'Tightened');
  });
});
