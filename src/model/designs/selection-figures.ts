import { effectPaths } from '../delivery/effects.ts';
import type { FigureDeclaration } from '../formula/figure.ts';
import { type DerivedInput, quantity } from '../inputs/profile.ts';
import { keysAreSeparate } from '../stores/index.ts';
import { countShards } from '../tables/load-settings.ts';

export const selectionInputs = {
  'inbox.separateStore': {
    label: 'keys commit separately from the effect',
    unit: '1',
    note: "1 if the dedup store cannot join the effect's transaction; otherwise absent.",
    from: ['inbox.store', 'effect.transactional', ...effectPaths],
    value: (profile) => (keysAreSeparate(profile) ? 1 : Number.NaN),
  },
  'inbox.availableDisk': {
    label: 'disk available to the dedup tables',
    unit: 'B',
    note: 'The free disk of all shards, plus the measured size that a running table already occupies.',
    from: ['inbox.freeDisk', 'inbox.measured.bytes', 'provision.shards'],
    value: (profile) =>
      (quantity(profile, 'inbox.freeDisk') ?? Number.NaN) * countShards(profile) +
      (quantity(profile, 'inbox.measured.bytes') ?? 0),
  },
  'inbox.availableMemory': {
    label: 'memory available to the dedup keys',
    unit: 'B',
    note: 'inbox.memory times inbox.memoryShare, over all shards.',
    from: ['inbox.memory', 'inbox.memoryShare', 'provision.shards'],
    value: (profile) =>
      (quantity(profile, 'inbox.memory') ?? Number.NaN) *
      (quantity(profile, 'inbox.memoryShare') ?? 1) *
      countShards(profile),
  },
  'inbox.availableCache': {
    label: 'cache of all shards',
    unit: 'B',
    note: 'inbox.memory times the shards.',
    from: ['inbox.memory', 'provision.shards'],
    value: (profile) => (quantity(profile, 'inbox.memory') ?? Number.NaN) * countShards(profile),
  },
} as const satisfies Record<string, DerivedInput>;

/** The metrics by which designs are selected. */
export const selectionFigures = {
  'inbox.coveringRows': {
    label: 'rows of an inbox that covers every delay',
    unit: 'row',
    expression: 'inbox.insertsPerSecond * longest(window.requested, window.required, replay.withoutEnd)',
    note: 'The inbox at its configured window, or at the required window if that is longer. Unbounded if a replay can be of any age.',
    source: 'insert rate × the longer window',
  },
  'inbox.coveringBytes': {
    label: 'size of an inbox that covers every delay',
    unit: 'B',
    expression: 'inbox.plainBytes * (longest(window.requested, window.required, replay.withoutEnd) / window.requested)',
    note: 'Compared with inbox.small.bytes to decide whether a plain inbox table is enough.',
    source: 'inbox size, scaled to the longer window',
  },
  'narrowCheck.limit': {
    label: 'dedup table: largest size that is preferred to an inbox',
    unit: 'B',
    expression:
      'ifGiven(source.partitions, smallDedupTable * inbox.plainBytes * longest(window.requested, window.advised, replay.withoutEnd) / window.requested)',
    note: 'A quarter of the inbox, at its window or at the assumed replay if that is longer. A clearly lower bill overrides it.',
    source: 'the size for which stored offsets are worth their code',
    isIntermediate: true,
  },
  'crash.inProgress': {
    label: 'messages in progress at a crash',
    unit: 'msg',
    expression:
      'either(consumer.unacked, inbox.messagesPerTransaction * either(source.partitions * messagePerPartition, consumer.concurrency * oneMessage))',
    note: 'The most messages that a crash can interrupt.',
    source: 'unacknowledged messages, or one transaction per partition or concurrent handler',
  },
  'inbox.atRiskPerCrash': {
    label: 'messages at risk per crash',
    unit: 'msg',
    expression: 'when(inbox.separateStore, crash.inProgress)',
    note: 'With keys outside the transaction of the effect: the most messages that can be between their two writes.',
    source: 'the messages in progress at a crash',
  },
  'inbox.atRiskPerDay': {
    label: 'messages at risk per day',
    unit: 'msg/day',
    expression: 'inbox.atRiskPerCrash * either(consumer.crashRate, consumer.rebalanceRate)',
    note: 'An upper bound. These are lost if the key is written first, and applied twice if it is written last.',
    source: 'messages at risk per crash × crashes (on a log, rebalances) per day',
  },
} as const satisfies Record<string, FigureDeclaration>;
