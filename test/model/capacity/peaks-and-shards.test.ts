import { expect, test } from 'vitest';
import { loadProfile, plan, renderText } from '../../../src/index.ts';

test.each([
  ['1x', false],
  ['3x', true],
])('two Kinesis shards at 1,500 msg/s with a peak of %s: warning %s', (peak, warns) => {
  // Each shard accepts 1,000 records per second.
  const { findings } = plan(loadProfile({ values: { source: 'kinesis', throughput: '1500/s', partitions: 2, peak } }));
  expect(findings.some(({ rule }) => rule === 'broker.shard-quota')).toBe(warns);
});

test('designs are compared by their IOPS over all shards', () => {
  const values = {
    source: 'kafka',
    database: 'postgres',
    throughput: '200000/s',
    'partition-interval': '1d',
    'resend-delay': '7d',
    replay: '7d',
  };
  const text = renderText(plan(loadProfile({ values }))).replaceAll(/\s+/g, ' ');
  // Each shard of the partitioned inbox needs more than one of the plain inbox, but it has half as many.
  expect(text).toMatch(/inbox table .+ 4×82,000 .+ partitioned inbox .+ 2×85,000/);
  // 4 × 82,000 − 2 × 85,000, to two digits.
  expect(text).toMatch(/Why Compared with the partitioned inbox, [^.]+, but takes 160,000 more IOPS\./);
});
