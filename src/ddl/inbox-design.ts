import type { FigureId } from '../generated/ids.ts';
import { choice, type Column, type Profile, quantity } from '../model/inputs.ts';
import { furtherColumns, keyColumns, partitionLength, type Plan, shortWindowCleanup } from '../model/index.ts';

export const dayInSeconds = 86_400;

export interface NamedColumn extends Column {
  readonly name: string;
}

/** Retention by dropping event-time partitions. */
export interface PartitionedBy {
  readonly kind: 'partitions';
  /** `event_date` for partitions of whole days. */
  readonly column: 'event_date' | 'event_slot';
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

/** A table of dedup keys. */
export interface InboxDesign {
  readonly table: 'inbox' | 'retried_inbox';
  /** With several handlers, the handler comes first. */
  readonly keyColumns: readonly NamedColumn[];
  readonly furtherColumns: readonly NamedColumn[];
  readonly windowSeconds: number;
  /** The input that would determine the window, if the window had to be assumed. */
  readonly missingInput?: string;
  /** The plan counts on other messages skipping the table. */
  readonly resendableOnly?: boolean;
  readonly insertsPerSecond: number;
  readonly rowsLeaveBy: PartitionedBy | DeletedBy;
  /** Keys expire by the progress that is stored with the offsets. */
  readonly followsOffsets: boolean;
}

/** The inbox table or time-partitioned inbox of a plan. */
export function inboxDesign({ profile, figures, selected }: Plan): InboxDesign {
  const windowSeconds = Math.ceil(figures.get('window.requested')?.value ?? 7 * dayInSeconds);
  const insertsPerSecond = figures.get('inbox.insertsPerSecond')?.value ?? 0;
  const rowsLeaveBy = selected.parts.includes('drop-partitions')
    ? partitions(partitionLength(profile), windowSeconds)
    : deletes(profile, insertsPerSecond);
  return {
    table: 'inbox',
    ...nameColumns(profile),
    windowSeconds,
    insertsPerSecond,
    rowsLeaveBy,
    followsOffsets: false,
  };
}

/** The short-window dedup table that accompanies stored offsets. */
export interface NarrowCheckDesign extends InboxDesign {
  /** A second table for messages that upstream cannot resend, if their keys may expire sooner. */
  readonly others?: InboxDesign;
}

/** Covers upstream resends, outbox relay restarts and, without an idempotent producer, producer retries. */
export function narrowCheckDesign({ profile, figures, shortWindow }: Plan): NarrowCheckDesign {
  const figure = (id: FigureId): number | undefined => figures.get(id)?.value;
  const perSecond = figure('narrowCheck.insertsPerSecond') ?? 0;
  const share = quantity(profile, 'producer.upstreamShare') ?? 1;
  const [planned, other] = [figure('narrowCheck.window'), figure('narrowCheck.otherWindow')];
  const known =
    (figure('horizon.upstream') ?? 0) +
    (other ?? figure('narrowCheck.transitDelay') ?? figure('narrowCheck.relayDelay') ?? 0);
  const window = planned ?? dayInSeconds + known;
  const open = [...(shortWindow?.missing ?? []), ...(shortWindow?.assumed ?? [])];
  const design = (seconds: number, rate: number): InboxDesign => ({
    ...designShortWindow(profile, seconds, rate),
    ...(open.length > 0 && { missingInput: open.join(' and ') }),
  });
  if (planned === undefined || other === undefined || other >= window || share === 1) {
    return { ...design(window, perSecond), resendableOnly: (figure('narrowCheck.share') ?? 1) < 1 };
  }
  return {
    ...design(window, share * perSecond),
    others: { ...design(other, (1 - share) * perSecond), table: 'retried_inbox' },
  };
}

function designShortWindow(profile: Profile, window: number, insertsPerSecond: number): InboxDesign {
  const windowSeconds = Math.ceil(window);
  // The plan allows a key to outlive its window by a tenth. It waits for a progress report and then for a cleanup run.
  const slack = windowSeconds / 10;
  const rowsLeaveBy =
    shortWindowCleanup(profile) === 'drop-partitions'
      ? partitions(Math.max(1, Math.ceil(slack)), windowSeconds)
      : deletes(profile, insertsPerSecond, roundInterval(slack / 2));
  return {
    table: 'inbox',
    ...nameColumns(profile),
    windowSeconds,
    insertsPerSecond,
    rowsLeaveBy,
    followsOffsets: true,
  };
}

/** Whole seconds, from one second to one minute. */
const roundInterval = (seconds: number): number => Math.min(60, Math.max(1, Math.floor(seconds)));

/** How long a stalled consumer may hold its locks. */
export interface PauseLimit {
  readonly seconds: number;
}

/** Half of a queue's visibility timeout, so that the redelivery finds the lock free; at most 5 s. */
export function pauseLimit({ profile }: Plan): PauseLimit {
  const lease = choice(profile, 'source.kind') === 'queue' ? quantity(profile, 'source.lease') : undefined;
  return { seconds: Math.min(5, (lease ?? Infinity) / 2) };
}

function nameColumns(profile: Profile): Pick<InboxDesign, 'keyColumns' | 'furtherColumns'> {
  const columns = keyColumns(profile);
  const handlers = quantity(profile, 'workload.handlers') ?? 1;
  return {
    keyColumns: [
      ...(handlers > 1 ? [{ name: 'handler', type: 'text' as const, length: 60 }] : []),
      ...columns.map((column, index) => ({ ...column, name: columns.length > 1 ? `key_${index + 1}` : 'message_key' })),
    ],
    furtherColumns: furtherColumns(profile).map((column, index) => ({ ...column, name: `column_${index + 1}` })),
  };
}

function partitions(lengthSeconds: number, windowSeconds: number): PartitionedBy {
  return {
    kind: 'partitions',
    column: lengthSeconds % dayInSeconds === 0 ? 'event_date' : 'event_slot',
    lengthSeconds,
    intervalSeconds: roundInterval(lengthSeconds / 10),
    // PostgreSQL creates them in one transaction, and thousands would exhaust its lock table.
    behind: Math.min(31, Math.ceil(windowSeconds / lengthSeconds)),
    ahead: 2,
  };
}

/** Sizes the batches so that cleanup keeps up with the inserts. */
export function deletes(
  profile: Profile,
  insertsPerSecond: number,
  intervalSeconds = quantity(profile, 'inbox.retention.interval') ?? 60,
): DeletedBy {
  const batch = Math.max(1, Math.round(quantity(profile, 'inbox.retention.batch') ?? 5000));
  const rowsDue = insertsPerSecond * intervalSeconds;
  const batchesNeeded = Math.max(1, Math.ceil(rowsDue / batch));
  const given = quantity(profile, 'inbox.retention.batchesPerRun');
  // A scheduler with a resolution of one minute must still keep up.
  const batchesPerMinute = Math.ceil((insertsPerSecond * 60) / batch);
  return {
    kind: 'deletes',
    batch,
    intervalSeconds,
    rowsDue,
    batchesNeeded,
    // With twice the need, a backlog drains as fast as it grew.
    batchesAllowed: Math.max(2 * batchesNeeded, 2 * batchesPerMinute, Math.round(given ?? 0)),
    ...(given !== undefined && given < batchesNeeded && { tooFewAllowed: given }),
  };
}
