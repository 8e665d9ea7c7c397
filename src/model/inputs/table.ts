import type { InputDeclaration } from './input.ts';

/** An existing table, column by column, and what its database reports about it. */
export const declaredTable = {
  'inbox.table.columns': {
    kind: 'records',
    fields: ['name', 'type', 'length', 'nulls', 'values', 'default', 'at'],
    label: 'table columns',
    note: 'Every column of an existing table, in order, with its SQL type. Replaces inbox.key.type, inbox.columns and inbox.indexes.',
    example: '[{name: id, type: bigserial}, {name: message_id, type: varchar(255), length: 36}]',
  },
  'inbox.table.indexes': {
    kind: 'records',
    fields: ['columns', 'kind', 'include', 'rows', 'where', 'equalNulls', 'at'],
    label: 'table indexes',
    note: 'Every index on inbox.table.columns, including the primary key. No other index is counted.',
    example: '[{columns: id, kind: primary}, {columns: message_id, kind: unique}]',
  },
  'inbox.table.overrides': {
    kind: 'records',
    fields: ['name', 'length', 'nulls', 'values'],
    label: 'column overrides',
    note: 'Average lengths, NULL fractions and value patterns for columns that are read with --from.',
    example: '[{name: message_id, length: 26}]',
  },
  'inbox.table.key': {
    kind: 'text',
    label: 'key column',
    note: 'The column that identifies a message. By default it is inferred from names and unique indexes.',
    example: 'message_id',
  },
  'inbox.table.storage': {
    kind: 'choice',
    choices: ['durable', 'unlogged', 'non-transactional'],
    label: 'table storage',
    note: 'Whether the table is durable, is emptied by a crash, or uses an engine without transactions.',
  },
  'inbox.measured.deletedRows': {
    kind: 'quantity',
    unit: 'row',
    label: 'measured deletes',
    note: 'Rows deleted since the statistics were reset. With 0, the table may still be filling.',
    example: '40M',
    whole: true,
  },
  'inbox.measured.deadRows': {
    kind: 'quantity',
    unit: 'row',
    label: 'measured dead rows',
    note: 'Row versions that wait for a vacuum.',
    example: '2M',
    whole: true,
  },
  'inbox.measured.retention': {
    kind: 'quantity',
    unit: 's',
    label: 'measured retention',
    note: 'Time between the oldest and the newest row. It is the dedup window unless one is stated.',
    example: '10 d',
    positive: true,
  },
  'inbox.measured.insertRate': {
    kind: 'quantity',
    unit: 'row/s',
    label: 'measured insert rate',
    note: 'Mean rate at which the rows in the table were inserted.',
    example: '200/s',
    positive: true,
  },
  'inbox.measured.lastId': {
    kind: 'quantity',
    unit: '1',
    label: 'ids used',
    note: 'How many values of the auto-increment column have been used.',
    example: '1500M',
    whole: true,
  },
} as const satisfies Record<string, InputDeclaration>;
