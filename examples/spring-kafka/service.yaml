# The dedup-planner profile. Replace these values with your own before you generate the SQL.
name: spring-kafka-ledger
workload:
  throughput: 200 msg/s
producer:
  upstreamHorizon: 10 min # how long a caller may resend a payment
source:
  system: spring-kafka
  partitions: 6
  retention: 7 d
effect:
  system: postgres
  kind: update # adding to a balance is not idempotent
horizons:
  replay: 7 d
  outage: 2 h
