shared:
  - &queue
    roles: [source]
    hops: { hop1: left, hop2: left, hop3: left }
    limits: []
    costs: []
    designs: [at-most-once, at-least-once, keyed-inbox]

systems:
  - id: bullmq
    ids: { misleading: 'a generated job id, which restarts if Redis loses data' }
    name: BullMQ
    summary: Runs the job of a crashed worker once more, and by default does not retry a job that throws.
    boundary: A custom job id rejects a second job only until the first one is removed.
    <<: *queue
    defaults:
      source:
        - { path: source.kind, value: queue, fact: lock }
        - { path: source.lease, value: 30 s, fact: lock }
        - { path: consumer.renewEvery, value: 15 s, fact: lock, halfOf: source.lease }
        - { path: source.leaseCheck, value: 30 s, fact: lock }
        - { path: consumer.retryLimit, value: 0, fact: no-retry, unless: source.deliveries }
        - { path: source.deadLetters, value: true, fact: no-retry }
    settingNames:
      source.lease: { name: lockDuration, unit: ms }
      consumer.renewEvery: { name: lockRenewTime, unit: ms }
      consumer.concurrency: { name: concurrency }
      source.deliveries: { name: attempts }
      source.leaseCheck: { name: stalledInterval, unit: ms }
    options:
      - { names: [attempts], measure: count, input: source.deliveries, zero: 1 }
    requires:
      - id: retry-failed-job
        role: source
        fact: no-retry
        text: Give jobs attempts and backoff, and redrive the failed set
        because: by default one error or two crashes leave a job unprocessed
        ifStated:
          source.deliveries: >-
            Give jobs a backoff, and redrive the failed set, because the limit of {source.deliveries} on attempts, or
            two crashes, leave a job unprocessed
      - &durable-broker
        id: durable-broker
        role: source
        fact: snapshots-only
        text: Give the queue's Redis noeviction, and appendonly yes or a replica
        because: it otherwise loses waiting jobs
      - &collect-jobs
        id: batch-fills
        role: source
        aboveBatch: 1
        fact: one-job
        text: >-
          Let a worker run {inbox.messagesPerTransaction} jobs at once and collect them into one transaction, because a
          handler gets only one job; end each job after the commit
    facts:
      - official bullmq:
          lock: lockDuration and stalledInterval default to 30 s, and a worker renews its lock after half of that time.
          one-job: A processor is called with one job, and concurrency sets how many run at once.
          custom-id: A job is not added while another one with its id exists.
      - measured queuesMeasured:
          no-retry: After one error, 20 of 20 jobs stayed in the failed set. With attempts, all of them ran.
          stall: A killed job ran again after 72 s. A second kill failed it, because maxStalledCount is 1.
          counter: After Redis restarted empty, an inbox keyed by job id discarded 100 of 100 new jobs.
      - &snapshots-only-fact
        quoted redisConf:
          snapshots-only: appendonly defaults to no, so a crash loses the writes since the last snapshot.
      - derived:
          unknown-horizon: >-
            Each job has its own attempts and backoff, and a failed one is kept until it is removed or retried.

  - id: sidekiq
    ids: { misleading: 'the jid, which changes with a resend' }
    name: Sidekiq
    summary: Retries a failed job for about three weeks, and by default loses the jobs of a process that crashes.
    boundary: Only super_fetch, in Sidekiq Pro, recovers a job that was running in a crash.
    <<: *queue
    defaults:
      source:
        - { path: source.kind, value: queue, fact: early-acknowledgement }
        - { path: practices.progress, value: on-receipt, fact: early-acknowledgement }
        - { path: consumer.concurrency, value: 5, fact: threads }
        - { path: consumer.retryLimit, value: 25, fact: retries }
        - { path: horizons.redelivery, value: 21 d, fact: retries, retryWaits: [25, 10, 0, 0, 1] }
        - { path: source.deadLetters, value: true, fact: dead-set }
    traits: [requeues-failures]
    settingNames:
      practices.progress: { name: super_fetch, values: { after-effect: true, on-receipt: false } }
      consumer.concurrency: { name: concurrency }
    requires:
      - *durable-broker
      - *collect-jobs
    facts:
      - official sidekiqReliability:
          early-acknowledgement: >-
            Sidekiq removes a job from Redis when it fetches it, unless you enable super_fetch in Sidekiq Pro.
      - official sidekiq:
          threads: A process runs 5 threads, or 10 in Sidekiq 6, and waits 25 s for them at shutdown.
          retries: >-
            A failed job is retried 25 times. Retry n waits n^4 + 15 s and a jitter below 10 × (n + 1) s, which is 20.4
            days in total.
          one-job: A thread performs one job at a time.
          dead-set: The dead set keeps 10,000 jobs for 180 days.
      - measured queuesMeasured:
          killed: Each kill lost the 10 running jobs. SIGTERM and errors lost none.
      - *snapshots-only-fact

  - id: artemis
    ids: { misleading: 'JMSMessageID, which changes with a resend' }
    name: ActiveMQ Artemis
    summary: Delivers a message up to 10 times without a delay, and then drops it unless it has a dead-letter address.
    boundary: Its duplicate detection covers the last 20,000 ids that producers set on an address, and no redeliveries.
    <<: *queue
    defaults:
      source:
        - { path: source.kind, value: queue, fact: attempts }
        - { path: source.deliveries, value: 10, fact: attempts }
    settingNames:
      source.deliveries: { name: max-delivery-attempts }
    options:
      - delivery-attempts
    requires:
      - id: dead-letter-address
        role: source
        skipsFailures: true
        metBy: { path: source.deadLetters, is: [true] }
        fact: attempts
        text: Give the address a dead-letter-address
        because: Artemis otherwise drops a message after its last delivery, by default the tenth
        ifStated:
          source.deliveries: >-
            Give the address a dead-letter-address, because Artemis otherwise drops a message after delivery
            {source.deliveries}
      - id: transacted-session
        role: source
        isAboutAcks: true
        unless: [practices.progress]
        fact: auto-acknowledge
        text: Use a transacted session
        because: by default receive() acknowledges a message before it is processed, so a crash loses it
    facts:
      - official artemis:
          attempts: Without a dead-letter address, Artemis drops a message after 10 immediate deliveries.
          id-cache: The broker keeps the last 20,000 values of _AMQ_DUPL_ID for each address.
          generated-config: A broker that is made by artemis create has a dead-letter address.
      - measured queuesMeasured:
          dropped: An embedded broker dropped 20 of 20 failing messages, and none with a dead-letter address.
          auto-acknowledge: In the default session, receive() acknowledges before the message is processed.
      - derived:
          unknown-horizon: >-
            The deliveries have no timeout, and a dead letter is kept until it is consumed.

  - id: mqtt
    ids: { misleading: 'the packet id, which is reused' }
    name: MQTT with QoS 1
    summary: Sends unacknowledged messages again when a subscriber with a persistent session reconnects.
    boundary: QoS 2 removes repeated packets between a client and the broker, but not a repeated run of the handler.
    <<: *queue
    defaults:
      source:
        - { path: source.kind, value: queue, fact: session }
    traits: [no-dead-letter-queue]
    requires:
      - id: keep-session
        role: source
        fact: session
        text: Use QoS 1 and a persistent session, and let the broker store the whole backlog of an outage
        because: it drops messages beyond its queue limit
      - id: acknowledge-late
        role: source
        fact: listener
        text: Turn off the client's automatic acknowledgement, and retry errors inside the handler
        because: MQTT cannot requeue a message
      - id: batch-fills
        role: source
        aboveBatch: 1
        fact: in-flight
        text: >-
          Raise the in-flight limit to at least {inbox.messagesPerTransaction} (Receive Maximum, and
          max_inflight_messages, which is 20 on Mosquitto)
        otherwise: a batch never fills
    facts:
      - measured queuesMeasured:
          listener: >-
            A kill lost 41 of 50 messages with an async message listener of MQTT.js. With handleMessage, it lost none.
          session: >-
            Of 1,500 messages sent to an absent subscriber, a clean session got none and a persistent one 1,000. Without
            the limit of max_queued_messages, it got all.
          in-flight: With its defaults, Mosquitto sent 20 of 200 messages and then waited for acknowledgements.
      - quoted mqtt:
          redelivery: MQTT 5 resends a message only after a reconnect, and never after a negative acknowledgement.
          packet-id: A packet id has 16 bits.
      - derived:
          unknown-horizon: >-
            A message is sent again for as long as its session lasts, which the client or the broker decides.
