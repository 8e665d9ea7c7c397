import type { Plan } from '../model/index.ts';
import { printQuantity } from '../units/index.ts';
import { readBatchSize } from './batch/size.ts';
import { buildBatchTransaction } from './batch/transaction.ts';
import type { Dialect } from './dialect.ts';
import { applyEffect, commit, recordLaterCall } from './effects.ts';
import type { KeyTable, PauseLimit } from './schedule.ts';
import { buildInbox } from './inbox.ts';
import { compareOffset, declarePartition, listLogTypes, type Log, wherePartition } from './log.ts';
import { buildOffsetsTable } from './offsets-table.ts';
import type { DdlPart, WrittenStatement } from './script.ts';
import { buildSources } from './sources.ts';
import { insertKey } from './transactions.ts';
import { addColumn } from './upgrade.ts';

export interface OffsetsDesign {
  readonly log: Log;
  /** The dedup tables, if the design has any. */
  readonly tables: readonly KeyTable[];
  /** How long a consumer transaction may stay idle while it holds locks. */
  readonly pause: PauseLimit;
}

/** Stored offsets, with the dedup tables that the design needs. */
export function buildStoredOffsets(sql: Dialect, plan: Plan, design: OffsetsDesign): readonly DdlPart[] {
  const { log, tables, pause } = design;
  const [keys] = tables;
  return [
    buildSources(sql, keys),
    buildOffsetsTable(sql, log, keys),
    ...tables.flatMap((table) => buildInbox(sql, plan, table)),
    buildTransaction(sql, plan, design),
    ...(readBatchSize(plan) === undefined
      ? []
      : [buildBatchTransaction(sql, plan, { tables, pause, advance: advanceBatch(sql, log) })]),
    ...(keys ? [buildProgress(sql, design)] : []),
    buildDeadLetters(sql, design),
    buildRedrive(sql, plan, design),
  ];
}

function printAdvance(sql: Dialect, log: Log): string {
  const { value, from } = sql.reuseParameter('offset', listLogTypes(sql, log).offset);
  return `UPDATE ${sql.qualify('consumer_position')} SET applied_offset = ${value}, updated_at = ${sql.now}${from}\n${wherePartition(log)}\n  AND log_id = :log_id AND applied_offset = :previous AND ${compareOffset(log, '<', value)}`;
}

const advance = (sql: Dialect, log: Log): WrittenStatement => ({
  name: 'advance',
  query: 'advance_offset',
  sql: printAdvance(sql, log),
  notes: [
    '0 rows: another consumer moved the offset, an earlier record was not applied, or the log changed. ROLLBACK and discard the fetched records. If you still own the partition, call resume_partition again.',
  ],
});

/** A check of the last offset alone would accept a batch that straddles the stored offset. */
function advanceBatch(sql: Dialect, log: Log): WrittenStatement {
  const single = advance(sql, log);
  return {
    name: 'advance_batch_offset',
    sql: `${single.sql}\n  AND ${compareOffset(log, '<', ':first_record_offset')}`,
    notes: [
      'Pass the offset of the last record, and the "previous" and the offset of the first. Run it even if every key is a duplicate.',
      ...single.notes,
      'A batch that straddles the stored offset also changes 0 rows. After you resume, only its new records are delivered.',
    ],
  };
}

const withoutNotes = (statement: WrittenStatement): WrittenStatement => ({ ...statement, notes: [] });

const asAbove = (statement: WrittenStatement): WrittenStatement => ({
  ...statement,
  notes: ['Use it and check its result as in "Consumer transaction".'],
});

function insertDedupTableKey(sql: Dialect, inbox: KeyTable): WrittenStatement {
  const insert = insertKey(sql, inbox, 'Skip your writes and COMMIT.');
  if (inbox.resendableOnly === true) {
    return {
      ...insert,
      notes: ['Skip this for a message that upstream cannot resend, unless you use retry topics.', ...insert.notes],
    };
  }
  if (inbox.table === inbox.spec.name) return insert;
  const when = 'Use this instead of the previous INSERT for a message that upstream cannot resend.';
  return { ...insert, name: 'remember other', notes: [when, ...insert.notes] };
}

const retryNote =
  'Forward a failed record to a retry topic only if this attempt found its key to be new. Then ROLLBACK, and advance the offset without the key. A record that is forwarded unchecked after a crash can outlive the key.';

function buildTransaction(sql: Dialect, plan: Plan, { log, tables, pause }: OffsetsDesign): DdlPart {
  return {
    title: 'Consumer transaction',
    notes: [
      '"previous" is the offset of the preceding record delivered on this partition, whether or not it was applied. For the first record after an assignment, it is the stored offset. A retry uses the same value. Do not use offset - 1: offsets have gaps.',
      'Comparing it fences off a replaced consumer, and stops one that skipped a failed record. The records of a partition must therefore commit in order.',
      ...(log.hasBrokerId
        ? ['Read the log id from the broker after each poll: a log can be replaced without a new assignment.']
        : []),
      ...log.markerNotes,
      ...(tables.length > 0 ? [retryNote] : []),
    ],
    setup: [],
    application: sql.bind([
      ...sql.begin(pause.seconds),
      advance(sql, log),
      ...tables.map((table) => insertDedupTableKey(sql, table)),
      applyEffect(sql),
      ...recordLaterCall(sql, plan),
      commit,
    ]),
  };
}

/**
 * The statements with which a consumer reports its progress: the time up to which it has processed a partition. They
 * use the database clock. Record timestamps would not work: an idle partition has none, and a producer can set any.
 */
function buildProgress({ bind, qualify, now }: Dialect, { log, tables }: OffsetsDesign): DdlPart {
  const interval = Math.min(...tables.map(({ cleanup }) => cleanup.intervalSeconds));
  return {
    title: 'Consumer progress',
    notes: [
      'Required: no key expires without it. consumed_until means that every record appended to the partition before that time has been processed.',
      `Start a report every ${printQuantity(interval, 's')} for each assigned partition, including idle ones. ${log.notes.retired}`,
    ],
    setup: [],
    application: bind([
      {
        name: 'clock',
        query: 'read_clock',
        sql: `SELECT ${now} AS consumed_until`,
        notes: [`Read this time first. ${log.notes.end}`],
      },
      {
        name: 'progress',
        query: 'report_progress',
        sql: `UPDATE ${qualify('consumer_position')} SET consumed_until = :consumed_until\n${wherePartition(log)}\n  AND log_id = :log_id AND ${compareOffset(log, '>=')}`,
        notes: [
          "Run once the consumer's position has reached that end offset and every record before it is committed; on an idle partition, immediately. Start no other report for the partition until then.",
          ...log.positionNotes,
          'Pass the offset of the last record delivered, or the stored offset if there was none. 0 rows: that record is not committed, or the log changed. Call resume_partition again.',
        ],
      },
    ]),
  };
}

function buildDeadLetters(sql: Dialect, { log, tables, pause }: OffsetsDesign): DdlPart {
  const { types, migration } = sql;
  const table = sql.qualify('dead_record');
  const { logId, offset } = listLogTypes(sql, log);
  const key = tables[0]?.keyColumns ?? [];
  const keyNames = key.map(({ name }) => name);
  const content = [...key.map((column) => `${column.name} ${types.key(column, key)}`), `payload ${types.payload}`];
  const identity = ['consumer_group', 'topic', log.partition, 'log_id', 'record_offset'];
  const primaryKey = `PRIMARY KEY (${identity.join(', ')})`;
  const index = key.length === 0 ? [] : [`CREATE INDEX dead_record_key ON ${table} (${keyNames.join(', ')})`];
  const columns = [...identity, 'reason', ...keyNames, 'payload'];
  const values = [
    ...identity.map((name) => (name === 'record_offset' ? ':offset' : `:${name}`)),
    ':reason',
    ...key.map((column) => sql.keyParameter(column, tables[0])),
    ':payload',
  ];
  return {
    title: 'Dead letters',
    notes: [
      'To skip a record deliberately, log it and advance the offset in one transaction. Do this even if you also publish it to a dead-letter topic.',
    ],
    setup: [
      `CREATE TABLE ${table} (
${declarePartition(sql, log)}
  record_offset ${offset} NOT NULL,
  reason text NOT NULL,
  filed_at ${types.time} NOT NULL DEFAULT ${sql.insertedAt},
  ${[...content, primaryKey].join(',\n  ')}
${sql.endOfTable}`,
      ...index,
    ],
    upgrade: addColumn(sql, 'dead_record', 'log_id', [
      ...migration.resumeColumn('dead_record', 'payload', [
        migration.alter('dead_record', `ADD ${content.join(', ADD ')}`),
      ]),
      ...index.map((create) => migration.resumeIndex('dead_record', 'dead_record_key', create)),
      ...migration.addRequiredColumn('dead_record', 'log_id', logId, primaryKey),
    ]),
    application: sql.bind([
      ...sql.begin(pause.seconds).map(withoutNotes),
      asAbove(advance(sql, log)),
      {
        name: 'file',
        query: 'insert_dead_record',
        sql: `INSERT INTO ${table} (${columns.join(', ')})\nVALUES (${values.join(', ')})`,
        notes:
          key.length === 0
            ? []
            : [
                'Pass NULL for a key that is invalid or cannot be read. Such a record needs a review before it is redriven.',
              ],
      },
      withoutNotes(commit),
    ]),
  };
}

function buildRedrive(sql: Dialect, plan: Plan, { log, tables, pause }: OffsetsDesign): DdlPart {
  return {
    title: 'Redrive',
    notes: ['Applies a row of dead_record once. Take the parameters from that row. The stored offset does not change.'],
    setup: [],
    application: sql.bind([
      ...sql.begin(pause.seconds).map(withoutNotes),
      {
        name: 'redrive',
        query: 'delete_dead_record',
        sql: `DELETE FROM ${sql.qualify('dead_record')}\n${wherePartition(log)}\n  AND log_id = :log_id AND record_offset = :record_offset`,
        notes: ['0 rows: it has already been redriven. ROLLBACK.'],
      },
      ...tables.map((table) => asAbove(insertDedupTableKey(sql, table))),
      ...[applyEffect(sql), ...recordLaterCall(sql, plan), commit].map(withoutNotes),
    ]),
  };
}
