import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { parseBroker } from '../../../../src/tools/drill/brokers/address.ts';
import { openBroker } from '../../../../src/tools/drill/brokers/index.ts';
import { services } from '../../../services.ts';
import { predict } from '../agreement.ts';
import { startJava } from './java.ts';
import { type Loss, startLossyProxy } from './lossy-proxy.ts';

const records = 200;
const failures = 10;

test.for([
  { idempotent: false, lostAcks: 10, duplicates: 10 },
  { idempotent: false, lostAcks: 4, duplicates: 4 },
  { idempotent: true, lostAcks: 10, duplicates: 0 },
])(
  'Kafka stores $duplicates duplicates when $lostAcks of 10 failed sends lose only the acknowledgement (idempotent: $idempotent)',
  async ({ idempotent, lostAcks, duplicates }, { onTestFinished }) => {
    const losses = new Map<number, Loss>(
      Array.from({ length: failures }, (_, index) => [
        10 + 20 * index,
        index < lostAcks ? 'acknowledgement' : 'request',
      ]),
    );
    const proxy = await startLossyProxy(new URL(services.kafka), (request) => {
      const record = Number(/payment-(\d+);/.exec(request.toString('latin1'))?.[1]);
      const loss = losses.get(record);
      losses.delete(record);
      return loss;
    });
    const broker = await openBroker(parseBroker(services.kafka));
    const topic = `retries-${randomUUID()}`;
    onTestFinished(async () => {
      proxy.close();
      await broker.remove([topic]);
      await broker.close();
    });
    await broker.create([topic], { partitions: 1 });

    await startJava('RetryingProducer.java', [proxy.host, topic, String(records), String(idempotent)]).exited;

    expect(losses.size).toBe(0);
    expect(await broker.backlog(topic)).toBe(records + duplicates);
    const planned = predict('duplicates.producerRetry', {
      'workload.throughput': `${records}/day`,
      'producer.system': 'kafka',
      'producer.idempotent': String(idempotent),
      'producer.retryRate': `${(100 * failures) / records}%`,
      'producer.storedShare': `${(100 * lostAcks) / failures}%`,
    });
    expect(planned).toBeCloseTo(duplicates, 6);
  },
);
