// The SQL of the consumer's own outbox, for a handler that writes and then calls or publishes.
import { type CallRetries, findLaterCall, type Plan, relayBatch, scheduleCalls } from '../model/index.ts';
import { printQuantity } from '../units/index.ts';
import type { Dialect } from './dialect.ts';
import { buildOutboxCleanup } from './outbox.ts';
import { buildRelay, type Relay } from './relay.ts';
import type { SqlTable } from './schedule.ts';
import type { DdlPart, WrittenStatement } from './script.ts';
import { createTable, describeSizing, nameIndex } from './table.ts';
import { addColumn } from './upgrade.ts';

const serialRelay: Relay = { mark: 'update', claim: 'single', isParallel: false, batch: relayBatch, leaseSeconds: 0 };

export function buildConsumerOutbox(sql: Dialect, plan: Plan, outbox: SqlTable): readonly DdlPart[] {
  const isCall = findLaterCall(plan.profile) === 'call';
  const retries = scheduleCalls(plan.profile);
  const setup = createTable(sql, outbox, true);
  const table: DdlPart = {
    title: 'Consumer outbox',
    notes: [
      `Create this in the database of your writes. The handler does not ${isCall ? 'call the service' : 'publish'} itself: it adds a row here, which commits with its writes.`,
      ...describeSizing(sql, outbox),
    ],
    setup,
    // A handler that gains its second effect has no such table yet.
    upgrade: addColumn(sql, outbox.table, 'payload', setup),
    application: [],
  };
  return [
    table,
    ...(isCall
      ? [buildWorker(sql, outbox, retries), buildParkedCalls(sql, outbox, retries)]
      : [buildRelay(sql, outbox, serialRelay)]),
    buildOutboxCleanup(sql, plan, outbox),
  ];
}

/** The FROM and WHERE clauses for the calls that are not completed, read in the order of `due_at`. */
export function readOpenCalls({ qualify, health }: Dialect, { table, layout }: SqlTable): string {
  const [hint = ''] = layout.indexes.map((index, at) => health.forceIndex(nameIndex(table, index, at)));
  return `FROM ${qualify(table)}${hint}\nWHERE completed_at IS NULL`;
}

const whereRow = 'WHERE sequence_number = :sequence_number';

function takeCall(sql: Dialect, outbox: SqlTable, { attempts, deadlineSeconds }: CallRetries): WrittenStatement {
  const isLate =
    deadlineSeconds === undefined
      ? ''
      : `\n    OR (attempts > 0 AND first_attempt_at < ${sql.now} - INTERVAL '${deadlineSeconds}' SECOND)`;
  return {
    name: 'take call',
    sql: `SELECT sequence_number, event_id, payload,\n  attempts >= ${attempts}${isLate} AS is_exhausted\n${readOpenCalls(sql, outbox)} AND due_at <= ${sql.now}\nORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED`,
    notes: [
      'Start a transaction, then run this. No row: COMMIT, and poll again after a second.',
      'If is_exhausted is true, park the row and COMMIT. Do not call.',
    ],
  };
}

/** An attempt is counted before its call, so that a call which crashes its worker is parked too. */
function buildWorker(sql: Dialect, outbox: SqlTable, retries: CallRetries): DdlPart {
  const { attempts, leaseSeconds, deadlineSeconds } = retries;
  const table = sql.qualify(outbox.table);
  const lease = printQuantity(leaseSeconds, 's');
  const wait = `${leaseSeconds} * CASE WHEN attempts < ${attempts - 1} THEN power(2, attempts) ELSE 1 END`;
  return {
    title: 'Outbox worker',
    notes: [
      'Run as many workers as the calls need. Each takes one row at a time, so a slow or refused call delays no other. Calls are not made in order.',
      `A call has up to ${attempts} attempts. The wait between them starts at ${lease} and doubles.`,
      deadlineSeconds === undefined
        ? 'The provider has no known idempotency key, so a crash or a timeout between a call and its mark repeats that call. If it has one, set --provider-window.'
        : `Send event_id as the idempotency key. No attempt starts more than ${printQuantity(deadlineSeconds, 's')} after the first, so the provider still has that key.`,
      ...sql.notes.relay,
    ],
    setup: [],
    application: sql.bind([
      ...sql.relay.prepare,
      takeCall(sql, outbox, retries),
      {
        name: 'lease event',
        query: 'start_attempt',
        // MySQL assigns from left to right, so the count changes last.
        sql: `UPDATE ${table} SET due_at = ${sql.relay.fromNow(wait)},\n  first_attempt_at = coalesce(first_attempt_at, ${sql.now}), attempts = attempts + 1\n${whereRow}`,
        notes: [
          `COMMIT, and then make the call, with a timeout below ${lease}. If it fails or times out, do nothing: the row becomes due again.`,
        ],
      },
      {
        name: 'mark event',
        query: 'complete_call',
        sql: `UPDATE ${table} SET completed_at = ${sql.now} ${whereRow} AND completed_at IS NULL`,
        notes: [
          'Run with autocommit as soon as this call has succeeded. After an error, retry this statement, not the call.',
        ],
      },
      {
        name: 'park call',
        sql: `UPDATE ${table} SET due_at = NULL ${whereRow} AND completed_at IS NULL`,
        notes: [
          'Run for an exhausted row, or at once if the provider refuses the call for good, as for an invalid address.',
        ],
      },
    ]),
  };
}

const buildParkedCalls = (sql: Dialect, outbox: SqlTable, { deadlineSeconds }: CallRetries): DdlPart => ({
  title: 'Parked calls',
  notes: [
    `For operators. Cleanup keeps a parked row. Its call may have succeeded${deadlineSeconds === undefined ? '' : ', and its key may have expired'}, so look it up at the provider first. Then complete the row, or retry it.`,
  ],
  setup: [],
  application: sql.bind([
    {
      name: 'list parked calls',
      sql: `SELECT sequence_number, event_id, attempts, first_attempt_at\n${readOpenCalls(sql, outbox)} AND due_at IS NULL LIMIT 100`,
      notes: [],
    },
    {
      name: 'retry call',
      sql: `UPDATE ${sql.qualify(outbox.table)} SET due_at = ${sql.now}, attempts = 0, first_attempt_at = NULL\n${whereRow} AND completed_at IS NULL AND due_at IS NULL`,
      notes: [],
    },
  ]),
});
