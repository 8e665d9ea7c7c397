import { expect, test } from 'vitest';
import { describeBill } from '../../../src/report/sections/bill.ts';
import { flatInbox, type Given, planOn } from '../../model/cost/priced.ts';

// Two db.r6g.large cost 2 × 730 × $0.225 = $328.50, and two volumes of 163 GiB cost $37.49.
test.each<[string, Given, string]>([
  ['aws-rds', flatInbox, 'The bill is $366 per month for a db.r6g.large and its replica. This design accounts for $'],
  [
    'aws-rds',
    { ...flatInbox, 'cost.existing.instance': 'db.r6g.large' },
    'The bill is $366 per month for a db.r6g.large and its replica. This design adds $',
  ],
  [
    'aws-rds',
    { ...flatInbox, 'cost.existing.instance': 'db.t4g.micro' },
    'for a db.m6g.large and its replica. This design adds $',
  ],
  ['aws-rds', { ...flatInbox, 'provision.shards': '4' }, ' 4 shards of db.r6g.large with replicas.'],
  ['aws-rds', { 'effect.kind': 'versioned' }, 'This design stores nothing in Amazon RDS for PostgreSQL.'],
  [
    'aws-rds',
    { ...flatInbox, 'workload.throughput': '900000/s', 'provision.shards': '1' },
    'No size of aws-rds is large enough. Shorten the window',
  ],
  // 2,000 writes/s for 730 h at $0.625 per million.
  ['aws-dynamodb', { ...flatInbox, 'inbox.store': 'dynamodb' }, 'Transactions add $3,285 to your own writes'],
  ['aws-elasticache', { 'inbox.window': '1 h' }, 'per month for a cache.'],
  ['aws-elasticache', {}, 'per month for 2 shards of cache.'],
  [
    'aws-elasticache',
    { 'workload.throughput': '1/min' },
    'A new one would cost $23.36 per month. Basis: Amazon ElastiCache, list prices',
  ],
  ['aws-elasticache', { 'cost.existing.instance': 'cache.r7g.16xlarge' }, "the keys' share of your cache.r7g.16xlarge"],
  ['aws-elasticache', { 'effect.system': 'redis' }, 'This design accounts for $'],
  ['aws-elasticache-serverless', {}, 'data stored and commands on Amazon ElastiCache Serverless. Basis: list prices, '],
  ['gcp-memorystore', {}, 'per month for capacity tier '],
])('the bill on %s with %j fits the summary', (service, given, expected) => {
  const sentences = describeBill(planOn(service, given));
  expect(sentences.join(' ')).toContain(expected);
  // A summary always has the first, and the others if there is room.
  expect(sentences[0]?.length).toBeLessThanOrEqual(130);
});
