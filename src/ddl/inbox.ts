import { sentenceCase } from '../model/inputs.ts';
import { printEstimate, printQuantity } from '../units/index.ts';
import { type Cleanup, type Dialect, lockTimeoutSeconds } from './dialect.ts';
import { describeDedupKey } from './message-key.ts';
import { describeProgress } from './progress.ts';
import { dayInSeconds, type DeletedBy, type KeyTable, leastAhead, type PartitionedBy } from './schedule.ts';
import type { DdlPart } from './script.ts';
import { countShards, expiringTable, plainTable, type Plan } from '../model/index.ts';
import { createTable, describeSizing, findTimeColumn } from './table.ts';
import { upgradeCleanup, upgradeDrop } from './upgrade-window.ts';
import { shortenPaths } from '../profile/input-names.ts';

/** A table of dedup keys and its maintenance. */
export function buildInbox(sql: Dialect, plan: Plan, inbox: KeyTable): readonly DdlPart[] {
  const by = inbox.cleanup;
  return by.kind === 'partitions'
    ? [
        buildPartitionedTable(sql, inbox, by),
        buildPartitionMaintenance(sql, plan, inbox, by),
        buildRecovery(sql, inbox),
      ]
    : [buildPlainTable(sql, inbox), buildCleanup(sql, plan, inbox, by)];
}

function nameTable({ table, spec }: KeyTable): string {
  if (table === 'retried_inbox') return 'Dedup table for messages that upstream cannot resend';
  const { label } = spec === expiringTable ? plainTable : spec;
  return sentenceCase(label);
}

function describeWindow({ windowSeconds, insertsPerSecond, missingInput, keepsWindow }: KeyTable): string {
  const planned = `${printQuantity(windowSeconds, 's')} at ${printEstimate(insertsPerSecond, 'row/s')}`;
  if (keepsWindow === true) return `Dedup window: as installed. The plan assumes ${planned}.`;
  const assumption =
    missingInput === undefined
      ? ''
      : ` This window is an assumption: set ${shortenPaths(missingInput)} and print the script again.`;
  return `Dedup window: ${planned}.${assumption}`;
}

const describeSchedule = ({ cleanup, context }: KeyTable): string =>
  `Run every ${printQuantity(cleanup.intervalSeconds, 's')}${countShards(context.profile) > 1 ? ' on every shard' : ''}, outside a transaction.`;

const timeoutNote = `A call fails after waiting ${lockTimeoutSeconds} s for a lock. The next call catches up.`;

const progressNote =
  'Keys expire by the oldest consumed_until in consumer_position. While any partition lags or has not reported its progress, they are retained and the table grows.';

function buildPlainTable(sql: Dialect, inbox: KeyTable): DdlPart {
  return {
    title: nameTable(inbox),
    notes: [describeWindow(inbox), ...describeDedupKey(inbox), ...sql.notes.keys, ...describeSizing(sql, inbox)],
    setup: createTable(sql, inbox),
    application: [],
  };
}

const deadLetterNote = 'The key of a dead letter is retained until its row in dead_record is deleted.';

function buildCleanup(sql: Dialect, plan: Plan, inbox: KeyTable, by: DeletedBy): DdlPart {
  const { table, windowSeconds, followsOffsets } = inbox;
  const cleanup: Cleanup = {
    table,
    timeColumn: findTimeColumn(inbox),
    retentionSeconds: windowSeconds,
    by,
    followsOffsets,
    ...(followsOffsets && { deadLetterKey: inbox.keyColumns.map(({ name }) => name) }),
  };
  return {
    title: `Cleanup of ${table}`,
    notes: [
      ...(followsOffsets ? [`${progressNote} ${deadLetterNote}`] : []),
      `Expected per run: ${printQuantity(Math.ceil(by.rowsDue), 'row')}. A run deletes up to ${by.batchesAllowed} batches of ${by.batch}, and commits each.`,
      ...(by.tooFewAllowed === undefined
        ? []
        : [
            `The profile's batch limit of ${by.tooFewAllowed} per run was raised: keeping up takes ${by.batchesNeeded}.`,
          ]),
      timeoutNote,
    ],
    setup: [sql.cleanup(cleanup)],
    upgrade: upgradeCleanup(sql, inbox, cleanup),
    application: sql.bind([
      {
        name: 'clean',
        query: `clean_${table}`,
        sql: `CALL ${sql.qualify(`clean_${table}`)}(${followsOffsets ? '' : sql.timeParameter('consumed_until')})`,
        notes: [
          describeSchedule(inbox),
          ...(followsOffsets ? [] : describeProgress(plan, inbox)),
          ...sql.notes.cleanup,
        ],
      },
    ]),
  };
}

function buildPartitionedTable(sql: Dialect, inbox: KeyTable, by: PartitionedBy): DdlPart {
  const watermark = sql.qualify(`${inbox.table}_watermark`);
  return {
    title: nameTable(inbox),
    notes: [
      `${describeWindow(inbox)} Each partition covers ${printQuantity(by.lengthSeconds, 's')} of event time (UTC).`,
      `Condition: the event time must be identical in every resend (producer.stableEventTime). ${by.column} is part of the primary key, so a resend with a new timestamp can be applied twice. Take the time from the payload, never from the clock or the broker.`,
      'An event that is published more than one window after its event time can find its partition dropped. It then becomes a dead letter, even if it is new.',
      'The watermark records how far partitions have been dropped. No partition is created below it. Lower it only to reprocess messages, after you have emptied the table.',
      ...sql.partitions.tableNotes,
      ...describeDedupKey(inbox),
      ...sql.notes.keys,
      ...describeSizing(sql, inbox),
    ],
    setup: [
      ...createTable(sql, inbox),
      `CREATE TABLE ${watermark} (
  id ${sql.types.integer} PRIMARY KEY CHECK (id = 1),
  dropped_before ${sql.types.time} NOT NULL
${sql.endOfTable}`,
      `INSERT INTO ${watermark} VALUES (1, '${sql.partitions.initialWatermark}')`,
    ],
    application: [],
  };
}

/**
 * Says when partitions expire, so that backups can be scheduled between the drops. Returns nothing for an upgrade that
 * keeps the installed window, because the times depend on that unknown window.
 */
function describeExpiry({ windowSeconds, keepsWindow }: KeyTable, { lengthSeconds }: PartitionedBy): readonly string[] {
  if (keepsWindow === true) return [];
  const time = new Date(1000 * (windowSeconds % lengthSeconds)).toISOString().slice(11, 16);
  const every = `every ${lengthSeconds === dayInSeconds ? 'day' : printQuantity(lengthSeconds, 's')}`;
  const when = dayInSeconds % lengthSeconds === 0 ? `${every}, counted from ${time} UTC` : every;
  return [`A partition expires ${when}, or later while consumers lag.`];
}

function buildPartitionMaintenance(sql: Dialect, plan: Plan, inbox: KeyTable, by: PartitionedBy): DdlPart {
  const { partitions, bind, call, now } = sql;
  const routines = partitions.routines(inbox, by);
  const { table, followsOffsets } = inbox;
  const make = call(`make_${table}_partitions(${now})`);
  return {
    title: `Partition maintenance of ${table}`,
    notes: [...partitions.maintenanceNotes, timeoutNote],
    setup: [...routines, make],
    // The first routine creates one partition. The last two are make_<table>_partitions and drop_<table>_partitions.
    upgrade: [
      ...routines.slice(0, 1).flatMap(sql.replaceRoutine),
      ...(by.ahead > leastAhead ? routines.slice(-2, -1).flatMap(sql.replaceRoutine) : []),
      ...routines.slice(-1).flatMap((drop) => upgradeDrop(sql, inbox, drop)),
    ],
    application: bind([
      {
        name: 'make',
        query: `make_${table}_partitions`,
        sql: make,
        notes: [`${describeSchedule(inbox)} Keeps ${by.ahead} future partitions ready.`],
      },
      {
        name: 'drop',
        query: `drop_${table}_partitions`,
        sql: call(`drop_${table}_partitions(${followsOffsets ? '' : sql.timeParameter('consumed_until')})`),
        notes: [
          `${describeSchedule(inbox)} The planned peak size assumes that a partition is dropped as soon as it expires.`,
          ...describeExpiry(inbox, by),
          ...(followsOffsets ? [progressNote] : describeProgress(plan, inbox)),
        ],
      },
    ]),
  };
}

function buildRecovery({ partitions, bind, call, timeParameter }: Dialect, { table }: KeyTable): DdlPart {
  return {
    title: `Missing partition of ${table}`,
    notes: [
      `${partitions.missingError} does not mean that a message is too old: its partition may not have been created yet. The consumer rolls back and makes this call outside a transaction. Grant its role EXECUTE on the routine.`,
    ],
    setup: [],
    application: bind([
      {
        name: 'ensure',
        query: `ensure_${table}_partition`,
        hasResult: true,
        sql: call(`ensure_${table}_partition(${timeParameter('event_time')})`, 'state'),
        notes: [
          "'ready': the partition now exists. Retry the message.",
          "'expired': the event is older than the watermark and may already have been applied. Dead-letter it. If a review shows that it was not, redrive it with the time of that review as its event time.",
          "'invalid': the event time is NULL or not finite. Dead-letter the message.",
          'Any error: retry later. Do not acknowledge or dead-letter the message.',
        ],
      },
    ]),
  };
}
