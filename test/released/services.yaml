# Services that leave more to the planner than the presets do. The keys.json of each release records their plans.
---
name: outage-beyond-retries
source: { system: slack }
effect: { system: postgres }
workload: { throughput: 1/s }
horizons: { outage: 2h }
---
name: outage-beyond-retries-with-ttl
source: { system: slack }
effect: { system: dynamodb }
workload: { throughput: 1/s }
horizons: { outage: 2h }
producer: { upstreamHorizon: 1h }
consumer: { unacked: '10' }
---
name: too-large-to-price
source: { system: sqs-standard }
effect: { system: postgres }
workload: { throughput: 400000/s }
provision: { shards: 1 }
cost: { service: aws-rds }
---
name: too-few-partitions
source: { system: kafka, partitions: 2 }
effect: { system: postgres, transactionTime: 10ms }
workload: { throughput: 2000/s }
inbox: { messagesPerTransaction: 1 }
---
name: random-1
cost: { service: aws }
provision: { existing: { vcpus: '2' } }
inbox: { messagesPerTransaction: '1', window: 10min, freeDisk: 1TB, store: postgres }
source: { system: webhook }
effect: { kind: external-call }
workload: { throughput: 1.2/s }
---
name: random-2
source: { deliveries: '10', lease: 5min, system: jetstream }
consumer: { batch: '10', errorRate: 1%, functionTimeout: 1min }
inbox: { key: { order: time-ordered, length: 16B } }
producer: { upstreamHorizon: 10min }
effect: { system: postgres, kind: append }
workload: { throughput: 1300/s }
---
name: random-3
consumer: { batch: '10', errorRate: 1% }
horizons: { replay: 1d }
provision: { existing: { vcpus: '32' } }
effect: { harm: none, system: mysql }
source: { system: sqs-standard }
workload: { throughput: 130/s }
---
name: random-4
source: { partitions: '35', retention: 1d, system: kafka }
cost: { service: aws }
producer: { idempotent: 'false' }
effect: { system: postgres }
workload: { throughput: 6600/s }
---
name: random-5
source: { retention: 30d, partitions: '12', system: kinesis }
cost: { service: aws }
effect: { transactionTime: 10ms, system: mysql, kind: versioned }
producer: { idempotent: 'true' }
horizons: { replay: 14d }
inbox: { key: { length: 16B, order: time-ordered } }
workload: { throughput: 0.00032/s }
---
name: random-6
consumer: { commitInterval: 1s }
producer: { upstreamRetryRate: 0.5% }
horizons: { outage: 15min, deadLetter: none }
outbox: { relays: '2', claim: none }
inbox: { key: { length: 16B } }
provision: { existing: { vcpus: '32' } }
source: { system: kafka }
effect: { system: mysql }
workload: { throughput: 180000/s }
---
name: random-7
source: { deliveries: '5', lease: 5min, system: rabbitmq }
consumer: { batch: '10', errorRate: 1%, prefetch: '10', crashRate: 1/day, functionTimeout: 15s }
producer: { upstreamHorizon: 10min }
effect: { harm: financial, system: stripe }
workload: { throughput: 0.000069/s }
---
name: random-8
consumer: { prefetch: '10' }
source: { system: sqs-standard }
effect: { system: mysql }
workload: { throughput: 6300/s }
---
name: random-9
effect: { transactionTime: 40ms, kind: external-call }
cost: { service: aws }
source: { partitions: '3', retention: 1d, system: kafka }
producer: { idempotent: 'false' }
workload: { peakFactor: '2', throughput: 9.7/s }
horizons: { outage: 15min, deadLetter: none }
inbox: { store: redis }
---
name: random-10
producer: { upstreamHorizon: 1h, retryRate: 0.01% }
inbox: { key: { order: random } }
source: { system: sqs-fifo }
effect: { system: mysql }
workload: { throughput: 77000/s }
---
name: random-11
cost: { service: aws }
producer: { retryRate: 0.1% }
source: { system: webhook }
effect: { system: mysql, kind: versioned }
workload: { throughput: 73/s }
---
name: random-12
source: { deliveries: '5', system: pubsub }
consumer: { slowShare: 0.1%, slowTime: 40s, crashRate: 1/day, batch: '10', errorRate: 0.1% }
cost: { service: aws }
effect: { harm: financial, system: postgres }
workload: { throughput: 3.2/s }
---
name: random-13
consumer: { prefetch: '250' }
source: { deliveries: '5', system: service-bus }
effect: { system: stripe }
workload: { throughput: 370/s }
---
name: random-14
cost: { service: aws }
effect: { transactionTime: 10ms, system: postgres }
inbox: { freeDisk: 1TB, window: 10min }
source: { system: kafka }
workload: { throughput: 380/s }
---
name: random-15
effect: { harm: financial, system: dynamodb }
workload: { peakFactor: '5', throughput: 52/s }
horizons: { replay: 14d }
inbox: { messagesPerTransaction: '40' }
source: { system: kafka }
---
name: random-16
source: { system: rabbitmq }
effect: { system: mysql, kind: versioned }
workload: { throughput: 0.0021/s }
---
name: random-17
consumer: { prefetch: '250' }
source: { deliveries: '10', system: sqs-standard }
provision: { existing: { vcpus: '2' } }
effect: { kind: external-call }
inbox: { store: postgres }
workload: { throughput: 690/s }
---
name: random-18
consumer: { prefetch: '250', batch: '10', errorRate: 0.1%, functionTimeout: 1min }
outbox: { relays: '1', claim: none }
producer: { upstreamHorizon: 24h }
horizons: { replay: 1d }
source: { system: pubsub }
effect: { system: postgres }
inbox: { store: redis }
workload: { throughput: 3.5/s }
---
name: random-19
effect: { harm: financial, system: dynamodb }
source: { system: service-bus }
workload: { throughput: 3400/s }
---
name: random-20
source: { partitions: '3', system: spring-kafka }
horizons: { deadLetter: 3d }
effect: { harm: financial, system: mongodb }
inbox: { messagesPerTransaction: '1' }
workload: { throughput: 28/s }
---
name: random-21
consumer: { rebalanceRate: 1/day, commitInterval: 30s }
producer: { idempotent: 'false' }
horizons: { replay: 1d }
inbox: { key: { length: 36B }, messagesPerTransaction: '1', window: 10min }
outbox: { relays: '2', claim: none }
source: { system: event-hubs }
effect: { system: mongodb }
workload: { throughput: 0.075/s }
---
name: random-22
source: { partitions: '4', system: event-hubs }
effect: { transactionTime: 10ms, system: postgres }
inbox: { key: { order: time-ordered }, store: redis }
workload: { throughput: 240/s }
---
name: random-23
inbox: { key: { length: 36B }, window: 10min }
producer: { upstreamRetryRate: 0.5% }
outbox: { relays: '1', claim: skip-locked }
effect: { harm: financial, system: clickhouse }
horizons: { deadLetter: none }
source: { system: stripe }
workload: { throughput: 1.6/s }
---
name: random-24
inbox: { key: { length: 16B }, store: redis }
outbox: { relays: '1', claim: skip-locked }
consumer: { workTime: 1.4s, instances: '604800' }
source: { system: sqs-standard }
effect: { system: postgres }
workload: { throughput: 270000/s }
---
name: random-25
inbox: { window: 30d }
horizons: { outage: 2h }
source: { system: kafka }
effect: { system: mysql }
workload: { throughput: 41/s }
---
name: random-26
source: { retention: 1d, system: event-hubs }
consumer: { rebalanceRate: 100/day, commitInterval: 5s }
producer: { idempotent: 'true', upstreamRetryRate: 0.5% }
outbox: { relays: '1', claim: skip-locked }
horizons: { outage: 2h }
inbox: { key: { length: 64B } }
effect: { system: postgres }
workload: { throughput: 12000/s }
---
name: random-27
source: { deliveries: '5', system: service-bus }
consumer: { crashRate: 20/day }
inbox: { messagesPerTransaction: '10' }
producer: { upstreamRetryRate: 0.5% }
effect: { system: sqlserver }
workload: { throughput: 360/s }
---
name: random-28
source: { partitions: '12', system: kinesis }
effect: { system: stripe }
workload: { throughput: 1900/s }
---
name: random-29
consumer: { functionTimeout: 15s, prefetch: '250', crashRate: 20/day }
source: { deliveries: '10', lease: 10s, system: sqs-standard }
inbox: { window: 24h }
producer: { retryRate: 0.1% }
workload: { peakFactor: '5', throughput: 200000/s }
effect: { system: mongodb }
---
name: random-30
consumer: { crashRate: 20/day, prefetch: '10', functionTimeout: 1min }
source: { deliveries: '10', system: sqs-standard }
horizons: { replay: 14d }
inbox: { messagesPerTransaction: '10' }
effect: { system: postgres, kind: append }
workload: { throughput: 2500/s }
