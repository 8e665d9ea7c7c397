shared:
  # Databases whose transactions hold the dedup key, the offset and the effect together.
  - &transactional
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: left }
    defaults:
      effect:
        - { path: effect.transactional, value: true, fact: one-transaction }
    limits:
      - { name: concurrent writers, value: 1, fact: single-writer }
    costs: []
    designs: [keyed-inbox, stored-position, natural-idempotence]

systems:
  - id: dynamodb
    name: Amazon DynamoDB with conditional writes
    summary: Rejects a conditional put if the key exists, which deduplicates atomically until the item expires.
    roles: [effect]
    hops: { hop1: not-applicable, hop2: removed-within-window, hop3: removed-within-window }
    boundary: >-
      Covers the items of one transaction until the key expires. Other calls in the handler can still be repeated.
    defaults:
      effect:
        - { path: effect.transactional, value: true, fact: transactional-write }
    limits:
      - { name: actions per transaction, value: 100, fact: transactional-write }
      - { name: bytes per transaction, value: 4 MB, fact: transactional-write }
      - { name: expiry lag, value: 2 d, fact: expiry-lag }
      - { name: write units/s per partition, value: 1000, fact: write-units }
    costs:
      - { what: write units relative to a plain put, low: 2, high: 2, fact: write-units, design: keyed-inbox }
    window: { kind: time, scope: key, sliding: false, onByDefault: false }
    designs: [keyed-inbox, stored-position, natural-idempotence]
    requires:
      - id: check-cancellation-reason
        role: effect
        designs: [keyed-inbox, stored-position]
        fact: cancellation-reasons
        text: Use TransactWriteItems with attribute_not_exists on the id; skipping after any other error loses the event
      - id: check-each-item
        role: effect
        designs: [natural-idempotence]
        fact: partial-batch
        text: Use BatchWriteItem only for writes without a condition, and retry its UnprocessedItems
        because: it succeeds even if some items were not written
    facts:
      - official awsApi:
          partial-batch: BatchWriteItem is not atomic, and returns the items that it did not write as UnprocessedItems.
          conditional-put: A put on the condition attribute_not_exists(key) succeeds for one caller only.
          transactional-write: >-
            TransactWriteItems atomically writes up to 100 items and 4 MB, so it can include both the dedup key and the
            business write.
          expiry-lag: >-
            Expired items are typically deleted within two days, but it can take several. Reads return them until then.
          expiry-format: >-
            The TTL attribute must be a number in Unix epoch seconds. Milliseconds and date strings do not work.
          expiry-change: Enabling or disabling TTL takes up to an hour.
      - memory:
          write-units: >-
            A put costs one write unit per KB, or two in a transaction, even if its condition fails. A partition
            supports 1,000 units/s.
      - derived:
          compare-expiry: >-
            The condition must also check the expiry. Otherwise, an expired key can block a legitimate reuse for days.
      - official dynamodbTransactions:
          cancellation-reasons: >-
            A conflict also raises TransactionCanceledException, which has one reason for each item.

  - <<: *transactional
    limits: []
    costs:
      - what: throughput relative to no dedup, inbox table
        low: 0.41
        high: 0.76
        fact: measured-inbox
        design: keyed-inbox
      - what: throughput relative to no dedup, stored offsets
        low: 0.83
        high: 0.95
        fact: measured-position
        design: stored-position
    id: postgres
    name: PostgreSQL
    summary: Has no built-in deduplication, but can enforce a unique dedup key in the business transaction.
    boundary: A transaction covers one database. It does not cover other databases or network calls.
    settingNames:
      inbox.idleTransactionTimeout: { name: idle_in_transaction_session_timeout, unit: ms }
    requires:
      - &stable-partition-column
        id: stable-partition-column
        owner: table
        role: effect
        designs: [unique-key, upsert-by-key]
        fact: arrival-partitions
        text: Do not partition the table by insertion time
        because: its unique index must then include that time, and accepts every duplicate
    facts:
      - measured postgresMeasured:
          measured-inbox: >-
            With an inbox insert, relative throughput is 0.69 to 0.76 at one message per transaction, and 0.41 to 0.50
            at 100.
          measured-position: >-
            With a conditional offset update, relative throughput is 0.83 at one message per transaction, and 0.95 at
            100.
          partition-key: A unique constraint on a partitioned table must include the partition column.
          arrival-partitions: A table partitioned by arrival time accepts the same message key again.
      - official postgresTransactions:
          one-transaction: The dedup key, offset and business write can share one transaction.
      - memory:
          unique-at-commit: >-
            A concurrent insert of the same unique key waits for the first transaction. It then fails, or is skipped
            with ON CONFLICT DO NOTHING.
          long-transactions: Vacuum cannot remove dead rows that the oldest open transaction can still see.
      - derived:
          shared-outcome: >-
            The inbox table must be in the same database as the business data, or one commit can succeed without the
            other.

  - <<: *transactional
    limits: []
    id: mysql
    name: MySQL (or MariaDB) with InnoDB
    summary: Has no built-in deduplication, but a clustered primary key on the message id rejects a second insert.
    boundary: A transaction covers one server. Writes to non-transactional tables are not rolled back.
    requires:
      - *stable-partition-column
      - &binary-key
        id: binary-key
        owner: table
        role: effect
        designs: [keyed-inbox, dedup-table, unique-key, claim]
        unless: [inbox.table.columns, library]
        fact: default-collation
        condition: Give the id column a binary type or collation, so that ids which differ in case stay distinct
        text: >-
          Make the key column binary, because the default collation takes ids that differ only in case for duplicates,
          which loses messages
    facts:
      - measured mariadbMeasured:
          clustered-row: >-
            Rows are stored in the clustered index. Random keys fill about two thirds of each page, and ascending keys
            fill 15/16.
          secondary-index: Each secondary index entry includes the primary key.
      - official mysqlTransactions:
          one-transaction: InnoDB can commit the dedup key, offset and business write in one transaction.
      - memory:
          unique-key: INSERT IGNORE skips a duplicate key, and also hides other errors.
          partition-key: A unique key of a partitioned table has to include the partition columns.
      - derived:
          shared-outcome: >-
            The inbox table must be on the same server as the business data, or one commit can succeed without the
            other.
      - measured mysqlPartitions:
          arrival-partitions: >-
            A table partitioned by arrival time accepts the same message key again.
      - official mysqlCase:
          default-collation: >-
            The default collation ignores case.

  - <<: *transactional
    limits: []
    id: sqlserver
    name: Microsoft SQL Server
    summary: >-
      Has no built-in deduplication, but a unique index on the message id rejects duplicates in the business
      transaction.
    boundary: A transaction covers one database on one server, unless it is distributed.
    requires:
      - id: abort-on-error
        role: effect
        designs: [keyed-inbox, stored-position]
        fact: statement-rollback
        text: Set XACT_ABORT ON
        because: by default a transaction can commit after a failed statement, which loses or repeats the message
      - *binary-key
    facts:
      - official sqlserverTransactions:
          one-transaction: The dedup key, offset and business write can be committed in one transaction.
      - memory:
          ignore-duplicates: >-
            A unique index with IGNORE_DUP_KEY=ON skips a duplicate with a warning, so check the affected row count.
          aligned-index: Switching partitions out needs an aligned unique index, which includes the partition column.
          merge-race: MERGE without a HOLDLOCK hint lets two sessions insert the same key.
      - derived:
          shared-outcome: An inbox table in a separate database requires a distributed transaction.
      - official sqlserverAbort:
          statement-rollback: >-
            XACT_ABORT defaults to OFF, where some errors roll back only their statement.
      - quoted sqlserverCollation:
          default-collation: >-
            The default collation, SQL_Latin1_General_CP1_CI_AS, ignores case.

  - <<: *transactional
    id: sqlite
    name: SQLite
    summary: Has no built-in deduplication, but a primary key on the message id rejects duplicates.
    boundary: A transaction covers one file on one machine, with one writer at a time.
    requires:
      - id: roll-back-on-error
        role: effect
        designs: [keyed-inbox, stored-position]
        fact: statement-rollback
        text: Roll back after every error
        because: SQLite undoes only that statement, so a commit would store the key without its writes
    facts:
      - measured sqliteMeasured:
          without-rowid: >-
            A 30-character key takes about 48 bytes in a WITHOUT ROWID table, and about 90 bytes in a rowid table.
      - memory:
          one-transaction: The dedup key, offset and business write can be committed in one transaction.
          single-writer: There is one writer at a time.
      - derived:
          no-cluster: Consumers on different machines cannot share the database.
      - quoted sqliteConflict:
          statement-rollback: >-
            By default, a constraint error undoes only its statement.

  - id: mongodb
    name: MongoDB
    summary: Has no built-in deduplication, but a unique index rejects duplicate keys in a replica set transaction.
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: left }
    boundary: >-
      A transaction covers one replica set or sharded cluster. With sharding, a unique index must start with the shard
      key.
    defaults:
      effect:
        - { path: effect.transactional, value: true, fact: transactions }
    limits:
      - { name: transaction time, value: 60 s, fact: transaction-time }
    costs: []
    designs: [keyed-inbox, stored-position, natural-idempotence]
    requires:
      - id: pass-the-session
        role: effect
        designs: [keyed-inbox, stored-position]
        fact: explicit-session
        text: Make the key the _id or give it a unique index, and pass the transaction's session to every operation
        otherwise: a retry repeats or loses the write
      - id: unique-filter
        owner: table
        role: effect
        designs: [natural-idempotence]
        fact: concurrent-upserts
        text: Make the key the _id or give it a unique index
        because: concurrent deliveries otherwise each insert a document
    facts:
      - official mongodbTransactions:
          transactions: >-
            Multi-document transactions require a replica set or sharded cluster. Single-document writes are always
            atomic.
      - memory:
          transaction-time: A transaction is aborted after 60 s by default.
          unique-in-shards: In a sharded collection a unique index has to begin with the shard key.
          expiry: A background task removes expired documents from a TTL index about once a minute.
      - derived:
          one-document: A dedup key stored in the updated document needs no transaction.
      - official mongodbSessions:
          explicit-session: >-
            An operation joins a transaction only if it is given the session.
      - official mongodbUpsert:
          concurrent-upserts: >-
            Concurrent upserts insert one document only if their filter has a unique index.

  - id: cassandra
    name: Apache Cassandra
    summary: Writes are upserts by primary key, and INSERT IF NOT EXISTS can claim a dedup key with a TTL.
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: left }
    boundary: 'One partition: a conditional write cannot include an effect in another partition.'
    defaults:
      effect:
        - { path: effect.transactional, value: false, fact: separate-writes }
    limits: []
    costs: []
    designs: [keyed-inbox, natural-idempotence]
    requires:
      - id: repeatable-statement
        role: effect
        designs: [natural-idempotence]
        fact: not-idempotent
        text: Use no counter, list append, now() or uuid()
        because: a duplicate applies those again
    facts:
      - official cassandraBatch:
          batch-isolation: A batch is isolated only if it writes to a single partition.
      - memory:
          conditional-batch: A batch with conditions cannot span partitions or tables.
          tombstones: Expired cells can take space until gc_grace_seconds has passed, 10 days by default.
      - derived:
          separate-writes: A key in a dedup table and the effect are two writes, and a crash can separate them.
      - official cassandraIdempotence:
          not-idempotent: >-
            Counter updates, list appends, now() and uuid() are not idempotent.
