import type { Spelling } from './spelling.ts';

/** JetStream, RabbitMQ, databases and frameworks, written anew after public files. */
export const otherSpellings: readonly Spelling[] = [
  {
    name: 'a stream and a consumer as NACK resources',
    files: {
      'jetstream.yaml': `apiVersion: jetstream.nats.io/v1beta2
kind: Stream
metadata:
  name: orders
spec:
  name: ORDERS
  subjects: ["orders.*"]
  storage: file
  replicas: 3
  maxAge: 48h
  duplicateWindow: 5m
---
apiVersion: jetstream.nats.io/v1beta2
kind: Consumer
metadata:
  name: shipping
spec:
  streamName: ORDERS
  durableName: shipping
  ackPolicy: explicit
  ackWait: 45s
  maxDeliver: 6
  maxAckPending: 200
`,
    },
    values: {
      'source.replicas': [3, 9],
      'source.retention': [172_800, 10],
      'producer.brokerWindow': [300, 11],
      'source.lease': [45, 21],
      'source.deliveries': [6, 22],
      'consumer.prefetch': [200, 23],
    },
  },
  {
    name: 'a stream and a consumer in Terraform, in seconds',
    files: {
      'nats.tf': `resource "jetstream_stream" "orders" {
  name             = "ORDERS"
  subjects         = ["orders.>"]
  storage          = "file"
  max_age          = 86400
  duplicate_window = 600
}

resource "jetstream_consumer" "billing" {
  stream_id     = jetstream_stream.orders.id
  durable_name  = "billing"
  ack_wait      = 60
  max_delivery  = -1
}
`,
    },
    values: {
      'source.retention': [86_400, 5],
      'producer.brokerWindow': [600, 6],
      'source.lease': [60, 12],
      'source.redeliversForever': [true, 13],
    },
    findings: [['broker.redelivers-forever', 13]],
  },
  {
    name: 'what nats prints about a stream',
    files: {
      'stream.json': `{
  "config": {
    "name": "EVENTS",
    "subjects": ["events.>"],
    "retention": "limits",
    "max_consumers": -1,
    "max_msgs": 5000000,
    "max_bytes": -1,
    "max_age": 3600000000000,
    "num_replicas": 1,
    "duplicate_window": 120000000000,
    "no_ack": true
  },
  "created": "2026-03-02T10:11:12Z",
  "state": { "messages": 12, "bytes": 4096 }
}
`,
    },
    values: {
      'source.retentionCount': [5_000_000, 7],
      'source.retention': [3600, 9],
      'source.replicas': [1, 10],
      'producer.brokerWindow': [120, 11],
      'source.confirmsPublish': [false, 12],
    },
    findings: [['broker.publish-unconfirmed', 12]],
  },
  {
    name: 'a queue of the topology operator of RabbitMQ with its policy',
    files: {
      'rabbit.yaml': `apiVersion: rabbitmq.com/v1beta1
kind: Queue
metadata:
  name: invoices
spec:
  name: invoices
  type: quorum
  durable: true
  arguments:
    x-delivery-limit: 4
    x-dead-letter-exchange: failed
    x-message-ttl: 600000
  rabbitmqClusterReference:
    name: main
`,
    },
    values: {
      'source.queueType': ['quorum', 7],
      'source.durable': [true, 8],
      'source.deliveries': [5, 10],
      'source.deadLetters': [true, 11],
      'source.retention': [600, 12],
    },
    findings: [['settings.not-read', 11]],
  },
  {
    name: 'a queue of RabbitMQ in Terraform',
    files: {
      'rabbit.tf': `resource "rabbitmq_queue" "invoices" {
  name  = "invoices"
  vhost = "/"
  settings {
    durable = true
    arguments = {
      "x-queue-type"             = "quorum"
      "x-delivery-limit"         = 9
      "x-dead-letter-strategy"   = "at-least-once"
      "x-dead-letter-exchange"   = "failed"
      "x-overflow"               = "drop-head"
    }
  }
}
`,
    },
    values: {
      'source.queueType': ['quorum', 7],
      'source.durable': [true, 5],
      'source.deliveries': [10, 8],
      'source.deadLetterStrategy': ['at-least-once', 9],
      'source.deadLetters': [true, 10],
      'source.overflow': ['drop-head', 11],
    },
    findings: [
      ['broker.dead-letters-at-most-once', 9],
      ['settings.not-read', 10],
    ],
  },
  {
    name: 'rabbitmq.conf',
    files: {
      'rabbitmq.conf': `listeners.tcp.default = 5672
default_user = guest
default_pass = quiet-basin-9
consumer_timeout = 120000
vm_memory_high_watermark.relative = 0.6
`,
    },
    values: { 'source.consumerTimeout': [120, 4] },
    findings: [['broker.consumer-timeout', 4]],
    secrets: ['quiet-basin-9'],
  },
  {
    name: 'Redis by the command of a Compose file',
    files: {
      'docker-compose.yml': `services:
  dedup:
    image: redis:7.2
    command: redis-server --maxmemory 2gb --maxmemory-policy noeviction --appendonly yes --requirepass teal-anchor-5
`,
    },
    values: {
      'inbox.memory': [2_147_483_648, 4],
      'inbox.eviction': ['noeviction', 4],
      'inbox.appendOnly': [true, 4],
    },
    secrets: ['teal-anchor-5'],
  },
  {
    name: 'redis.conf in a ConfigMap',
    files: {
      'redis.yaml': `apiVersion: v1
kind: ConfigMap
metadata:
  name: dedup-redis
data:
  redis.conf: |
    maxmemory 512mb
    maxmemory-policy volatile-lru
    appendonly yes
    appendfsync no
`,
    },
    values: {
      'inbox.memory': [536_870_912, 7],
      'inbox.eviction': ['volatile-lru', 8],
      'inbox.appendOnly': [true, 9],
      'inbox.fsync': ['no', 10],
    },
    findings: [
      ['inbox.evicts-keys', 8],
      ['inbox.keys-lost-in-a-crash', 10],
    ],
  },
  {
    name: 'a cache of ElastiCache in Terraform',
    files: {
      'cache.tf': `resource "aws_elasticache_parameter_group" "dedup" {
  name   = "dedup"
  family = "redis7"

  parameter {
    name  = "maxmemory-policy"
    value = "allkeys-lru"
  }
}
`,
    },
    values: { 'inbox.eviction': ['allkeys-lru', 6] },
    findings: [['inbox.evicts-keys', 6]],
  },
  {
    name: 'PostgreSQL by the command of a Compose file',
    files: {
      'compose.yml': `services:
  db:
    image: postgres:17
    command:
      - "postgres"
      - "-c"
      - "wal_level=logical"
      - "-c"
      - "max_slot_wal_keep_size=20GB"
      - "-c"
      - "idle_in_transaction_session_timeout=60s"
`,
    },
    values: { 'outbox.slotCap': [21_474_836_480, 9], 'inbox.idleTransactionTimeout': [60, 11] },
  },
  {
    name: 'a cluster of CloudNativePG',
    files: {
      'cluster.yaml': `apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: ledger
spec:
  instances: 3
  postgresql:
    parameters:
      max_slot_wal_keep_size: 10GB
      autovacuum_vacuum_scale_factor: "0.05"
      autovacuum_vacuum_threshold: "5000"
      checkpoint_timeout: 15min
`,
    },
    values: {
      'inbox.idleTransactionTimeout': [0, 8],
      'outbox.slotCap': [10_737_418_240, 9],
      'inbox.retention.vacuumScaleFactor': [0.05, 10],
      'inbox.retention.vacuumThreshold': [5000, 11],
      'inbox.checkpointInterval': [900, 12],
    },
    findings: [['inbox.idle-transaction-never-ends', 8]],
  },
  {
    name: 'a parameter group of RDS in Terraform, in megabytes and milliseconds',
    files: {
      'rds.tf': `resource "aws_db_parameter_group" "ledger" {
  name   = "ledger"
  family = "postgres16"

  parameter {
    name  = "max_slot_wal_keep_size"
    value = "4096"
  }

  parameter {
    name  = "idle_in_transaction_session_timeout"
    value = "0"
  }
}
`,
    },
    values: { 'outbox.slotCap': [4_294_967_296, 6], 'inbox.idleTransactionTimeout': [0, 11] },
    findings: [['inbox.idle-transaction-never-ends', 11]],
  },
  {
    name: 'Celery in the environment of a Deployment',
    files: {
      'worker.yaml': `apiVersion: apps/v1
kind: Deployment
metadata:
  name: worker
spec:
  template:
    spec:
      containers:
        - name: worker
          env:
            - name: CELERY_BROKER_URL
              value: redis://:meadow-3@redis:6379/0
            - name: CELERY_TASK_ACKS_LATE
              value: "true"
            - name: CELERY_WORKER_PREFETCH_MULTIPLIER
              value: "1"
            - name: CELERY_WORKER_CONCURRENCY
              value: "8"
`,
    },
    values: {
      'practices.progress': ['after-effect', 13],
      'consumer.prefetch': [8, 15],
      'consumer.concurrency': [8, 17],
    },
    secrets: ['meadow-3'],
  },
  {
    name: 'Celery as YAML in lower case',
    files: {
      'celeryconfig.yaml': `broker_url: redis://redis:6379/0
broker_transport_options:
  visibility_timeout: 7200
task_acks_late: true
task_time_limit: 3600
worker_prefetch_multiplier: 2
worker_concurrency: 4
`,
    },
    values: {
      'source.lease': [7200, 3],
      'practices.progress': ['after-effect', 4],
      'consumer.timeLimit': [3600, 5],
      'consumer.prefetch': [8, 6],
      'consumer.concurrency': [4, 7],
    },
  },
  {
    name: 'NServiceBus and MassTransit in appsettings.json',
    files: {
      'appsettings.json': `{
  "ConnectionStrings": { "Bus": "Endpoint=sb://x.servicebus.windows.net/;SharedAccessKey=violet-stone-8" },
  "NServiceBus": {
    "Outbox": {
      "KeepDeduplicationDataFor": "3.00:00:00",
      "RunDeduplicationDataCleanupEvery": "00:05:00"
    }
  }
}
`,
    },
    values: { 'inbox.window': [259_200, 5], 'inbox.retention.interval': [300, 6] },
    secrets: ['violet-stone-8'],
  },
  {
    name: 'a receive endpoint of MassTransit',
    files: {
      'appsettings.Production.json': `{
  // limits of the receive endpoint
  "MassTransit": {
    "Endpoint": { "PrefetchCount": 32, "ConcurrentMessageLimit": 8 },
    "Outbox": { "DuplicateDetectionWindow": "06:00:00", "QueryDelay": "00:00:01", "QueryMessageLimit": 50 },
  }
}
`,
    },
    values: {
      'consumer.prefetch': [32, 4],
      'consumer.concurrency': [8, 4],
      'inbox.window': [21_600, 5],
      'inbox.retention.interval': [1, 5],
      'inbox.retention.batch': [50, 5],
    },
  },
  {
    name: 'rabbitmq.conf with a comment behind a value',
    files: {
      'rabbitmq.conf': `## Timeouts
listeners.tcp.default = 5672
consumer_timeout = 7200000 # two hours
default_pass = maple-harbour-88
`,
    },
    values: { 'source.consumerTimeout': [7200, 3] },
    secrets: ['maple-harbour-88'],
  },
  {
    name: 'a connector that writes to a database, and is no outbox',
    files: {
      'sink.json': `{
  "name": "orders-to-postgres",
  "config": {
    "connector.class": "io.confluent.connect.jdbc.JdbcSinkConnector",
    "topics": "orders",
    "consumer.override.max.poll.records": "2000"
  }
}
`,
    },
    values: {
      'consumer.offsetReset': ['earliest', 3],
      'consumer.fetch': [2000, 6],
    },
    findings: [['consumer.offset-reset-earliest', 3]],
  },
  {
    name: 'a consumer of JetStream that acknowledges nothing, which nothing is delivered to again',
    files: {
      'consumer.yml': `apiVersion: jetstream.nats.io/v1beta2
kind: Consumer
metadata:
  name: prices
spec:
  streamName: PRICES
  ackPolicy: none
  ackWait: 10s
`,
    },
    values: { 'practices.progress': ['on-receipt', 7] },
    dead: [['ackWait', 8]],
    findings: [
      ['settings.not-read', 6],
      ['progress.on-receipt', 7],
    ],
  },
  {
    name: 'Azure Functions, with the options of older extensions in a group of their own',
    files: {
      'host.json': `{
  "version": "2.0",
  "extensions": { "serviceBus": {
    "prefetchCount": 5,
    "messageHandlerOptions": {
      "maxConcurrentCalls": 16,
      "maxAutoRenewDuration": "00:02:00"
    }
  } }
}
`,
    },
    values: { 'consumer.prefetch': [5, 4], 'consumer.concurrency': [16, 6], 'consumer.leaseRenewal': [120, 7] },
  },
  {
    name: 'a processor of Service Bus with a name that MassTransit has too',
    files: {
      'appsettings.json': `{ "Queue": {
  "MaxConcurrentCalls": 10,
  "PrefetchCount": 20
} }
`,
    },
    values: { 'consumer.concurrency': [10, 2], 'consumer.prefetch': [20, 3] },
  },
  {
    name: 'Flink in a variable that holds a file',
    files: {
      'compose.yaml': `services:
  jobs:
    image: flink:2.0
    environment:
      - |
        FLINK_PROPERTIES=
        jobmanager.rpc.address: jobs
        execution.checkpointing.interval: 20s
`,
    },
    values: { 'consumer.commitInterval': [20, 8] },
  },
];
