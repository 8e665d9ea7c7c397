import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { parseBroker } from '../../../src/tools/drill/brokers/address.ts';
import { openBroker } from '../../../src/tools/drill/brokers/index.ts';
import { newSpaceName } from '../../../src/tools/connections/scratch-name.ts';
import type { Given } from '../../model/given.ts';
import { services } from '../../services.ts';
import { expectAgreement, predict } from './agreement.ts';
import { listDuplicates, runTestScenario } from './scenario.ts';

describe.concurrent('acknowledgement deadlines', { timeout: 300_000 }, () => {
  const buffered = { broker: services.nats, queue: { partitions: 1, lease: 5 }, lanes: 4 };

  test('a prefetch above the safe size repeats most of a backlog', async () => {
    const backlog = 50;
    const outcome = await runTestScenario({
      ...buffered,
      handler: { before: 0.5, prefetch: 18 },
      messagesPerLane: backlog,
    });
    const given: Given = {
      'workload.throughput': '1000/s',
      'source.lease': '5 s',
      'consumer.instances': '1',
      'consumer.workTime': '500 ms',
      'consumer.prefetch': '18',
    };
    // The first messages finish in time. All others wait behind a full buffer.
    expectAgreement(
      listDuplicates(outcome),
      (backlog - predict('lease.safePrefetch', given)) * predict('lease.bufferRepeats', given),
    );
    expect(outcome.missing).toBe(0);
  });

  test('a safe prefetch repeats nothing', async () => {
    const outcome = await runTestScenario({ ...buffered, handler: { before: 0.5, prefetch: 5 }, messagesPerLane: 40 });
    expect(outcome).toMatchObject({ appliedTwice: 0, missing: 0 });
  });

  // Ten slow messages are delivered at 0, 3 and 6 s, and first acknowledged at 7.5 s.
  test.each([
    ['JetStream', 5, 20, services.nats],
    ['JetStream', 2, 10, services.nats],
    ['Redis Streams', 5, 20, services.redis],
  ])(
    'on %s with a limit of %i deliveries, slow messages cause %i duplicates',
    async (_, deliveries, appliedTwice, broker) => {
      const outcome = await runTestScenario({
        broker,
        queue: { partitions: 1, lease: 3, deliveries },
        handler: { concurrency: 70, prefetch: 80, slow: { every: 5, seconds: 7.5 } },
        messagesPerLane: 50,
      });
      expect(outcome).toMatchObject({ appliedTwice, missing: 0 });
      const planned = predict('duplicates.leaseExpiry', {
        'workload.throughput': '50/day',
        'source.lease': '3 s',
        'source.deliveries': `${deliveries}`,
        'consumer.instances': '1',
        'consumer.concurrency': '70',
        'consumer.prefetch': '80',
        'consumer.workTime': '10 ms',
        'consumer.slowShare': '20%',
        'consumer.slowTime': '7.5 s',
      });
      expect(planned).toBeCloseTo(appliedTwice);
    },
  );

  test('without XAUTOCLAIM, Redis never redelivers the entries of a dead consumer', async () => {
    const outcome = await runTestScenario({
      broker: services.redis,
      handler: { concurrency: 10, prefetch: 10, slow: { every: 1, seconds: 600 } },
      messagesPerLane: 10,
      fault: 'kill',
      trigger: { received: 10 },
      idleTimeout: 2,
    });
    expect(outcome).toMatchObject({ redelivered: 0, missing: 10, isUnfinished: true });
  });

  test.for<[number, number]>([
    [60, 10],
    [0.5, 20],
  ])(
    'with a duplicate window of %d s, JetStream stores %i messages when 10 are retried after 3 s',
    async ([window, stored], context) => {
      const broker = await openBroker(parseBroker(services.nats));
      const queue = `${newSpaceName()}_0`;
      const messages = Array.from({ length: 10 }, (_, message) => ({ message, partition: 0, isResend: false }));
      try {
        await broker.create([queue], { partitions: 1, window });
        await broker.publish(queue, messages);
        await sleep(3000);
        await broker.publish(queue, messages);
        await sleep(500);
        // Concurrent tests reset the assertion count of the global expect while this one waits.
        context.expect(await broker.backlog(queue)).toBe(stored);
      } finally {
        await broker.remove([queue]);
        await broker.close();
      }
    },
  );
});
