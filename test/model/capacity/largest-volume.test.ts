import { expect, test } from 'vitest';
import { loadProfile, plan } from '../../../src/index.ts';

/** The limit of an EBS volume and of RDS storage. */
const largestVolume = 64 * 2 ** 40;

// The rows of each would fit on half as many volumes, but not with their headroom.
test.each([
  { source: 'sqs', database: 'mongodb', throughput: '60000/s', 'row-size': '900B' },
  { source: 'sqs', database: 'postgres', throughput: '500/s', 'row-size': '100kB', design: 'inbox-table' },
])('the disk to provision fits on one volume for %j', (values) => {
  const { figures } = plan(loadProfile({ values }));
  const disk = figures.get('provision.diskBytes')?.value;
  expect(disk).toBeLessThanOrEqual(largestVolume);
  expect(disk).toBeGreaterThan(largestVolume / 2);
});
