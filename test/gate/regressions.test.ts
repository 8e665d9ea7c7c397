import { expect, test } from 'vitest';
import { check, loadProfile, type Plan, plan, type ProfileValues } from '../../src/index.ts';

/** 400 msg/s from RabbitMQ into PostgreSQL, with 10 crashes a day. */
const planRabbit = (values: ProfileValues): Plan => plan(loadProfile({ preset: 'rabbitmq-to-postgres', values }));

async function listRegressions(base: ProfileValues, head: ProfileValues): Promise<readonly string[]> {
  const { findings } = await check(planRabbit(head), { baseline: planRabbit(base) });
  return findings.map(({ rule }) => rule).filter((rule) => rule.startsWith('baseline.'));
}

test.each([
  ['11.5/day', ['baseline.messages-at-risk']],
  ['10.5/day', []],
])('a known risk may grow by a tenth: from 10 crashes a day to %s gives %j', async (crashRate, rules) => {
  const design = 'at-least-once';
  expect(await listRegressions({ design }, { design, consumer: { crashRate } })).toEqual(rules);
});

test.each([
  [undefined, [], false],
  ['budget', [], true],
  ['budget', ['inbox.bytes < 1 kB'], false],
] as const)('with failOn %s and the budgets %j, a regression passes: %s', async (failOn, budgets, passes) => {
  const options = { baseline: planRabbit({}), budgets, ...(failOn && { failOn }) };
  expect(await check(planRabbit({ inbox: { window: '1 h' } }), options)).toMatchObject({ passes, status: 'failure' });
});

test('a risk that grows only with the traffic is no regression', async () => {
  const base = { design: 'at-least-once', producer: { retryRate: '1%' } };
  expect(await listRegressions(base, { ...base, workload: { throughput: '800/s' } })).toEqual([]);
  expect(await listRegressions(base, { ...base, producer: { retryRate: '2%' } })).toEqual([
    'baseline.messages-at-risk',
  ]);
});

test('an entry under accept excuses only the change that adds it', async () => {
  const accept = [{ rule: 'baseline.weaker-guarantee', reason: 'Agreed with finance' }];
  const head = { design: 'at-least-once', accept };
  expect(await listRegressions({}, head)).toEqual([]);
  expect(await listRegressions({ accept }, head)).toEqual(['baseline.weaker-guarantee']);
});

test('a late redrive of a resend is no new risk for a service that applied every resend', async () => {
  const service = { source: 'kafka', database: 'postgres', store: 'redis', throughput: '2400/s' };
  const planDesign = (design: string): Plan =>
    plan(loadProfile({ values: { ...service, resendDelay: '1h', redrive: '14d', design } }));
  const head = planDesign('stored-offsets');
  expect(head.findings.map(({ message }) => message).join()).toContain('cannot tell whether a resend was applied');
  const { findings } = await check(head, { baseline: planDesign('at-least-once') });
  expect(findings.filter(({ rule }) => rule.startsWith('baseline.'))).toEqual([]);
});
