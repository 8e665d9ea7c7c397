import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

/** What arrives. */
export const traffic = cite(sections.traffic, {
  'traffic.perSecond': {
    label: 'mean throughput',
    unit: 'msg/s',
    expression: 'workload.throughput',
    note: 'The mean rate of unique messages. Storage is sized for this rate.',
  },
  'traffic.peakPerSecond': {
    label: 'peak throughput',
    unit: 'msg/s',
    expression: 'workload.throughput * workload.peakFactor',
    note: 'Capacity checks and worst cases use this rate.',
  },
  'traffic.perDay': {
    label: 'messages per day',
    unit: 'msg/day',
    expression: 'workload.throughput * secondsPerDay',
    note: 'Unique messages per day.',
  },
});

/** Duplicates per day by cause, for one handler or consumer group. */
export const duplicates = cite(sections.duplicates, {
  'duplicates.ceiling': {
    label: 'most duplicates that the handlers can run',
    unit: 'msg/day',
    expression: 'ifGiven(consumer.atWork, longest(retry.ceiling, run.ceiling))',
    note: 'This limits each cause on the consumer side, and their sum.',
    isIntermediate: true,
  },
  'duplicates.limit': step(
    'most messages that can repeat in a day',
    'msg/day',
    'shortest(traffic.perDay, duplicates.ceiling)',
  ),
  'retry.failedSends': step('sends that are retried', 'msg/day', 'producer.repeats * traffic.perDay'),
  'retry.cutSends': step(
    'sends in flight when a connection is cut',
    'msg/day',
    'atMost(producer.connectionCuts * producer.inFlight, traffic.perDay)',
  ),
  'duplicates.producerRetry': {
    label: 'producer retry after a lost acknowledgement',
    unit: 'msg/day',
    expression: 'unless(producer.removesRetries, producer.storedShare * total(retry.failedSends, retry.cutSends))',
    note: 'Sends that the broker stored and the client retried after a timeout or disconnect. An idempotent producer removes them within a session.',
  },
  'duplicates.producerRetryWorst': {
    label: 'producer retry, worst',
    unit: 'msg/day',
    expression: 'unless(producer.removesRetries, total(retry.failedSends * workload.peakFactor, retry.cutSends))',
    note: 'Assumes the peak rate, and that the broker had stored every retried send.',
  },
  'duplicates.upstreamResend': {
    label: 'upstream resend',
    unit: 'msg/day',
    expression: 'producer.upstreamRepeats * traffic.perDay',
    note: 'Messages that a caller sends again with the same business key. The broker treats them as new.',
  },
  'duplicates.upstreamResendWorst': {
    label: 'upstream resend, worst',
    unit: 'msg/day',
    expression: 'duplicates.upstreamResend * workload.peakFactor',
    note: 'Upstream resends at the peak rate.',
  },
  'duplicates.outboxRelay': {
    label: 'outbox relay crash',
    unit: 'msg/day',
    expression: 'atMost(outbox.restartRate * outbox.replayMean, traffic.perDay)',
    note: 'Events that the relay had published but not marked when it crashed.',
  },
  'duplicates.outboxRelayWorst': {
    label: 'outbox relay crash, worst',
    unit: 'msg/day',
    expression:
      'total(atMost(outbox.restartRate * outbox.replayWorst, traffic.perDay), outbox.copiedPerDay * workload.peakFactor)',
    note: 'Each crash repeats a whole batch, and concurrent relays publish the same events.',
  },
  'duplicates.hop1': {
    label: 'producer side',
    unit: 'msg/day',
    expression: 'total(duplicates.producerRetry, duplicates.upstreamResend, duplicates.outboxRelay)',
    note: 'Duplicates created between the producer and the broker.',
  },
  'duplicates.hop2': {
    label: 'consumer side',
    unit: 'msg/day',
    expression:
      'atMost(total(duplicates.rebalance, duplicates.consumerCrash, duplicates.leaseExpiry, duplicates.lateRun, duplicates.handlerError), duplicates.ceiling)',
    note: 'Duplicates created between the broker and the consumer.',
  },
  'duplicates.total': {
    label: 'duplicates per day',
    unit: 'msg/day',
    expression: 'total(duplicates.hop1, duplicates.hop2)',
    note: 'The duplicates that reach the consumer, from all causes.',
  },
  'duplicates.consumerWorst': step(
    'consumer side, worst',
    'msg/day',
    'total(duplicates.rebalanceWorst, duplicates.consumerCrashWorst, duplicates.leaseExpiryWorst, duplicates.fullBufferWorst, duplicates.lateRunWorst, duplicates.handlerErrorWorst)',
  ),
  'duplicates.worst': {
    label: 'duplicates per day, worst',
    unit: 'msg/day',
    expression:
      'total(duplicates.producerRetryWorst, duplicates.upstreamResendWorst, duplicates.outboxRelayWorst, atMost(duplicates.consumerWorst, duplicates.ceiling))',
    note: 'The worst case of every cause on the same day.',
  },
  'duplicates.shareOfUnique': {
    label: 'duplicate rate of unique messages',
    unit: 'share',
    expression: 'duplicates.total / traffic.perDay',
    note: 'Duplicates divided by unique messages.',
  },
  'duplicates.shareOfDeliveries': {
    label: 'duplicate rate of deliveries',
    unit: 'share',
    expression: '1 / (1 + traffic.perDay / duplicates.total)',
    note: 'Duplicates divided by all deliveries.',
  },
  'loss.interrupted': step(
    'messages whose processing is interrupted',
    'msg/day',
    'total(duplicates.rebalance, duplicates.consumerCrash, duplicates.leaseExpiry, duplicates.lateRun)',
  ),
  'loss.failed': step(
    'messages whose handler fails',
    'msg/day',
    'when(loss.countsErrors, consumer.errorRate * traffic.perDay)',
  ),
  'loss.atMostOnce': {
    label: 'messages lost with at-most-once',
    unit: 'msg/day',
    expression: 'atMost(total(atMost(loss.interrupted, duplicates.ceiling), loss.failed), traffic.perDay)',
    note: 'A consumer that commits before processing loses the messages that would otherwise be redelivered, each at most once, and those whose handler fails.',
  },
});

/** An id that is published repeatedly, under a fixed or sliding broker window. */
export const repeats = cite(sections.brokers, {
  'repeats.perDay': {
    label: 'publishes of one ID per day',
    unit: '1/day',
    expression: 'secondsPerDay / producer.repeatPeriod',
    note: 'How often a periodic producer publishes the same ID.',
  },
  'repeats.pastFixed': step(
    'publishes that a fixed window accepts',
    '1/day',
    'repeats.perDay / longest(1, ceil(broker.window / producer.repeatPeriod))',
  ),
  'repeats.pastSliding': step(
    'publishes that a sliding window accepts',
    '1/day',
    'unless(producer.repeatPeriod < broker.window, repeats.perDay)',
  ),
  'repeats.acceptedPerDay': {
    label: 'repeated publishes accepted',
    unit: '1/day',
    expression: 'ifGiven(producer.windowSliding, producer.windowSliding ? repeats.pastSliding : repeats.pastFixed)',
    note: 'A fixed window accepts the first repeat after it ends. A sliding window restarts with each repeat, so it accepts none while they are less than a window apart.',
  },
  'repeats.droppedPerDay': {
    label: 'repeated publishes dropped',
    unit: '1/day',
    expression: 'repeats.perDay - repeats.acceptedPerDay',
    note: 'Publishes that the broker acknowledges but does not store.',
  },
});
