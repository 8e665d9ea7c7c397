import { describe, expect, test } from 'vitest';
import { planOf } from '../model/given.ts';
import { type Files, review } from './laws/pull-request.ts';

const service = (facts: string, files: Files): Files => ({
  'services/billing.yaml': `database: postgres\ndesign: inbox-table\nthroughput: 50/s\n${facts}\n`,
  ...files,
});

describe('replication', () => {
  const broker = (replicas?: number, inSync?: number, state?: number): Files =>
    service('window: 8 d\nsource: kafka\nfrom: ../kafka', {
      'kafka/server.properties': Object.entries({
        'log.retention.hours': 120,
        'default.replication.factor': replicas,
        'min.insync.replicas': inSync,
        'offsets.topic.replication.factor': state,
      })
        .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}\n`))
        .join(''),
    });

  test.each([
    [3, 1],
    [2, 1],
    [1, 1],
    [1, 2],
    [undefined, 1],
    [1, undefined],
    [3, undefined],
  ])('a factor of %s with %s in sync fails after 3 with 2', async (replicas, inSync) => {
    expect(await review(broker(3, 2), broker(replicas, inSync))).toMatchObject({
      code: 1,
      regressions: ['baseline.messages-at-risk'],
    });
  });

  test.each([
    ['one replica in sync', broker(3, 1), broker(1, 1)],
    ['offsets on one replica', broker(3, undefined, 1), broker(1, undefined, 1)],
  ])('a factor of 1 does not clear the failure on %s', async (_, base, head) => {
    expect([(await review(base, base)).code, (await review(base, head)).code]).toEqual([1, 1]);
  });

  test.each([
    ['fewer spare replicas', broker(5, 3), broker(3, 2)],
    ['more replicas', broker(1), broker(3, 2)],
    ['a single broker that stays one', broker(1, undefined, 1), broker(1, undefined, 1)],
  ])('%s pass', async (_, base, head) => {
    expect(await review(base, head)).toMatchObject({ code: 0, regressions: [] });
  });

  test('a JetStream stream that drops to one replica fails', async () => {
    const stream = (replicas: number): Files =>
      service('window: 8 d\nfrom: ../nats', {
        'nats/stream.json': JSON.stringify({
          name: 'ORDERS',
          subjects: ['orders.>'],
          max_age: 432e12,
          duplicate_window: 120e9,
          num_replicas: replicas,
        }),
      });
    const { code, comment } = await review(stream(3), stream(1));
    expect(code).toBe(1);
    expect(comment).toContain('the replication factor falls from 3 to 1');
  });
});

test.each([
  [
    'producer.retries-end-first',
    'producer.clientRetries',
    '2',
    { 'source.kind': 'log', 'producer.idempotent': 'true', 'horizons.producerRetry': '2 min' },
  ],
  [
    'lease.slow-blocks-buffer',
    'consumer.prefetch',
    '50',
    {
      'source.system': 'rabbitmq',
      'source.lease': '30 min',
      'consumer.workTime': '10 ms',
      'consumer.slowTime': '1 h',
      'consumer.slowShare': '0.001%',
    },
  ],
])('%s stays when %s goes from %s to 0', (rule, path, bad, given) => {
  for (const value of [bad, '0'])
    expect(planOf({ ...given, [path]: value }).findings.map((finding) => finding.rule)).toContain(rule);
});

describe('an exactly-once subscription', () => {
  const subscription = (seconds: number): Files =>
    service('window: 15 d\nfrom: ../infra', {
      'infra/main.tf': `resource "google_pubsub_subscription" "billing" {
  name                         = "billing"
  topic                        = "orders"
  ack_deadline_seconds         = ${seconds}
  enable_exactly_once_delivery = true
}`,
    });

  test.each([
    [300, 10, ['baseline.messages-at-risk']],
    [30, 10, ['baseline.messages-at-risk']],
    [10, 30, []],
    [300, 60, []],
  ])('an ack deadline that goes from %s s to %s s has the regressions %j', async (before, after, regressions) => {
    expect(await review(subscription(before), subscription(after))).toMatchObject({
      code: regressions.length,
      regressions,
    });
  });
});
