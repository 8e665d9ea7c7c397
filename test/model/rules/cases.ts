import { type Given, log, unscaled } from '../given.ts';
import { memoryCases } from './retention-cases.ts';

/** One rule with a profile in which it speaks and one in which it is silent, told apart by what it is about. */
export interface RuleCase {
  readonly rule: string;
  readonly speaks: Given;
  readonly silent: Given;
  /** Words of its message. */
  readonly says: string;
}

const hourlyOnMysql = { 'inbox.store': 'mysql', design: 'time-partitioned-inbox', 'inbox.retention.partition': '1 h' };

const dumped = {
  ...log,
  'source.system': 'kafka',
  'source.partitions': '24',
  'effect.system': 'postgres',
  'workload.throughput': '2000/s',
  'effect.longestTransaction': '10 min',
};

const duplicates: Given = {
  'consumer.crashRate': '10/day',
  'consumer.unacked': '100 msg',
  'producer.retryRate': '0.1%',
};
const call: Given = { 'effect.kind': 'external-call', 'effect.transactional': 'false' };
const forgetful: Given = { ...call, 'effect.idempotencyKeyWindow': '1 d', 'horizons.deadLetter': '4 d' };
const brokerWrite: Given = { ...log, 'effect.kind': 'broker-write', 'effect.transactional': 'false' };
const practice = (name: string, bad: string, good: string, also: Given = {}): Pick<RuleCase, 'speaks' | 'silent'> => ({
  speaks: { ...duplicates, ...also, [`practices.${name}`]: bad },
  silent: { ...duplicates, ...also, [`practices.${name}`]: good },
});

const noneOfTheLongest: Given = {
  'horizons.outage': 'none',
  'horizons.replay': 'none',
  'horizons.deadLetter': 'none',
};

const resent: Given = { ...log, design: 'stored-offsets', 'producer.upstreamHorizon': '10 min' };

/** The window and its horizons. */
const window: readonly RuleCase[] = [
  {
    rule: 'window.resend-not-covered',
    speaks: { ...resent, 'inbox.shortWindow.length': '1 min' },
    silent: { ...resent, 'inbox.shortWindow.length': '12 min' },
    says: '1 min does not cover the longest resend delay (10 min)',
  },
  {
    rule: 'window.resend-delay-unknown',
    speaks: { ...log, design: 'stored-offsets', 'workload.throughput': '1000/s', 'producer.upstreamRetryRate': '1%' },
    silent: { ...resent, 'workload.throughput': '1000/s', 'producer.upstreamRetryRate': '1%' },
    says: '864,000 msg/day',
  },
  {
    // 12 partitions, each with one commit per 3.2 ms.
    rule: 'position.flush-ceiling',
    speaks: { ...log, ...unscaled, 'inbox.store': 'postgres', 'workload.throughput': '4000/s' },
    silent: { ...log, ...unscaled, 'inbox.store': 'postgres', 'workload.throughput': '3700/s' },
    says: 'only 3,750 msg/s',
  },
  {
    // 2,000 updates/s, each through 50,000 versions at 2.3 ms.
    rule: 'position.dead-rows',
    speaks: { ...dumped, 'inbox.messagesPerTransaction': '1' },
    silent: { ...dumped, 'inbox.messagesPerTransaction': '50' },
    says: 'roughly 4.6 more vCPUs',
  },

  {
    rule: 'window.redrive-not-covered',
    speaks: { ...resent, 'horizons.deadLetter': '3 d', 'effect.system': 'mongodb' },
    silent: { ...resent, 'horizons.deadLetter': '3 d', 'effect.system': 'postgres' },
    says: 'a redrive after 3 d',
  },
  {
    rule: 'reliance.offsets-not-comparable',
    ...practice('reliesOn', 'stored-position', 'keyed-inbox', { ...log, 'source.failover': 'yes' }),
    says: 'source.failover is yes',
  },
  {
    rule: 'outbox.relays-reorder',
    speaks: { 'outbox.relays': '3', 'outbox.claim': 'skip-locked' },
    silent: { 'outbox.relays': '3', 'outbox.claim': 'session-lock' },
    says: '3 relays',
  },
  {
    rule: 'design.unsuitable',
    speaks: { design: 'stored-offsets' },
    silent: { ...log, design: 'stored-offsets' },
    says: 'a partitioned log (it is a queue)',
  },
  {
    rule: 'design.keys-in-another-store',
    speaks: { ...duplicates, design: 'inbox-table', 'effect.system': 'postgres', 'inbox.store': 'mysql' },
    silent: { ...duplicates, 'effect.system': 'mysql', 'inbox.store': 'mariadb' },
    says: 'A crash puts up to 100 msg (1,000 msg/day)',
  },
  {
    rule: 'design.table-exceeds-memory',
    speaks: { ...log, 'inbox.store': 'redis', 'producer.upstreamHorizon': '1 h', 'inbox.memory': '1 MB' },
    silent: { ...log, 'inbox.store': 'redis', 'producer.upstreamHorizon': '1 h', 'inbox.memory': '1 GB' },
    says: '1 MB of memory',
  },
  {
    rule: 'inbox.cleanup-unsupported',
    speaks: { 'effect.system': 'mongodb', 'inbox.retention.kind': 'drop-partitions' },
    silent: { 'effect.system': 'mongodb', 'inbox.retention.kind': 'ttl' },
    says: 'MongoDB has no time partitions',
  },
  {
    rule: 'window.not-covered',
    speaks: { 'inbox.window': '5 min', 'horizons.outage': '2 h' },
    silent: { 'inbox.window': '4 h', 'horizons.outage': '2 h' },
    says: '2 h',
  },
  { rule: 'window.no-horizon', speaks: {}, silent: { 'horizons.redelivery': '1 d' }, says: 'how late a duplicate' },
  {
    rule: 'window.far-too-long',
    speaks: { ...noneOfTheLongest, 'inbox.window': '90 d', 'horizons.redelivery': '3 d' },
    silent: { 'inbox.window': '90 d', 'horizons.redelivery': '3 d' },
    says: '30 times',
  },
  {
    rule: 'window.count-limit-first',
    speaks: { 'inbox.countLimit': '1,048,576 msg', 'inbox.window': '24 h' },
    silent: { 'inbox.countLimit': '100M msg', 'inbox.window': '24 h' },
    says: '1,048,576 msg',
  },
  {
    rule: 'window.retention-first',
    speaks: { 'inbox.window': '23 h', 'inbox.rowRetention': '60 s' },
    silent: { 'inbox.window': '23 h', 'inbox.rowRetention': '1 d' },
    says: '1,380 times',
  },
  {
    rule: 'window.swallows-resend',
    speaks: {
      'horizons.producerRetry': '75 s',
      'producer.brokerWindow': '120 s',
      'producer.resendsOnPurpose': 'true',
    },
    silent: { 'horizons.producerRetry': '75 s', 'producer.brokerWindow': '120 s' },
    says: 'silently dropped',
  },
  {
    rule: 'window.partition-far-longer',
    speaks: { 'inbox.window': '1 h', 'inbox.retention.kind': 'drop-partitions', 'inbox.retention.partition': '11 h' },
    silent: { 'inbox.window': '1 h', 'inbox.retention.kind': 'drop-partitions', 'inbox.retention.partition': '10 h' },
    says: 'A partition of 11 h',
  },
  {
    rule: 'window.too-many-partitions',
    speaks: { ...hourlyOnMysql, 'inbox.window': '400 d' },
    silent: { ...hourlyOnMysql, 'inbox.window': '300 d' },
    says: 'needs 9,649 partitions of 1 h, but MySQL allows 8,192',
  },
  {
    rule: 'window.maximum-age-is-the-bound',
    speaks: { 'horizons.retryDelays': '[30 s, 5 min]', 'horizons.maximumAge': '24 h' },
    silent: { 'horizons.retryDelays': '[30 s, 5 min]', 'horizons.maximumAge': '5 min' },
    says: '1 d',
  },
  {
    rule: 'drain.never-ends',
    speaks: { 'horizons.outage': '2 h', 'consumer.drainRate': '100/s' },
    silent: { 'horizons.outage': '2 h', 'consumer.drainRate': '200/s' },
    says: '100 msg/s',
  },
  {
    rule: 'consumer.drain-too-slow',
    speaks: { 'consumer.drainRate': '60/s' },
    silent: { 'consumer.drainRate': '120/s' },
    says: '60 msg/s of 100 msg/s',
  },
  {
    rule: 'outbox.relay-too-slow',
    speaks: { 'workload.throughput': '200/s', 'outbox.publishTime': '20 ms' },
    silent: { 'workload.throughput': '200/s', 'outbox.publishTime': '20 ms', 'outbox.relays': '5' },
    says: '540,000 rows per hour',
  },
  {
    rule: 'inbox.item-too-large',
    speaks: { 'inbox.store': 'dynamodb', 'inbox.rowSize': '450 kB' },
    silent: { 'inbox.store': 'dynamodb', 'inbox.rowSize': '400 KiB' },
    says: 'DynamoDB limit',
  },
  {
    rule: 'drain.unknown',
    speaks: { 'horizons.outage': '2 h' },
    silent: { 'horizons.outage': '2 h', 'consumer.drainRate': '200/s' },
    says: '2 h',
  },
  {
    rule: 'horizon.beyond-retention',
    speaks: { 'horizons.replay': '14 d', 'source.retention': '7 d' },
    silent: { 'horizons.replay': '7 d', 'source.retention': '7 d' },
    says: '14 d',
  },
  {
    rule: 'outage.exceeds-retries',
    speaks: { 'source.system': 'shopify', 'horizons.outage': '5 h' },
    silent: { 'source.system': 'shopify', 'horizons.outage': '3 h' },
    says: 'loses 360,500 msg',
  },
  {
    rule: 'consumer.skips-failed-messages',
    speaks: { 'source.system': 'spring-kafka', 'consumer.errorRate': '1%' },
    silent: { 'source.system': 'spring-kafka' },
    says: 'skips the record',
  },
  {
    rule: 'delivery.not-retried',
    speaks: { ...duplicates, 'source.system': 'github' },
    silent: { ...duplicates, 'source.system': 'slack' },
    says: 'up to 1,000 msg/day',
  },
  {
    rule: 'outage.exceeds-retention',
    speaks: { 'horizons.outage': '5 d', 'source.retention': '4 d' },
    silent: { 'horizons.outage': '1 d', 'source.retention': '4 d' },
    says: '5 d',
  },
];

/** What the broker and its leases do. */
const broker: readonly RuleCase[] = [
  {
    rule: 'outage.exceeds-broker-window',
    speaks: { 'horizons.outage': '1 h', 'producer.brokerWindow': '5 min', 'producer.requestTimeout': '30 s' },
    silent: { 'horizons.outage': '1 min', 'producer.brokerWindow': '5 min' },
    says: '3,000 msg',
  },
  {
    rule: 'outage.exceeds-transaction-timeout',
    speaks: { 'horizons.outage': '1 h', 'producer.transactionTimeout': '1 min' },
    silent: { 'horizons.outage': '30 s', 'producer.transactionTimeout': '1 min' },
    says: '1 h',
  },
  {
    rule: 'position.partition-ceiling',
    speaks: { ...log, ...unscaled, 'workload.throughput': '5000/s', 'effect.transactionTime': '4 ms' },
    silent: { ...log, ...unscaled, 'workload.throughput': '2000/s', 'effect.transactionTime': '4 ms' },
    says: '3,000 msg/s',
  },
  {
    rule: 'broker.window-too-short',
    speaks: { ...duplicates, 'producer.brokerWindow': '5 min', 'producer.upstreamHorizon': '1 h' },
    silent: { 'producer.brokerWindow': '2 h', 'producer.upstreamHorizon': '1 h' },
    says: '1 h',
  },
  {
    rule: 'broker.count-limit-first',
    speaks: { 'producer.brokerCountLimit': '1000 msg', 'producer.brokerWindow': '300 s' },
    silent: { 'producer.brokerCountLimit': '1M msg', 'producer.brokerWindow': '300 s' },
    says: '10 s',
  },
  {
    rule: 'broker.shard-quota',
    speaks: { ...log, 'source.system': 'kinesis', 'workload.throughput': '2001/s', 'source.partitions': '2' },
    silent: { ...log, 'source.system': 'kinesis', 'workload.throughput': '2000/s', 'source.partitions': '2' },
    says: '1,000 msg/s',
  },
  {
    rule: 'broker.narrow-scope',
    speaks: { 'producer.brokerWindow': '5 min', 'producer.brokerWindowScope': 'partition key' },
    silent: { 'producer.brokerWindow': '5 min', 'producer.brokerWindowScope': 'queue' },
    says: 'partition key',
  },
  {
    rule: 'broker.fixed-window-accepts-again',
    speaks: { 'producer.brokerWindow': '2 min', 'producer.repeatPeriod': '1 min' },
    silent: { 'producer.brokerWindow': '2 min', 'producer.repeatPeriod': '1 min', 'producer.windowSliding': 'yes' },
    says: '720/day',
  },
  {
    rule: 'broker.sliding-window-never-ends',
    speaks: { 'producer.brokerWindow': '2 min', 'producer.repeatPeriod': '1 min', 'producer.windowSliding': 'yes' },
    silent: { 'producer.brokerWindow': '2 min', 'producer.repeatPeriod': '3 min', 'producer.windowSliding': 'yes' },
    says: '1,440/day',
  },
  {
    rule: 'broker.window-is-a-session',
    speaks: { 'producer.system': 'kafka' },
    silent: { 'producer.system': 'sqs-fifo' },
    says: 'producer session',
  },
  {
    rule: 'broker.window-is-a-sequence',
    speaks: { 'producer.system': 'pulsar' },
    silent: { 'producer.system': 'sqs-fifo' },
    says: 'producer name',
  },
  {
    rule: 'broker.dedup-not-switched-on',
    speaks: { ...duplicates, 'producer.system': 'pulsar' },
    silent: { ...duplicates, 'producer.system': 'pulsar', 'producer.brokerWindow': '6 h' },
    says: 'enabled explicitly',
  },
  {
    rule: 'broker.dedup-is-not-exactly-once',
    ...practice('reliesOn', 'broker-dedup', 'keyed-inbox', { 'producer.brokerWindow': '5 min' }),
    says: '500 msg/day',
  },
];

/** One message in a hundred takes fifteen minutes. */
const slow: Given = { 'consumer.slowShare': '1%', 'consumer.slowTime': '900 s' };
const buffered: Given = { 'source.lease': '1 s', 'consumer.workTime': '40 ms', 'consumer.prefetch': '60 msg' };
const batched: Given = { 'consumer.acknowledge': 'batch', 'consumer.batch': '100 msg' };

/** What consumers can do, and what their leases and crashes bring back. */
const consumers: readonly RuleCase[] = [
  {
    rule: 'lease.shorter-than-work',
    speaks: { 'source.lease': '10 s', 'consumer.slowTime': '60 s', 'consumer.slowShare': '1%' },
    silent: { 'source.lease': '90 s', 'consumer.slowTime': '60 s', 'consumer.slowShare': '1%' },
    says: 'runs 6 times. This adds 432,000 msg/day',
  },
  {
    rule: 'consumer.poll-interval-below-work',
    speaks: { ...log, 'consumer.fetch': '500', 'consumer.workTime': '1 s', 'consumer.pollInterval': '300 s' },
    silent: { ...log, 'consumer.fetch': '500', 'consumer.workTime': '1 s', 'consumer.pollInterval': '500 s' },
    says: 'A poll of 500 messages takes 8 min 20 s',
  },
  {
    rule: 'consumer.run-exceeds-limit',
    speaks: { 'consumer.batch': '50', 'consumer.workTime': '1.5 s', 'consumer.functionTimeout': '30 s' },
    silent: { 'consumer.batch': '20', 'consumer.workTime': '1.5 s', 'consumer.functionTimeout': '30 s' },
    says: 'stopped after 20 msg',
  },
  {
    rule: 'consumer.shutdown-below-work',
    speaks: { 'consumer.workTime': '2 min', 'consumer.shutdownTimeout': '25 s' },
    silent: { 'consumer.workTime': '2 min', 'consumer.shutdownTimeout': '2 min' },
    says: 'runs for up to 2 min, but consumer.shutdownTimeout is 25 s',
  },
  {
    rule: 'consumer.errors-repeat-work',
    speaks: { 'consumer.batch': '10', 'consumer.errorRate': '1%', 'consumer.retryScope': 'batch' },
    silent: { 'consumer.batch': '10', 'consumer.errorRate': '1%', 'consumer.retryScope': 'item' },
    says: '4.5 messages on average',
  },
  {
    rule: 'lease.curve-below-work',
    speaks: { 'source.backoff': '[1 s, 5 s, 30 s]', 'consumer.slowTime': '8 s', 'consumer.slowShare': '1%' },
    silent: { 'source.backoff': '[10 s, 30 s]', 'consumer.slowTime': '8 s', 'consumer.slowShare': '1%' },
    says: 'takes 8 s, but source.backoff is 1 s',
  },
  {
    // Six times 30 s are 180 s: 179 s are too short.
    rule: 'lease.below-function',
    speaks: { 'source.lease': '179 s', 'consumer.functionTimeout': '30 s' },
    silent: { 'source.lease': '180 s', 'consumer.functionTimeout': '30 s' },
    says: '6 times',
  },
  {
    rule: 'lease.below-time-limit',
    speaks: { 'source.lease': '30 min', 'consumer.timeLimit': '1 h' },
    silent: { 'source.lease': '61 min', 'consumer.timeLimit': '1 h' },
    says: 'may run for 1 h (consumer.timeLimit), but --ack-timeout is 30 min',
  },
  {
    rule: 'lease.never-settles',
    speaks: {
      'source.lease': '10 s',
      'consumer.slowTime': '60 s',
      'consumer.slowShare': '1%',
      'source.lateAcknowledgement': 'refused',
    },
    silent: {
      'source.lease': '10 s',
      'consumer.slowTime': '60 s',
      'source.lateAcknowledgement': 'refused',
      'source.deliveries': '5',
    },
    says: 'no delivery limit',
  },
  {
    rule: 'lease.applied-and-given-up',
    speaks: { ...slow, 'source.lease': '30 s', 'source.deliveries': '3' },
    silent: { ...slow, 'source.lease': '30 s', 'source.deliveries': '40' },
    says: '86,400 msg/day',
  },
  {
    rule: 'lease.copies-jump',
    speaks: { 'source.lease': '30 s', 'consumer.slowTime': '89 s' },
    silent: { 'source.lease': '30 s', 'consumer.slowTime': '75 s' },
    says: 'about 3 times the visibility timeout',
  },
  {
    rule: 'lease.work-varies',
    speaks: { 'source.lease': '30 s', 'consumer.workTime': '10 s' },
    silent: { 'source.lease': '30 s', 'consumer.workTime': '5 s' },
    says: '0.0523',
  },
  {
    rule: 'lease.buffer-outlives-lease',
    speaks: { 'source.lease': '1 s', 'consumer.workTime': '40 ms', 'consumer.prefetch': '60 msg' },
    silent: { 'source.lease': '1 s', 'consumer.workTime': '40 ms', 'consumer.prefetch': '25 msg' },
    says: '25 msg',
  },
  {
    rule: 'lease.backlog-feeds-itself',
    speaks: { ...buffered, 'consumer.instances': '8' },
    silent: { ...buffered, 'consumer.instances': '40' },
    says: '17,280,000 msg/day',
  },
  {
    rule: 'lease.slow-blocks-buffer',
    speaks: { ...slow, 'source.lease': '30 s', 'consumer.prefetch': '300 msg' },
    silent: { ...slow, 'source.lease': '30 s', 'consumer.prefetch': '1 msg' },
    says: '300 msg',
  },
  {
    rule: 'lease.renewal-too-late',
    speaks: { 'source.lease': '30 s', 'consumer.renewEvery': '30 s' },
    silent: { 'source.lease': '30 s', 'consumer.renewEvery': '15 s' },
    says: 'every 30 s',
  },
  {
    rule: 'lease.deliveries-unlimited',
    speaks: { 'source.lease': '30 s' },
    silent: { 'source.lease': '30 s', 'source.retention': '4 d' },
    says: 'neither a delivery limit',
  },
  {
    rule: 'consumer.below-load',
    speaks: { 'consumer.workTime': '50 ms', 'consumer.instances': '4' },
    silent: { 'consumer.workTime': '50 ms', 'consumer.instances': '6' },
    says: '125%',
  },
  {
    rule: 'consumer.batch-above-prefetch',
    speaks: { ...batched, 'consumer.prefetch': '50 msg' },
    silent: { ...batched, 'consumer.prefetch': '200 msg' },
    says: '100 msg',
  },
  {
    rule: 'consumer.idle-handlers',
    speaks: { 'consumer.concurrency': '8', 'consumer.prefetch': '5 msg' },
    silent: { 'consumer.concurrency': '8', 'consumer.prefetch': '8 msg' },
    says: '5 msg',
  },
  {
    rule: 'commit.taken-as-backlog',
    speaks: { ...log, 'consumer.commitBy': 'fetch', 'consumer.fetch': '500 msg' },
    silent: {
      ...log,
      'consumer.commitBy': 'fetch',
      'consumer.fetch': '500 msg',
      'consumer.instances': '2',
      'consumer.workTime': '1 ms',
      'consumer.acknowledgeTime': '5 ms',
    },
    says: '249.5 msg',
  },
  {
    rule: 'crash.spends-deliveries',
    speaks: { 'source.deliveries': '3', 'consumer.prefetch': '20 msg' },
    silent: { 'source.deliveries': '3', 'consumer.prefetch': '1 msg' },
    says: '3 crashes in a row',
  },
];

/** The inbox and its clean-up. */
const inbox: readonly RuleCase[] = [
  {
    rule: 'inbox.partition-breaks-uniqueness',
    speaks: { 'inbox.retention.kind': 'drop-partitions', 'inbox.retention.partitionBy': 'arrival-time' },
    silent: { 'inbox.retention.kind': 'drop-partitions', 'inbox.retention.partitionBy': 'event-time' },
    says: 'Uniqueness is not enforced',
  },
  {
    rule: 'cleanup.drop-partitions-instead',
    speaks: { 'workload.throughput': '2000/s' },
    silent: { 'workload.throughput': '20/s' },
    says: '2,000 rows/s',
  },
  {
    rule: 'cleanup.cannot-keep-up',
    speaks: { 'inbox.retention.batch': '1000', 'inbox.retention.batchTime': '20 s' },
    silent: { 'inbox.retention.batch': '1000', 'inbox.retention.batchTime': '1 s' },
    says: '50 rows/s',
  },
  {
    rule: 'cleanup.cycle-exceeds-interval',
    speaks: {
      'inbox.retention.batch': '5000',
      'inbox.retention.batchTime': '20 s',
      'inbox.retention.batchesPerRun': '1',
      'inbox.retention.interval': '5 s',
    },
    silent: {
      'inbox.retention.batch': '5000',
      'inbox.retention.batchTime': '2 s',
      'inbox.retention.batchesPerRun': '1',
      'inbox.retention.interval': '5 s',
    },
    says: '20 s',
  },
  {
    rule: 'cleanup.budget-below-batch',
    speaks: { 'inbox.retention.timeBudget': '20 s', 'inbox.retention.batchTime': '35 s' },
    silent: { 'inbox.retention.timeBudget': '60 s', 'inbox.retention.batchTime': '35 s' },
    says: '35 s',
  },
  {
    rule: 'cleanup.backlog-never-drains',
    speaks: { 'inbox.rowsToday': '100M', 'inbox.retention.batch': '1000', 'inbox.retention.batchTime': '10 s' },
    silent: { 'inbox.rowsToday': '100M', 'inbox.retention.batch': '1000', 'inbox.retention.batchTime': '1 s' },
    says: 'never drains',
  },
  {
    rule: 'inbox.disk-fills-first',
    speaks: { 'inbox.rowSize': '120 B', 'inbox.freeDisk': '1 GB' },
    silent: { 'inbox.rowSize': '120 B', 'inbox.freeDisk': '100 GB' },
    says: '1 GB',
  },
  { rule: 'inbox.check-then-apply', ...practice('uniqueness', 'read-before-write', 'constraint'), says: '500 msg/day' },
  {
    rule: 'inbox.marker-before-effect',
    ...practice('marker', 'before-effect', 'same-transaction'),
    says: '500 msg/day',
  },
  { rule: 'inbox.marker-after-effect', ...practice('marker', 'after-effect', 'same-transaction'), says: '500 msg/day' },
  {
    rule: 'inbox.duplicate-not-acknowledged',
    ...practice('duplicates', 'rejected', 'acknowledged'),
    says: '9,140 msg/day',
  },
  { rule: 'inbox.set-never-expires', ...practice('expiry', 'none', 'each-key'), says: '8,640,000 rows' },
  {
    rule: 'outbox.never-cleaned',
    ...practice('expiry', 'none', 'each-key', { ...log, 'effect.kind': 'none' }),
    says: '8,640,000 rows',
  },
  { rule: 'inbox.set-expires-as-a-whole', ...practice('expiry', 'whole-set', 'each-key'), says: '60,480,000 rows' },
  { rule: 'fence.missing', ...practice('fence', 'none', 'conditional-update', log), says: '250 msg' },
];

/** Keys, progress, producers, transactions, the outbox. */
const practices: readonly RuleCase[] = [
  { rule: 'key.broker-assigned', ...practice('key', 'broker-assigned', 'business'), says: '8,640 msg/day' },
  { rule: 'key.content-hash', ...practice('key', 'content-hash', 'business'), says: '8,640,000 msg/day' },
  { rule: 'key.random-per-attempt', ...practice('key', 'random-per-attempt', 'business'), says: '8,640 msg/day' },
  {
    rule: 'progress.auto-commit-hands-off',
    ...practice('progress', 'auto-commit', 'after-effect', { 'practices.handsOff': 'yes' }),
    says: '500 msg/day',
  },
  { rule: 'progress.on-receipt', ...practice('progress', 'on-receipt', 'after-effect'), says: '500 msg/day' },
  {
    rule: 'progress.unbounded-retries',
    ...practice('retries', 'immediate-unbounded', 'bounded-backoff'),
    says: '100 msg/s',
  },
  {
    rule: 'producer.idempotence-is-not-exactly-once',
    ...practice('reliesOn', 'idempotent-producer', 'stored-position', log),
    says: '2,500 msg/day',
  },
  {
    rule: 'producer.acks-with-idempotence',
    ...practice('acks', 'leader', 'all', { 'producer.idempotent': 'yes' }),
    says: 'only the leader',
  },
  {
    rule: 'producer.too-many-in-flight',
    ...practice('inFlight', '20', '5', { 'producer.idempotent': 'yes' }),
    says: '20 requests',
  },
  { rule: 'transaction.one-a-message', ...practice('transactionScope', 'message', 'batch', log), says: '2.4 rows/s' },
  {
    rule: 'transaction.open-beyond-timeout',
    speaks: { 'producer.openTransaction': '5 min', 'producer.transactionTimeout': '1 min' },
    silent: { 'producer.openTransaction': '5 s', 'producer.transactionTimeout': '1 min' },
    says: '5 min',
  },
  {
    rule: 'transaction.readers-uncommitted',
    ...practice('readers', 'read-uncommitted', 'read-committed', brokerWrite),
    says: 'records of an aborted transaction',
  },
  { rule: 'transaction.shared-id', ...practice('transactionalId', 'shared', 'stable-per-instance'), says: '100 msg/s' },
  {
    rule: 'transaction.random-id',
    ...practice('transactionalId', 'random-per-start', 'stable-per-instance', {
      'producer.transactionTimeout': '1 min',
    }),
    says: '1 min',
  },
  {
    rule: 'transaction.effect-outside',
    ...practice('reliesOn', 'broker-transactions', 'stored-position', log),
    says: '2,500 msg/day',
  },
  { rule: 'outbox.dual-write', ...practice('publishes', 'after-commit', 'outbox'), says: '8,640,000 msg/day' },
  {
    rule: 'outbox.marked-before-published',
    ...practice('relayOrder', 'mark-then-publish', 'publish-then-mark', { 'outbox.restartRate': '4/day' }),
    says: '100 msg',
  },
  {
    rule: 'outbox.claim-never-freed',
    speaks: { 'outbox.claim': 'permanent-mark' },
    silent: { 'outbox.claim': 'lease' },
    says: '100 msg',
  },
  {
    rule: 'outbox.no-claim',
    speaks: { 'outbox.claim': 'none', 'outbox.relays': '3' },
    silent: { 'outbox.claim': 'skip-locked', 'outbox.relays': '3' },
    says: '17,280,000 msg/day',
  },
  {
    rule: 'outbox.claim-shorter-than-batch',
    speaks: { 'outbox.claimLease': '1 min', 'outbox.publishTime': '1 s', 'outbox.relays': '5' },
    silent: { 'outbox.claimLease': '2 min', 'outbox.publishTime': '1 s', 'outbox.relays': '5' },
    // A batch of 100 takes 100 s, so a second relay publishes each of 8,640,000 events a day.
    says: 'needs 1 min 40 s for a batch, but its claim lasts 1 min. Other relays publish the same events. This adds up to 8,640,000 msg/day',
  },
  {
    rule: 'outbox.disk-fills-first',
    speaks: { 'outbox.rowRetention': '7 d', 'outbox.freeDisk': '1 GB' },
    silent: { 'outbox.rowRetention': '7 d', 'outbox.freeDisk': '1 TB' },
    says: 'the outbox needs',
  },
  {
    rule: 'outbox.cleanup-cannot-keep-up',
    speaks: {
      'outbox.retention.interval': '1 min',
      'outbox.retention.batch': '500',
      'outbox.retention.batchesPerRun': '10',
    },
    silent: {
      'outbox.retention.interval': '1 min',
      'outbox.retention.batch': '500',
      'outbox.retention.batchesPerRun': '20',
    },
    says: '100 rows/s are inserted',
  },
  {
    rule: 'outbox.dead-rows',
    speaks: { 'outbox.rowRetention': '10 min', 'outbox.longestTransaction': '1 h' },
    silent: { 'outbox.rowRetention': '1 d', 'outbox.longestTransaction': '1 h' },
    says: 'dead rows in the outbox reach 720,000 rows',
  },
  {
    rule: 'outbox.slot-lost',
    speaks: {
      'outbox.slotCap': '50 GB',
      'outbox.databaseWal': '20 GB/h',
      'outbox.restartTime': '4 h',
      'outbox.snapshot': 'never',
    },
    silent: {
      'outbox.slotCap': '100 GB',
      'outbox.databaseWal': '20 GB/h',
      'outbox.restartTime': '4 h',
      'outbox.snapshot': 'never',
    },
    says: 'are never published',
  },
  {
    rule: 'outbox.relay-behind',
    speaks: { 'outbox.oldestUnpublished': '10 min', 'outbox.restartTime': '1 min' },
    silent: { 'outbox.oldestUnpublished': '2 s', 'outbox.restartTime': '1 min' },
    says: '60,000 msg',
  },
];

/** What is relied on, and what the inputs say. */
const reliance: readonly RuleCase[] = [
  {
    rule: 'reliance.more-than-needed',
    ...practice('reliesOn', 'keyed-inbox', 'nothing', { 'effect.harm': 'none' }),
    says: '60,480,000 rows',
  },
  { rule: 'reliance.nothing', ...practice('reliesOn', 'nothing', 'keyed-inbox'), says: '9,140 msg/day' },
  {
    rule: 'reliance.position-on-a-queue',
    ...practice('reliesOn', 'stored-position', 'keyed-inbox'),
    says: 'a queue has no offsets',
  },
  {
    rule: 'reliance.call-outside-the-inbox',
    ...practice('reliesOn', 'keyed-inbox', 'provider-key', { ...call, 'effect.idempotencyKeyWindow': '1 d' }),
    says: 'up to 100 msg (1,000 msg/day)',
  },
  {
    rule: 'provider.no-key',
    speaks: { ...duplicates, ...call, 'practices.reliesOn': 'provider-key', 'effect.system': 'saga' },
    silent: { ...duplicates, ...call, 'practices.reliesOn': 'provider-key', 'effect.idempotencyKeyWindow': '1 d' },
    says: 'Any duplicate can trigger a second call',
  },
  {
    rule: 'provider.key-window-too-short',
    speaks: { ...call, 'effect.idempotencyKeyWindow': '24 h', 'horizons.deadLetter': '14 d' },
    silent: { ...call, 'effect.idempotencyKeyWindow': '30 d', 'horizons.deadLetter': '14 d' },
    says: '14 d',
  },
  {
    rule: 'provider.results-dropped',
    ...practice('callResults', 'dropped', 'stored', forgetful),
    says: '9,140 msg/day',
  },
  {
    rule: 'effect.not-idempotent',
    speaks: { design: 'natural-idempotence', 'effect.kind': 'relative' },
    silent: { design: 'natural-idempotence', 'effect.kind': 'append' },
    says: 'The handler must change',
  },
  {
    rule: 'transaction.offsets-outside',
    ...practice('progress', 'auto-commit', 'with-effect', brokerWrite),
    says: 'outside the broker transaction',
  },
  {
    rule: 'effect.order-without-version',
    speaks: { ...duplicates, 'effect.kind': 'absolute' },
    silent: { 'effect.kind': 'versioned' },
    says: 'without a version',
  },
  {
    rule: 'settings.not-read',
    speaks: { 'practices.unread': '[{setting: x-expires, input: horizons.outage}]' },
    silent: { 'practices.unread': '[{setting: x-expires, input: horizons.outage}]', 'horizons.outage': '1 h' },
    says: 'Not read: x-expires',
  },
  {
    rule: 'settings.nothing-read',
    speaks: { 'practices.settingsFound': 'false' },
    silent: {},
    says: 'No relevant settings',
  },
  {
    rule: 'inputs.missing',
    speaks: { 'source.kind': 'log' },
    silent: log,
    says: 'Missing inputs: rebalance rate',
  },
  {
    // 8,640,000 messages a day; 0.1% of sends are repeated: 8,640 a day, against 1% counted: 86,400.
    rule: 'observed.unexplained',
    speaks: { 'producer.retryRate': '0.1%', 'observed.unique': '1000 msg', 'observed.duplicates': '10 msg' },
    silent: { 'producer.retryRate': '0.1%', 'observed.unique': '1000 msg', 'observed.duplicates': '3 msg' },
    says: 'is 86,400 msg/day, but the known rates explain 8,640 msg/day',
  },
  {
    rule: 'inputs.disagree',
    speaks: { 'workload.alsoStatedAs': '[200/s]' },
    silent: { 'workload.alsoStatedAs': '[101/s]' },
    says: '200 msg/s',
  },
  {
    rule: 'inputs.rows-disagree',
    speaks: { 'inbox.rowsToday': '200M' },
    silent: { 'inbox.rowsToday': '60M' },
    says: '139,520,000 rows',
  },
  {
    rule: 'inputs.ambiguous',
    speaks: { 'producer.retryRate': '0.05' },
    silent: { 'producer.retryRate': '5%' },
    says: 'read as 5%',
  },
  {
    rule: 'inputs.unknown',
    speaks: { 'practices.unknown': '[source.deliveries]' },
    silent: { 'practices.unknown': '[source.partitions]', 'source.partitions': '12' },
    says: '--max-deliveries',
  },
  { rule: 'inputs.not-used', speaks: { 'source.partitions': '12' }, silent: log, says: '--partitions' },
  {
    rule: 'inputs.state-window',
    speaks: { 'producer.system': 'service-bus' },
    silent: { 'producer.system': 'service-bus', 'producer.brokerWindow': '10 min' },
    says: 'Set the window explicitly',
  },
  {
    rule: 'inputs.assumed',
    speaks: { 'source.system': 'sqs-standard' },
    silent: { 'effect.system': 'check', 'effect.transactional': 'false', 'effect.kind': 'external-call' },
    says: '--max-deliveries 10 (sqs-standard, derived)',
  },
];

const writesThenCalls: Given = {
  ...duplicates,
  'effect.system': 'postgres',
  'effect.kind': 'absolute',
  'effect.then': 'external-call',
};

const secondEffect: readonly RuleCase[] = [
  {
    rule: 'effect.second-unguarded',
    speaks: { ...writesThenCalls, design: 'natural-idempotence' },
    silent: { ...writesThenCalls, design: 'inbox-table' },
    says: 'call',
  },
  {
    rule: 'effect.no-shared-transaction',
    speaks: { ...writesThenCalls, 'effect.transactional': 'false' },
    silent: writesThenCalls,
    says: 'no outbox row can commit with it',
  },
];

export const ruleCases: readonly RuleCase[] = [
  ...window,
  ...broker,
  ...consumers,
  ...memoryCases,
  ...inbox,
  ...practices,
  ...reliance,
  ...secondEffect,
];
