systems:
  - id: jetstream
    ids: { misleading: 'the stream sequence, which changes with a resend' }
    name: NATS JetStream
    summary: Deduplicates publishes by Nats-Msg-Id for two minutes, using an in-memory table.
    roles: [producer, source]
    hops: { hop1: removed-within-window, hop2: left, hop3: left }
    boundary: Does not cover redeliveries, or resends after the duplicate window, which starts at the first publish.
    defaults:
      producer:
        - { path: producer.brokerWindow, value: 2 min, fact: window }
        - { path: producer.brokerWindowScope, value: stream, fact: scope }
        - { path: producer.windowSliding, value: false, fact: fixed-window }
        - { path: producer.idBytes, value: 140 B, fact: memory-an-id }
      source:
        - { path: source.kind, value: queue, fact: acknowledgement-wait }
        - { path: source.singleOwner, value: false, fact: acknowledgement-wait }
        - { path: source.lease, value: 30 s, fact: acknowledgement-wait }
        - { path: source.lateAcknowledgement, value: counts, fact: late-acknowledgement }
        - { path: consumer.prefetch, value: 500 msg, fact: assumed-buffer }
        - { path: consumer.receive, value: refill, fact: refilled }
    limits:
      - { name: window, value: 2 min, fact: window }
      - { name: window minimum, value: 100 ms, fact: window-range }
      - { name: lease, value: 30 s, fact: acknowledgement-wait }
      - { name: unacknowledged messages, value: 1000, fact: acknowledgements-pending }
      - { name: memory per id, value: 120 B to 160 B, fact: memory-an-id }
      - { name: interval between syncs to disk, value: 2 min, fact: sync-interval }
    costs: []
    window: { kind: time, scope: stream, sliding: false, onByDefault: true, seconds: 120, minimumSeconds: 0.1 }
    traits: [nanosecond-durations, window-within-retention, no-dead-letter-queue]
    designs: [broker-dedup, at-least-once, keyed-inbox]
    settingNames:
      source.lease: { name: AckWait }
      source.backoff: { name: BackOff }
      source.deliveries: { name: MaxDeliver }
      consumer.prefetch: { name: the pull buffer (PullMaxMessages in Go) }
    options:
      - { names: [PullMaxMessages, max_messages], measure: count, input: consumer.prefetch }
    requires:
      - id: explicit-acknowledgement
        role: source
        fact: no-acknowledgement
        text: Use a durable consumer with AckPolicy explicit
        otherwise: JetStream may never redeliver a failed message
      - id: survive-power-failure
        role: producer
        fact: sync-interval
        text: Give the stream sync_interval always, or 3 replicas that cannot lose power together
        because: a power failure loses up to 2 min of confirmed messages
    facts:
      - official nats:
          window: duplicate_window defaults to 2 minutes, or to max_age if that is shorter.
          window-range: The window can range from 100 ms to max_age, subject to any server or account limit.
          zero-window: >-
            A window of zero selects the default. It disables deduplication only on mirrors and, since 2.14, on sourced
            streams.
          scope: >-
            Only Nats-Msg-Id is compared, across the whole stream. A duplicate is acknowledged with a duplicate flag.
          in-memory: >-
            Each replica keeps the ids in memory and rebuilds them from the stream on restart. The documentation advises
            against large windows.
          acknowledgement-wait: >-
            A message is redelivered after ack_wait = 30 s without an acknowledgement. If set, backoff[0] overrides
            ack_wait.
          endless-deliveries: With max_deliver=-1, a message can be redelivered for as long as the stream retains it.
          acknowledgements-pending: At most max_ack_pending = 1000 messages can be unacknowledged.
          no-acknowledgement: ack_policy none, the zero value of the raw API, is at-most-once.
          double-acknowledgement: >-
            AckSync confirms the acknowledgement, but a crash just before it still causes reprocessing.
          sync-interval: Writes are synced to disk every 2 minutes unless sync_interval is set.
      - official natsJs:
          refilled: >-
            consume refills its buffer (100 messages by default) when three quarters remain. fetch requests one whole
            batch.
      - official natsGo:
          pull-buffer: Consume and Messages buffer 500 messages unless PullMaxMessages is set.
      - measured natsDrill:
          late-acknowledgement: An acknowledgement is still accepted after ack_wait.
      - official natsJepsen:
          power-failure: Acknowledged writes were lost on a power failure.
      - official natsIssue7302:
          fixed-window: A duplicate does not restart the window. An id sent every minute is accepted every second time.
      - memory:
          no-dead-letter: >-
            When max_deliver is reached the message stays and an advisory is sent; there is no dead-letter queue.
      - derived:
          assumed-buffer: Clients differ. The plan assumes the pull buffer of the Go client.
          memory-an-id: >-
            The server's data structures suggest 120 to 160 B per id and replica; the plan uses the midpoint. Garbage
            collection can double this. It has not been measured.
          lost-on-restart: After a restart, the ids of messages removed from the stream are no longer tracked.
          redelivery-unbounded: >-
            With unlimited deliveries, the maximum redelivery delay is max_age. Set it as source.retention.
      - derived:
          unknown-horizon: >-
            By default, JetStream has neither a delivery limit nor a maximum age, so nothing ends its redeliveries.
