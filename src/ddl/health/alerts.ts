import {
  type Plan,
  rowSizeBasis,
  storeOf,
  type TableSpec,
  consumerOutboxTable,
  findLaterCall,
  isOutbox,
} from '../../model/index.ts';
import { quantity } from '../../model/inputs.ts';
import { printQuantity } from '../../units/index.ts';
import type { Dialect } from '../dialect.ts';
import { dayInSeconds, readMetric, type SqlTable } from '../schedule.ts';
import type { Side } from '../schema.ts';
import {
  type HealthColumn,
  selectBytes,
  selectCheckTime,
  selectDeadLetters,
  selectFuturePartitions,
  selectInserts,
  selectOldest,
  selectOutboxAge,
  selectProgressAge,
  selectStuckClaims,
  selectOverdueCall,
  selectParkedCalls,
} from './columns.ts';
import {
  countDatabases,
  limitClaimAge,
  limitDropDelay,
  limitLag,
  limitOutage,
  limitOutboxAge,
  limitRate,
  limitSize,
} from './limits.ts';
import { findPartitioning, type GrowingTable, listGrowingTables } from './tables.ts';

/** A Prometheus alert on columns of the health query. */
export interface Alert {
  readonly name: string;
  readonly severity: 'warning' | 'critical';
  /** Tells apart the alerts of one name. */
  readonly labels: Readonly<Record<string, string>>;
  /** @param select gives the selector of a column's series, and so adds the column to the query */
  readonly condition: (select: (column: HealthColumn) => string) => string;
  readonly forSeconds: number;
  readonly summary: string;
  /** Where the threshold comes from, and what follows if nobody acts. */
  readonly description: string;
}

interface Context {
  readonly plan: Plan;
  readonly sql: Dialect;
  readonly side: Side;
}

const printTime = (seconds: number): string => printQuantity(seconds, 's');

const perShard = (plan: Plan, spec: TableSpec): string => (countDatabases(plan, spec) > 1 ? ' on one shard' : '');

export function printDuration(seconds: number): string {
  const units = Object.entries({ d: dayInSeconds, h: 3600, m: 60 });
  const [unit, length] = units.find(([, each]) => seconds > 0 && seconds % each === 0) ?? ['s', 1];
  return `${seconds / length}${unit}`;
}

function watchLag({ plan, sql, side }: Context): Alert | undefined {
  const limit = side === 'consumer' ? limitLag(plan) : undefined;
  if (limit === undefined) return undefined;
  const outage = quantity(plan.profile, 'horizons.outage') ?? 0;
  return {
    name: 'DedupConsumerBehind',
    severity: 'critical',
    labels: {},
    condition: (select) => `${select(selectProgressAge(sql))} > ${limit}`,
    forSeconds: 120,
    summary: `A partition is more than ${printTime(limit)} behind, or has not reported its progress.`,
    description: `No key expires until it catches up. The disk is sized for ${outage > 0 ? `an outage of ${printTime(outage)}` : 'no outage'} (horizons.outage).`,
  };
}

const watchDeadLetters = ({ sql }: Context): Alert => ({
  name: 'DedupDeadLetters',
  severity: 'warning',
  labels: {},
  condition: (select) => `${select(selectDeadLetters(sql))} > 0`,
  forSeconds: 0,
  summary: 'dead_record has messages that were not applied.',
  description: 'Their offsets have advanced, so they cause no lag. They stay unapplied until you redrive them.',
});

const missedRuns = 10;

function watchCleanup({ plan, sql, side }: Context, table: GrowingTable): Alert | undefined {
  const { expiry } = table;
  const oldest = expiry && selectOldest(sql, table, expiry);
  if (expiry === undefined || oldest === undefined) return undefined;
  const { windowSeconds, cleanup, follows } = expiry;
  // With `passed-progress`, the cleanup job counts the window back from the consumers' progress: the time up to which
  // every message has been processed. It correctly deletes nothing while consumers are down, so allow for an outage.
  const outage = follows === 'passed-progress' ? (limitOutage(plan) ?? 0) : 0;
  // A running backup can delay dropping a partition, so allow for that too.
  const backupDelay =
    follows === 'passed-progress' && cleanup.kind === 'partitions'
      ? limitDropDelay(plan, windowSeconds, cleanup.lengthSeconds)
      : 0;
  const slack = Math.ceil(Math.max(300, missedRuns * cleanup.intervalSeconds, outage, backupDelay));
  return {
    name: 'DedupCleanupStalled',
    severity: 'warning',
    labels: { table: table.table },
    condition: (select) => {
      const lag = follows === 'offsets' ? ` - ${select(selectProgressAge(sql))}` : '';
      const age = `${select(selectCheckTime(sql, side))}${lag}\n  - ${select(oldest)}`;
      // Also require the oldest row to stay the same. A cleanup that is draining a backlog is late, but has not
      // stalled.
      return `${age} > ${Math.ceil(windowSeconds) + slack}\nand changes(${select(oldest)}[${printDuration(slack)}]) == 0`;
    },
    forSeconds: Math.ceil(Math.max(300, 2 * cleanup.intervalSeconds)),
    summary: `Rows of ${table.table} that expired more than ${printTime(slack)} ago are not being removed.`,
    description: `The cleanup job has stopped${follows === 'passed-progress' ? ', or the progress that it passes stands still' : ''}. The table grows without limit.`,
  };
}

function watchSize({ plan, sql }: Context, spec: TableSpec, tables: readonly GrowingTable[]): Alert | undefined {
  const limit = limitSize(plan, spec);
  if (limit === undefined) return undefined;
  const isGuessed =
    !isOutbox(spec.role) && (storeOf(plan.profile).id !== sql.store.id || rowSizeBasis(plan.profile) === 'assumed');
  return {
    name: 'DedupTableTooLarge',
    severity: 'warning',
    labels: { table: spec.name },
    condition: (select) => `${select(selectBytes(sql, spec.name, tables))} > ${limit}`,
    forSeconds: 900,
    summary: `${spec.name} takes more than ${printQuantity(limit, 'B')}${perShard(plan, spec)}.`,
    description: `The table has outgrown its planned size.${isGuessed ? ' That size uses a row size that was neither calculated for this database nor measured.' : ''}`,
  };
}

function watchRate({ plan, sql }: Context, spec: TableSpec, tables: readonly GrowingTable[]): Alert | undefined {
  const planned = (readMetric(plan, spec, 'insertsPerSecond') ?? 0) / countDatabases(plan, spec);
  const limit = limitRate(plan, planned);
  const inserts = limit === undefined ? undefined : selectInserts(sql, spec.name, tables, planned);
  if (limit === undefined || inserts === undefined) return undefined;
  // Average over a whole week. Weekday traffic is above the planned mean, so a shorter range would raise false alerts.
  const range = 7 * dayInSeconds;
  return {
    name: 'DedupThroughputAbovePlan',
    severity: 'warning',
    labels: { table: spec.name },
    condition: (select) => {
      const series = `${select(inserts)}[${printDuration(range)}]`;
      return inserts.isCounter
        ? `rate(${series}) > ${limit}`
        : `avg_over_time(${series}) > ${limit}\nand ${select(inserts)} offset ${printDuration(range)}`;
    },
    forSeconds: 3600,
    summary: `Inserts into ${spec.name} average more than ${printQuantity(limit, 'row/s')} over ${printTime(range)}${perShard(plan, spec)}.`,
    description: 'That is the planned rate plus provision.headroom. Sizes, load and cost are out of date.',
  };
}

function watchPartitions({ sql }: Context, table: GrowingTable): Alert | undefined {
  const by = findPartitioning(table);
  if (by === undefined) return undefined;
  // Warn when fewer than half of the future partitions are left. With daily and with hourly partitions, that leaves up
  // to a day to react, counting the current partition.
  const half = Math.ceil(by.ahead / 2);
  return {
    name: 'DedupPartitionMissing',
    severity: 'warning',
    labels: { table: table.table },
    condition: (select) => {
      const future = select(selectFuturePartitions(sql, table, by));
      // The maintenance routines that dedup-planner 0.6.0 generated keep only two future partitions. So that they raise
      // no permanent alert, warn early only if the table recently had more than `half`.
      const most = `max_over_time(${future}[${printDuration(by.ahead * by.lengthSeconds)}])`;
      return `${future} < 1${half > 1 ? `\nor (${future} < ${half}\n  and ${most} > ${half})` : ''}`;
    },
    forSeconds: 300,
    summary: `${table.table} has ${half > 1 ? `fewer than ${half}` : 'none'} of its ${by.ahead} future partitions.`,
    description: 'Partition maintenance has stopped. Consumers will have to create partitions themselves.',
  };
}

function watchOutbox({ plan, sql }: Context, table: GrowingTable): Alert | undefined {
  const limit = table.spec.role === 'outbox' ? limitOutboxAge(plan) : undefined;
  if (limit === undefined) return undefined;
  return {
    name: 'DedupOutboxEventOld',
    severity: 'critical',
    labels: {},
    condition: (select) => `${select(selectOutboxAge(sql, table))} > ${limit}`,
    forSeconds: 120,
    summary: `An event has waited in the outbox for more than ${printTime(limit)}.`,
    description:
      'The relay has stopped or cannot keep up. If it stops for longer than outbox.outage, a republished event can be applied twice.',
  };
}

/** A row of the consumer's outbox is taken within a poll, so this much later its workers or its relay are behind. */
const overdueSeconds = 120;

function watchConsumerOutbox({ plan, sql }: Context, table: GrowingTable): Alert | undefined {
  if (table.spec !== consumerOutboxTable) return undefined;
  const isCall = findLaterCall(plan.profile) === 'call';
  return {
    name: 'DedupConsumerOutboxBehind',
    severity: 'critical',
    labels: {},
    condition: (select) => `${select((isCall ? selectOverdueCall : selectOutboxAge)(sql, table))} > ${overdueSeconds}`,
    forSeconds: 120,
    summary: `A row of ${table.table} has been due for more than ${printTime(overdueSeconds)}.`,
    description: `${isCall ? 'The workers have' : 'The relay has'} stopped or cannot keep up. The messages are acknowledged, so the source shows no lag.`,
  };
}

function watchParkedCalls({ plan, sql }: Context, table: GrowingTable): Alert | undefined {
  if (table.spec !== consumerOutboxTable || findLaterCall(plan.profile) !== 'call') return undefined;
  return {
    name: 'DedupCallsParked',
    severity: 'warning',
    labels: {},
    condition: (select) => `${select(selectParkedCalls(sql, table))} > 0`,
    forSeconds: 0,
    summary: `${table.table} has calls that no worker retries.`,
    description:
      'They were refused, or used up their attempts. Look each up at the provider, and then complete or retry it.',
  };
}

function watchClaims({ plan, sql }: Context, table: GrowingTable): Alert | undefined {
  const limit = limitClaimAge(plan, table.spec);
  const stuck = limit === undefined ? undefined : selectStuckClaims(sql, table, limit);
  if (limit === undefined || stuck === undefined) return undefined;
  return {
    name: 'DedupClaimStuck',
    severity: 'warning',
    labels: { table: table.table },
    // The health query counts a stuck claim for only two minutes, so keep the alert firing for an hour.
    condition: (select) => `max_over_time(${select(stuck)}[1h]) > 0`,
    forSeconds: 0,
    summary: `In the last hour, a claim was still open after ${printTime(limit)}.`,
    description: 'It expired, and no delivery took it over. Its effect may or may not have happened.',
  };
}

function watchExporter({ sql, side }: Context, databases: number): Alert {
  return {
    name: 'DedupDataMissing',
    severity: 'warning',
    labels: { side },
    condition: (select) => {
      const checked = select(selectCheckTime(sql, side));
      const shards = databases > 1 ? `\nor count by (profile) (${checked}) < ${databases}` : '';
      // An exporter can keep serving its last result after the query has started to fail.
      return `absent(${checked})\nor time() - ${checked} > 300${shards}`;
    },
    forSeconds: 300,
    summary: `The health query of the ${side}'s database has no recent result.`,
    description: 'The other alerts for this database cannot fire.',
  };
}

/** The alerts that fit the tables of one database. */
export function listAlerts(plan: Plan, sql: Dialect, side: Side, tables: readonly SqlTable[]): readonly Alert[] {
  const context = { plan, sql, side };
  const alerts = tables.flatMap((table) => {
    if (table.spec.role === 'offsets') return [watchDeadLetters(context)];
    const growing = listGrowingTables(plan, table);
    if (growing.length === 0) return [];
    const each = [
      watchOutbox,
      watchConsumerOutbox,
      watchParkedCalls,
      watchClaims,
      watchCleanup,
      watchPartitions,
    ].flatMap((watch) => growing.map((one) => watch(context, one)));
    return [...each, watchSize(context, table.spec, growing), watchRate(context, table.spec, growing)];
  });
  const found = [watchLag(context), ...alerts].filter((alert) => alert !== undefined);
  const databases = Math.max(...tables.map(({ spec }) => countDatabases(plan, spec)));
  return found.length === 0 ? [] : [...found, watchExporter(context, databases)];
}
