systems:
  - id: service-bus
    ids: { misleading: 'a random MessageId, which changes with a resend' }
    name: Azure Service Bus with duplicate detection
    summary: Silently drops messages with a recently seen MessageId, if duplicate detection was enabled at creation.
    roles: [producer, source]
    hops: { hop1: removed-within-window, hop2: left, hop3: left }
    boundary: >-
      Does not cover resends after the window or with a different partition key, redeliveries, or dead-letter
      resubmissions.
    defaults:
      producer:
        - { path: producer.brokerWindowScope, value: queue or topic, fact: scope }
      source:
        - { path: source.kind, value: queue, fact: lock }
        - { path: source.singleOwner, value: false, fact: lock }
        - { path: source.lease, value: 1 min, fact: lock }
        - { path: source.lateAcknowledgement, value: refused, fact: lock-lost }
        - { path: source.deliveries, value: 10, fact: delivery-count }
        - { path: consumer.prefetch, value: 0 msg, fact: prefetch-off }
        - { path: consumer.receive, value: refill, fact: prefetch-off }
        - { path: consumer.leaseRenewal, value: 5 min, fact: lock-renewal }
        - { path: consumer.renewsFrom, value: handler, fact: renewed-at-work }
    unsettled:
      - { path: producer.brokerWindow, values: [1 min, 10 min], fact: window-defaults-disagree }
    limits:
      - { name: window minimum, value: 20 s, fact: window-range }
      - { name: window maximum, value: 7 d, fact: window-range }
      - { name: 'window default in documentation, ARM and Terraform', value: 10 min, fact: window-documentation }
      - { name: window default in the .NET SDK, value: 1 min, fact: window-sdk }
      - { name: lease, value: 1 min, fact: lock }
      - { name: maximum lock duration, value: 5 min, fact: lock }
      - { name: deliveries, value: 10, fact: delivery-count }
      - { name: concurrent receives, value: 5000, fact: quotas }
      - { name: messages per transaction, value: 100, fact: quotas }
      - { name: message id length, value: 128, fact: id-length }
    costs: []
    window:
      kind: time
      scope: queue or topic
      sliding: false
      onByDefault: false
      minimumSeconds: 20
      maximumSeconds: 604800
    traits: [five-minute-lock]
    designs: [broker-dedup, at-least-once, keyed-inbox]
    settingNames:
      consumer.functionTimeout: { name: functionTimeout }
      source.lease: { name: LockDuration, maximum: 300 }
      source.deliveries: { name: MaxDeliveryCount }
      consumer.leaseRenewal: { name: MaxAutoLockRenewalDuration }
      consumer.prefetch: { name: PrefetchCount }
    options:
      - function-timeout
    requires:
      - id: redrive-dead-letters
        role: source
        fact: delivery-count
        text: Monitor and redrive the dead-letter queue
        because: immediate retries use up the default of 10 deliveries even in a short outage
        ifStated:
          source.deliveries: >-
            Monitor and redrive the dead-letter queue, because immediate retries reach the delivery limit of
            {source.deliveries} even in a short outage
      - id: new-id-for-redrive
        role: producer
        fact: dropped-silently
        text: Give a redriven message a new MessageId
        because: duplicate detection silently drops the old one within its window
    facts:
      - official serviceBus:
          creation-only: >-
            requiresDuplicateDetection defaults to false. It can be enabled only at creation, in the Standard and
            Premium tiers.
          window-range: The history window can be 20 s to 7 days.
          window-documentation: Documentation, ARM and Terraform give a default of 10 minutes.
          scope: MessageId is compared within a queue or topic.
          partition-scope: >-
            A partitioned entity compares MessageId together with the partition key. With sessions, the partition key is
            the session id.
          scheduled-count: Duplicate detection includes scheduled messages.
          dropped-silently: Sending a duplicate succeeds, but the message is dropped.
          window-and-throughput: >-
            The documentation recommends a small window for throughput, without quantifying the effect.
          lock-lost: Settling a message whose lock has expired fails, and it is delivered again.
          receive-and-delete: >-
            ReceiveAndDelete mode is at-most-once. In PeekLock mode, a lost connection releases the lock.
      - official serviceBusSdk:
          window-sdk: CreateQueueOptions in the .NET SDK defaults to a window of 1 minute.
      - official serviceBusTerraform:
          lock: The lock duration is 1 minute by default and at most 5 minutes.
          delivery-count: After maxDeliveryCount = 10 deliveries a message is dead-lettered.
          express: Express entities buffer messages before persisting them, and can lose them.
      - official serviceBusQuotas:
          quotas: The limits are 5,000 concurrent receives per entity and 100 messages per transaction.
          id-length: A message id has up to 128 characters.
      - official serviceBusProcessor:
          lock-renewal: A processor renews a lock for up to MaxAutoLockRenewalDuration (default 5 minutes).
          prefetch-off: PrefetchCount defaults to 0, so a message is received only when a handler is free.
      - memory:
          renewed-at-work: >-
            Lock renewal starts when the handler is called. Locks of messages in the prefetch buffer are not renewed.
          older-lock: Older documentation and the portal used a default lock duration of 30 s.
      - derived:
          window-defaults-disagree: >-
            The published defaults disagree (1 and 10 minutes). Set the window explicitly, on the entity and in the
            profile.
          resubmission-swallowed: >-
            A dead letter resubmitted with the same MessageId within the window is silently dropped.

  - id: event-hubs
    # It serves Kafka clients.
    deliversTo: [kafka]
    ids: { misleading: 'the sequence number, which changes with a resend' }
    name: Azure Event Hubs
    summary: >-
      A log without built-in deduplication. Its Kafka endpoint accepts idempotent producers; transactions are in preview
      on Premium and Dedicated.
    roles: [producer, source]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: >-
      Events after the client's checkpoint are redelivered. On the Kafka endpoint, idempotence covers one producer
      session.
    defaults:
      producer:
        - { path: producer.requestTimeout, value: 60 s, fact: kafka-idempotence }
      source:
        - { path: source.kind, value: log, fact: native-protocol }
        - { path: source.retention, value: 1 h, fact: replay-horizon }
    limits:
      - { name: request timeout minimum, value: 60 s, fact: kafka-idempotence }
      - { name: session timeout minimum, value: 6 s, fact: session-timeout }
      - { name: session timeout maximum, value: 300 s, fact: session-timeout }
      - { name: retention, value: 1 h, fact: retention }
      - { name: 'retention maximum, Standard', value: 7 d, fact: retention }
      - { name: 'retention maximum, Premium', value: 90 d, fact: retention }
      - { name: ingress bytes per throughput unit, value: 1 MB/s, fact: throughput-unit }
      - { name: ingress events per throughput unit, value: 1000 msg/s, fact: throughput-unit }
    costs: []
    window: { kind: session, scope: producer session, sliding: true, onByDefault: false }
    designs: [at-least-once, idempotent-producer, stored-position, keyed-inbox]
    settingNames:
      consumer.functionTimeout: { name: functionTimeout }
    options:
      - function-timeout
    requires:
      - id: retry-in-handler
        role: source
        skipsFailures: true
        metBy: { path: source.deadLetters, is: [true] }
        fact: checkpoint-after-error
        condition: Retry errors inside the handler, because a checkpoint skips a failed event
        text: Retry errors inside the handler
        because: the next checkpoint skips a failed event, and Azure Functions checkpoints even after an exception
    facts:
      - official eventHubsTransactions:
          no-transactions: >-
            Kafka transactions are in public preview on the Premium and Dedicated tiers, and unavailable on the others.
      - official eventHubsKafka:
          kafka-idempotence: >-
            enable.idempotence=true is supported with acks=all and request.timeout.ms of at least 60000.
          session-timeout: session.timeout.ms must be between 6000 and 300000.
          request-size: max.request.size must be below 1046528. Only gzip compression is supported.
          idle-connections: Idle connections are closed after 240 s.
      - official eventHubs:
          native-protocol: Over AMQP each partition is read as a log; the client keeps its checkpoints in blob storage.
          throughput-unit: A throughput unit allows ingress of 1 MB/s or 1,000 events/s, and egress of 2 MB/s.
      - quoted eventHubsFeatures:
          retention: >-
            The default and minimum retention is 1 hour (formerly 1 day). The maximum is 7 days on Standard, and 90 on
            Premium and Dedicated.
      - derived:
          replay-size: A rebalance replays up to one checkpoint interval on each partition that moves.
          replay-horizon: >-
            The plan assumes the default retention. A longer one allows longer outages and replays, so set
            source.retention.
      - official functionsEventHubs:
          checkpoint-after-error: >-
            The Azure Functions trigger saves its checkpoint even when the function throws.
