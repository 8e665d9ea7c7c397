import { describe, expect, test } from 'vitest';
import type { AckPolicy } from '../../../src/tools/drill/consumer/config.ts';
import type { Given } from '../../model/given.ts';
import { services } from '../../services.ts';
import { expectAgreement, predict } from './agreement.ts';
import { listDuplicates, listRedeliveries, runTestScenario } from './scenario.ts';

const lanes = 20;
const kill = { fault: 'kill', lanes } as const;
const topic = { ...kill, broker: services.kafka, queue: { kind: 'log', partitions: 1, fetch: 10 } } as const;
const backlog: Given = { 'workload.throughput': '1000/s', 'consumer.instances': '1' };

describe('a killed consumer', { timeout: 300_000 }, () => {
  test.concurrent.each([
    ['RabbitMQ', services.rabbitmq, services.postgres],
    ['Redis Streams', services.redis, services.mariadb],
  ])('on %s repeats half an acknowledgement batch', async (_, broker, database) => {
    const outcome = await runTestScenario({
      ...kill,
      broker,
      database,
      // Long enough that only the entries of the killed consumer expire.
      queue: { partitions: 1, lease: 35 },
      idleTimeout: 60,
      handler: { prefetch: 15, before: 0.5, ack: { by: 'count', messages: 10 } },
      messagesPerLane: 35,
      trigger: { processed: lanes * 12 },
    });
    const given = {
      ...backlog,
      'consumer.workTime': '500 ms',
      'consumer.prefetch': '15',
      'consumer.acknowledge': 'batch',
      'consumer.batch': '10',
    };
    expectAgreement(listDuplicates(outcome), predict('crash.duplicates', given));
    expectAgreement(listRedeliveries(outcome), predict('crash.redelivered', given));
    expect(outcome.missing).toBe(0);
  });

  test.concurrent(
    'repeats only the messages between effect and acknowledgement, but its whole buffer is redelivered',
    async () => {
      const outcome = await runTestScenario({
        ...kill,
        broker: services.rabbitmq,
        handler: { concurrency: 2, prefetch: 4, before: 4.2, after: 1.8 },
        lanes: 40,
        messagesPerLane: 8,
        trigger: { seconds: 2 },
      });
      const given: Given = {
        ...backlog,
        'consumer.concurrency': '2',
        'consumer.prefetch': '4',
        'consumer.workTime': '6 s',
        'consumer.acknowledgeTime': '1.8 s',
      };
      expectAgreement(listDuplicates(outcome), predict('crash.duplicates', given));
      expectAgreement(listRedeliveries(outcome), predict('crash.redelivered', given));
      expect(outcome.missing).toBe(0);
    },
  );

  test.concurrent('on Kafka replays half a poll of a backlog', async () => {
    const handler = { before: 0.4, ack: { by: 'fetch', messages: 10 } } as const;
    const outcome = await runTestScenario({ ...topic, handler, messagesPerLane: 30 });
    const given = {
      ...backlog,
      'source.kind': 'log',
      'consumer.commitBy': 'fetch',
      'consumer.fetch': '10',
      'consumer.workTime': '400 ms',
    };
    expectAgreement(listDuplicates(outcome), predict('rebalance.replayMean', given));
    expect(outcome.missing).toBe(0);
  });

  test.concurrent('on Kafka replays at most one record if it commits each', async () => {
    const outcome = await runTestScenario({ ...topic, lanes: 4, rate: 5 });
    expect(Math.max(...listDuplicates(outcome))).toBeLessThanOrEqual(1);
    expect(outcome.missing).toBe(0);
  });

  test.concurrent.each([
    ['RabbitMQ', services.rabbitmq],
    ['JetStream', services.nats],
    ['Valkey', services.valkey],
    ['the embedded broker', 'embedded'],
  ])('on %s uses up the delivery limit of messages that it never processed', async (_, broker) => {
    const outcome = await runTestScenario({
      broker,
      queue: { partitions: 1, deliveries: 2, lease: 3 },
      handler: { concurrency: 20, prefetch: 20, slow: { every: 1, seconds: 600 } },
      messagesPerLane: 20,
      fault: 'kill',
      repetitions: 2,
      trigger: { received: 20 },
    });
    expect(outcome).toMatchObject({ appliedTwice: 0, deadLettered: 20, missing: 0 });
  });
});

// These need a steady load, so they do not run while other tests start processes.
describe('a killed consumer under steady load', { timeout: 300_000 }, () => {
  test.concurrent('on JetStream repeats half an acknowledgement interval', async () => {
    const outcome = await runTestScenario({
      ...kill,
      broker: services.nats,
      queue: { partitions: 1, lease: 16 },
      handler: { concurrency: 4, prefetch: 100, ack: { by: 'timer', seconds: 10 } },
      rate: 1,
      trigger: { seconds: 11 },
    });
    const given = { 'workload.throughput': '1/s', 'consumer.instances': '1', 'consumer.acknowledgeInterval': '10 s' };
    expectAgreement(listDuplicates(outcome), predict('crash.duplicates', given));
    expect(outcome.missing).toBe(0);
  });

  test.concurrent.each<[string, AckPolicy, Given]>([
    ['interval', { by: 'timer', seconds: 10 }, { 'consumer.commitInterval': '10 s' }],
    ['count', { by: 'count', messages: 10 }, { 'consumer.commitEvery': '10' }],
  ])('on Kafka replays half the commit %s', async (_, ack, given) => {
    const outcome = await runTestScenario({ ...topic, handler: { ack }, rate: 1, trigger: { seconds: 11 } });
    expectAgreement(
      listDuplicates(outcome),
      predict('rebalance.replayMean', { 'source.kind': 'log', 'workload.throughput': '1/s', ...given }),
    );
    expect(outcome.missing).toBe(0);
  });
});
