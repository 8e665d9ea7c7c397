import { expect, test } from 'vitest';
import type { Given } from '../given.ts';
import { planned } from '../recommend/planned.ts';

const keysInRedis: Given = { 'effect.system': 'postgres', 'inbox.store': 'redis' };

const listWarnings = (given: Given) =>
  planned(given)
    .findings.filter(({ level }) => level === 'warning')
    .map(({ rule, basis }) => `${rule} (${basis})`);

test('a warning about stated inputs precedes one about an assumption, even if that one has duplicates', () => {
  const given = { ...keysInRedis, 'source.system': 'kafka', 'workload.throughput': '2000/s' };
  expect(listWarnings({ ...given, design: 'stored-offsets', 'producer.upstreamRetryRate': '0.1%' })).toEqual([
    'design.keys-in-another-store (stated)',
    'window.resend-delay-unknown (assumed)',
  ]);
});

test('of two warnings about stated inputs, the one with duplicates comes first', () => {
  const warnings = listWarnings({
    'source.system': 'sqs-standard',
    'effect.kind': 'external-call',
    'inbox.store': 'redis',
    'workload.throughput': '20000/s',
    'consumer.prefetch': '250',
    'consumer.slowShare': '0.1%',
    'consumer.slowTime': '3 min',
  });
  expect(warnings).toEqual(['lease.slow-blocks-buffer (stated)', 'store.large-in-memory (stated)']);
});

test('of the findings that one fix removes, their cause comes first', () => {
  const { findings } = planned({
    'source.system': 'sqs-fifo',
    'effect.system': 'mysql',
    'workload.throughput': '5/s',
    'consumer.slowShare': '0.1%',
    'consumer.slowTime': '3 min',
    'consumer.functionTimeout': '1 min',
  });
  // A longer visibility timeout alone would not help, because the function is stopped after 1 min.
  expect(findings.slice(0, 2).map(({ rule }) => rule)).toEqual([
    'consumer.run-exceeds-limit',
    'lease.shorter-than-work',
  ]);
});
