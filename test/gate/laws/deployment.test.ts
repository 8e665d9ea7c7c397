// The gate takes the baseline's tables and window for what runs, and its fixes leave the facts alone.
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { combine, rotateCases } from '../../sample-cases.ts';
import { type Review, review } from './pull-request.ts';

const write = (inputs: string, more: object = {}): Record<string, string> => ({
  'services/a.yaml': JSON.stringify({ ...parse(`{ ${inputs} }`), ...more }),
});

const change = (base: string, head: string, more?: object): Promise<Review> => review(write(base), write(head, more));

/** The edits that a reader of the comment would make. */
function readFixes({ fixes }: Review): Record<string, string | undefined> {
  const steps = fixes.join('\n').matchAll(/(?:set|remove) ([\w.-]+\w)(?:(?: back)? to (.+?))?(?=, | and |\.(?: |$))/gm);
  return Object.fromEntries([...steps].map(([, key = '', value]) => [key, value]));
}

const accept = (...rules: readonly string[]): object => ({ accept: rules.map((rule) => ({ rule, reason: 'Agreed' })) });

const sqs = 'source: sqs, database: postgres, throughput: 50/s';
const kafka = 'source: kafka, database: postgres, throughput: 1200/s, partitions: 12';
const offsets = `${kafka}, design: stored-offsets`;
const inbox = `${sqs}, design: inbox-table`;
const [removed, undeployed] = ['baseline.table-removed', 'baseline.not-deployed'];

test.each([
  [`${inbox}, redrive: 4d`, `${inbox}, redrive: 14d`, undeployed, { window: '14 d' }],
  [`${sqs}, redrive: 4d`, `${sqs}, redrive: 14d`, undeployed, { design: 'inbox-table', window: '14 d' }],
  [`${inbox}, window: 7d, redrive: 4d`, `${inbox}, redrive: 14d`, undeployed, { window: '14 d' }],
  [`${offsets}, resend-delay: 1h`, `${offsets}, resend-delay: 6h`, undeployed, { 'resend-window': '7 h 12 min' }],
  [`${offsets}, resend-delay: none`, `${offsets}, resend-delay: 1h`, undeployed, { 'resend-window': '1 h 12 min' }],
  [
    `${offsets}, resend-delay: none`,
    `${offsets.replace('kafka', 'kinesis')}, resend-delay: none`,
    undeployed,
    { 'resend-window': '3 min' },
  ],
  [kafka.replace('1200', '5'), kafka, undeployed, { design: 'inbox-table' }],
  [
    `${offsets}, resend-delay: 1h, resend-window: 2h`,
    `${offsets}, resend-delay: none`,
    removed,
    { 'resend-window': '2 h' },
  ],
  [
    `${kafka}, resend-delay: 1h`,
    `${kafka}, resend-delay: none`,
    removed,
    { design: 'stored-offsets', 'resend-window': '1 h 12 min' },
  ],
  [`${inbox}, window: 14d`, `${sqs}, effect: versioned, design: at-least-once`, removed, { design: 'inbox-table' }],
])('{ %s } to { %s } fails with %s until it is fixed or accepted', async (base, head, rule, fix) => {
  const failed = await change(base, head);
  expect(failed).toMatchObject({ code: 1, regressions: [rule] });
  expect(failed.comment).toContain(`add ${rule} with a reason under accept`);
  expect(readFixes(failed)).toMatchObject(fix);
  expect((await change(base, head, readFixes(failed))).code).toBe(0);
  expect((await change(base, head, accept(rule))).code).toBe(0);
  expect((await review(write(base, accept(rule)), write(head, accept(rule)))).code).toBe(1);
});

test.each([
  ['provider-key', 0],
  ['at-least-once', 1],
])('replacing an inbox around a call by %s has %i regressions', async (design, count) => {
  const call = 'source: sqs, database: adyen, throughput: 50/s, redrive: 4d, practices.callResults: dropped';
  const known = accept('design.unsuitable');
  const base = write(`${call}, design: inbox-table, window: 7d`, known);
  expect((await review(base, write(`${call}, design: ${design}`, known))).regressions).toHaveLength(count);
});

test.each([
  [`${sqs}, redrive: 14d`, `${sqs}, redrive: 4d`],
  [`${sqs}, redrive: 2d`, `${sqs}, redrive: 4d`],
  [sqs, `${inbox}, window: 14d`],
  [`${offsets}, resend-delay: 1h, resend-window: 2h`, `${offsets}, resend-delay: none, resend-window: 2h`],
])('{ %s } to { %s } passes without a migration', async (base, head) => {
  const { code, comment } = await change(base, head);
  expect([code, comment.includes('migration')]).toEqual([0, false]);
});

test.each([
  [`${inbox}, window: 14d`, `${sqs}, design: time-partitioned-inbox, window: 14d, stable-event-time: true`],
  [`${inbox}, window: 14d`, `${inbox.replace('postgres', 'mysql')}, window: 14d`],
  [`${kafka}, design: inbox-table, window: 14d`, `${offsets}, resend-window: 1d`],
  [`${offsets}, resend-delay: none, resend-window: 2h`, `${offsets}, resend-delay: none`],
])('{ %s } to { %s } passes, and needs a migration', async (base, head) => {
  const { code, comment } = await change(base, head);
  expect([code, comment.includes('needs a migration')]).toEqual([0, true]);
});

test.each(
  rotateCases(
    combine(
      ['source: kafka', 'source: sqs', 'source: kinesis', 'source: rabbitmq'],
      ['design: inbox-table', 'design: claim', 'design: time-partitioned-inbox'],
      ['throughput: 3/s', 'throughput: 2000/s, resend-delay: none', 'throughput: 300/s, effect: upsert'],
    ),
  ),
)('moving to the recommended design is no loss of a table: %s, %s, %s', async (source, design, load) => {
  const base = `database: postgres, ${source}, ${design}, ${load}`;
  const [{ summary } = expect.unreachable()] = (await change(base, base)).json.profiles;
  expect((await change(base, base, { design: summary.recommended })).regressions).not.toContain(removed);
});

describe('a fix', () => {
  const ledger = `${offsets}, resend-window: 72min`;

  test.each([
    ['{ expression: size, baseline: +25% }', 'add baseline.growth', accept('baseline.growth')],
    ['size <= 2 GB', 'Raise the budget too', { budgets: ['size <= 10 GB'] }],
  ])('that exceeds the budget %s says both', async (budget, remedy, more) => {
    const [base = '', head = ''] = ['1h', '6h'].map(
      (delay) => `${ledger}, budgets: [${budget}], resend-delay: ${delay}`,
    );
    const { fixes } = await change(base, head);
    expect(fixes).toEqual([
      expect.stringMatching(`^Fix: set resend-window to 8 h. That exceeds the budget "size.*${remedy}`),
    ]);
    expect((await change(base, head, { 'resend-window': '8h', ...more })).code).toBe(0);
  });

  test('has less margin if that keeps it within a budget', async () => {
    // Six times the keys are within +520%, and 8 h against 72 min are not.
    const base = `${ledger}, budgets: [{ expression: size, baseline: +520% }], resend-delay: 1h`;
    expect((await change(base, base, { 'resend-delay': '6h' })).fixes).toEqual([
      'Fix: set resend-window to 7 h 12 min.',
    ]);
  });

  test.each([
    [`${ledger}, resend-delay: 1h`, { 'source.failover': true }],
    [`${sqs}, effect: insert, design: unique-key`, { effect: 'update' }],
  ])('for { %s }, which %j breaks, is another design that passes', async (base, fact) => {
    const fix = readFixes(await change(base, base, fact));
    expect(fix).toEqual({ design: 'inbox-table' });
    expect((await change(base, base, { ...fact, ...fix })).code).toBe(0);
  });

  test('names the shared file that has the edit', async () => {
    const team = (line: string) => ({
      ...write(`${inbox}, extends: ../team.yaml`),
      'team.yaml': `window: 14d\n${line}`,
    });
    const { fixes } = await review(team(''), team('practices.progress: on-receipt'));
    expect(fixes).toEqual(['Fix: remove practices.progress in team.yaml.']);
  });

  test('does not keep an inbox for a handler that now calls a service', async () => {
    const failed = await change(sqs, sqs, { effect: 'email' });
    expect(readFixes(failed)).toMatchObject({ design: 'claim' });
  });

  test.each([
    ['14d', '14 d'],
    ['15d', '15 d'],
    ['30d', '17 d'],
  ])('of a window that was cut from %s asks for %s', async (window, asked) => {
    const base = `${inbox}, redrive: 14d, window: ${window}`;
    expect(readFixes(await change(base, base, { window: '3d' }))).toEqual({ window: asked });
  });

  test.each(
    rotateCases(
      combine([`${inbox}, window: 7d, redrive: 4d`, `${ledger}, resend-delay: 1h`, `${kafka}, resend-delay: 1h`], [
        ['outage', '40d'],
        ['resend-delay', '40d'],
        ['effect', 'call'],
        ['producer.keyLifetime', '1s'],
      ] as const),
    ),
  )('for { %s } never takes back %j, and the failure can be accepted', async (base, [key, value]) => {
    const failed = await change(base, base, { [key]: value });
    expect(failed.code).toBe(1);
    expect(readFixes(failed)).not.toHaveProperty([key]);
    const rules = failed.comment.match(/(?<=intended, add (?:[^ ]+ )*)\w+\.[\w-]+/g) ?? [];
    expect((await change(base, base, { [key]: value, ...accept(...new Set(rules)) })).code, failed.comment).toBe(0);
  });
});

test('a shorter claim fails until the processing time is stated', async () => {
  const base = `${sqs}, effect: email, design: claim, window: 14d, inbox.claim.expiry: 5min`;
  const shorter = { 'inbox.claim.expiry': '2min' };
  expect((await change(base, base, shorter)).regressions).toEqual(['baseline.messages-at-risk']);
  expect((await change(base, base, { ...shorter, 'processing-time': '1s' })).code).toBe(0);
});

test.each([
  [{ window: '7d', redrive: '5d' }, true],
  [{ redrive: '5d' }, false],
])('the comment on %j asks to confirm the shorter delay: %s', async (edit, isAsked) => {
  const base = `${inbox}, window: 14d, redrive: 14d`;
  const { code, comment } = await change(base, base, edit);
  expect([code, comment.includes('safe only if the new redrive is true')]).toEqual([0, isAsked]);
});
