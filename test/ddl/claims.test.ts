import { expect, test } from 'vitest';
import { renderDdl, renderDdlFiles } from '../../src/ddl/index.ts';
import { planClaims } from './plans.ts';

const print = (...values: Parameters<typeof planClaims>): string =>
  renderDdl(planClaims(...values), 'postgres').replaceAll(/\n(?:--| )+/g, ' ');

const waits = {
  queue: "Set the message's visibility timeout",
  rabbitmq: 'RabbitMQ requeues',
  log: 'Pause the partition',
  http: 'return HTTP 503',
  eventbridge: 'End the target with an error',
  celery: 'self.retry(countdown=300)',
};

test.each([
  [{ system: 'sqs-standard' }, ['queue']],
  [{ system: 'rabbitmq' }, ['rabbitmq']],
  [{ kind: 'queue' }, ['queue', 'rabbitmq', 'http']],
  [{ system: 'kafka', partitions: 6 }, ['log']],
  [{ system: 'slack' }, ['http']],
  [{ system: 'stripe' }, ['http']],
  [{ system: 'pubsub', pushes: true }, ['http']],
  [{ system: 'eventbridge-classic' }, ['eventbridge']],
  [{ system: 'celery' }, ['celery']],
  [{ system: 'celery-sqs' }, ['celery']],
])('the code for every store says how to wait for a held claim on %j', (source, expected) => {
  for (const target of ['postgres', 'mysql', 'redis', 'mongodb', 'dynamodb'] as const) {
    const script = renderDdl(planClaims({ source }), target).replaceAll(/\n(?:--|\/\/| )+/g, ' ');
    expect(Object.entries(waits).flatMap(([name, words]) => (script.includes(words) ? name : []))).toEqual(expected);
  }
});

test('without a stated expiry, a claim lasts twice the longest processing time', () => {
  expect(print({ consumer: { workTime: '90 s' } }, { claim: { from: 'start' } })).toContain("INTERVAL '180' SECOND");
});

test.each(['postgres', 'mysql'] as const)('the file of queries for %s names each step of a claim', (dialect) => {
  const queries = renderDdlFiles(planClaims(), dialect).find(({ name }) => name === 'consumer.queries.sql');
  expect(queries?.text.match(/(?<=^-- name: )\w*claim.*/gm)).toEqual([
    'claim_key :execrows',
    'complete_claim :execrows',
    'take_over_claim :execrows',
    'find_completed_claim :one',
    'release_claim :execrows',
    'clean_claim :exec',
  ]);
});
