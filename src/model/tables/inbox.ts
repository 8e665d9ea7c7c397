// Declares the inbox table in its three variants: cleaned by batched deletes, by dropping partitions, or by a TTL.
import { trackResult } from '../inputs/memoize.ts';
import {
  choice,
  readOptionalChoice,
  type DerivedInput,
  type Intermediate,
  isOpen,
  precedenceOf,
  type Profile,
  quantity,
} from '../inputs/profile.ts';
import { type CleanupMethod, defineColumn, defineIndex, type Layout, type LayoutColumn } from '../schema/layout.ts';
import { isVariable } from '../schema/sql-types.ts';
import { storeOf } from '../stores/index.ts';
import { addStated, defineInsertTime, nameKey, readColumns, type StatedColumns } from './stated-columns.ts';
import { chooseRowCleanup, cleanupOf, placeTable, type TableContext, type TableSpec } from './table.ts';

const day = 86_400;

const minute = 60;

const usualPartitionLengths = [day, 60 * minute, 10 * minute];

/**
 * Seconds per inbox partition. Keys can outlive the window by one partition length, so the default is the longest of
 * 1 d, 1 h and 10 min that fits three times in the window, or else 1 min. The planner can choose a shorter one.
 */
export const partitionLength = trackResult((profile): number => {
  const given = quantity(profile, 'inbox.retention.partition') ?? day;
  if (!isOpen(profile, 'inbox.retention.partition')) return given;
  const window = quantity(profile, 'inbox.window') ?? Infinity;
  return Math.min(given, usualPartitionLengths.find((length) => 3 * length <= window) ?? minute);
});

const inboxPartitions: Intermediate = { from: ['inbox.retention.partition', 'inbox.window'], value: partitionLength };

/**
 * The prefix of a Redis key, as an extra column: "dedup:" and a consumer name of 12 characters. It is omitted if the
 * profile states the key length, which is taken to include the prefix.
 */
function listPrefix({ profile, store }: TableContext, { key }: StatedColumns): readonly LayoutColumn[] {
  const hasLength = key.length === 1 && key.every(isVariable) && !isOpen(profile, 'inbox.key.length');
  if (store.medium !== 'memory' || hasLength || profile.inputs.has('inbox.key.groups')) return [];
  return [defineColumn('prefix', 'text', { use: 'prefix', values: 'few', length: 18 })];
}

/**
 * Lays out a table of dedup keys: the unique key, the insert time, and the columns and indexes that the cleanup method
 * and the profile add.
 */
export function layOutKeys(context: TableContext): Layout {
  const { profile, store, cleanup, steps } = context;
  const stated = readColumns(context);
  const [name, type] = context.partitionLength % day === 0 ? ['event_date', 'date'] : ['event_slot', 'datetime'];
  const partition =
    cleanup === 'drop-partitions' ? [defineColumn(name, type, { use: 'partition', values: 'few' })] : [];
  // Profiles do not name their handlers, so the length of a name is assumed.
  const handler = defineColumn('handler', 'text', { use: 'handler', values: 'few', length: 12, maxLength: 60 });
  const key = [
    ...listPrefix(context, stated),
    ...((quantity(profile, 'workload.handlers') ?? 1) > 1 ? [handler] : []),
    ...nameKey(stated.key, 'message_key', 'key'),
  ];
  const time = defineInsertTime('received_at');
  // With a TTL, completing a claim extends the expiry and needs no column.
  const hasCompletion = steps.includes('complete-claim') && store.ttl === undefined;
  return addStated(context, stated, {
    columns: [
      ...partition,
      ...key,
      time,
      ...(hasCompletion ? [defineColumn('completed_at', 'timestamp', { nulls: 0 })] : []),
    ],
    primaryKey: store.isClustered ? [...key, ...partition] : [...partition, ...key],
    indexes: cleanup === 'delete' ? [defineIndex([time], { isForCleanup: true })] : [],
  });
}

/** One row per message and handler, deleted in batches after the dedup window. */
export const plainTable: TableSpec = {
  key: 'plainTable',
  ids: { bytes: 'inbox.plainBytes' },
  name: 'inbox',
  label: 'inbox table',
  role: 'keys',
  from: ['inbox.claim.expiry'],
  cleanup: () => 'delete',
  steps: ({ inputs }) => (inputs.has('inbox.claim.expiry') ? ['claim-key', 'complete-claim'] : ['insert-key']),
  layOut: layOutKeys,
  bindings: { window: 'window.requested', insertsPerSecond: 'inbox.insertsPerSecond', rows: 'inbox.rows' },
  // In Redis, this variant applies only if the profile asks for deletes. Keys without a TTL take less memory, but no
  // job could find them by age, so the variant would appear cheaper although it cannot be cleaned.
  appliesTo: (profile) => storeOf(profile).medium !== 'memory' || inboxCleanup(profile) === 'delete',
};

export const partitionedTable: TableSpec = {
  ...plainTable,
  key: 'partitionedTable',
  ids: { peakRows: 'inbox.partitionedPeakRows', peakBytes: 'inbox.partitionedPeakBytes' },
  label: 'time-partitioned inbox',
  from: [...plainTable.from, ...inboxPartitions.from],
  cleanup: () => 'drop-partitions',
  partitionLength: inboxPartitions,
  isComparedAtPeak: true,
  appliesTo: (profile) => storeOf(profile).ttl === undefined,
};

export const expiringTable: TableSpec = {
  ...plainTable,
  key: 'expiringTable',
  ids: { peakRows: 'inbox.expiringPeakRows', peakBytes: 'inbox.expiringPeakBytes' },
  label: 'inbox table with TTL',
  cleanup: () => 'ttl',
  isComparedAtPeak: true,
  appliesTo: (profile) => storeOf(profile).ttl !== undefined,
};

/** The inbox in the layout that the profile states. The `inbox.*` metrics describe it, whatever is recommended. */
export const statedInbox: TableSpec = {
  ...plainTable,
  key: 'inbox',
  ids: { peakBytes: 'inbox.bytesBeforeCleanup', maxBytes: 'inbox.peakBytes' },
  label: 'inbox',
  appliesTo: () => true,
  from: [...partitionedTable.from, 'design'],
  cleanup: (profile, store) => {
    const design = readOptionalChoice(profile, 'design');
    // If the user declares the table's columns, a preset's `drop-partitions` does not apply to that table.
    const isPlain =
      design === 'inbox-table' ||
      precedenceOf(profile, 'inbox.table.columns') > precedenceOf(profile, 'inbox.retention.kind');
    const asksForPartitions =
      design === 'time-partitioned-inbox' ||
      (!isPlain && choice(profile, 'inbox.retention.kind') === 'drop-partitions');
    return asksForPartitions && store.timePartitions ? 'drop-partitions' : chooseRowCleanup(profile, store);
  },
  partitionLength: inboxPartitions,
};

export const inboxCleanup = (profile: Profile): CleanupMethod => cleanupOf(profile, statedInbox);

/** Whether the profile states an inbox with time partitions, which its user may have installed. */
export const statesPartitions = (profile: Profile): boolean => inboxCleanup(profile) === 'drop-partitions';

const declarePartitionBy = (time: 'event-time' | 'arrival-time'): DerivedInput => ({
  label: `length of an ${time} partition`,
  unit: 's',
  note: `The partition length if inbox.retention.partitionBy is ${time}, otherwise absent.`,
  from: ['inbox.retention.kind', 'inbox.retention.partitionBy', 'inbox.retention.partition', 'inbox.window', 'design'],
  value: (profile) =>
    choice(profile, 'inbox.retention.partitionBy') === time
      ? placeTable(profile, statedInbox).partitionLength
      : Number.NaN,
});

/**
 * The partition length for formulas, by partitioning column. Event-time partitions are "refusing": a message whose
 * partition was dropped is rejected instead of being applied twice.
 */
export const partitionInputs = {
  'inbox.arrivalPartition': declarePartitionBy('arrival-time'),
  'inbox.refusingPartition': declarePartitionBy('event-time'),
};

/** The inbox variant (plain, time-partitioned or TTL) with the same cleanup method as `statedInbox`. */
export function findStatedLayout(profile: Profile): TableSpec {
  const cleanup = inboxCleanup(profile);
  return [plainTable, partitionedTable].find((table) => cleanupOf(profile, table) === cleanup) ?? expiringTable;
}
