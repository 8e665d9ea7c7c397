shared:
  # A sender is a queue whose acknowledgement is the HTTP response. Stripe is listed with its API.
  - &sender-defaults
    - { path: source.kind, value: queue, fact: as-queue }
    - { path: source.pushes, value: true, fact: as-queue }
    - { path: source.order, value: none, fact: as-queue }
    - { path: source.lateAcknowledgement, value: refused, fact: as-queue }
    - { path: producer.retryRate, value: 0%, fact: as-queue }
    - { path: horizons.deadLetter, value: none, fact: as-queue }
  - &sender-facts
    - derived:
        as-queue: >-
          The sender is modelled as an unordered queue that needs a 2xx response in time. It has no producer client or
          dead-letter queue.
  - &sender
    roles: [source]
    deliversTo: [queue, log]
    hops: { hop1: left, hop2: left, hop3: left }
    defaults:
      source: *sender-defaults
    costs: []
    designs: [at-least-once, keyed-inbox]
    traits: [sends-webhooks]
    # The sender decides how long it waits.
    settingNames:
      source.lease: { name: the sender's response timeout, maximum: 0 }
    options:
      - { names: [timeout], measure: s, input: source.lease }
      - webhook-retries

systems:
  - id: webhook
    ids: { misleading: "the object's id, which several events share" }
    name: Webhooks (from any sender)
    guesses: [source.lease, source.retryDelays]
    summary: Retries a request that fails or times out, often for days.
    boundary: >-
      Duplicates can arrive throughout the retry schedule and from manual redeliveries. See also the presets
      small-webhooks and webhook-ledger.
    limits: []
    <<: *sender
    defaults:
      source:
        - *sender-defaults
        - { path: source.lease, value: 15 s, fact: schedule }
        - { path: source.deliveries, value: 10, fact: schedule }
        - { path: source.retryDelays, value: [5 s, 5 min, 30 min, 2 h, 5 h, 10 h, 14 h, 20 h, 24 h], fact: schedule }
    facts:
      - derived:
          schedule: >-
            Senders differ. The plan assumes the example schedule of the Standard Webhooks specification, and the low
            end of its 15 to 30 s timeout.
      - *sender-facts

  - id: github
    ids: { stable: X-GitHub-Delivery, misleading: 'X-GitHub-Hook-ID, which all events of a webhook share' }
    name: GitHub webhooks
    summary: Waits 10 seconds for a response, and does not retry a failed delivery.
    boundary: Duplicates come from manual or scripted redeliveries, for up to three days.
    limits: []
    <<: *sender
    defaults:
      source:
        - *sender-defaults
        - { path: source.lease, value: 10 s, fact: timeout }
        - { path: source.deliveries, value: 1, fact: no-retries }
        - { path: horizons.replay, value: 3 d, fact: redelivery }
    facts:
      - official github:
          timeout: A delivery fails without a 2xx response within 10 s (30 s on Enterprise Server).
          no-retries: Failed deliveries are not retried automatically.
          redelivery: A delivery can be repeated on request for 3 days (7 on Enterprise Server).
          missed-events: GitHub's REST API lists failed deliveries, and redelivers them for 3 days.
          event-id: A redelivery has the same X-GitHub-Delivery header.
          unordered: Deliveries can arrive in another order than their events. The payload has timestamps.
      - *sender-facts

  - id: shopify
    ids: { stable: X-Shopify-Webhook-Id, misleading: 'the id in the payload, which several events share' }
    name: Shopify webhooks
    summary: Waits 5 seconds for a response, and retries eight times in four hours.
    boundary: Duplicates can arrive for four hours. Each subscription to a topic gets its own delivery.
    limits: []
    <<: *sender
    defaults:
      source:
        - *sender-defaults
        - { path: source.lease, value: 5 s, fact: timeout }
        - { path: source.deliveries, value: 9, fact: retries }
        - path: source.retryDelays
          value: [75 s, 2 min, 4 min, 8 min, 15 min, 30 min, 60 min, 119 min]
          fact: schedule
    requires:
      - id: reconcile-missed-events
        role: source
        fact: missed-events
        text: Run a job that keeps one subscription per topic, and reconciles data through the Admin API
        because: Shopify stops retrying and deletes a failing subscription
    facts:
      - official shopifyRetries:
          retries: A failed delivery is retried 8 times over 4 hours, with exponential backoff.
      - official shopifyDeliveries:
          event-id: Deduplicate deliveries by the X-Shopify-Webhook-Id header.
      - quoted shopifyWebhooks:
          timeout: The connection times out after 1 s, and the whole request after 5 s.
          unordered: Events are not ordered, even within a topic. Order them by X-Shopify-Triggered-At or updated_at.
          missed-events: >-
            Shopify also deletes a failing subscription that was made with the Admin API, so create it again.
      - derived:
          schedule: >-
            The intervals are not published. The plan assumes that they about double, and end after exactly 4 hours.
      - *sender-facts

  - id: slack
    ids: { stable: Slack's event_id, misleading: 'event_time, which several events can share' }
    name: Slack Events API
    summary: Waits 3 seconds for a response, and retries at once, after 1 minute and after 5 minutes.
    boundary: Duplicates can arrive for about six minutes, or for 24 hours with Delayed Events.
    limits: []
    <<: *sender
    defaults:
      source:
        - *sender-defaults
        - { path: source.lease, value: 3 s, fact: timeout }
        - { path: source.deliveries, value: 4, fact: retries }
        - { path: source.retryDelays, value: [0 s, 1 min, 5 min], fact: retries }
    requires:
      - id: store-before-response
        role: source
        fact: bolt-responds-first
        text: Store each event and then respond, within 3 s
        because: Bolt by default responds first, which loses the event after an error
    facts:
      - quoted slack:
          timeout: A delivery fails without a 2xx response within 3 s.
          retries: 'It is retried three times: almost at once, after 1 minute and after 5 minutes.'
          missed-events: "Slack's Delayed Events option adds hourly retries for 24 hours (horizons.redelivery: 24 h)."
          delayed-events: Without Delayed Events, an event can still be up to 2 hours late.
          event-id: The event_id field identifies an event, and the x-slack-retry-num header marks a retry.
      - *sender-facts
      - official slackBolt:
          bolt-responds-first: >-
            Bolt for Python acknowledges an event before its listener runs, unless process_before_response is set.

  - id: http
    ids: { stable: '(caller, Idempotency-Key)', misleading: 'that header alone, which two callers can share' }
    name: HTTP API with the Idempotency-Key header
    summary: Stores the response to each key, and returns it to a caller that retries.
    roles: [source]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: Covers the time for which the API promises to keep a key. A later retry is a new request.
    defaults:
      source:
        - *sender-defaults
        - { path: horizons.replay, value: none, fact: as-queue }
        - { path: producer.stableEventTime, value: false, fact: as-queue }
        - { path: inbox.window, value: 24 h, fact: usual-window }
        - {
            path: inbox.columns,
            value: '[{type: bytes, length: 200}]',
            fact: response-size,
            unless: inbox.table.columns,
          }
    limits: []
    costs: []
    designs: [at-least-once, keyed-inbox]
    traits: [answers-callers]
    requires:
      - id: return-first-response
        owner: handler
        role: source
        designs: [keyed-inbox, unique-key, claim, provider-key]
        fact: stored-response
        text: While a request still runs, let its retry wait or return 409
        otherwise: the caller may try a new key
      - id: compare-request
        owner: handler
        role: source
        designs: [keyed-inbox, unique-key, claim, provider-key]
        fact: status-codes
        text: Return 422 for a known key with a different request body
        because: returning the first response would silently lose that request
    facts:
      - official ietf:
          stored-response: A retry of a completed request gets the result of the first one.
          status-codes: >-
            The server returns 409 while the first request is in progress, and 422 if a key is reused with a different
            payload.
          expiry-policy: A server should publish how long it keeps keys.
      - derived:
          as-queue: Requests are modelled as pushed messages, without an event time, a retry schedule, dead letters or replays.
          usual-window: The most common limit among the APIs in this catalogue is 24 hours.
          response-size: A stored response and the hash of its request take 200 B.
      - derived:
          unknown-horizon: >-
            Each caller decides for how long it retries.
