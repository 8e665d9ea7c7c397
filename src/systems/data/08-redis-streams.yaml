systems:
  - id: redis-streams
    ids: { misleading: 'the entry id, which changes with a resend' }
    name: Redis Streams with idempotent XADD (8.6 and later)
    summary: Deduplicates each producer's last 100 ids for up to 100 seconds by default.
    roles: [producer, source]
    hops: { hop1: removed-within-window, hop2: left, hop3: left }
    boundary: Ends at the time or count limit, whichever comes first. A plain XADD is not deduplicated.
    defaults:
      producer:
        - { path: producer.brokerWindow, value: 100 s, fact: window }
        - { path: producer.brokerCountLimit, value: 100 msg, fact: count-limit }
        - { path: producer.brokerWindowScope, value: producer id, fact: opt-in }
      source:
        - { path: source.kind, value: queue, fact: pending-entries }
        - { path: source.singleOwner, value: false, fact: pending-entries }
        - { path: source.lateAcknowledgement, value: counts, fact: acknowledged-by-id }
    limits:
      - { name: window, value: 100 s, fact: window }
      - { name: window minimum, value: 1 s, fact: window }
      - { name: window maximum, value: 24 h, fact: window }
      - { name: count limit, value: 100, fact: count-limit }
      - { name: count limit minimum, value: 1, fact: count-limit }
      - { name: count limit maximum, value: 10000, fact: count-limit }
    costs:
      - { what: throughput lost, low: 2%, high: 5%, fact: cost, design: broker-dedup }
      - { what: memory added, low: 0%, high: 1.5%, fact: cost, design: broker-dedup }
    window:
      kind: time-and-count
      scope: producer id
      sliding: false
      onByDefault: true
      seconds: 100
      minimumSeconds: 1
      maximumSeconds: 86400
      countLimit: 100
      countOf: id
    traits: [no-dead-letter-queue]
    designs: [broker-dedup, at-least-once, keyed-inbox]
    family: redis
    settingNames:
      source.lease: { name: the min-idle-time of XAUTOCLAIM, unit: ms }
    options:
      - auto-ack
      - { names: [min-idle-time], measure: ms, input: source.lease, zero: 0.001 }
    requires:
      - id: claim-pending-entries
        role: source
        fact: pending-entries
        text: Run XAUTOCLAIM regularly
        because: Redis never redelivers the pending entries of a crashed consumer by itself
      - id: republish-after-failover
        role: producer
        fact: asynchronous-replication
        text: Give Redis appendonly yes or a replica, and let the producer republish recent entries after a failover
        because: a restart or failover can lose an acknowledged XADD
    facts:
      - official redis:
          opt-in: XADD deduplicates only with IDMP (a producer id and message id) or IDMPAUTO.
          window: IDMP-DURATION defaults to 100 s and ranges from 1 to 86400 s.
          count-limit: >-
            IDMP-MAXSIZE defaults to 100 ids per producer and ranges from 1 to 10000. It takes precedence over the
            duration.
          configuration-clears: Changing either limit with XCFGSET clears the tracked ids.
          automatic-ids: IDMPAUTO derives the id from the content, so it drops legitimate identical messages.
          cost: The documented overhead is 2 to 5% of throughput and less than 1.5% of memory.
          persistence: Tracked ids are persisted in RDB and AOF files.
          pending-entries: >-
            Unacknowledged messages stay in the group's pending entries list until a consumer claims them.
          acknowledged-by-id: XACK acknowledges an entry by id, even if another consumer has since claimed it.
          no-acknowledgement: NOACK is at-most-once.
      - quoted redisPullRequest:
          proposed-sizes: The original proposal used 300 s and 1,000 ids.
      - derived:
          size-rule: >-
            The count limit must exceed the retry delay times the throughput. At 1,000 msg/s, the default covers 0.1 s.
      - official redisWait:
          asynchronous-replication: >-
            Replication is asynchronous, so a failover can lose acknowledged writes. WAIT makes that less likely, but
            does not prevent it.
      - derived:
          unknown-horizon: >-
            An entry stays pending until it is acknowledged, and your own code decides when to claim it.
