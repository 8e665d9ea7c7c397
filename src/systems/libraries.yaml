# Libraries that bring their own table. `Library` in src/model/inputs/library.ts describes the fields.
# The facts were read in the sources. The lengths of text columns are assumed.
# docs/accuracy.md says which libraries were run.

- id: masstransit
  name: MassTransit
  version: '8.5'
  source: https://github.com/MassTransit/MassTransit
  files: [EntityFrameworkOutboxContextFactory.cs, OutboxMessagePipe.cs, InboxCleanupService.cs]
  section: inbox
  store: postgres
  hasOutbox: true
  acknowledges: true
  summary: MassTransit marks a message as consumed in InboxState, in the same transaction as your writes.
  key: MassTransit's own MessageId, which the sender must keep in every resend.
  requires:
    - Call UseEntityFrameworkOutbox on each endpoint; otherwise, it has no inbox and applies every duplicate
  requiresOn:
    mongodb: &mongoOutbox
      - Call UseMongoDbOutbox on each endpoint; otherwise, it has no inbox and applies every duplicate
    documentdb: *mongoOutbox
  unsupportedStores: [cassandra, cosmos-db, couchbase, dynamodb, firestore, neo4j, redis, rocksdb, table-storage]
  notes: ['A message that never succeeds leaves a row that cleanup skips.']
  writes: { updates: 5, ownCommits: 3 }
  defaults:
    design: inbox-table
    inbox.window: 30 min
    inbox.retention.kind: delete
    inbox.retention.interval: 10 s
    inbox.retention.batch: 100
  settings:
    inbox.window: { name: DuplicateDetectionWindow }
    inbox.retention.interval: { name: QueryDelay }
    inbox.retention.batch: { name: QueryMessageLimit }
  table:
    name: InboxState
    key: MessageId
    columns:
      - { name: Id, type: bigint, values: sequence }
      - { name: MessageId, type: uuid }
      - { name: ConsumerId, type: uuid, values: few }
      - { name: LockId, type: uuid }
      - { name: RowVersion, type: bytea, length: 8, nulls: 100% }
      - { name: Received, type: timestamptz }
      - { name: ReceiveCount, type: int }
      - { name: ExpirationTime, type: timestamptz, nulls: 100% }
      - { name: Consumed, type: timestamptz }
      - { name: Delivered, type: timestamptz }
      - { name: LastSequenceNumber, type: bigint, nulls: 100% }
    indexes:
      - { columns: Id, kind: primary }
      - { columns: 'MessageId, ConsumerId', kind: unique }
      - { columns: Delivered }
    age: { column: Delivered }

- id: nservicebus
  name: NServiceBus
  version: SQL persistence 9.0
  source: https://github.com/Particular/NServiceBus.Persistence.Sql
  files: [Create_PostgreSql.sql, SqlOutboxFeature.cs, OutboxPersister.cs]
  section: inbox
  store: postgres
  hasOutbox: true
  acknowledges: true
  summary: NServiceBus stores each message id in OutboxData, in the same transaction as your writes, and deletes old rows itself.
  key: The NServiceBus message id, which the sender must keep in every resend.
  requires:
    - Enable the outbox, and write through its session, because a retry repeats a write on another connection
  writes: { updates: 1, ownCommits: 1 }
  defaults:
    design: inbox-table
    inbox.window: 7 d
    inbox.retention.kind: delete
    inbox.retention.interval: 1 min
    inbox.retention.batch: 4000
  settings:
    inbox.window: { name: KeepDeduplicationDataFor }
    inbox.retention.interval: { name: RunDeduplicationDataCleanupEvery }
  table:
    name: OutboxData
    key: MessageId
    columns:
      - { name: MessageId, type: varchar(200), length: 36 }
      - { name: Dispatched, type: boolean }
      - { name: DispatchedAt, type: timestamp }
      - { name: PersistenceVersion, type: varchar(23), length: 7 }
      # An empty list after dispatch.
      - { name: Operations, type: jsonb, length: 4 }
    indexes:
      - { columns: MessageId, kind: primary }
      - { columns: DispatchedAt }
      - { columns: Dispatched }
    age: { column: DispatchedAt }

- id: wolverine
  name: Wolverine
  version: '6.29'
  source: https://github.com/JasperFx/wolverine
  files: [DurabilitySettings.cs, IncomingEnvelopeTable.cs, DeleteExpiredHandledEnvelopesCommand.cs]
  section: inbox
  store: postgres
  hasOutbox: true
  acknowledges: true
  summary: Wolverine stores each message on receipt, and marks it as handled.
  key: The envelope id, which the sender must keep in every resend.
  requires:
    - >-
      Make the endpoint durable, and give handlers transactional middleware; otherwise, a redelivery repeats their
      writes
  writes: { updates: 1, ownCommits: 1 }
  defaults:
    design: inbox-table
    inbox.window: 5 min
    inbox.retention.kind: delete
    inbox.retention.interval: 1 min
  defaultsOn:
    # Other databases get one unlimited delete.
    postgres: &wolverineBatches { inbox.retention.batch: 5000, inbox.retention.batchesPerRun: 20 }
    sqlserver: *wolverineBatches
  settings:
    inbox.window: { name: KeepAfterMessageHandling }
    inbox.retention.interval: { name: HandledMessageCleanupPollingTime }
    inbox.retention.batch: { name: HandledMessageCleanupBatchSize }
    inbox.retention.batchesPerRun: { name: HandledMessageCleanupMaxBatchesPerCycle }
  findings:
    # The index came with pull request 4336.
    table.no-cleanup-index:
      advice: >-
        Wolverine 6.34 adds that index on PostgreSQL and SQL Server.
        If you add it by hand, turn off the migration at startup, which drops unknown indexes.
        Once it exists, read the table with --from, or list a timestamp in inbox.indexes.
  table:
    schema: wolverine
    name: wolverine_incoming_envelopes
    key: id
    body: body
    columns:
      - { name: id, type: uuid }
      - { name: status, type: varchar, length: 7 }
      - { name: owner_id, type: int, values: few }
      - { name: execution_time, type: timestamptz, nulls: 100% }
      - { name: attempts, type: int }
      - { name: body, type: bytea, length: 1000 }
      - { name: message_type, type: varchar, length: 40 }
      # An address, not a time.
      - { name: received_at, type: varchar, length: 24, values: few }
      - { name: keep_until, type: timestamptz }
    indexes:
      - { columns: id, kind: primary }
      - { columns: owner_id }
    age: { column: keep_until }

- id: cap
  name: CAP
  version: '10.0'
  source: https://github.com/dotnetcore/CAP
  files: [CAP.Options.cs, IProcessor.Collector.cs, IStorageInitializer.PostgreSql.cs, IDataStorage.PostgreSql.cs]
  section: outbox
  store: postgres
  hasOutbox: true
  acknowledges: true
  summary: CAP removes no duplicates. Each delivery gets a new Id in its received table, so a longer retention does not help.
  requires:
    - Monitor and requeue failed messages, because CAP stops after 50 retries and deletes them 15 d later
  writes: { updates: 1, ownCommits: 2 }
  defaults:
    practices.reliesOn: nothing
    outbox.rowRetention: 24 h
    outbox.retention.kind: delete
    outbox.retention.interval: 300 s
    outbox.retention.batch: 1000
    # The fixed pause after each batch.
    outbox.retention.batchTime: 1 s
  settings:
    outbox.rowRetention: { name: SucceedMessageExpiredAfter, unit: s }
    outbox.retention.interval: { name: CollectorCleaningInterval, unit: s }
  findings:
    outbox.cleanup-cannot-keep-up:
      message: >-
        CAP's received table grows without limit: its cleanup deletes under {outbox.cleanup.ceiling}, while
        {outbox.insertsPerSecond} are inserted. Each instance has one cleanup worker, which also cleans published rows.
  table:
    schema: cap
    name: received
    key: Id
    body: Content
    columns:
      - { name: Id, type: bigint, values: ascending }
      - { name: Version, type: varchar(20), length: 2 }
      - { name: Name, type: varchar(200), length: 24 }
      - { name: Group, type: varchar(200), length: 24 }
      - { name: Content, type: text, length: 1000 }
      - { name: Retries, type: int }
      - { name: Added, type: timestamp }
      - { name: ExpiresAt, type: timestamp }
      - { name: StatusName, type: varchar(50), length: 9 }
    indexes:
      - { columns: Id, kind: primary }
      - { columns: 'ExpiresAt, StatusName' }
      - { columns: 'Version, ExpiresAt, StatusName' }
    age: { column: ExpiresAt }

- id: powertools
  name: Powertools
  version: for AWS Lambda (Python) 3.2
  source: https://github.com/aws-powertools/powertools-lambda-python
  files: [idempotency/config.py, idempotency/persistence/base.py, idempotency/persistence/dynamodb.py]
  section: inbox
  store: dynamodb
  summary: Powertools claims a key for the rest of the invocation, outside your transaction, and then stores the response.
  key: An id that every resend keeps, selected by event_key_jmespath.
  requires:
    - >-
      Wrap each record in idempotent_function, not the handler, and turn on raise_on_no_idempotency_key, because a key
      for a whole batch, or one that is not found, loses or repeats messages
    - >-
      Register the Lambda context, and give the table a TTL; otherwise, a timeout blocks retries, and expired items
      remain
  writes: { updates: 1, ownCommits: 2 }
  defaults:
    design: claim
    inbox.store: dynamodb
    inbox.window: 1 h
    inbox.retention.kind: ttl
    # The names of the function, and an MD5 hash.
    inbox.key.length: 70 B
    # The status and the response.
    inbox.columns: '[{type: text, length: 9}, {type: text, length: 200}]'
    practices.key: content-hash
  fixed: [inbox.store]
  settings:
    inbox.window: { name: expires_after_seconds, unit: s }
    practices.key:
      name: event_key_jmespath
      means: business
      # The fields that SQS, SNS and Kinesis add to a record.
      except:
        broker-assigned: '^(Records\[.*\]\.)?(messageId|Sns\.MessageId|eventID|kinesis\.sequenceNumber)$'
        random-per-attempt: '^(Records\[.*\]\.)?receiptHandle$'
        content-hash: '^(Records\[.*\]\.)?md5OfBody$'
  findings:
    key.content-hash:
      message: By default, the key is a hash of the whole event, which can change in a redelivery.
      advice: Select an id from the body with event_key_jmespath, such as powertools_json(body).order_id.
    key.broker-assigned:
      advice: Select an id from the body with event_key_jmespath, such as powertools_json(body).order_id.
    design.keys-in-another-store:
      message: Powertools stores its key outside your transaction, so a crash can repeat a write.
      advice: Make the write idempotent, or use an inbox table instead.

- id: eventuate
  name: Eventuate Tram
  version: '0.36'
  source: https://github.com/eventuate-tram/eventuate-tram-core
  files: [SqlTableBasedDuplicateMessageDetector.java, 2.initialize-database.sql in eventuate-common]
  section: inbox
  store: postgres
  hasOutbox: true
  acknowledges: true
  summary: Eventuate stores each message id in received_messages, in the same transaction as your writes.
  key: The Eventuate message id, which its outbox keeps in every resend.
  requires:
    - Use SqlTableBasedDuplicateMessageDetector, because the no-op detector passes every duplicate to the handler
  unsupportedStores:
    &withoutSql [
      cassandra,
      cosmos-db,
      couchbase,
      documentdb,
      dynamodb,
      firestore,
      mongodb,
      neo4j,
      redis,
      rocksdb,
      table-storage,
    ]
  writes: { updates: 0, ownCommits: 0 }
  defaults: { design: inbox-table, practices.expiry: none }
  table:
    schema: eventuate
    name: received_messages
    key: message_id
    columns:
      - { name: consumer_id, type: varchar(1000), length: 24 }
      - { name: message_id, type: varchar(1000), length: 33, values: ascending }
      - { name: creation_time, type: bigint }
      - { name: published, type: smallint }
    indexes:
      - { columns: 'consumer_id, message_id', kind: primary }
    age: { column: creation_time, isEpochMillis: true }

- id: camel
  name: Camel
  version: '4.14'
  source: https://github.com/apache/camel
  files: [JdbcMessageIdRepository.java, IdempotentConsumerDefinition.java, MemoryIdempotentRepository.java]
  section: inbox
  store: postgres
  summary: Camel stores each key in CAMEL_MESSAGEPROCESSED, and skips a message whose key exists.
  requires:
    - Use the JDBC repository, because the one in memory holds only 1,000 keys, and loses them in a restart
  writes: { updates: 0, ownCommits: 0 }
  defaults: { design: inbox-table, practices.expiry: none, practices.marker: before-effect }
  findings:
    inbox.marker-before-effect:
      message: >-
        Unless the route has a transaction, Camel commits the key before your writes, so a crash loses the message.
        Only an exception removes the key (removeOnFailure).
      advice: Put transacted() before idempotentConsumer(), on the same DataSource.
  table:
    name: CAMEL_MESSAGEPROCESSED
    key: messageId
    columns:
      - { name: processorName, type: varchar(255), length: 24, values: few }
      - { name: messageId, type: varchar(100), length: 36 }
      - { name: createdAt, type: timestamp }
    indexes:
      - { columns: 'processorName, messageId', kind: primary }
    age:
      column: createdAt
      note: Camel writes the local time of the JVM, so use that time zone in the session.

- id: spring-integration
  name: Spring Integration
  version: '7.0'
  source: https://github.com/spring-projects/spring-integration
  files: [schema-postgresql.sql, JdbcMetadataStore.java, MetadataStoreSelector.java, IdempotentReceiverInterceptor.java]
  section: inbox
  store: postgres
  summary: The idempotent receiver stores each key in INT_METADATA_STORE.
  requires:
    - >-
      Use transactional(tm, true) and a JdbcMetadataStore, because with transactional(tm) or the default store in
      memory, the key outlasts a rollback, which loses the message
    - Set a discard channel or throwExceptionOnRejection; otherwise, a duplicate still reaches the handler
  writes: { updates: 0, ownCommits: 0 }
  defaults: { design: inbox-table, practices.expiry: none, practices.marker: before-effect }
  findings:
    inbox.marker-before-effect:
      message: >-
        Unless the flow has a transaction, Spring Integration commits the key before your writes, so an exception or a
        crash loses the message.
      advice: Start the transaction before the idempotent receiver, as TransactionHandleMessageAdvice does.
  table:
    name: INT_METADATA_STORE
    key: METADATA_KEY
    columns:
      - { name: METADATA_KEY, type: varchar(255), length: 36 }
      - { name: METADATA_VALUE, type: varchar(4000), length: 13 }
      - { name: REGION, type: varchar(100), length: 7 }
    indexes:
      - { columns: 'METADATA_KEY, REGION', kind: primary }
    age:
      column: CREATED_AT
      where: 'REGION = :region'
      note: >-
        Pass the region of the idempotent receiver, which is DEFAULT unless you set one. No file filter or feed adapter
        may share that region, because it would process its input again.

- id: pg-transactional-outbox
  name: pg-transactional-outbox
  version: '0.5'
  source: https://github.com/Zehelein/pg-transactional-outbox
  files: [database-setup.ts, listener-config.ts, message-cleanup.ts, polling/config.ts]
  section: inbox
  store: postgres
  hasOutbox: true
  summary: The library stores each message on receipt, and marks it as processed in the same transaction as your writes.
  key: The id of the message, which the sender must keep in every resend.
  unsupportedStores: *withoutSql
  requires:
    - Give messages a segment or concurrency 'parallel'; otherwise, all listeners together handle one message at a time
    - Write through the client that the handler is given, because a retry repeats a write on another connection
  notes: ['Each cleanup deletes {cleanup.rowsPerRun} in one statement.']
  # With the polling listener.
  writes: { updates: 2, ownCommits: 2 }
  defaults:
    design: inbox-table
    inbox.window: 7 d
    inbox.rowRetention: 60 d
    inbox.retention.kind: delete
    inbox.retention.interval: 5 min
  settings:
    inbox.window: { name: messageCleanupProcessedInSec, unit: s }
    inbox.rowRetention: { name: messageCleanupAllInSec, unit: s }
    inbox.retention.interval: { name: messageCleanupIntervalInMs, unit: ms }
  table:
    name: inbox
    key: id
    body: payload
    columns:
      - { name: id, type: uuid }
      - { name: aggregate_type, type: text, length: 8 }
      - { name: aggregate_id, type: text, length: 36 }
      - { name: message_type, type: text, length: 16 }
      - { name: segment, type: text, length: 8, nulls: 100% }
      - { name: concurrency, type: text, length: 10 }
      - { name: payload, type: jsonb, length: 1000 }
      - { name: metadata, type: jsonb, length: 4, nulls: 100% }
      - { name: locked_until, type: timestamptz }
      - { name: created_at, type: timestamptz }
      - { name: processed_at, type: timestamptz }
      - { name: abandoned_at, type: timestamptz, nulls: 100% }
      - { name: started_attempts, type: smallint }
      - { name: finished_attempts, type: smallint }
    indexes:
      - { columns: id, kind: primary }
      - { columns: segment }
      - { columns: locked_until }
      - { columns: created_at }
      - { columns: processed_at }
      - { columns: abandoned_at }
    age: { column: processed_at }

- id: brighter
  name: Brighter
  version: '10.7'
  source: https://github.com/BrighterCommand/Brighter
  files:
    [
      PostgreSqlInboxBuilder.cs,
      UseInboxHandler.cs,
      InboxConfiguration.cs,
      RelationalDatabaseInbox.cs,
      release notes of 10.3.0,
    ]
  section: inbox
  store: postgres
  summary: Brighter looks a request up before the handler, and stores it afterwards.
  key: The Id of the request, which the sender must keep in every resend.
  requires:
    - Turn onceOnly on, because by default the handler attribute only records requests, so duplicates are applied
    - >-
      Throw DeferMessageAction on a failure, because Brighter acknowledges a message after an unhandled exception, which
      loses it
  notes: ['By default, a detected duplicate throws an exception.']
  writes: { updates: 0, ownCommits: 0 }
  defaults: { design: inbox-table, practices.expiry: none, practices.marker: after-effect }
  fixed: [practices.marker]
  findings:
    inbox.marker-after-effect:
      message: >-
        Brighter stores the key after the handler and outside its transaction, so a crash or two overlapping deliveries
        apply a message twice.
      advice: Make the handler idempotent, or give it an inbox table in its own transaction.
  table:
    name: Inbox
    key: CommandId
    body: CommandBody
    columns:
      - { name: CommandId, type: varchar(256), length: 36 }
      - { name: CommandType, type: varchar(256), length: 16 }
      - { name: CommandBody, type: text, length: 1000 }
      - { name: Timestamp, type: timestamptz }
      - { name: ContextKey, type: varchar(256), length: 40, values: few }
      - { name: CausationId, type: varchar(256), length: 36 }
    indexes:
      - { columns: 'CommandId, ContextKey', kind: primary }
    age:
      column: Timestamp
      note: Brighter writes UTC, so use that time zone in the session.

- id: spring-modulith
  name: Spring Modulith
  version: '2.1'
  source: https://github.com/spring-projects/spring-modulith
  files: [v2/schema-postgresql.sql, CompletionMode.java, JdbcEventPublicationRepositoryV2.java, appendix.adoc]
  section: outbox
  store: postgres
  hasOutbox: true
  summary: Spring Modulith removes no duplicates. It delivers each event to each listener at least once.
  requires:
    - Run a job that resubmits incomplete publications, because by default not even a restart retries a failed event
  writes: { updates: 2, ownCommits: 2 }
  defaults: { practices.reliesOn: nothing, outbox.retention.kind: none }
  settings:
    outbox.mark: { name: spring.modulith.events.completion-mode }
  findings:
    outbox.never-cleaned:
      advice: Set spring.modulith.events.completion-mode to delete, or purge completed rows with a job.
      fix: { outbox.mark: delete }
  table:
    name: EVENT_PUBLICATION
    key: id
    body: serialized_event
    columns:
      - { name: id, type: uuid }
      - { name: listener_id, type: text, length: 100 }
      - { name: event_type, type: text, length: 40 }
      - { name: serialized_event, type: text, length: 1000 }
      - { name: publication_date, type: timestamptz }
      - { name: completion_date, type: timestamptz }
      - { name: status, type: text, length: 9 }
      - { name: completion_attempts, type: int }
      - { name: last_resubmission_date, type: timestamptz }
    indexes:
      - { columns: id, kind: primary }
      # InnoDB has no hash index, so it gets a prefix as long as the hash.
      - { columns: serialized_event(4), kind: hash }
      - { columns: completion_date }
    age:
      column: completion_date
      where: (status = 'COMPLETED' OR status IS NULL)
      note: With the completion mode delete, this is needed only for the rows that exist today.
