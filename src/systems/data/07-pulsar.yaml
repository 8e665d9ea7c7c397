systems:
  - id: pulsar
    ids: { misleading: 'the MessageId, which changes with a resend' }
    name: Apache Pulsar with message deduplication
    summary: Deduplicates by sequence id per named producer, until six hours after the producer disconnects.
    roles: [producer, source]
    hops: { hop1: removed-within-window, hop2: left, hop3: left }
    boundary: Does not cover a changed producer name, a timed-out send retried with a new id, or redeliveries.
    defaults:
      producer:
        - { path: producer.brokerWindow, value: 6 h, fact: shortest-memory }
        - { path: producer.brokerWindowScope, value: producer name, fact: highest-sequence }
        - { path: producer.windowSliding, value: true, fact: highest-sequence }
      source:
        - { path: source.kind, value: queue, fact: single-acknowledgements }
        - { path: source.singleOwner, value: false, fact: single-acknowledgements }
    limits:
      - { name: window after the producer disconnects, value: 6 h, fact: inactivity }
      - { name: producers tracked, value: 10000, fact: producers }
      - { name: entries between snapshots, value: 1000, fact: snapshots }
      - { name: time between snapshots, value: 120 s, fact: snapshots }
      - { name: unacknowledged messages per consumer, value: 50000, fact: unacknowledged }
      - { name: unacknowledged messages per subscription, value: 200000, fact: unacknowledged }
    costs: []
    window:
      kind: sequence
      scope: producer name
      sliding: true
      onByDefault: false
      seconds: 21600
      countLimit: 10000
      countOf: producer
    designs: [broker-dedup, at-least-once, keyed-inbox]
    settingNames:
      source.lease: { name: ackTimeoutMillis, unit: ms }
      consumer.prefetch: { name: receiverQueueSize }
    options:
      - { names: [ackTimeoutMillis], measure: ms, input: source.lease, zero: default }
    requires:
      - id: negative-acknowledgement
        role: source
        fact: acknowledgement-timeout
        text: Call negativeAcknowledge after an error
        because: by default Pulsar redelivers nothing while the consumer is connected
      - id: subscribe-first
        role: producer
        fact: no-subscription
        text: Create the subscription before the first publish
        because: by default Pulsar retains nothing without one
    facts:
      - official pulsar:
          off-by-default: brokerDeduplicationEnabled=false; a namespace or topic can turn it on.
          highest-sequence: The broker keeps the highest sequence id of each producer name.
          inactivity: A producer's dedup state expires 360 minutes (6 h) after it disconnects.
          producers: The broker tracks at most 10,000 producers.
          snapshots: A snapshot is taken every 1,000 entries or 120 s.
          stable-name: The client must set a stable producer name and disable the send timeout.
          unacknowledged: The limit on unacknowledged messages is 50,000 per consumer and 200,000 per subscription.
      - official pulsarGo:
          go-timeout: In the Go client, a send timeout of 0 means 30 s, and -1 disables it.
          nack-delay: In the Go client, a negatively acknowledged message is redelivered after 1 minute.
      - official pulsarSubscriptions:
          single-acknowledgements: >-
            A shared subscription distributes messages among consumers, which acknowledge them individually.
      - memory:
          transactions: Transactions are supported, but the coordinator is disabled by default.
      - derived:
          shortest-memory: A connected producer's state never expires, so 6 h is the minimum dedup window.
      - official pulsarConsumer:
          acknowledgement-timeout: >-
            The acknowledgement timeout is off by default, so only a nack or disconnect causes redelivery.
      - official pulsarRetention:
          no-subscription: >-
            By default, a topic without subscriptions retains nothing.
      - official pulsarRetention:
          unknown-horizon: >-
            By default, Pulsar keeps an unacknowledged message forever, and has no dead-letter policy.
