import { cite, type FigureDeclaration, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { brokerRetention, logRetention, warehouseRetention } from '../delivery/broker-retention.ts';
import { filters } from './filters.ts';
import { claimFigures } from './claims.ts';
import { retentionLimits, sharedKeys } from './retention-limits.ts';

/** The share of duplicates after the window, if their delays are uniform up to `delay`. */
const declareLateShare = (delay: string, words: string): FigureDeclaration =>
  step(
    `fraction of ${words} after the window`,
    'share',
    `ifGiven(${delay}, ${delay} > window.effective ? 1 - window.effective / ${delay} : 0)`,
  );

const declareMissed = (duplicates: string, lateShare: string, words: string): FigureDeclaration => ({
  label: `missed ${words}`,
  unit: 'msg/day',
  expression: `unless(escape.isRefused, ${duplicates} * ${lateShare})`,
  note: 'Duplicates that arrive after the window. Delays are assumed to be uniform up to the maximum, which overestimates exponential backoff.',
  source: sections.missed,
});

/** Metrics for the duplicates that arrive after the inbox's dedup window, and are applied twice or rejected. */
const escapes = cite(sections.missed, {
  // An inbox with partitions by event time rejects a message whose partition was dropped, so nothing is applied twice.
  'escape.isRefused': step('late messages are rejected', '1', 'either(ifGiven(inbox.refusingPartition, 1), 0)'),
  'escape.retryShare': declareLateShare('horizon.producerRetry', 'producer retries'),
  'escape.producerRetry': declareMissed('duplicates.producerRetry', 'escape.retryShare', 'producer retries'),
  'escape.resendShare': declareLateShare('horizon.upstream', 'upstream resends'),
  'escape.upstream': declareMissed('duplicates.upstreamResend', 'escape.resendShare', 'upstream resends'),
  'escape.outbox': {
    label: 'missed duplicates after a relay restart',
    unit: 'msg/day',
    expression:
      'unless(escape.isRefused, ifGiven(horizon.outbox, when(horizon.outbox > window.effective, duplicates.outboxRelay)))',
    note: 'All republished events are delayed by the restart time.',
  },
  'escape.afterCrash': step(
    'missed redeliveries after a crash',
    'msg/day',
    'when(crash.redeliveredAfter > window.effective, duplicates.consumerCrash)',
  ),
  'escape.lateShare': step(
    'fraction of other redeliveries after the window',
    'share',
    'horizon.redelivery > window.effective ? 1 - window.effective / horizon.redelivery : 0',
  ),
  'escape.otherRedeliveries': step(
    'other missed redeliveries',
    'msg/day',
    'escape.lateShare * total(duplicates.rebalance, duplicates.leaseExpiry, duplicates.lateRun, duplicates.handlerError)',
  ),
  'escape.redelivery': {
    label: 'missed redeliveries',
    unit: 'msg/day',
    expression:
      'unless(escape.isRefused, ifGiven(horizon.redelivery, total(escape.afterCrash, escape.otherRedeliveries)))',
    note: 'Redeliveries that arrive after the window. After a crash the delay is one timeout; other delays are assumed to be uniform up to the maximum.',
  },
  'outage.unsettled': {
    label: 'unacknowledged when an outage begins, worst',
    unit: 'msg',
    expression: 'ifGiven(horizons.outage, either(rebalance.replayWorst, consumer.unacked))',
    note: 'Only these messages are repeated. The rest of the backlog is delivered for the first time.',
  },
  'escape.outage': {
    label: 'applied twice after an outage',
    unit: 'msg',
    expression: 'unless(escape.isRefused, when(outage.redeliveryDelay > window.effective, outage.unsettled))',
    note: 'Processed but unacknowledged messages that are redelivered after the window.',
  },
  'escape.delayedResend': {
    label: 'resends applied twice after an outage, at most',
    unit: 'msg',
    expression:
      'duplicates.hop1 / secondsPerDay * capped(positive(horizon.delayedResend - window.effective) / broker.required) * broker.required',
    note: 'The resends of messages whose keys were written before the outage and expire before it is drained.',
  },
  'escape.replayedLate': step(
    'replayed after their keys expired',
    'msg',
    'workload.throughput * (horizon.replay - window.effective) * escape.catchUpFactor',
  ),
  'escape.replay': {
    label: 'applied twice after a manual replay',
    unit: 'msg',
    expression:
      'unless(escape.isRefused, horizon.replay > window.effective ? shortest(escape.replayed, escape.replayedLate) : 0 * escape.replayed)',
    note: 'Messages whose keys expire before the replay reaches them. Without a drain rate this is a lower bound.',
  },
  'memory.replayWithin': {
    label: 'part of a replay within the key TTL',
    unit: 's',
    expression: 'shortest(horizon.replay, window.byAge)',
    note: 'Keys up to this age may still be present. Older keys have expired.',
  },
  // Random eviction gives exponential lifetimes. Clearing gives uniform ones, from `memory.surest` to `memory.longest`.
  'memory.evictedTime': step(
    'replayed time whose keys were evicted',
    's',
    'memory.replayWithin - memory.evictsAfter * (1 - exp(-memory.replayWithin / memory.evictsAfter))',
  ),
  'memory.unsureTime': step(
    'replayed time whose keys may be cleared',
    's',
    'positive(shortest(memory.replayWithin, memory.longest) - memory.surest)',
  ),
  'memory.clearedTime': step(
    'replayed time whose keys were cleared',
    's',
    'memory.unsureTime * memory.unsureTime / (2 * (memory.longest - memory.surest)) + positive(memory.replayWithin - memory.longest)',
  ),
  'memory.forgottenTime': step(
    'replayed time without keys',
    's',
    '(memory.leastKept <= 0 ? memory.evictedTime : memory.clearedTime) + horizon.replay - memory.replayWithin',
  ),
  'escape.replayMean': {
    label: 'applied twice after a manual replay, mean',
    unit: 'msg',
    expression: 'unless(escape.isRefused, workload.throughput * memory.forgottenTime)',
    note: 'For a store that clears or evicts keys, weighted by the probability that each key is gone.',
  },
  'escape.deadLettered': step(
    'slow messages that become dead letters',
    'msg/s',
    'when(lease.copies >= source.deliveries, consumer.slowShare * workload.throughput)',
  ),
  'escape.deadLetter': {
    label: 'applied twice after a dead-letter redrive, at most',
    unit: 'msg',
    expression: 'unless(escape.isRefused, escape.deadLettered * positive(horizon.deadLetter - window.effective))',
    note: 'Counts only messages that were dead-lettered because of timeouts. Messages that failed had no effect.',
  },
  'refused.replayLeast': {
    label: 'rejected after a replay, at least',
    unit: 'msg',
    expression: 'workload.throughput * positive(horizon.replay - window.effective - inbox.refusingPartition)',
    note: 'Messages older than the oldest partition are rejected instead of being applied twice.',
  },
  'refused.replayMost': {
    label: 'rejected after a replay, at most',
    unit: 'msg',
    expression: 'ifGiven(inbox.refusingPartition, workload.throughput * positive(horizon.replay - window.effective))',
    note: 'The count just after a partition was dropped.',
  },
  'window.escaping': {
    label: 'applied twice by one replay or outage, at most',
    unit: 'msg',
    expression: 'longest(escape.replay, escape.outage, escape.delayedResend, escape.deadLetter)',
    note: 'The largest single burst of missed duplicates.',
  },
});

export const retentionFigures = {
  ...retentionLimits,
  ...filters,
  ...escapes,
  ...brokerRetention,
  ...warehouseRetention,
  ...logRetention,
  ...claimFigures,
  ...sharedKeys,
} as const satisfies Record<string, FigureDeclaration>;
