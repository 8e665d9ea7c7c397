systems:
  - id: outbox-relay
    name: Transactional outbox with a polling relay
    summary: Publishes every committed event at least once. A relay crash republishes up to one batch.
    roles: [producer]
    hops: { hop1: left, hop2: not-applicable, hop3: not-applicable }
    boundary: A crash between publishing and marking causes duplicates. Consumers can deduplicate by event id.
    defaults: {}
    limits:
      - { name: 'duplicates per restart, mean', value: half a batch, fact: restart-window }
      - { name: 'duplicates per restart, worst', value: one batch, fact: restart-window }
    costs: []
    window: { kind: none, scope: outbox, sliding: false, onByDefault: false }
    # It publishes through the client of a broker, and can have what that has.
    traits: [relays-outbox]
    designs: [at-least-once, idempotent-producer, broker-dedup]
    requires:
      - id: no-cursor
        role: producer
        fact: ids-out-of-order
        text: Let the relay select unpublished rows, not ids above the last one
        because: ids commit out of order, so a cursor skips events
    facts:
      - derived:
          one-transaction: The business change and its event are written atomically in one transaction.
          publish-then-mark: >-
            Publishing before marking causes duplicates after a crash. Marking before publishing loses events.
          claim-strategy: >-
            Multiple relays must claim rows in a way that survives a crash, such as with a session lock or an expiring
            lease.
          stable-event-id: >-
            In addition to the payload, a row needs a stable event id, its tenant, type and version, and its delivery
            state.
          backlog-not-queue: >-
            A growing outbox means that the relay is lagging. The age of the oldest unpublished event measures the lag.
          two-halves: An outbox needs an idempotent consumer, because the relay can publish duplicates.
      - memory:
          library-relays: The outboxes of MassTransit, CAP and Wolverine publish first and mark afterwards.
      - derived:
          restart-window: >-
            A crash between publishing and marking republishes at most one batch, and half a batch on average.
          claim-by-lock: >-
            SKIP LOCKED row locks are released when the session ends. A lease that expires mid-batch lets a second relay
            publish the same rows.
          backlog: The backlog is the event rate times the relay lag.
          oldest-unpublished: Every consumer is delayed by the relay lag, which includes any relay downtime.
          horizon: The maximum duplicate delay is the relay's retry time plus its downtime.
      - quoted sequenceGaps:
          ids-out-of-order: >-
            Rows can commit in another order than that of their sequence values.

  - id: masstransit
    name: MassTransit inbox and outbox
    summary: Stores each message id in the handler's transaction, and retains it for 30 minutes after delivery.
    roles: [producer, effect]
    hops: { hop1: left, hop2: removed-within-window, hop3: removed-within-window }
    boundary: Covers the handler's database for 30 minutes. External calls can still be repeated.
    defaults:
      effect:
        - { path: effect.transactional, value: true, fact: same-database }
        - { path: inbox.window, value: 30 min, fact: window }
        - { path: inbox.retention.kind, value: delete, fact: cleanup }
        - { path: inbox.retention.interval, value: 10 s, fact: cleanup }
    limits:
      - { name: window, value: 30 min, fact: window }
      - { name: cleanup interval, value: 10 s, fact: cleanup }
      - { name: rows per cleanup query, value: 100, fact: cleanup-batch }
      - { name: cleanup timeout, value: 30 s, fact: cleanup }
    costs:
      - { what: rows per message, low: 1, high: 1, fact: row-a-message, design: keyed-inbox }
    window: { kind: time, scope: message id and consumer, sliding: false, onByDefault: true, seconds: 1800 }
    designs: [keyed-inbox]
    requires:
      - id: inbox-on-endpoint
        role: effect
        designs: [keyed-inbox]
        fact: per-endpoint
        text: Call UseEntityFrameworkOutbox on each endpoint
        otherwise: it has no inbox and applies every duplicate
    facts:
      - official massTransit:
          window: DuplicateDetectionWindow is 30 minutes, counted from the time of delivery.
          cleanup: Cleanup runs every 10 s (QueryDelay), with a timeout of 30 s.
          cleanup-batch: >-
            Cleanup deletes batches of 100 rows until no expired rows remain, so the batch size is not a rate limit.
          isolation: The code defaults to repeatable read, although the documentation says serializable.
          sample-window: Sample code sets a window of only 30 seconds.
      - derived:
          same-database: Only writes in the same database transaction as the inbox row are deduplicated.
          row-a-message: Each message inserts and locks one row.
          publish-then-mark: The outbox publishes before marking, so delivery is at-least-once.
      - official massTransitOutbox:
          per-endpoint: >-
            The inbox is configured for each receive endpoint.

  - id: nservicebus
    name: NServiceBus outbox
    summary: Stores each message id in the handler's transaction, and retains it for seven days.
    roles: [producer, effect]
    hops: { hop1: left, hop2: removed-within-window, hop3: removed-within-window }
    boundary: Covers the handler's database for seven days (one hour on Service Fabric).
    defaults:
      effect:
        - { path: effect.transactional, value: true, fact: same-database }
        - { path: inbox.window, value: 7 d, fact: window }
        - { path: inbox.retention.kind, value: delete, fact: window }
        - { path: inbox.retention.interval, value: 1 min, fact: window }
    limits:
      - { name: window, value: 7 d, fact: window }
      - { name: cleanup interval, value: 1 min, fact: window }
      - { name: window on Service Fabric, value: 1 h, fact: service-fabric }
      - { name: cleanup interval on Service Fabric, value: 30 s, fact: service-fabric }
    costs:
      - what: bytes per dispatched record, without index
        low: 0 B
        high: 50 B
        fact: record-size
        design: keyed-inbox
    window: { kind: time, scope: message id and endpoint, sliding: false, onByDefault: false, seconds: 604800 }
    designs: [keyed-inbox]
    requires:
      - id: write-through-session
        role: effect
        designs: [keyed-inbox]
        fact: shared-session
        text: Enable the outbox, and write through its session
        because: a retry repeats a write on another connection
    facts:
      - official nServiceBus:
          window: With SQL, NHibernate and RavenDB up to 6, records are kept for 7 days and purged each minute.
          document-stores: MongoDB, Cosmos DB and DynamoDB retain records for 7 days using a TTL.
          raven-seven: Since RavenDB persistence 7, cleanup is disabled and document expiration must be configured.
          service-fabric: On Service Fabric, records are retained for 1 hour and purged every 30 s.
          retention-rule: >-
            Retention must exceed the delay of all delayed and manual retries, including those from ServicePulse.
          record-size: >-
            The documentation estimates storage as throughput times retention, at under 50 bytes per dispatched record.
      - derived:
          same-database: Only writes in the same database transaction as the outbox record are deduplicated.
          record-overhead: The 50-byte estimate excludes index and row overhead.
          dispatch-repeats: Outgoing messages are dispatched after the commit, at least once.
      - quoted nServiceBusSession:
          shared-session: >-
            Only the synchronized storage session shares the transaction of the outbox.

  - id: wolverine
    name: Wolverine durable inbox and outbox
    summary: Rejects a message that a durable endpoint handled within the last five minutes.
    roles: [producer, effect]
    hops: { hop1: left, hop2: removed-within-window, hop3: removed-within-window }
    boundary: Covers the handler's database for five minutes, on durable endpoints only.
    defaults:
      effect:
        - { path: effect.transactional, value: true, fact: same-database }
        - { path: inbox.window, value: 5 min, fact: window }
        - { path: inbox.retention.kind, value: delete, fact: cleanup }
        - { path: inbox.retention.interval, value: 1 min, fact: cleanup }
    limits:
      - { name: window, value: 5 min, fact: window }
      - { name: cleanup interval, value: 1 min, fact: cleanup }
      - { name: 'dead-letter retention, if expiration is enabled', value: 10 d, fact: dead-letters }
    costs:
      - { what: rows per message, low: 1, high: 1, fact: row-a-message, design: keyed-inbox }
    window: { kind: time, scope: message id, sliding: false, onByDefault: false, seconds: 300 }
    designs: [keyed-inbox]
    requires:
      - id: durable-endpoint
        role: effect
        designs: [keyed-inbox]
        fact: durable-only
        text: Make the endpoint durable, and give handlers transactional middleware
        otherwise: a redelivery repeats their writes
    facts:
      - official wolverine:
          window: Durability.KeepAfterMessageHandling is 5 minutes.
          durable-only: >-
            Only durable endpoints store ids by default. Inline and buffered endpoints need transactional middleware
            (5.3 and later).
          identity: MessageIdentity compares the id alone, or the id with its destination.
          cleanup: Handled rows are removed by a poll every minute.
          dead-letters: >-
            Dead letters do not expire by default. With DeadLetterQueueExpirationEnabled, they are kept for 10 days.
      - derived:
          same-database: Only writes in the same database transaction as the inbox row are deduplicated.
          row-a-message: One row for each message.
          outage-escapes: After an outage of hours, redeliveries arrive long after their ids have expired.

  - id: cap
    name: CAP (dotnetcore) outbox and received table
    summary: Logs received messages in a table, but requires consumers to be idempotent.
    roles: [producer, effect]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: The received table does not deduplicate messages.
    defaults:
      effect:
        - { path: effect.transactional, value: true, fact: own-inbox }
    limits:
      - { name: retention of succeeded rows, value: 24 h, fact: expiry }
      - { name: retention of failed rows, value: 15 d, fact: expiry }
      - { name: retries, value: 50, fact: retries }
      - { name: retry interval, value: 60 s, fact: retries }
      - { name: cleanup interval, value: 300 s, fact: collector }
    costs:
      - { what: rows per message, low: 1, high: 1, fact: row-a-message, design: keyed-inbox }
    window: { kind: none, scope: received table, sliding: false, onByDefault: false }
    designs: [at-least-once, keyed-inbox]
    requires:
      - id: requeue-failures
        owner: consumer
        role: effect
        designs: [keyed-inbox]
        fact: expiry
        text: Monitor and requeue failed messages
        because: CAP stops after 50 retries and deletes them 15 d later
    facts:
      - official cap:
          at-least-once: Delivery is at-least-once, and consumers must be idempotent.
          expiry: Succeeded rows are kept for 24 hours and failed ones for 15 days.
          retries: A failed message is retried up to 50 times at 60 s intervals, with a lookback of 240 s.
          collector: Expired rows are collected every 300 s.
          storage-lock: 'UseStorageLock=false: replicas may retry the same row at once.'
      - derived:
          own-inbox: The handler can maintain an inbox table in its own database transaction.
          row-a-message: One row in the received table for each message.

  - id: saga
    name: Saga with compensation
    summary: Reverses a duplicate with a compensating operation, as a last resort.
    roles: [effect]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: A duplicate is visible until it is detected and reversed. Some side effects cannot be reversed.
    defaults:
      effect:
        - { path: effect.transactional, value: false, fact: several-systems }
    limits: []
    costs: []
    window: { kind: none, scope: business operation, sliding: false, onByDefault: false }
    designs: [at-least-once]
    facts:
      - memory:
          several-systems: Writes to several systems are not atomic, so they need an outbox or a saga.
          no-key-no-guarantee: >-
            An API without idempotency keys cannot be called exactly once. Ask the vendor for support, or compensate for
            duplicates.
          reconciliation: >-
            Reconciliation is a business decision, and requires the provider's record of completed operations.
      - derived:
          idempotent-steps: Saga steps and compensations are also messages, and each needs its own idempotency key.
          expected-duplicates: All producer-side and consumer-side duplicates are applied and must be reconciled.
