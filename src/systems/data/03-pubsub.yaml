shared:
  - &pull-client-defaults
    - { path: consumer.prefetch, value: 1000 msg, fact: flow-control, unless: source.pushes }
    - { path: consumer.receive, value: refill, fact: flow-control, unless: source.pushes }
    - { path: consumer.leaseRenewal, value: 60 min, fact: lease-extension, unless: source.pushes }
    - { path: consumer.renewsFrom, value: receipt, fact: lease-extension, unless: source.pushes }
  - &client-facts
    - official pubsubClients:
        flow-control: >-
          Client libraries allow up to 1,000 outstanding messages, and pull more as messages are acknowledged.
        lease-extension: >-
          Client libraries extend the deadline of every message they hold, for up to 60 minutes after its receipt.
  - &names
    source.lease: { name: ackDeadlineSeconds, unit: s, maximum: 600 }
    source.deliveries: { name: maxDeliveryAttempts }
    consumer.leaseRenewal: { name: the client's maximum ack extension period }
    consumer.prefetch: { name: the flow control limit on outstanding messages }

systems:
  - id: pubsub
    ids: { misleading: 'the messageId, which changes with a resend' }
    name: Google Pub/Sub
    summary: Delivers at least once, and assigns a new message id to a retried publish.
    roles: [producer, source]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: Duplicates can arrive for as long as the subscription retains the message.
    defaults:
      producer:
        - { path: producer.idempotent, value: false, fact: publisher-ids }
      source:
        - { path: source.kind, value: queue, fact: single-acknowledgements }
        - { path: source.singleOwner, value: false, fact: single-acknowledgements }
        - { path: source.lease, value: 10 s, fact: acknowledgement-deadline }
        - { path: source.lateAcknowledgement, value: until-redelivered, fact: late-acknowledgement }
        - { path: source.retention, value: 7 d, fact: retention }
        - *pull-client-defaults
    limits:
      - { name: lease, value: 10 s, fact: acknowledgement-deadline }
      - { name: minimum ack deadline, value: 10 s, fact: acknowledgement-deadline }
      - { name: maximum ack deadline, value: 600 s, fact: acknowledgement-deadline }
      - { name: retention, value: 7 d, fact: retention }
      - { name: retention minimum, value: 10 min, fact: retention }
      - { name: retention maximum, value: 31 d, fact: retention }
      - { name: deliveries before dead-lettering, value: 5, fact: dead-letter-policy }
      - { name: throughput per ordering key, value: 1 MB/s, fact: ordering-key }
    costs: []
    window: { kind: none, scope: subscription, sliding: false, onByDefault: false }
    designs: [at-least-once, keyed-inbox]
    settingNames: *names
    requires:
      - id: redeliver-failures
        role: source
        runtime: function
        fact: function-not-retried
        text: Do not acknowledge a failed message, and enable retries on any Cloud Function
        otherwise: one error loses it
      - id: redelivery-after-ack
        role: source
        designs: [keyed-inbox, claim]
        fact: redelivered-after-ack
        text: >-
          Check the id in every delivery, because Pub/Sub redelivers when the ack deadline (10 s by default) expires
          and, without exactly-once delivery, even after an ack
        ifStated:
          source.lease: >-
            Check the id in every delivery, because Pub/Sub redelivers when the ack deadline ({source.lease}) expires
            and, without exactly-once delivery, even after an ack
    facts:
      - official pubsub:
          single-acknowledgements: Subscribers share a subscription and acknowledge messages individually.
          acknowledgement-deadline: >-
            ackDeadlineSeconds defaults to 10 s and ranges from 10 s to 600 s. For push delivery, it is also the request
            timeout.
          retention: Subscription retention defaults to 7 days and ranges from 10 minutes to 31 days.
          retry-policy: A retry policy backs off for 10 s to 600 s between deliveries.
          dead-letter-policy: >-
            A dead-letter policy allows 5 to 100 delivery attempts (default 5), on a best-effort basis.
      - official pubsubExactlyOnce:
          redelivered-after-ack: Only exactly-once delivery rules out a redelivery after a successful acknowledgement.
          publisher-ids: A client retry gets a new message id. An internal retry by the service keeps the same id.
      - *client-facts
      - quoted pubsubDeadLetters:
          dead-letter-age: A dead letter is published as a new message, so its retention starts again.
      - quoted pubsubQuotas:
          ordering-key: Each ordering key is limited to 1 MB/s.
      - official pubsubAcknowledge:
          late-acknowledgement: >-
            An acknowledgement after the deadline may succeed, but the message may still be redelivered.
      - memory:
          immediate-retry: Without a retry policy, a message is redelivered immediately.
          dataflow-dedup: The Dataflow connector has built-in deduplication.
      - derived:
          redelivery-horizon: >-
            Without a dead-letter policy, an unacknowledged message is redelivered until its retention ends.
          seek-replay: A seek replays acknowledged messages if the subscription retains them.
      - official cloudFunctionsRetries:
          function-not-retried: >-
            By default, an event-driven function that fails is not retried, and its event is dropped.

  - id: pubsub-exactly-once
    ids: { misleading: 'the messageId, which changes with a resend' }
    name: Google Pub/Sub with exactly-once delivery
    summary: Never redelivers after a successful acknowledgement, for pull subscribers within one region.
    roles: [producer, source]
    hops: { hop1: left, hop2: removed-within-window, hop3: left }
    boundary: >-
      Does not cover publisher retries, failed or late acknowledgements, push or export subscriptions, or multiple
      regions.
    defaults:
      producer:
        - { path: producer.idempotent, value: false, fact: publisher-ids }
      source:
        - { path: source.kind, value: queue, fact: single-acknowledgements }
        - { path: source.singleOwner, value: false, fact: single-acknowledgements }
        - { path: source.lease, value: 60 s, fact: acknowledgement-deadline }
        - { path: source.lateAcknowledgement, value: refused, fact: check-the-result }
        - { path: source.retention, value: 7 d, fact: retention }
        - *pull-client-defaults
    limits:
      - { name: lease, value: 60 s, fact: acknowledgement-deadline }
      - { name: minimum ack deadline, value: 10 s, fact: deadline-range }
      - { name: maximum ack deadline, value: 600 s, fact: deadline-range }
      - { name: retention, value: 7 d, fact: retention }
      - { name: retention maximum, value: 31 d, fact: retention }
    costs: []
    window: { kind: time, scope: subscription in one region, sliding: false, onByDefault: false }
    traits: [exactly-once-pull]
    designs: [at-least-once, keyed-inbox]
    family: pubsub
    settingNames: *names
    requires:
      - id: check-acknowledgement
        role: source
        fact: check-the-result
        text: >-
          Use this design for every message, because exactly-once delivery still repeats one whose acknowledgement fails
    facts:
      - official pubsub:
          off-by-default: enableExactlyOnceDelivery=false.
          single-acknowledgements: Subscribers share a subscription and acknowledge messages individually.
          deadline-range: The ack deadline ranges from 10 s to 600 s.
          acknowledgement-deadline: With exactly-once delivery, the ack deadline defaults to 60 s.
          retention: Subscription retention is 7 days by default and at most 31 days.
      - official pubsubExactlyOnce:
          pull-only: Only pull and streaming pull are supported, not push or export subscriptions.
          one-region: >-
            The guarantee applies only if subscribers connect to the same region, so use a locational endpoint.
          check-the-result: >-
            An acknowledgement can fail, for example with an expired ack id, so the client must check the result.
          publisher-ids: Client retries get different message ids and are all delivered.
          latency: The documentation describes latency as significantly higher, without giving a number.
          ordered-throughput: With ordering, throughput is limited to thousands of messages per second per client.
          quota: Exactly-once delivery has a separate regional quota.
      - *client-facts
      - quoted pubsubTest:
          latency-test: One user measured hundreds of milliseconds of added latency per hop.
      - derived:
          redelivery-horizon: A message without a successful acknowledgement is redelivered until its retention ends.
          effect-first: A crash between processing and acknowledgement causes the message to be processed again.
