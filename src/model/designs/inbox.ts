// Declares the three inbox designs (batched deletes, time partitions, TTL) with their conditions and thresholds.
import type { FigureId } from '../../generated/ids.ts';
import type { InputPath } from '../inputs/index.ts';
import { hasStableEventTime } from '../delivery/resends.ts';
import { choice, findOwningLibrary, flag, isFromSystem } from '../inputs/profile.ts';
import type { Condition } from '../results/design.ts';
import { keysAreSeparate, storeName, storeOf } from '../stores/index.ts';
import { expiringTable, partitionedTable, plainTable } from '../tables/inbox.ts';
import {
  because,
  businessKey,
  duplicateIsAcknowledged,
  effectIsTransactional,
  keysExpire,
  listEvictionConditions,
  markerAndEffectTogether,
  uniqueAtCommit,
  unless,
  windowCoversDelays,
} from './condition.ts';
import { coversWithin } from './coverage.ts';
import { type Design, type DesignContext, type Crossing, describeRowsAndBytes } from './design.ts';
import { listClientSettings } from './log-conditions.ts';
import { memoizeContext } from './memoize-context.ts';
import { longestHorizons, smallInboxCrossings } from './crossings.ts';

const gapIsAccepted: Condition = {
  id: 'crash-gap-is-accepted',
  text: 'It is acceptable that a crash between the key write and the effect loses or repeats a message.',
  holds: undefined,
};

function storeHasPartitions({ profile }: DesignContext): Condition {
  const isManaged = findOwningLibrary(profile) !== undefined || isFromSystem(profile, 'inbox.retention.kind');
  return {
    id: 'store-has-partitions',
    text: 'The dedup store can drop time partitions.',
    ...unless(
      storeOf(profile).timePartitions ? undefined : `not supported by ${storeName(profile)}`,
      isManaged ? 'the framework manages the table and deletes its rows' : undefined,
    ),
  };
}

/** The partition column is part of the unique key, so a resend with another time would be accepted as new. */
export function eventTimeIsStable({ profile }: DesignContext): Condition {
  const isStable = flag(profile, 'producer.stableEventTime');
  const verdict = unless(
    isStable === false ? because('producer.stableEventTime') : undefined,
    choice(profile, 'inbox.retention.partitionBy') === 'event-time'
      ? undefined
      : because('inbox.retention.partitionBy'),
  );
  return {
    id: 'partition-time-is-stable',
    text: 'Rows are partitioned by an event time that is identical in every resend.',
    risk: 'resends with a new event time',
    input: 'producer.stableEventTime',
    limit: 'Every resend has the same event time',
    step: 'correct',
    ...(verdict.holds === false ? verdict : { holds: isStable }),
  };
}

/**
 * The two conditions of partitioning by event time: the time is the same in every resend, and an event whose partition
 * has been dropped is reviewed, because it is rejected even if it is new.
 * @param window the metric of the time after which a partition is dropped
 */
export function listEventTimeConditions(context: DesignContext, window: FigureId): readonly Condition[] {
  const { profile, value } = context;
  const stable = eventTimeIsStable(context);
  if (choice(profile, 'inbox.retention.partitionBy') !== 'event-time' || !Number.isFinite(value(window)))
    return [stable];
  const limit = `If an event's partition has been dropped after {${window}}, set the event aside for review, because it may be new`;
  return [stable, { id: 'event-is-within-the-window', text: `${limit}.`, limit, isAction: true, holds: undefined }];
}

const conditions = memoizeContext((context): readonly Condition[] => [
  effectIsTransactional(context, 'keyed-inbox'),
  windowCoversDelays(context),
  uniqueAtCommit(context),
  keysAreSeparate(context.profile) ? gapIsAccepted : markerAndEffectTogether(context),
  duplicateIsAcknowledged(context),
  ...listClientSettings(context, false),
  businessKey(context),
  keysExpire(context),
  ...listEvictionConditions(context),
]);

export const keyedInbox: Design = {
  id: 'keyed-inbox',
  parts: [],
  key: 'keyedInbox',
  name: 'inbox table',
  summary: 'Each message inserts a unique key in the same transaction as its effect, so a duplicate is rejected.',
  passes: coversWithin('window.effective'),
  figures: { lost: 'inbox.separateStore > 0 ? inbox.atRiskPerDay : noneLost' },
  choices: ['inbox-table'],
  tables: [plainTable],
  uncovered: 'duplicates whose key has expired or changed; calls outside the transaction',
  conditions,
  drawback: (context) =>
    `Stores ${describeRowsAndBytes(context, 'inbox.rows', 'inbox.plainBytes')}, and writes {design.keyedInbox.writesPerSecond} for its inserts and deletes.`,
  explain: 'inbox',
  crossings: listInboxCrossings,
};

export const keyedInboxPartitioned: Design = {
  ...keyedInbox,
  parts: ['drop-partitions'],
  key: 'keyedInboxPartitioned',
  name: 'time-partitioned inbox',
  summary: 'An inbox table partitioned by event time; cleanup drops whole partitions.',
  choices: ['time-partitioned-inbox'],
  tables: [partitionedTable],
  objection: (profile) =>
    hasStableEventTime(profile)
      ? undefined
      : 'It misses a resend that has a new event time, and resends are not known to keep theirs (producer.stableEventTime).',
  conditions: memoizeContext((context) => [
    storeHasPartitions(context),
    ...conditions(context),
    ...listEventTimeConditions(context, 'window.effective'),
  ]),
  drawback: (context) =>
    `Stores ${describeRowsAndBytes(context, 'inbox.partitionedPeakRows', 'inbox.partitionedPeakBytes')} at peak, and writes {design.keyedInboxPartitioned.writesPerSecond}.`,
};

export const keyedInboxExpiring: Design = {
  ...keyedInbox,
  parts: ['ttl'],
  key: 'keyedInboxExpiring',
  name: 'inbox table with TTL',
  summary: 'An inbox in a store that expires each key itself, so no cleanup job is needed.',
  tables: [expiringTable],
  drawback: (context) =>
    `Stores ${describeRowsAndBytes(context, 'inbox.expiringPeakRows', 'inbox.expiringPeakBytes')} until the store expires them, and writes {design.keyedInboxExpiring.writesPerSecond}.`,
  combinesWhen: ({ profile }) => storeOf(profile).ttl !== undefined,
};

/**
 * A crossing is a possible threshold: a value of `input` at which the metric `larger` overtakes `smaller`. In this one,
 * the longest duplicate delay overtakes the dedup window.
 */
const coverageCrossing = (input: InputPath): Crossing => ({
  input,
  larger: 'window.required',
  smaller: 'window.effective',
  finding: {
    rule: 'window.not-covered',
    appears: 'The window no longer covers the longest duplicate delay.',
    clears: 'The window covers the longest duplicate delay.',
  },
});

/** The throughput at which inserts exceed the highest sustained delete rate. Below it, batched deletes keep up. */
const cleanupCrossing: Crossing = {
  input: 'workload.throughput',
  larger: 'inbox.insertsPerSecond',
  smaller: 'cleanup.ceiling',
};

const countLimitCrossing: Crossing = {
  input: 'workload.throughput',
  larger: 'workload.throughput',
  smaller: 'window.countLimitRate',
  finding: {
    rule: 'window.count-limit-first',
    appears: 'The count limit ({inbox.countLimit}) cuts the window of {window.requested} short.',
    clears: 'The count limit no longer cuts the window of {window.requested} short.',
  },
};

/** The thresholds of the window and of the longest delays at which the window stops covering every duplicate. */
export const windowCrossings = (context: DesignContext): readonly Crossing[] => [
  coverageCrossing('inbox.window'),
  ...longestHorizons(context).map(coverageCrossing),
];

function listInboxCrossings(context: DesignContext): readonly Crossing[] {
  return [...smallInboxCrossings, cleanupCrossing, countLimitCrossing, ...windowCrossings(context)];
}
