import type { RelayColumn } from '../model/index.ts';
import { printQuantity } from '../units/index.ts';
import type { Dialect } from './dialect.ts';
import type { OutboxDesign } from './outbox-design.ts';
import { buildRelay } from './relay.ts';
import type { DdlPart } from './script.ts';
import { addRequiredColumn } from './upgrade.ts';

/** The producer's outbox table, its relay and its cleanup. */
export const buildOutbox = (sql: Dialect, outbox: OutboxDesign): readonly DdlPart[] => [
  buildTable(sql, outbox),
  ...(outbox.mark === undefined ? [] : [buildRelay(sql, outbox)]),
  ...(outbox.mark === 'delete' ? [] : [buildCleanup(sql, outbox)]),
];

function buildTable(sql: Dialect, outbox: OutboxDesign): DdlPart {
  const { types, relay } = sql;
  const { keyColumns, furtherColumns, relayColumns, mark } = outbox;
  const table = sql.qualify('outbox');
  const keys = keyColumns.map(({ name }) => name);
  const definitions: Readonly<Record<RelayColumn['name'], string>> = {
    sequence_number: types.sequence,
    claimed_until: types.time,
    published_at: types.time,
    topic: `${types.label} NOT NULL`,
    record_key: types.label,
    payload: `${types.payload} NOT NULL`,
  };
  const items = [
    ...keyColumns.map((column) => `${column.name} ${types.key(column, keyColumns)} NOT NULL`),
    `created_at ${types.time} NOT NULL DEFAULT ${sql.insertedAt}`,
    ...furtherColumns.map((column) => `${column.name} ${types.value(column)}`),
    ...relayColumns.map(({ name }) => `${name} ${definitions[name]}`),
    `PRIMARY KEY (${keys.join(', ')})`,
    ...(mark === undefined ? [] : relay.inlineIndexes),
  ];
  const indexes =
    mark === undefined ? [`CREATE INDEX outbox_created_at ON ${table} (created_at)`] : relay.indexes(mark === 'update');
  const written = [...keys, 'topic', 'record_key', 'payload'];
  return {
    title: 'Outbox table',
    notes: describeTable(outbox),
    setup: [
      `CREATE TABLE ${table} (\n  ${items.join(',\n  ')}\n${sql.endOfTable}`,
      ...indexes,
      ...sql.tuneForDeletes('outbox'),
    ],
    upgrade: [
      ...addRequiredColumn(table, 'topic', types.label),
      ...relayColumns
        .filter(({ name }) => name === 'record_key' || name === 'claimed_until')
        .map(({ name }) => `ALTER TABLE ${table} ADD ${name} ${definitions[name]}`),
      ...(mark === undefined ? [] : [...relay.addSequence(keys.join(', '), mark === 'update'), ...indexes]),
    ],
    application: sql.bind([
      {
        name: 'write event',
        sql: `INSERT INTO ${table} (${written.join(', ')}) VALUES (${written.map((name) => `:${name}`).join(', ')})`,
        notes: [
          'Run in the same transaction as the business change, after the row of the entity is locked or updated. Events with one record key then commit in order.',
        ],
      },
    ]),
  };
}

function describeTable({ mark, asksForPartitions, keyColumns }: OutboxDesign): readonly string[] {
  const notes = [
    "Create this in the producer's database. An event's id must never change: consumers use it to detect duplicates.",
  ];
  if (asksForPartitions) {
    notes.push(
      'The profile requests partitions, but this table uses deletes: an old partition could still hold an unpublished event.',
    );
  }
  if (mark === 'update') {
    notes.push(
      'Marking an event as published leaves a dead row version and index entries until vacuum or purge removes them.',
    );
  }
  if (mark === undefined) {
    notes.push(
      `For Debezium's outbox event router, set table.field.event.id=${keyColumns.at(-1)?.name}, table.field.event.key=record_key, route.by.field=topic and route.topic.replacement=\${routedByValue}. Use io.debezium.converters.BinaryDataConverter for the value.`,
    );
  }
  return notes;
}

function buildCleanup(sql: Dialect, { mark, retentionSeconds, rowsLeaveBy: by }: OutboxDesign): DdlPart {
  const timeColumn = mark === 'update' ? 'published_at' : 'created_at';
  return {
    title: 'Cleanup of outbox',
    notes: [
      `Published events are retained for ${printQuantity(retentionSeconds, 's')}. A backlog that is published at once also expires at once.`,
    ],
    setup: [sql.cleanup({ table: 'outbox', timeColumn, retentionSeconds, by, followsOffsets: false })],
    application: sql.bind([
      {
        name: 'clean outbox',
        sql: `CALL ${sql.qualify('clean_outbox')}(${sql.now})`,
        notes: [`Run every ${printQuantity(by.intervalSeconds, 's')}, outside a transaction.`],
      },
    ]),
  };
}
