import { describe, expect, test } from 'vitest';
import { type Given, log, planOf } from '../given.ts';

const valueOf = (given: Given, id: string): number => planOf(given).figures.get(id)?.value ?? Number.NaN;
const rulesOf = (given: Given): readonly string[] => planOf(given).findings.map(({ rule }) => rule);

const [minute, hour] = [60, 3600];

describe('the broker retains', () => {
  const stream: Given = { 'workload.throughput': '10,000/s', 'producer.system': 'jetstream' };

  test.each([
    ['1 h', 36e6, 4.3e9, 5.8e9],
    ['2 min', 1.2e6, 0.14e9, 0.19e9],
  ])('for %s %d ids, %d to %d B on each replica', (window, ids, low, high) => {
    const given = { ...stream, 'producer.brokerWindow': window };
    expect(valueOf(given, 'design.brokerDedup.rows')).toBe(ids);
    expect(valueOf(given, 'design.brokerDedup.bytes')).toBeGreaterThan(low);
    expect(valueOf(given, 'design.brokerDedup.bytes')).toBeLessThan(high);
    const three = { ...given, 'source.replicas': '3' };
    expect(valueOf(three, 'design.brokerDedup.bytes') / valueOf(given, 'design.brokerDedup.bytes')).toBeCloseTo(3, 9);
  });
});

describe('a claim with an expiry', () => {
  const claim: Given = { 'source.lease': '30 s', 'source.deliveries': '5' };

  test('of 1 h outlasts five deliveries 30 s apart, and the message is lost', () => {
    const given = { ...claim, 'inbox.claim.expiry': '1 h' };
    expect(valueOf(given, 'claim.lastRetry')).toBe(2 * minute);
    expect(rulesOf(given)).toContain('claim.outlives-redelivery');
    expect(rulesOf({ ...given, 'inbox.claim.expiry': '119 s' })).not.toContain('claim.outlives-redelivery');
    expect(rulesOf({ ...given, 'inbox.claim.expiry': '120 s' })).toContain('claim.outlives-redelivery');
  });

  test('of 10 s lets six attempts with 60 s of processing run at once', () => {
    const given = { 'source.lease': '5 s', 'inbox.claim.expiry': '10 s', 'consumer.workTime': '60 s' };
    expect(valueOf(given, 'claim.atOnce')).toBe(6);
  });

  test('that starts on receipt must also last for the wait in the buffer', () => {
    const given = {
      'inbox.claim.expiry': '60 s',
      'consumer.workTime': '10 s',
      'consumer.prefetch': '20 msg',
      'consumer.concurrency': '2',
    };
    expect(valueOf(given, 'claim.atOnce')).toBe(1);
    // 18 messages before it in two handlers, and its own work: 100 s.
    expect(valueOf({ ...given, 'inbox.claim.from': 'receive' }, 'claim.atOnce')).toBe(2);
  });
});

test('four consumer groups that share one key skip each message three times', () => {
  const given = { 'workload.throughput': '10/s', 'workload.handlers': '4', 'inbox.uniqueColumns': '[message_id]' };
  expect(valueOf(given, 'inbox.lostHandlings')).toBe(2_592_000);
  expect(valueOf({ ...given, 'inbox.uniqueColumns': '[message_id, consumer_id]' }, 'inbox.lostHandlings')).toBeNaN();
});

test('a sender whose keys expire after 1 h limits every later window, including 24 h at the provider', () => {
  const given = {
    'producer.keyLifetime': '1 h',
    'effect.kind': 'external-call',
    'effect.transactional': 'no',
    'effect.idempotencyKeyWindow': '24 h',
    'producer.brokerWindow': '2 h',
  };
  for (const id of ['window.effective', 'keys.window', 'broker.window']) expect(valueOf(given, id), id).toBe(hour);
  expect(planOf(given).window?.limitedBy).toBe('producer.keyLifetime');
});

describe('a warehouse that deduplicates inserts', () => {
  const inserts: Given = {
    'workload.throughput': '10,000/s',
    'consumer.batch': '1,000 msg',
    'effect.system': 'clickhouse',
  };

  test('detects a repeated insert until its block limit or its time limit is reached', () => {
    expect(valueOf(inserts, 'effect.dedupWindow')).toBe(1000);
    expect(valueOf({ ...inserts, 'consumer.batch': '100,000 msg' }, 'effect.dedupWindow')).toBe(hour);
  });

  test('uses one block for each partition that an insert touches', () => {
    expect(valueOf({ ...inserts, 'effect.blocksPerInsert': '4' }, 'effect.dedupWindow')).toBe(250);
  });

  test('does not detect a batch that a redelivery regroups: 4,000 extra rows with a message that always fails', () => {
    const given = { ...inserts, 'effect.tokenOf': 'redelivered-batch', 'source.deliveries': '5' };
    expect(valueOf(given, 'effect.dedupWindow')).toBe(0);
    expect(valueOf(given, 'effect.repeatedByLostAnswer')).toBe(4000);
  });

  test('that merges later holds the rows of 1.2 billion deliveries of 480 million messages until then', () => {
    const given = {
      'effect.system': 'clickhouse-replacing',
      'observed.unique': '480M msg',
      'observed.deliveries': '1.2 billion msg',
    };
    expect(valueOf(given, 'observed.rowsStored')).toBe(1.2e9);
    expect(valueOf({ ...given, 'effect.repeatsGo': 'at-write' }, 'observed.rowsStored')).toBe(480e6);
  });
});

describe('the retention of the source', () => {
  test.each([
    ['52 MB/s', 165],
    ['123 MB/s', 70],
  ])('of 8 GiB, shared with other writers of %s, is %d s', (other, seconds) => {
    const given = { ...log, 'source.partitions': '1', 'source.retentionBytes': '8 GiB', 'source.otherBytes': other };
    expect(Math.round(valueOf(given, 'retention.effective'))).toBe(seconds);
  });

  test('is the shortest of its limits, with the size limit applied to each partition', () => {
    const given: Given = {
      ...log,
      'source.partitions': '12',
      'source.retention': '7 d',
      'source.retentionBytes': '1 GB',
      'source.messageSize': '1 kB',
    };
    expect(valueOf(given, 'retention.effective')).toBe(120_000);
    expect(valueOf({ ...given, 'source.retentionOf': 'stream' }, 'retention.effective')).toBe(10_000);
    expect(valueOf({ ...given, 'source.retentionCount': '360,000 msg' }, 'retention.effective')).toBe(hour);
  });

  test('loses the messages that expire during an outage', () => {
    const given = { 'source.retentionCount': '360,000 msg', 'horizons.outage': '2 h' };
    expect(valueOf(given, 'retention.lostByOutage')).toBe(360_000);
    expect(rulesOf(given)).toContain('outage.exceeds-retention');
  });
});

describe('a FIFO queue of Amazon SQS', () => {
  const queue: Given = { 'producer.system': 'sqs-fifo', 'workload.throughput': '1,000/s' };

  test('accepts 300 sends per second, or 3,000 messages in batches of ten', () => {
    expect(valueOf(queue, 'broker.ceiling')).toBe(300);
    expect(rulesOf(queue)).toContain('broker.dedup-ceiling');
    const inTens = { ...queue, 'producer.sendBatch': '10' };
    expect(valueOf(inTens, 'broker.ceiling')).toBe(3000);
    expect(rulesOf(inTens)).not.toContain('broker.dedup-ceiling');
    expect(rulesOf({ ...inTens, 'workload.peakFactor': '4' })).toContain('broker.dedup-ceiling');
  });
});
