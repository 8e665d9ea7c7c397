// Prints the SQL for the unique-key design, which stores the dedup key in the business row instead of an inbox.
// Throughout this file, `row` describes the user's table that holds those rows.
import type { Plan } from '../model/index.ts';
import { type Dialect, printKeyCheck } from './dialect.ts';
import { commit, recordLaterCall } from './effects.ts';
import {
  describeDedupKey,
  describeInvalidKey,
  describeKeyForms,
  findKeyCheck,
  listUnsetValues,
  unsetPhrase,
} from './message-key.ts';
import { describeRowBatch, layOutRow, listRowConditions } from './row.ts';
import type { KeyTable } from './schedule.ts';
import { pauseLimit } from './schedule.ts';
import type { DdlPart, WrittenStatement } from './script.ts';
import { listNames, printColumn, printType } from './table.ts';
import { insertKey, whereKey } from './transactions.ts';

/** Tells the user which invalid keys the handler must reject, because a migrated table would accept them. */
function describeUncheckedKeys({ migration }: Dialect, row: KeyTable): string {
  if (migration.checksOnline) return 'The constraint rejects an empty key, but your handler must reject a missing one.';
  const unset = listUnsetValues(row).includes('0') ? ' or 0' : `, ${unsetPhrase}`;
  return `Adding a CHECK constraint would block writes, so your handler must reject a key that is missing${unset}.`;
}

function buildTable(sql: Dialect, plan: Plan, row: KeyTable): DdlPart {
  const { layout, keyColumns } = row;
  const table = sql.qualify(row.table);
  const [index, key] = [`${row.table}_dedup_key`, listNames(keyColumns).join(', ')];
  const check = findKeyCheck(sql, row);
  const checks = check ? [printKeyCheck(check)] : [];
  const items = [
    `id ${sql.types.sequence} PRIMARY KEY`,
    'amount bigint NOT NULL',
    ...keyColumns.map((column) => printColumn(sql, layout, column)),
    `CONSTRAINT ${index} UNIQUE (${key})`,
    ...checks,
  ];
  const columns = keyColumns.map((column) => `${column.name} ${printType(sql, layout, column)}`);

  return {
    title: 'Your table',
    notes: [
      `${row.table}, id and amount stand for your own table and columns.`,
      ...listRowConditions(plan, row),
      ...sql.notes.keys,
    ],
    setup: [`CREATE TABLE ${table} (\n  ${items.join(',\n  ')}\n${sql.endOfTable}`],
    alternative: {
      notes: [
        ['If your table exists, run this instead.', ...sql.migration.notes.addIndex].join(' '),
        `Old rows get NULL, which never conflicts. ${describeUncheckedKeys(sql, row)} For a partitioned table, use a dedup table instead (--design inbox-table).`,
      ],
      statements: sql.migration.addIndex({ table, columns, checks, kind: 'UNIQUE INDEX', name: index, key }),
    },
    application: [],
  };
}

/**
 * Lists the handler's statements. If the dialect has no conflict target (`ON CONFLICT (key)`), every unique index
 * raises the same duplicate-key error. The error names only the first index that failed, which may not be the dedup
 * key's even for a duplicate. A second statement therefore looks up the key.
 */
function listStatements(sql: Dialect, plan: Plan, row: KeyTable): readonly WrittenStatement[] {
  const later = recordLaterCall(sql, plan);
  const [onNew, undo] = later.length === 0 ? ['acknowledge the message', ''] : ['the event is new', 'ROLLBACK and '];
  const skips = sql.skipDuplicate(listNames(row.keyColumns)) !== '';
  const insert = {
    ...insertKey(sql, row, '', ['amount']),
    query: 'insert_row',
    notes: [
      [
        `1 row: ${onNew}.`,
        skips
          ? `${sql.duplicateResult}: a duplicate, so ${undo}acknowledge it${undo ? '' : ' too'}. Keep the conflict target, or a conflict on another unique index would lose the message.`
          : `${sql.duplicateResult}: ${undo}look up the key. Do not use INSERT IGNORE or ON DUPLICATE KEY UPDATE: a conflict on another unique index would lose the message.`,
        describeInvalidKey(sql, row),
        'Your own columns can raise these errors too. On a table that existed before, check the key before the insert.',
        ...describeKeyForms(sql, row),
      ].join(' '),
    ],
  };
  const lookup = {
    name: 'lookup',
    query: 'find_row',
    sql: `SELECT 1 FROM ${sql.qualify(row.table)} ${whereKey(sql, row)}`,
    notes: ['A row: acknowledge the duplicate. No row: another unique index failed, so do not acknowledge.'],
  };
  const write = later.length === 0 ? [insert] : [...sql.begin(pauseLimit(plan).seconds), insert, ...later, commit];
  return skips ? write : [...write, lookup];
}

/** A unique key on the user's own table, and the insert that skips a duplicate. */
export function buildUniqueRow(sql: Dialect, plan: Plan, isShort = false): readonly DdlPart[] {
  const row = layOutRow(plan, sql.store);
  const hasOutbox = recordLaterCall(sql, plan).length > 0;
  const handler = {
    title: 'Handler',
    notes: [
      ...describeDedupKey(row),
      `${hasOutbox ? 'Insert the row and its outbox row in one transaction' : 'Use autocommit'}. After an error that is not listed, do not acknowledge.`,
      ...describeRowBatch(
        plan,
        hasOutbox
          ? 'run these inserts for each message in one transaction, sorted by key, and skip the outbox row of a duplicate. Acknowledge them all after the commit. After any other error, retry one message at a time.'
          : 'give the insert one VALUES row each, sorted by key. If it succeeds, acknowledge them all. After any error, retry one message at a time.',
        isShort,
      ),
    ],
    setup: [],
    application: sql.bind(listStatements(sql, plan, row)),
  };
  return [buildTable(sql, plan, row), handler];
}
