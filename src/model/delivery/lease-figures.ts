import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

/**
 * Formulas for the throughput and utilization of the consumer group, and for the growth and draining of its backlog.
 */
export const capacity = cite(sections.capacity, {
  'consumer.meanWorkTime': {
    label: 'mean processing time',
    unit: 's',
    expression:
      'either((1 - consumer.slowShare) * consumer.workTime + consumer.slowShare * consumer.slowTime, consumer.workTime)',
    note: 'The weighted mean of normal and slow messages.',
  },
  'consumer.capacity': {
    label: 'consumer capacity',
    unit: 'msg/s',
    expression: 'consumer.atWork / consumer.meanWorkTime',
    note: 'The throughput with all handlers busy and no redeliveries.',
  },
  'consumer.usualBusyTime': step(
    'handler time per message, from usual ones',
    's',
    '(1 - consumer.slowShare) * consumer.workTime * longest(lease.copiesOfWork, 1)',
  ),
  'consumer.slowBusyTime': step(
    'handler time per message, from slow ones',
    's',
    'consumer.slowShare * consumer.slowTime * longest(lease.copies, 1)',
  ),
  'consumer.busyTime': {
    label: 'processing time including redeliveries',
    unit: 's',
    expression:
      'either(consumer.usualBusyTime + consumer.slowBusyTime, consumer.workTime * longest(lease.copiesOfWork, 1))',
    note: 'A message that exceeds its timeout occupies a handler once per delivery.',
  },
  'consumer.utilisation': {
    label: 'consumer utilization',
    unit: 'share',
    expression: 'workload.throughput * consumer.busyTime / consumer.atWork',
    note: 'The fraction of time that handlers are busy. At 100% or more the backlog never drains.',
  },
  'consumer.peakUtilisation': {
    label: 'peak consumer utilization',
    unit: 'share',
    expression: 'consumer.utilisation * workload.peakFactor',
    note: 'The fraction of time that handlers are busy at the peak rate.',
  },
  'consumer.handlersNeeded': {
    label: 'handlers needed',
    unit: '1',
    expression:
      'floor(workload.throughput * consumer.busyTime / oneMessage / either(provision.utilization, usualUtilization)) + 1',
    note: 'The smallest number of handlers, over all instances, that stays below the target utilization at the mean rate.',
  },
  'consumer.backlogPerHour': {
    label: 'backlog growth per hour',
    unit: 'msg',
    expression: 'positive(workload.throughput - workload.throughput / consumer.utilisation) * oneHour',
    note: 'The messages that consumers cannot process at the mean rate.',
  },
  'consumer.peakBacklogPerHour': {
    label: 'backlog growth per hour at peak',
    unit: 'msg',
    expression: 'positive(traffic.peakPerSecond - workload.throughput / consumer.utilisation) * oneHour',
    note: 'The messages that consumers cannot process at the peak rate.',
  },
  'consumer.instanceRate': {
    label: 'throughput per instance',
    unit: 'msg/s',
    expression: 'atMost(workload.throughput, consumer.capacity) / consumer.instances',
    note: 'An equal part of the traffic, limited by the capacity of the instance.',
  },
  'drain.rate': {
    label: 'drain rate',
    unit: 'msg/s',
    expression: 'either(consumer.drainRate, consumer.atWork / consumer.busyTime)',
    note: 'The consume rate while catching up. It defaults to the consumer capacity left after redeliveries.',
  },
});

/**
 * Formulas for the redeliveries that a short visibility timeout causes. In the ids, `lease` is that timeout, `copies`
 * counts all deliveries of a message, and `repeats` counts those after the first.
 */
export const leases = cite(sections.timeouts, {
  'lease.held': {
    label: 'longest time from delivery to acknowledgement',
    unit: 's',
    expression: 'ifGiven(lease.firstInterval, longest(lease.heldUsually, lease.heldIfSlow))',
    note: 'What the timeout must cover when no message waits in a buffer.',
    source: sections.deadlines,
  },
  'lease.heldAtMost': {
    label: 'longest time that the handler may hold a message',
    unit: 's',
    expression:
      'ifGiven(lease.firstInterval, run.timeLimit + total(consumer.batchWindow, consumer.acknowledgeInterval, noTime))',
    note: 'The time limit of the handler, plus the batching window and the acknowledgement interval.',
    source: sections.deadlines,
  },
  'lease.roundsInTime': {
    label: 'messages per handler within the timeout',
    unit: '1',
    expression: 'lease.inBuffer / consumer.meanWorkTime + lease.beginsAtHandler',
    note: 'The timeout starts when the broker delivers a message, not when a handler takes it.',
  },
  'lease.finishedInTime': step(
    'prefetched messages that finish in time',
    'msg',
    'consumer.receivesWhole ? consumer.handlers * floor(lease.roundsInTime) : floor(consumer.handlers / oneMessage * lease.roundsInTime) * oneMessage',
  ),
  'lease.safePrefetch': {
    label: 'largest safe prefetch',
    unit: 'msg',
    expression: 'when(capped(floor(lease.firstInterval / consumer.meanWorkTime)), lease.finishedInTime)',
    note: 'With a larger buffer, the last messages time out before they are processed.',
  },
  'lease.firstLateShare': {
    label: 'late fraction of the first buffer',
    unit: 'share',
    expression: 'positive(1 - lease.safePrefetch / consumer.buffer)',
    note: 'The fraction of a full buffer, received at once, that finishes after the timeout.',
  },
  'lease.batchIsLate': step(
    'a batch is acknowledged after the timeout',
    '1',
    'capped(positive(ceil(consumer.settledTogether / oneMessage * consumer.meanWorkTime / lease.firstInterval) - 1))',
  ),
  'lease.lateShare': {
    label: 'late fraction during a backlog',
    unit: 'share',
    expression:
      'longest(consumer.receivesWhole ? lease.firstLateShare : ceil(lease.firstLateShare), lease.batchIsLate)',
    note: 'In a continuously refilled buffer either all messages are late or none. A batch with one acknowledgement is late as a whole.',
  },
  'lease.roundsOfBuffer': step(
    'prefetched messages per handler',
    '1',
    'consumer.receivesWhole ? ceil(consumer.buffer / consumer.handlers) : consumer.buffer / consumer.handlers',
  ),
  'lease.leasesOfBuffer': {
    label: 'timeouts needed for a full buffer',
    unit: '1',
    expression: '(lease.roundsOfBuffer - lease.beginsAtHandler) * consumer.meanWorkTime / lease.inBuffer',
    note: 'The time to finish the last message of a full buffer, as a multiple of the timeout.',
  },
  'lease.copiesUntilDone': step(
    'deliveries until the first one is acknowledged',
    '1',
    'ifGiven(lease.leasesOfBuffer, shortest(source.deliveries, longest(1, ceil(lease.leasesOfBuffer))))',
  ),
  'lease.bufferCopies': {
    label: 'deliveries per message with a full buffer',
    unit: '1',
    expression: 'when(lease.refusesLate, ceil(lease.leasesOfBuffer)) > 1 ? source.deliveries : lease.copiesUntilDone',
    note: 'Each expired timeout adds a delivery. If the broker rejects late acknowledgements, the delivery limit is reached.',
  },
  'lease.leasesOfRefill': step('timeouts before a refill', '1', 'ceil(consumer.refillAt * lease.leasesOfBuffer)'),
  'lease.bufferCopiesLeast': {
    label: 'deliveries per message at the refill threshold',
    unit: '1',
    expression: 'ifGiven(lease.leasesOfRefill, shortest(lease.bufferCopies, longest(1, lease.leasesOfRefill)))',
    note: 'A lower bound for a client that refills its buffer only when it is partly empty.',
  },
  'lease.bufferRepeats': {
    label: 'redeliveries per message with a full buffer',
    unit: '1',
    expression:
      'consumer.receivesWhole ? lease.wholeBufferRepeats / consumer.buffer : lease.lateShare * (lease.bufferCopies - 1)',
    note: 'The mean over the buffer. It is an upper bound, because another consumer must have room for them.',
  },
  'lease.staysFull': step(
    'repeats keep the buffer full',
    '1',
    'capped(floor(consumer.utilisation * (1 + lease.bufferRepeats)))',
  ),
  'duplicates.bufferExpiry': {
    label: 'timeouts in a full prefetch buffer',
    unit: 'msg/day',
    expression: 'atMost(when(lease.staysFull, lease.bufferRepeats) * traffic.perDay, duplicates.ceiling)',
    note: 'Counted only if redeliveries saturate the consumers, so that a full buffer never drains.',
  },
  'lease.bufferedByAll': step(
    'messages that all instances buffer in a day',
    'msg',
    'ifGiven(consumer.boundedBuffer, shortest(workload.throughput * oneDay, consumer.boundedBuffer * either(consumer.instances, 1)))',
  ),
  'lease.backlog': {
    label: 'backlog that fills the buffers',
    unit: 'msg',
    expression:
      'ifGiven(lease.leasesOfBuffer, longest(workload.throughput * outage.redeliveryDelay, lease.bufferedByAll))',
    note: 'The backlog of an outage, or one full buffer in every instance if a day has that many messages. Absent for an unbounded buffer without an outage.',
    source: sections.deadlines,
  },
  'lease.backlogTime': step(
    'time to process the backlog',
    's',
    'lease.backlog / either(consumer.atWork, consumer.handlers) * consumer.meanWorkTime',
  ),
  'lease.bufferTime': {
    label: 'time until the last buffered message is done',
    unit: 's',
    expression:
      'ifGiven(lease.backlog, when(consumer.buffer > consumer.handlers, shortest(lease.leasesOfBuffer * lease.inBuffer, lease.backlogTime)))',
    note: 'For a full buffer, or the whole backlog if that is smaller. 0 if no message waits for a handler.',
    source: sections.deadlines,
  },
  'lease.backlogRepeats': step(
    'repeats of one backlog a day',
    'msg/day',
    'shortest(lease.backlog, drain.rate * oneDay) * lease.bufferRepeats / oneDay * secondsPerDay',
  ),
  'lease.fullBufferRepeats': step(
    'repeats while the buffer is full',
    'msg/day',
    'longest(duplicates.bufferExpiry, atMost(lease.backlogRepeats, duplicates.ceiling))',
  ),
  'lease.handlerLimit': step(
    'messages that the handlers can process',
    'msg/day',
    'either(consumer.atWork, consumer.handlers) / consumer.meanWorkTime * secondsPerDay',
  ),
  'duplicates.fullBufferWorst': {
    label: 'timeout in a full buffer, worst',
    unit: 'msg/day',
    expression:
      'ifGiven(lease.bufferTime, lease.bufferTime > lease.inBuffer ? either(lease.fullBufferRepeats, lease.handlerLimit) : noneLost)',
    note: 'As much of one backlog as drains in a day, or all day if the redeliveries keep it from draining. If late acknowledgements are rejected without a delivery limit, the handlers do nothing else.',
    source: sections.deadlines,
  },
  'outage.bufferRepeats': {
    label: 'redeliveries while draining after an outage',
    unit: 'msg',
    expression: 'workload.throughput * outage.redeliveryDelay * lease.bufferRepeats',
    note: 'The buffer stays full until the backlog is drained.',
  },
  'lease.copies': {
    label: 'deliveries of a slow message',
    unit: '1',
    expression: 'either(lease.copiesOfSlow, lease.copiesOfWork)',
    note: 'Includes the first delivery. Without consumer.slowTime the normal processing time is used.',
  },
  'lease.atOnce': {
    label: 'concurrent deliveries of a message',
    unit: '1',
    expression: 'lease.mostAtOnce',
    note: 'How many consumers can process the same message at the same time.',
  },
  'lease.overlap': {
    label: 'processing time beyond the timeout',
    unit: 's',
    expression: 'positive(either(lease.held, consumer.slowTime) - lease.firstInterval)',
    note: 'How long two consumers can process the same message at the same time.',
  },
  'lease.slack': {
    label: 'longest pause that renewal tolerates',
    unit: 's',
    expression: 'lease.ofTheDead - lease.renewedEvery',
    note: 'A worker that pauses for longer misses its renewal, and the message is redelivered.',
  },
  'lease.repeatsIfVaried': {
    label: 'redeliveries per message if processing time varies',
    unit: '1',
    expression:
      'ifGiven(lease.meanOfVariedWork, shortest(1 / (exp(lease.firstInterval / lease.meanOfVariedWork) - 1), source.deliveries - 1))',
    note: 'A high estimate for when only the mean is known. It assumes exponentially distributed processing times.',
  },
  'lease.slowRepeats': step(
    'repeats per message, from slow ones',
    '1',
    'either(consumer.slowShare * (lease.copies - 1), consumer.noSlowWork)',
  ),
  'lease.repeats': step(
    'repeats per message',
    '1',
    'ifGiven(lease.firstInterval, total(lease.slowRepeats, lease.ordinaryShare * (lease.copiesOfWork - 1)))',
  ),
  'duplicates.leaseExpiry': {
    label: 'timeout during processing',
    unit: 'msg/day',
    expression: 'atMost(traffic.perDay * lease.repeats, duplicates.ceiling)',
    note: 'Messages redelivered while they are still being processed. This is a lower bound: slow messages also delay the rest of the buffer.',
  },
  'duplicates.leaseExpiryWorst': {
    label: 'timeout during processing, worst',
    unit: 'msg/day',
    expression:
      'atMost(workload.peakFactor * longest(duplicates.leaseExpiry, traffic.perDay * lease.repeatsIfVaried), duplicates.ceiling)',
    note: 'Assumes the peak rate, and widely varying processing times if only the mean is known.',
  },
  'lease.deadLetteredPerDay': {
    label: 'processed but dead-lettered',
    unit: 'msg/day',
    expression: 'traffic.perDay * lease.givenUpShare',
    note: 'Messages that reach the delivery limit before they finish. Each delivery applies the effect.',
  },
});
