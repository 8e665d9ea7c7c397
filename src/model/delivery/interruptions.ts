// The formulas for duplicates from rebalances and consumer crashes. `either(a, b)` is the first operand that is known.
import { cite } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

/**
 * The formula for duplicates per day: `rate` interruptions that repeat `each` messages. It is capped by the daily
 * traffic, since only messages that have arrived can repeat, and by how many the handlers have time to process.
 */
const countPerDay = (rate: string, each: string): string =>
  `atMost(${rate} * ${each}, shortest(traffic.perDay, duplicates.ceiling))`;

/** The fallback of `countReplaying` if the crash rate is unknown: it includes the rebalances from crashes. */
const withoutCrashRate =
  'consumer.rebalanceRate * (1 - consumer.gracefulShare + consumer.gracefulShare * rebalance.gracefulReplay)';

/**
 * The formula for the rate of rebalances that replay messages, excluding crashes. An abrupt rebalance counts in full,
 * and a graceful one by the fraction that it replays.
 * @param abrupt the rate of rebalances without a final commit, excluding crashes
 */
const countReplaying = (abrupt: string): string =>
  `either(${abrupt} + (rebalance.otherRate - ${abrupt}) * rebalance.gracefulReplay, ${withoutCrashRate})`;

function countCrashRepeats(onLog: string, onQueue: string): string {
  const perDay = countPerDay('consumer.crashRate', `either(${onLog}, ${onQueue})`);
  return `source.deliveries < 2 ? noneLost : either(${perDay}, consumer.noCrashes)`;
}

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
  'commit.fetched': {
    label: 'messages per fetch',
    unit: 'msg',
    expression:
      'given(consumer.instanceRate) * given(consumer.acknowledgeTime) * given(consumer.utilisation) * given(commit.fetch) * shortest(commit.fetch, longest(oneMessage, consumer.instanceRate * consumer.acknowledgeTime / positive(1 - consumer.utilisation)))',
    note: 'The messages that arrive while the client processes and commits the previous fetch.',
  },
  'commit.ofBacklog': {
    label: 'uncommitted messages during a backlog',
    unit: 'msg',
    expression: '(commit.fetch - oneMessage) / 2',
    note: 'Half of a full fetch on average, when the client commits after each fetch.',
  },
  'commit.ofUsualFetch': {
    label: 'uncommitted messages while the group keeps up',
    unit: 'msg',
    expression:
      'given(commit.fetch) * shortest(commit.ofBacklog, longest(oneMessage, workload.throughput / either(consumer.instances, 1) * either(consumer.acknowledgeTime, assumedCommitTime) / either(positive(1 - consumer.utilisation), 1)))',
    note: 'An estimate for an unknown load: the messages that reach an instance between two polls, and at least one.',
    isIntermediate: true,
  },
  'commit.ofFetch': {
    label: 'uncommitted messages per instance',
    unit: 'msg',
    expression:
      'either((1 - floor(capped(consumer.utilisation))) * (consumer.instanceRate * consumer.acknowledgeTime + consumer.utilisation * (commit.fetched - oneMessage) / 2) + floor(capped(consumer.utilisation)) * commit.ofBacklog, commit.ofUsualFetch)',
    note: 'The mean when the client commits after each fetch. If the consumers cannot keep up, it is half of a full fetch.',
  },
  'rebalance.replayMean': {
    label: 'replayed by one rebalance, mean',
    unit: 'msg',
    expression:
      'either(commit.ofInvocation, commit.ofFetch, rebalance.movedShare * shortest(workload.throughput * commit.interval, commit.counted) / 2)',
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
  'duplicates.rebalance': {
    label: 'rebalance',
    unit: 'msg/day',
    expression: countPerDay(
      countReplaying('rebalance.statesGracefulShare * rebalance.abruptRate'),
      'rebalance.replayMean',
    ),
    note: 'Messages processed but not committed when a partition is reassigned. A member that stops gracefully commits its own offsets.',
  },
  'duplicates.rebalanceWorst': {
    label: 'rebalance, worst',
    unit: 'msg/day',
    expression: countPerDay(countReplaying('rebalance.abruptRate'), 'rebalance.replayWorst'),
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
  'crash.redelivered': {
    label: 'redelivered by one crash',
    unit: 'msg',
    expression:
      'given(consumer.utilisation) * shortest(consumer.buffer, total(consumer.instanceRate * consumer.meanWorkTime, crash.unsettled, floor(consumer.utilisation) * consumer.buffer))',
    note: 'All unacknowledged messages of the instance, processed or not. During a backlog this is its whole buffer.',
  },
  'crash.redeliveredWorst': {
    label: 'redelivered by one crash, worst',
    unit: 'msg',
    expression: 'consumer.buffer',
    note: 'A full prefetch buffer.',
  },
  'crash.unsettled': {
    label: 'processed messages awaiting a batch acknowledgement',
    unit: 'msg',
    expression:
      'either(consumer.instanceRate * consumer.acknowledgeInterval / 2, either(consumer.gatherers * shortest(consumer.utilisation, 1), 1) * (consumer.settledTogether - oneMessage) / 2)',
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
  'crash.duplicates': {
    label: 'duplicates per crash',
    unit: 'msg',
    expression:
      'crash.repeatedShare * either(consumer.unacked / 2, crash.unsettled, consumer.instanceRate * consumer.settledAfter, crash.running)',
    note: 'Messages processed but not acknowledged, or else those being processed. Messages that were only prefetched are redelivered too, but processed once.',
  },
  'crash.duplicatesWorst': {
    label: 'duplicates per crash, worst',
    unit: 'msg',
    expression:
      'ceil(crash.repeatedShare) * either(consumer.unacked, longest(either(given(traffic.peakPerSecond) * shortest(traffic.peakPerSecond, consumer.capacity) / consumer.instances * consumer.acknowledgeInterval, longest(consumer.gatherers, 1) * (consumer.settledTogether - oneMessage), crash.mostRunning), crash.mostRunning * inbox.messagesPerTransaction))',
    note: 'The crash comes just before an acknowledgement, at the peak rate. With single acknowledgements this is one transaction per handler.',
  },
  'duplicates.consumerCrash': {
    label: 'consumer crash',
    unit: 'msg/day',
    expression: countCrashRepeats('rebalance.replayMean', 'crash.duplicates'),
    note: 'Messages that are not yet acknowledged or committed when a consumer crashes or is killed. With a single delivery there are none.',
  },
  'duplicates.consumerCrashWorst': {
    label: 'consumer crash, worst',
    unit: 'msg/day',
    expression: countCrashRepeats('rebalance.replayWorst', 'crash.duplicatesWorst'),
    note: 'Every crash comes just before an acknowledgement or commit.',
  },
});
