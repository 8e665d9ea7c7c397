import { countShards } from '../model/index.ts';
import { describeMissingOffset, describeRegistration, missingOffsetError } from './adoption.ts';
import { callRoutine, type Dialect, type Routine } from './dialect.ts';
import type { KeyTable } from './schedule.ts';
import { listLogTypes, type Log, wherePartition } from './log.ts';
import type { DdlPart } from './script.ts';
import { claimSource, listSourceColumns } from './sources.ts';
import { addColumn } from './upgrade.ts';
import { createTable } from './table.ts';

function defineStart(sql: Dialect, log: Log, keys: KeyTable | undefined): Routine {
  const { partition, logId, offset } = listLogTypes(sql, log);
  return {
    name: 'add_partition',
    parameters: { ...partition, log_id: logId, offset, ...listSourceColumns(sql, keys) },
    body: (inside) => [
      inside.failIf("coalesce(in_log_id, '') = ''", "'The log id is empty for '", 'in_topic'),
      ...claimSource(sql, keys, inside),
      `INSERT INTO ${inside.qualify('consumer_position')} (consumer_group, topic, ${log.partition}, log_id, applied_offset)
VALUES (in_consumer_group, in_topic, in_${log.partition}, in_log_id, in_offset) ${sql.keepsRow};`,
      '-- An upgraded row has no log id yet.',
      `UPDATE ${inside.qualify('consumer_position')} SET log_id = in_log_id\n${wherePartition(log, 'in_')}\n  AND log_id = '';`,
    ],
  };
}

function defineResume(sql: Dialect, log: Log): Routine {
  const { partition, logId, offset } = listLogTypes(sql, log);
  const place = `in_topic, '-', in_${log.partition}`;
  return {
    name: 'resume_partition',
    parameters: { ...partition, log_id: logId, ...(log.isNumeric && { first_offset: offset, end_offset: offset }) },
    variables: { stored_log: logId, stored_offset: offset },
    result: { variable: 'stored_offset', column: 'applied_offset' },
    body: ({ qualify, failIf }) => [
      `SELECT log_id, applied_offset INTO stored_log, stored_offset FROM ${qualify('consumer_position')}\n${wherePartition(log, 'in_')};`,
      failIf('stored_log IS NULL', `'${missingOffsetError[0]}', ${place}`, `'${missingOffsetError[1]}'`),
      failIf("stored_log = ''", "'The upgraded row has no log id. Run add_partition for '", place),
      // The ids come before the partition, because MySQL cuts a message after 128 characters.
      failIf(
        '(stored_log = in_log_id) IS NOT TRUE',
        "'The stored offset belongs to another log (', stored_log, ', not ', coalesce(in_log_id, 'NULL'), '): '",
        place,
      ),
      ...(log.isNumeric
        ? [
            failIf(
              'stored_offset + 1 NOT BETWEEN in_first_offset AND in_end_offset',
              "'Offset ', stored_offset + 1, ' is out of range (', in_first_offset, ' to ', in_end_offset, '): '",
              place,
            ),
          ]
        : []),
    ],
  };
}

/** The offset rows, and the routines that check them against the log before a consumer trusts them. */
export function buildOffsetsTable(sql: Dialect, log: Log, keys: KeyTable | undefined): DdlPart {
  const table = sql.qualify('consumer_position');
  const { logId } = listLogTypes(sql, log);
  const { layout } = log.offsets;
  // The progress column, the time up to which a partition has been consumed, is needed only to expire dedup keys.
  const columns = layout.columns.filter(({ use }) => keys !== undefined || use !== 'progress');
  const [start, resume] = [defineStart(sql, log, keys), defineResume(sql, log)];
  const routines = [start, resume].map(sql.routine);
  const isSharded = countShards(log.offsets.context.profile) > 1;
  const newPartitionNotes =
    keys && log.isNumeric
      ? [
          'Before you add partitions to the topic, register them with offset -1: cleanup waits only for partitions that have a row.',
        ]
      : [];
  return {
    title: 'Stored offsets',
    notes: [
      'One row per consumer group, topic and partition. Rows never expire.',
      log.notes.identity,
      ...sql.notes.offsets,
    ],
    setup: [...createTable(sql, { ...log.offsets, layout: { ...layout, columns } }), ...routines],
    upgrade: [
      ...addColumn(
        sql,
        'consumer_position',
        'log_id',
        sql.migration.addRequiredColumn('consumer_position', 'log_id', logId),
      ),
      ...routines.flatMap(sql.replaceRoutine),
    ],
    application: sql.bind([
      {
        name: 'start',
        query: 'add_partition',
        sql: callRoutine(sql, start),
        notes: [
          `Registers a partition, unless it has a stored offset. Each group needs rows for ${isSharded ? 'only the partitions of this shard' : 'all its partitions'}${keys ? ', including those of retry topics' : ''}.`,
          ...describeRegistration(log),
          ...newPartitionNotes,
          ...(isSharded && keys
            ? ['A row for a partition of another shard would never report progress, and no key would expire.']
            : []),
        ],
      },
      {
        name: 'resume',
        query: 'resume_partition',
        hasResult: true,
        sql: callRoutine(sql, resume),
        notes: [
          `Run on assignment. ${log.notes.resume}`,
          ...log.assignmentNotes,
          describeMissingOffset(log),
          'On an error from this call, or an out-of-range error from the client, stop and alert an operator. Never reset an offset automatically.',
        ],
      },
      {
        name: 'reset',
        query: 'reset_offset',
        sql: `UPDATE ${table} SET log_id = :log_id, applied_offset = :offset${keys ? ', consumed_until = NULL' : ''}\n${wherePartition(log)}`,
        notes: [
          'For operators: moves a partition to another log or offset. Stop the consumers first.',
          `To process records again, follow "Reprocess after a bug" in the dedup-planner manual. After a reset alone, ${keys ? 'records that still have a key are skipped, and ' : ''}a dead letter that fails again blocks its partition.`,
        ],
      },
    ]),
  };
}
