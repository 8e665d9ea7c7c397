import { expect, test } from 'vitest';
import type { Given } from '../given.ts';
import { findingOf, planned } from '../recommend/planned.ts';

const inRedis = (throughput: string): Given => ({
  'source.system': 'rabbitmq',
  'effect.kind': 'external-call',
  'inbox.store': 'redis',
  'inbox.window': '30 d',
  'horizons.redelivery': '20 h',
  'workload.throughput': throughput,
});

// The largest node holds some 3e9 keys, which is under 7 d at 5,000 msg/s and under the delay of 20 h at 100,000 msg/s.
test.each([
  ['5000/s', 3 * 86_400, 'Shorten the window to 3 d'],
  ['100000/s', undefined, 'or keep the keys in a database on disk'],
])('at %s, keys that exceed the largest cache get the window %s as their fix', (throughput, window, advice) => {
  const finding = findingOf(planned(inRedis(throughput)), 'store.large-in-memory');
  expect(finding?.advice).toContain(advice);
  expect(finding?.fix?.options[0]?.[0]?.value).toBe(window);
});

test('the corrected plan leaves an accepted failure alone, and does not count it', () => {
  const given = { 'inbox.window': '1 d', design: 'inbox-table', 'source.lease': '10 s', 'consumer.slowTime': '1 min' };
  const listChanged = (more: Given) => {
    const { corrected } = planned({ ...given, ...more }, 'sqs-to-postgres');
    expect(corrected?.failures).toEqual([]);
    return corrected?.changes.map(({ input }) => input).toSorted();
  };
  expect(listChanged({})).toEqual(['inbox.window', 'source.lease']);
  expect(listChanged({ accept: '[{ rule: window.not-covered, reason: Reviewed before a redrive }]' })).toEqual([
    'source.lease',
  ]);
});
