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

// The rule proposes the delay plus 20%, which is 24 h. At about 100 B per key, the largest node holds some 3e9 keys.
test.each([
  ['5000/s', 86_400],
  ['100000/s', undefined],
])('at %s, keys that exceed the largest cache get the window %s as their fix', (throughput, window) => {
  const finding = findingOf(planned(inRedis(throughput)), 'store.large-in-memory');
  expect(finding?.advice).toContain('Shorten the window to 1 d');
  expect(finding?.fix?.options[0]?.[0]?.value).toBe(window);
});
