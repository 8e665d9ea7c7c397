import type { Given } from '../given.ts';

const claim: Given = {
  'source.lease': '30 s',
  'source.deliveries': '5',
  'consumer.workTime': '5 s',
  'inbox.claim.expiry': '1 min',
};
const limited: Given = { 'inbox.memory': '1 GB', 'inbox.window': '7 d' };
const clickhouse: Given = { 'effect.dedupBlocks': '10,000', 'horizons.redelivery': '5 min' };

interface MemoryCase {
  readonly rule: string;
  readonly speaks: Given;
  readonly silent: Given;
  readonly says: string;
}

/** What remembers ids, and what ends it. */
export const memoryCases: readonly MemoryCase[] = [
  {
    rule: 'claim.outlives-redelivery',
    speaks: { ...claim, 'inbox.claim.expiry': '1 h' },
    silent: claim,
    says: '2 min after the first delivery',
  },
  {
    rule: 'claim.shorter-than-work',
    speaks: { ...claim, 'source.deliveries': '10', 'inbox.claim.expiry': '10 s', 'consumer.workTime': '60 s' },
    silent: claim,
    says: 'Up to 6 workers',
  },
  {
    rule: 'inbox.key-without-handler',
    speaks: { 'workload.throughput': '10/s', 'workload.handlers': '4', 'inbox.uniqueColumns': '[message_id]' },
    silent: { 'workload.handlers': '4', 'inbox.uniqueColumns': '[message_id, consumer_group]' },
    says: '2,592,000 msg/day',
  },
  {
    rule: 'inbox.refuses-writes',
    speaks: { ...limited, 'inbox.eviction': 'noeviction' },
    silent: { ...limited, 'inbox.eviction': 'noeviction', 'inbox.memory': '8 GB' },
    says: 'of writes fail',
  },
  {
    rule: 'window.eviction-first',
    speaks: { ...limited, 'inbox.eviction': 'volatile-ttl' },
    silent: { ...limited, 'inbox.eviction': 'volatile-ttl', 'inbox.memory': '8 GB' },
    says: 'reliably for only',
  },
  {
    rule: 'inbox.generation-period-unknown',
    speaks: { 'inbox.generations': '2', 'inbox.window': '24 h' },
    silent: { 'inbox.generations': '2', 'inbox.generationPeriod': '12 h' },
    says: 'assumes 12 h',
  },
  {
    rule: 'broker.dedup-ceiling',
    speaks: { 'workload.throughput': '250/s', 'workload.peakFactor': '2', 'producer.system': 'sqs-fifo' },
    silent: {
      'workload.throughput': '250/s',
      'workload.peakFactor': '2',
      'producer.system': 'sqs-fifo',
      'producer.sendBatch': '10',
    },
    says: '300 msg/s at the current batch size, 3,000 msg/s in full batches. A standard queue',
  },
  {
    rule: 'effect.block-window-too-short',
    speaks: clickhouse,
    silent: { ...clickhouse, 'consumer.batch': '1000 msg' },
    says: 'for 1 min 40 s',
  },
  {
    rule: 'effect.token-of-another-batch',
    speaks: { 'effect.tokenOf': 'redelivered-batch', 'consumer.batch': '1,000 msg', 'source.deliveries': '5' },
    silent: { 'effect.tokenOf': 'held-batch', 'consumer.batch': '1,000 msg', 'source.deliveries': '5' },
    says: '4,000 msg',
  },
  {
    rule: 'effect.repeats-until-later',
    speaks: {
      'effect.system': 'clickhouse-replacing',
      'source.order': 'none',
      'observed.unique': '480M msg',
      'observed.deliveries': '1.2 billion msg',
    },
    silent: { 'effect.repeatsGo': 'at-write' },
    says: '1,200,000,000 rows',
  },
];
