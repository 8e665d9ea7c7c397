import { expect, test } from 'vitest';
import { check, loadProfile, type Plan, plan, type ProfileValues } from '../../../src/index.ts';
import { assessProtection, losesWritesInFailover } from '../../../src/model/index.ts';

const planService = (values: ProfileValues): Plan =>
  plan(loadProfile({ values: { source: 'sqs', database: 'redis', throughput: '200/s', ...values } }));

const mentionsLoss = (text: string): boolean => /failover.* loses/.test(text) && text.includes('writes');

test.each<ProfileValues>([
  {},
  { source: 'rabbitmq' },
  { source: 'pubsub' },
  { source: 'webhook' },
  { database: 'elasticache' },
  { database: 'upstash' },
  { effect: 'upsert' },
  { effect: 'call,insert' },
  { store: 'memorydb' },
])('a failover of Redis behind a queue loses writes: %j', async (values) => {
  const planned = planService(values);
  expect(losesWritesInFailover(planned.profile)).toBe(true);
  expect(planned.recommendation.guarantee).toBe('separate-store');
  expect(planned.recommendation.uncovered.filter(mentionsLoss)).toHaveLength(1);
  expect(planned.designs.map(({ guarantee }) => guarantee)).not.toContain('full');
  expect(assessProtection(planned).risks.map(({ id }) => id)).toContain('failover-loses');
  const { protection, passes } = await check(planned, { baseline: planService(values) });
  expect({ guarantee: protection?.guarantee, passes }).toEqual({ guarantee: 'separate-store', passes: true });
});

test.each<[ProfileValues, string]>([
  [{ source: 'kafka' }, 'full'],
  [{ source: 'kafka', design: 'inbox-table' }, 'full'],
  [{ source: 'pubsub', 'source.retainsAcknowledged': true }, 'full'],
  [{ database: 'memorydb' }, 'full'],
  [{ database: 'postgres' }, 'full'],
  [{ impact: 'none' }, 'full'],
  // Redis holds only the keys.
  [{ effect: 'call' }, 'separate-store'],
  [{ database: 'redis-set-nx' }, 'separate-store'],
  [{ database: 'postgres', store: 'redis' }, 'separate-store'],
])('a failover loses no write for good with %j', (values, guarantee) => {
  const planned = planService(values);
  expect(losesWritesInFailover(planned.profile)).toBe(false);
  expect(assessProtection(planned).guarantee).toBe(guarantee);
});

test.each<[ProfileValues, ProfileValues, readonly string[]]>([
  [{ database: 'memorydb' }, {}, ['baseline.weaker-guarantee']],
  [{}, { database: 'memorydb' }, []],
  // The guarantee is the same in these, but each has a risk that its baseline lacks.
  [{}, { design: 'claim' }, ['baseline.messages-at-risk', 'baseline.table-removed']],
  [{ database: 'postgres', store: 'redis' }, {}, ['baseline.messages-at-risk', 'baseline.not-deployed']],
])('the change from %j to %j gives %j', async (base, head, rules) => {
  const { findings } = await check(planService(head), { baseline: planService(base) });
  expect(findings.map(({ rule }) => rule).filter((rule) => rule.startsWith('baseline.'))).toEqual(rules);
});
