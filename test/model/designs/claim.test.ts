import { describe, expect, test } from 'vitest';
import { renderText } from '../../../src/index.ts';
import { type Given, planOf } from '../given.ts';
import { readInstructions } from '../inspect.ts';

const email: Given = {
  'workload.throughput': '5/s',
  'source.system': 'sqs-standard',
  'producer.upstreamRetryRate': '2%',
  'producer.upstreamHorizon': '1 h',
  'consumer.crashRate': '1/day',
  'consumer.unacked': '1',
  'effect.kind': 'external-call',
  'effect.harm': 'user-visible',
  'inbox.store': 'postgres',
};

const valueOf = (given: Given, id: string) => planOf(given).figures.get(id)?.value;

describe('an email without a provider key', () => {
  test('gets claims, which remove every resend and leave only an interrupted call', () => {
    const { recommendation, figures, findings } = planOf(email);
    expect([recommendation.key, recommendation.guarantee]).toEqual(['claim', 'separate-store']);
    const ids = ['duplicates.hop1', 'design.claim.hop1Left', 'claim.repeatedPerDay', 'design.claim.lost'];
    expect(ids.map((id) => figures.get(id)?.value)).toEqual([8640, 0, 1, 0]);
    expect(findings.filter(({ level }) => level !== 'info')).toEqual([]);
  });

  test.each([
    ['postgres', 15],
    ['mysql', 15],
    ['redis', 10],
    ['dynamodb', 10],
  ])('is sized in %s, with %i writes/s', (store, writes) => {
    const given = { ...email, 'inbox.store': store };
    expect(valueOf(given, 'design.claim.rows')).toBe(5 * 14 * 86_400);
    expect(valueOf(given, 'design.claim.writesPerSecond')).toBe(writes);
    expect(valueOf(given, 'provision.dataBytes')).toBeGreaterThan(5 * 7 * 86_400 * 30);
  });

  test('can use an inbox as a weaker design, which may also lose a message', () => {
    const { review, findings, figures } = planOf({ ...email, design: 'inbox-table' });
    expect([review?.verdict, figures.get('design.keyedInbox.lost')?.value]).toEqual(['weaker', 1]);
    expect(findings.filter(({ level }) => level === 'failure')).toEqual([]);
  });

  test('has the same design whether it names claims or an inbox with a claim expiry', () => {
    const [claim, inbox] = ['claim', 'inbox-table'].map((design) =>
      planOf({ ...email, design, 'inbox.claim.expiry': '1 min' }),
    );
    expect(inbox?.selected).toEqual(claim?.selected);
  });
});

test.each<[string, Given, string]>([
  ['a provider key', { ...email, 'effect.idempotencyKeyWindow': '30 d' }, 'externalKeyStoredResults'],
  ['a shared transaction', { 'effect.system': 'postgres' }, 'keyedInbox'],
  ['an effect in Redis', { 'effect.system': 'redis' }, 'keyedInboxExpiring'],
  ['keys in Redis next to another database', { 'effect.system': 'postgres', 'inbox.store': 'redis' }, 'claim'],
  ['a write outside any transaction', { 'effect.transactional': 'false' }, 'claim'],
])('%s leads to its own design', (_name, given, key) => {
  expect(planOf({ ...given, 'workload.throughput': '5/s' }).recommendation.key).toBe(key);
});

test('keys that a script sets next to their effect cost as much as any other keys in Redis', () => {
  const costs = ['redis', 'redis-set-nx'].map((system) =>
    valueOf({ 'effect.system': system, design: 'inbox-table', 'cost.service': 'aws-elasticache' }, 'cost.monthly'),
  );
  expect(costs[0]).toBeGreaterThan(100);
  expect(costs[0]).toBe(costs[1]);
});

test.each<[string, Given, number]>([
  ['the stated value', { 'inbox.claim.expiry': '10 s' }, 10],
  ['twice the visibility timeout', { 'source.lease': '10 min' }, 1200],
  ['the same for quick calls, which can stall', { 'source.lease': '10 min', 'consumer.workTime': '1 s' }, 1200],
  ['a minute on SQS, whose timeout is 30 s', {}, 60],
  ['a minute on Slack, whose timeout is 3 s', { 'source.system': 'slack' }, 60],
  ['a minute on Shopify, whose timeout is 5 s', { 'source.system': 'shopify' }, 60],
  ['a minute on GitHub, which does not retry', { 'source.system': 'github' }, 60],
  ['a minute if the last delivery comes after 90 s', { 'source.deliveries': '4' }, 60],
  ['between the second and the last of three deliveries', { 'source.deliveries': '3' }, 45],
  ['a longer time limit of the handler', { 'consumer.timeLimit': '4 min' }, 240],
  ['a minute for quick calls', { 'consumer.workTime': '100 ms' }, 60],
  ['less if the last retry comes sooner', { 'consumer.workTime': '100 ms', 'source.deliveries': '2' }, 15],
  ['twice a long call, in whole minutes', { 'consumer.workTime': '100 s', 'source.lease': '110 s' }, 240],
])('the claim expiry is %s', (_name, given, seconds) => {
  expect(valueOf({ ...email, ...given }, 'claim.expiry')).toBe(seconds);
});

test('the recommendation names the claim expiry, and the decisions say whether it is chosen', () => {
  const plans = [planOf(email), planOf({ ...email, 'inbox.claim.expiry': '2 min' })];
  for (const planned of plans)
    expect(readInstructions(planned)).toMatch(/claim the id in .* within the claim's [12] min/);
  const [chosen, stated] = plans.map(({ decisions }) => decisions.find(({ input }) => input === 'inbox.claim.expiry'));
  expect(chosen).toMatchObject({ kind: 'chosen', value: 60 });
  expect(stated).toBeUndefined();
});

describe('keys in another store', () => {
  const inRedis: Given = { 'source.system': 'sqs-standard', 'effect.system': 'postgres', 'inbox.store': 'redis' };
  const warningOf = (given: Given) =>
    planOf(given).findings.find(({ rule }) => rule === 'design.keys-in-another-store');

  test.each<[Given, string]>([
    [inRedis, 'PostgreSQL'],
    [{ ...inRedis, 'practices.marker': 'same-transaction' }, 'PostgreSQL'],
    [{ ...inRedis, design: 'claim' }, 'PostgreSQL'],
    [{ ...inRedis, design: 'inbox-table' }, 'PostgreSQL'],
    [{ ...inRedis, 'effect.system': 'mongodb', 'inbox.store': 'dynamodb' }, 'MongoDB'],
    [{ 'inbox.store': 'redis' }, "the effect's database"],
  ])("warn if the effect's database could hold them: %j", (given, database) => {
    expect(warningOf(given)?.level).toBe('warning');
    const summary = renderText(planOf(given)).replaceAll(/\s+/g, ' ');
    expect(summary).toContain(`A key in ${database} leaves nothing at risk.`);
  });

  test.each<Given>([
    { ...email, 'inbox.store': 'redis' },
    { ...inRedis, 'effect.transactional': 'false' },
    { ...inRedis, 'effect.system': 'cassandra' },
  ])('do not warn about claims for an effect without a transaction: %j', (given) => {
    expect(warningOf({ ...given, design: 'claim' })).toBeUndefined();
  });
});
