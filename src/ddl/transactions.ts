import type { Dialect } from './dialect.ts';
import { applyEffect, commit, recordLaterCall } from './effects.ts';
import { describeWait } from './replies.ts';
import type { KeyTable, PauseLimit } from './schedule.ts';
import type { DdlPart, WrittenStatement } from './script.ts';
import { findTimeColumn, listNames } from './table.ts';
import { describeInvalidKey, describeKeyForms } from './message-key.ts';
import { addPastTime } from './upgrade.ts';
import type { Plan, Step } from '../model/index.ts';
import { quantity } from '../model/inputs.ts';
import { printQuantity } from '../units/index.ts';

const listKeyValues = (sql: Dialect, keys: KeyTable): readonly string[] =>
  keys.layout.primaryKey.map((column) =>
    keys.cleanup.kind === 'partitions' && column.use === 'partition'
      ? sql.partitions.slot(keys.cleanup)
      : sql.keyParameter(column, keys),
  );

export function whereKey(sql: Dialect, inbox: KeyTable): string {
  const values = listKeyValues(sql, inbox);
  return `WHERE ${inbox.layout.primaryKey.map(({ name }, at) => `${name} = ${values[at]}`).join(' AND ')}`;
}

/**
 * @param onDuplicate what the consumer does when the key exists
 * @param more further columns, each with a parameter of its name
 */
export function insertKey(
  sql: Dialect,
  inbox: KeyTable,
  onDuplicate: string,
  more: readonly string[] = [],
): WrittenStatement {
  const { table, cleanup: by } = inbox;
  const key = listNames(inbox.layout.primaryKey);
  const columns = [...key, ...more];
  const values = [...listKeyValues(sql, inbox), ...more.map((name) => `:${name}`)];
  return {
    name: 'remember',
    query: `insert_${table}_key`,
    sql: `INSERT INTO ${sql.qualify(table)} (${columns.join(', ')})\nVALUES (${values.join(', ')})\n${sql.skipDuplicate(key)}`.trimEnd(),
    notes: [
      ...describeKeyForms(sql, inbox),
      `${sql.duplicateResult}: a duplicate. ${onDuplicate}`,
      ...(by.kind === 'partitions'
        ? [`${sql.partitions.missingError}: ROLLBACK and see "Missing partition of ${table}".`]
        : []),
      describeInvalidKey(sql, inbox),
      ...sql.notes.insert,
    ],
  };
}

const withStep = (tables: readonly KeyTable[], step: Step): readonly KeyTable[] =>
  tables.filter(({ context }) => context.steps.includes(step));

/** @param fence further conditions, each starting with AND */
export const completeClaim = (sql: Dialect, inbox: KeyTable, fence = ''): WrittenStatement => ({
  name: 'remember',
  query: 'complete_claim',
  sql: `UPDATE ${sql.qualify(inbox.table)} SET completed_at = ${sql.now}\n${whereKey(sql, inbox)}${fence} AND completed_at IS NULL`,
  notes: ['0 rows: another attempt completed the message, or cleanup removed the claim. ROLLBACK and start again.'],
});

/** The steps of these tables and the effect. A claim commits on its own, and everything else together. */
export function buildInboxTransaction(
  sql: Dialect,
  plan: Plan,
  tables: readonly KeyTable[],
  pause: PauseLimit,
): readonly DdlPart[] {
  const claimed = withStep(tables, 'claim-key');
  const transaction: DdlPart = {
    title: 'Consumer transaction',
    notes: [
      claimed.length > 0
        ? 'Commit the claim, do any slow work, and then complete the claim in the transaction of the effect.'
        : 'Insert the key first. A second consumer with the same key then waits for this transaction and sees a duplicate.',
      ...(tables.some(({ keyColumns }) => keyColumns.some(({ use }) => use === 'handler'))
        ? ['Run one transaction per handler. If handlers share a delivery, acknowledge it after all have finished.']
        : []),
    ],
    setup: [],
    application: sql.bind([
      ...claimed.map((inbox) => ({
        ...insertKey(sql, inbox, 'See "Existing claim".'),
        name: 'claim',
        query: 'claim_key',
      })),
      ...sql.begin(pause.seconds),
      ...withStep(tables, 'insert-key').map((inbox) => insertKey(sql, inbox, 'ROLLBACK and acknowledge the message.')),
      ...withStep(tables, 'complete-claim').map((inbox) => completeClaim(sql, inbox)),
      applyEffect(sql),
      ...recordLaterCall(sql, plan),
      commit,
    ]),
  };
  return [transaction, ...claimed.map((inbox) => buildTakeOver(sql, plan, inbox))];
}

/** @param assignments further assignments, each starting with a comma */
export function takeOverClaim(sql: Dialect, inbox: KeyTable, expiry: number, assignments = ''): WrittenStatement {
  const time = findTimeColumn(inbox);
  return {
    name: 'take over',
    query: 'take_over_claim',
    sql: `UPDATE ${sql.qualify(inbox.table)} SET ${time} = ${sql.now}${assignments}\n${whereKey(sql, inbox)}\n  AND completed_at IS NULL AND ${time} < ${sql.now} - INTERVAL '${expiry}' SECOND`,
    notes: ['1 row: the claim is now yours. Process the message.'],
  };
}

export const findCompletedClaim = (sql: Dialect, plan: Plan, inbox: KeyTable, expiry: number): WrittenStatement => ({
  name: 'lookup',
  query: 'find_completed_claim',
  sql: `SELECT 1 FROM ${sql.qualify(inbox.table)}\n${whereKey(sql, inbox)} AND completed_at IS NOT NULL`,
  notes: [
    'Run if the takeover changed no row. A row: the message is complete. Acknowledge it.',
    'No row: another worker holds the claim, or has just released it. Do not acknowledge the message: that worker may fail.',
    ...describeWait(plan, expiry),
  ],
});

function buildTakeOver(sql: Dialect, plan: Plan, inbox: KeyTable): DdlPart {
  const expiry = Math.ceil(quantity(inbox.context.profile, 'inbox.claim.expiry') ?? 0);
  return {
    title: 'Existing claim',
    notes: [`A claim that is not completed expires after ${printQuantity(expiry, 's')}.`],
    setup: [],
    // Without this column, a key was inserted only together with its effect.
    upgrade: addPastTime(sql, inbox.table, 'completed_at'),
    application: sql.bind([takeOverClaim(sql, inbox, expiry), findCompletedClaim(sql, plan, inbox, expiry)]),
  };
}
