import { cite, type FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { brokerRetention, logRetention, replayedBeyond, warehouseRetention } from '../delivery/broker-retention.ts';
import { filters } from './filters.ts';
import { claimFigures } from './claims.ts';
import { ownAge, retentionLimits, sharedKeys } from './retention-limits.ts';

/**
 * A factor in the formulas below: 0 if the inbox is partitioned by event time, otherwise 1. Such an inbox rejects a
 * message whose partition was dropped, so a late duplicate is not applied twice.
 */
const applied = 'either(0 * given(inbox.refusingPartition), 1)';

function retries(horizon: string, duplicates: string, words: string): FigureDeclaration {
  return {
    label: `missed ${words}`,
    unit: 'msg/day',
    expression: `${applied} * duplicates.${duplicates} * given(horizon.${horizon}) * (horizon.${horizon} > window.effective ? 1 - window.effective / horizon.${horizon} : 0)`,
    note: 'Duplicates that arrive after the window. Delays are assumed to be uniform up to the maximum, which overestimates exponential backoff.',
    source: sections.missed,
  };
}

/**
 * Formulas for how many of the last `age` seconds of traffic have lost their keys, on average. `cleared` assumes that
 * key lifetimes are uniform between `memory.surest` and `memory.longest`. `evicted` assumes random eviction, that is,
 * exponential lifetimes with the mean `memory.evictsAfter`.
 */
const missed = {
  cleared: (age: string): string =>
    `positive(shortest(${age}, memory.longest) - memory.surest) * positive(shortest(${age}, memory.longest) - memory.surest) / (2 * (memory.longest - memory.surest)) + positive(${age} - memory.longest)`,
  evicted: (age: string): string => `${age} - memory.evictsAfter * (1 - exp(-${age} / memory.evictsAfter))`,
};

const replayWithinTtl = 'memory.replayWithin';

/** Metrics for the duplicates that arrive after the inbox's dedup window, and are applied twice or rejected. */
const escapes = cite(sections.missed, {
  'escape.producerRetry': retries('producerRetry', 'producerRetry', 'producer retries'),
  'escape.upstream': retries('upstream', 'upstreamResend', 'upstream resends'),
  'escape.outbox': {
    label: 'missed duplicates after a relay restart',
    unit: 'msg/day',
    expression: `${applied} * duplicates.outboxRelay * given(horizon.outbox) * (horizon.outbox > window.effective ? 1 : 0)`,
    note: 'All republished events are delayed by the restart time.',
  },
  'escape.redelivery': {
    label: 'missed redeliveries',
    unit: 'msg/day',
    expression: `${applied} * given(horizon.redelivery) * total((crash.redeliveredAfter > window.effective ? 1 : 0) * duplicates.consumerCrash, (horizon.redelivery > window.effective ? 1 - window.effective / horizon.redelivery : 0) * total(duplicates.rebalance, duplicates.leaseExpiry, duplicates.lateRun, duplicates.handlerError))`,
    note: 'Redeliveries that arrive after the window. After a crash the delay is one timeout; other delays are assumed to be uniform up to the maximum.',
  },
  'outage.unsettled': {
    label: 'unacknowledged when an outage begins, worst',
    unit: 'msg',
    expression: 'given(horizons.outage) * either(rebalance.replayWorst, consumer.unacked)',
    note: 'Only these messages are repeated. The rest of the backlog is delivered for the first time.',
  },
  'escape.outage': {
    label: 'applied twice after an outage',
    unit: 'msg',
    expression: `${applied} * (outage.redeliveryDelay > window.effective ? 1 : 0) * outage.unsettled`,
    note: 'Processed but unacknowledged messages that are redelivered after the window.',
  },
  'escape.delayedResend': {
    label: 'resends applied twice after an outage, at most',
    unit: 'msg',
    expression:
      'duplicates.hop1 / secondsPerDay * capped(positive(horizon.delayedResend - window.effective) / broker.required) * broker.required',
    note: 'The resends of messages whose keys were written before the outage and expire before it is drained.',
  },
  'escape.replay': {
    label: 'applied twice after a manual replay',
    unit: 'msg',
    expression: `${applied} * ${replayedBeyond('window.effective')}`,
    note: 'Messages whose keys expire before the replay reaches them. Without a drain rate this is a lower bound.',
  },
  'memory.replayWithin': {
    label: 'part of a replay within the key TTL',
    unit: 's',
    expression: `shortest(horizon.replay, ${ownAge})`,
    note: 'Keys up to this age may still be present. Older keys have expired.',
  },
  'escape.replayMean': {
    label: 'applied twice after a manual replay, mean',
    unit: 'msg',
    expression: `${applied} * workload.throughput * ((memory.leastKept <= 0 ? ${missed.evicted(replayWithinTtl)} : ${missed.cleared(replayWithinTtl)}) + horizon.replay - ${replayWithinTtl})`,
    note: 'For a store that clears or evicts keys, weighted by the probability that each key is gone.',
  },
  'escape.deadLetter': {
    label: 'applied twice after a dead-letter redrive, at most',
    unit: 'msg',
    expression: `${applied} * (lease.copies >= source.deliveries ? 1 : 0) * consumer.slowShare * workload.throughput * positive(horizon.deadLetter - window.effective)`,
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
    expression: 'given(inbox.refusingPartition) * workload.throughput * positive(horizon.replay - window.effective)',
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
