import type { InputPath } from '../inputs/index.ts';
import { capabilitiesOf } from './capabilities.ts';
import type { Column } from '../inputs/input.ts';
import { choice, flag, type Profile, quantity, precedenceOf } from '../inputs/profile.ts';
import { keyColumns } from './store-model.ts';

const day = 86_400;
const minute = 60;
const usualPartitionLengths = [day, 60 * minute, 10 * minute];

/** The inputs that `partitionLength` reads. */
export const partitionPaths = ['inbox.retention.partition', 'inbox.window'] as const;

/** Seconds per inbox partition. A partition outlives the window by its length, so the default follows the window. */
export function partitionLength(profile: Profile): number {
  const stated = quantity(profile, 'inbox.retention.partition');
  if (stated !== undefined && precedenceOf(profile, 'inbox.retention.partition') > 0) return stated;
  const window = quantity(profile, 'inbox.window') ?? Infinity;
  return usualPartitionLengths.find((length) => 3 * length <= window) ?? minute;
}

/** Whether a partitioned short-window table is requested and possible. Without a stable event time it misses resends. */
export const requestsShortWindowPartitions = (profile: Profile): boolean =>
  choice(profile, 'inbox.shortWindow.retention') === 'drop-partitions' &&
  choice(profile, 'inbox.retention.partitionBy') === 'event-time' &&
  flag(profile, 'producer.stableEventTime') !== false &&
  capabilitiesOf(profile).timePartitions;

/** Profiles do not name their handlers, so the length of a name is assumed. */
const handlerColumn: Column = { type: 'text', length: 12 };

/** A date is sized as a 4-byte integer. */
const partitionColumn = (profile: Profile): Column => ({
  type: partitionLength(profile) % day === 0 ? 'int' : 'timestamp',
});

/** The inputs that `primaryKeyColumns` reads. */
export const primaryKeyPaths: readonly InputPath[] = [
  'inbox.key.type',
  'inbox.key.length',
  'inbox.key.columns',
  'inbox.retention.kind',
  'workload.handlers',
  ...partitionPaths,
];

/** The primary key of the table that `ddl` prints: partition column, handler and message key. */
export function primaryKeyColumns(profile: Profile): readonly Column[] {
  const isPartitioned = choice(profile, 'inbox.retention.kind') === 'drop-partitions';
  return [
    ...(isPartitioned ? [partitionColumn(profile)] : []),
    ...((quantity(profile, 'workload.handlers') ?? 1) > 1 ? [handlerColumn] : []),
    ...keyColumns(profile),
  ];
}
