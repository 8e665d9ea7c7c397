# A class has what holds for all of its products, which names.yaml lists. `unchecked` says what a plan cannot know.
shared:
  - &source
    roles: [source]
    hops: { hop1: left, hop2: left, hop3: left }
    limits: []
    costs: []
  - &effect
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: left }
    limits: []
    costs: []
  - &database
    <<: *effect
    unchecked: row size and load
    traits: [holds-keys]
    defaults:
      effect:
        - { path: effect.transactional, value: true, fact: one-transaction }
  - &without-transactions
    <<: *effect
    unchecked: load and limits
    defaults:
      effect:
        - { path: effect.transactional, value: false, fact: separate-writes }
    designs: [natural-idempotence]
  - &separate-writes-fact
    derived:
      separate-writes: A key in a dedup table and the effect are two writes, and a crash can separate them.

systems:
  - id: generic-queue
    deliversTo: [queue]
    ids: { misleading: "a counter or the queue's id, which can repeat or change" }
    name: queue
    unchecked: defaults
    summary: Any other broker or job queue whose messages are acknowledged one by one.
    boundary: A dedup store removes redeliveries, but cannot recover a message that the queue drops.
    <<: *source
    defaults:
      source:
        - { path: source.kind, value: queue, fact: unsafe-defaults }
    designs: [at-most-once, at-least-once, keyed-inbox]
    requires:
      - id: redelivers
        role: source
        isAboutAcks: true
        fact: unsafe-defaults
        text: >-
          Make the queue redeliver a message after a crash and after an error, and keep it after its last attempt, as in
          a dead-letter queue
        condition: Make the queue redeliver after a crash or an error, and keep dead letters
      - id: batch-fills
        role: source
        aboveBatch: 1
        exceptWhen: { path: source.pushes, is: [true] }
        fact: few-at-once
        text: >-
          Let each consumer hold {inbox.messagesPerTransaction} unacknowledged messages or jobs, and collect them into
          one transaction
    facts:
      - measured queuesMeasured:
          few-at-once: A job queue gives a handler one job, and a broker can limit the unacknowledged messages.
          unsafe-defaults: With their defaults, each of four queues lost messages or left them unprocessed.
      - derived:
          unknown-horizon: The retries and the retention of an unlisted queue are not known.

  - id: generic-log
    deliversTo: [log]
    ids: { misleading: 'the offset, which changes with a resend' }
    name: log
    unchecked: retention and checkpoints
    summary: Any other log that is read in order from an offset, and has no idempotent producer.
    boundary: A crash repeats the records after the last checkpoint.
    <<: *source
    defaults:
      source:
        - { path: source.kind, value: log, fact: offsets }
    designs: [at-most-once, at-least-once, stored-position, keyed-inbox]
    facts:
      - derived:
          offsets: A consumer can resume each partition from an offset that it has stored.
          unknown-horizon: The retention of an unlisted log is not known.

  - id: transactional-database
    name: transactional database
    summary: Any other database that can enforce a unique dedup key in the business transaction.
    boundary: A transaction covers one database. It does not cover other databases or network calls.
    <<: *database
    designs: [keyed-inbox, stored-position, natural-idempotence]
    facts:
      - derived:
          one-transaction: The dedup key, offset and business write can be committed in one transaction.

  - id: partitioned-database
    name: sharded database
    summary: Any other database whose transactions or unique keys are limited to one partition or shard.
    boundary: A dedup key can be stored with its data, but an offset concerns all shards.
    <<: *database
    designs: [keyed-inbox, natural-idempotence]
    requires:
      - id: same-partition
        owner: table
        role: effect
        designs: [keyed-inbox, unique-key]
        fact: one-transaction
        text: Give the dedup key and all writes of its message the same partition or shard key
        otherwise: they may not commit together
    facts:
      - quoted vitessTransactions:
          one-transaction: By default, only a transaction within one shard is atomic.

  - id: search-index
    name: search index
    summary: Any search engine that replaces a document by its id, and has no transactions.
    boundary: An id is unique within one index and one routing value.
    rowId: Use the dedup key as the document's id, instead of a generated id, so that a duplicate adds no document.
    <<: *without-transactions
    requires:
      - id: same-index
        role: effect
        designs: [natural-idempotence]
        fact: rollover
        text: Send a duplicate to the same index with the same routing
        because: a new index, as after a rollover, accepts its id again
      - &check-each-item
        id: check-each-item
        role: effect
        fact: partial-batch
        text: Check the result of each item in a bulk request, which can succeed although some items were not written
    facts:
      - official elasticBulk:
          partial-batch: A bulk request succeeds even if some of its actions fail, and has a result for each.
      - quoted elasticRollover:
          rollover: After a rollover, the new index accepts an id that the old one has.
      - *separate-writes-fact

  - id: key-value-store
    name: key-value store
    summary: Any other store that replaces a row by its key, and has no transactions.
    boundary: Only the write of a single key is atomic.
    rowId: Derive the key of the row from the dedup key, so that a duplicate overwrites it.
    <<: *without-transactions
    requires:
      - *check-each-item
    facts:
      - official bigtableWrites:
          partial-batch: A batch of Bigtable is atomic only for each row, and its response has a status for each entry.
      - *separate-writes-fact

  - id: object-store
    name: object store
    summary: Any store that replaces an object by its name, and charges for each request.
    boundary: Only the write of a single object is atomic.
    rowId: >-
      If each message is one object, name it after the dedup key, so that a duplicate overwrites it. At high rates those
      requests are costly: write batches with the key in each record, and keep one record per key when you read or
      compact them.
    <<: *without-transactions
    facts:
      - *separate-writes-fact

  - id: warehouse
    name: warehouse
    summary: Any other warehouse that has MERGE and does not enforce unique keys.
    boundary: Requires deduplicated input, because a MERGE inserts every row without a match.
    upsert: >-
      Append to a staging table in batches, and MERGE one row per key into the target table every few minutes. Run one
      MERGE at a time.
    <<: *without-transactions
    defaults:
      effect:
        - { path: effect.kind, value: append, fact: loads-append }
        - { path: effect.transactional, value: false, fact: no-inbox-by-key }
    traits: [columnar, merges-batches]
    facts:
      - derived:
          loads-append: A load appends, so a message that is loaded twice leaves two rows.
          no-inbox-by-key: Without an enforced unique key, an inbox table cannot reject duplicates.

  - id: external-service
    name: external service
    unchecked: idempotency keys
    summary: Any other service that the handler calls, such as one that sends email.
    boundary: Without an idempotency key, a crash can repeat the call in progress.
    <<: *effect
    defaults:
      effect:
        - { path: effect.kind, value: external-call, fact: no-rollback }
        - { path: effect.transactional, value: false, fact: no-rollback }
    designs: [claim, at-least-once]
    facts:
      - derived:
          no-rollback: A call is not part of a database transaction, so a rollback does not undo it.
