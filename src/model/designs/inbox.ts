import { deliveryIntervals } from '../delivery/deliveries.ts';
import type { InputPath } from '../inputs/index.ts';
import { choice, flag, quantity } from '../inputs/profile.ts';
import type { Condition } from '../results/design.ts';
import { capabilitiesOf, keysAreSeparate } from '../stores/capabilities.ts';
import {
  because,
  businessKey,
  duplicateIsAcknowledged,
  effectIsTransactional,
  keptKeys,
  keysExpire,
  longestHorizons,
  markerAndEffectTogether,
  uniqueAtCommit,
  unless,
  windowCoversTheHorizons,
} from './condition.ts';
import { coversWithin } from './coverage.ts';
import { type Design, type DesignContext, type Crossing, rowsAndBytes } from './design.ts';
import { type KeyTable, keyTableBytes, storeName } from './key-table.ts';
import { listClientSettings } from './log-conditions.ts';
import { ceilingFlips, diskFlips, smallInboxCrossings } from './thresholds.ts';

const gapIsAccepted: Condition = {
  id: 'crash-gap-is-accepted',
  text: 'It is acceptable that a crash between the key write and the effect loses or repeats a message.',
  holds: undefined,
};

function storeHasPartitions({ profile }: DesignContext): Condition {
  const isManaged = profile.inputs.get('inbox.retention.kind')?.origin.kind === 'system';
  return {
    id: 'store-has-partitions',
    text: 'The dedup store can drop time partitions.',
    ...unless(
      capabilitiesOf(profile).timePartitions ? undefined : `not supported by ${storeName(profile)}`,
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
    brief: 'the same event time in every resend',
    step: 'correct',
    ...(verdict.holds === false ? verdict : { holds: isStable }),
  };
}

const conditions = (context: DesignContext): readonly Condition[] => [
  effectIsTransactional(context, 'keyed-inbox'),
  windowCoversTheHorizons(context),
  uniqueAtCommit(context),
  keysAreSeparate(context.profile) ? gapIsAccepted : markerAndEffectTogether(context),
  duplicateIsAcknowledged(context),
  ...listClientSettings(context, false),
  businessKey(context),
  keysExpire(context),
];

/** A row with a unique key for each message, deleted when it is older than the window. */
export const keyedInbox: Design = {
  id: 'keyed-inbox',
  parts: [],
  key: 'keyedInbox',
  name: 'inbox table',
  summary: 'Each message inserts a unique key in the same transaction as its effect, so a duplicate is rejected.',
  passes: coversWithin('window.effective'),
  figures: { lost: 'inbox.separateStore > 0 ? inbox.atRiskPerDay : noneLost' },
  keeps: [
    keptKeys({
      rows: 'inbox.rows',
      bytes: 'inbox.plainBytes',
      among: 'inbox.rows',
      insertsPerSecond: 'inbox.insertsPerSecond',
      updatesPerSecond: 'inbox.updatesPerSecond',
      deletesPerSecond: 'inbox.insertsPerSecond',
    }),
  ],
  where: "in the effect's database",
  window: 'the dedup window',
  covers: 'writes in the same database only',
  uncovered: 'duplicates that arrive after the window, and calls or messages outside the transaction',
  conditions,
  drawback: (context) =>
    `Stores ${rowsAndBytes(context, 'inbox.rows', 'inbox.plainBytes')}, and writes {design.keyedInbox.writesPerSecond} for its inserts and deletes.`,
  crossings: (context) => listInboxCrossings(context, 'plain'),
};

/** The same, with whole partitions dropped instead of rows deleted. */
export const keyedInboxPartitioned: Design = {
  ...keyedInbox,
  parts: ['drop-partitions'],
  key: 'keyedInboxPartitioned',
  name: 'time-partitioned inbox',
  summary: 'An inbox table partitioned by event time; cleanup drops whole partitions.',
  keeps: [
    keptKeys({
      rows: 'inbox.partitionedPeakRows',
      bytes: 'inbox.partitionedPeakBytes',
      among: '(inbox.insertsPerSecond * shortest(window.requested, inbox.partitionLength))',
      updatesPerSecond: 'inbox.updatesPerSecond',
      insertsPerSecond: 'inbox.insertsPerSecond',
    }),
  ],
  conditions: (context) => [storeHasPartitions(context), ...conditions(context), eventTimeIsStable(context)],
  drawback: (context) =>
    `Stores ${rowsAndBytes(context, 'inbox.partitionedPeakRows', 'inbox.partitionedPeakBytes')} at peak, and writes {design.keyedInboxPartitioned.writesPerSecond}.`,
  crossings: (context) => listInboxCrossings(context, 'partitioned'),
};

/** The same in a store that expires rows by itself. */
export const keyedInboxExpiring: Design = {
  ...keyedInbox,
  parts: ['ttl'],
  key: 'keyedInboxExpiring',
  name: 'inbox table with TTL',
  summary: 'An inbox in a store that expires each key itself, so no cleanup job is needed.',
  keeps: [
    {
      rows: 'inbox.expiringPeakRows',
      bytes: 'inbox.expiringPeakBytes',
      writesPerSecond: 'inbox.insertsPerSecond + inbox.updatesPerSecond',
    },
  ],
  drawback: (context) =>
    `Stores ${rowsAndBytes(context, 'inbox.expiringPeakRows', 'inbox.expiringPeakBytes')} until the store expires them, and writes {design.keyedInboxExpiring.writesPerSecond}.`,
  combinesWhen: ({ profile }) => capabilitiesOf(profile).ttl !== undefined,
  crossings: (context) => listInboxCrossings(context, 'expiring'),
};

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

const cleanupCrossing: Crossing = {
  input: 'workload.throughput',
  larger: 'inbox.insertsPerSecond',
  smaller: 'cleanup.ceiling',
};

const cleanupFlip: Crossing = {
  ...cleanupCrossing,
  finding: {
    rule: 'cleanup.cannot-keep-up',
    appears: 'Cleanup ({cleanup.ceiling}) no longer keeps up.',
    clears: 'Cleanup ({cleanup.ceiling}) keeps up.',
  },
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

function listInboxCrossings(context: DesignContext, table: KeyTable): readonly Crossing[] {
  return [
    ...smallInboxCrossings,
    coverageCrossing('inbox.window'),
    ...diskFlips(context, keyTableBytes[table]),
    table === 'plain' ? cleanupFlip : cleanupCrossing,
    countLimitCrossing,
    ...(choice(context.profile, 'source.kind') === 'log' ? ceilingFlips : []),
    ...longestHorizons(context).map(coverageCrossing),
    ...slowWork(context),
  ];
}

/** How slow work may be. Where none is slow no time is too long, and where all outlasts its lease none is short enough. */
function slowWork({ profile }: DesignContext): readonly Crossing[] {
  const [lease = 0] = deliveryIntervals(profile);
  if (quantity(profile, 'consumer.slowShare') === 0 || (quantity(profile, 'consumer.workTime') ?? 0) >= lease)
    return [];
  return [
    {
      input: 'consumer.slowTime',
      larger: 'consumer.slowTime',
      smaller: 'lease.firstInterval',
      finding: {
        appears: 'The broker redelivers a slow message while it is still being processed.',
        clears: 'Slow messages finish before the broker redelivers them.',
        rule: profile.inputs.has('source.backoff') ? 'lease.curve-below-work' : 'lease.shorter-than-work',
      },
    },
  ];
}
