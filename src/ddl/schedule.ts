import type { FigureId } from '../generated/ids.ts';
import { choice, isStated, quantity, type QuantityPath } from '../model/inputs.ts';
import {
  countPartitionsAhead,
  inputNumber,
  type Layout,
  type LayoutColumn,
  metricOf,
  type Plan,
  type TableContext,
  type TableSpec,
} from '../model/index.ts';
import { readBatchSize } from './batch/size.ts';

export const dayInSeconds = 86_400;

/**
 * The number of future partitions that a dedup table keeps ready. An inbox can keep more, except with the SQL that
 * dedup-planner 0.6.0 and earlier generated.
 */
export const leastAhead = 2;

/** Retention by dropping event-time partitions. */
export interface PartitionedBy {
  readonly kind: 'partitions';
  /** `event_date` for partitions of whole days. */
  readonly column: string;
  readonly lengthSeconds: number;
  readonly intervalSeconds: number;
  /** Partitions that maintenance creates before and after the current one. Consumers create any others on demand. */
  readonly behind: number;
  readonly ahead: number;
}

/** Retention by batched deletes. */
export interface DeletedBy {
  readonly kind: 'deletes';
  readonly batch: number;
  readonly intervalSeconds: number;
  /** Rows that expire between two runs. */
  readonly rowsDue: number;
  readonly batchesNeeded: number;
  readonly batchesAllowed: number;
  /** The profile's limit on batches per run, if it is too low to keep up. */
  readonly tooFewAllowed?: number;
}

/** A table of the design, laid out for one database. */
export interface SqlTable {
  readonly table: string;
  readonly spec: TableSpec;
  readonly context: TableContext;
  readonly layout: Layout;
  /** `ddl --upgrade` does not change the dedup window of the deployed table. */
  readonly keepsWindow?: boolean;
}

/** A table of dedup keys. */
export interface KeyTable extends SqlTable {
  /** The primary key without the partition column. With several handlers, the handler comes first. */
  readonly keyColumns: readonly LayoutColumn[];
  readonly windowSeconds: number;
  /** The input that would determine the window, if the window had to be assumed. */
  readonly missingInput?: string;
  /** Only messages that upstream can resend get a key here. The planned size assumes that all others skip the table. */
  readonly resendableOnly?: boolean;
  readonly insertsPerSecond: number;
  readonly cleanup: PartitionedBy | DeletedBy;
  /**
   * The window is counted back from the consumers' progress, which is stored with the offsets: the time up to which
   * every message has been processed.
   */
  readonly followsOffsets: boolean;
  /** The script also has statements for a batch of keys. */
  readonly isBatched: boolean;
}

export const readMetric = ({ figures, profile }: Plan, spec: TableSpec, name: string): number | undefined => {
  const id = metricOf(spec, name);
  const value = figures.get(id)?.value ?? inputNumber(profile, id);
  return Number.isNaN(value) ? undefined : value;
};

/** A table of keys with its window and cleanup schedule. */
export function scheduleKeys(plan: Plan, table: SqlTable): KeyTable {
  const [window = 7 * dayInSeconds, rate = 0] = ['window', 'insertsPerSecond'].map((name) =>
    readMetric(plan, table.spec, name),
  );
  return schedule(plan, table, window, rate);
}

/** Keys that upstream cannot resend may expire sooner. They then get a second table of the same layout. */
export function scheduleDedupTable(plan: Plan, table: SqlTable): readonly KeyTable[] {
  const { profile, figures, dedupTableWindow } = plan;
  const figure = (id: FigureId): number | undefined => figures.get(id)?.value;
  const perSecond = readMetric(plan, table.spec, 'insertsPerSecond') ?? 0;
  const share = quantity(profile, 'producer.upstreamShare') ?? 1;
  const [window = Number.NaN, other] = [readMetric(plan, table.spec, 'window'), figure('narrowCheck.otherWindow')];
  const assumedInputs = isStated(profile, 'inbox.shortWindow.length') ? [] : (dedupTableWindow?.assumed ?? []);
  const retain = (seconds: number, rate: number): KeyTable => ({
    ...schedule(plan, table, seconds, rate),
    ...(assumedInputs.length > 0 && { missingInput: assumedInputs.join(' and ') }),
  });
  if (other === undefined || other >= window || share === 1) {
    return [{ ...retain(window, perSecond), resendableOnly: (figure('narrowCheck.share') ?? 1) < 1 }];
  }
  return [retain(window, share * perSecond), { ...retain(other, (1 - share) * perSecond), table: 'retried_inbox' }];
}

function schedule(plan: Plan, table: SqlTable, window: number, insertsPerSecond: number): KeyTable {
  const { spec, context, layout } = table;
  const windowSeconds = Math.ceil(window);
  const followsOffsets = spec.role === 'dedup-table';
  // A key of a dedup table may outlive its window by a tenth. That slack must cover the wait for the next progress
  // report, and then the wait for the next cleanup run.
  const slack = windowSeconds / 10;
  const partition = layout.primaryKey.find(({ use }) => use === 'partition');
  const length = followsOffsets ? Math.max(1, Math.ceil(slack)) : context.partitionLength;
  const cleanup = partition
    ? partitions(partition.name, length, windowSeconds, followsOffsets ? leastAhead : countPartitionsAhead(length))
    : deletes(context, insertsPerSecond, followsOffsets ? roundInterval(slack / 2) : undefined);
  const keyColumns = layout.primaryKey.filter((column) => column !== partition);
  const isBatched = readBatchSize(plan) !== undefined;
  return { ...table, keyColumns, windowSeconds, insertsPerSecond, cleanup, followsOffsets, isBatched };
}

/** Whole seconds, from one second to one minute. */
const roundInterval = (seconds: number): number => Math.min(60, Math.max(1, Math.floor(seconds)));

/** How long a stalled consumer may hold its locks. */
export interface PauseLimit {
  readonly seconds: number;
}

/** The longest time that the handler takes for a message or batch, at the high end of any range. */
function readHandlerSeconds({ profile }: Plan): number {
  const readHighest = (path: QuantityPath): number | undefined =>
    profile.inputs.get(path)?.range?.high ?? quantity(profile, path);
  const [work = 0, slow = 0, batch = 1] = (['consumer.workTime', 'consumer.slowTime', 'consumer.batch'] as const).map(
    readHighest,
  );
  return Math.max(work, slow) + (batch - 1) * work;
}

/**
 * Half of a queue's visibility timeout, so that the redelivery finds the lock free, and at most 5 s. A handler that
 * is slower than that gets twice its time, or it could never commit.
 */
export function pauseLimit(plan: Plan, handlerSeconds = readHandlerSeconds(plan)): PauseLimit {
  const { profile } = plan;
  const lease = choice(profile, 'source.kind') === 'queue' ? quantity(profile, 'source.lease') : undefined;
  return { seconds: Math.max(Math.min(5, (lease ?? Infinity) / 2), Math.ceil(2 * handlerSeconds * 1000) / 1000) };
}

function partitions(column: string, lengthSeconds: number, windowSeconds: number, ahead: number): PartitionedBy {
  return {
    kind: 'partitions',
    column,
    lengthSeconds,
    intervalSeconds: roundInterval(lengthSeconds / 10),
    // Capped, because PostgreSQL creates the partitions in one transaction, and thousands would exhaust its lock table.
    behind: Math.min(31, Math.ceil(windowSeconds / lengthSeconds)),
    ahead,
  };
}

/** Sizes the batches so that cleanup keeps up with the inserts. */
export function deletes(
  { profile, section }: TableContext,
  insertsPerSecond: number,
  intervalSeconds = quantity(profile, `${section}.retention.interval`) ?? 60,
): DeletedBy {
  const batch = Math.max(1, Math.round(quantity(profile, `${section}.retention.batch`) ?? 5000));
  const rowsDue = insertsPerSecond * intervalSeconds;
  const batchesNeeded = Math.max(1, Math.ceil(rowsDue / batch));
  const given = quantity(profile, `${section}.retention.batchesPerRun`);
  // A scheduler with a resolution of one minute must still keep up.
  const batchesPerMinute = Math.ceil((insertsPerSecond * 60) / batch);
  // Keys expire as fast as they were inserted at the peak. On top of that, a backlog drains as fast as it grew.
  const reserve = Math.max(1, quantity(profile, 'workload.peakFactor') ?? 1) + 1;
  return {
    kind: 'deletes',
    batch,
    intervalSeconds,
    rowsDue,
    batchesNeeded,
    batchesAllowed: Math.max(Math.ceil(reserve * Math.max(batchesNeeded, batchesPerMinute)), Math.round(given ?? 0)),
    ...(given !== undefined && given < batchesNeeded && { tooFewAllowed: given }),
  };
}
