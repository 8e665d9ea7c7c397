shared:
  # The settings of a Lambda function, alone and with each kind of event source.
  - &lambda-names
    consumer.functionTimeout:
      name: the function Timeout
      unit: s
      maximum: 900
      extended: { maximum: 5400, where: on Lambda Managed Instances }
    consumer.retryScope: { name: ReportBatchItemFailures }
  - &queue-names
    <<: *lambda-names
    source.lease: { name: VisibilityTimeout, unit: s, maximum: 43200 }
    source.deliveries: { name: maxReceiveCount }
    consumer.batch: { name: MaxNumberOfMessages, inFunction: { name: BatchSize } }
  - &stream-names
    <<: *lambda-names
    consumer.batch: { name: BatchSize }
    consumer.fetch: { name: BatchSize }
    consumer.handlersPerPartition: { name: ParallelizationFactor, maximum: 10 }
    consumer.retryLimit: { name: MaximumRetryAttempts }
    consumer.poisonBatch: { name: the event source mapping }

  # A FIFO queue in either mode. The fact on normal throughput is listed between the two groups of facts.
  - &fifo-source-defaults
    - { path: source.kind, value: queue, fact: group-lock }
    - { path: source.singleOwner, value: false, fact: group-lock }
    - { path: source.lease, value: 30 s, fact: visibility-timeout }
    - { path: source.retention, value: 4 d, fact: retention }
    - { path: source.leaseMaximum, value: 12 h, fact: lease-extension }
    - { path: source.lateAcknowledgement, value: refused, fact: expired-receipt }
    - { path: source.deliveries, value: 10, fact: redrive-assumed }
    - { path: source.deadLetterAge, value: anew, fact: dead-letter-age }
    - { path: consumer.receive, value: whole, fact: receives-batches }
    - &lambda-batch {
        path: consumer.batch,
        value: 10 msg,
        fact: lambda-batch,
        onlyWhen: { path: consumer.framework, is: [lambda] },
      }
  - &fifo-api-facts
    - official awsApi:
        window: The deduplication interval is fixed at five minutes. An id is tracked even after its message is deleted.
        deduplication-id: MessageDeduplicationId has up to 128 characters.
        content-based: Content-based deduplication uses a SHA-256 hash of the body, excluding attributes.
        scope: DeduplicationScope is queue (the default) or messageGroup.
        scope-change: With the messageGroup scope, the same id in a different group is not detected as a duplicate.
        group-lock: >-
          While a message is in flight, no further messages from its group are delivered. It is redelivered after the
          visibility timeout.
        visibility-timeout: VisibilityTimeout is 30 s by default and at most 12 h.
        retention: Retention is 4 days by default and at most 14 days.
        receives-batches: A receive returns up to 10 messages at once.
        receive-attempt: >-
          A receive repeated with the same ReceiveRequestAttemptId within 5 minutes returns the same messages.
        fixed-kind: The queue type cannot be changed after creation. A FIFO queue requires a FIFO dead-letter queue.
        receive-count: A redrive policy moves a message after maxReceiveCount = 10 receives.
  - &fifo-other-facts
    - official sqsQuotas:
        in-flight: At most 120,000 messages in flight (20,000 formerly); there is no error at the limit.
        without-dedup: A standard queue, without deduplication, has practically no limit.
        blocked-group: >-
          SQS scans only the first 120,000 messages for available groups, so a large backlog in one group can block the
          others.
    - official sqsReceipts:
        expired-receipt: A delete is rejected once the receipt handle's visibility timeout has expired.
    - official awsApi:
        lease-extension: The visibility timeout cannot be extended beyond 12 h after the message is received.
    - official sqsDeadLetters:
        dead-letter-age: The enqueue time is reset when a message moves to a FIFO dead-letter queue.
    - quoted lambdaGuide:
        ordered-failures: >-
          To keep the order of a group, a function must end its batch at the first failure, and report the rest as
          failed too.
    - memory:
        redrive-id: A redrive assigns a new deduplication id.
    - derived:
        redrive-assumed: >-
          The plan assumes a redrive policy with the default of 10 receives. Without one, a message is redelivered until
          its retention ends.

systems:
  - id: sqs-standard
    ids: { misleading: 'the MessageId, which changes with a resend' }
    name: Amazon SQS standard queue
    summary: Does not deduplicate, and occasionally delivers a message twice even without a failure.
    roles: [producer, source]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: Duplicates can arrive for as long as the queue or its dead-letter queue retains the message.
    defaults:
      source:
        - { path: source.kind, value: queue, fact: competing-receivers }
        - { path: source.singleOwner, value: false, fact: competing-receivers }
        - { path: source.lease, value: 30 s, fact: visibility-timeout }
        - { path: source.retention, value: 4 d, fact: retention }
        - { path: source.leaseMaximum, value: 12 h, fact: lease-extension }
        - { path: source.lateAcknowledgement, value: until-redelivered, fact: old-receipt }
        - { path: source.deliveries, value: 10, fact: redrive-assumed }
        - { path: source.deadLetterAge, value: kept, fact: dead-letter-age }
        - { path: consumer.receive, value: whole, fact: competing-receivers }
        - *lambda-batch
    limits:
      - { name: lease, value: 30 s, fact: visibility-timeout }
      - { name: maximum visibility timeout, value: 12 h, fact: visibility-timeout }
      - { name: retention, value: 4 d, fact: retention }
      - { name: retention minimum, value: 60 s, fact: retention }
      - { name: retention maximum, value: 14 d, fact: retention }
      - { name: deliveries, value: 10, fact: receive-count }
      - { name: messages in flight, value: 120000, fact: in-flight }
      - { name: message size, value: 1 MiB, fact: message-size }
    costs: []
    window: { kind: none, scope: queue, sliding: false, onByDefault: false }
    traits: [lambda-queue, dead-letters-keep-age, dead-letters-last-14-days]
    designs: [at-least-once, keyed-inbox]
    family: sqs
    settingNames: *queue-names
    options:
      - queue-item-failures
    requires:
      - id: report-failures
        role: source
        isAboutAcks: true
        runtime: function
        fact: batch-deleted
        text: On Lambda, throw or report each failed message (ReportBatchItemFailures)
        otherwise: Lambda deletes the message
      - &resend-failed-entries
        id: resend-failed-entries
        role: producer
        fact: partial-send
        text: >-
          Resend the failed entries of SendMessageBatch, which returns HTTP 200 even if some messages
          were not stored
      - &several-receives
        id: batch-fills
        role: source
        aboveBatch: 10
        # Lambda collects its BatchSize itself.
        exceptWhen: { path: consumer.framework, is: [lambda] }
        fact: competing-receivers
        text: Receive 10 at a time until you have {inbox.messagesPerTransaction} or none is left
    facts:
      - official awsApi:
          competing-receivers: Consumers compete for messages. A receive returns up to 10 messages and waits up to 20 s.
          visibility-timeout: VisibilityTimeout defaults to 30 s and ranges from 0 to 43200 s (12 h).
          visibility-not-kept: >-
            ChangeMessageVisibility affects only the current receive. The next receive uses the queue's timeout.
          retention: >-
            Retention defaults to 4 days and ranges from 60 s to 14 days. Reducing it also expires existing messages.
          receive-count: A redrive policy moves a message after maxReceiveCount = 10 receives.
          in-flight: About 120,000 messages can be in flight; beyond that, receiving fails.
          message-size: The maximum message size is 1 MiB (previously 256 KiB).
          fair-queues: On a standard queue, MessageGroupId enables fair queuing but not ordering or deduplication.
      - official sqsQuotas:
          throughput: Throughput has practically no limit.
      - official sqsReceipts:
          old-receipt: >-
            A delete with an old receipt handle succeeds but may not remove the message. Use the most recent handle.
      - official sqsRedrive:
          redrive-id: >-
            A redrive assigns a new MessageId and enqueue time and restarts retention. An inbox keyed on MessageId
            misses it, so use a business key.
      - official lambdaManaged:
          lambda-timeout: >-
            A function runs for at most 15 minutes. Managed Instances allow 90 minutes for SQS, Kinesis and DynamoDB
            Streams.
      - quoted lambdaGuide:
          lambda-source: >-
            For Lambda, AWS recommends a visibility timeout of six times the function timeout, a maxReceiveCount of at
            least 5, and partial batch responses.
      - official awsApi:
          lease-extension: The visibility timeout cannot be extended beyond 12 h after the message is received.
      - official sqsDeadLetters:
          dead-letter-age: A standard dead-letter queue counts retention from the original enqueue time.
      - derived:
          causes: >-
            Duplicates come from expired visibility timeouts, failed deletes, lagging replicas and dead-letter redrives.
          redrive-assumed: >-
            The plan assumes a redrive policy with the default of 10 receives. Without one, a message is redelivered
            until its retention ends.
      - &batch-deleted-fact
        official lambdaSqs:
          batch-deleted: >-
            Lambda deletes the messages of a batch when the function succeeds, except for those in a partial batch
            response.
          lambda-batch: By default, Lambda passes up to 10 messages to one invocation.
      - &partial-send-fact
        quoted sqsBatchApi:
          partial-send: >-
            SendMessageBatch can return HTTP 200 although some entries failed.

  - id: sqs-fifo
    ids: { misleading: 'the MessageId, which changes with a late resend' }
    name: Amazon SQS FIFO queue
    summary: >-
      Deduplicates sends by id for five minutes, and blocks a message group while one of its messages is in flight.
    roles: [producer, source]
    hops: { hop1: removed-within-window, hop2: left, hop3: left }
    boundary: Does not cover resends after five minutes, a consumer crash before the delete, or dead-letter redrives.
    defaults:
      producer:
        - { path: producer.brokerWindow, value: 5 min, fact: window }
        - { path: producer.brokerWindowScope, value: queue, fact: scope }
        - { path: producer.ceiling, value: 300 msg/s, fact: throughput }
        - { path: producer.batchedCeiling, value: 3000 msg/s, fact: throughput }
      source: *fifo-source-defaults
    limits:
      - { name: window, value: 5 min, fact: window }
      - { name: window minimum, value: 5 min, fact: window }
      - { name: window maximum, value: 5 min, fact: window }
      - { name: API calls/s, value: 300, fact: throughput }
      - { name: throughput with batches, value: 3000 msg/s, fact: throughput }
      - { name: messages in flight, value: 120000, fact: in-flight }
      - { name: lease, value: 30 s, fact: visibility-timeout }
      - { name: maximum visibility timeout, value: 12 h, fact: visibility-timeout }
      - { name: retention maximum, value: 14 d, fact: retention }
      - { name: deduplication id length, value: 128, fact: deduplication-id }
    costs: []
    window:
      kind: time
      scope: queue
      sliding: false
      onByDefault: true
      seconds: 300
      minimumSeconds: 300
      maximumSeconds: 300
    traits: [lambda-queue, fifo-quota, dead-letters-last-14-days]
    designs: [broker-dedup, keyed-inbox]
    family: sqs
    settingNames: *queue-names
    options:
      - queue-item-failures
    requires:
      - &stop-at-first-failure
        id: report-failures
        role: source
        isAboutAcks: true
        runtime: function
        fact: ordered-failures
        text: On Lambda, stop at the first failure, and throw or report it and all later ones (ReportBatchItemFailures)
        otherwise: messages are lost or reordered
      - &deduplication-id
        id: deduplication-id
        owner: producer
        role: source
        fact: content-based
        text: Set MessageDeduplicationId to the event's id
        because: content-based deduplication drops another event with the same body
      - *resend-failed-entries
      - &fifo-batch { <<: *several-receives, fact: receives-batches }
    facts:
      - *fifo-api-facts
      - official sqsQuotas:
          throughput: The normal limit is 300 API calls/s per action, or 3,000 msg/s in batches of ten.
      - *fifo-other-facts
      - *batch-deleted-fact
      - *partial-send-fact

  - id: sqs-fifo-high-throughput
    ids: { misleading: 'the MessageId, which changes with a late resend' }
    name: Amazon SQS FIFO queue, high-throughput mode
    summary: Deduplicates sends by id for five minutes, but only within a message group.
    roles: [producer, source]
    hops: { hop1: removed-within-window, hop2: left, hop3: left }
    boundary: >-
      Does not cover the same id in another message group, resends after five minutes, consumer crashes, or redrives.
    defaults:
      producer:
        - { path: producer.brokerWindow, value: 5 min, fact: window }
        - { path: producer.brokerWindowScope, value: message group, fact: both-settings }
      source: *fifo-source-defaults
    limits:
      - { name: window, value: 5 min, fact: window }
      - { name: window minimum, value: 5 min, fact: window }
      - { name: window maximum, value: 5 min, fact: window }
      - { name: 'API calls/s, largest regions', value: 70000, fact: throughput-largest }
      - { name: 'API calls/s, second-tier regions', value: 19000, fact: throughput-largest }
      - { name: 'API calls/s, other regions', value: 2400, fact: throughput-other }
      - { name: API calls/s per partition, value: 300, fact: throughput-other }
      - { name: messages in flight, value: 120000, fact: in-flight }
      - { name: lease, value: 30 s, fact: visibility-timeout }
      - { name: maximum visibility timeout, value: 12 h, fact: visibility-timeout }
    costs: []
    window:
      kind: time
      scope: message group
      sliding: false
      onByDefault: true
      seconds: 300
      minimumSeconds: 300
      maximumSeconds: 300
    traits: [lambda-queue, dead-letters-last-14-days]
    designs: [broker-dedup, keyed-inbox]
    family: sqs
    settingNames: *queue-names
    options:
      - queue-item-failures
    requires:
      - *stop-at-first-failure
      - *deduplication-id
      - *resend-failed-entries
      - *fifo-batch
    facts:
      - *fifo-api-facts
      - *fifo-other-facts
      - official awsApi:
          both-settings: >-
            High throughput needs DeduplicationScope=messageGroup and FifoThroughputLimit=perMessageGroupId; any other
            pair means normal throughput.
          limit-needs-scope: perMessageGroupId is only accepted together with the scope messageGroup.
      - official sqsTerraform:
          terraform-default: Terraform defaults to queue and perQueue.
      - quoted sqsThroughput:
          throughput-largest: >-
            The limit is 70,000 calls/s in us-east-1, us-west-2 and eu-west-1, and 19,000 in us-east-2 and eu-central-1.
            Each call can batch ten messages.
          throughput-other: >-
            The limit is 9,000 calls/s in four Asia Pacific regions, 4,500 in London and São Paulo, and 2,400 elsewhere.
            Each partition supports 300 calls/s.
      - derived:
          group-from-key: >-
            Derive the group id from the business key, so that every attempt has the same deduplication scope.
      - *batch-deleted-fact
      - *partial-send-fact

  - id: sns-fifo
    deliversTo: [sqs]
    name: Amazon SNS FIFO topic
    summary: Deduplicates publishes by id for five minutes, before fan-out.
    roles: [producer]
    hops: { hop1: removed-within-window, hop2: not-applicable, hop3: not-applicable }
    boundary: Covers publishes to the topic. It does not cover redeliveries from subscribed queues.
    defaults:
      producer:
        - { path: producer.brokerWindow, value: 5 min, fact: window }
        - { path: producer.brokerWindowScope, value: topic, fact: scope }
        - { path: producer.batchedCeiling, value: 3000 msg/s, fact: scope }
        - { path: producer.byteCeiling, value: 20 MB/s, fact: scope }
    limits:
      - { name: window, value: 5 min, fact: window }
      - { name: throughput at topic scope, value: 3000 msg/s, fact: scope }
      - { name: bytes at topic scope, value: 20 MB/s, fact: scope }
    costs: []
    window: { kind: time, scope: topic, sliding: false, onByDefault: true, seconds: 300 }
    traits: [fifo-quota]
    designs: [broker-dedup]
    requires:
      - id: resend-failed-entries
        role: producer
        fact: partial-send
        text: >-
          Resend the failed entries of PublishBatch, which returns HTTP 200 even if some messages were
          not published
    facts:
      - official awsApi:
          window: The deduplication interval is documented as a minimum of 5 minutes.
          scope: >-
            With the default FifoThroughputScope=Topic, deduplication is topic-wide and the limit is 20 MB/s or 3,000
            msg/s.
          scope-change: FifoThroughputScope=MessageGroup raises the quota, but limits deduplication to each group.
          content-based: ContentBasedDeduplication is off by default. It uses a SHA-256 hash of the body only.
          standard-groups: A standard topic only forwards MessageGroupId to standard queues, for fair queuing.
      - memory:
          lost-downstream: Subscriptions other than FIFO queues lose order and deduplication.
      - derived:
          next-hop: A subscribed FIFO queue has its own five-minute interval, and can still redeliver messages.
      - official snsBatchApi:
          partial-send: >-
            PublishBatch can return HTTP 200 although some entries failed.

  - id: kinesis
    ids: { misleading: 'the sequence number, which changes with a resend' }
    name: Amazon Kinesis Data Streams with the Kinesis Client Library
    summary: Stores a retried put as a second record, and replays from the last checkpoint after a failover.
    roles: [producer, source]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: Records after the last checkpoint are redelivered. A lost checkpoint skips or replays the retained records.
    defaults:
      producer:
        - { path: producer.idempotent, value: false, fact: no-producer-dedup }
      source:
        - { path: source.kind, value: log, fact: leases }
        - { path: source.singleOwner, value: true, fact: leases }
        - { path: source.retention, value: 24 h, fact: retention }
        - path: consumer.framework
          value: lambda
          fact: lambda-batch
          onlyWith:
            - consumer.functionTimeout
            - consumer.handlersPerPartition
            - consumer.poisonBatch
            - consumer.retryLimit
            - consumer.retryScope
    limits:
      - { name: retention, value: 24 h, fact: retention }
      - { name: retention maximum, value: 365 d, fact: retention }
      - { name: records/s per shard, value: 1000, fact: shard-throughput }
      - { name: bytes/s per shard, value: 1 MB/s, fact: shard-throughput }
      - { name: failover time, value: 10 s, fact: failover }
    shardQuota: { records: 1000, bytes: 1000000 }
    costs: []
    window: { kind: none, scope: stream, sliding: false, onByDefault: false }
    traits: [shard-sequences]
    designs: [at-least-once, stored-position, keyed-inbox]
    settingNames: *stream-names
    options:
      - stream-item-failures
    requires:
      - id: retry-in-processor
        role: source
        unless:
          - consumer.framework
          - consumer.functionTimeout
          - consumer.handlersPerPartition
          - consumer.poisonBatch
          - consumer.retryLimit
          - consumer.retryScope
        skipsFailures: true
        metBy: { path: source.deadLetters, is: [true] }
        runtime: kcl
        fact: skipped-batch
        text: With the KCL, catch errors in processRecords and retry them there
        because: the KCL skips the batch after an exception, which loses its records
      - id: resend-failed-records
        role: producer
        fact: partial-failure
        text: >-
          Resend the failed records of PutRecords, which succeeds even if only part of its batch was
          stored
    facts:
      - official awsApi:
          no-producer-dedup: A put retried after a timeout creates a second record with its own sequence number.
          shard-throughput: >-
            A shard accepts 1,000 records/s and 1 MB/s. Newer API documentation also mentions 10 MiB, so check your
            region's quota.
          partial-failure: PutRecords accepts up to 500 records, can fail partially, and does not guarantee their order.
          retention: Retention is 24 h by default and at most 8760 h (365 days).
          lambda-batch: A Lambda event source passes up to BatchSize = 100 records to one invocation.
          lambda-retries: >-
            A Lambda event source retries a failing batch until its records expire, unless retry attempts or record age
            are limited.
      - official kcl:
          leases: >-
            A shard is leased by one worker at a time, through a lease table in DynamoDB that also holds the checkpoint.
          failover: A lease is taken over after failoverTimeMillis = 10000 without renewal.
          graceful-handoff: >-
            Version 3 allows up to 30 s for a graceful lease handoff. This reduces duplicates if shutdownRequested()
            checkpoints.
      - derived:
          replay-size: A failover redelivers roughly the throughput times the time since the last checkpoint.
          replay-horizon: Without a checkpoint, TRIM_HORIZON replays all retained records. The default, LATEST, skips them.
      - official kinesisConsumers:
          skipped-batch: >-
            The Kinesis Client Library catches an exception from processRecords, and skips the rest of that batch too.

  - id: dynamodb-streams
    ids: { stable: the record's eventID, misleading: "the item's key, which all its changes share" }
    name: Amazon DynamoDB Streams with Lambda
    summary: Records each change once, but retries a failing batch until its records expire after 24 hours.
    roles: [source]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: >-
      An error or timeout in the function repeats its batch. A repeated write that changes the item is a new record.
    defaults:
      source:
        - { path: source.kind, value: log, fact: as-log }
        - { path: source.singleOwner, value: true, fact: as-log }
        - { path: source.retention, value: 24 h, fact: retention }
        - { path: consumer.framework, value: lambda, fact: lambda-batch }
        - { path: consumer.commitBy, value: fetch, fact: batch-checkpointed }
        # The BatchSize of a stream is read as consumer.fetch.
        - { path: consumer.batch, value: 100 msg, fact: lambda-batch, unless: consumer.fetch }
        - { path: consumer.poisonBatch, value: until-expiry, fact: lambda-retries, unless: consumer.retryLimit }
    limits:
      - { name: retention, value: 24 h, fact: retention }
      - { name: batch size maximum, value: 10000, fact: lambda-batch }
    costs: []
    window: { kind: none, scope: stream, sliding: false, onByDefault: false }
    designs: [at-least-once, keyed-inbox]
    traits: [records-changes]
    settingNames:
      <<: *stream-names
      source.retention: { name: the retention of the stream, maximum: 86400 }
    options:
      - stream-item-failures
    requires:
      - id: failure-destination
        role: source
        onlyWith: [consumer.retryLimit, consumer.poisonBatch]
        metBy: { path: source.deadLetters, is: [true] }
        fact: discarded-batch
        text: >-
          Give the mapping an on-failure destination, because Lambda discards a batch after its last retry; unless it is
          S3, reread those records before they expire
      - id: report-failures
        role: source
        fact: batch-checkpointed
        text: Throw or report each failed record (ReportBatchItemFailures)
        otherwise: Lambda skips the record
    facts:
      - official lambdaStreams:
          retention: A stream keeps its records for 24 hours.
          lambda-batch: BatchSize is 100 by default and at most 10,000.
          parallel-batches: >-
            ParallelizationFactor is the number of batches of one shard that run at the same time, from 1 to 10.
          lambda-retries: >-
            MaximumRetryAttempts and MaximumRecordAgeInSeconds default to -1, so a failing batch is retried until its
            records expire.
      - quoted dynamodbStreams:
          one-record: The stream has one record for each change, in order for each item.
          partial-batch: >-
            With ReportBatchItemFailures, a retry starts at the first failed record and includes all later ones.
      - derived:
          as-log: With the default ParallelizationFactor of 1, each shard is a log with one reader.
      - official lambdaDiscarded:
          discarded-batch: >-
            Lambda discards a batch that reaches the limit on retries or age. An on-failure destination in S3 receives
            its records, but one in SQS or SNS receives only their position in the stream.
      - official lambdaBatchFailures:
          batch-checkpointed: >-
            Lambda checkpoints a successful batch, and ignores returned failures unless ReportBatchItemFailures is
            enabled.

  - id: eventbridge-classic
    deliversTo: [queue, log]
    ids: { misleading: "EventBridge's own id, which changes with a resend" }
    name: Amazon EventBridge, default and classic buses
    summary: Delivers to each target at least once, retries for 24 hours, and does not deduplicate.
    roles: [producer, source]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: Duplicates can arrive throughout the retry period and from archive replays.
    traits: [dead-letters-last-14-days]
    defaults:
      source:
        - { path: source.kind, value: queue, fact: push-delivery }
        - { path: source.singleOwner, value: false, fact: push-delivery }
        - { path: source.pushes, value: true, fact: push-delivery }
        - { path: horizons.redelivery, value: 24 h, fact: retry-policy }
    limits:
      - { name: retry time, value: 24 h, fact: retry-policy }
      - { name: retry attempts, value: 185, fact: retry-policy }
    costs: []
    window: { kind: none, scope: bus, sliding: false, onByDefault: false }
    designs: [at-least-once, keyed-inbox]
    requires:
      - id: failure-destination
        role: source
        metBy: { path: source.deadLetters, is: [true] }
        fact: function-errors
        text: Give the target and any Lambda function a dead-letter queue each
        otherwise: EventBridge drops an event after 24 h, and Lambda after three attempts
        ifStated:
          horizons.redelivery: >-
            Give the target and any Lambda function a dead-letter queue each; otherwise, EventBridge drops an event
            after {horizons.redelivery}, and Lambda after its last attempt
          source.deliveries: >-
            Give the target and any Lambda function a dead-letter queue each; otherwise, an event is dropped after
            delivery {source.deliveries}
      - &resend-failed-events
        id: resend-failed-events
        role: producer
        fact: partial-put
        text: >-
          Resend the failed entries of PutEvents, which succeeds even if some events were not published
    facts:
      - official eventBridge:
          retry-policy: Delivery is retried with exponential backoff for 24 h, up to 185 attempts.
          dropped-after: When retries are exhausted, the event is dropped unless a dead-letter queue is configured.
          no-dedup: The bus does not deduplicate events.
      - memory:
          archive-replay: An archive replay redelivers events with their original ids.
      - derived:
          push-delivery: Events are pushed and acknowledged individually, so the bus is modelled as a queue.
      - official lambdaAsync:
          function-errors: >-
            Lambda retries a failed asynchronous invocation twice, after 1 and 2 minutes, and then discards the event.
      - &partial-put-fact
        official eventBridgePut:
          partial-put: >-
            A successful PutEvents response can include failed entries.

  - id: eventbridge-custom-bus
    deliversTo: [queue, log]
    ids: { misleading: "EventBridge's own id, which changes with a resend" }
    name: Amazon EventBridge, custom event bus (2026)
    summary: Deduplicates publishes by content or key for five minutes, and makes five delivery attempts per subscriber.
    roles: [producer, source]
    hops: { hop1: removed-within-window, hop2: left, hop3: left }
    boundary: Does not cover publishes retried after five minutes, or delivery retries to subscribers.
    defaults:
      producer:
        - { path: producer.brokerWindow, value: 5 min, fact: window }
        - { path: producer.brokerWindowScope, value: bus, fact: window }
      source:
        - { path: source.kind, value: queue, fact: push-delivery }
        - { path: source.singleOwner, value: false, fact: push-delivery }
        - { path: source.pushes, value: true, fact: push-delivery }
        - { path: horizons.redelivery, value: 5 min, fact: retry-policy }
    limits:
      - { name: window, value: 5 min, fact: window }
      - { name: retry time, value: 300 s, fact: retry-policy }
      - { name: retry time minimum, value: 60 s, fact: retry-policy }
      - { name: retry time maximum, value: 24 h, fact: retry-policy }
      - { name: retry attempts, value: 5, fact: retry-policy }
      - { name: retry attempts maximum, value: 185, fact: retry-policy }
      - { name: retention minimum, value: 1 d, fact: retention }
      - { name: retention maximum, value: 365 d, fact: retention }
    costs: []
    window: { kind: time, scope: bus, sliding: false, onByDefault: true, seconds: 300 }
    designs: [broker-dedup, at-least-once, keyed-inbox]
    requires:
      - id: dead-letter-queue
        role: source
        skipsFailures: true
        metBy: { path: source.deadLetters, is: [true] }
        fact: retry-policy
        text: Give the subscriber a dead-letter queue
        because: by default EventBridge gives up on an event after 5 retries or 5 min
        ifStated:
          source.deliveries: >-
            Give the subscriber a dead-letter queue, because EventBridge gives up on an event after delivery
            {source.deliveries} at the latest
          horizons.redelivery: >-
            Give the subscriber a dead-letter queue, because EventBridge gives up on an event after
            {horizons.redelivery} at the latest
      - *resend-failed-events
    facts:
      - official eventBridge:
          window: Publishing is deduplicated by content or by key over 5 minutes.
          retry-policy: >-
            Delivery is retried 5 times or for 300 s by default. The limits are configurable up to 185 attempts and from
            60 s to 24 h.
          migration-trap: A rule migrated from a classic bus silently loses its 24 h retry period.
          retention: Events are kept for 1 to 365 days.
          stable-id: The event id (aws:EventId) is stable across retries.
          blocked-group: With a FIFO subscriber, an event that cannot be delivered blocks its group for the retry time.
      - derived:
          push-delivery: Events are pushed and acknowledged individually, so the bus is modelled as a queue.
      - *partial-put-fact
