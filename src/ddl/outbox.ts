import { printQuantity } from '../units/index.ts';
import type { Cleanup, Dialect } from './dialect.ts';
import { buildRelay, readRelay } from './relay.ts';
import type { DdlPart } from './script.ts';
import { addColumn } from './upgrade.ts';
import { cleanupOf, markedBy, type Plan } from '../model/index.ts';
import { dayInSeconds, deletes, readMetric, type SqlTable } from './schedule.ts';
import { createIndexes, createTable, describeSizing, listNames, printColumn } from './table.ts';

/** The producer's outbox table, its relay and its cleanup. */
export function buildOutbox(sql: Dialect, plan: Plan, outbox: SqlTable): readonly DdlPart[] {
  const relay = readRelay(plan.profile);
  return [
    buildTable(sql, outbox),
    ...(relay === undefined ? [] : [buildRelay(sql, outbox, relay)]),
    ...(relay?.mark === 'delete' ? [] : [buildOutboxCleanup(sql, plan, outbox)]),
  ];
}

function buildTable(sql: Dialect, outbox: SqlTable): DdlPart {
  const { layout } = outbox;
  const table = sql.qualify(outbox.table);
  const keys = listNames(layout.primaryKey);
  const content = ['topic', 'record_key', 'payload'];
  const values = [...layout.primaryKey.map((column) => sql.keyParameter(column)), ...content.map((name) => `:${name}`)];
  return {
    title: 'Outbox table',
    notes: [...describeTable(outbox), ...describeSizing(sql, outbox)],
    setup: createTable(sql, outbox),
    upgrade: upgradeTable(sql, outbox),
    application: sql.bind([
      {
        name: 'write event',
        sql: `INSERT INTO ${table} (${[...keys, ...content].join(', ')}) VALUES (${values.join(', ')})`,
        notes: [
          'Run in the same transaction as the business change, after the row of the entity is locked or updated. Events with one record key then commit in order.',
        ],
      },
    ]),
  };
}

function upgradeTable(sql: Dialect, outbox: SqlTable): readonly string[] {
  const { table, layout, context } = outbox;
  const { alter, addRequiredColumn, addSequence, resumeColumn, resumeIndex } = sql.migration;
  const mark = markedBy(context.profile);
  return addColumn(sql, table, 'topic', [
    ...layout.columns
      .filter(({ name }) => name === 'record_key' || name === 'claimed_until')
      .flatMap((column) => resumeColumn(table, column.name, [alter(table, `ADD ${printColumn(sql, layout, column)}`)])),
    ...(mark === undefined
      ? []
      : [
          ...addSequence(listNames(layout.primaryKey).join(', '), mark === 'update'),
          ...createIndexes(sql, withoutStatedIndexes(outbox)).map(({ name, create }) =>
            resumeIndex(table, name, create),
          ),
        ]),
    ...addRequiredColumn(table, 'topic', sql.types.label),
  ]);
}

/**
 * Leaves out the indexes that the profile adds, because an upgrade replaces only the relay's indexes. These are on
 * the relay's own columns, such as `published_at`, whose `use` is 'value'.
 */
function withoutStatedIndexes(outbox: SqlTable): SqlTable {
  const indexes = outbox.layout.indexes.filter(({ columns }) => columns.every(({ use }) => use === 'value'));
  return { ...outbox, layout: { ...outbox.layout, indexes } };
}

function describeTable({ spec, layout, context: { profile } }: SqlTable): readonly string[] {
  const mark = markedBy(profile);
  const notes = [
    "Create this in the producer's database. An event's id must never change: consumers use it to detect duplicates.",
  ];
  if (cleanupOf(profile, spec) === 'drop-partitions') {
    notes.push(
      'The profile requests partitions, but this table uses deletes: an old partition could still hold an unpublished event. Set outbox.retention.kind to delete to size this table.',
    );
  }
  if (mark === 'update') {
    notes.push(
      'Marking an event as published leaves a dead row version and index entries until vacuum or purge removes them.',
    );
  }
  if (mark === undefined) {
    notes.push(
      `For Debezium's outbox event router, set table.field.event.id=${layout.primaryKey.at(-1)?.name}, table.field.event.key=record_key and route.by.field=topic. Set route.topic.replacement to its default without the prefix "outbox.event.". Use io.debezium.converters.BinaryDataConverter for the value.`,
    );
  }
  return notes;
}

export const scheduleOutbox = (plan: Plan, { table, spec, context, layout }: SqlTable): Cleanup => ({
  table,
  timeColumn:
    listNames(layout.columns).find((name) => name === 'published_at' || name === 'completed_at') ?? 'created_at',
  retentionSeconds: readMetric(plan, spec, 'window') ?? dayInSeconds,
  by: deletes(context, readMetric(plan, spec, 'insertsPerSecond') ?? 0),
  followsOffsets: false,
});

export function buildOutboxCleanup(sql: Dialect, plan: Plan, outbox: SqlTable): DdlPart {
  const { table, spec } = outbox;
  const isAssumed = spec.role === 'outbox' && readMetric(plan, spec, 'window') === undefined;
  const cleanup = scheduleOutbox(plan, outbox);
  const { retentionSeconds, by } = cleanup;
  return {
    title: `Cleanup of ${table}`,
    notes: [
      `${cleanup.timeColumn === 'completed_at' ? 'Completed calls' : 'Published events'} are retained for ${printQuantity(retentionSeconds, 's')}. A backlog that is sent at once also expires at once.`,
      ...(isAssumed
        ? ['This retention is an assumption, and the plan does not count those rows: set outbox.rowRetention.']
        : []),
    ],
    setup: [sql.cleanup(cleanup)],
    upgrade: isAssumed ? [] : sql.replaceCleanup(cleanup),
    application: sql.bind([
      {
        name: `clean ${table}`,
        sql: `CALL ${sql.qualify(`clean_${table}`)}(${sql.now})`,
        notes: [`Run every ${printQuantity(by.intervalSeconds, 's')}, outside a transaction.`, ...sql.notes.cleanup],
      },
    ]),
  };
}
