shared:
  # Dedup stores that the transaction of the effect does not reach.
  - &outside-the-effect
    roles: [effect]
    hops: { hop1: removed-within-window, hop2: removed-within-window, hop3: left }
    defaults:
      effect:
        - { path: effect.transactional, value: false, fact: not-atomic }
    limits:
      - { name: usual window minimum, value: 24 h, fact: usual-window }
      - { name: usual window maximum, value: 72 h, fact: usual-window }
    costs:
      - { what: round trips per message, low: 1, high: 1, fact: claim, design: keyed-inbox }
    designs: [keyed-inbox]

systems:
  - id: redis
    name: Redis
    summary: A script can set an expiring dedup key and apply an effect in Redis atomically.
    roles: [effect]
    hops: { hop1: removed-within-window, hop2: removed-within-window, hop3: removed-within-window }
    boundary: >-
      Covers keys in one hash slot. A script that fails is not rolled back, and a failover can lose recent writes.
    defaults:
      effect:
        - { path: effect.transactional, value: true, fact: script }
    limits: []
    costs: []
    window: { kind: time, scope: key, sliding: false, onByDefault: false }
    designs: [keyed-inbox, stored-position, natural-idempotence]
    requires:
      - id: replay-after-failover
        owner: consumer
        role: effect
        designs: [keyed-inbox, natural-idempotence]
        fact: asynchronous-replication
        needsReplay: true
        text: After a Redis failover, replay from a point before the last replicated write
        because: replication is asynchronous and loses acknowledged writes
      - id: same-hash-tag
        owner: table
        role: effect
        designs: [stored-position]
        fact: script
        text: On a Redis cluster, give a partition's offset and every key of its script the same hash tag
        because: a script runs in one hash slot
      - &append-only-file
        id: append-only-file
        owner: table
        role: effect
        designs: [natural-idempotence]
        setting: appendonly yes (or a replica, if hosted)
        metBy: { path: inbox.appendOnly, is: [true] }
        fact: snapshots-only
        text: >-
          The server uses appendonly yes, or a replica if it is a hosted one without that setting, because a restart
          otherwise loses recent writes
    facts:
      - official redis:
          script: No other command runs during a Lua script. In a cluster, all its keys must be in one hash slot.
          eviction: An allkeys or volatile policy can evict keys early, so duplicates are silently missed.
      - official redisWait:
          asynchronous-replication: >-
            Replication is asynchronous, so a failover can lose acknowledged writes. WAIT makes that less likely, but
            does not prevent it.
      - &snapshots-only-fact
        quoted redisConf:
          snapshots-only: >-
            appendonly defaults to no, so a crash loses the writes since the last snapshot.

  - <<: *outside-the-effect
    id: redis-set-nx
    name: Redis key with SET NX EX
    summary: Atomically sets an expiring dedup key, separately from the business write.
    boundary: Does not cover key expiry, eviction, failover, or a crash between setting the key and the business write.
    window: { kind: time, scope: key, sliding: false, onByDefault: false }
    family: redis
    requires:
      - *append-only-file
    facts:
      - official redis:
          claim: SET key value NX EX seconds takes one round trip. A nil reply means that the key already exists.
          expiry: Expired keys are removed on access and by background sampling.
          append-only-file: With appendfsync everysec, a crash can lose one second of keys.
          eviction: An allkeys or volatile policy can evict keys early, so duplicates are silently missed.
      - official redisConf:
          no-eviction: maxmemory-policy defaults to noeviction.
      - memory:
          usual-window: 'A typical dedup window is 24 to 72 hours: the longest replay plus a margin.'
          failover: Replication is asynchronous, so a failover can lose keys.
      - derived:
          not-atomic: The Redis key and a write to another store cannot share a transaction.
          claim-order: >-
            If the key is set before processing, a crash loses the message. If it is set afterwards, a crash causes a
            duplicate.
      - *snapshots-only-fact

  - <<: *outside-the-effect
    id: redis-set
    name: Redis set of seen ids
    summary: Detects duplicates with SADD, and retains every id until the whole set expires.
    boundary: Without a TTL, the set grows until memory is full. With one, all ids expire together.
    window: { kind: time, scope: set, sliding: false, onByDefault: false }
    family: redis
    requires:
      - *append-only-file
    facts:
      - memory:
          usual-window: 'A typical dedup window is 24 to 72 hours: the longest replay plus a margin.'
          fills-memory: A set without a TTL eventually fills the available memory.
          claim: SADD returns 1 for a new member and 0 for an existing one, in one round trip.
          no-member-expiry: A TTL applies to the whole set, not to individual members.
          failover: 'Replication is asynchronous: a failover can lose members.'
      - derived:
          rotating-sets: To limit memory, use one expiring set per day and check both the current and previous set.
          not-atomic: The Redis set and a write to another store cannot share a transaction.
      - *snapshots-only-fact
