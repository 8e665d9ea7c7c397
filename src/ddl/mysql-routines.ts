// Prints the MySQL and MariaDB stored procedures of a script, including those that expire keys and manage partitions.
import {
  type Cleanup,
  type Dialect,
  indentLines,
  lockTimeoutSeconds,
  printExpired,
  printParameters,
  type Routine,
  selectProgress,
} from './dialect.ts';
import { dayInSeconds, type KeyTable, type PartitionedBy } from './schedule.ts';

type Qualify = Dialect['qualify'];

interface Procedure {
  readonly signature: string;
  readonly variables: readonly string[];
  readonly body: string;
  /** The table whose partitions the procedure changes. */
  readonly alters?: string;
}

/**
 * A procedure with lock timeouts. MySQL has neither SET LOCAL nor transactional DDL, so it uses session settings and a
 * named lock, and undoes both on success and on error.
 */
function printProcedure({ signature, variables, body, alters }: Procedure): string {
  const restore = [
    'SET SESSION lock_wait_timeout = saved_table_wait, innodb_lock_wait_timeout = saved_row_wait;',
    ...(alters === undefined ? [] : ['SET @dedup_ddl = NULL;', 'DO release_lock(lock_name);']),
  ];
  const declarations = [
    ...variables,
    ...(alters === undefined ? [] : [`lock_name char(64) DEFAULT sha2(concat(database(), '.${alters}'), 256)`]),
    'saved_table_wait bigint DEFAULT @@session.lock_wait_timeout',
    'saved_row_wait bigint DEFAULT @@session.innodb_lock_wait_timeout',
  ];
  const lock = `
  -- The named lock serializes creating and dropping partitions.
  IF get_lock(lock_name, ${lockTimeoutSeconds}) IS NOT TRUE THEN
    SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = 'Partition maintenance is running. Try again.';
  END IF;
  COMMIT; -- an older snapshot could hide a new watermark`;
  return `CREATE PROCEDURE ${signature}
BEGIN
${declarations.map((declaration) => `  DECLARE ${declaration};`).join('\n')}
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN
    ROLLBACK;
    ${restore.join('\n    ')}
    RESIGNAL;
  END;
  SET SESSION lock_wait_timeout = ${lockTimeoutSeconds}, innodb_lock_wait_timeout = ${lockTimeoutSeconds};${alters === undefined ? '' : lock}
${body}
  ${restore.join('\n  ')}
END`;
}

export function printRoutine(routine: Routine, qualify: Qualify): string {
  const { name, variables, result } = routine;
  const body = routine.body({
    qualify,
    failIf: (condition, ...message) =>
      `IF ${condition} THEN\n  SET failure = left(concat_ws('', ${message.join(',\n    ')}), 128);\n  SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = failure;\nEND IF;`,
    // The client shows a result, but a warning only on request.
    warnIf: (condition, ...message) =>
      `IF ${condition} THEN\n  SELECT concat_ws('', ${message.join(',\n    ')}) AS warning;\nEND IF;`,
  });
  const declared = Object.entries({ ...variables, failure: 'varbinary(128)' }).map((pair) => pair.join(' '));
  const signature = `${qualify(name)}(${printParameters(routine)})`;
  const statements = [...body, ...(result ? [`SELECT ${result.variable} AS ${result.column};`] : [])];
  if (routine.hasLockTimeout) return printProcedure({ signature, variables: declared, body: indentLines(statements) });
  return `CREATE PROCEDURE ${signature}
BEGIN
${indentLines([...declared.map((variable) => `DECLARE ${variable};`), ...statements])}
END`;
}

/**
 * Sets `cutoff` to `seconds` before `progress`, the time up to which messages have been processed (at most now). It
 * uses SELECT INTO, which reads a snapshot. A subquery in SET would lock the offset rows that consumers are updating.
 */
const setCutoff = (progress: string, seconds: number): string =>
  `SELECT least(${progress}, utc_timestamp(6)) - INTERVAL ${seconds} SECOND INTO cutoff;`;

/**
 * The SQL expression that reads the window, in seconds, from the `setCutoff` statement of an installed routine. Without
 * a match, MySQL returns NULL and MariaDB an empty string, which `nullif` turns into NULL too.
 */
export const windowInRoutine = `nullif(regexp_substr(routine_definition,
      '(?<=utc_timestamp[(]6[)][)] - INTERVAL )[0-9]{1,15}(?= SECOND INTO cutoff;)'), '')`;

export const printDeleteBatch: Dialect['deleteBatch'] = (table, condition, timeColumn, batch) =>
  `DELETE FROM ${table} WHERE ${condition}\n      ORDER BY ${timeColumn} LIMIT ${batch}`;

export function printCleanup(cleanup: Cleanup, qualify: Qualify): string {
  const { table, timeColumn, retentionSeconds, by, followsOffsets } = cleanup;
  return printProcedure({
    signature: `${qualify(`clean_${table}`)}(${followsOffsets ? '' : 'IN moment datetime(6)'})`,
    variables: ['cutoff datetime(6)', 'batches int DEFAULT 0', `removed int DEFAULT ${by.batch}`],
    body: `  ${setCutoff(followsOffsets ? selectProgress(qualify('consumer_position')) : 'moment', retentionSeconds)}
  WHILE removed = ${by.batch} AND batches < ${by.batchesAllowed} DO
    ${printDeleteBatch(qualify(table), printExpired(cleanup, qualify('dead_record')), timeColumn, by.batch)};
    SET removed = row_count(), batches = batches + 1;
    COMMIT;
  END WHILE;`,
  });
}

/** Rounds a time to its partition as the insert does. MySQL would round the result of `/` up in the last 4 s of a day. */
const roundToPartition = (time: string, { lengthSeconds }: PartitionedBy): string =>
  `'1970-01-01' + INTERVAL (timestampdiff(SECOND, '1970-01-01', ${time}) DIV ${lengthSeconds}) * ${lengthSeconds} SECOND`;

/** A partition is named after its lower bound, so names sort by time. */
export const nameFormat = ({ column }: PartitionedBy): string =>
  column === 'event_date' ? 'p%Y%m%d' : 'p%Y%m%d_%H%i%s';

const execute = 'PREPARE dedup_ddl FROM @dedup_ddl; EXECUTE dedup_ddl; DEALLOCATE PREPARE dedup_ddl;';

const fromPartitions = (table: string): string =>
  `FROM information_schema.partitions\n    WHERE table_schema = database() AND table_name = '${table}'`;

/**
 * Prints the procedure that creates the partition for an event time if it is missing. It sets `state` to 'ready', to
 * 'expired' for a time below the watermark, or to 'invalid' for NULL.
 */
export function printAdd({ table }: KeyTable, by: PartitionedBy, qualify: Qualify): string {
  const values =
    by.column === 'event_date'
      ? Array.from(
          { length: by.lengthSeconds / dayInSeconds },
          (_, day) => `quote(date(lower_bound + INTERVAL ${day} DAY))`,
        )
      : ['quote(lower_bound)'];
  return printProcedure({
    signature: `${qualify(`add_${table}_partition`)}(IN event_time datetime(6), OUT state varchar(7))`,
    alters: table,
    variables: [
      `lower_bound datetime DEFAULT\n    ${roundToPartition('event_time', by)}`,
      `child varchar(64) DEFAULT date_format(lower_bound, '${nameFormat(by)}')`,
    ],
    body: `  SELECT CASE WHEN event_time IS NULL THEN 'invalid' WHEN event_time < dropped_before THEN 'expired' ELSE 'ready' END
    INTO state FROM ${qualify(`${table}_watermark`)};
  IF state = 'ready' AND NOT EXISTS (
    SELECT 1 ${fromPartitions(table)} AND partition_name = cast(child AS binary)
  ) THEN
    SET @dedup_ddl = concat('ALTER TABLE ${qualify(table)} ADD PARTITION (PARTITION ', child,
      ' VALUES IN (', concat_ws(', ', ${values.join(', ')}), '))');
    ${execute}
  END IF;
  COMMIT;`,
  });
}

/** Prints a wrapper around the procedure of `printAdd` that returns `state` as a result set. */
export function printEnsure({ table }: KeyTable, qualify: Qualify): string {
  return `CREATE PROCEDURE ${qualify(`ensure_${table}_partition`)}(IN event_time datetime(6))
BEGIN
  DECLARE state varchar(7);
  CALL ${qualify(`add_${table}_partition`)}(event_time, state);
  SELECT state;
END`;
}

/** Prints the procedure that creates the partition for `moment`, `by.behind` earlier ones and `by.ahead` later ones. */
export function printMake({ table }: KeyTable, by: PartitionedBy, qualify: Qualify): string {
  return `CREATE PROCEDURE ${qualify(`make_${table}_partitions`)}(IN moment datetime(6))
BEGIN
  DECLARE state varchar(7);
  DECLARE step int DEFAULT -${by.behind};
  WHILE step <= ${by.ahead} DO
    CALL ${qualify(`add_${table}_partition`)}(moment + INTERVAL step * ${by.lengthSeconds} SECOND, state);
    SET step = step + 1;
  END WHILE;
END`;
}

export function printDrop(
  { table, windowSeconds, followsOffsets }: KeyTable,
  by: PartitionedBy,
  qualify: Qualify,
): string {
  const watermark = qualify(`${table}_watermark`);
  return printProcedure({
    signature: `${qualify(`drop_${table}_partitions`)}(${followsOffsets ? '' : 'IN progress datetime(6)'})`,
    alters: table,
    variables: ['cutoff datetime(6)', 'child varchar(64)', 'upper_bound datetime'],
    body: `  ${setCutoff(followsOffsets ? selectProgress(qualify('consumer_position')) : 'progress', windowSeconds)}
  SELECT if(cutoff > dropped_before, cutoff, dropped_before) INTO cutoff FROM ${watermark};
  oldest_first: LOOP
    SELECT min(partition_name) INTO child ${fromPartitions(table)} AND partition_name <> 'p_none';
    SET upper_bound = str_to_date(child, '${nameFormat(by)}') + INTERVAL ${by.lengthSeconds} SECOND;
    IF (upper_bound <= cutoff) IS NOT TRUE THEN LEAVE oldest_first; END IF;
    -- The watermark is committed first. If the drop then fails, the next call completes it.
    UPDATE ${watermark} SET dropped_before = greatest(dropped_before, upper_bound) WHERE id = 1;
    COMMIT;
    SET @dedup_ddl = concat('ALTER TABLE ${qualify(table)} DROP PARTITION ', child);
    ${execute}
  END LOOP;
  COMMIT;`,
  });
}
