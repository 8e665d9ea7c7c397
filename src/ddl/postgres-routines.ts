// Prints the PL/pgSQL routines of the generated schema: batched cleanup, and creating and dropping time partitions.
import { printQuantity } from '../units/index.ts';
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
import type { KeyTable, PartitionedBy } from './schedule.ts';

/** Limits the drops of one call: each holds several entries of the shared lock table until the function returns. */
const dropsPerCall = 100;

const limitLockWait = `SET LOCAL lock_timeout = '${lockTimeoutSeconds}s';`;

/**
 * SQL for the consumers' progress: the time before which every record of every log partition has been processed. With
 * stored offsets, keys expire relative to this time instead of the clock.
 */
const storedProgress = selectProgress('@schema@.consumer_position');

/**
 * Replaces `@schema@` in a routine, now or at installation. A `SET search_path` clause cannot do this job: a procedure
 * that has one may not COMMIT, and "$user" in it would be resolved for each caller.
 */
export const bindToSchema = (routine: string, schema: string | undefined): string =>
  schema === undefined
    ? `DO $install$ BEGIN EXECUTE replace($routine$\n${routine}\n$routine$, '@schema@', quote_ident(current_schema())); END $install$`
    : routine.replaceAll('@schema@', schema);

/** The server runs a DO block as one statement, so no client can continue it after an error or commit a part of it. */
export function encloseSteps(steps: string): string {
  // A name from the profile can be in a comment, where it must not end the block.
  let tag = 'upgrade';
  while (steps.includes(`$${tag}$`)) tag += '_';
  return `DO $${tag}$ BEGIN\n\n${steps}\n\nEND $${tag}$;`;
}

export function printBlock(
  { body, variables = {}, result, hasLockTimeout }: Routine,
  qualify: Dialect['qualify'],
): string {
  const statements = body({
    qualify,
    failIf: (condition, ...message) =>
      `IF ${condition} THEN\n  RAISE USING MESSAGE = concat(${message.join(',\n    ')});\nEND IF;`,
    warnIf: (condition, ...message) =>
      `IF ${condition} THEN\n  RAISE WARNING USING MESSAGE = concat(${message.join(',\n    ')});\nEND IF;`,
  });
  const declarations = Object.entries(variables).map(([variable, type]) => `DECLARE ${variable} ${type};\n`);
  return `${declarations.join('')}BEGIN
${indentLines([...(hasLockTimeout ? [limitLockWait] : []), ...statements, ...(result ? [`RETURN ${result.variable};`] : [])])}
END`;
}

export function printRoutine(routine: Routine): string {
  const { name, variables = {}, result } = routine;
  return `CREATE FUNCTION @schema@.${name}(${printParameters(routine)})
RETURNS ${variables[result?.variable ?? ''] ?? 'void'} LANGUAGE plpgsql AS $$
${printBlock(routine, (table) => `@schema@.${table}`)} $$`;
}

export const printDeleteBatch: Dialect['deleteBatch'] = (table, condition, timeColumn, batch) =>
  `DELETE FROM ${table} WHERE ctid = ANY (ARRAY(
      SELECT ctid FROM ${table} WHERE ${condition}
      ORDER BY ${timeColumn} LIMIT ${batch} FOR UPDATE SKIP LOCKED))`;

/**
 * SQL that reads the dedup window, in seconds, from the `cutoff` line of an installed cleanup or drop routine. The
 * whole line must match, so that a line that was extended or commented out gives NULL. The pattern avoids `?`, which
 * knex would treat as a bind parameter.
 */
export const windowInRoutine = `(regexp_match(routine_definition,
    '^ *cutoff timestamptz := [^;]* now[(][)][)] - interval ''([0-9]{1,15}) seconds'';', 'n'))[1]::bigint`;

/** The strings replace parts of the procedure, with a placeholder that is filled in when the script runs. */
export function printCleanup(
  cleanup: Cleanup,
  { retentionSeconds = String(cleanup.retentionSeconds), defaultClause = '' } = {},
): string {
  const { table, timeColumn, by, followsOffsets } = cleanup;
  return `CREATE PROCEDURE @schema@.clean_${table}(${followsOffsets ? '' : `moment timestamptz${defaultClause}`})
LANGUAGE plpgsql AS $$
DECLARE${followsOffsets ? `\n  moment timestamptz := ${storedProgress};` : ''}
  cutoff timestamptz := least(coalesce(moment, '-infinity'), now()) - interval '${retentionSeconds} seconds';
  removed bigint;
BEGIN
  FOR batch IN 1..${by.batchesAllowed} LOOP
    ${limitLockWait}
    ${printDeleteBatch(`@schema@.${table}`, printExpired(cleanup, '@schema@.dead_record'), timeColumn, by.batch)};
    GET DIAGNOSTICS removed = ROW_COUNT;
    COMMIT;
    EXIT WHEN removed < ${by.batch};
  END LOOP;
END $$`;
}

/**
 * Prints an upgrade step that replaces an installed routine if `condition` holds, and fills in `@window@` and `@schema@`
 * when it runs. `window`, `condition` and `schemaName` are SQL expressions.
 */
export const printRebuilt = (routine: string, window: string, condition: string, schemaName: string): string =>
  `IF ${condition} THEN EXECUTE replace(replace($routine$
${routine.replace('CREATE ', 'CREATE OR REPLACE ')}
$routine$, '@schema@', quote_ident(${schemaName})), '@window@', ${window}::text); END IF`;

const findCleanup = (procedure: string): string =>
  `FROM pg_proc WHERE oid = to_regprocedure('${procedure}(timestamptz)')`;

/**
 * Prints an upgrade step that replaces a cleanup procedure, and keeps the default that releases up to 0.7.0 gave its
 * argument. A job may rely on it, and only DROP could remove it, which would also remove the grants.
 */
export const printReplacedCleanup = (cleanup: Cleanup, procedure: string, schemaName: string): string =>
  `EXECUTE replace(replace($routine$
${printCleanup(cleanup, { defaultClause: '@default@' }).replace('CREATE ', 'CREATE OR REPLACE ')}
$routine$, '@schema@', quote_ident(${schemaName})), '@default@', coalesce((SELECT ' DEFAULT ' || pg_get_expr(proargdefaults, 0)
  ${findCleanup(procedure)}), ''))`;

/**
 * Prints an upgrade step that moves the default argument of a cleanup procedure into the past, if it is the current
 * time. It starts from the installed definition, so that the window and any edits stay.
 */
export const printEarlierDefault = (procedure: string, seconds: number): string =>
  `DECLARE definition text := (SELECT pg_get_functiondef(oid) ${findCleanup(procedure)}
  AND pg_get_expr(proargdefaults, 0) = 'now()');
BEGIN
  -- Up to 0.7.0, a call without the argument counted from the current time. It now allows for a backlog,
  -- and so keeps keys for ${printQuantity(seconds, 's')} longer. Pass the argument to keep the planned size.
  IF definition IS NOT NULL THEN
    EXECUTE regexp_replace(definition, 'DEFAULT now[(][)]', 'DEFAULT now() - interval ''${seconds} seconds''');
  END IF;
END`;

/** Rounds a time down to a multiple of the partition length since the Unix epoch. */
export const roundToPartition = (time: string, { lengthSeconds }: PartitionedBy): string =>
  `to_timestamp(floor(extract(epoch FROM ${time}) / ${lengthSeconds}) * ${lengthSeconds})`;

const settings = `SET timezone = 'UTC' SET datestyle = 'ISO' SET lock_timeout = '${lockTimeoutSeconds}s'`;

/**
 * Prints the function that creates the partition for an event time if it is missing. The function returns 'ready',
 * 'expired' for a time below the watermark, or 'invalid' for a NULL or infinite time.
 */
export function printEnsure({ table }: KeyTable, by: PartitionedBy): string {
  const [cast, format] = by.column === 'event_date' ? ['::date', 'YYYYMMDD'] : ['', 'YYYYMMDD_HH24MISS'];
  return `CREATE FUNCTION @schema@.ensure_${table}_partition(event_time timestamptz) RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp
${settings} AS $$
DECLARE
  lower_bound timestamptz := ${roundToPartition('event_time', by)};
  child text := '${table}_' || to_char(lower_bound, '${format}');
  watermark timestamptz;
BEGIN
  IF isfinite(event_time) IS NOT TRUE THEN RETURN 'invalid'; END IF;
  -- The row lock serializes creating and dropping partitions.
  SELECT dropped_before INTO STRICT watermark FROM @schema@.${table}_watermark FOR UPDATE;
  IF event_time < watermark THEN RETURN 'expired'; END IF;
  IF NOT EXISTS (SELECT FROM pg_inherits WHERE inhparent = '@schema@.${table}'::regclass
                 AND inhrelid = to_regclass(format('@schema@.%I', child))) THEN
    -- Unlike CREATE TABLE ... PARTITION OF, attaching does not block reads and inserts.
    EXECUTE format('CREATE TABLE @schema@.%I (LIKE @schema@.${table} INCLUDING ALL)', child);
    EXECUTE format('ALTER TABLE @schema@.${table} ATTACH PARTITION @schema@.%I FOR VALUES FROM (%L) TO (%L)',
      child, lower_bound${cast}, (lower_bound + interval '${by.lengthSeconds} seconds')${cast});
  END IF;
  RETURN 'ready';
END $$`;
}

/** Prints the function that creates the current partition, `behind` earlier ones and `ahead` later ones. */
export function printMake({ table }: KeyTable, { lengthSeconds, behind, ahead }: PartitionedBy): string {
  return `CREATE FUNCTION @schema@.make_${table}_partitions(moment timestamptz DEFAULT now()) RETURNS void
LANGUAGE plpgsql AS $$
BEGIN
  FOR step IN -${behind}..${ahead} LOOP
    PERFORM @schema@.ensure_${table}_partition(moment + step * interval '${lengthSeconds} seconds');
  END LOOP;
END $$`;
}

/**
 * Prints the function that drops expired partitions and raises the watermark. It first polls pg_locks until current
 * users of the tables, such as pg_dump, have finished. LOCK ... NOWAIT on the expired partition would detect a dump
 * too, but it misses a query that reads only newer partitions, and it locks in the opposite order of a reader, so the
 * two can deadlock.
 */
export function printDrop(inbox: KeyTable, windowSeconds = String(inbox.windowSeconds)): string {
  const { table, followsOffsets } = inbox;
  return `CREATE FUNCTION @schema@.drop_${table}_partitions(${followsOffsets ? '' : 'progress timestamptz'}) RETURNS integer
LANGUAGE plpgsql ${settings} AS $$
DECLARE${followsOffsets ? `\n  progress timestamptz := ${storedProgress};` : ''}
  cutoff timestamptz := least(coalesce(progress, '-infinity'), now()) - interval '${windowSeconds} seconds';
  expired CURSOR FOR
    SELECT * FROM (
      SELECT c.oid::regclass AS name,
        substring(pg_get_expr(c.relpartbound, c.oid) FROM 'TO [(]''([^'']+)''') AS upper_bound
      FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid WHERE inhparent = '@schema@.${table}'::regclass
      OFFSET 0 -- keeps the cast below away from the bounds of unrelated tables
    ) own WHERE upper_bound::timestamptz <= cutoff ORDER BY upper_bound LIMIT ${dropsPerCall};
  needed regclass[] := ARRAY['@schema@.${table}'::regclass];
  holders text[];
  deadline timestamptz := clock_timestamp() + interval '${lockTimeoutSeconds} seconds';
  dropped integer := 0;
BEGIN
  SELECT greatest(dropped_before, cutoff) INTO STRICT cutoff FROM @schema@.${table}_watermark;
  FOR child IN expired LOOP needed := needed || child.name; END LOOP;
  IF cardinality(needed) = 1 THEN RETURN 0; END IF;
  -- Writers queue behind a lock request, so first let the transactions that now use these tables end.
  LOOP
    SELECT array_agg(virtualtransaction) INTO holders FROM pg_locks JOIN pg_database d ON d.oid = database
    WHERE datname = current_database() AND relation = ANY (needed) AND mode <> 'SIReadLock'
      AND pid IS DISTINCT FROM pg_backend_pid() AND (holders IS NULL OR virtualtransaction = ANY (holders));
    EXIT WHEN holders IS NULL;
    IF clock_timestamp() > deadline THEN
      RAISE lock_not_available USING MESSAGE = 'A backup, vacuum or long transaction is using ${table}. Try again later.';
    END IF;
    PERFORM pg_sleep(0.05);
  END LOOP;
  PERFORM FROM @schema@.${table}_watermark FOR UPDATE;
  FOR child IN expired LOOP
    UPDATE @schema@.${table}_watermark SET dropped_before = greatest(dropped_before, child.upper_bound::timestamptz);
    EXECUTE format('DROP TABLE %s', child.name);
    dropped := dropped + 1;
  END LOOP;
  RETURN dropped;
END $$`;
}
