shared:
  # What is the same on every broker of Celery.
  - &celery-defaults
    - { path: source.kind, value: queue, fact: redelivery }
    - { path: source.singleOwner, value: false, fact: redelivery }
    - { path: consumer.framework, value: celery, fact: early-acknowledgement }
    - { path: practices.progress, value: after-effect, fact: assumed-late }
    - { path: consumer.retryLimit, value: 0, fact: failed-task }
  - &celery-facts
    - official celery:
        redelivery: A task that is not acknowledged within visibility_timeout is delivered to another worker.
        early-acknowledgement: A task is acknowledged just before it runs, unless task_acks_late is set.
        failed-task: A task that raises an error or is terminated is acknowledged, even with task_acks_late.
        prefetch: A worker reserves worker_prefetch_multiplier = 4 tasks for each of its processes.
    - measured celeryMeasured:
        hard-time-limit: task_time_limit kills the process, so autoretry_for does not apply and the task is acknowledged.
        timed-out-tasks: >-
          With a time limit of 4 s and a table locked for 18 s, 8 of 20 tasks were lost. None of 200 was lost with a
          soft limit and a retry, or with task_acks_on_failure_or_timeout off, which did not help on Celery 5.4.
        database-errors: >-
          On RabbitMQ with late acknowledgement, 12 s of database errors lost 20 of 20 tasks, and none with retries in
          the task.
        long-countdown: >-
          With a visibility_timeout of 120 s, five tasks ran 5 times after a countdown of 60 s, 10 times after 240 s and
          15 times after 480 s.
        blocked-in-driver: The soft time limit interrupted a lock wait in psycopg 3, but not in psycopg2.
        unlimited-retries: max_retries=None is unlimited only on the task. In retry_kwargs, it means the default of 3.
    - derived:
        assumed-late: >-
          The plan assumes task_acks_late. Without it, a crash loses the running task instead of repeating it.
        no-renewal: The documented remedy for long tasks is a longer timeout, so the plan assumes no renewal.
  - &celery
    roles: [source]
    hops: { hop1: left, hop2: left, hop3: left }
    boundary: The timeout spans the countdown or ETA, the wait in the worker and, with task_acks_late, the task itself.
    defaults:
      source: *celery-defaults
    limits: []
    costs: []
    window: { kind: none, scope: queue, sliding: false, onByDefault: false }
    designs: [at-most-once, at-least-once, keyed-inbox]

systems:
  - id: celery
    broker: redis
    deliversTo: [sqs, rabbitmq, pubsub, service-bus]
    ids: { misleading: 'a generated task id, which changes with a resend' }
    name: Celery on Redis, with late acknowledgement
    summary: Starts an unacknowledged task again every hour.
    <<: *celery
    defaults:
      source:
        - *celery-defaults
        - { path: source.lease, value: 1 h, fact: visibility-timeout }
        - { path: source.lateAcknowledgement, value: counts, fact: late-acknowledgement }
    settingNames:
      practices.progress: &acks-late { name: task_acks_late, values: { after-effect: true, on-receipt: false } }
      source.lease: { name: visibility_timeout, unit: s }
      consumer.timeLimit: { name: task_time_limit, unit: s }
      consumer.prefetch: { name: worker_prefetch_multiplier × worker_concurrency }
    options:
      - { names: [visibility_timeout], measure: s, input: source.lease, zero: 0.001 }
    requires:
      - &retry-failed-task
        id: retry-failed-task
        role: source
        skipsFailures: true
        metBy: { path: practices.dropsFailedRecords, is: [false] }
        fact: failed-task
        text: Retry temporary errors (autoretry_for) with @task(max_retries=None)
        because: Celery acknowledges and drops a failed task
      - &short-countdown
        id: short-countdown
        role: source
        fact: long-countdown
        text: >-
          Keep every countdown or ETA shorter than the broker's timeout (visibility_timeout, or consumer_timeout on
          RabbitMQ)
        otherwise: the task is delivered again
      - &requeue-killed-task
        id: requeue-killed-task
        role: source
        setting: task_reject_on_worker_lost=true
        metBy: { path: consumer.requeuesKilled, is: [true] }
        fact: worker-lost
        text: >-
          task_reject_on_worker_lost is on, because Celery otherwise acknowledges a task whose process is killed,
          which loses it
      - &retry-timed-out-task
        id: retry-timed-out-task
        role: source
        onlyWith: [consumer.timeLimit, consumer.onTimeLimit]
        metBy: { path: consumer.onTimeLimit, is: [requeue, soft-limit] }
        fact: hard-time-limit
        text: Turn off task_acks_on_failure_or_timeout (Celery 5.5 or later), or retry at a lower task_soft_time_limit
        otherwise: task_time_limit drops the task
      - &interruptible-task
        id: interruptible-task
        role: source
        onlyWhen: { path: consumer.onTimeLimit, is: [soft-limit] }
        fact: blocked-in-driver
        text: Give calls into C code, such as psycopg2 queries, their own timeout
        because: the soft time limit cannot interrupt them and the hard limit drops the task
      - &collect-tasks
        id: batch-fills
        role: source
        aboveBatch: 1
        fact: prefetch
        text: >-
          Let a worker reserve {inbox.messagesPerTransaction} tasks and collect them into one transaction, because a
          task gets only one message; acknowledge each after the commit
      - id: durable-broker
        role: source
        isOfBroker: true
        fact: lost-from-redis
        text: >-
          Give Redis appendonly yes or a replica, because a crash otherwise loses waiting tasks; even then, a killed
          worker can lose the task that it is fetching
    facts:
      - official celery:
          visibility-timeout: On Redis, visibility_timeout defaults to 1 hour.
      - measured celeryMeasured:
          lost-from-redis: >-
            Without appendonly, a kill of Redis lost every waiting task. A worker also removes a task from Redis before
            it records it as unacknowledged: 40 kills under overload lost 12 tasks, and 20 on RabbitMQ lost none.
      - derived:
          late-acknowledgement: The plan assumes that redeliveries end when the first run finishes.
      - *celery-facts
      - &worker-lost-fact
        official celeryTask:
          worker-lost: >-
            Only task_reject_on_worker_lost requeues a task whose process was killed.
      - derived:
          unknown-horizon: >-
            Each task has its own retry policy, and Redis delivers an unacknowledged task again without limit.

  - id: celery-sqs
    ids: { misleading: 'a generated task id, which changes with a resend' }
    name: Celery on Amazon SQS, with late acknowledgement
    summary: Starts an unacknowledged task again every 30 minutes.
    <<: *celery
    defaults:
      source:
        - *celery-defaults
        - { path: source.lease, value: 30 min, fact: visibility-timeout }
        - { path: source.leaseMaximum, value: 12 h, fact: visibility-timeout }
        - { path: source.lateAcknowledgement, value: until-redelivered, fact: as-sqs }
        - { path: source.retention, value: 4 d, fact: as-sqs }
        - { path: source.deadLetterAge, value: kept, fact: as-sqs }
    family: celery
    broker: sqs
    traits: [dead-letters-last-14-days]
    settingNames:
      practices.progress: *acks-late
      source.lease: { name: visibility_timeout, unit: s, maximum: 43200 }
      consumer.timeLimit: { name: task_time_limit, unit: s }
      consumer.prefetch: { name: worker_prefetch_multiplier × worker_concurrency }
    requires:
      - *retry-failed-task
      - *short-countdown
      - *requeue-killed-task
      - *retry-timed-out-task
      - *interruptible-task
      - *collect-tasks
    facts:
      - official celery:
          visibility-timeout: On SQS, visibility_timeout defaults to 30 minutes and is at most 12 hours.
      - derived:
          as-sqs: The plan assumes a standard queue that Celery created, with the default retention of SQS.
      - *celery-facts
      - *worker-lost-fact
