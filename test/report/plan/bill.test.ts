import { expect, test } from 'vitest';
import { describeBill, describePriceLists } from '../../../src/report/sections/bill.ts';
import { flatInbox, type Given, planOn } from '../../model/cost/priced.ts';

// Two db.r6g.large cost 2 × 730 × $0.225 = $328.50, and two volumes of 163 GiB cost $37.49.
const onTwoInstances = 'The bill is $366 a month for a db.r6g.large and its replica, and $329 without dedup.';

test.each<[string, Given, string]>([
  ['aws-rds', flatInbox, onTwoInstances],
  ['aws-rds', { ...flatInbox, 'cost.existing.instance': 'db.r6g.large' }, onTwoInstances],
  [
    'aws-rds',
    { ...flatInbox, 'cost.existing.instance': 'db.t4g.micro' },
    'for a db.m6g.large and its replica, and $232 without dedup.',
  ],
  [
    'aws-rds',
    { ...flatInbox, 'provision.shards': '4' },
    ' 4 shards of db.r6g.large with replicas, and $1,314 without dedup.',
  ],
  ['aws-rds', { 'effect.kind': 'versioned' }, 'This design stores nothing in Amazon RDS for PostgreSQL.'],
  [
    'aws-rds',
    { ...flatInbox, 'workload.throughput': '900000/s', 'provision.shards': '1' },
    'No size of aws-rds is large enough. Shorten the window',
  ],
  // 2,000 writes/s for 730 h at $0.625 per million.
  ['aws-dynamodb', { ...flatInbox, 'inbox.store': 'dynamodb' }, 'including your writes, and $3,285 without dedup.'],
  ['aws-elasticache', { 'inbox.window': '1 h' }, 'a month for a cache.'],
  ['aws-elasticache', {}, 'a month for 2 shards of cache.'],
  [
    'aws-elasticache',
    { 'workload.throughput': '1/min' },
    'A cache for the keys alone would cost $23.36 a month, but they fit in one that you already run. Basis: Amazon ElastiCache, list prices',
  ],
  ['aws-elasticache', { 'cost.existing.instance': 'cache.r7g.16xlarge' }, 'they fit in your cache.r7g.16xlarge'],
  ['aws-elasticache', { 'effect.system': 'redis', design: 'inbox-table' }, 'with replicas, all of it for dedup.'],
  [
    'aws-elasticache-serverless',
    {},
    'a month on Amazon ElastiCache Serverless, all of it for dedup. Basis: list prices, ',
  ],
  ['gcp-memorystore', {}, 'a month for capacity tier '],
])('the bill on %s with %j names what it pays for', (service, given, expected) => {
  const planned = planOn(service, given);
  expect([...describeBill(planned), describePriceLists(planned)].join(' ')).toContain(expected);
});
