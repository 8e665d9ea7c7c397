import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { type CheckDocument, checkSchema } from '../../../src/documents/check.ts';
import { check, diff, loadProfile, plan, renderJson } from '../../../src/index.ts';
import { folderWith } from '../folder.ts';
import { type Outcome, runInMemory } from '../program.ts';
import { rotateCases } from '../../sample-cases.ts';

/** 400 msg/s into PostgreSQL; 10 crashes a day with 250 unacknowledged messages. */
const rabbit = 'extends: rabbitmq-to-postgres\n';
const kafka = 'extends: kafka-to-postgres\n';
const inRedis = `${rabbit}inbox: { store: redis, retention: { kind: ttl } }\ndesign: claim\n`;
/** Stripe allows manual resends for 30 d. */
const hook = `source: {system: stripe}
effect: {kind: relative, system: postgres, harm: financial}
workload: {throughput: 3000/day}
`;
const pinnedHook = (window: string): string => `${hook}design: inbox-table\ninbox: { window: ${window} }\n`;
const accept = (rule: string, reason = 'Agreed with finance'): string =>
  `accept: [{ rule: ${rule}, reason: ${reason} }]\n`;

const createChange = (base: string, head: string, others: Record<string, string> = {}): string =>
  folderWith({ '.base/services/a.yaml': base, 'services/a.yaml': head, ...others });

const run = (cwd: string, line: string): Promise<Outcome> => runInMemory(line.split(' '), { cwd });
const gate = 'check services --baseline .base';

async function readCheck(cwd: string, line = gate): Promise<CheckDocument> {
  return v.parse(checkSchema, JSON.parse((await run(cwd, `${line} --format json`)).stdout));
}

async function listRegressions(cwd: string, line = gate): Promise<string[]> {
  const { profiles } = await readCheck(cwd, line);
  expect(profiles.flatMap(({ faults }) => faults)).toEqual([]);
  return profiles.flatMap(({ findings }) =>
    findings.map(({ rule }) => rule).filter((id) => id.startsWith('baseline.')),
  );
}

async function readComment(cwd: string, line = gate): Promise<string> {
  return (await run(cwd, `${line} --format markdown`)).stdout.split('<details>')[0] ?? '';
}

const [weaker, uncovered, atRisk, removed, undeployed] = [
  'weaker-guarantee',
  'delay-not-covered',
  'messages-at-risk',
  'table-removed',
  'not-deployed',
].map((name) => `baseline.${name}`);

describe('a change fails', () => {
  const offsets = `${kafka}design: stored-offsets\n`;
  const redrive = 'redrive: 3d\n';
  const call = 'effect: { kind: external-call }\n';
  const provider = 'extends: pubsub-to-payment-api\ndesign: provider-key\n';
  it.each([
    ['keys that move to Redis', rabbit, inRedis, weaker],
    ['an effect that becomes a call', kafka, kafka + call, [weaker, undeployed]],
    ['the same with a pinned design', offsets, offsets + call, weaker],
    ['an effect that loses its transaction', rabbit, `${rabbit}effect: { transactional: false }\n`, weaker],
    ['a design that the source cannot run', rabbit, `${rabbit}design: stored-offsets\n`, weaker],
    ['offsets without their dedup table', offsets, `${kafka}design: stored-offsets-only\n`, weaker],
    ['a shorter window', pinnedHook('30d'), pinnedHook('7d'), uncovered],
    ['a longer delay', pinnedHook('30d'), `${pinnedHook('30d')}horizons: { replay: 90d }\n`, uncovered],
    ['a short window below the resends', offsets, `${offsets}inbox: { shortWindow: { length: 1min } }\n`, uncovered],
    [
      'a provider that forgets sooner',
      provider,
      `${provider}effect: { idempotencyKeyWindow: 1min }\n`,
      [weaker, uncovered],
    ],
    [
      'a stronger design with a shorter window',
      inRedis + redrive,
      `${rabbit}${redrive}inbox: { window: 1d }\n`,
      [uncovered, undeployed],
    ],
    [
      'a delay that outgrows the window further',
      `${hook}inbox: { window: 7d }\n`,
      `${hook}inbox: { window: 7d }\nhorizons: { replay: 90d }\n`,
      atRisk,
    ],
    ['twice the messages in flight under claims', inRedis, `${inRedis}consumer: { unacked: 500 }\n`, atRisk],
    [
      'at-most-once for an idempotent effect',
      inRedis,
      `${rabbit}effect: { kind: absolute }\ndesign: at-most-once\n`,
      [atRisk, removed],
    ],
    ['an acknowledgement on receipt', rabbit, `${rabbit}practices: { progress: on-receipt }\n`, atRisk],
    [
      'auto-commit with a hand-off',
      kafka,
      `${kafka}practices: { progress: auto-commit, handsOff: true }\n`,
      [atRisk, undeployed],
    ],
    ['a key written first', rabbit, `${rabbit}practices: { marker: before-effect }\n`, atRisk],
    ['a key written last', rabbit, `${rabbit}practices: { marker: after-effect }\n`, atRisk],
    ['a read before the write', rabbit, `${rabbit}practices: { uniqueness: read-before-write }\n`, atRisk],
  ])('for %s', async (_name, base, head, rule) => {
    const cwd = createChange(base, head);
    expect(await listRegressions(cwd)).toEqual([rule].flat());
    expect((await run(cwd, gate)).code).toBe(1);
  });

  it('in every format, unless --fail-on is never', async () => {
    const cwd = createChange(rabbit, inRedis);
    const outputs = ['markdown', 'github', 'junit', 'sarif'].map((format) => `--output ${format}=${format}`);
    const { code, stdout } = await run(cwd, `${gate} --fail-on failure ${outputs.join(' ')}`);
    const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
    // 250 messages in each of 10 crashes.
    const words = 'The guarantee is weaker: a crash can repeat an effect (up to 2,500 msg/day).';
    expect(code).toBe(1);
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain(`1 failed ✗ services/a.yaml ${words}`);
    expect(read('markdown')).toContain(`1 failed\n\n### ✗ services/a.yaml\n\n**${words}**`);
    expect(read('github')).toMatch(
      /^::error file=services\/a.yaml,line=\d+,.*baseline.weaker-guarantee::The guarantee/,
    );
    expect(read('junit')).toContain(`<failure type="${weaker}" message="failure: ${words} Fix: `);
    expect(JSON.parse(read('sarif'))).toHaveProperty(
      'runs.0.results.0',
      expect.objectContaining({ ruleId: weaker, level: 'error' }),
    );
    expect((await run(cwd, `${gate} --fail-on never`)).code).toBe(0);
  });

  it('against a profile or a saved plan, also in plan', async () => {
    const cwd = createChange(rabbit, inRedis);
    await run(cwd, 'plan .base/services/a.yaml --output saved.json');
    for (const baseline of ['.base/services/a.yaml', 'saved.json', 'preset:rabbitmq-to-postgres']) {
      expect(await listRegressions(cwd, `check services --baseline ${baseline}`)).toEqual([weaker]);
      const { code, stdout } = await run(cwd, `plan services/a.yaml --baseline ${baseline}`);
      expect([code, stdout]).toEqual([1, expect.stringContaining('The guarantee is weaker')]);
    }
  });

  it('in the library, and diff lists it', async () => {
    const [base, head] = [plan(loadProfile({ text: rabbit })), plan(loadProfile({ text: inRedis }))];
    for (const baseline of [base, renderJson(base)]) {
      expect(await check(head, { baseline })).toMatchObject({ passes: false, protection: { atRisk: 2500 } });
      expect(diff(baseline, head).findings.came[0]).toMatchObject({ rule: weaker, level: 'failure' });
    }
    const cwd = createChange(rabbit, inRedis);
    for (const operands of ['.base/services services', '.base/services/a.yaml services/a.yaml']) {
      expect((await run(cwd, `diff ${operands}`)).stdout).toContain('The guarantee is weaker');
    }
  });
});

describe('a change passes', () => {
  const none = `${rabbit}design: at-least-once\n`;
  const separate = `${rabbit}inbox: { store: redis, retention: { kind: ttl } }\ndesign: inbox-table\n`;
  const short = `${rabbit}inbox: { window: 2h }\nhorizons: { deadLetter: none }\n`;
  const faster = 'workload: { throughput: 1200/s }\n';
  it.each([
    ['more traffic', rabbit, rabbit + faster],
    ['more traffic without dedup', none, none + faster],
    ['more traffic under claims', inRedis, inRedis + faster],
    ['more traffic that lengthens an uncovered drain', short, short + faster],
    ['less traffic under claims', inRedis, `${inRedis}workload: { throughput: 40/s }\n`],
    ['keys that move into the transaction', inRedis, `${rabbit}design: inbox-table\n`],
    ['claims instead of keys that are written once', separate, inRedis],
    ['a first inbox, even with a short window', none, `${rabbit}design: inbox-table\ninbox: { window: 1d }\n`],
    ['a window that covers more', pinnedHook('7d'), pinnedHook('14d')],
    ['a measured rate that drifts', inRedis, `${inRedis}consumer: { crashRate: 10.5/day }\n`],
    ['an effect that becomes idempotent', none, `${none}effect: { kind: absolute }\n`],
  ])('for %s', async (_name, base, head) => {
    expect(await listRegressions(createChange(base, head))).toEqual([]);
  });
});

describe('a plan saved by an earlier release', () => {
  const released = fileURLToPath(new URL('../../released', import.meta.url));
  const saved = readdirSync(released, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /plans.+json$/.test(name),
  );

  it.each(
    rotateCases(
      saved.map((name) => ({ name })),
      ({ name }) => name.split('/'),
    ),
  )('$name passes its own profile and fails a weaker one', async ({ name }) => {
    const line = `check ${name.replace('plans', 'profiles').replace('json', 'yaml')} --baseline ${name}`;
    expect(await listRegressions(released, line)).toEqual([]);
    expect(await listRegressions(released, `${line} --set design=at-most-once`)).toEqual([weaker]);
  });

  it('does not list a design that was only renamed', async () => {
    const line = 'check dcaf93a/profiles/payments-ledger.yaml --baseline dcaf93a/plans/payments-ledger.json';
    expect(await readComment(released, line)).not.toContain('| design |');
  });

  it('is compared without its price file', async () => {
    const priced = `${rabbit}cost: { service: aws-rds, prices: prices.yaml }\n`;
    const cwd = createChange(priced, inRedis, { '.base/services/prices.yaml': 'discount: 0.1\n' });
    await run(cwd, 'plan .base/services/a.yaml --output saved.json');
    expect(await listRegressions(cwd, 'check services --baseline saved.json')).toEqual([weaker]);
  });
});

describe('an intended regression', () => {
  const accepted = inRedis + accept('baseline.weaker-guarantee');

  it('passes with a reason, which the comment shows', async () => {
    const cwd = createChange(rabbit, accepted);
    expect((await run(cwd, `${gate} --fail-on failure`)).code).toBe(0);
    expect(await readComment(cwd)).toMatch(/The guarantee is weaker.*Accepted: Agreed with finance/);
  });

  it('does not excuse the next one', async () => {
    const next = `${rabbit}design: at-most-once\n`;
    const again = createChange(accepted, next + accept('baseline.weaker-guarantee'));
    expect(await listRegressions(again)).toEqual([weaker]);
    expect(await readComment(again)).toContain('give a new reason');
    expect(await listRegressions(createChange(accepted, next + accept('baseline.weaker-guarantee', 'New')))).toEqual(
      [],
    );
  });

  it('leaves an entry that is reported as unused after the merge, but not without a baseline', async () => {
    const cwd = createChange(accepted, accepted);
    expect((await run(cwd, 'check services --baseline .base')).stdout).toContain('No longer matches a finding');
    expect((await run(cwd, 'check services')).stdout).not.toContain('No longer matches');
  });
});

describe('the pull request comment', () => {
  const listRows = (comment: string): string[] =>
    [...comment.replaceAll('`', '').matchAll(/^\| (\w[\w. ()]*?) \|/gm)].map(([, name = '']) => name);

  it('lists what was edited and what followed, without defaults or unchanged rows', async () => {
    const comment = await readComment(createChange(hook, `${hook}inbox: { store: redis }\n`));
    expect(listRows(comment)).toEqual(['store (input)', 'design', 'guarantee', 'at risk', 'size']);
  });

  it('leaves out a size that barely moves', async () => {
    const comment = await readComment(createChange(rabbit, `${rabbit}workload: { throughput: 400.002/s }\n`));
    expect(listRows(comment)).toEqual(['throughput (input)']);
  });

  it('says when it judges a recommendation', async () => {
    const edit = 'horizons: { replay: 90d }\n';
    expect(await readComment(createChange(hook, hook + edit))).toContain(
      'This checks the recommended design (inbox table), which may not be what you run. Set design and window',
    );
    expect(await readComment(createChange(pinnedHook('30d'), pinnedHook('30d') + edit))).not.toContain('recommended');
  });
});

it('shows the guarantee, the messages at risk and the design by its name', async () => {
  const { stdout } = await run(createChange(hook, inRedis), 'check services --format markdown');
  expect(stdout).toMatch(/\| claims \|.*Applied once, except in a crash. At risk: 2,500 msg\/day/s);
  expect((await run(createChange(hook, hook), 'check services --format markdown')).stdout).not.toContain('keyed-inbox');
});

it('prints slow writes in the unit of their column, and no column of unknown duplicates', async () => {
  const { stdout } = await run(createChange(hook, hook), 'check services --format markdown');
  // 3,000 inserts and 3,000 deletes.
  expect(stdout).toMatch(/writes\/day.*\| . services\/a.yaml [^\n]+MB \| 6,000 \|/s);
  expect(stdout).not.toContain('duplicates per day');
});

describe('a growth budget with a floor', () => {
  const withBudget = (fields: string, base: string, head: string): Promise<Outcome> =>
    run(
      createChange(base, head, { 'budgets.yaml': `- { expression: provision.dataBytes, ${fields} }\n` }),
      `${gate} --budgets budgets.yaml`,
    );

  it.each([
    ['baseline: +10%', 1],
    ['baseline: +10%, floor: 1 GB', 0],
    ['baseline: +10%, floor: +1 GB', 0],
    ['baseline: +10%, floor: 10 MB', 1],
  ])('%s gives %d for 14 MB more', async (fields, code) => {
    expect((await withBudget(fields, pinnedHook('7d'), pinnedHook('30d'))).code).toBe(code);
  });

  it.each([
    ['420/s', 0],
    ['600/s', 1],
  ])('still limits a store of 48 GB by percentage, at %s', async (rate, code) => {
    const head = `${rabbit}workload: { throughput: ${rate} }\n`;
    expect((await withBudget('baseline: +10%, floor: 1 GB', rabbit, head)).code).toBe(code);
  });

  it.each([
    ['floor: 1 GB', 'a floor needs a baseline limit'],
    ['baseline: +10%, floor: 5 rows', 'invalid floor'],
    ['baseline: +10%, floor: 5%', 'invalid floor'],
    ['baseline: +10%, floor: -1 GB', 'invalid floor'],
  ])('rejects %s', async (fields, message) => {
    const { code, stderr } = await withBudget(fields, hook, hook);
    expect([code, stderr]).toEqual([2, expect.stringMatching(new RegExp(`^budgets.yaml:1:3 .*${message}`))]);
  });
});
