// What each native setting means, from the manual of its system. Nothing here is read from the planner's tables.
import { type Reader, readers } from './readers.ts';

const [minute, hour, day] = [60, 3600, 86_400];
const unlimited = Infinity;

/** A service that a setting harms in one direction. */
interface Harm {
  readonly name: string;
  readonly service: string;
  /** In seconds, bytes or a count, from the best to the worst. Zero and "unlimited" are added at their ends. */
  readonly values: readonly number[];
  /** It changes only amounts, such as a size or the duplicates that the design removes. */
  readonly isQuiet?: true;
}

const harm = (name: string, service: string, ...values: readonly number[]): Harm => ({ name, service, values });

const quiet = (base: Harm): Harm => ({ ...base, isQuiet: true });

/** No window, so that a larger value adds no late duplicate. */
const stateless = 'effect=versioned';
/** Without resends, because the warning about the assumed one would hide the verdict on a short window. */
const inbox = (window: string) => `design=inbox window=${window} resend-delay=none`;
const busy = 'consumer.workTime=20ms consumer.instances=1';

const replayDepths = [7 * day, 30 * day, 365 * day];
const replays = [
  harm('a replay outlasts a stated inbox', inbox('14d'), ...replayDepths),
  harm(
    'a reset replays more than the keys cover',
    `${inbox('14d')} replay=14d consumer.offsetReset=earliest`,
    ...replayDepths,
  ),
  harm('a replay outlasts a stated window', 'window=14d', ...replayDepths),
  harm('a replay outlasts the keys of a provider', 'effect=call effect.idempotencyKeyWindow=14d', ...replayDepths),
  harm('a replay outlasts keys in Redis', `${inbox('14d')} database=redis`, ...replayDepths),
];
const outage = harm('an outage outlasts it', `${stateless} outage=30h`, 7 * day, 2 * day, day, hour);
const noRetry = harm(
  'a message expires before its retry',
  `${stateless} source.lease=4min consumer.leaseRenewal=0s consumer.crashRate=5/day`,
  day,
  hour,
  minute,
);
const lateRetry = harm('retries outlast the window', `${inbox('2d')} source.lease=1min`, day, 7 * day, 14 * day);
const fillsUp = harm('an outage fills it', `${stateless} outage=4h source.messageSize=1kB`, 1e12, 1e9, 1000, 1);
const lateRedrive = harm('a redrive outlasts the window', inbox('7d'), 5 * day, 6 * day, 14 * day);
const timesOut = harm(
  'it ends before the handler',
  `${inbox('30d')} throughput=1/min consumer.workTime=20s consumer.leaseRenewal=0s consumer.fetch=1 consumer.prefetch=1`,
  5 * minute,
  minute,
  10,
  1,
);
const lateRedelivery = harm(
  'a redelivery outlasts the window',
  `${inbox('2h')} replay=none redrive=none consumer.leaseRenewal=0s`,
  300,
  600,
  12 * hour,
);
const stopsRenewing = harm(
  'renewal ends before the handler',
  `${inbox('30d')} throughput=1/h consumer.workTime=3min`,
  hour,
  10 * minute,
  minute,
);
const givesUp = harm('it gives up', `${stateless} horizons.deadLetter=none consumer.crashRate=5/day`, 10, 5, 2, 1);
const keepsTrying = harm(
  'deliveries outlast the window',
  `${inbox('2h')} redrive=none source.lease=1min consumer.leaseRenewal=0s source.retryDelays=[1min]`,
  5,
  10,
  1000,
);
const retriesFail = harm('a failing batch repeats', `consumer.errorRate=1% effect=call`, 1, 5, 10_000);
const waits = harm(
  'backoff outlasts the window',
  `${inbox('20min')} redrive=none source.lease=1min consumer.leaseRenewal=0s source.deliveries=5`,
  1,
  10,
  600,
);
const overfills = harm(
  'its last message times out',
  `${inbox('30d')} throughput=1/min consumer.workTime=5s consumer.leaseRenewal=0s`,
  1,
  2,
  100,
  10_000,
);
const gathers = quiet(harm('a batch waits for it', `${inbox('30d')} ${busy}`, 1, 10, 300));
const starves = harm('too few handlers', `${inbox('30d')} throughput=200/s ${busy}`, 64, 8, 2, 1);
const fewPartitions = { ...starves, service: `${starves.service} consumer.instances=64` };
const repeats = quiet(harm('a crash repeats more', `${inbox('7d')} consumer.crashRate=5/day`, 1, 5, 1000));
const fewCopies = harm('a broker failure loses messages', 'practices.acks=all source.inSyncReplicas=2', 3, 2, 1);
const fewInSync = harm('a broker failure loses messages', 'source.replicas=3', 2, 1);
const reorders = harm('retries reorder', 'effect=upsert', 1, 5, 6, 1000);
const dropsSends = quiet(harm('a failed send is dropped', stateless, 1000, 3, 1));
const lateResend = harm('a retry outlasts the window', `${inbox('1h')} replay=none`, 120, 600, day);
const forgetsIds = harm(
  'a retry outlasts it',
  'effect=broker-write design=at-least-once horizons.producerRetry=5min',
  hour,
  600,
  60,
  20,
);
const forgetsOffsets = harm('an outage outlasts it', `${inbox('7d')} outage=30h`, 7 * day, 2 * day, hour, minute);
const forgetsProducer = harm(
  'a retry outlasts it',
  'design=stored-offsets-only horizons.producerRetry=2min resend-delay=none producer.idempotent=true',
  day,
  hour,
  minute,
);
const aborts = harm(
  'a transaction outlasts it',
  'effect=broker-write database=kafka design=broker-transactions consumer.workTime=10ms outage=30s',
  15 * minute,
  minute,
  10,
  1,
);
const missesBeats = harm('a session misses it', 'consumer.sessionTimeout=45s', 1, 3, 30, 60);
const forgetsKeys = harm('a duplicate outlasts it', 'design=inbox outage=4h', 30 * day, 7 * day, hour, 1);
const cleansRarely = harm('cleanup runs too rarely', `${inbox('7d')} inbox.retention.batch=100`, 1, 60, hour, day);
const cleansLittle = harm(
  'cleanup deletes too little',
  `${inbox('7d')} inbox.retention.interval=1min`,
  1e5,
  1000,
  10,
  1,
);
const bloats = quiet(harm('dead rows pile up', inbox('7d'), 1, 60, 1e6));
const runsOut = harm('keys do not fit', inbox('7d'), 1e11, 1e10, 1e6, 1);
const losesSlot = quiet(
  harm('an outage outgrows it', 'producer.system=debezium outbox.outage=4h', 2 ** 40, 2 ** 30, 2 ** 20),
);
const losesWrites = harm('a crash loses writes', inbox('7d'), 2, 1, 0);

const scaled = (size: number) => (amount: number) => String(amount / size);
const pad = (amount: number) => String(Math.floor(amount)).padStart(2, '0');

/** How a system writes an amount. Words have only the values that a setting lists. */
const units = {
  count: String,
  bytes: String,
  MiB: scaled(2 ** 20),
  ns: (seconds: number) => String(seconds * 1e9),
  ms: (seconds: number) => String(seconds * 1000),
  s: String,
  min: scaled(minute),
  h: scaled(hour),
  duration: (seconds: number) => `${seconds}s`,
  iso: (seconds: number) => `PT${seconds}S`,
  timeSpan: (seconds: number) =>
    `${Math.floor(seconds / day)}.${pad((seconds % day) / hour)}:${pad((seconds % hour) / minute)}:${pad(seconds % minute)}`,
  /** A limit that does not count the first delivery. */
  retries: (deliveries: number) => String(deliveries - 1),
  words: () => undefined,
};

/** The amount that each special value stands for. Unless zero is listed, it is an amount like any other. */
type Special = Readonly<Record<string, number | 'invalid'>>;

type Meaning = readonly [unit: keyof typeof units, harms: readonly Harm[], special?: Special];
type Meanings = Readonly<Record<string, Meaning>>;

const positive = { 0: 'invalid' } as const;
const minusOne = { '-1': unlimited };
const zero = { 0: unlimited };

const polling: Meanings = {
  'max.poll.records': ['count', [overfills], positive],
  'max.poll.interval.ms': ['ms', [timesOut, lateRedelivery], positive],
};
const kafkaConsumer: Meanings = {
  ...polling,
  'auto.commit.interval.ms': ['ms', [repeats]],
  'session.timeout.ms': ['ms', [harm('a pause outlasts it', '', 45, 10, 5, 1)], positive],
  'heartbeat.interval.ms': ['ms', [missesBeats], positive],
};
const transactionTimeout: Meaning = ['ms', [aborts], positive];
const kafkaProducer: Meanings = {
  acks: ['words', [{ ...fewCopies, service: '' }], { all: 3, '-1': 3, 1: 1, 0: 0 }],
  retries: ['count', [dropsSends], { 2_147_483_647: unlimited }],
  'max.in.flight.requests.per.connection': ['count', [reorders], positive],
  'delivery.timeout.ms': ['ms', [lateResend], { ...positive, 2_147_483_647: 2_147_483.647 }],
  'request.timeout.ms': [
    'ms',
    [harm('it outlasts the delivery timeout', 'horizons.producerRetry=2min', 10, 30, 600)],
    positive,
  ],
  'linger.ms': ['ms', [harm('it outlasts the delivery timeout', 'horizons.producerRetry=2min', 1, 10, 600)]],
  'transaction.timeout.ms': transactionTimeout,
};
const replicas: Meaning = ['count', [fewCopies], positive];
const handlers: Meaning = ['count', [starves], positive];
const parallelBatches: Meaning = [
  'count',
  [harm('batches commit out of order', 'design=stored-offsets', 1, 2, 10)],
  positive,
];
const amqpPrefetch: Meaning = ['count', [overfills], zero];
const logRetention = [...replays, outage];
const ttl = [outage, noRetry];
const lease = [timesOut, lateRedelivery];
const deliveries = [givesUp, keepsTrying];
const shareGroup: Meanings = {
  'group.share.record.lock.duration.ms': ['ms', lease, positive],
};
const jetstreamStream = (time: 'duration' | 's'): Meanings => ({
  max_age: [time, [...ttl, lateRetry], zero],
  max_bytes: ['bytes', [fillsUp], { ...zero, ...minusOne }],
  max_msgs: ['count', [fillsUp], { ...zero, ...minusOne }],
  duplicate_window: [time, [forgetsIds], { 0: 2 * minute }],
  num_replicas: ['count', [fewCopies], { 0: 1 }],
});
const jetstreamConsumer = (time: 'ns' | 'duration' | 's'): Meanings => ({
  ack_wait: [time, lease, { 0: 30 }],
  backoff: [time, [waits]],
  max_deliver: ['count', deliveries, { ...zero, ...minusOne }],
  max_ack_pending: ['count', [overfills], { 0: 1000, ...minusOne }],
});
const massTransitInbox: Meanings = {
  DuplicateDetectionWindow: ['timeSpan', [forgetsKeys]],
  QueryDelay: ['timeSpan', [cleansRarely]],
  QueryMessageLimit: ['count', [cleansLittle]],
};
const nServiceBusOutbox: Meanings = {
  KeepDeduplicationDataFor: ['timeSpan', [forgetsKeys]],
  RunDeduplicationDataCleanupEvery: ['timeSpan', [cleansRarely], { '-00:00:00.001': unlimited }],
};
const lockRenewal: Meaning = ['timeSpan', [stopsRenewing], { '-00:00:00.001': unlimited }];
const idleTimeout: Meaning = ['ms', [timesOut], zero];
const timeLimit: Meaning = ['s', [timesOut], zero];

const inFiles: { readonly [Id in keyof typeof readers]: Meanings } = {
  'kafka-consumer': kafkaConsumer,
  'kafka-producer': kafkaProducer,
  'kafka-producer librdkafka': { 'message.timeout.ms': ['ms', [lateResend], zero] },
  'kafka-broker': {
    'log.retention.ms': ['ms', logRetention, minusOne],
    'log.retention.minutes': ['min', logRetention, minusOne],
    'log.retention.hours': ['h', logRetention, minusOne],
    'min.insync.replicas': ['count', [fewInSync], positive],
    'default.replication.factor': replicas,
    'transaction.state.log.replication.factor': replicas,
    'transaction.max.timeout.ms': [
      'ms',
      [{ ...aborts, service: `${aborts.service} producer.transactionTimeout=1min` }],
      positive,
    ],
    'producer.id.expiration.ms': ['ms', [forgetsProducer], positive],
    'offsets.retention.minutes': ['min', [forgetsOffsets], positive],
    'transactional.id.expiration.ms': ['ms', [aborts], positive],
  },
  'kafka-broker share': { ...shareGroup, 'group.share.delivery.count.limit': ['count', deliveries, positive] },
  'kafka-topic': {
    partitions: ['count', [fewPartitions], positive],
    replicas,
    'default.replication.factor': replicas,
    'min.insync.replicas': ['count', [fewInSync], positive],
    'retention.ms': ['ms', logRetention, minusOne],
    'retention.bytes': ['bytes', [fillsUp], minusOne],
    'cleanup.policy': ['words', replays, { delete: 7 * day, 'compact,delete': 7 * day, compact: unlimited }],
  },
  'kafka-streams': {
    ...polling,
    'commit.interval.ms': [
      'ms',
      [harm('it outlasts the transaction', 'database=kafka producer.transactionTimeout=10s', 1, 5, 60)],
    ],
    'producer.transaction.timeout.ms': transactionTimeout,
    'num.stream.threads': handlers,
  },
  'kafka-connect': { 'offset.flush.interval.ms': ['ms', [lateResend]] },
  flink: { 'execution.checkpointing.interval': ['ms', [repeats], positive] },
  'spring-kafka-consumer': kafkaConsumer,
  'spring-kafka-consumer listener': {
    'ack-count': ['count', [repeats], positive],
    'ack-time': ['ms', [repeats], positive],
    concurrency: handlers,
  },
  'spring-kafka-producer': kafkaProducer,
  'spring-cloud-stream kafka': kafkaConsumer,
  'spring-cloud-stream rabbit': {
    concurrency: handlers,
    prefetch: ['count', [overfills], positive],
    'quorum.deliveryLimit': ['retries', deliveries, minusOne],
    ttl: ['ms', [outage]],
    dlqTtl: ['ms', [lateRedrive]],
  },
  'spring-rabbitmq': {
    'simple.concurrency': handlers,
    'simple.prefetch': amqpPrefetch,
    'simple.batch-size': ['count', [overfills], positive],
  },
  'spring-rabbitmq direct': {
    'direct.consumers-per-queue': handlers,
    'direct.prefetch': amqpPrefetch,
    'direct.batch-size': ['count', [overfills], positive],
  },
  'rabbitmq-queue': {
    'x-delivery-limit': ['retries', deliveries, minusOne],
    'x-delayed-retry-min': ['ms', [waits]],
    'x-message-ttl': ['ms', [outage]],
    'x-expires': ['ms', [outage], positive],
    'x-max-length': ['count', [fillsUp]],
    'x-max-length-bytes': ['bytes', [fillsUp]],
    'x-consumer-timeout': ['ms', lease, positive],
  },
  'rabbitmq-server': { consumer_timeout: ['ms', lease, positive] },
  'sqs-queue': {
    visibility_timeout_seconds: ['s', lease],
    message_retention_seconds: ['s', ttl, positive],
    'redrive_policy.maxReceiveCount': ['count', deliveries, positive],
  },
  'sqs-queue module': { dlq_message_retention_seconds: ['s', [lateRedrive], positive] },
  'sqs-redrive-policy': { 'redrive_policy.maxReceiveCount': ['count', deliveries, positive] },
  'lambda-event-source': {
    batch_size: ['count', [overfills], positive],
    maximum_batching_window_in_seconds: ['s', [gathers]],
    parallelization_factor: parallelBatches,
    maximum_retry_attempts: ['count', [retriesFail], minusOne],
    maximum_record_age_in_seconds: [
      's',
      [harm('an outage outlasts it', `${stateless} outage=4h`, 7 * day, 5 * hour, hour, minute)],
      // Terraform writes 0 for a mapping that does not set it.
      { ...zero, ...minusOne },
    ],
  },
  'lambda-function': { timeout: ['s', [timesOut], positive] },
  'kinesis-stream': {
    retention_period: ['h', logRetention, positive],
    shard_count: ['count', [fewPartitions], positive],
  },
  'pubsub-subscription': {
    ack_deadline_seconds: ['s', lease, { 0: 10 }],
    message_retention_duration: ['duration', ttl, positive],
    'retry_policy.minimum_backoff': ['duration', [waits]],
    'retry_policy.maximum_backoff': ['duration', [waits]],
    'dead_letter_policy.max_delivery_attempts': ['count', deliveries, { 0: 5 }],
  },
  'pubsub-topic': { message_retention_duration: ['duration', [outage], positive] },
  'service-bus-entity': {
    lock_duration: ['iso', [timesOut], positive],
    max_delivery_count: ['count', deliveries, positive],
    default_message_ttl: ['iso', ttl, { ...positive, 'P10675199DT2H48M5.4775807S': unlimited }],
    duplicate_detection_history_time_window: ['iso', [forgetsIds], positive],
  },
  'service-bus-processor': {
    maxConcurrentCalls: handlers,
    prefetchCount: ['count', [overfills]],
    maxAutoLockRenewalDuration: lockRenewal,
    'max-auto-lock-renew-duration': ['ms', [stopsRenewing]],
  },
  'jetstream-stream': jetstreamStream('duration'),
  'jetstream-stream-in-seconds': jetstreamStream('s'),
  'jetstream-consumer': jetstreamConsumer('ns'),
  'jetstream-consumer-resource': jetstreamConsumer('duration'),
  'jetstream-consumer-in-seconds': jetstreamConsumer('s'),
  'pulsar-broker': {
    brokerDeduplicationProducerInactivityTimeoutMinutes: ['min', [{ ...forgetsIds, values: [hour, 600, 60] }]],
    ttlDurationDefaultInSeconds: ['s', ttl, zero],
  },
  postgresql: {
    max_slot_wal_keep_size: ['MiB', [losesSlot], minusOne],
    checkpoint_timeout: ['s', [quiet(harm('more pages are written', inbox('7d'), hour, 300, 30))], positive],
    autovacuum_vacuum_scale_factor: ['count', [{ ...bloats, values: [0.01, 0.2, 1] }]],
    autovacuum_vacuum_threshold: ['count', [bloats]],
    idle_in_transaction_session_timeout: idleTimeout,
  },
  redis: {
    maxmemory: ['bytes', [runsOut], zero],
    appendfsync: ['words', [losesWrites], { always: 2, everysec: 1, no: 0 }],
  },
  masstransit: { PrefetchCount: amqpPrefetch, ConcurrentMessageLimit: handlers },
  'masstransit-inbox': massTransitInbox,
  nservicebus: { ...nServiceBusOutbox, LimitMessageProcessingConcurrencyTo: handlers },
  celery: {
    'broker_transport_options.visibility_timeout': ['s', lease],
    task_time_limit: timeLimit,
    worker_concurrency: handlers,
    worker_prefetch_multiplier: ['count', [overfills], zero],
  },
};

const outlastsLock = harm('a run outlasts the lock', inbox('30d'), 10, minute, 2 * hour);
const functionTimeout: Meaning = [
  'timeSpan',
  [{ ...timesOut, values: [minute, 10, 1] }, outlastsLock],
  { ...positive, ...minusOne },
];
const sqs: Meanings = {
  VisibilityTimeout: ['s', lease],
  maxReceiveCount: ['count', deliveries, positive],
  MaxNumberOfMessages: ['count', [overfills], positive],
};
const lambdaOnStream: Meanings = {
  BatchSize: ['count', [overfills], positive],
  ParallelizationFactor: parallelBatches,
  MaximumRetryAttempts: ['count', [retriesFail], minusOne],
};
const pubsub: Meanings = {
  ackDeadlineSeconds: ['s', lease, { 0: 10 }],
  maxDeliveryAttempts: ['count', deliveries, { 0: 5 }],
};
const celery: Meanings = { visibility_timeout: ['s', lease], task_time_limit: timeLimit };
const sender: Meanings = { timeout: ['s', [timesOut], positive], retries: ['retries', deliveries] };
const kafkaClient = { ...polling, 'transaction.timeout.ms': transactionTimeout };

/** The names that `--set` takes from the record of a system or a library, by the flag that names it. */
const inRecords: Readonly<Record<string, Meanings>> = {
  'source=kafka': kafkaClient,
  'source=kafka-share-group': {
    ...shareGroup,
    'share.record.lock.duration.ms': ['ms', lease, positive],
    'max.poll.records': ['count', [overfills], positive],
  },
  'source=librdkafka': kafkaClient,
  'source=spring-kafka': kafkaClient,
  'source=kafkajs': { sessionTimeout: ['ms', [timesOut], positive] },
  'source=sqs-standard': sqs,
  'source=sqs-fifo': sqs,
  'source=kinesis': lambdaOnStream,
  'source=dynamodb-streams': lambdaOnStream,
  'source=pubsub': pubsub,
  'source=pubsub-exactly-once': { ...pubsub, ackDeadlineSeconds: ['s', lease, { 0: minute }] },
  'source=service-bus': {
    functionTimeout,
    LockDuration: ['timeSpan', [timesOut], positive],
    MaxDeliveryCount: ['count', deliveries, positive],
    MaxAutoLockRenewalDuration: lockRenewal,
    PrefetchCount: ['count', [overfills]],
  },
  'source=event-hubs': { functionTimeout },
  'source=jetstream': {
    AckWait: ['duration', lease, { 0: 30 }],
    BackOff: ['duration', [waits]],
    MaxDeliver: ['count', deliveries, { ...zero, ...minusOne }],
    PullMaxMessages: ['count', [overfills], positive],
  },
  'source=rabbitmq': {
    consumer_timeout: ['ms', lease, positive],
    heartbeat: ['s', [timesOut], zero],
    prefetch_count: amqpPrefetch,
  },
  'source=pulsar': {
    ackTimeoutMillis: ['ms', lease, zero],
    receiverQueueSize: ['count', [{ ...overfills, service: `${overfills.service} source.lease=1min` }]],
  },
  'source=redis-streams': { 'min-idle-time': ['ms', lease] },
  'source=celery task_acks_late=true': celery,
  'source=celery-sqs task_acks_late=true source.deliveries=5': celery,
  'source=webhook': sender,
  'source=github': sender,
  'source=shopify': sender,
  'source=slack': sender,
  'source=stripe': sender,
  'source=bullmq': {
    lockDuration: ['ms', lease, positive],
    lockRenewTime: [
      'ms',
      [harm('the lock expires first', 'throughput=1/h consumer.workTime=3min', 5, 15, 60)],
      positive,
    ],
    concurrency: handlers,
    attempts: ['count', deliveries, { 0: 1 }],
    stalledInterval: ['ms', [lateRedelivery], positive],
  },
  'source=sidekiq super_fetch=true': { concurrency: handlers },
  'source=artemis': { 'max-delivery-attempts': ['count', deliveries, { ...positive, ...minusOne }] },
  'source=sqs database=postgres': { idle_in_transaction_session_timeout: idleTimeout },
  'source=sqs library=masstransit': massTransitInbox,
  'source=sqs library=nservicebus': nServiceBusOutbox,
  'source=sqs library=wolverine': {
    KeepAfterMessageHandling: ['timeSpan', [forgetsKeys]],
    HandledMessageCleanupPollingTime: ['timeSpan', [cleansRarely], positive],
    HandledMessageCleanupBatchSize: ['count', [cleansLittle], positive],
    HandledMessageCleanupMaxBatchesPerCycle: ['count', [cleansLittle], positive],
  },
  'source=sqs library=powertools': { expires_after_seconds: ['s', [forgetsKeys]] },
  'source=sqs library=pg-transactional-outbox': {
    messageCleanupProcessedInSec: ['s', [forgetsKeys], positive],
    messageCleanupAllInSec: ['s', [forgetsKeys], positive],
    messageCleanupIntervalInMs: ['ms', [cleansRarely], positive],
  },
};

export interface Rung {
  readonly text: string;
  /** Higher is worse, and equal for two spellings of one value. */
  readonly badness: number;
}

export interface Ladder {
  /** The id of a reader, or the flags that name a record. */
  readonly owner: string;
  readonly setting: string;
  readonly harm: string;
  readonly service: string;
  readonly reader: Reader | Omit<Reader, 'format'>;
  /** From the best to the worst. */
  readonly rungs: readonly Rung[];
  /** Values that the system itself rejects. */
  readonly invalid: readonly string[];
  readonly isQuiet: boolean;
}

function listLadders(owner: string, reader: Ladder['reader'], meanings: Meanings): readonly Ladder[] {
  return Object.entries(meanings).flatMap(([setting, [unit, harms, special = {}]]) =>
    harms.map(({ name, service, values, isQuiet }): Ladder => {
      const direction = Math.sign((values[1] ?? 0) - (values[0] ?? 0));
      const write: (amount: number) => string | undefined = units[unit];
      const amounts = 0 in special || unit === 'retries' ? values : [...new Set([...values, 0])];
      const rungs = [...amounts.map((amount) => [write(amount), amount] as const), ...Object.entries(special)]
        .flatMap(([text, amount]) =>
          text === undefined || amount === 'invalid' ? [] : { text, badness: direction * amount },
        )
        .toSorted((one, other) => one.badness - other.badness || 0);
      const invalid = Object.keys(special).filter((text) => special[text] === 'invalid');
      return { owner, setting, harm: name, service, reader, rungs, invalid, isQuiet: isQuiet === true };
    }),
  );
}

const meaningsByReader: Readonly<Record<string, Meanings>> = inFiles;

export const ladders: readonly Ladder[] = [
  ...Object.entries(readers).flatMap(([id, reader]) => listLadders(id, reader, meaningsByReader[id] ?? {})),
  ...Object.entries(inRecords).flatMap(([flags, meanings]) => listLadders(flags, { flags }, meanings)),
];
