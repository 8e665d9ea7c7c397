import { describe, expect, it } from 'vitest';
import { faultsOf, load } from './sources.ts';

/** Values that cannot be true together, the same made right, and what the refusal names beside its own place. */
const contradictions: readonly (readonly [wrong: string, place: string, names: string, right: string])[] = [
  ['workload: {peakFactor: 0.5}', 'workload.peakFactor', 'below the mean', 'workload: {peakFactor: 1}'],
  ['workload: {peakFactor: 0.5..2}', 'workload.peakFactor', 'below the mean', 'workload: {peakFactor: 1..2}'],
  [
    'producer: {upstreamRetryRate: 1%, upstreamShare: 0%}',
    'producer.upstreamRetryRate',
    '0% (service.yaml:1:',
    'producer: {upstreamRetryRate: 1%, upstreamShare: 1%}',
  ],
  [
    'observed: {deliveries: 100 msg, duplicates: 101 msg}',
    'observed.duplicates',
    'service.yaml:1:24 observed.deliveries',
    'observed: {deliveries: 100 msg, duplicates: 100 msg}',
  ],
  [
    'observed: {deliveries: 100 msg, unique: 101 msg}',
    'observed.unique',
    'service.yaml:1:24 observed.deliveries',
    'observed: {deliveries: 100 msg, unique: 99 msg}',
  ],
  [
    'inbox: {measured: {rows: 10, bytes: 1 GB, indexBytes: 2 GB}}',
    'inbox.measured.indexBytes',
    'service.yaml:1:37 inbox.measured.bytes',
    'inbox: {measured: {rows: 10, bytes: 2 GB, indexBytes: 1 GB}}',
  ],
  [
    'inbox: {store: postgres, key: {type: text, length: 2705}}',
    'inbox.key.length',
    'service.yaml:1:16 inbox.store',
    'inbox: {store: postgres, key: {type: text, length: 2704}}',
  ],
  [
    'inbox: {store: mariadb, key: {type: bytes, length: 3073}}',
    'inbox.key.length',
    'MySQL',
    'inbox: {store: redis, key: {type: bytes, length: 3073}}',
  ],
  [
    'inbox: {key: {type: uuid, length: 36}}',
    'inbox.key.length',
    'service.yaml:1:21 inbox.key.type',
    'inbox: {key: {type: text, length: 36}}',
  ],
  [
    'consumer: {workTime: 2 s, slowTime: 1 s}',
    'consumer.workTime',
    'service.yaml:1:37 consumer.slowTime',
    'consumer: {workTime: 1 s, slowTime: 1 s}',
  ],
];

describe('contradictory values', () => {
  it.each(contradictions)('%s is rejected, with the location of both values', (wrong, path, names, right) => {
    const [fault, ...others] = faultsOf(wrong);
    expect(others).toEqual([]);
    expect(fault?.place).toMatch(new RegExp(`^service.yaml:1:\\d+ ${path}$`));
    expect(fault?.message).toContain(names);
    expect(fault?.example).toBeDefined();
    expect(load(right).inputs.size).toBeGreaterThan(0);
  });

  it('ignores the key length of a preset when a file changes the key type', () => {
    const presets = { base: 'inbox: {key: {type: text, length: 36}}' };
    expect(load('extends: base\ninbox: {key: {type: uuid}}', {}, { presets }).inputs.get('inbox.key.type')?.value).toBe(
      'uuid',
    );
  });
});
