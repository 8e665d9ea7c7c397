import { describe, expect, test } from 'vitest';
import { type Plan, renderText } from '../../../src/index.ts';
import { assessProtection } from '../../../src/model/index.ts';
import { planPreset } from '../../ddl/plans.ts';
import { type Given, planOf } from '../given.ts';

const [hour, day] = [3600, 86_400];

const planFor = (sender: string, given: Given): Plan =>
  planOf({ 'source.system': sender, 'workload.throughput': '1/s', ...given });
const summarize = (plan: Plan): string => renderText(plan).replaceAll(/\s+/g, ' ');
const levelOf = (plan: Plan, rule: string) => plan.findings.find((finding) => finding.rule === rule)?.level;

describe('an outage', () => {
  test.each<[string, Given, number]>([
    // Three timeouts of 3 s, and waits of 0, 1 and 5 min.
    ['slack', { 'horizons.outage': '2 h' }, 2 * hour - 369],
    ['slack', { 'horizons.outage': '2 d', 'horizons.redelivery': '24 h' }, day],
    ['github', { 'horizons.outage': '2 h' }, 2 * hour],
    ['stripe', { 'horizons.outage': '4 d' }, day + 10],
    ['webhook', { 'horizons.outage': '10 h', 'horizons.redelivery': '8 h' }, 2 * hour],
    ['eventbridge-classic', { 'horizons.outage': '2 d' }, day],
    ['eventbridge-custom-bus', { 'horizons.outage': '1 h' }, hour - 300],
  ])('that outlasts the retries of %s (%j) loses %d messages', (sender, given, lost) => {
    const plan = planFor(sender, given);
    expect(plan.figures.get('loss.outage')?.value).toBe(lost);
    expect(levelOf(plan, 'outage.exceeds-retries')).toBe('failure');
    expect(plan.horizons.map(({ id }) => id)).not.toContain('outage');
  });

  test('has its loss and fix in the summary, which does not list a redelivery after it as covered', () => {
    const summary = summarize(planFor('slack', { 'effect.system': 'postgres', 'horizons.outage': '2 h' }));
    expect(summary).toContain('An outage of 2 h loses 6,831 msg');
    expect(summary).toContain('Fetch missed events from the sender, or store them first');
    expect(summary).not.toContain('a redelivery after an outage');
  });

  test.each([
    ['small-webhooks', ((4 * day - 8 * hour) * 1e6) / (365 * day)],
    ['webhook-ledger', 1_160_000],
  ])('of 4 d loses webhooks in %s', (preset, lost) => {
    const plan = planPreset(preset, { horizons: { outage: '4 d' } });
    expect((plan.figures.get('loss.outage')?.value ?? 0) / lost).toBeCloseTo(1);
  });

  test.each<[string, Given]>([
    ['slack', { 'horizons.outage': '5 min' }],
    ['github', { 'horizons.outage': 'none' }],
    ['eventbridge-classic', { 'horizons.outage': '2 d', 'horizons.deadLetter': '4 d' }],
    ['sqs-standard', { 'horizons.outage': '2 h', 'horizons.deadLetter': 'none' }],
    ['pubsub', { 'horizons.outage': '2 h', 'source.pushes': 'true', 'source.deliveries': '5' }],
  ])('loses nothing on %s with %j', (sender, given) => {
    expect(levelOf(planFor(sender, given), 'outage.exceeds-retries')).toBeUndefined();
  });

  test('delays a redelivery no longer than the sender retries, however slowly it drains', () => {
    const plan = planFor('slack', { 'horizons.outage': '5 min', 'consumer.drainRate': '1.1/s' });
    expect(plan.figures.get('horizon.outage')?.value).toBe(369);
  });
});

describe('without a retry', () => {
  const crashes: Given = { 'consumer.crashRate': '2/day' };
  const once: Given = { ...crashes, 'source.deliveries': '1' };

  test.each<[string, Given, number]>([
    ['github', crashes, 2],
    ['github', { ...crashes, 'consumer.concurrency': '8' }, 16],
    ['github', { 'consumer.errorRate': '1%' }, 864],
    ['github', { 'consumer.workTime': '5 s', 'consumer.functionTimeout': '3 s' }, day],
    ['webhook', once, 2],
    ['jetstream', { ...once, 'horizons.deadLetter': 'none' }, 2],
  ])('%s with %j loses up to %d messages a day', (sender, given, lost) => {
    const plan = planFor(sender, given);
    expect(plan.figures.get('loss.notRetried')?.value).toBeCloseTo(lost);
    expect(levelOf(plan, 'delivery.not-retried')).toBe('warning');
  });

  test('an interrupted call is lost, not repeated', () => {
    const summary = summarize(planFor('github', { ...crashes, 'effect.kind': 'external-call' }));
    expect(summary).toContain('lose up to 2 msg/day. Fix: Fetch missed events');
    expect(summary).not.toContain('repeated');
  });

  test('a dead-letter queue keeps the message', () => {
    expect(levelOf(planFor('sqs-standard', once), 'delivery.not-retried')).toBeUndefined();
  });
});

test('both kinds of loss are risks that are compared with a baseline', () => {
  const given = { 'horizons.outage': '1 h', 'consumer.crashRate': '2/day', 'effect.kind': 'external-call' };
  const { risks } = assessProtection(planFor('github', { ...given, design: 'claim' }));
  expect(risks.map(({ messages, unit }) => [messages, unit])).toEqual([
    [3600, 'msg'],
    [2, 'msg/day'],
  ]);
});
