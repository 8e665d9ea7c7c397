# What the names in --source, --database and --store mean, other than the ids of the records in data/.
# Case, separators and a leading vendor are ignored. The first word of an entry is its id. Never remove a word.
#
#   system      the record of a system or a class, or the store rocksdb
#   as          how a plan describes that record, if not by its name
#   name        the product, which reports print. An entry without one is only another spelling of the id.
#   note        what differs from the record and is no condition, as a sentence. In a question, it is the error.
#   requires    conditions that it adds, as in a record. One replaces a condition that has its id, or is in `replaces`.
#   defaults    defaults of a source, as in a record, whose own they replace
#   facts       what those follow from, with sources from data/sources.yaml. A source in a class has a default that
#               bounds how late a message can come again, or else the fact `unknown-horizon`, which says why not.
#   traits      added to those of the record
#   service     its price list, which `cost` selects if it names the provider
#   sets        inputs that the name of a source implies. In a question, the example states them.
#   deliversTo  the brokers that the messages of a product can pass through, as in a record
#   question    for a name that can mean several systems
#   keys        for a dedup store that no other instance can read

# Spellings
- { system: sqs-standard, names: [{ words: [sqs] }] }
- { system: jetstream, names: [{ words: [nats, nats-jetstream] }] }
- {
    system: redis-streams,
    names: [{ words: [redis, redis-stream] }, { name: Valkey Streams, words: [valkey-streams] }],
  }
- { system: event-hubs, names: [{ words: [event-hub] }] }
- { system: eventbridge-classic, names: [{ words: [eventbridge] }] }
- { system: flink-kafka-sink, names: [{ words: [flink] }] }
- { system: dynamodb, names: [{ words: [dynamo] }] }
- { system: dynamodb-streams, names: [{ words: [dynamodb, dynamodb-stream] }] }
- { system: kinesis, names: [{ words: [kinesis-data-streams, kinesis-streams] }, { name: KCL, words: [kcl] }] }
- { system: celery, names: [{ words: [celery-redis] }] }
- { system: artemis, names: [{ words: [activemq-artemis] }, { name: Red Hat AMQ, words: [red-hat-amq] }] }
- { system: stripe, names: [{ words: [stripe-webhooks, stripe-webhook] }] }
- { system: github, names: [{ words: [github-webhooks, github-webhook] }] }
- { system: shopify, names: [{ words: [shopify-webhooks, shopify-webhook] }] }

# Brokers and clients
- system: kafka
  as: Kafka with its Java clients
  names:
    - { name: Amazon MSK, words: [msk, msk-serverless] }
    - name: Redpanda
      words: [redpanda, redpanda-cloud]
      defaults:
        - { path: source.segmentTime, value: 14 d, fact: own-segments }
      facts:
        - quoted redpanda:
            own-segments: A new segment starts after log_segment_ms = 2 weeks or log_segment_size = 128 MiB.
    - { name: Confluent, words: [confluent, confluent-cloud, confluent-platform] }
    - { name: Aiven for Kafka, words: [aiven-kafka, aiven-for-kafka] }
    - { name: Strimzi, words: [strimzi] }
    - { name: WarpStream, words: [warpstream], note: Its default retention can be shorter. }
- system: librdkafka
  as: librdkafka, on which it is built
  names:
    - name: confluent-kafka
      words:
        [
          confluent-kafka,
          confluent-kafka-python,
          confluent-kafka-go,
          confluent-kafka-dotnet,
          confluent-kafka-javascript,
        ]
    - { name: rdkafka, words: [rdkafka, node-rdkafka, rust-rdkafka, php-rdkafka] }
- system: kafka-client
  names:
    - { name: Sarama, words: [sarama] }
    - { name: franz-go, words: [franz-go] }
    - name: kafka-go
      words: [kafka-go, segmentio-kafka-go]
      requires:
        - id: commit-finished-records
          role: source
          isAboutAcks: true
          designs: [keyed-inbox, natural-idempotence, claim, provider-key, at-least-once]
          unless: [practices.progress]
          fact: read-message
          text: Use FetchMessage and CommitMessages
          because: ReadMessage commits before processing
        - id: reader-per-partition
          role: source
          designs: [stored-position]
          fact: no-seek
          text: Use ConsumerGroup to give each partition its own Reader
          because: one with a GroupID cannot seek; the topic id comes from another client, or from your configuration
        - id: other-producer
          owner: producer
          role: source
          designs: [idempotent-producer, broker-transactions]
          unless: [producer.idempotent]
          fact: no-idempotence
          text: Use another client in the producer
          because: kafka-go has no idempotent producer
      facts:
        - official kafkaGo:
            read-message: In a group, ReadMessage commits the offset of the message that it returns.
            no-seek: SetOffset fails on a Reader with a GroupID, and the metadata of a topic has no id.
        - quoted kafkaGoIdempotence:
            no-idempotence: The Writer has no idempotent mode.
    - { name: kafka-python, words: [kafka-python] }
    - { name: aiokafka, words: [aiokafka] }
    # These replace the commits of the client that they wrap.
    - { name: Karafka, words: [karafka] }
    - { name: SmallRye Kafka, words: [smallrye-kafka, quarkus-kafka] }
- system: rabbitmq
  as: RabbitMQ
  names:
    - { words: [rabbit] }
    - { words: [celery-rabbitmq], sets: { consumer.framework: celery } }
    - { name: CloudAMQP, words: [cloudamqp] }
    - { name: Amazon MQ for RabbitMQ, words: [amazon-mq-rabbitmq, amazon-mq-for-rabbitmq] }
    - name: Spring AMQP
      words: [spring-amqp, spring-rabbit]
      note: Its listener settings, such as the prefetch, count only if you state them.
    - { name: Pika, words: [pika] }
    - { name: amqplib, words: [amqplib] }
- system: pubsub
  as: a push subscription, which your HTTP response acknowledges
  names:
    - { name: Pub/Sub push, words: [pubsub-push], sets: { source.pushes: true } }
- system: sidekiq
  as: Sidekiq
  names:
    - { name: Sidekiq Pro, words: [sidekiq-pro, sidekiq-enterprise], note: Its super_fetch is off until you enable it. }
- system: mqtt
  as: an MQTT broker with QoS 1
  names:
    - { name: Mosquitto, words: [mosquitto] }
    - { name: EMQX, words: [emqx] }
    - { name: HiveMQ, words: [hivemq] }
    - { name: AWS IoT Core, words: [iot-core] }
- system: webhook
  names:
    - { words: [webhooks] }
- system: generic-queue
  names:
    - name: IBM MQ
      words: [ibm-mq, websphere-mq, mqseries]
      facts:
        - official ibmMq:
            unknown-horizon: Without a backout threshold, IBM MQ redelivers a failing message without limit.
    - name: ActiveMQ Classic
      words: [activemq, activemq-classic, amazon-mq-activemq]
      note: ActiveMQ Artemis is listed as artemis.
      facts:
        - official activemq:
            unknown-horizon: >-
              ActiveMQ Classic redelivers a message 6 times, 1 s apart, and then keeps it as a dead letter until it is
              deleted.
    - name: JMS
      words: [jms, spring-jms]
      facts:
        - derived:
            unknown-horizon: JMS leaves redeliveries and their limit to the broker.
    - name: Solace
      words: [solace]
      facts:
        - official solace:
            unknown-horizon: By default, a Solace queue redelivers a message without limit, and lets none expire.
    - name: TIBCO EMS
      words: [tibco-ems]
      facts:
        - official tibcoEms:
            unknown-horizon: Without maxRedelivery, TIBCO EMS redelivers a message without limit.
    - name: Oracle AQ
      words: [oracle-aq]
      facts:
        - memory:
            unknown-horizon: >-
              Oracle AQ retries a message 5 times at once, and then keeps it in an exception queue until it is dequeued.
    - name: RocketMQ
      words: [rocketmq]
      defaults:
        - { path: horizons.redelivery, value: 286 min, fact: retries }
      facts:
        - quoted rocketmq:
            retries: A failed message is retried 16 times, with waits from 10 s to 2 h, which is 4 h 46 min in total.
    - name: NSQ
      words: [nsq]
      facts:
        - official nsq:
            unknown-horizon: On NSQ, the client limits the attempts. The Go client makes 5 in 15 minutes.
    - name: Beanstalkd
      words: [beanstalkd]
      facts:
        - official beanstalkd:
            unknown-horizon: Beanstalkd releases a job again without limit, and keeps a buried one until it is kicked.
    - name: Azure Queue Storage
      words: [azure-storage-queues, storage-queues, storage-queue, queue-storage, azure-queue, azure-queues]
      defaults:
        - { path: source.retention, value: 7 d, fact: time-to-live }
        - { path: source.lease, value: 30 s, fact: time-to-live }
      facts:
        - official azureQueues:
            time-to-live: A message lives for 7 days by default, and a receive hides it for 30 s.
    - name: Cloudflare Queues
      words: [cloudflare-queues]
      requires:
        - &dead-letter-queue
          id: redelivers
          role: source
          skipsFailures: true
          metBy: { path: source.deadLetters, is: [true] }
          fact: last-attempt
          text: Give the consumer a dead_letter_queue
          because: Cloudflare Queues otherwise deletes a message after three retries
          ifStated:
            source.deliveries: >-
              Give the consumer a dead_letter_queue, because Cloudflare Queues otherwise deletes a message after
              delivery {source.deliveries}
            consumer.retryLimit: >-
              Give the consumer a dead_letter_queue, because Cloudflare Queues otherwise deletes a message at the retry
              limit of {consumer.retryLimit}
      facts:
        - official cloudflareDeadLetters:
            last-attempt: Without a dead-letter queue, Cloudflare Queues deletes a message after 3 retries.
            unknown-horizon: >-
              Cloudflare Queues retries a message 3 times. The retention of your dead-letter queue, by default 4 days,
              decides how late it can be redriven.
    - name: Cloud Tasks
      words: [cloud-tasks]
      sets: { source.pushes: true }
      deliversTo: [queue, log]
      defaults:
        - { path: horizons.redelivery, value: 4 d, fact: retries, retryWaits: [], retryDoubling: [0.1, 3600] }
      facts:
        - quoted cloudTasks:
            retries: A task gets 100 attempts. The wait doubles from 0.1 s up to 1 h, which is 3.5 days in total.
    - name: Event Grid
      words: [event-grid]
      sets: { source.pushes: true }
      deliversTo: [queue, log]
      defaults:
        - { path: horizons.redelivery, value: 24 h, fact: last-attempt }
      requires:
        - <<: *dead-letter-queue
          text: Enable dead-lettering on the subscription
          because: Event Grid otherwise drops an event after 30 attempts or 24 h, and at once after HTTP 400 or 413
          ifStated:
            source.deliveries: &last-attempt >-
              The subscription has dead-lettering, because Event Grid otherwise drops an event after its last attempt,
              and at once after HTTP 400 or 413
            horizons.redelivery: *last-attempt
      facts:
        - official eventGrid:
            last-attempt: Without dead-lettering, Event Grid drops an event after 30 attempts or 24 h.
    - name: SNS to Lambda
      words: [sns-lambda, sns-to-lambda]
      <<: &asynchronous-invocation
        sets: { source.pushes: true }
        defaults:
          - { path: horizons.redelivery, value: 6 h, fact: event-age }
        requires:
          - <<: *dead-letter-queue
            text: Give the function an on-failure destination or a dead-letter queue
            because: Lambda otherwise discards an event after three attempts or 6 h
            ifStated:
              source.deliveries: &last-invocation >-
                Give the function an on-failure destination or a dead-letter queue, because Lambda otherwise discards an
                event after its last attempt
              horizons.redelivery: *last-invocation
        facts:
          - official lambdaAsync:
              last-attempt: Lambda retries a failed asynchronous invocation twice, and then discards the event.
              event-age: Lambda retries an asynchronous invocation for up to 6 h after throttling or a system error.
    - name: S3 to Lambda
      words: [s3-lambda, s3-to-lambda]
      <<: *asynchronous-invocation
    - name: QStash
      words: [qstash]
      sets: { source.pushes: true }
      deliversTo: [queue, log]
      facts:
        - official qstash:
            unknown-horizon: QStash retries as often as your plan allows, and waits up to 1 day between two attempts.
    - name: Bull
      words: [bull]
      facts:
        - official bull:
            unknown-horizon: >-
              Bull does not retry a job by default, and keeps a failed one until it is removed or retried.
    - name: pg-boss
      words: [pg-boss]
      defaults:
        - { path: horizons.redelivery, value: 45 min, fact: retries }
      facts:
        - official pgBoss:
            retries: A job is retried twice without a delay, and each of its three runs expires after 15 minutes.
    - name: PGMQ
      words: [pgmq]
      facts:
        - official pgmq:
            unknown-horizon: PGMQ delivers a message again until it is deleted or archived.
    - name: Oban
      words: [oban]
      defaults:
        - { path: horizons.redelivery, value: 14 d, fact: retries, retryWaits: [16.5], retryDoubling: [2.2, 1153434] }
      facts:
        - official oban:
            retries: >-
              A job gets 20 attempts. After attempt n it waits 15 + 2^n s and up to 10% more, which is at most 13.4 days
              in total.
    - name: Hangfire
      words: [hangfire]
      defaults:
        - { path: horizons.redelivery, value: 285 min, fact: retries, retryWaits: [44, 29, 0, 0, 1] }
      facts:
        - official hangfire:
            retries: >-
              A failed job is retried 10 times. Retry n waits n^4 + 15 s and a jitter below 30 × (n + 1) s, which is at
              most 4 h 45 min in total.
    - name: RQ
      words: [rq]
      facts:
        - official rq:
            unknown-horizon: RQ does not retry a job by default, and keeps a failed one so that it can be requeued.
    - name: Dramatiq
      words: [dramatiq]
      deliversTo: [rabbitmq]
      defaults:
        - { path: horizons.redelivery, value: 47 d, fact: retries, retryWaits: [], retryDoubling: [30, 604800] }
      facts:
        - official dramatiq:
            retries: >-
              A failed message is retried 20 times. The wait doubles from 15 s, with a jitter of up to 100% and a cap of
              7 days, which is at most 46.4 days in total.
    - name: Asynq
      words: [asynq]
      defaults:
        - { path: horizons.redelivery, value: 21 d, fact: retries, retryWaits: [44, 29, 0, 0, 1] }
      facts:
        - official asynq:
            retries: >-
              A failed task is retried 25 times. Retry n waits n^4 + 15 s and a jitter below 30 × (n + 1) s, which is at
              most 20.5 days in total.
    - name: Solid Queue
      words: [solid-queue]
      facts:
        - quoted solidQueue:
            unknown-horizon: >-
              Solid Queue leaves retries to each job, and keeps a failed one until it is discarded or enqueued again.
    - name: Laravel Queues
      words: [laravel-queues, laravel-queue, laravel-horizon]
      deliversTo: [sqs]
      facts:
        - official laravel:
            unknown-horizon: >-
              Laravel tries a job once by default, and keeps a failed one until it is pruned or retried.
    - name: Temporal
      words: [temporal]
      note: Each run of an activity counts as a delivery.
      facts:
        - official temporal:
            unknown-horizon: By default, Temporal retries an activity without limit.
    - name: Resque
      words: [resque]
      sets: { practices.progress: on-receipt }
      note: It removes a job when it fetches it, so only another job queue prevents the loss.
      facts:
        - official resque:
            unknown-horizon: Resque keeps a failed job until it is removed or requeued.
- system: generic-log
  names:
    - name: KurrentDB
      words: [kurrentdb, eventstoredb, eventstore]
      note: A persistent subscription is a queue instead.
      traits: [unlimited-retention]
      facts:
        - derived:
            no-limit: A stream keeps every event unless its metadata has a maximum age or count.
    - name: Azure IoT Hub
      words: [iot-hub]
      defaults:
        - { path: source.retention, value: 1 d, fact: retention }
      facts:
        - official iotHub:
            retention: The built-in endpoint keeps messages for 1 day by default, and for at most 7 days.

# Databases
- system: postgres
  names:
    - { words: [pg] }
    - name: Aurora PostgreSQL
      words: [aurora-postgresql, aurora-postgres, aurora-pg]
      note: &own-storage Its storage layer differs, so its IOPS do too.
      traits: [elastic-storage]
      service: aws-aurora
    - { name: RDS for PostgreSQL, words: [rds-postgresql, rds-postgres, rds-for-postgresql] }
    - { name: Cloud SQL for PostgreSQL, words: [cloud-sql-postgresql, cloud-sql-postgres, cloud-sql-for-postgresql] }
    - { name: Azure Database for PostgreSQL, words: [azure-database-for-postgresql] }
    - { name: Heroku Postgres, words: [heroku-postgres] }
    - { name: Supabase, words: [supabase] }
    - { name: Neon, words: [neon], note: *own-storage, traits: [elastic-storage] }
    - { name: AlloyDB, words: [alloydb], note: *own-storage, traits: [elastic-storage] }
    - name: TimescaleDB
      words: [timescaledb, timescale]
      note: Readings with a unique index on series and event time need no inbox (--effect insert --design natural-idempotence).
- system: mysql
  as: MySQL
  names:
    - { name: MariaDB, words: [mariadb] }
    - { name: Aurora MySQL, words: [aurora-mysql], note: *own-storage, traits: [elastic-storage], service: aws-aurora }
    - { name: RDS for MySQL, words: [rds-mysql, rds-for-mysql] }
    - { name: RDS for MariaDB, words: [rds-mariadb, rds-for-mariadb] }
    - { name: Cloud SQL for MySQL, words: [cloud-sql-mysql, cloud-sql-for-mysql] }
    - { name: Azure Database for MySQL, words: [azure-database-for-mysql] }
- system: sqlserver
  as: SQL Server
  names:
    - { name: Azure SQL, words: [azure-sql, azure-sql-database, azure-sql-managed-instance] }
    - { name: RDS for SQL Server, words: [rds-sql-server, rds-for-sql-server] }
- system: sqlite
  names:
    - { name: libSQL, words: [libsql, turso] }
- system: mongodb
  names:
    - { name: MongoDB Atlas, words: [mongodb-atlas, atlas] }
- system: cassandra
  as: Cassandra
  names:
    - { name: ScyllaDB, words: [scylladb, scylla] }
    - { name: Amazon Keyspaces, words: [keyspaces] }
    - { name: Astra DB, words: [astra-db] }
- system: redis
  names:
    - { name: Valkey, words: [valkey] }
    - name: ElastiCache
      words: [elasticache, elasticache-redis, elasticache-valkey]
      requires:
        - id: replica
          replaces: &persistence [keys-are-persisted, append-only-file]
          fact: no-append-only-file
          text: Give ElastiCache a replica with automatic failover
          because: it has no append-only file, so a failed node otherwise loses its data
      facts:
        - official elastiCacheApi:
            no-append-only-file: The settings appendonly and appendfsync are not supported.
    - name: MemoryDB
      words: [memorydb]
      requires:
        - id: durable-writes
          replaces: [keys-are-persisted, append-only-file, replay-after-failover]
          isBuiltIn: true
          fact: transaction-log
          text: Acknowledged writes survive a restart or failover
      facts:
        - official memoryDb:
            transaction-log: A write is in a log in several zones before it is acknowledged, and a failover keeps it.
    - name: Memorystore
      words: [memorystore]
      requires:
        - id: replica
          replaces: *persistence
          fact: standard-tier
          text: Give Memorystore a replica (Standard Tier)
          because: a failed node otherwise loses its recent writes
      facts:
        - official memorystore:
            standard-tier: The Standard Tier has replicas and automatic failover. Snapshots protect only older writes.
    - { name: Azure Cache for Redis, words: [azure-cache-for-redis, azure-cache, azure-managed-redis] }
    - { name: Redis Cloud, words: [redis-cloud, redis-enterprise] }
    - name: RedisBloom
      words: [redisbloom, bloom, bloom-filter]
      note: Keys are exact unless you set inbox.bloom.errorRate.
    - name: Upstash Redis
      words: [upstash, upstash-redis]
      note: Upstash manages memory itself, so the RAM does not carry over from Redis.
      requires:
        - id: durable-writes
          replaces: *persistence
          isBuiltIn: true
          fact: block-storage
          text: Acknowledged writes survive a restart
        - id: no-eviction
          replaces: [keys-are-not-evicted]
          isAboutKeys: true
          metBy: { path: inbox.eviction, is: [noeviction] }
          fact: eviction
          text: Leave eviction off in Upstash
          because: a full database otherwise removes keys early
      facts:
        - official upstashDurability:
            block-storage: Persistence is always on, and stores every write in block storage too.
        - official upstashEviction:
            eviction: By default, a full database rejects writes. With eviction, it removes keys that have a TTL first.
- system: delta
  as: Delta Lake
  names:
    - { words: [delta-lake] }
    - { name: Databricks, words: [databricks] }
- system: clickhouse
  as: ClickHouse
  names:
    - { name: ClickHouse Cloud, words: [clickhouse-cloud] }
- system: transactional-database
  names:
    - { name: Oracle, words: [oracle, oracle-db, oracle-database, rds-oracle] }
    - { name: Db2, words: [db2, ibm-db2] }
    - { name: SAP HANA, words: [sap-hana, hana] }
    - { name: CockroachDB, words: [cockroachdb, cockroach, crdb] }
    - { name: Spanner, words: [spanner, cloud-spanner], traits: [elastic-storage, expires-rows] }
    - { name: YugabyteDB, words: [yugabytedb, yugabyte] }
    - { name: TiDB, words: [tidb] }
    - { name: Aurora DSQL, words: [aurora-dsql, dsql], traits: [elastic-storage] }
    - name: Firestore
      words: [firestore, cloud-firestore]
      traits: [elastic-storage, expires-rows]
      requires:
        - id: unindexed-time
          isAboutKeys: true
          fact: sequential-index
          text: Exempt the timestamp fields of the keys from indexing
          because: such an index limits a collection to 500 writes/s
      facts:
        - official firestore:
            sequential-index: An indexed field whose values increase limits a collection to 500 writes/s.
    - { name: Couchbase, words: [couchbase], traits: [expires-rows] }
    - { name: DocumentDB, words: [documentdb], traits: [elastic-storage, expires-rows] }
    - { name: Neo4j, words: [neo4j] }
    - name: Cloudflare D1
      words: [cloudflare-d1, d1]
      traits: [elastic-storage]
      requires:
        - id: one-batch
          role: effect
          isAboutKeys: true
          fact: batch
          text: Put the key and your writes in one batch(), which a duplicate key fails
          because: D1 has no other transaction
        - id: size-limit
          isAboutKeys: true
          maxBytes: 10000000000
          fact: size
          text: Keep the database, with your own tables, within D1's limit of 10 GB
      facts:
        - official d1Batch:
            batch: Each statement commits on its own. A batch is one transaction, which a failed statement rolls back.
        - official d1Limits:
            size: A database holds at most 10 GB on the paid plan.
- system: partitioned-database
  names:
    - name: Cosmos DB
      words: [cosmos-db, cosmos]
      traits: [elastic-storage, expires-rows]
      note: Each key also costs request units.
      requires:
        - &same-partition
          id: same-partition
          owner: table
          role: effect
          designs: [keyed-inbox, unique-key]
          fact: one-partition
          text: Store each dedup key as an item in your business container, with the partition key of its writes
          because: a transaction cannot span containers or partitions
        - id: default-ttl
          owner: table
          role: effect
          isAboutKeys: true
          fact: ttl
          text: Set the container's default TTL to -1, and give only keys a ttl
          because: without a default no key expires, and any other one also expires your data
      facts:
        - official cosmosBatch:
            one-partition: A transactional batch covers one logical partition of one container.
        - official cosmosTtl:
            ttl: The ttl of an item counts only if its container has a default. With -1, other items never expire.
    - { name: Vitess, words: [vitess] }
    - { name: Citus, words: [citus] }
    - name: Azure Table Storage
      words: [table-storage]
      traits: [elastic-storage]
      requires:
        - <<: *same-partition
          text: Store each dedup key as an entity in your business table, with the PartitionKey of its writes
          because: a transaction cannot span tables or partitions
      facts:
        - official tableStorage:
            one-partition: A transaction covers entities of one table that have the same PartitionKey.
- system: search-index
  names:
    - { name: Elasticsearch, words: [elasticsearch, elastic, elastic-cloud] }
    - { name: OpenSearch, words: [opensearch, opensearch-service] }
    - { name: Solr, words: [solr] }
    - { name: Algolia, words: [algolia] }
    - { name: Meilisearch, words: [meilisearch] }
    - { name: Typesense, words: [typesense] }
- system: object-store
  names:
    - { name: Amazon S3, words: [s3] }
    - { name: Cloud Storage, words: [gcs, cloud-storage] }
    - { name: Azure Blob Storage, words: [blob-storage, azure-blob] }
    - { name: MinIO, words: [minio] }
- system: key-value-store
  names:
    - { name: Bigtable, words: [bigtable, cloud-bigtable] }
    - { name: HBase, words: [hbase] }
    - { name: CouchDB, words: [couchdb] }
    - name: InfluxDB
      words: [influxdb, influx]
      requires:
        - id: same-point
          role: effect
          designs: [natural-idempotence]
          fact: point-key
          text: Give a point the event time and no id tag
          because: its series and timestamp are its key
      facts:
        - official influxDuplicates:
            point-key: A point is identified by its measurement, tags and timestamp.
    - {
        name: Memcached,
        words: [memcached],
        note: 'Memcached evicts keys when it is full, and loses all of them in a restart.',
      }
- system: warehouse
  names:
    - { name: Amazon Redshift, words: [redshift] }
    - { name: Azure Synapse, words: [synapse] }
- system: external-service
  names:
    - { name: SendGrid, words: [sendgrid] }
    - { name: Amazon SES, words: [ses] }
    - { name: Mailgun, words: [mailgun] }
    - { name: Postmark, words: [postmark] }
    - { name: SMTP, words: [smtp] }
    - { name: Twilio, words: [twilio] }
    - { name: Salesforce, words: [salesforce] }

# The state of a stream processor
- { system: rocksdb, names: [{ words: [flink] }, { words: [kafka-streams] }, { words: [spark] }] }

# Dedup stores that fail
- keys: in-process
  names:
    - name: process memory
      words: [memory, in-memory, in-mem, mem, process-memory, in-process, local-memory, local-cache, heap, ram]
    - { name: an in-process map, words: [map, hash-map, concurrent-hash-map, sync-map, hash-set, dict] }
    - { name: an LRU cache, words: [lru, lru-cache, lru-map] }
    - { name: Caffeine, words: [caffeine] }
    - { name: a Guava cache, words: [guava, guava-cache] }
    - { name: an in-process cache, words: [memory-cache, imemorycache, node-cache, cachetools, ristretto] }
- keys: none
  names:
    - { words: [none] }

# Questions
- question: { role: effect, part: engine, choices: [postgres, mysql] }
  names: [{ words: [aurora, aurora-serverless, aurora-serverless-v2] }]
- question: { role: effect, part: engine, choices: [postgres, mysql, sqlserver, oracle] }
  names: [{ words: [rds] }]
- question: { role: effect, part: engine, choices: [postgres, mysql, sqlserver] }
  names: [{ words: [cloud-sql] }]
- question: { role: effect, part: engine, choices: [vitess, postgres] }
  names: [{ words: [planetscale] }]
- question:
    role: source
    part: trigger
    choices: [sqs, sqs-fifo, sns-lambda, s3-lambda, kinesis, dynamodb-streams, kafka, eventbridge, webhook]
  names: [{ words: [lambda], sets: { consumer.framework: lambda } }]
- question: { role: source, part: trigger, choices: [service-bus, event-hubs, azure-storage-queues, pubsub, webhook] }
  names: [{ words: [functions, function] }]
- question: { role: source, part: trigger, choices: [pubsub-push, pubsub, cloud-tasks, webhook] }
  names: [{ words: [cloud-run, cloud-functions, cloud-function] }]
- question: { role: source, part: subscription, choices: [sqs, sqs-fifo, sns-lambda, webhook] }
  names: [{ words: [sns] }]
- question: { role: source, part: destination, choices: [sqs, s3-lambda, eventbridge] }
  names: [{ words: [s3, s3-events] }]
- question: { role: source, part: engine, choices: [activemq, rabbitmq] }
  names: [{ words: [amazon-mq, aws-mq] }]
- question: { role: source, part: broker, choices: [rabbitmq, artemis, service-bus] }
  names: [{ words: [amqp] }]
- question: { role: source, part: broker, choices: [spring-kafka, rabbitmq] }
  names: [{ words: [spring-cloud-stream] }]
- question: { role: source, part: broker, choices: [kafka, kinesis, pubsub] }
  names:
    - {
        words: [debezium],
        note: 'does not say which broker you read. If you copy the changed rows, also set effect to versioned.',
      }
    - {
        words: [flink],
        note: 'does not say which broker you read. For a job that writes to Kafka, add --database flink.',
      }
    - { words: [spark], note: 'does not say which broker you read. For the job itself, add --database spark.' }
    - { words: [kafka-connect, dapr] }
- question: { role: source, part: kind of endpoint, choices: [http, webhook] }
  names:
    - words: [rest, rest-api, https, api, api-gateway, grpc]
      note: does not say whether callers send an idempotency key (http) or push events (webhook).
- question: { role: source, part: durable replacement, choices: [redis-streams, jetstream, queue] }
  names:
    - words: [redis-pubsub, nats-core, core-nats, listen-notify]
      note: never redelivers, so it loses messages while a subscriber is down, which no dedup store repairs.
