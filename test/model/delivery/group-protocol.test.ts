import { expect, test } from 'vitest';
import { type Given, planOf } from '../given.ts';

const group: Given = {
  'source.kind': 'log',
  'source.system': 'kafka',
  'source.partitions': '24',
  'workload.throughput': '2000/s',
  'consumer.instances': '12',
  'consumer.rebalanceRate': '20/day',
};
const byCount: Given = { 'consumer.commitBy': 'count', 'consumer.commitEvery': '500' };
const kip848: Given = { ...byCount, 'consumer.groupProtocol': 'consumer' };
const graceful: Given = { 'consumer.gracefulShare': '100%' };

// Each replayed partition has 249.5 uncommitted records on average, at each of 20 rebalances.
test.each<[string, number, Given]>([
  ['a crash in a classic group', 24, { ...byCount, 'consumer.groupProtocol': 'classic' }],
  ['a crash under KIP-848', 2, kip848],
  ['a crash under KIP-848 with a leftover eager assignor', 2, { ...kip848, 'consumer.assignment': 'eager' }],
  ['a graceful stop in a classic group', 22, { ...byCount, ...graceful }],
  ['a graceful stop under KIP-848', 0, { ...kip848, ...graceful }],
  ['a graceful stop in a classic group that commits each poll', 0, { 'consumer.commitBy': 'fetch', ...graceful }],
])('%s replays %i partitions', (_, partitions, given) => {
  expect(planOf({ ...group, ...given }).figures.get('duplicates.rebalance')?.value).toBeCloseTo(
    20 * partitions * 249.5,
  );
});
