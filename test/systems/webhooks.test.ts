import { expect, test } from 'vitest';
import { renderDdl } from '../../src/library/ddl.ts';
import { plan } from '../../src/model/plan/plan.ts';
import type { Plan } from '../../src/model/results/plan.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { type Given, nothing } from '../model/given.ts';

const [minute, hour, day] = [60, 3600, 86_400];

function planFor(sender: string, given: Given = {}): Plan {
  const values = Object.entries({ 'source.system': sender, 'workload.throughput': '1000/day', ...given });
  return plan(loadProfile({ flags: values.map(([path, text]) => ({ flag: '--set', path, text })) }, nothing));
}

const figure = (planned: Plan, id: string): number | undefined => planned.figures.get(id)?.value;

test.each([
  ['slack', '10 s', 3],
  ['slack', '2 s', 0],
  ['shopify', '6 s', 8],
  ['github', '11 s', 0],
])('%s with a handler of %s repeats each event %d times', (sender, time, repeats) => {
  const planned = planFor(sender, { 'consumer.slowShare': '100%', 'consumer.slowTime': time });
  expect(figure(planned, 'duplicates.leaseExpiry')).toBeCloseTo(repeats * 1000);
});

test.each([
  ['stripe', 3 * day],
  ['shopify', 4 * hour],
  ['slack', 6 * minute + 4 * 3],
  // The specification's example ends at 75:35:05, without its ten timeouts.
  ['webhook', 75 * hour + 35 * minute + 5 + 10 * 15],
])('%s retries for %d s', (sender, seconds) => {
  expect(figure(planFor(sender), 'horizon.redelivery')).toBe(seconds);
});

test.each([
  ['stripe', 3 * day],
  ['shopify', 4 * hour],
])('the assumed schedule of %s stays close to its published period with another timeout', (sender, seconds) => {
  const delay = figure(planFor(sender, { 'source.lease': '20 s' }), 'horizon.redelivery') ?? 0;
  expect(delay / seconds).toBeCloseTo(1, 1);
});

test.each([
  ['stripe', 30 * day],
  ['github', 3 * day],
])('manual redelivery decides the window for %s', (sender, seconds) => {
  expect(figure(planFor(sender), 'window.required')).toBe(seconds);
});

test.each(['webhook', 'stripe', 'github', 'shopify', 'slack'])(
  '%s lists no broker setting as a missing input',
  (sender) => {
    const asked = planFor(sender).missing.map(({ input }) => input);
    expect(asked.filter((input) => /^source\.|retryRate|producerRetry|deadLetter|prefetch/.test(input))).toEqual([]);
  },
);

test("Stripe's idempotency keys protect calls to it, and not its webhooks", () => {
  const { profile, findings } = planFor('stripe', { 'effect.system': 'stripe' });
  expect(
    (['source', 'effect'] as const).map((role) => [
      role,
      profile.systems?.[role]?.name,
      profile.systems?.[role]?.hops.hop3,
    ]),
  ).toEqual([
    ['source', 'Stripe webhooks', 'left'],
    ['effect', 'Stripe API v1', 'removed-within-window'],
  ]);
  const assumed = findings.find(({ rule }) => rule === 'inputs.assumed')?.message;
  expect(assumed).toContain('source.lease 10 s');
  expect(assumed).toContain('effect.kind');
});

const readStableTime = ({ profile }: Plan): unknown => profile.inputs.get('producer.stableEventTime')?.value;

test.each(['stripe', 'stripe-webhooks'])('the events of %s keep their time, unless the user denies it', (sender) => {
  expect(readStableTime(planFor(sender))).toBe(true);
  expect(readStableTime(planFor(sender, { 'producer.stableEventTime': 'false' }))).toBe(false);
});

// Their manuals do not promise one time for all deliveries of an event.
test.each(['webhook', 'webhooks', 'github', 'shopify', 'slack', 'eventbridge'])(
  'the event time of %s is not assumed to be stable',
  (sender) => {
    expect(readStableTime(planFor(sender))).toBeUndefined();
  },
);

test('calling Stripe says nothing about the event time of the source', () => {
  expect(readStableTime(planFor('sqs', { 'effect.system': 'stripe' }))).toBeUndefined();
});

test.each([
  ['time-partitioned-inbox', true],
  ['inbox-table', false],
])("the SQL of Stripe's %s names the field with the event time: %s", (design, isNamed) => {
  const sql = renderDdl(planFor('stripe', { 'effect.system': 'postgres', design }), 'postgres');
  expect(sql.replaceAll('\n-- ', ' ').includes("Take the event time from the event's created field")).toBe(isNamed);
});
