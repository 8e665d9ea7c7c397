import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { checkSchema } from '../../../src/documents/check.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const refunds = `name: refunds
source: {system: sqs}
effect: {kind: relative, system: postgres, harm: financial}
workload: {throughput: 40/s}
consumer: {crashRate: 4/day}
horizons: {deadLetter: 10 d}
design: inbox-table
inbox: {window: 14 d}
`;
const inRedis = refunds.replace('14 d', '14 d, store: redis');
const withWindow = (window: string, text = refunds): string => text.replace('14 d', window);
const unnamed = (text: string): string => text.replace('name: refunds\n', '');
const accept = (rule: string, reason = 'Agreed with finance'): string =>
  `accept: [{rule: ${rule}, reason: ${reason}}]\n`;

type Files = Record<string, string>;
const inFolder = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));

const createChange = (base: Files, head: Files): string =>
  folderWith({
    ...inFolder('.base/services', base),
    ...inFolder('services', head),
    'budgets.yaml': '[{expression: provision.dataBytes, baseline: +10%}]',
  });

async function judge(base: Files, head: Files, line = 'check services') {
  const cwd = createChange(base, head);
  const argv = [...line.split(' '), '--baseline', '.base', '--budgets', 'budgets.yaml'];
  const { code, stdout } = await runInMemory(argv, { cwd });
  const document = v.parse(checkSchema, JSON.parse((await runInMemory([...argv, '--format', 'json'], { cwd })).stdout));
  const rules = document.profiles.flatMap(({ findings }) => findings.map(({ rule }) => rule));
  return {
    code,
    text: stdout.replaceAll(/\s+/g, ' '),
    changes: document.changes,
    rules: rules.filter((rule) => rule.startsWith('baseline.')),
  };
}

const edit = (base: string, head: string, line?: string) => judge({ 'a.yaml': base }, { 'a.yaml': head }, line);

describe('a renamed profile', () => {
  const other = refunds.replace('refunds', 'orders');

  it.each([
    ['by its name', { 'a.yaml': refunds, 'b.yaml': other }, { 'c.yaml': inRedis, 'd.yaml': other }],
    ['as the only new and the only removed one', { 'a.yaml': unnamed(refunds) }, { 'c.yaml': unnamed(inRedis) }],
    ['if another one takes its file', { 'a.yaml': refunds }, { 'a.yaml': other, 'c.yaml': inRedis }],
    ['by its file name', { 'a.yaml': unnamed(refunds) }, { 'eu/a.yaml': unnamed(inRedis), 'z.yaml': other }],
  ])('is paired %s', async (_how, base, head) => {
    const { code, text, rules, changes } = await judge(base, head);
    expect([code, rules]).toEqual([1, ['baseline.weaker-guarantee']]);
    expect(text).toContain('(renamed from services/a.yaml)');
    expect(changes?.map(({ status }) => status)).not.toContain('removed');
  });

  it('is paired if only its file is checked, and by plan and diff', async () => {
    const [base, head] = [{ 'a.yaml': refunds }, { 'b.yaml': inRedis }];
    expect((await judge(base, head, 'check services/b.yaml')).rules).toEqual(['baseline.weaker-guarantee']);
    const cwd = createChange(base, head);
    expect((await runInMemory(['plan', 'services/b.yaml', '--baseline', '.base'], { cwd })).code).toBe(1);
    expect((await runInMemory(['diff', '.base/services', 'services'], { cwd })).stdout).toContain('renamed from');
  });

  it('keeps its growth budget, and passes if nothing else changed', async () => {
    expect((await judge({ 'a.yaml': refunds }, { 'b.yaml': withWindow('21 d') })).code).toBe(1);
    const { code, text } = await judge({ 'a.yaml': refunds }, { 'b.yaml': refunds });
    expect(code).toBe(0);
    expect(text).toContain('Only the path changed.');
  });
});

describe('a lower impact', () => {
  const harmless = refunds.replace('financial', 'none');
  const unprotected = harmless.replace('inbox-table', 'at-least-once');

  it('does not excuse a weaker design', async () => {
    const { code, text, rules, changes } = await edit(refunds, unprotected);
    expect(text).toMatch(/at-least-once, no dedup.*guarantee applied once no protection/);
    expect([code, rules]).toEqual([1, ['baseline.weaker-guarantee']]);
    expect(changes?.[0]?.head?.protection?.guarantee).toBe('none');
    expect((await edit(refunds, unprotected + accept('baseline.weaker-guarantee'))).code).toBe(0);
  });

  it('needs a reason if it turns the comparison off for later changes', async () => {
    expect((await edit(refunds, harmless)).rules).toEqual(['baseline.weaker-guarantee']);
    expect((await edit(refunds, refunds.replace('financial', 'internal'))).code).toBe(0);
    expect((await edit(harmless, unprotected)).code).toBe(0);
  });
});

describe('a deleted delay', () => {
  const deleted = refunds.replace('horizons: {deadLetter: 10 d}\n', '');

  it('counts until it is stated again or accepted', async () => {
    const { code, text, rules } = await edit(refunds, withWindow('5 d', deleted));
    expect([code, rules]).toEqual([1, ['baseline.delay-not-covered']]);
    expect(text).toContain("The baseline's --redrive counts until you set it again.");
    expect((await edit(refunds, withWindow('5 d').replace('10 d', '4 d'))).code).toBe(0);
    expect((await edit(refunds, withWindow('5 d', deleted) + accept('baseline.delay-not-covered'))).code).toBe(0);
  });

  it.each([
    ['a dead-letter retention', deleted.replace('sqs', 'sqs, deadLetterRetention: 10 d')],
    ['a retry schedule', `${deleted}horizons: {retryDelays: [1 d, 9 d]}\n`],
  ])('counts if it was stated as %s', async (_how, base) => {
    expect((await edit(base, withWindow('5 d', deleted))).rules).toEqual(['baseline.delay-not-covered']);
  });

  it('counts against a shorter retention, if it is an outage', async () => {
    const { rules, text } = await edit(
      `${deleted}horizons: {outage: 2 d}\n`,
      deleted.replace('sqs', 'sqs, retention: 1 d'),
    );
    expect(rules).toEqual(['baseline.messages-at-risk']);
    // 40 msg/s × 1 d
    expect(text).toContain('an outage outlasts the retention (up to 3,456,000 msg)');
  });

  it('fails if it shortens a window that the planner chose, and passes if the window still covers it', async () => {
    const [base = '', head = ''] = [refunds, deleted].map((text) =>
      text.replace('inbox: {window: 14 d}\n', '').replace('sqs', 'rabbitmq'),
    );
    expect((await edit(base, head)).rules).toEqual(['baseline.delay-not-covered']);
    expect((await edit(refunds, deleted)).code).toBe(0);
  });
});

it('fails a change whose baseline is invalid, unless that change accepts it', async () => {
  const invalid = refunds.replace('40/s', '40 apples');
  const { code, text, rules } = await edit(invalid, refunds);
  expect([code, rules]).toEqual([1, ['baseline.invalid']]);
  expect(text).toMatch(/\(not compared\) The change cannot be compared .*a\.yaml:4.*workload\.throughput/);
  expect(text).toContain('add baseline.invalid and a reason under accept');
  const entry = accept('baseline.invalid');
  expect((await edit(invalid, refunds + entry, 'check services --fail-on warning')).code).toBe(0);
  expect((await edit(invalid + entry, refunds + entry)).code).toBe(1);
});

describe('intended growth', () => {
  const grown = withWindow('21 d') + accept('baseline.growth');

  it('fails with the id that accepts it', async () => {
    const { code, text } = await edit(refunds, withWindow('21 d'));
    expect(code).toBe(1);
    expect(text).toContain('add baseline.growth and a reason under accept');
  });

  it('is accepted for the change that gives the reason, and for no later one', async () => {
    const { code, text } = await edit(refunds, grown);
    expect(code).toBe(0);
    expect(text).toMatch(/✓ services.a.yaml.*Accepted baseline\.growth.*Agreed with finance/);
    expect((await edit(grown, withWindow('30 d') + accept('baseline.growth'))).code).toBe(1);
    expect((await edit(grown, withWindow('30 d') + accept('baseline.growth', 'A longer audit'))).code).toBe(0);
  });

  it('does not excuse a fixed limit', async () => {
    expect((await edit(refunds, grown, 'check services --budget provision.dataBytes<=1GB')).code).toBe(1);
  });
});

it('passes an accepted failure, but shows no ✓ and marks the guarantee as broken', async () => {
  const cwd = folderWith({
    'a.yaml': `${refunds}practices: {marker: before-effect}\n${accept('inbox.marker-before-effect')}`,
  });
  const { code, stdout } = await runInMemory(['check', 'a.yaml', '--fail-on', 'warning'], { cwd });
  expect(code).toBe(0);
  expect(stdout).toMatch(/→ a\.yaml .*Broken by a failure/s);
  expect(stdout).not.toContain('✓');
});

it('does not treat a non-idempotent update as idempotent because the stated design says so', async () => {
  const upsert = refunds.replace('inbox-table', 'natural-idempotence');
  expect((await edit(refunds, upsert)).rules).toEqual(['baseline.weaker-guarantee']);
  expect((await edit(refunds, upsert.replace('relative', 'versioned'))).rules).toEqual(['baseline.table-removed']);
  expect(await edit(upsert, upsert)).toMatchObject({ code: 1, rules: [] });
});

describe('a deleted timeout', () => {
  const bare = `${refunds.replace('10 d', 'none')}resend-delay: none\n`;
  const withSource = (settings: string, text = bare): string => text.replace('sqs', `sqs, ${settings}`);
  // Ten deliveries of 2 h take 20 h.
  const slow = withSource('lease: 2 h');
  const short = withWindow('1 h', bare);

  it('counts as a deleted delay until it is stated again', async () => {
    const { code, text, rules } = await edit(slow, short);
    expect([code, rules]).toEqual([1, ['baseline.delay-not-covered']]);
    expect(text).toContain('a redelivery can come after 20 h');
    expect(text).toContain("The baseline's --ack-timeout counts until you set it again.");
    expect((await edit(slow, withSource('lease: 30 s', short))).code).toBe(0);
    expect((await edit(slow, bare)).code).toBe(0);
  });

  it('is not excused by another setting of the same delay', async () => {
    expect((await edit(slow, withSource('deliveries: 10', short))).rules).toEqual(['baseline.delay-not-covered']);
  });

  it('does not hide the duplicates that the shorter default causes', async () => {
    const unprotected = bare
      .replace('inbox-table', 'at-least-once')
      .replace('4/day', '4/day, slowShare: 1%, slowTime: 2 min');
    expect((await edit(withSource('lease: 2 h', unprotected), unprotected)).rules).toEqual([
      'baseline.messages-at-risk',
    ]);
  });
});
