import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { evaluateProfile } from '../../src/model/evaluation/evaluation.ts';
import { findSystem, systemIds } from '../../src/systems/index.ts';
import { type Given, profileOf, withoutKind } from '../model/given.ts';
import { byEffort } from '../effort.ts';

const hour = 3600;

/** Seconds after which a queue can still deliver a message again. */
const redelivery = (given: Given): number => evaluateProfile(withoutKind(given)).read('horizon.redelivery');

/** By the defaults that each system publishes: lease, renewal, deliveries and retention. */
test.each<[system: string, seconds: number]>([
  ['sqs-standard', 10 * 30],
  ['sqs-fifo', 10 * 30],
  ['kafka-share-group', 5 * 30],
  ['service-bus', 10 * 300],
  ['pubsub', 7 * 24 * hour],
])('%s delivers a message again for up to %d s', (system, seconds) => {
  expect(redelivery({ 'source.system': system })).toBe(seconds);
});

test('RabbitMQ limits the deliveries of a quorum queue only', () => {
  const given = { 'source.system': 'rabbitmq', 'source.retention': '3 d' };
  // Each 30 min timeout is noticed up to a minute late.
  expect(redelivery({ ...given, 'source.queueType': 'quorum' })).toBe(21 * 31 * 60);
  expect(redelivery({ ...given, 'source.queueType': 'classic' })).toBe(3 * 24 * hour);
  expect(redelivery(given)).toBe(3 * 24 * hour);
});

test('without a delivery limit, the maximum redelivery delay is the retention, or else one timeout', () => {
  expect(redelivery({ 'source.system': 'jetstream' })).toBe(30);
  expect(redelivery({ 'source.system': 'jetstream', 'source.retention': '3 d' })).toBe(3 * 24 * hour);
});

const queues = systemIds.filter((id) => {
  const filled = findSystem(id)?.defaults.source ?? [];
  return filled.some(({ path, value }) => path === 'source.kind' && value === 'queue');
});

const seconds = fc.integer({ min: 1, max: 5000 });
const more = fc.integer({ min: 0, max: 5000 });

/** What any profile of a queue may say besides. */
const other = fc.record(
  {
    'source.deliveries': fc.integer({ min: 2, max: 30 }).map(String),
    'source.retention': fc.integer({ min: 1, max: 200 }).map((hours) => `${hours} h`),
    'consumer.slowTime': seconds.map((time) => `${time} s`),
    'consumer.instances': fc.constantFrom('1', '3'),
    'consumer.leaseRenewal': seconds.map((time) => `${time} s`),
    'consumer.renewEvery': fc.constantFrom('5 s', '600 s'),
    'source.leaseCheck': fc.constantFrom('10 s', '60 s'),
  },
  { requiredKeys: [] },
);

describe.each(queues)('%s', (system) => {
  const neverShorter = (before: Given, after: Given): void => {
    const [one, second] = [before, after].map((given) => redelivery({ 'source.system': system, ...given }));
    // Without a limit and a retention it is not known, before and after.
    if (Number.isNaN(one)) expect(second).toBeNaN();
    else expect(second).toBeGreaterThanOrEqual(one ?? Number.NaN);
  };

  test('the maximum redelivery delay never shrinks as the timeout, backoff, delivery limit or retention grows', () => {
    const curve = fc.array(seconds, { minLength: 1, maxLength: 4 });
    fc.assert(
      fc.property(other, seconds, curve, fc.nat(), more, (besides, lease, entries, place, longer) => {
        neverShorter(
          { ...besides, 'source.lease': `${lease} s` },
          { ...besides, 'source.lease': `${lease + longer} s` },
        );

        const grown = entries.map((entry, index) => (index === place % entries.length ? entry + longer : entry));
        const listed = (list: readonly number[]): string => `[${list.map((entry) => `${entry} s`).join(', ')}]`;
        neverShorter(
          { ...besides, 'source.lease': `${lease} s`, 'source.backoff': listed(entries) },
          { ...besides, 'source.lease': `${lease} s`, 'source.backoff': listed(grown) },
        );

        const leased = { ...besides, 'source.lease': `${lease} s` };
        neverShorter(
          { ...leased, 'source.deliveries': String(2 + (place % 9)) },
          { ...leased, 'source.deliveries': String(2 + (place % 9) + longer) },
        );
        neverShorter(
          { ...leased, 'source.retention': `${lease} s` },
          { ...leased, 'source.retention': `${lease + longer} s` },
        );
      }),
      { numRuns: byEffort(5, 25) },
    );
  });
});

test('a stated visibility timeout replaces the default in the maximum redelivery delay', () => {
  const queue = profileOf({ 'source.system': 'sqs-standard', 'source.lease': '600 s' });
  expect(evaluateProfile(queue).read('horizon.redelivery')).toBe(6000);
});
