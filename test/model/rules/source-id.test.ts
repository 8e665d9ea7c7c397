import { expect, test } from 'vitest';
import { adviseKey } from '../../../src/model/index.ts';
import { listSystems } from '../../../src/systems/index.ts';
import { listDeviations } from '../../../src/tools/drill/practices.ts';
import type { Given } from '../given.ts';
import { listProblems, planQuickly } from '../soundness/matrix.ts';
import { runWith, writeResource } from '../../tools/settings/write-files.ts';

const systems = listSystems();

const rule = 'key.broker-assigned';

const planWithKey = (key: string, given: Given) =>
  planQuickly({ database: 'postgres', throughput: '1/s', 'practices.key': key, ...given });

const assignsIds = ['dynamodb-streams', 'github', 'shopify', 'slack', 'stripe'];

test('these sources and an HTTP API are all that advise an id of their own', () => {
  const advised = systems.filter(
    ({ id, roles }) =>
      roles.includes('source') &&
      adviseKey(planWithKey('business', { source: id }).profile).use.includes('which is the same'),
  );
  expect(advised.map(({ id }) => id).toSorted()).toEqual([...assignsIds, 'http'].toSorted());
});

test.each<Given>([
  ...assignsIds.flatMap((source) => [{ source }, { source, design: 'inbox' }, { source, effect: 'insert' }]),
  { source: 'dynamodb-streams', design: 'inbox', 'resend-delay': 'none' },
  { source: 'github', 'resend-delay': '1 d' },
])('the id of the source is as good as a business key: %o', (given) => {
  const [own, business] = [planWithKey('broker-assigned', given), planWithKey('business', given)];
  expect(own.verdict).toEqual(business.verdict);
  expect(own.findings).toEqual(business.findings);
  expect(listDeviations(own.profile)).toEqual([]);
});

test.each<[string, Given]>([
  ['a queue gives a resend a new id', { source: 'sqs' }],
  ['an unknown sender may do so', { source: 'webhook' }],
  ['a gateway gives each request a new id', { source: 'http' }],
  ['a repeated write is a new record', { source: 'dynamodb-streams', 'resend-delay': '1 h' }],
  ['so is a retried one', { source: 'dynamodb-streams', 'producer.retryRate': '0.1%' }],
  ['a relay publishes again', { source: 'dynamodb-streams', 'practices.publishes': 'outbox' }],
  ['Celery gives each task an id', { source: 'github', 'consumer.framework': 'celery' }],
])('an assigned id still fails where %s', (_, given) => {
  const planned = planWithKey('broker-assigned', given);
  expect(listProblems(planned).map((finding) => finding.rule)).toContain(rule);
  expect(planned.verdict.safe).toBe(false);
});

test('the id of a record is not advised if writes are repeated', () => {
  const { profile } = planWithKey('business', { source: 'dynamodb-streams', 'resend-delay': '1 h' });
  expect(adviseKey(profile).use).not.toContain('eventID');
});

test.each(['aws_sqs_queue', 'aws_kinesis_stream'])('the id of an %s behind a sender still fails', async (type) => {
  const { code, text } = await runWith(
    { 'a.tf': writeResource(type, 'a', 'name = "a"') },
    'plan --from . --source github --database postgres --throughput 1/s --set practices.key=broker-assigned --fail-on failure',
  );
  expect([code, text]).toEqual([1, expect.stringContaining('arrive with new ids')]);
});
