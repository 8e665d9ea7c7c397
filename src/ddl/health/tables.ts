import { markedBy, type Plan, isOutbox } from '../../model/index.ts';
import { builders } from '../builders.ts';
import { scheduleOutbox } from '../outbox.ts';
import { type DeletedBy, type PartitionedBy, scheduleKeys, type SqlTable } from '../schedule.ts';
import { findTimeColumn } from '../table.ts';

/** A table that grows with every message. */
export interface GrowingTable extends SqlTable {
  /** Absent if rows are deleted as soon as they are used. */
  readonly expiry?: Expiry;
}

export interface Expiry {
  readonly timeColumn: string;
  readonly windowSeconds: number;
  readonly cleanup: PartitionedBy | DeletedBy;
  /**
   * The time from which the window is counted back. `clock` is the current time. The other two use the consumers'
   * progress, the time up to which every message has been processed: with `passed-progress` the cleanup job passes it
   * as an argument, and with `offsets` it is stored with the offsets.
   */
  readonly follows: 'clock' | 'passed-progress' | 'offsets';
}

/**
 * Lists the growing SQL tables for one table of the design, each with the cleanup that `ddl` prints for it. A dedup
 * table can become two SQL tables with different windows. The offsets table does not grow and yields none.
 */
export function listGrowingTables(plan: Plan, table: SqlTable): readonly GrowingTable[] {
  const { role } = table.spec;
  if (isOutbox(role)) {
    if (role === 'outbox' && markedBy(plan.profile) === 'delete') return [table];
    const { timeColumn, retentionSeconds, by } = scheduleOutbox(plan, table);
    return [{ ...table, expiry: { timeColumn, windowSeconds: retentionSeconds, cleanup: by, follows: 'clock' } }];
  }
  if (role === 'call-results') {
    const { windowSeconds, cleanup } = scheduleKeys(plan, table);
    return [{ ...table, expiry: { timeColumn: 'answered_at', windowSeconds, cleanup, follows: 'clock' } }];
  }
  return (builders[role].schedule?.(plan, table) ?? []).map((keys) => ({
    ...keys,
    expiry: {
      timeColumn: findTimeColumn(keys),
      windowSeconds: keys.windowSeconds,
      cleanup: keys.cleanup,
      follows: keys.followsOffsets ? 'offsets' : 'passed-progress',
    },
  }));
}

export const findPartitioning = ({ expiry }: GrowingTable): PartitionedBy | undefined =>
  expiry?.cleanup.kind === 'partitions' ? expiry.cleanup : undefined;
