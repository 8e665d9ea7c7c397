// The formulas for duplicates from rebalances and consumer crashes. `either(a, b)` is the first operand that is known.
import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

/** What a log's consumers replay when partitions change owner. */
export const rebalances = cite(sections.rebalances, {
  'commit.every': {
    label: 'messages per partition between commits',
    unit: 'msg/partition',
    expression: 'shortest(commit.count, consumer.commitBytes / source.messageSize * messagePerPartition)',
    note: 'The commit count or byte limit of the client, whichever is reached first.',
  },
  'commit.counted': {
    label: 'maximum uncommitted messages',
    unit: 'msg',
    expression: 'source.partitions * positive(commit.every - messagePerPartition)',
    note: 'The total over all partitions when the client commits by count.',
  },
  'commit.countFrom': {
    label: 'rate above which the count triggers commits',
    unit: 'msg/s',
    expression: 'source.partitions * commit.every / commit.interval',
    note: 'Below this rate the commit interval elapses first.',
  },
  'commit.arriving': step(
    'messages that arrive during a commit',
    'msg',
    'consumer.instanceRate * consumer.acknowledgeTime',
  ),
  'commit.waiting': step(
    'messages that arrive during a fetch and its commit',
    'msg',
    'commit.arriving / positive(1 - consumer.utilisation)',
  ),
  'commit.fetched': {
    label: 'messages per fetch',
    unit: 'msg',
    expression:
      'ifGiven(commit.arriving, consumer.utilisation, commit.fetch, shortest(commit.fetch, longest(oneMessage, commit.waiting)))',
    note: 'The messages that arrive while the client processes and commits the previous fetch.',
  },
  'commit.ofBacklog': {
    label: 'uncommitted messages during a backlog',
    unit: 'msg',
    expression: '(commit.fetch - oneMessage) / 2',
    note: 'Half of a full fetch on average, when the client commits after each fetch.',
  },
  'commit.usualArriving': step(
    'messages assumed to arrive during a commit',
    'msg',
    'workload.throughput / either(consumer.instances, 1) * either(consumer.acknowledgeTime, assumedCommitTime)',
  ),
  'commit.usualFetch': step(
    'messages assumed in a fetch',
    'msg',
    'longest(oneMessage, commit.usualArriving / either(positive(1 - consumer.utilisation), 1))',
  ),
  'commit.ofUsualFetch': {
    label: 'uncommitted messages while the group keeps up',
    unit: 'msg',
    expression: 'ifGiven(commit.fetch, shortest(commit.ofBacklog, commit.usualFetch))',
    note: 'An estimate for an unknown load: the messages that reach an instance between two polls, and at least one.',
    isIntermediate: true,
  },
  'commit.ofKnownFetch': step(
    'uncommitted messages at the known load',
    'msg',
    'commit.arriving + consumer.utilisation * (commit.fetched - oneMessage) / 2',
  ),
  'commit.isBehind': step(
    'the consumers cannot keep up',
    '1',
    'ifGiven(commit.ofKnownFetch, floor(consumer.utilisation) > 0)',
  ),
  'commit.ofFetch': {
    label: 'uncommitted messages per instance',
    unit: 'msg',
    expression: 'commit.isBehind ? commit.ofBacklog : either(commit.ofKnownFetch, commit.ofUsualFetch)',
    note: 'The mean when the client commits after each fetch. If the consumers cannot keep up, it is half of a full fetch.',
  },
  'commit.between': step(
    'messages between two commits',
    'msg',
    'shortest(workload.throughput * commit.interval, commit.counted)',
  ),
  'rebalance.replayMean': {
    label: 'replayed by one rebalance, mean',
    unit: 'msg',
    expression: 'either(commit.ofInvocation, commit.ofFetch, rebalance.movedShare * commit.between / 2)',
    note: 'Messages redelivered by a rebalance without a final commit. On average it comes halfway between two commits.',
  },
  'rebalance.replayWorst': {
    label: 'replayed by one rebalance, worst',
    unit: 'msg',
    expression:
      'either(commit.fetch, rebalance.movedShareWorst * shortest(traffic.peakPerSecond * commit.interval, commit.counted))',
    note: 'The rebalance comes just before a commit, at the peak rate. Bursts can exceed this.',
  },
  'rebalance.replayWhileCatchingUpMean': {
    label: 'replayed by one rebalance while catching up, mean',
    unit: 'msg',
    expression: 'rebalance.movedShare * commit.interval * shortest(drain.rate, commit.counted / commit.interval) / 2',
    note: 'A group with a backlog consumes at the drain rate, so more messages are uncommitted.',
  },
  'rebalance.replayWhileCatchingUp': {
    label: 'replayed by one rebalance while catching up, worst',
    unit: 'msg',
    expression: 'rebalance.movedShareWorst * commit.interval * shortest(drain.rate, commit.counted / commit.interval)',
    note: 'The rebalance comes just before a commit, at the drain rate.',
  },
  'rebalance.otherRate': {
    label: 'rebalances other than crashes',
    unit: '1/day',
    expression: 'positive(consumer.rebalanceRate - consumer.crashRate)',
    note: 'Each crash causes a rebalance, which is counted only as the crash.',
    isIntermediate: true,
  },
  'rebalance.abruptRate': {
    label: 'other rebalances without a final commit',
    unit: '1/day',
    expression: 'positive(consumer.rebalanceRate * (1 - consumer.gracefulShare) - consumer.crashRate)',
    note: 'Unless consumer.gracefulShare is stated, these count only in the worst case, in which no consumer stops in time.',
    isIntermediate: true,
  },
  // An abrupt rebalance counts in full, and a graceful one by the fraction that it replays.
  'rebalance.replayingShare': step(
    'fraction of all rebalances that replay',
    'share',
    '1 - consumer.gracefulShare + consumer.gracefulShare * rebalance.gracefulReplay',
  ),
  'rebalance.statedAbrupt': step(
    'abrupt rebalances that the profile states',
    '1/day',
    'when(rebalance.statesGracefulShare, rebalance.abruptRate)',
  ),
  'rebalance.besidesCrashes': step(
    'replaying rebalances other than crashes',
    '1/day',
    'rebalance.statedAbrupt + (rebalance.otherRate - rebalance.statedAbrupt) * rebalance.gracefulReplay',
  ),
  'rebalance.besidesCrashesWorst': step(
    'replaying rebalances other than crashes, worst',
    '1/day',
    'rebalance.abruptRate + (rebalance.otherRate - rebalance.abruptRate) * rebalance.gracefulReplay',
  ),
  // Without a crash rate, the rebalances that crashes cause are counted here.
  'rebalance.replayingPerDay': step(
    'rebalances that replay messages',
    '1/day',
    'either(rebalance.besidesCrashes, consumer.rebalanceRate * rebalance.replayingShare)',
  ),
  'rebalance.replayingPerDayWorst': step(
    'rebalances that replay messages, worst',
    '1/day',
    'either(rebalance.besidesCrashesWorst, consumer.rebalanceRate * rebalance.replayingShare)',
  ),
  'duplicates.rebalance': {
    label: 'rebalance',
    unit: 'msg/day',
    expression: 'atMost(rebalance.replayingPerDay * rebalance.replayMean, duplicates.limit)',
    note: 'Messages processed but not committed when a partition is reassigned. A member that stops gracefully commits its own offsets.',
  },
  'duplicates.rebalanceWorst': {
    label: 'rebalance, worst',
    unit: 'msg/day',
    expression: 'atMost(rebalance.replayingPerDayWorst * rebalance.replayWorst, duplicates.limit)',
    note: 'Every rebalance comes just before a commit, at the peak rate.',
  },
});

/** How many messages are redelivered after a consumer crash, and how many of them had already been processed. */
export const crashes = cite(sections.crashes, {
  'crash.redeliveredAfter': {
    label: 'redelivery delay after a crash',
    unit: 's',
    expression: 'longest(lease.ofTheDead + source.leaseCheck, lease.ofTheDead)',
    note: 'The visibility timeout without renewal, plus the time until the broker detects its expiry.',
  },
  'crash.inHandlers': step('messages in handlers', 'msg', 'consumer.instanceRate * consumer.meanWorkTime'),
  'crash.held': step(
    'messages that an instance holds',
    'msg',
    'total(crash.inHandlers, crash.unsettled, floor(consumer.utilisation) * consumer.buffer)',
  ),
  'crash.redelivered': {
    label: 'redelivered by one crash',
    unit: 'msg',
    expression: 'ifGiven(consumer.utilisation, shortest(consumer.buffer, crash.held))',
    note: 'All unacknowledged messages of the instance, processed or not. During a backlog this is its whole buffer.',
  },
  'crash.redeliveredWorst': {
    label: 'redelivered by one crash, worst',
    unit: 'msg',
    expression: 'consumer.buffer',
    note: 'A full prefetch buffer.',
  },
  'crash.inBatches': step(
    'messages in open batches',
    'msg',
    'either(consumer.gatherers * shortest(consumer.utilisation, 1), 1) * (consumer.settledTogether - oneMessage) / 2',
  ),
  'crash.unsettled': {
    label: 'processed messages awaiting a batch acknowledgement',
    unit: 'msg',
    expression: 'either(consumer.instanceRate * consumer.acknowledgeInterval / 2, crash.inBatches)',
    note: 'On average, half of what one acknowledgement covers. Each busy handler has its own batch.',
  },
  'crash.running': {
    label: 'messages being processed per instance',
    unit: 'msg',
    expression:
      'atMost(crash.mostRunning, workload.throughput * consumer.meanWorkTime / either(consumer.instances, 1))',
    note: 'The rate of an instance times the processing time. If that is unknown, every handler is assumed to be busy.',
    isIntermediate: true,
  },
  'crash.processed': step(
    'processed but unacknowledged per instance',
    'msg',
    'either(consumer.unacked / 2, crash.unsettled, consumer.instanceRate * consumer.settledAfter, crash.running)',
  ),
  'crash.duplicates': {
    label: 'duplicates per crash',
    unit: 'msg',
    expression: 'crash.repeatedShare * crash.processed',
    note: 'Messages processed but not acknowledged, or else those being processed. Messages that were only prefetched are redelivered too, but processed once.',
  },
  'crash.peakInstanceRate': step(
    'rate of an instance at the peak',
    'msg/s',
    'atMost(traffic.peakPerSecond, consumer.capacity) / consumer.instances',
  ),
  'crash.fullBatches': step(
    'messages in batches that are one short of full',
    'msg',
    'longest(consumer.gatherers, 1) * (consumer.settledTogether - oneMessage)',
  ),
  'crash.unsettledWorst': step(
    'messages awaiting an acknowledgement, worst',
    'msg',
    'either(crash.peakInstanceRate * consumer.acknowledgeInterval, crash.fullBatches, crash.mostRunning)',
  ),
  'crash.processedWorst': step(
    'processed but unacknowledged per instance, worst',
    'msg',
    'either(consumer.unacked, longest(crash.unsettledWorst, crash.mostRunning * inbox.messagesPerTransaction))',
  ),
  'crash.duplicatesWorst': {
    label: 'duplicates per crash, worst',
    unit: 'msg',
    expression: 'when(ceil(crash.repeatedShare), crash.processedWorst)',
    note: 'The crash comes just before an acknowledgement, at the peak rate. With single acknowledgements this is one transaction per handler.',
  },
  'crash.perDay': step(
    'repeated by crashes',
    'msg/day',
    'consumer.crashRate * either(rebalance.replayMean, crash.duplicates)',
  ),
  'crash.perDayWorst': step(
    'repeated by crashes, worst',
    'msg/day',
    'consumer.crashRate * either(rebalance.replayWorst, crash.duplicatesWorst)',
  ),
  'duplicates.consumerCrash': {
    label: 'consumer crash',
    unit: 'msg/day',
    expression: 'source.deliveries < 2 ? noneLost : either(atMost(crash.perDay, duplicates.limit), consumer.noCrashes)',
    note: 'Messages that are not yet acknowledged or committed when a consumer crashes or is killed. With a single delivery there are none.',
  },
  'duplicates.consumerCrashWorst': {
    label: 'consumer crash, worst',
    unit: 'msg/day',
    expression:
      'source.deliveries < 2 ? noneLost : either(atMost(crash.perDayWorst, duplicates.limit), consumer.noCrashes)',
    note: 'Every crash comes just before an acknowledgement or commit.',
  },
});
