shared:
  # An API outside every transaction of the consumer, which retains the key that is sent along with a call.
  - &call-defaults
    - { path: effect.kind, value: external-call, fact: outside-transactions }
    - { path: effect.transactional, value: false, fact: outside-transactions }
  - &call-facts
    - derived:
        outside-transactions: >-
          A network call cannot join the consumer's transaction. It can only carry an idempotency key.
        window-rule: The provider must retain the key beyond the last redelivery, including dead-letter redrives.
  - &external-call
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: removed-within-window }
    defaults:
      effect: *call-defaults
    costs: []
    window: { kind: time, scope: account, sliding: false, onByDefault: true }
    designs: [external-idempotency-key]

systems:
  - id: stripe
    name: Stripe API v1
    summary: >-
      Returns the original response, including errors, for a reused idempotency key for at least 24 hours. As a source,
      retries a webhook for three days.
    boundary: A key can be pruned 24 hours after its first use. The same request then charges again.
    limits:
      - { name: window, value: 24 h, fact: key-window }
      - { name: window minimum, value: 24 h, fact: key-window }
      - { name: key length, value: 255, fact: key-length }
    <<: *external-call
    roles: [source, effect]
    deliversTo: [queue, log]
    # As a source it is modelled like the other webhook senders.
    defaults:
      source:
        - { path: source.kind, value: queue, fact: as-queue }
        - { path: source.pushes, value: true, fact: as-queue }
        - { path: source.order, value: none, fact: as-queue }
        - { path: source.lateAcknowledgement, value: refused, fact: as-queue }
        - { path: producer.retryRate, value: 0%, fact: as-queue }
        - { path: horizons.deadLetter, value: none, fact: as-queue }
        - { path: source.lease, value: 10 s, fact: schedule }
        - { path: source.deliveries, value: 7, fact: schedule }
        - { path: source.retryDelays, value: [3530 s, 2 h, 4 h, 9 h, 18 h, 38 h], fact: schedule }
        - { path: horizons.replay, value: 30 d, fact: resend }
        - { path: producer.stableEventTime, value: true, fact: event-time }
      effect:
        - *call-defaults
        - { path: effect.idempotencyKeyWindow, value: 24 h, fact: key-window }
    window: { kind: time, scope: account, sliding: false, onByDefault: true, seconds: 86400 }
    guesses: [source.lease]
    traits: [sends-webhooks]
    # The sender decides how long it waits.
    settingNames:
      source.lease: { name: the sender's response timeout, maximum: 0 }
    options:
      - { names: [timeout], measure: s, input: source.lease }
      - webhook-retries
    # The webhooks have none of the API's guarantees.
    asSource:
      name: Stripe webhooks
      ids: { stable: Stripe's event id, misleading: 'data.object.id, which several events share' }
      summary: As a source, retries a webhook for three days.
      boundary: Duplicates can arrive for three days from retries, and for 30 days from manual resends.
      hops: { hop1: left, hop2: left, hop3: left }
      limits: []
      costs: []
      designs: [at-least-once, keyed-inbox]
    requires:
      - id: second-event-id
        owner: handler
        role: source
        designs: [keyed-inbox, unique-key, upsert-by-key, claim, provider-key]
        fact: object-id
        text: >-
          If an action must happen once per object, also make it unique by data.object.id and event type, because Stripe
          can send one change as two events with different ids
      - id: partition-by-created
        owner: table
        role: source
        designs: [time-partitioned-inbox]
        fact: event-time
        text: Take the event time from the event's created field, not from the timestamp in Stripe-Signature
        because: each delivery attempt has a new signature timestamp
      - &own-key
        id: own-key
        role: effect
        designs: [provider-key]
        fact: automatic-key
        condition: Derive the key from the message, and do not use the SDK's automatic key
        text: >-
          Derive the key from the message, because the SDK's automatic key is new for each call, so a redelivery would
          charge again
    facts:
      - official stripe:
          key-window: Keys may be removed once they are at least 24 hours old.
          key-length: A key has up to 255 characters.
          same-answer: A retry returns the original status and body, including server errors.
          parameter-check: Reusing a key with different parameters is an error.
      - derived:
          after-window: After 24 hours, the consumer must look up the object before retrying the call.
      - *call-facts
      - official stripeWebhooks:
          webhooks: An undelivered webhook is retried for up to three days.
          missed-events: Stripe's List Events API returns undelivered events for 30 days.
      - quoted stripeWebhooksCopied:
          resend: An event can be resent for 15 days from the Dashboard, and for 30 days with the CLI.
          event-id: Events can arrive out of order or more than once. Deduplicate by event id.
          object-id: >-
            One change can also produce two events with different ids. The id of data.object and the event type identify
            them.
          event-time: >-
            An event is immutable, so its created field is the same in every retry and manual resend. Partition by that
            field. The timestamp in the Stripe-Signature header is new for each attempt.
      - derived:
          schedule: >-
            Stripe publishes neither its timeout nor its backoff intervals. The plan assumes 10 s, and six retries that
            end after exactly three days.
          as-queue: >-
            The sender is modelled as an unordered queue that needs a 2xx response in time. It has no producer client or
            dead-letter queue.
      - &automatic-key-fact
        official stripeNode:
          automatic-key: >-
            Unless a call has a key, the SDK generates a random one for its own retries.

  - id: stripe-v2
    name: Stripe API v2
    summary: Skips operations that succeeded with the same key and retries those that failed, reportedly for 30 days.
    boundary: Covers the key retention period, which a secondary source gives as 30 days.
    limits:
      - { name: window, value: 30 d, fact: key-window }
    <<: *external-call
    defaults:
      effect:
        - *call-defaults
        - { path: effect.idempotencyKeyWindow, value: 30 d, fact: key-window }
    window: { kind: time, scope: account, sliding: false, onByDefault: true, seconds: 2592000 }
    requires:
      - *own-key
    facts:
      - official stripe:
          failed-again: A retry with the same key skips completed operations and re-executes failed ones.
      - quoted stripeClient:
          key-window: Keys are kept for 30 days.
      - *call-facts
      - *automatic-key-fact

  - id: adyen
    name: Adyen API
    summary: Retains an idempotency key for at least seven days after its first use.
    boundary: Covers seven days after the first use, according to a secondary source.
    limits:
      - { name: window minimum, value: 7 d, fact: key-window }
    <<: *external-call
    defaults:
      effect:
        - *call-defaults
        - { path: effect.idempotencyKeyWindow, value: 7 d, fact: key-window }
    window: { kind: time, scope: account, sliding: false, onByDefault: true, seconds: 604800 }
    requires:
      - id: same-region
        role: effect
        designs: [provider-key]
        fact: one-region
        text: Send retries to the same regional endpoint
        because: Adyen does not compare keys across regions, so a failover can charge twice
    facts:
      - quoted adyen:
          key-window: The Idempotency-Key header is valid for 7 days or more from its first use.
      - derived:
          covers-a-topic: Seven days covers a seven-day topic retention with no margin.
      - *call-facts
      - official adyenIdempotency:
          one-region: >-
            Keys are not compared across regions.

  - id: paypal
    name: PayPal API
    summary: Retains PayPal-Request-Id for a period that varies by API.
    boundary: Covers the period in the reference of the specific API. Until you state it, the plan includes reconciliation.
    limits: []
    <<: *external-call
    requires:
      - id: supported-endpoint
        role: effect
        designs: [provider-key]
        fact: not-every-api
        text: Check that the endpoint supports PayPal-Request-Id
        because: not every PayPal API does, and the others repeat the operation
    facts:
      - official paypal:
          window-by-api: Each API reference states how long it retains a PayPal-Request-Id.
          simultaneous-request: A second request that arrives while the first is under way may fail.
      - quoted paypalSdk:
          key-retention: PayPal keeps a key for 6 h for orders, and for 45 d for refunds.
      - derived:
          state-the-window: Set effect.idempotencyKeyWindow to the documented period, so that the plan can check it.
      - *call-facts
      - official paypal:
          not-every-api: >-
            Not every API supports PayPal-Request-Id.

  - id: square
    name: Square API
    summary: Accepts an idempotency key in the request body, but does not publish its retention period.
    boundary: The retention period is unknown, so reconciliation is required.
    limits: []
    <<: *external-call
    requires:
      - id: key-in-body
        role: effect
        designs: [provider-key]
        fact: key-in-body
        text: Put the key in the field idempotency_key of the request body
        because: a new value there creates a second payment
    facts:
      - official square:
          key-retention: Square does not publish how long it keeps a key.
          key-in-body: The key is the field idempotency_key of the request body.
      - derived:
          assume-nothing: Without a guaranteed period, the consumer must look up the payment before a late retry.
      - *call-facts

  - id: truelayer
    name: TrueLayer API
    summary: >-
      Retains an idempotency key for 30 days according to current documentation, or 6 hours according to an older page.
    boundary: Covers the key retention period, for which the documentation gives two values.
    unsettled:
      - { path: effect.idempotencyKeyWindow, values: [6 h, 30 d], fact: pages-disagree }
    limits:
      - { name: window, value: 30 d, fact: key-window }
      - { name: window in older documentation, value: 6 h, fact: older-page }
    <<: *external-call
    requires:
      - id: same-body
        role: effect
        designs: [provider-key]
        fact: changed-body
        text: Send the same body in a retry
        because: TrueLayer rejects a changed one, and a new key would pay twice
    facts:
      - official truelayer:
          key-window: Keys are kept for 30 days.
          older-page: An older page says 6 hours.
      - derived:
          key-retention: TrueLayer keeps a key for 30 d according to its current pages, and for 6 h according to an older one.
          pages-disagree: The documentation is inconsistent. Ask the provider, and set effect.idempotencyKeyWindow.
      - *call-facts
      - official truelayer:
          changed-body: >-
            Reusing a key with a different body is an error.

  - id: qonto
    name: Qonto API
    summary: Retains an idempotency key for 30 minutes, and does not compare request bodies.
    boundary: Covers 30 minutes, so a one-hour outage can cause a double payment.
    limits:
      - { name: window, value: 30 min, fact: key-window }
    <<: *external-call
    defaults:
      effect:
        - *call-defaults
        - { path: effect.idempotencyKeyWindow, value: 30 min, fact: key-window }
    window: { kind: time, scope: account, sliding: false, onByDefault: true, seconds: 1800 }
    requires:
      - id: key-per-operation
        role: effect
        designs: [provider-key]
        fact: body-not-compared
        text: Give each operation its own key
        because: Qonto returns the first response even for another body, which loses the second operation
    facts:
      - official qonto:
          key-window: Keys are kept for 30 minutes.
          body-not-compared: Reusing a key with a different body is not detected.
      - derived:
          shorter-than-horizons: Most redelivery delays are longer, so the consumer must store and check call results.
      - *call-facts

  - id: ppro
    name: PPRO API
    summary: Retains an idempotency key for 24 hours across PPRO's payment methods.
    boundary: Covers 24 hours after the first use of the key.
    limits:
      - { name: window, value: 24 h, fact: key-window }
    <<: *external-call
    defaults:
      effect:
        - *call-defaults
        - { path: effect.idempotencyKeyWindow, value: 24 h, fact: key-window }
    window: { kind: time, scope: account, sliding: false, onByDefault: true, seconds: 86400 }
    requires:
      - id: header-name
        role: effect
        designs: [provider-key]
        fact: header
        text: Send the key as Request-Idempotency-Key
        because: PPRO accepts a request without that header and runs it again
    facts:
      - official ppro:
          key-window: Keys are kept for 24 hours.
      - *call-facts
      - official ppro:
          header: >-
            The key is in the optional header Request-Idempotency-Key.

  - id: epay
    name: ePay API
    summary: Retains an idempotency key for 24 hours, after which ePay treats the request as a new payment.
    boundary: Covers 24 hours after the first use of the key.
    limits:
      - { name: window, value: 24 h, fact: key-window }
    <<: *external-call
    defaults:
      effect:
        - *call-defaults
        - { path: effect.idempotencyKeyWindow, value: 24 h, fact: key-window }
    window: { kind: time, scope: account, sliding: false, onByDefault: true, seconds: 86400 }
    requires:
      - id: supported-endpoint
        role: effect
        designs: [provider-key]
        fact: key-scope
        text: Check that the endpoint supports idempotency keys, and retry on the same one
        because: ePay runs any other call again
    facts:
      - official epay:
          key-window: Keys are kept for 24 hours.
      - *call-facts
      - official epay:
          key-scope: >-
            Responses are stored by key, endpoint and method, on the endpoints that support keys.

  - id: check
    name: Check API
    summary: Retains the idempotency key of a Check API request for 24 hours.
    boundary: Covers 24 hours after the first use of the key.
    limits:
      - { name: window, value: 24 h, fact: key-window }
    <<: *external-call
    defaults:
      effect:
        - *call-defaults
        - { path: effect.idempotencyKeyWindow, value: 24 h, fact: key-window }
    window: { kind: time, scope: account, sliding: false, onByDefault: true, seconds: 86400 }
    facts:
      - official check:
          key-window: Keys are kept for 24 hours.
      - *call-facts

  - id: privy
    name: Privy API
    summary: Retains the idempotency key of a Privy API request for 24 hours.
    boundary: Covers 24 hours after the first use of the key.
    limits:
      - { name: window, value: 24 h, fact: key-window }
    <<: *external-call
    defaults:
      effect:
        - *call-defaults
        - { path: effect.idempotencyKeyWindow, value: 24 h, fact: key-window }
    window: { kind: time, scope: account, sliding: false, onByDefault: true, seconds: 86400 }
    requires:
      - id: header-name
        role: effect
        designs: [provider-key]
        fact: header
        text: Send the key as privy-idempotency-key
        because: Privy accepts a request without that header and runs it again
    facts:
      - official privy:
          key-window: Keys are kept for 24 hours.
      - *call-facts
      - official privy:
          header: >-
            The key is in the optional header privy-idempotency-key.

  - id: idempotency-key-api
    name: Any HTTP API with the Idempotency-Key header
    summary: Deduplicates requests by key as described in the IETF draft, for a period that the provider chooses.
    boundary: >-
      Covers the provider's key retention period. If none is published, ask the provider and plan for reconciliation.
    limits: []
    <<: *external-call
    requires:
      - id: retry-conflict
        role: effect
        designs: [provider-key]
        fact: status-codes
        text: Retry a 409 response with the same key
        because: the first request can still fail, so acknowledging it loses the message
    facts:
      - official ietf:
          draft-status: These facts are from draft 07 (October 2025), which is not a standard.
          key-format: The key is a quoted string; a UUID is recommended.
          status-codes: >-
            The server returns 400 for a missing key, 409 while the first request is in progress, and 422 if a key is
            reused with a different payload.
          expiry-policy: A server should publish how long it keeps keys.
      - official awsApi:
          no-period: The EC2 documentation gives no retention period for client tokens.
      - derived:
          common-window: >-
            Published retention periods range from 10 minutes to 30 days, most often 24 hours. The plan assumes no
            default.
      - *call-facts

  - id: step-functions
    name: AWS Step Functions, execution started by name
    summary: Rejects a Standard execution whose name was used in the last 90 days.
    boundary: Covers Standard workflows named after the business key. Express workflows are not deduplicated.
    limits:
      - { name: window, value: 90 d, fact: name-reuse }
      - { name: window of a redrive token, value: 15 min, fact: redrive-token }
    <<: *external-call
    defaults:
      effect:
        - *call-defaults
        - { path: effect.idempotencyKeyWindow, value: 90 d, fact: name-window }
    window: { kind: time, scope: state machine, sliding: false, onByDefault: true, seconds: 7776000 }
    requires:
      - id: named-standard-execution
        role: effect
        designs: [provider-key]
        fact: express
        text: Use a Standard workflow, with the key as the name of its execution
        because: an Express or unnamed one starts again for each duplicate
    facts:
      - official awsApi:
          while-running: Starting an execution with the name and input of a running one returns the original response.
          name-reuse: The name of a closed execution can be used again after 90 days.
          redrive-token: A RedriveExecution client token is valid for 15 minutes.
          express: Express workflows are not idempotent.
      - derived:
          name-window: A name starts only one execution in 90 days. The caller should treat the rejection as success.
      - *call-facts

  - id: dynamodb-transaction-token
    name: DynamoDB transaction with a client request token
    summary: Makes a TransactWriteItems call idempotent for ten minutes after it completes.
    boundary: Ten minutes is shorter than most redelivery delays, so a conditional write is also needed.
    limits:
      - { name: window, value: 10 min, fact: token-window }
      - { name: actions per transaction, value: 100, fact: transaction-size }
      - { name: bytes per transaction, value: 4 MB, fact: transaction-size }
    <<: *external-call
    defaults:
      effect:
        - *call-defaults
        - { path: effect.idempotencyKeyWindow, value: 10 min, fact: token-window }
    window: { kind: time, scope: account, sliding: false, onByDefault: true, seconds: 600 }
    requires:
      - id: conditional-put
        role: effect
        designs: [provider-key]
        fact: token-window
        text: Also put the dedup key conditionally in the transaction
        because: its token expires after 10 min, so a later duplicate writes again
    facts:
      - official awsApi:
          token-window: ClientRequestToken makes the call idempotent until 10 minutes after the first one has completed.
          transaction-size: A transaction has at most 100 actions and 4 MB.
      - *call-facts
