# Written by dedup-planner plan. Inputs that are not set here remain defaults or assumptions.

design: at-least-once # chosen by the planner; keep it equal to what you run
workload:
  throughput: 5/s # mean rate of unique messages, used to size storage
source:
  system: sqs-standard # Amazon SQS standard queue
effect:
  system: stripe # Stripe API v1
inbox:
  store: postgres # PostgreSQL
  window: 7 d # chosen by the planner; keep it equal to what you run
