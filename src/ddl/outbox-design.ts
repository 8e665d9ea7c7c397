import { choice, type Column, findPayload, findTable, quantity } from '../model/inputs.ts';
import {
  chooseClaim,
  type DeclaredTable,
  furtherColumns,
  keyColumns,
  listFurtherColumns,
  listRelayColumns,
  markedBy,
  outboxAsInbox,
  type Plan,
  type RelayColumn,
  relayColumnNames,
  skipsClaimedRows,
} from '../model/index.ts';
import { dayInSeconds, type DeletedBy, deletes, type NamedColumn } from './inbox-design.ts';

/** An outbox as the SQL needs to know it. */
export interface OutboxDesign {
  readonly keyColumns: readonly NamedColumn[];
  readonly furtherColumns: readonly NamedColumn[];
  readonly relayColumns: readonly RelayColumn[];
  readonly claim: ReturnType<typeof chooseClaim>;
  /** Relays publish different rows at the same time, which gives up order. */
  readonly isParallel: boolean;
  readonly leaseSeconds: number;
  /** How a relay marks a published row; undefined where a connector reads the log of the database. */
  readonly mark: 'update' | 'delete' | undefined;
  /** Events that a relay publishes before it marks them. */
  readonly batch: number;
  readonly retentionSeconds: number;
  readonly rowsLeaveBy: DeletedBy;
  /** The profile asks for dropped partitions, which this SQL does not make. */
  readonly asksForPartitions: boolean;
}

/** The outbox of a plan. */
export function outboxDesign(plan: Plan): OutboxDesign {
  const { profile } = plan;
  const table = outboxAsInbox(profile);
  const columns = keyColumns(table);
  const mark = markedBy(profile);
  const relayColumns = listRelayColumns(profile);
  const declared = findTable(table);
  const further = declared ? listOwnColumns(declared, mark) : furtherColumns(table).slice(0, -relayColumns.length);
  return {
    keyColumns: columns.map((column, index) => ({
      ...column,
      name: columns.length > 1 ? `event_key_${index + 1}` : 'event_id',
    })),
    furtherColumns: further.map((column, index) => ({ ...column, name: `column_${index + 1}` })),
    relayColumns,
    claim: chooseClaim(profile),
    isParallel: skipsClaimedRows(profile),
    leaseSeconds: Math.max(
      1,
      Math.ceil(quantity(profile, 'outbox.claimLease') ?? quantity(profile, 'outbox.restartTime') ?? 60),
    ),
    mark,
    batch: Math.max(1, Math.round(quantity(profile, 'outbox.batch') ?? 100)),
    retentionSeconds: quantity(profile, 'outbox.rowRetention') ?? dayInSeconds,
    rowsLeaveBy: deletes(table, plan.figures.get('outbox.insertsPerSecond')?.value ?? 0),
    asksForPartitions: choice(table, 'inbox.retention.kind') === 'drop-partitions',
  };
}

/** The columns of a table that was read, without those that the relay's columns replace. */
function listOwnColumns(table: DeclaredTable, mark: OutboxDesign['mark']): readonly Column[] {
  const columns = listFurtherColumns(table);
  // Under another name, the time of publishing is assumed to be the last time column.
  const published =
    columns.find(({ name }) => name === 'published_at') ??
    (mark === 'update' ? columns.findLast(({ sqlType }) => sqlType.isTime) : undefined);
  const replaced = new Set([...relayColumnNames, findPayload(table)?.name, published?.name]);
  return columns.filter(({ name }) => !replaced.has(name));
}
