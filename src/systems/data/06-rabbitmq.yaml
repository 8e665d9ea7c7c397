systems:
  - id: rabbitmq
    ids: { misleading: 'the delivery tag, which restarts on every channel' }
    name: RabbitMQ (quorum and classic queues)
    summary: Does not deduplicate, but flags messages that may have been delivered before.
    roles: [producer, source]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: Every lost publisher confirm and every requeue can cause a duplicate.
    defaults:
      producer:
        - { path: producer.idempotent, value: false, fact: lost-confirm }
      source:
        - { path: source.kind, value: queue, fact: redelivered-flag }
        - { path: source.singleOwner, value: false, fact: competing-consumers }
        - { path: source.lease, value: 30 min, fact: consumer-timeout }
        - { path: source.leaseCheck, value: 1 min, fact: consumer-timeout }
        - { path: source.lateAcknowledgement, value: refused, fact: consumer-timeout-scope }
        - path: source.deliveries
          value: 21
          fact: deliveries-counted
          onlyWhen: { path: source.queueType, is: [quorum] }
        - { path: consumer.prefetch, value: 0 msg, fact: no-prefetch-limit }
        - { path: consumer.receive, value: refill, fact: no-prefetch-limit }
    limits:
      - { name: 'deliveries, quorum queue', value: 20, fact: delivery-limit }
      - { name: lease, value: 30 min, fact: consumer-timeout }
      - { name: minimum consumer timeout, value: 1 min, fact: consumer-timeout }
      - { name: consumer disconnected timeout, value: 60 s, fact: disconnected-timeout }
    costs: []
    window: { kind: none, scope: queue, sliding: false, onByDefault: false }
    traits: [amqp-queues, holds-until-disconnect]
    designs: [at-most-once, at-least-once, keyed-inbox]
    settingNames:
      source.lease: { name: consumer_timeout, unit: ms }
      consumer.heartbeat: { name: heartbeat, unit: s, maximum: 65535 }
      source.deliveries: { name: the delivery limit of a quorum queue }
      consumer.prefetch: { name: the prefetch count (basic.qos) }
    options:
      - auto-ack
      - { names: [prefetch_count, basic.qos], measure: count, input: consumer.prefetch }
      - { names: [heartbeat], measure: s, input: consumer.heartbeat }
    requires:
      - id: dead-letter-exchange
        role: source
        isAboutAcks: true
        fact: delivery-limit
        text: Turn autoAck off, and add a dead-letter exchange and queue
        otherwise: a crash, a reject without requeue, or 20 redeliveries on a quorum queue lose the message
        ifStated:
          source.deliveries: >-
            Turn autoAck off, and add a dead-letter exchange and queue; otherwise, a crash, a reject without requeue,
            or the delivery limit of {source.deliveries} loses the message
      - id: dead-letter-strategy
        role: source
        isAboutAcks: true
        fact: dead-letter-strategy
        text: On a quorum queue, set dead-letter-strategy=at-least-once and overflow=reject-publish
        otherwise: a message is lost if the dead-letter queue is unavailable
      - id: publisher-confirms
        owner: producer
        fact: unconfirmed-publish
        text: Publish persistent messages to a durable queue, with publisher confirms and the mandatory flag
        otherwise: a broker restart or a missing binding silently loses messages
    facts:
      - official rabbitmq:
          redelivered-flag: >-
            redelivered=false guarantees a first delivery, and true means a possible redelivery. The flag does not
            detect publisher retries.
          lost-confirm: Retrying after a lost publisher confirm creates a second message.
          confirm-latency: Confirms can take a few hundred milliseconds under load.
          delivery-limit: >-
            Since 4.0, the default delivery limit of a quorum queue is 20, after which a message is dropped or
            dead-lettered. There was no limit in 3.13, and -1 disables it.
          delivery-count: >-
            Since 4.3, nacks, releases, timeouts and network partitions do not count towards the limit, so redelivery
            can loop indefinitely.
          consumer-timeout: >-
            consumer_timeout defaults to 30 minutes and is checked every minute. Values below 1 minute are unsupported,
            and below 5 minutes not recommended.
          consumer-timeout-scope: >-
            Since 4.3, the timeout applies only to quorum and JMS queues and cancels the consumer. Earlier versions
            close the channel and requeue its messages.
          no-prefetch-limit: >-
            Without basic.qos, prefetch is unlimited. With it, the broker sends one more message per acknowledgement.
          disconnected-timeout: consumer_disconnected_timeout is 60000 ms (4.3).
          dead-letter-strategy: >-
            Dead-lettering is at-most-once unless set to at-least-once together with overflow=reject-publish.
      - official rabbitmqClassicQueues:
          queue-type: >-
            Queues are classic unless another default type is configured. A classic queue has no delivery limit.
      - official rabbitmqConfirms:
          quorum-prefetch: A quorum queue caps an unlimited prefetch at 2,000 messages.
      - official rabbitmqHeartbeats:
          heartbeat-negotiation: >-
            The Java, .NET and Erlang clients use the smaller of their own heartbeat timeout and the server's, which
            defaults to 60 s. They disable heartbeats only if both are 0.
      - official rabbitmqSingleActive:
          competing-consumers: Consumers of a queue compete for its messages, unless single active consumer is set.
      - memory:
          no-built-in-dedup: >-
            There is no deduplication built in; a community plugin, rabbitmq-message-deduplication, adds one.
          auto-acknowledgement: Automatic acknowledgement is at-most-once.
      - measured rabbitmqBlocked:
          heartbeat: >-
            A connection is closed two to three heartbeat timeouts after its last frame, and its unacknowledged messages
            are redelivered.
      - measured rabbitmqDrill:
          deliveries-counted: A delivery limit of n allows n + 1 deliveries, so the default of 20 (since 4.0) allows 21.
      - official rabbitmqConfirms:
          unconfirmed-publish: >-
            Without publisher confirms, a broker failure can lose a message unnoticed. An unroutable message is
            returned only if it is mandatory.
      - derived:
          unknown-horizon: >-
            By default, a classic queue has neither a delivery limit nor a TTL, and dead letters are kept until they are
            consumed.

  - id: rabbitmq-stream
    ids: { misleading: 'the offset, which changes with a resend' }
    name: RabbitMQ streams with a named producer
    summary: Deduplicates by the highest publishing id per named producer, with no time limit.
    roles: [producer, source]
    hops: { hop1: removed-within-window, hop2: left, hop3: left }
    boundary: Covers one stream and up to 255 producer names, with one active producer per name.
    defaults:
      producer:
        - { path: producer.brokerWindowScope, value: producer name, fact: highest-id }
      source:
        - { path: source.kind, value: log, fact: offset-tracking }
    limits:
      - { name: producer names, value: 255, fact: producer-names }
    costs: []
    window:
      kind: sequence
      scope: producer name
      sliding: true
      onByDefault: false
      countLimit: 255
      countOf: producer
    traits: [holds-until-disconnect, unlimited-retention]
    designs: [broker-dedup, at-least-once, stored-position, keyed-inbox]
    family: rabbitmq
    requires:
      - id: resume-from-offset
        role: source
        fact: starts-at-next
        text: Subscribe from the last offset
        because: the default, next, skips every message that was published while it was down
      - id: increasing-ids
        role: producer
        fact: out-of-order-loss
        text: Send the publishing ids of a named producer in increasing order
        because: the broker confirms and drops a new message with a lower id
    facts:
      - official rabbitmq:
          highest-id: The broker tracks the highest publishing id per producer name, with no time limit.
          out-of-order-loss: >-
            A message at or below the highest id is confirmed and dropped even if it is new, so publishing out of order
            loses messages.
          off-by-default: Producers are unnamed by default. Only one producer at a time may use a name.
          read-process-write: >-
            Using the source offset as the publishing id makes a one-to-one stream transformation effectively
            exactly-once.
          offset-tracking: Consumers track offsets and read at least once. There is no delivery count.
      - official osiris:
          producer-names: A stream tracks 255 producer names, and discards the dedup state of the oldest beyond that.
      - derived:
          gone-with-retention: Publishing ids are stored in the stream and expire with its retention.
      - official rabbitmqStreams:
          starts-at-next: >-
            A consumer that names no offset starts at the next message that is written.
          no-limit: Without x-max-age or x-max-length-bytes, a stream keeps every message.
