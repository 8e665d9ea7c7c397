import type { Plan } from '../model/index.ts';
import { writeJoinsCompletion, writesAfterCall } from '../model/index.ts';
import { printQuantity } from '../units/index.ts';
import type { Cleanup, Dialect } from './dialect.ts';
import { writeAfter } from './effects.ts';
import { describeDedupKey, describeInvalidKey, describeKeyForms } from './message-key.ts';
import { describeProgress, hidesBacklog } from './progress.ts';
import { deletes, type KeyTable, pauseLimit } from './schedule.ts';
import type { DdlPart, WrittenStatement } from './script.ts';
import { createTable, describeSizing } from './table.ts';
import { whereKey } from './transactions.ts';
import { upgradeCleanup } from './upgrade-window.ts';

/** Stores the result, on its own or together with a write that follows the call. */
function listAnswer(sql: Dialect, plan: Plan, calls: KeyTable): readonly WrittenStatement[] {
  const answer = {
    name: 'answer',
    query: 'store_result',
    sql: `UPDATE ${sql.qualify(calls.table)} SET result = :result, answered_at = ${sql.now} ${whereKey(sql, calls)} AND answered_at IS NULL`,
  };
  if (!writeJoinsCompletion(plan.profile))
    return [
      {
        ...answer,
        notes: [`Run after the provider responds${writesAfterCall(plan.profile) ? ', and after your write' : ''}.`],
      },
    ];
  const notes = [
    'Begin this transaction after the provider responds. 0 rows: another worker has stored the result and made the writes. ROLLBACK and acknowledge the message.',
  ];
  return writeAfter(sql, { ...answer, notes }, pauseLimit(plan).seconds);
}

/** Builds the table and statements that record each call to an external provider and its result, by idempotency key. */
export function buildCallResults(sql: Dialect, plan: Plan, calls: KeyTable): DdlPart {
  const { windowSeconds, insertsPerSecond, context } = calls;
  const deleteSchedule = deletes(context, insertsPerSecond);
  const { now } = sql;
  const table = sql.qualify(calls.table);
  const cleanup: Cleanup = {
    table: calls.table,
    timeColumn: 'answered_at',
    retentionSeconds: windowSeconds,
    by: deleteSchedule,
    followsOffsets: false,
  };
  const usesClock = hidesBacklog(plan.profile);
  const window = calls.keepsWindow === true ? 'the installed window' : printQuantity(windowSeconds, 's');
  return {
    title: 'Provider calls',
    notes: [
      ...describeDedupKey(calls),
      'Derive the idempotency key from the dedup key before the first attempt, and send it to the provider.',
      'Keys share one scope. Include the name of the operation, so that two different calls for one order have different keys.',
      'A call with no stored result may have succeeded. Retry with the same key before the provider expires it.',
      ...describeSizing(sql, calls),
    ],
    setup: [...createTable(sql, calls), sql.cleanup(cleanup)],
    upgrade: upgradeCleanup(sql, calls, cleanup),
    application: sql.bind([
      {
        name: 'claim',
        query: 'record_call',
        sql: `INSERT INTO ${table} (idempotency_key) VALUES (${calls.keyColumns.map((column) => sql.keyParameter(column)).join(', ')}) ${sql.skipDuplicate(['idempotency_key'])}`.trimEnd(),
        notes: [
          `Commit before calling the provider. ${sql.duplicateResult}: an earlier attempt exists, so look up its result.`,
          ...describeKeyForms(sql, calls),
          describeInvalidKey(sql, calls),
        ],
      },
      {
        name: 'lookup',
        query: 'find_result',
        sql: `SELECT result FROM ${table} ${whereKey(sql, calls)} AND answered_at IS NOT NULL`,
        notes: [
          `If this returns a row, use its result and skip the call${writesAfterCall(plan.profile) ? ' and your writes' : ''}.`,
        ],
      },
      ...listAnswer(sql, plan, calls),
      {
        name: 'clean',
        query: `clean_${calls.table}`,
        sql: `CALL ${sql.qualify(`clean_${calls.table}`)}(${usesClock ? now : sql.timeParameter('consumed_until')})`,
        notes: [
          `Run every ${printQuantity(deleteSchedule.intervalSeconds, 's')}, outside a transaction. Deletes results older than ${window}. Calls without a result are kept for reconciliation.`,
          ...(usesClock ? [] : describeProgress(plan, calls)),
          ...sql.notes.cleanup,
        ],
      },
    ]),
  };
}

/** Builds an example table and an upsert that ignores duplicates and older versions of an entity. */
export function buildVersionedWrite(sql: Dialect): DdlPart {
  const { types, keepsNewest } = sql;
  const table = sql.qualify('entity_state');
  return {
    title: 'Versioned write',
    notes: ['Neither a duplicate nor an older version changes the row, so no dedup table is needed.'],
    setup: [
      `CREATE TABLE ${table} (
  entity_id ${types.name(255)} PRIMARY KEY,
  version bigint NOT NULL,
  state ${types.json} NOT NULL
${sql.endOfTable}`,
    ],
    application: sql.bind([
      {
        name: 'write',
        query: 'write_version',
        sql: `INSERT INTO ${table} (entity_id, version, state) VALUES (:entity_id, :version, :state)\n${keepsNewest.sql}`,
        notes: [keepsNewest.note],
      },
    ]),
  };
}
