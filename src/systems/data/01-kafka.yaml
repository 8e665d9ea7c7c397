shared:
  # What every reader of a Kafka topic inherits from the topic and from its group, whatever the client.
  - &topic-defaults
    - { path: source.retention, value: 7 d, fact: topic-retention }
    - { path: source.segmentTime, value: 7 d, fact: segments }
    # The limits of the broker, for a profile that states something to compare with them.
    - { path: source.transactionalIdExpiration, value: 7 d, fact: id-expiration, onlyWith: [horizons.outage] }
    - { path: source.producerIdExpiration, value: 1 d, fact: id-expiration, onlyWith: [horizons.producerRetry] }
    - path: source.transactionMaximum
      value: 15 min
      fact: longest-transaction
      onlyWith: [producer.transactionTimeout]
  - &topic-facts
    - official kafka:
        offsets-retention: >-
          The committed offsets of an empty group expire after offsets.retention.minutes = 10080 (7 days).
        id-expiration: By default, the broker keeps an idle producer id for 1 day, and a transactional id for 7 days.
        longest-transaction: The broker's transaction.max.timeout.ms defaults to 900000 (15 min).
        retention-bytes: retention.bytes applies per partition and is unlimited by default.
        topic-retention: The default topic retention is log.retention.hours = 168 (7 days).
        segments: >-
          Retention deletes a whole segment when its newest record has expired. A new segment starts after segment.ms =
          604800000 (7 days) or segment.bytes = 1 GiB.
    - derived:
        topic-replay: A reset to the earliest offset, manually or after offsets are lost, replays all retained records.

  # What a classic consumer group adds: the group is read as a log, and a partition has one owner.
  - &log-defaults
    - { path: source.kind, value: log, fact: single-owner }
    - { path: source.singleOwner, value: true, fact: single-owner }
    - { path: source.offsetsRetention, value: 7 d, fact: offsets-retention, onlyWith: [horizons.outage] }
  - &log-facts
    - official kafka:
        single-owner: Within a consumer group, each partition is assigned to one member at a time.

  # The settings of the Java clients.
  - &java-names
    consumer.fetch: { name: max.poll.records }
    consumer.pollInterval: { name: max.poll.interval.ms, unit: ms }
    producer.transactionTimeout: { name: transaction.timeout.ms, unit: ms, maximum: 900 }

  # The Java producer, which is both kafka-idempotent-producer and one half of kafka.
  - &producer-defaults
    - { path: producer.idempotent, value: true, fact: idempotence-default }
    - { path: producer.requestTimeout, value: 30 s, fact: request-timeout }
    - { path: producer.brokerWindowScope, value: producer session, fact: one-session }
    - { path: horizons.producerRetry, value: 2 min, fact: delivery-timeout }
  - &producer-limits
    - { name: batches tracked per partition, value: 5, fact: batches-remembered }
    - { name: producer id expiration, value: 24 h, fact: producer-id-expiration }
    - { name: requests in flight, value: 5, fact: in-flight }
    - { name: delivery timeout, value: 120 s, fact: delivery-timeout }
  - &producer-costs
    - { what: producer throughput lost, low: 2%, high: 2%, fact: cost-throughput, design: idempotent-producer }
    - what: added latency, 99th percentile
      low: 1 ms
      high: 1 ms
      fact: cost-throughput
      design: idempotent-producer
  - &producer-window
    kind: session
    scope: producer session
    sliding: true
    onByDefault: true
    seconds: 86400
    minimumSeconds: 0.001
    countLimit: 5
    countOf: batch
  - &producer-facts
    - official kafka:
        idempotence-default: >-
          The Java producer defaults to enable.idempotence=true, acks=all and effectively unlimited retries.
        request-timeout: A request times out after request.timeout.ms = 30000.
        delivery-timeout: >-
          A send fails after delivery.timeout.ms = 120000. The producer then cannot tell whether the record was stored.
        batches-remembered: The broker tracks the sequence numbers of the last 5 batches per producer id and partition.
        in-flight: At most 5 requests may be in flight. Since 4.0, a higher setting is rejected at startup.
        producer-id-expiration: >-
          An idle producer id expires after producer.id.expiration.ms = 86400000 (24 h, minimum 1 ms). The broker checks
          every 10 minutes.
        producer-id-retention: A producer id expires earlier if retention deletes its last record.
        one-session: >-
          Idempotence applies within one session. The client documentation warns against application-level resends.
        silent-conflict: >-
          If acks is not all or retries=0, the client disables idempotence with only a log message. If
          enable.idempotence is set explicitly, the conflict is an error.
        minimum-replicas: >-
          min.insync.replicas defaults to 1, so acks=all can acknowledge a record stored on only one broker.
        linger-default: linger.ms went from 0 to 5 in version 4.0.
    - official kafkaHistory:
        default-not-honoured: >-
          Clients 3.0.0 and 3.1.0 do not apply the documented idempotence default. This is fixed in 3.0.1, 3.1.1 and
          3.2.0.
        in-flight-silent: In 3.x, allowing more than 5 requests in flight disables idempotence with a warning.
    - quoted conduktor:
        cost-throughput: >-
          In one benchmark, throughput fell from 100,000 to 98,000 msg/s, and p99 latency rose from 15 ms to 16 ms.
    - derived:
        beyond-delivery-timeout: Client retries end at the delivery timeout. Later duplicates come from the application.

  # The Java consumer, which is both kafka-consumer and the other half of kafka.
  - &consumer-defaults
    - *log-defaults
    - { path: consumer.commitBy, value: timer, fact: auto-commit }
    - { path: consumer.commitInterval, value: 5 s, fact: auto-commit }
    - { path: consumer.fetch, value: 500 msg, fact: poll-records }
    - { path: consumer.assignment, value: eager, fact: eager-assignor }
    - *topic-defaults
    - { path: consumer.pollInterval, value: 5 min, fact: poll-interval }
  - &consumer-limits
    - { name: maximum time between polls, value: 5 min, fact: poll-interval }
    - { name: records per poll, value: 500, fact: poll-records }
    - { name: session timeout, value: 45 s, fact: session-timeout }
    - { name: offset retention, value: 7 d, fact: offsets-retention }
  - &consumer-commits
    timer: { onRevoke: true, fact: commit-before-rebalance }
    count: { onRevoke: false, fact: manual-commit }
    fetch: { onRevoke: false, fact: manual-commit }
    each: { onRevoke: false, fact: manual-commit }
  - &consumer-facts
    - official kafkaRebalance:
        commit-before-rebalance: >-
          With auto-commit, the client commits offsets before its partitions are revoked, unless it crashes.
        manual-commit: Without auto-commit, the application needs a rebalance listener to commit on revocation.
        eager-assignor: >-
          The default assignors are range and cooperative-sticky. A group uses range, which revokes every partition in a
          rebalance.
    - official kafka:
        auto-commit: With enable.auto.commit=true, poll() commits offsets every auto.commit.interval.ms = 5000.
        poll-interval: A member that does not poll for max.poll.interval.ms = 300000 loses its partitions.
        poll-records: A poll returns at most max.poll.records = 500 records.
        session-timeout: >-
          A member is removed after session.timeout.ms = 45000 without a heartbeat. Heartbeats are sent every 3 s.
        offset-reset: >-
          Without a committed offset, auto.offset.reset=latest skips existing records, and earliest rereads them.
        isolation-default: 'isolation.level=read_uncommitted: records of aborted transactions are delivered too.'
        static-membership: >-
          With group.instance.id, partitions of a member that stopped polling move only when its session ends.
        new-protocol: >-
          With group.protocol=consumer, the broker sets the session timeout (45 s) and heartbeat interval (5 s). The
          client rejects those settings.
        group-session-bounds: The broker accepts session timeouts from 6 s to 30 min.
    - *topic-facts
    - *log-facts
    - memory:
        auto-commit-loss: >-
          Auto-commit with asynchronous processing can commit unfinished records, which makes delivery at-most-once.
    - derived:
        replay-size: A crash redelivers roughly the consumption rate times the time since the last commit.
        redelivery-horizon: A stuck consumer delays redelivery by up to max.poll.interval.ms.

  # The overhead of kafka-transactions, which a plan for kafka also reports.
  - &transaction-costs
    - { what: producer throughput lost, low: 3%, high: 3%, fact: cost-confluent, design: broker-transactions }
    - { what: producer throughput lost, low: 10%, high: 20%, fact: cost-seed, design: broker-transactions }
    - { what: producer throughput lost, low: 40%, high: 40%, fact: cost-conduktor, design: broker-transactions }
    - { what: added latency, low: 100 ms, high: 200 ms, fact: cost-seed, design: broker-transactions }
    - { what: added latency per commit, low: 10 ms, high: 50 ms, fact: cost-conduktor, design: broker-transactions }
    - what: added latency, one transaction per message
      low: 20 ms
      high: 50 ms
      fact: cost-per-message
      design: broker-transactions
  - &transaction-cost-facts
    - quoted kafkaTransactionsArticle:
        cost-confluent: >-
          With 1 KB records and a commit every 100 ms, producer throughput falls by 3%. Consumer throughput is
          unaffected.
    - memory:
        cost-seed: As a rule of thumb, transactions cost 10 to 20% of throughput and add 100 to 200 ms of latency.
        cost-per-message: As a rule of thumb, one transaction per message adds 20 to 50 ms per message.
    - quoted conduktor:
        cost-conduktor: >-
          In one benchmark, throughput fell from 100,000 to 60,000 msg/s, p99 latency rose from 15 ms to 45 ms, and each
          commit added 10 to 50 ms.

systems:
  # The pair that most profiles mean by "Kafka": the Java producer and the Java consumer, both as they come.
  - id: kafka
    ids: { misleading: 'the record key, which many messages share' }
    name: Apache Kafka (Java clients with default settings)
    summary: Deduplicates retries within a producer session. Consumers must handle redeliveries.
    roles: [producer, source, effect]
    hops: { hop1: removed-within-window, hop2: left, hop3: left }
    boundary: >-
      Does not cover resends in a new producer session, or records after the committed offset. See also
      kafka-transactions.
    defaults:
      producer: *producer-defaults
      source: *consumer-defaults
      effect:
        - { path: effect.kind, value: broker-write, fact: effect-in-broker }
        - { path: effect.transactional, value: false, fact: effect-in-broker }
    limits:
      - *producer-limits
      - *consumer-limits
    costs:
      - *producer-costs
      - *transaction-costs
    window: *producer-window
    commits: *consumer-commits
    designs: [idempotent-producer, broker-transactions, at-most-once, at-least-once, stored-position, keyed-inbox]
    traits: [kafka-protocol]
    settingNames: *java-names
    requires:
      - &commit-finished-records
        id: commit-finished-records
        role: source
        isAboutAcks: true
        designs: [keyed-inbox, natural-idempotence, claim, provider-key, at-least-once]
        unless: [practices.progress]
        fact: commit-past-failure
        setting: enable.auto.commit=false
        text: The consumer sets enable.auto.commit=false and commits no offset past an unfinished record
        because: auto-commit can skip and lose a failed or buffered one
      - &no-auto-commit
        id: no-auto-commit
        role: source
        designs: [broker-transactions]
        setting: enable.auto.commit=false
        metBy: { path: practices.progress, is: [with-effect, after-effect] }
        unless: [practices.streamsGuarantee]
        fact: auto-commit
        text: >-
          The consumer sets enable.auto.commit=false, because the default commits offsets outside the transaction, so
          a crash loses or repeats output
    facts:
      - *producer-facts
      - *consumer-facts
      - *transaction-cost-facts
      - derived:
          effect-in-broker: >-
            When Kafka is the target, the consumer writes a record to a topic, outside any database transaction.
      - &commit-past-failure-fact
        quoted kafkaConsumerApi:
          commit-past-failure: >-
            Auto-commit loses records unless all records of a poll are processed before the next poll() or close().

  - id: kafka-idempotent-producer
    name: Kafka idempotent producer (Java client)
    summary: Adds sequence numbers to batches, so that the broker stores a client retry only once.
    roles: [producer]
    hops: { hop1: removed-within-window, hop2: not-applicable, hop3: not-applicable }
    boundary: Covers one producer session. Resends after a restart or by the application create new records.
    defaults:
      producer: *producer-defaults
    limits: *producer-limits
    costs: *producer-costs
    window: *producer-window
    designs: [idempotent-producer]
    traits: [kafka-protocol]
    family: kafka
    settingNames: *java-names
    requires:
      - id: in-sync-replicas
        role: producer
        setting: min.insync.replicas=2
        unless: [source.inSyncReplicas]
        fact: minimum-replicas
        text: >-
          The topic has min.insync.replicas=2, because the default lets one broker acknowledge a record, which is lost
          if that broker fails
    facts: *producer-facts

  - id: kafka-transactions
    name: Kafka transactions (read, process, write)
    summary: Commits output records and input offsets atomically, so read_committed consumers see each result once.
    roles: [producer, effect]
    hops: { hop1: removed, hop2: removed, hop3: left }
    boundary: Covers the topics of one cluster. It does not cover databases, APIs or other clusters.
    defaults:
      producer:
        - { path: producer.idempotent, value: true, fact: implies-idempotence }
        - { path: producer.transactional, value: true, fact: implies-idempotence }
        - { path: producer.transactionTimeout, value: 1 min, fact: transaction-timeout }
        - { path: producer.requestTimeout, value: 30 s, fact: request-timeout }
        - { path: horizons.producerRetry, value: 2 min, fact: delivery-timeout }
      effect:
        - { path: effect.kind, value: broker-write, fact: one-cluster }
        - { path: effect.transactional, value: false, fact: one-cluster }
    limits:
      - { name: transaction timeout, value: 60 s, fact: transaction-timeout }
      - { name: transaction timeout maximum, value: 15 min, fact: transaction-maximum }
      - { name: transactional id expiration, value: 7 d, fact: transactional-id-expiration }
    costs: *transaction-costs
    window: { kind: session, scope: transactional id, sliding: true, onByDefault: false, seconds: 604800 }
    designs: [broker-transactions, idempotent-producer]
    traits: [kafka-protocol]
    family: kafka
    settingNames: *java-names
    facts:
      - official kafka:
          implies-idempotence: A producer with a transactional.id is idempotent as well; the id has no default.
          transaction-timeout: An open transaction is aborted after transaction.timeout.ms = 60000.
          transaction-maximum: The broker rejects a producer whose timeout exceeds transaction.max.timeout.ms = 900000.
          transactional-id-expiration: >-
            An idle transactional id expires after transactional.id.expiration.ms = 604800000 (7 days).
          request-timeout: A request times out after request.timeout.ms = 30000.
          delivery-timeout: A send fails after delivery.timeout.ms = 120000.
          one-cluster: >-
            A transaction includes only topics of the same cluster. Other destinations need their own deduplication.
          readers-uncommitted: >-
            Consumers need isolation.level=read_committed. The Java client and Spring Boot default to read_uncommitted.
          state-replication: >-
            The transaction state topic defaults to 50 partitions, 3 replicas and at least 2 in-sync replicas.
          version-two: >-
            Since 4.0, transaction.version=2 bumps the epoch for each transaction. The application must abort after a
            timeout or abortable error.
          two-phase-commit: >-
            With transaction.two.phase.commit.enable (4.1, off by default), transactions never time out. An external
            coordinator must complete them.
      - *transaction-cost-facts
      - derived:
          reader-stall: >-
            An open transaction blocks read_committed consumers for up to its timeout plus a 10 s check interval: about
            15 min at the broker's maximum.
          overhead-by-transaction: >-
            Each transaction writes one marker per partition and two or three coordinator records, so overhead scales
            with partitions times commits/s.
      - official kafkaExample:
          abort-does-not-rewind: >-
            After an abort, the application must move the consumer back to its committed offsets.

  - id: kafka-streams
    clientOf: kafka
    ids: { misleading: 'the record key, which many messages share' }
    name: Kafka Streams
    summary: Is at-least-once by default. With exactly_once_v2, it commits offsets, state and output in one transaction.
    roles: [producer, source, effect]
    hops: { hop1: removed, hop2: removed, hop3: left }
    boundary: >-
      Covers the application's topics and state stores in one cluster. External calls are repeated after an abort.
    defaults:
      producer:
        - { path: producer.idempotent, value: true, fact: transactional-producer }
        - { path: producer.transactionTimeout, value: 10 s, fact: transaction-timeout }
      source:
        - *log-defaults
        - { path: consumer.commitBy, value: timer, fact: commit-interval }
        - &guarantee-defaults
          - { path: practices.streamsGuarantee, value: at-least-once, fact: guarantee-setting }
          - { path: consumer.commitInterval, value: 30 s, fact: commit-interval }
          - path: consumer.commitInterval
            value: 100 ms
            fact: commit-interval
            onlyWhen: { path: practices.streamsGuarantee, is: [exactly-once, removed] }
        - { path: consumer.fetch, value: 1000 msg, fact: poll-records }
        - { path: consumer.assignment, value: cooperative, fact: cooperative-tasks }
        - *topic-defaults
        - { path: consumer.pollInterval, value: 5 min, fact: poll-interval }
      effect:
        - { path: effect.kind, value: broker-write, fact: output-topics }
        - { path: effect.transactional, value: false, fact: output-topics }
        - *guarantee-defaults
    limits:
      - { name: transaction timeout, value: 10 s, fact: transaction-timeout }
      - { name: commit interval, value: 100 ms, fact: commit-interval }
      - { name: transaction timeout maximum, value: 15 min, fact: broker-maximum }
    costs:
      - what: throughput lost at a commit every 100 ms
        low: 15%
        high: 30%
        fact: cost-short-commits
        design: broker-transactions
      - what: throughput lost at a commit every 30 s
        low: 0%
        high: 0%
        fact: cost-long-commits
        design: broker-transactions
      - { what: throughput lost by transactions, low: 10%, high: 20%, fact: cost-seed, design: broker-transactions }
      - { what: added latency, low: 100 ms, high: 200 ms, fact: cost-seed, design: broker-transactions }
    window: { kind: session, scope: transactional id, sliding: true, onByDefault: false }
    designs: [broker-transactions]
    commits:
      timer: { onRevoke: true, fact: cooperative-tasks }
    traits: [kafka-protocol]
    family: kafka
    settingNames: *java-names
    requires:
      - id: own-dedup
        role: source
        designs: [keyed-inbox, natural-idempotence, claim, provider-key]
        fact: output-topics
        text: Use this design for every write outside Kafka, because even exactly_once_v2 repeats it after a crash
      - id: exactly-once-upstream
        role: producer
        designs: [stored-position]
        fact: guarantee-setting
        text: Use exactly_once_v2 in the Streams application that writes this topic
        because: by default a crash republishes up to 30 s of output
    facts:
      - official kafka:
          poll-records: Kafka Streams overrides the consumer's default with max.poll.records = 1000.
          poll-interval: A stream thread that does not poll for max.poll.interval.ms = 300000 loses its tasks.
          guarantee-setting: >-
            processing.guarantee defaults to at_least_once. The only exactly-once value still supported is
            exactly_once_v2, which requires brokers 2.5 or later.
          commit-interval: The default commit.interval.ms changes from 30000 to 100 with exactly_once_v2.
          transaction-timeout: >-
            The producer uses transaction.timeout.ms = 10000 and an unlimited delivery timeout. A commit interval above
            the transaction timeout is rejected.
          transactional-producer: Each stream thread writes through a transactional, and therefore idempotent, producer.
          output-topics: The guarantee covers output topics and changelog topics of the same cluster.
          broker-maximum: The broker accepts transaction timeouts up to transaction.max.timeout.ms = 900000.
      - official kafkaStreamsUpgrade:
          cooperative-tasks: 'Rebalancing is cooperative: tasks that are not reassigned keep running.'
      - *topic-facts
      - *log-facts
      - quoted kafkaTransactionsArticle:
          cost-short-commits: Committing every 100 ms costs 15 to 30% of throughput.
          cost-long-commits: Committing every 30 s with records of 1 KB or more has negligible overhead.
      - memory:
          cost-seed: >-
            As a rule of thumb, Kafka transactions cost 10 to 20% of throughput and add 100 to 200 ms of latency.
      - derived:
          output-waits: Output reaches read_committed consumers up to one commit interval later.

  - id: kafka-consumer
    ids: { misleading: 'the record key, which many messages share' }
    name: Kafka consumer group (Java client)
    summary: Does not deduplicate. A rebalance or crash redelivers records processed since the last commit.
    roles: [source]
    hops: { hop1: not-applicable, hop2: left, hop3: left }
    boundary: >-
      Records after the committed offset are redelivered. Lost offsets cause the group to replay or skip the whole
      topic.
    defaults:
      source: *consumer-defaults
    limits: *consumer-limits
    costs: []
    window: { kind: none, scope: consumer group, sliding: false, onByDefault: false }
    designs: [at-most-once, at-least-once, stored-position, keyed-inbox]
    commits: *consumer-commits
    traits: [kafka-protocol]
    family: kafka
    settingNames: *java-names
    requires:
      - *commit-finished-records
      - *no-auto-commit
    facts:
      - *consumer-facts
      - *commit-past-failure-fact

  - id: kafka-share-group
    clientOf: kafka
    ids: { misleading: 'the record key, which many messages share' }
    name: Kafka share group
    summary: Consumes a topic like a queue, with a lock per record, and redelivers a record when its lock expires.
    roles: [source]
    hops: { hop1: not-applicable, hop2: left, hop3: left }
    boundary: Records are acknowledged individually, without deduplication, ordering or offsets to store.
    defaults:
      source:
        - { path: source.kind, value: queue, fact: queue-like }
        - { path: source.singleOwner, value: false, fact: queue-like }
        - { path: source.lease, value: 30 s, fact: record-lock }
        - *topic-defaults
        - { path: source.lateAcknowledgement, value: refused, fact: lock-lost }
        - { path: source.deliveries, value: 5, fact: delivery-limit }
    limits:
      - { name: lease, value: 30 s, fact: record-lock }
      - { name: minimum lock duration, value: 15 s, fact: record-lock }
      - { name: maximum lock duration, value: 60 s, fact: record-lock }
      - { name: deliveries, value: 5, fact: delivery-limit }
      - { name: locked records per partition, value: 2000, fact: locks-a-partition }
      - { name: members, value: 200, fact: group-size }
    costs: []
    window: { kind: none, scope: share group, sliding: false, onByDefault: false }
    designs: [at-least-once, keyed-inbox]
    traits: [kafka-protocol, no-dead-letter-queue]
    family: kafka
    settingNames:
      source.lease: { name: group.share.record.lock.duration.ms, unit: ms, maximum: 60 }
      consumer.leaseRenewal: { name: the time for which the handler renews the lock (AcknowledgeType.RENEW) }
      consumer.batch: { name: max.poll.records }
      consumer.prefetch: { name: max.poll.records }
    options:
      - { names: [share.record.lock.duration.ms], measure: ms, input: source.lease }
    requires:
      - id: delivery-limit
        role: source
        skipsFailures: true
        metBy: { path: source.deadLetters, is: [true] }
        fact: delivery-limit
        text: Retry until the error ends, or dead-letter the record
        because: Kafka drops it after 5 deliveries by default
        ifStated:
          source.deliveries: >-
            Retry until the error ends, or dead-letter the record, because Kafka drops it after delivery
            {source.deliveries}
      - id: explicit-acknowledgement
        role: source
        setting: share.acknowledgement.mode=explicit
        fact: implicit-acknowledgement
        text: >-
          The consumer acknowledges explicitly, because by default the next poll also acknowledges records whose
          handler failed
    facts:
      - official kafka:
          queue-like: >-
            Members of a share group read the same partition concurrently and acknowledge records individually.
          record-lock: >-
            A record is locked for group.share.record.lock.duration.ms = 30000. Brokers allow 15 s to 60 s by default.
          delivery-limit: >-
            After group.share.delivery.count.limit = 5 deliveries (2 to 10) the record is archived: lost, unless a
            dead-letter topic is set.
          dead-letter: Dead-letter topics require 4.4 and share.version=2. The payload is not copied by default.
          locks-a-partition: At most 2,000 records of a partition are locked at once (100 to 10,000).
          renewal: Since 4.2, AcknowledgeType.RENEW extends the lock. It needs share.acknowledgement.mode=explicit.
          group-size: A group has at most 200 members.
          implicit-acknowledgement: >-
            With share.acknowledgement.mode=implicit, each poll acknowledges all records from the previous poll.
          isolation-default: share.isolation.level=read_uncommitted.
          production-ready: Preview in 4.1, ready for production from 4.2.
      - *topic-facts
      - memory:
          lock-lost: An acknowledgement is rejected once the record's lock has expired.
          no-transactions: Acknowledgements cannot join a read-process-write transaction.
      - derived:
          throughput-cap: Throughput is at most the locked records of all partitions divided by the processing time.

  - id: kafka-connect
    name: Kafka Connect source connector with exactly-once support
    summary: Writes a task's records and source offsets in one transaction, if both the worker and connector support it.
    roles: [producer]
    hops: { hop1: removed, hop2: not-applicable, hop3: not-applicable }
    boundary: Covers writes to the Kafka cluster, not sink connectors. Workers are at-least-once by default.
    defaults:
      producer:
        - { path: producer.idempotent, value: true, fact: transactional }
    limits:
      - { name: offset flush interval, value: 60 s, fact: boundary-setting }
    costs: []
    window: { kind: session, scope: task, sliding: true, onByDefault: false }
    designs: [broker-transactions, at-least-once]
    traits: [kafka-protocol]
    family: kafka
    settingNames: *java-names
    requires:
      - id: exactly-once-source
        role: producer
        designs: [stored-position, broker-transactions]
        unless: [outbox.workerExactlyOnce]
        fact: worker-setting
        text: Enable exactly.once.source.support on the Connect workers, and use a connector that supports it
        otherwise: a crash republishes up to 60 s of records
        ifStated:
          outbox.flushInterval: >-
            Enable exactly.once.source.support on the Connect workers, and use a connector that supports it; otherwise,
            a crash republishes up to {outbox.flushInterval} of records
      - id: exactly-once-connector
        role: producer
        designs: [stored-position, broker-transactions]
        onlyWith: [outbox.workerExactlyOnce]
        unless: [outbox.connectorExactlyOnce]
        fact: connector-setting
        text: Use a connector that supports exactly-once delivery (exactly.once.support=required checks that)
        otherwise: a crash republishes records
    facts:
      - official kafka:
          worker-setting: >-
            exactly.once.source.support (3.3 and later, distributed mode) is disabled by default. Enabling it takes two
            rolling restarts: preparing, then enabled.
          connector-setting: >-
            exactly.once.support=required rejects a connector without exactly-once support; requested skips the check.
          boundary-setting: >-
            transaction.boundary defaults to poll. An interval boundary defaults to offset.flush.interval.ms = 60000.
          transactional: With exactly-once support, each task uses a transactional, and therefore idempotent, producer.
          sink-isolation: Sink connectors need consumer.isolation.level=read_committed, or they read aborted records.
      - derived:
          replay-size: >-
            Without exactly-once support, a crashed task republishes up to 60 s of records since its last offset flush.

  - id: debezium
    name: Debezium (change capture and outbox event router)
    summary: Publishes each change at least once, with the outbox event id in a header for deduplication.
    roles: [producer]
    hops: { hop1: left, hop2: not-applicable, hop3: not-applicable }
    boundary: A crash republishes changes since the last offset flush. A new snapshot republishes the whole table.
    defaults: {}
    limits:
      - { name: offset flush interval, value: 60 s, fact: offset-flush }
    costs: []
    window: { kind: none, scope: connector, sliding: false, onByDefault: false }
    traits: [relays-outbox, reads-wal]
    designs: [at-least-once, idempotent-producer]
    requires:
      - id: slot-survives-failover
        role: producer
        exceptWhen: { path: outbox.store, is: [mysql, sqlserver, mongodb] }
        fact: slot-at-failover
        text: >-
          On PostgreSQL, copy Debezium's slot to the standby (slot.failover and synchronized_standby_slots, which need
          version 17)
        because: a new slot skips unpublished events
    facts:
      - official debezium:
          at-least-once: >-
            Delivery is at-least-once unless Kafka Connect provides exactly-once. Debezium has no deduplication of its
            own.
          exactly-once-connectors: >-
            Six connectors can be exactly-once through Connect, with transaction.boundary=poll: PostgreSQL, MySQL,
            MariaDB, SQL Server, Oracle and MongoDB.
          open-issues: >-
            The documentation lists three open issues in the Kafka transaction protocol: KAFKA-17582, KAFKA-17734 and
            KAFKA-17754.
          event-id-header: The outbox router copies the column named by table.field.event.id to the id header.
      - official kafka:
          offset-flush: Connect flushes source offsets every offset.flush.interval.ms = 60000.
          idempotence-off: >-
            Kafka Connect disables producer idempotence unless the worker or connector configuration enables it.
      - derived:
          replay-size: A crash republishes up to 60 s of events since the last flush.
          snapshot-replay: A new snapshot replays the whole table. Include it in horizons.replay.
      - quoted failoverSlots:
          slot-at-failover: >-
            A PostgreSQL standby has no copy of a logical slot by default. A slot that is created after a promotion
            misses earlier changes.

  - id: librdkafka
    clientOf: kafka
    ids: { misleading: 'the record key, which many messages share' }
    name: librdkafka clients (C, .NET, Python, Go, Node.js)
    summary: Disables producer idempotence by default, and retries for up to five minutes.
    roles: [producer, source]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: >-
      Producer retries cause duplicates unless enable.idempotence is set. Records after the last commit are redelivered.
    defaults:
      producer:
        - { path: producer.idempotent, value: false, fact: idempotence-off }
        - { path: horizons.producerRetry, value: 5 min, fact: delivery-timeout }
      source:
        - *log-defaults
        - { path: consumer.commitBy, value: timer, fact: auto-commit }
        - { path: consumer.commitInterval, value: 5 s, fact: auto-commit }
        - { path: consumer.assignment, value: eager, fact: eager-assignors }
        - *topic-defaults
        - { path: consumer.pollInterval, value: 5 min, fact: poll-interval }
        - { path: consumer.storesOffset, value: on-delivery, fact: offset-store-trap }
        - { path: practices.readers, value: read-committed, fact: isolation-default }
    limits:
      - { name: delivery timeout, value: 300 s, fact: delivery-timeout }
      - { name: requests in flight, value: 1000000, fact: in-flight }
      - { name: offset retention, value: 7 d, fact: offsets-retention }
    costs: []
    window: { kind: session, scope: producer session, sliding: true, onByDefault: false, countLimit: 5, countOf: batch }
    designs: [at-least-once, idempotent-producer, broker-transactions, stored-position, keyed-inbox]
    commits:
      timer: { onRevoke: true, fact: commit-on-revoke }
      count: { onRevoke: false, fact: commit-on-revoke }
      fetch: { onRevoke: false, fact: commit-on-revoke }
      each: { onRevoke: false, fact: commit-on-revoke }
    traits: [kafka-protocol]
    family: kafka
    # It has no max.poll.records: the application decides how many messages it takes.
    settingNames:
      consumer.offsetReset: { name: auto.offset.reset, values: { none: error, earliest: earliest, latest: latest } }
      consumer.storesOffset: { name: enable.auto.offset.store, values: { on-delivery: true, after-effect: false } }
      consumer.pollInterval: { name: max.poll.interval.ms, unit: ms, maximum: 86400 }
      producer.transactionTimeout: { name: transaction.timeout.ms, unit: ms, maximum: 900 }
    requires:
      - id: retry-failed-record
        role: source
        fact: offset-store-trap
        text: Retry a failed record before you store any later offset
        otherwise: the commit moves past the record and loses it
      - *no-auto-commit
    facts:
      - official librdkafkaSource:
          commit-on-revoke: >-
            With enable.auto.commit, the client commits stored offsets when partitions are revoked. Otherwise, the
            application must do so.
      - official librdkafka:
          eager-assignors: >-
            partition.assignment.strategy is range,roundrobin: both revoke every partition in a rebalance.
          idempotence-off: enable.idempotence=false, unlike the Java client.
          in-flight: max.in.flight=1000000, so retries can also reorder records. Enabling idempotence lowers it to 5.
          delivery-timeout: delivery.timeout.ms = 300000 (5 minutes), compared with 2 minutes in the Java client.
          acks: acks=-1, so all in-sync replicas must acknowledge a write.
          auto-commit: Offsets are committed every auto.commit.interval.ms = 5000.
          offset-store-trap: >-
            enable.auto.offset.store=true stores an offset when the record is delivered to the application, before it is
            processed.
          isolation-default: isolation.level=read_committed, unlike the Java client.
      - measured librdkafkaMeasured:
          killed: >-
            32 kills caused 57 duplicates each, against a planned 50. With the client's defaults and consume(100), 12
            kills lost 202 records.
      - official confluentJavascript:
          javascript-client: >-
            confluent-kafka-javascript defaults to idempotent=false, commits every 5000 ms, and has no
            autoCommitThreshold.
      - official eventHubsKafka:
          event-hubs-timeout: With Event Hubs, the request timeout must exceed 20 s to avoid unnecessary retries.
      - *topic-facts
      - *log-facts
      - official librdkafka:
          poll-interval: A consumer that does not poll for max.poll.interval.ms = 300000 loses its partitions.

  - id: kafkajs
    clientOf: kafka
    ids: { misleading: 'the record key, which many messages share' }
    name: kafkajs (Node.js)
    summary: Disables producer idempotence by default, and commits offsets after each batch.
    roles: [producer, source]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: >-
      Producer retries cause duplicates unless idempotent is true. A consumer crash redelivers the current batch.
    defaults:
      producer:
        - { path: producer.idempotent, value: false, fact: idempotence-off }
      source:
        - *log-defaults
        - { path: consumer.commitBy, value: fetch, fact: commit-each-batch }
        - { path: consumer.assignment, value: eager, fact: eager-assigner }
        - { path: consumer.sessionTimeout, value: 30 s, fact: session-timeout }
        - *topic-defaults
        - { path: horizons.redelivery, value: 1 min, fact: redelivery-horizon }
        - { path: practices.readers, value: read-committed, fact: isolation-default }
    heartbeatsBetweenMessages: true
    substitutes:
      topicId: KafkaJS cannot read it, and has only the cluster id (admin.describeCluster).
      highWatermark: KafkaJS has only admin.fetchTopicOffsets, which stops at an open transaction.
      position: >-
        KafkaJS has no position. Start with the stored offset plus 1, and then take lastOffset plus 1 from each
        END_BATCH_PROCESS event, because no handler is called for a lone transaction marker. The event also follows a
        batch that your handler left unfinished, so ignore it then.
      assignment: >-
        KafkaJS does not wait for a listener, and would fetch from the committed offset, which can skip records. In the
        listener for GROUP_JOIN, call consumer.pause before the first await, and consumer.resume after the seek. KafkaJS
        also continues after an offset out of range, so exit from a logCreator at the error "Offset out of range".
    limits:
      - { name: retries, value: 5, fact: retries }
      - { name: session timeout, value: 30 s, fact: session-timeout }
      - { name: rebalance timeout, value: 60 s, fact: rebalance-timeout }
      - { name: offset retention, value: 7 d, fact: offsets-retention }
    costs: []
    window: { kind: session, scope: producer session, sliding: true, onByDefault: false, countLimit: 5, countOf: batch }
    designs: [at-least-once, idempotent-producer, broker-transactions, stored-position, keyed-inbox]
    commits:
      fetch: { onRevoke: true, fact: commit-each-batch }
      each: { onRevoke: true, fact: commit-each-batch }
    traits: [kafka-protocol]
    settingNames:
      consumer.offsetReset: { name: fromBeginning, values: { earliest: true, latest: false } }
      practices.readers: { name: readUncommitted, values: { read-committed: false, read-uncommitted: true } }
      practices.progress: { name: autoCommit, values: { after-effect: false, auto-commit: true } }
      consumer.sessionTimeout: { name: sessionTimeout, unit: ms, maximum: 1800 }
      producer.idempotent: { name: idempotent, values: { true: true, false: false } }
    requires:
      - id: rethrow-errors
        role: source
        fact: auto-resolve
        text: Await your writes and rethrow errors
        because: by default kafkajs commits the message, or the whole batch, when it returns
      - id: no-auto-commit
        role: source
        designs: [broker-transactions]
        setting: autoCommit=false
        metBy: { path: practices.progress, is: [with-effect, after-effect] }
        fact: commit-each-batch
        text: >-
          The consumer sets autoCommit to false, because the default commits offsets outside the transaction, so a
          crash loses or repeats output
    facts:
      - official kafkajs:
          eager-assigner: The default assigner is round robin, which reassigns every partition in a rebalance.
          idempotence-off: idempotent=false.
          retries: A request is retried 5 times.
          in-flight: maxInFlightRequests=null (unlimited), so retries can reorder records.
          idempotent-retries: >-
            With idempotent=true, a finite number of retries raises a warning: it may break the guarantee.
          session-timeout: sessionTimeout is 30000 ms, heartbeatInterval 3000 ms.
          heartbeats-between-messages: >-
            A handler that runs for longer than sessionTimeout loses its partitions, unless it calls heartbeat() itself.
          rebalance-timeout: rebalanceTimeout is 60000 ms.
          commit-each-batch: >-
            autoCommit commits after each batch and when a heartbeat signals a rebalance. An interval or threshold adds
            commits within a batch.
          isolation-default: Reads committed records only, unless readUncommitted is set.
      - official confluentJavascript:
          migration-trap: >-
            Code moved to confluent-kafka-javascript commits every 5 s instead of after each batch, and
            autoCommitThreshold is unsupported.
      - *topic-facts
      - *log-facts
      - derived:
          redelivery-horizon: >-
            A crashed consumer is detected within the session timeout, and its partitions move within the rebalance
            timeout.
      - official kafkajs:
          auto-resolve: >-
            Unless eachBatch throws, eachBatchAutoResolve = true commits the last offset of the batch. With
            fromBeginning = false, a group without a valid offset skips the backlog.

  - id: spring-kafka
    clientOf: kafka
    ids: { misleading: 'the record key, which many messages share' }
    name: Spring for Apache Kafka (listener container)
    summary: Commits after each poll, so a crash redelivers that batch. A failing record is attempted ten times.
    roles: [source]
    hops: { hop1: not-applicable, hop2: left, hop3: left }
    boundary: The whole poll batch is redelivered if the container crashes before committing it.
    defaults:
      source:
        - *log-defaults
        - { path: consumer.commitBy, value: fetch, fact: ack-mode }
        - { path: consumer.fetch, value: 500 msg, fact: batch-replay }
        - { path: consumer.assignment, value: eager, fact: eager-assignor }
        - *topic-defaults
        - { path: consumer.pollInterval, value: 5 min, fact: poll-interval }
        - { path: consumer.retryLimit, value: 9, fact: error-handler }
    limits:
      - { name: deliveries, value: 10, fact: error-handler }
      - { name: records per poll, value: 500, fact: batch-replay }
      - { name: offset retention, value: 7 d, fact: offsets-retention }
    costs: []
    window: { kind: none, scope: consumer group, sliding: false, onByDefault: false }
    designs: [at-least-once, broker-transactions, stored-position, keyed-inbox]
    commits:
      fetch: { onRevoke: true, fact: pending-on-revoke }
      each: { onRevoke: true, fact: pending-on-revoke }
      timer: { onRevoke: true, fact: pending-on-revoke }
      count: { onRevoke: true, fact: pending-on-revoke }
    traits: [kafka-protocol, listener-container]
    settingNames: *java-names
    requires:
      - id: error-handler
        role: source
        skipsFailures: true
        metBy: { path: source.deadLetters, is: [true] }
        fact: error-handler
        text: Let the error handler retry until an outage ends
        because: Spring's default skips a record after 10 attempts, which loses it
        ifStated:
          consumer.retryLimit: >-
            Let the error handler dead-letter a record at its retry limit of {consumer.retryLimit}, because Spring
            otherwise skips the record, which loses it
      - id: ignore-rest-of-poll
        role: source
        designs: [stored-position]
        fact: poll-after-seek
        text: After a seek, ignore the rest of that poll
        because: Spring still delivers it, and applying it skips the failed record
    facts:
      - official springRebalance:
          pending-on-revoke: The container commits pending offsets when partitions are revoked.
      - official kafkaRebalance:
          eager-assignor: >-
            The default assignors are range and cooperative-sticky. A group uses range, which revokes every partition in
            a rebalance.
      - official springKafka:
          auto-commit-off: The container sets enable.auto.commit=false unless the application sets it.
          ack-mode: The acknowledgement mode is BATCH; RECORD narrows the replay to one record.
          error-handler: >-
            DefaultErrorHandler retries 9 times without backoff (10 deliveries), then logs and skips the record.
          transaction-mode: Exactly-once mode is V2 only; transaction-id-prefix must differ between instances.
      - official kafka:
          poll-interval: A consumer that does not poll for max.poll.interval.ms = 300000 loses its partitions.
      - official springBoot:
          isolation-default: Spring Boot sets isolation-level to read_uncommitted unless configured.
      - *topic-facts
      - *log-facts
      - derived:
          batch-replay: A crash replays up to one poll batch, max.poll.records = 500.
      - measured springMeasured:
          poll-after-seek: >-
            After a listener seeks, the container still delivers the remaining records of that poll. With stored offsets
            and a database that was read-only for 30 s, two runs lost 77 and 413 messages, and none if the listener
            ignored the rest of the poll.
          skipped-records: >-
            With an inbox, a backlog of 2,000 messages and a database that was read-only for 10 s or 60 s, the default
            error handler lost 35 to 1,704 messages, and unlimited retries none.

  # A class: only the defaults of the broker apply.
  - id: kafka-client
    clientOf: kafka
    ids: { misleading: 'the record key, which many messages share' }
    name: Kafka client
    unchecked: commit and poll settings
    summary: Any other client that reads Kafka in a consumer group.
    roles: [source]
    hops: { hop1: not-applicable, hop2: left, hop3: left }
    boundary: A crash repeats the records after the committed offset.
    defaults:
      source:
        - *log-defaults
        - *topic-defaults
    limits: []
    costs: []
    designs: [at-least-once, idempotent-producer, broker-transactions, stored-position, keyed-inbox]
    traits: [kafka-protocol]
    requires:
      - id: commit-finished-records
        role: source
        isAboutAcks: true
        designs: [keyed-inbox, natural-idempotence, claim, provider-key, at-least-once]
        unless: [practices.progress]
        fact: commit-past-failure
        text: Turn off automatic commits
        because: they can skip and lose a failed record
      - id: safe-reads
        role: source
        fact: unsafe-reads
        text: >-
          Make the client skip aborted transactions (read committed), and not jump to the newest record if its offset is
          missing
    facts:
      - *log-facts
      - *topic-facts
      - *commit-past-failure-fact
      - official kafka:
          unsafe-reads: A client can read the records of aborted transactions, and reset a missing offset to the end.
