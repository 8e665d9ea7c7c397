import { type LayoutColumn, type Plan, postgres, type TableContext } from '../model/index.ts';
import { batchKeys } from './batch/postgres.ts';
import { buildScript } from './design-script.ts';
import type { Dialect, HealthSql, RelaySql } from './dialect.ts';
import { createMigrationSql } from './postgres-migration.ts';
import {
  bindToSchema,
  encloseSteps,
  printBlock,
  printCleanup,
  printDeleteBatch,
  printDrop,
  printEarlierDefault,
  printEnsure,
  printMake,
  printRebuilt,
  printReplacedCleanup,
  printRoutine,
  roundToPartition,
  windowInRoutine,
} from './postgres-routines.ts';
import { quoteSchema, type ScriptOptions } from './schema.ts';
import { type DdlScript, toNumberedPlaceholders } from './script.ts';
import { quantity } from '../model/inputs.ts';

const columnTypes: Readonly<Record<LayoutColumn['type'], string>> = {
  text: 'text COLLATE "C"',
  bytes: 'bytea',
  uuid: 'uuid',
  bigint: 'bigint',
  smallint: 'smallint',
  boolean: 'boolean',
  jsonb: 'jsonb',
  int: 'integer',
  timestamp: 'timestamptz',
};

const createRelaySql = (table: string): RelaySql => ({
  prepare: [],
  indexHint: () => '',
  fromNow: (seconds) => `now() + make_interval(secs => ${seconds})`,
  tryLock: `pg_try_advisory_lock('${table}'::regclass::oid::bigint)`,
});

const createHealthSql = (qualify: Dialect['qualify']): HealthSql => ({
  epoch: (time) => `floor(extract(epoch FROM ${time}))::bigint`,
  forceIndex: () => '',
  // The start time of a partition is parsed from its table name, which has it in UTC. The partition bound is not used,
  // because its text depends on the time zone and date style of the session.
  listPartitions: (table) => `(
      SELECT inhrelid AS child,
        extract(epoch FROM replace(substring(inhrelid::regclass::text FROM '_([0-9]{8}[_0-9]*)$'), '_', 'T')::timestamp)::bigint AS starts
      FROM pg_inherits WHERE inhparent = '${qualify(table)}'::regclass OFFSET 0) children`,
  measureBytes: (table, by) =>
    by === undefined
      ? `pg_total_relation_size('${qualify(table)}')`
      : `(SELECT coalesce(sum(pg_total_relation_size(inhrelid)), 0) FROM pg_inherits WHERE inhparent = '${qualify(table)}'::regclass)`,
  countInserts: (relation) => `pg_stat_get_tuples_inserted(${relation})`,
  notes: [],
});

function configureVacuum(table: string, { profile, section }: TableContext): ReturnType<Dialect['vacuum']> {
  const path = `${section}.retention.vacuumScaleFactor` as const;
  const [factor, threshold] = [quantity(profile, path), quantity(profile, `${section}.retention.vacuumThreshold`)];
  if (factor === undefined || threshold === undefined) {
    return { setup: [], notes: [`Run VACUUM ${table} after each cleanup. The planned size assumes it.`] };
  }
  return {
    setup: [
      `ALTER TABLE ${table} SET (autovacuum_vacuum_scale_factor = ${Number(factor.toPrecision(6))}, autovacuum_vacuum_threshold = ${threshold},\n  autovacuum_vacuum_cost_delay = 0)`,
    ],
    notes: ['The planned size assumes these autovacuum settings.'],
  };
}

/** `least` ignores NULL, so NULL becomes 1970 first. */
const progress = "least(coalesce(CAST(:consumed_until AS timestamptz), 'epoch'), now())";

export function createDialect(schema: string | undefined): Dialect {
  const qualify = (name: string): string => (schema === undefined ? name : `${schema}.${name}`);
  const dialect: Dialect = {
    name: 'PostgreSQL',
    store: postgres,
    qualify,
    bind: toNumberedPlaceholders,
    // JDBC has no numbered placeholders, so each one must occur only once.
    reuseParameter: (name, type) => ({
      value: `new_${name}`,
      from: `\nFROM (SELECT CAST(:${name} AS ${type}) AS new_${name}) AS given`,
    }),
    migration: createMigrationSql(qualify),
    quote: (name) => `"${name.replaceAll('"', '""')}"`,
    begin: (idleSeconds) => [
      { name: 'begin', sql: 'BEGIN', notes: [] },
      {
        name: 'limit idle',
        sql: `SET LOCAL idle_in_transaction_session_timeout = '${Math.max(1, Math.round(idleSeconds * 1000))}ms'`,
        notes: ['Releases the locks of a stalled consumer. Raise it if your handler pauses longer between statements.'],
      },
    ],
    routine: (routine) => bindToSchema(printRoutine(routine), schema),
    runOnce: (routine) => [printBlock(routine, qualify)],
    encloseUpgrade: encloseSteps,
    replaceRoutine: (create) => [create.replace('CREATE ', 'CREATE OR REPLACE ')],
    call: (routine, result) => `SELECT ${qualify(routine)}${result === undefined ? '' : ` AS ${result}`}`,
    timeParameter: (name) => `:${name}`,
    keyParameter: ({ name }) => `:${name}`,
    describeKeyForm: ({ name, type, use }) =>
      use === 'partition' || type === 'timestamp'
        ? `Pass ${use === 'partition' ? 'the event time' : name} with its UTC offset, as in 2026-01-31T02:00:00Z. Without one, the time zone of the session changes the key.`
        : undefined,
    checkUuid: (column, nilUuid) => `${column} <> '${nilUuid}'`,
    bytesLiteral: (hex) => `decode('${hex}', 'hex')`,
    lacksPattern: (text, pattern) => `${text}\n      !~ '${pattern}'`,
    // Uses pg_constraint, because information_schema would also render the constraints of other tables, and fail if one
    // of those tables is being dropped.
    selectCheck: (table, name) => `(SELECT pg_get_constraintdef(oid) FROM pg_constraint
    WHERE conrelid = '${qualify(table)}'::regclass AND conname = '${name}')`,
    // A varchar column takes the same statements and keys as a text column.
    selectPrimaryKey: (
      table,
    ) => `(SELECT string_agg(concat(attname, ' ', CASE atttypid WHEN 'varchar'::regtype THEN 'text'
    WHEN 'timestamptz'::regtype THEN 'timestamptz' ELSE format_type(atttypid, NULL) END), ', ' ORDER BY attname)
  FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
  WHERE conrelid = to_regclass('${qualify(table)}') AND contype = 'p')`,
    schemaName: schema?.replaceAll('"', "'") ?? 'current_schema()',

    types: {
      key: ({ type }) => columnTypes[type],
      value: ({ type }) => columnTypes[type],
      name: () => 'text',
      label: 'text',
      sequence: 'bigint GENERATED ALWAYS AS IDENTITY',
      integer: 'integer',
      time: 'timestamptz',
      slot: 'timestamptz',
      json: 'jsonb',
      payload: 'bytea',
    },
    now: 'now()',
    progress: { utc: progress, local: progress },
    insertedAt: 'clock_timestamp()',
    endOfTable: ')',
    vacuum: (table, context) => configureVacuum(qualify(table), context),
    cleanup: (cleanup) => bindToSchema(printCleanup(cleanup), schema),
    replaceCleanup: (cleanup) =>
      cleanup.followsOffsets
        ? dialect.replaceRoutine(dialect.cleanup(cleanup))
        : [printReplacedCleanup(cleanup, qualify(`clean_${cleanup.table}`), dialect.schemaName)],
    backdateDefault: ({ table }, seconds) => printEarlierDefault(qualify(`clean_${table}`), seconds),
    windowInRoutine,
    rebuildCleanup: (cleanup, ...parts) =>
      printRebuilt(printCleanup(cleanup, { retentionSeconds: '@window@' }), ...parts, dialect.schemaName),
    deleteBatch: printDeleteBatch,
    partitions: {
      clause: (column) => `PARTITION BY RANGE (${column})`,
      slot: (by, time = 'CAST(:event_time AS timestamptz)') => {
        // Converting to UTC makes the expression immutable. If it depended on the session's time zone, it would only be
        // stable, and a lookup by it would plan and lock every partition.
        const utc = `${time} AT TIME ZONE 'UTC'`;
        return by.column === 'event_date' ? `(${utc})::date` : roundToPartition(utc, by);
      },
      routines: (inbox, by) => [
        bindToSchema(printEnsure(inbox, by), schema),
        `REVOKE ALL ON FUNCTION ${qualify(`ensure_${inbox.table}_partition`)}(timestamptz) FROM PUBLIC`,
        bindToSchema(printMake(inbox, by), schema),
        bindToSchema(printDrop(inbox), schema),
      ],
      rebuildDrop: (inbox, ...parts) => printRebuilt(printDrop(inbox, '@window@'), ...parts, dialect.schemaName),
      initialWatermark: '-infinity',
      missingError: 'Error 23514 without a constraint name',
      tableNotes: [
        'Do not add a default partition: it would accept a key again after its partition was dropped.',
        'A new partition stops the subscribers of a publication that includes this table. Set publish_via_partition_root = true on the publication, or leave the table out.',
      ],
      maintenanceNotes: [
        'Dropping a partition briefly locks the whole table. Creating one does not block consumers.',
        'While pg_dump or another long transaction uses the table, the drop fails without blocking consumers.',
        'A pg_dump that starts during a drop can fail with "relation does not exist", so schedule it between drops, and repeat it after that error.',
        'Only the owner of the table can drop a partition.',
      ],
    },
    skipDuplicate: (columns) => `ON CONFLICT (${columns.join(', ')}) DO NOTHING`,
    batchKeys: (keys) => batchKeys(dialect, keys),
    duplicateResult: '0 rows',
    invalidKeyError: (constraint) =>
      `Error 22xxx, 23502${constraint === undefined ? ' or 54000' : `, 54000 or 23514 on ${constraint}`}`,
    keepsRow: 'ON CONFLICT DO NOTHING',
    keepsNewest: {
      sql: 'ON CONFLICT (entity_id) DO UPDATE SET version = excluded.version, state = excluded.state\nWHERE entity_state.version < excluded.version',
      note: '0 rows: this version or a newer one is already stored.',
    },
    relay: createRelaySql(qualify('outbox')),
    health: createHealthSql(qualify),
    notes: {
      routines:
        schema === undefined
          ? ['The DO blocks bind each routine to the current schema. With --schema, routines are printed without them.']
          : [],
      queries: ['For JDBC, replace $1, $2 and so on with question marks, and run an :exec query with execute().'],
      keys: [],
      insert: [],
      offsets: ['Do not index the other columns: that would prevent heap-only tuple (HOT) updates.'],
      relay: [],
      cleanup: ['Its role needs UPDATE on the table as well as SELECT and DELETE, because it locks rows first.'],
    },
  };
  return dialect;
}

/** The design of a plan as SQL for PostgreSQL 12 and later. */
export const postgresScript = (plan: Plan, options: ScriptOptions = {}): DdlScript =>
  buildScript(plan, createDialect(quoteSchema(options, '"')), options);
