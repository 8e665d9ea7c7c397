systems:
  - id: snowflake
    name: Snowflake with MERGE
    summary: Makes writes idempotent with MERGE on a key, but does not enforce unique keys.
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: left }
    boundary: Requires deduplicated input, because a MERGE inserts every row without a match.
    upsert: >-
      Append to a staging table in batches, and MERGE one row per key into the target table every few minutes.
    defaults:
      effect:
        - { path: effect.kind, value: append, fact: loads-append }
        - { path: effect.transactional, value: false, fact: no-inbox-by-key }
    limits:
      - { name: window of COPY load metadata, value: 64 d, fact: load-metadata }
      - { name: window of Snowpipe load metadata, value: 14 d, fact: load-metadata }
      - { name: window of COPY_HISTORY, value: 14 d, fact: copy-history }
    costs: []
    window: { kind: time, scope: loaded file, sliding: false, onByDefault: true, seconds: 5529600 }
    designs: [natural-idempotence, stored-position, at-least-once]
    traits: [columnar, merges-batches]
    requires:
      - id: one-row-per-key
        role: effect
        designs: [natural-idempotence]
        fact: unmatched-rows
        text: Run one MERGE at a time, on one row per key (QUALIFY ROW_NUMBER)
        because: Snowflake enforces no unique key and inserts both rows
      - id: resume-after-token
        role: effect
        designs: [kept-by-the-sink]
        fact: offset-token
        text: For each partition, reopen its Snowpipe Streaming channel and resume after its offset token
        otherwise: replayed rows are inserted again
    facts:
      - official snowflake:
          copy-history: The function COPY_HISTORY looks back 14 days.
      - quoted snowflakeMerge:
          nondeterministic-merge: >-
            Multiple source rows for one target row raise an error. With ERROR_ON_NONDETERMINISTIC_MERGE=false, an
            arbitrary row is used instead.
      - memory:
          unenforced-key: PRIMARY KEY and UNIQUE constraints are not enforced.
          load-metadata: >-
            COPY tracks loaded files for 64 days, and Snowpipe for 14 days. Reloading a file after that can create
            duplicates.
          merge-cost: >-
            MERGE scans and rewrites target partitions. A time predicate limits the scan, and also limits the dedup
            window.
      - derived:
          loads-append: COPY, Snowpipe and INSERT append, so a message that is loaded twice leaves two rows.
          merge-assigns: A MERGE that sets columns by business key is idempotent.
          no-inbox-by-key: Without an enforced unique key, an inbox table cannot reject duplicates.
          deduplicate-input: Before merging, reduce the input to one row per key with ROW_NUMBER().
      - quoted snowflakeMerge:
          unmatched-rows: >-
            A MERGE inserts every source row without a match, including duplicates.
      - official snowpipeChannels:
          offset-token: >-
            A channel commits an offset token with its rows. The client must compare tokens itself.

  - id: bigquery
    name: BigQuery with MERGE or the Storage Write API
    summary: Appends exactly once with a committed stream and offsets. Other write paths need MERGE to deduplicate.
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: removed-within-window }
    boundary: Covers the offsets of one write stream. The default stream and legacy inserts can write duplicates.
    upsert: >-
      Append to a staging table in batches, and MERGE one row per key into the target table every few minutes.
      The default write stream and insertId do not reliably remove duplicates.
    defaults:
      effect:
        - { path: effect.kind, value: append, fact: loads-append }
        - { path: effect.transactional, value: false, fact: no-inbox-by-key }
    limits:
      - { name: window of a legacy insert id, value: 1 min, fact: insert-id }
    costs: []
    window: { kind: sequence, scope: write stream, sliding: false, onByDefault: false }
    designs: [natural-idempotence, stored-position, at-least-once]
    traits: [columnar, merges-batches]
    requires:
      - &one-merge
        id: one-merge
        role: effect
        designs: [natural-idempotence]
        fact: concurrent-merges
        text: Run one MERGE at a time
        because: no key is enforced, so two concurrent MERGEs can both insert the same key
      - id: committed-stream
        role: effect
        designs: [kept-by-the-sink]
        fact: default-stream
        text: After a restart, resume the same committed write stream at the matching row offset
        because: the default stream appends replayed rows again
    facts:
      - official bigquery:
          default-stream: The default stream is at-least-once.
          committed-stream: A committed stream accepts each offset once.
      - memory:
          insert-id: The legacy API deduplicates by insertId for about a minute, on a best-effort basis.
          merge-error: MERGE fails if two source rows match the same target row.
          unenforced-key: Primary keys are not enforced; two sessions can both insert a missing key.
      - derived:
          loads-append: Streams and load jobs append, so a message that is written twice leaves two rows.
          merge-assigns: A MERGE that sets columns by business key is idempotent.
          no-inbox-by-key: Without an enforced unique key, an inbox table cannot reject duplicates.
      - quoted bigqueryDml:
          concurrent-merges: >-
            A MERGE that only inserts does not conflict with another statement.

  - id: iceberg
    name: Apache Iceberg commits
    summary: Commits a batch of files as one snapshot, in which the Flink sink records its last checkpoint.
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: removed-within-window }
    boundary: Deduplicates commits, not records. Duplicates within a batch or from a new job id are written.
    upsert: Reduce each batch to one row per key, and write it with MERGE INTO on that key.
    defaults:
      effect:
        - { path: effect.kind, value: append, fact: commit-not-record }
        - { path: effect.transactional, value: false, fact: commit-not-record }
    limits:
      - { name: window of snapshots, value: 5 d, fact: snapshot-expiry }
      - { name: commit retries, value: 4, fact: commit-retries }
      - { name: commit retry time, value: 30 min, fact: commit-retries }
      - { name: 'commit interval, Kafka Connect', value: 5 min, fact: connect-sink }
    costs: []
    window: { kind: time, scope: table and job id, sliding: false, onByDefault: true, seconds: 432000 }
    designs: [natural-idempotence, stored-position, at-least-once]
    traits: [columnar, merges-batches, table-format]
    requires:
      - *one-merge
      - id: keep-last-snapshot
        owner: cleanup
        role: effect
        designs: [kept-by-the-sink]
        fact: flink-checkpoint
        text: Exempt the sink's last snapshot from expiry
        because: recovery can commit rows twice without the checkpoint in it
    facts:
      - official iceberg:
          atomic-snapshot: Snapshots are committed atomically.
          commit-retries: A commit is retried 4 times, with a backoff of 100 ms to 1 min and a total timeout of 30 min.
          snapshot-expiry: Snapshots expire after history.expire.max-snapshot-age-ms = 432000000, 5 days.
          flink-checkpoint: >-
            The Flink sink writes job id and last committed checkpoint into the snapshot summary and reads them on
            recovery.
          connect-sink: >-
            The Kafka Connect sink commits every 300000 ms and uses the group metadata of Kafka 2.5 and later.
      - derived:
          commit-not-record: >-
            Iceberg tracks commits and does not enforce record keys, so an inbox table cannot reject duplicates.
          expired-history: After the snapshots have expired, or under a new job id, the last checkpoint is not found.
      - quoted icebergMerges:
          concurrent-merges: >-
            Concurrent MERGEs without matches both append, even with serializable isolation.
      - measured icebergMeasured:
          merged-twice: Two concurrent MERGEs of the same 1,000 keys left 2,000 rows.

  - id: delta
    name: Delta Lake writes
    summary: Skips a write unless its version is higher than the last one recorded for its application id.
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: removed }
    boundary: Deduplicates batches per application id, not records, until any transaction retention period ends.
    upsert: Reduce each batch to one row per key, and write it with MERGE INTO on that key.
    defaults:
      effect:
        - { path: effect.kind, value: append, fact: batch-not-record }
        - { path: effect.transactional, value: false, fact: batch-not-record }
    limits: []
    costs: []
    window: { kind: sequence, scope: application id, sliding: true, onByDefault: false }
    designs: [natural-idempotence, stored-position, at-least-once]
    traits: [columnar, merges-batches, table-format]
    requires:
      - id: one-merge
        role: effect
        designs: [natural-idempotence]
        fact: concurrent-merges
        text: Merge every batch, one at a time
        because: a retry (as of foreachBatch in Spark) repeats a plain append, and a concurrent MERGE fails
      - id: new-application-id
        role: effect
        designs: [kept-by-the-sink]
        fact: new-query-trap
        text: Give a new checkpoint a new txnAppId
        because: batch ids restart at zero, and Delta silently skips those writes
    facts:
      - official delta:
          transaction-version: Writes with txnAppId and an increasing txnVersion are idempotent.
          kept-for-ever: >-
            Versions are retained indefinitely unless delta.setTransactionRetentionDuration limits the window.
          new-query-trap: >-
            A new query restarts at version zero, so its writes are skipped if it reuses an application id.
      - derived:
          batch-not-record: A version identifies a batch, so duplicates within the batch are written.
      - official deltaConcurrency:
          concurrent-merges: >-
            Of two conflicting MERGEs, one fails with ConcurrentAppendException.

  - id: hudi
    name: Apache Hudi
    summary: Replaces a row with the same record key when it upserts, and appends when it inserts.
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: left }
    boundary: Upserts by record key are idempotent; insert and bulk_insert are not.
    defaults:
      effect:
        - { path: effect.kind, value: absolute, fact: upsert-assigns }
        - { path: effect.transactional, value: false, fact: upsert-assigns }
    limits: []
    costs: []
    designs: [natural-idempotence, at-least-once]
    traits: [columnar, table-format]
    upsert: Write each batch with the upsert operation, which replaces a row by its record key.
    requires:
      - id: record-key
        owner: table
        role: effect
        designs: [natural-idempotence]
        fact: key-generation
        text: Make your key the table's record key
        because: Hudi otherwise generates a new one for every duplicate
      - id: same-partition
        role: effect
        designs: [natural-idempotence]
        fact: key-generation
        text: Give a resend the same partition path, or use a global index
        because: Hudi otherwise stores both rows
    facts:
      - memory:
          upsert: An upsert matches on the record key, and the precombine field selects the version to keep.
          insert: insert and bulk_insert do not deduplicate by default.
      - derived:
          upsert-assigns: An upsert by key is idempotent and needs no inbox table.
      - official hudiKeys:
          key-generation: >-
            Hudi generates record keys if none is configured. Only a global index makes a key unique across
            partitions.

  - id: druid
    name: Apache Druid
    summary: Stores Kafka offsets with its segments, so each record is ingested once. Producer-side duplicates remain.
    roles: [effect]
    hops: { hop1: left, hop2: removed, hop3: left }
    boundary: >-
      Covers ingestion only. A record published twice counts twice, and a supervisor reset rereads or skips records.
    defaults:
      effect:
        - { path: effect.kind, value: append, fact: no-record-dedup }
        - { path: effect.transactional, value: false, fact: own-ingestion }
    limits: []
    costs: []
    designs: [stored-position, at-least-once]
    traits: [append-only, own-consumer]
    requires:
      - id: no-reset
        role: effect
        designs: [kept-by-the-sink]
        fact: reset-trap
        text: Never reset the Kafka or Kinesis supervisor
        because: a reset makes Druid skip records or count them twice
      - id: start-at-earliest
        role: effect
        metBy: { path: consumer.offsetReset, is: [earliest, none] }
        designs: [kept-by-the-sink]
        fact: start-latest
        text: In the supervisor, set useEarliestOffset (useEarliestSequenceNumber on Kinesis)
        because: by default a new one skips existing records
    facts:
      - official druid:
          offsets-with-segments: The supervisor keeps the offsets, and ingestion is exactly-once.
          isolation-default: Its consumer reads with isolation.level=read_committed.
          start-latest: 'useEarliestOffset=false: a new supervisor starts at the end.'
          no-record-dedup: Identical records are not deduplicated.
          reset-trap: A supervisor reset rereads or skips records.
      - memory:
          one-transaction: Segments and offsets are published in one transaction of the metadata database.
      - derived:
          own-ingestion: The transaction is internal to Druid, so a consumer cannot add a dedup key to it.

  - id: clickhouse
    name: ClickHouse replicated tables
    summary: Drops an insert if its block matches one of the last 10,000 blocks within the last hour.
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: removed-within-window }
    boundary: >-
      Covers identical blocks only. It does not cover different batch boundaries or, by default, non-replicated tables.
    upsert: &replacing >-
      Insert into a ReplacingMergeTree whose sorting key includes the dedup key, and query it with FINAL. Insert in
      batches, about once a second, and acknowledge after each insert.
    defaults:
      effect:
        - { path: effect.kind, value: append, fact: block-not-row }
        - { path: effect.transactional, value: false, fact: block-not-row }
        - { path: effect.dedupBlocks, value: 10000, fact: window-count }
        - { path: effect.dedupTime, value: 1 h, fact: window-time }
    limits:
      - { name: window, value: 1 h, fact: window-time }
      - { name: window in earlier versions, value: 7 d, fact: window-time }
      - { name: count limit, value: 10000, fact: window-count }
      - { name: 'count limit, table without replication', value: 0, fact: not-replicated }
    costs: []
    window:
      kind: time-and-count
      scope: table
      sliding: false
      onByDefault: true
      seconds: 3600
      countLimit: 10000
      countOf: block
    designs: [natural-idempotence, at-least-once]
    traits: [columnar]
    requires:
      - &read-with-final
        id: read-with-final
        role: effect
        designs: [natural-idempotence]
        fact: replaced-rows
        text: Query with FINAL, and let no materialized view aggregate the inserts
        because: plain queries and such views count duplicates
      - &stable-sorting-key
        id: stable-sorting-key
        owner: table
        role: effect
        designs: [natural-idempotence]
        fact: replaced-rows
        text: Set every column that sorts, partitions or shards a row, to the same value in a resend
        otherwise: ClickHouse can merge different messages or keep a duplicate
    facts:
      - official clickhouse:
          window-count: replicated_deduplication_window defaults to 10000 blocks (100, then 1000, in earlier versions).
          window-time: >-
            replicated_deduplication_window_seconds defaults to 3600 (7 days in earlier versions), measured from the
            newest block.
          not-replicated: non_replicated_deduplication_window defaults to 0, which disables deduplication.
          keeper: The hashes are kept in Keeper.
          all-inserts: From 26.2 deduplicate_insert covers all inserts, asynchronous ones and dependent views included.
          whole-block-hash: >-
            Since mid-2026, one hash covers the whole insert and depends on row order. Earlier versions hash one block
            per affected partition.
          explicit-token: insert_deduplication_token sets the key explicitly.
      - derived:
          identical-retry: >-
            A retry is detected only if its block is identical and arrives within 10,000 inserts and one hour.
          block-not-row: Deduplication works on blocks, not rows, so individual messages are modelled as appends.
      - &replaced-rows-fact
        measured clickhouseMeasured:
          replaced-rows: >-
            FINAL returns one row for each sorting key on a shard. A materialized view sees every inserted row, and a
            missing key gets a default value. On two random shards of ClickHouse 18.16, 1,500 messages with resends left
            1,750 rows.

  - id: clickhouse-replacing
    name: ClickHouse ReplacingMergeTree
    summary: Keeps one row per sorting key, but only after background merges.
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: left }
    boundary: Merges run at unspecified times and never span partitions. Until then, queries must deduplicate.
    defaults:
      effect:
        - { path: effect.kind, value: absolute, fact: replaced-by-key }
        - { path: effect.transactional, value: false, fact: no-inbox-by-key }
        - { path: effect.repeatsGo, value: at-merge, fact: at-merge }
    limits: []
    costs: []
    designs: [natural-idempotence, at-least-once]
    traits: [columnar]
    upsert: *replacing
    requires:
      - *read-with-final
      - *stable-sorting-key
    facts:
      - official clickhouseEngines:
          at-merge: >-
            Rows with the same sorting key are replaced during background merges, at unspecified times. Some duplicates
            may remain.
          final: A query with FINAL merges while it reads.
      - memory:
          one-partition: Parts in different partitions never merge, so a key can remain in both.
      - derived:
          replaced-by-key: A later row replaces an earlier one, so duplicates do not affect queries that use FINAL.
          no-inbox-by-key: Inserts never fail on a duplicate key, so an inbox table cannot reject duplicates.
      - *replaced-rows-fact
