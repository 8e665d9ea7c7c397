# For a handler that stores an order and then emails its receipt.
name: order-receipt # title of the plan
description: Each queued order is inserted into PostgreSQL, and its receipt is then sent through an email provider. # summary for reviewers

workload:
  throughput: 10 msg/s # assumed: about 860,000 orders a day
  peakFactor: 5 # assumed: a sale

producer:
  retryRate: 0.1% # assumed: 1 in 1,000 sends times out

source:
  system: sqs-standard # any queue is planned alike
  kind: queue # messages are acknowledged one by one
  lease: 30 s # VisibilityTimeout; enough, because the handler does not wait for the provider
  retention: 4 d # queue default
consumer:
  crashRate: 4/day # assumed: deploys and evictions

effect:
  system: postgres # holds the orders and the outbox
  kind: [insert, call] # in the order in which they happen
  transactional: true # the order and its outbox row commit together
  harm: financial # a repeated order is shipped twice
  idempotencyKeyWindow: 24 h # assumed: the provider accepts an idempotency key, and retains it for a day
