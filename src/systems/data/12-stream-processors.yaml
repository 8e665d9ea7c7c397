systems:
  - id: flink-kafka-sink
    broker: kafka
    name: Apache Flink Kafka sink, two-phase commit
    summary: In exactly-once mode, commits output together with the checkpoint of state and source offsets.
    roles: [producer, effect]
    hops: { hop1: removed, hop2: removed, hop3: left }
    boundary: >-
      Covers Flink state and Kafka topics. A restart that outlasts the transaction timeout loses pre-committed records.
    defaults:
      producer:
        - { path: producer.transactionTimeout, value: 1 h, fact: transaction-timeout }
      effect:
        - { path: effect.kind, value: broker-write, fact: kafka-only }
        - { path: effect.transactional, value: false, fact: kafka-only }
    limits:
      - { name: transaction timeout, value: 1 h, fact: transaction-timeout }
      - { name: transaction timeout maximum, value: 15 min, fact: broker-maximum }
      - { name: checkpoint timeout, value: 10 min, fact: checkpoints }
    costs:
      - what: added latency
        low: one checkpoint interval
        high: checkpoint interval and duration
        fact: visible-at-checkpoint
        design: broker-transactions
      - { what: relative checkpoint cost, low: 2, high: 2, fact: checkpoint-cost, design: broker-transactions }
    window: { kind: session, scope: transactional id prefix, sliding: true, onByDefault: false, seconds: 3600 }
    designs: [broker-transactions]
    traits: [own-consumer, kafka-protocol, commits-on-recovery]
    settingNames:
      consumer.fetch: { name: max.poll.records }
      consumer.pollInterval: { name: max.poll.interval.ms, unit: ms }
      producer.transactionTimeout: { name: transaction.timeout.ms, unit: ms, maximum: 900 }
    requires:
      - id: exactly-once-sink
        role: effect
        designs: [broker-transactions]
        fact: delivery-guarantee
        text: Give the sink DeliveryGuarantee.EXACTLY_ONCE with checkpointing
        because: both are off by default, so a restart loses or repeats records
      - id: transaction-timeout
        owner: handler
        unless: [producer.transactionTimeout]
        fact: safe-timeout
        text: >-
          Raise transaction.timeout.ms and the broker's maximum (15 min by default) above a checkpoint plus the longest
          restart
        otherwise: records are lost
    facts:
      - official flink:
          checkpoints: >-
            Checkpointing is off until execution.checkpointing.interval is set. The defaults are EXACTLY_ONCE mode, a
            10-minute timeout and one checkpoint at a time.
      - official flinkKafka:
          delivery-guarantee: The delivery guarantee defaults to NONE in the DataStream API and at-least-once in SQL.
          transaction-timeout: The sink's default transaction.timeout.ms is 1 hour.
          prefix-unique: >-
            Each exactly-once job needs a unique transactionalIdPrefix. Jobs that share one abort each other's
            transactions.
          safe-timeout: >-
            The transaction timeout must exceed the checkpoint interval plus the longest checkpoint and restart, and
            must not exceed the broker's maximum.
          visible-at-checkpoint: Records become visible when a checkpoint completes; readers have to use read_committed.
          offsets-in-checkpoint: >-
            Source offsets are stored in the checkpoint; group offsets are only for monitoring. Starting without a
            savepoint replays or skips records.
      - official kafka:
          broker-maximum: >-
            The broker's default transaction.max.timeout.ms = 900000 is below the sink's default timeout, so one of them
            must be changed.
      - memory:
          checkpoint-cost: >-
            As a rule of thumb, exactly-once adds at least one checkpoint interval of latency and doubles the checkpoint
            cost.
      - derived:
          kafka-only: The sink commits records to a Kafka topic.
          loss-after-timeout: >-
            An aborted transaction cannot be recovered, so the output of a completed checkpoint is lost.
      - measured flinkMeasured:
          halted: >-
            A halt of 2 min between a checkpoint and its commit lost 210 records with a transaction timeout of 1 min,
            and none with 15 min.

  - id: spark
    name: Apache Spark Structured Streaming
    summary: Deduplicates ids within a query, indefinitely or until the watermark passes.
    roles: [effect]
    hops: { hop1: removed-within-window, hop2: removed-within-window, hop3: left }
    boundary: >-
      Covers the query and its checkpoint. It does not cover duplicates later than the watermark, or sinks that ignore
      batch ids.
    defaults:
      effect:
        - { path: effect.transactional, value: false, fact: state }
    limits: []
    costs: []
    window: { kind: time, scope: query, sliding: true, onByDefault: false }
    designs: [keyed-inbox, natural-idempotence, at-least-once]
    traits: [own-consumer]
    upsert: In foreachBatch, reduce each batch to one row per key, and write it with an upsert or a MERGE.
    requires:
      - id: idempotent-batch
        role: effect
        fact: batch-reruns
        text: Make every write in foreachBatch by key
        because: Spark runs a batch again after a failure, which repeats a plain append
    facts:
      - official spark:
          without-watermark: dropDuplicates without a watermark retains every id indefinitely.
          with-watermark: With a watermark, old ids expire only if the event time is one of the dropDuplicates columns.
          within-watermark: >-
            dropDuplicatesWithinWatermark compares only ids. The watermark delay must exceed the longest time between
            duplicates.
          state: Ids are stored on the executors (on the heap or in RocksDB) and in the checkpoint.
          several-watermarks: With multiple watermarks, Spark uses the minimum by default.
      - memory:
          version: dropDuplicatesWithinWatermark was added in 3.5.
          sinks: >-
            File and Delta sinks are exactly-once. The Kafka sink can write duplicates, as can foreachBatch if it
            ignores the batch id.
      - derived:
          window-is-delay: The dedup window is the query's watermark delay, which has no default.
      - quoted sparkGuide:
          batch-reruns: >-
            foreachBatch is at-least-once unless it deduplicates by the batch id.
