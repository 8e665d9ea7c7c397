import { expect, test } from 'vitest';
import { plainText } from '../../../src/report/content.ts';
import { describeBill } from '../../../src/report/sections/cost.ts';
import { flatInbox, type Given, planOn } from '../../model/cost/priced.ts';

// Two db.r6g.large cost 2 × 730 × $0.225 = $328.50, and two volumes of 163 GiB cost $37.49.
test.each<[string, Given, string]>([
  [
    'aws-rds',
    flatInbox,
    "The dedup's share of a db.r6g.large and its replica on Amazon RDS. The whole bill is $366 per month (list prices).",
  ],
  [
    'aws-rds',
    { ...flatInbox, 'cost.existing.instance': 'db.r6g.large' },
    'What the dedup adds to your db.r6g.large on Amazon RDS. The whole bill is $366 per month',
  ],
  ['aws-rds', { ...flatInbox, 'cost.existing.instance': 'db.t4g.micro' }, 'where the load needs db.m6g.large.'],
  ['aws-rds', { ...flatInbox, 'provision.shards': '4' }, 'share of 4 shards of db.r6g.large with replicas on'],
  ['aws-rds', { 'effect.kind': 'versioned' }, 'This design stores nothing in Amazon RDS for PostgreSQL.'],
  [
    'aws-rds',
    { ...flatInbox, 'workload.throughput': '900000/s', 'provision.shards': '1' },
    'No size of aws-rds is large enough. Shorten the window',
  ],
  // 2,000 writes/s for 730 h at $0.625 per million.
  ['aws-dynamodb', { ...flatInbox, 'inbox.store': 'dynamodb' }, 'Transactions add $3,285 per month to your own writes'],
  ['aws-elasticache', { 'inbox.window': '1 h' }, 'The whole bill for a cache.'],
  ['aws-elasticache', {}, 'The whole bill for 2 shards of cache.'],
  ['aws-elasticache', { 'workload.throughput': '1/min' }, 'A new one would cost $23.36 per month (list prices'],
  ['aws-elasticache', { 'cost.existing.instance': 'cache.r7g.16xlarge' }, "The keys' share of your cache.r7g.16xlarge"],
  ['aws-elasticache', { 'effect.system': 'redis' }, "The dedup's share of "],
  ['aws-elasticache-serverless', {}, 'Data stored and commands on Amazon ElastiCache Serverless (list prices, '],
  ['gcp-memorystore', {}, 'The whole bill for capacity tier '],
])('the bill on %s with %j fits the summary', (service, given, expected) => {
  const text = plainText(describeBill(planOn(service, given)) ?? '');
  expect(text).toContain(expected);
  expect(text.length).toBeLessThanOrEqual(130);
});

test.each<[Given, string]>([
  [flatInbox, 'With your design, the whole bill is $366 per month for a db.r6g.large and its replica'],
  [{}, "Prices are each design's share of the Amazon RDS bill. With the recommended design, the whole bill is $"],
  [{ 'cost.existing.instance': 'db.r6g.large' }, 'Prices are what each design adds to the Amazon RDS bill.'],
])('below several prices, the bill for %j names its design', (given, expected) => {
  expect(plainText(describeBill(planOn('aws-rds', given), 'cost') ?? '')).toContain(expected);
});
