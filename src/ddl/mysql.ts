import { contentLength, isVariable, sumOf } from '../model/inputs.ts';
import { type LayoutColumn, mysql, type Plan } from '../model/index.ts';
import { batchKeys } from './batch/mysql.ts';
import { buildScript } from './design-script.ts';
import type { Dialect, HealthSql, RelaySql } from './dialect.ts';
import { describeKeyForm, listInvalidKeyErrors, printKeyParameter, respellKeys } from './mysql-keys.ts';
import { createMigrationSql, sequence } from './mysql-migration.ts';
import { dayInSeconds } from './schedule.ts';
import {
  nameFormat,
  printAdd,
  printCleanup,
  printDeleteBatch,
  printDrop,
  printEnsure,
  printMake,
  printRoutine,
  windowInRoutine,
} from './mysql-routines.ts';
import { quoteSchema, type ScriptOptions } from './schema.ts';
import { type DdlScript, toPositionalPlaceholders } from './script.ts';

const columnTypes: Readonly<Record<LayoutColumn['type'], string>> = {
  text: 'mediumblob',
  bytes: 'mediumblob',
  uuid: 'binary(16)',
  bigint: 'bigint',
  smallint: 'smallint',
  boolean: 'boolean',
  jsonb: 'json',
  int: 'int',
  timestamp: 'datetime(6)',
};

/** InnoDB's limit on an index key, less room for the partition column. */
const keyBytes = 3072 - 8;

/** A length in a profile is an average for sizing, so the column gets headroom as far as the index limit allows. */
function chooseKeyType(column: LayoutColumn, key: readonly LayoutColumn[]): string {
  if (!isVariable(column)) return columnTypes[column.type];
  const length = Math.ceil(column.maxLength ?? contentLength(column));
  const spare =
    keyBytes - sumOf(key, (each) => (isVariable(each) ? Math.ceil(each.maxLength ?? contentLength(each)) : 16));
  const headroom = Math.max(0, Math.floor(spare / key.filter(isVariable).length));
  return `varbinary(${Math.min(Math.max(255, 2 * length), length + headroom)})`;
}

/** Unlike from_unixtime, this does not depend on the time zone of the session. */
const fromEpoch = (seconds: string): string => `'1970-01-01' + INTERVAL ${seconds} SECOND`;

const progressEpoch = 'least(floor(:consumed_until_epoch), unix_timestamp())';

const createRelaySql = (schemaName: string): RelaySql => ({
  prepare: [
    {
      name: 'set isolation',
      query: 'set_relay_isolation',
      sql: 'SET TRANSACTION ISOLATION LEVEL READ COMMITTED',
      notes: [
        'Required: run before each transaction of the relay, on its connection. At the default level, its gap locks block the writers of events.',
      ],
    },
  ],
  indexHint: (table, marksRows) => ` FORCE INDEX (${table}_${marksRows ? 'published_at' : 'sequence'})`,
  fromNow: (seconds) => `utc_timestamp(6) + INTERVAL (${seconds}) SECOND`,
  tryLock: `get_lock(sha2(concat(${schemaName}, '.outbox'), 256), 0)`,
});

const toEpoch = (time: string): string => `timestampdiff(SECOND, '1970-01-01', ${time})`;

const createHealthSql = (schemaName: string): HealthSql => ({
  epoch: toEpoch,
  forceIndex: (index) => ` FORCE INDEX (${index})`,
  listPartitions: (table, by) => `(
      SELECT ${toEpoch(`str_to_date(partition_name, '${nameFormat(by)}')`)} AS starts
      FROM information_schema.partitions
      WHERE table_schema = ${schemaName} AND table_name = '${table}' AND partition_name <> 'p_none') children`,
  measureBytes: (table) =>
    `(SELECT coalesce(sum(data_length + index_length), 0) FROM information_schema.tables
    WHERE table_schema = ${schemaName} AND table_name = '${table}')`,
  notes: ['MySQL caches table sizes for a day unless the session sets information_schema_stats_expiry = 0.'],
});

const printDropRoutine = (create: string): string =>
  create.slice(0, create.indexOf('(')).replace('CREATE PROCEDURE', 'DROP PROCEDURE IF EXISTS');

export function createDialect(schema: string | undefined): Dialect {
  const qualify = (name: string): string => (schema === undefined ? name : `${schema}.${name}`);
  const schemaName = schema?.replaceAll('`', "'") ?? 'database()';
  const dialect: Dialect = {
    name: 'MySQL and MariaDB',
    store: mysql,
    qualify,
    bind: toPositionalPlaceholders,
    reuseParameter: (name) => ({ value: `:${name}`, from: '' }),
    migration: createMigrationSql(qualify, schemaName),
    quote: (name) => `\`${name.replaceAll('`', '``')}\``,
    begin: (idleSeconds) => [
      {
        name: 'begin',
        sql: 'START TRANSACTION',
        notes: [
          `A stalled consumer keeps its locks, and no timeout can be set for a single transaction. On MariaDB, configure idle_transaction_timeout = ${Math.max(1, Math.ceil(idleSeconds))} for a pool that only consumers use. MySQL has only wait_timeout, which also closes idle connections.`,
        ],
      },
    ],
    routine: (routine) => printRoutine(routine, qualify),
    runOnce: (routine) => {
      const create = printRoutine(routine, qualify);
      return [printDropRoutine(create), create, `CALL ${qualify(routine.name)}()`, printDropRoutine(create)];
    },
    replaceRoutine: (create) => [printDropRoutine(create), create],
    call: (routine) => `CALL ${qualify(routine)}`,
    timeParameter: (name) => fromEpoch(`floor(:${name}_epoch)`),
    keyParameter: printKeyParameter,
    describeKeyForm,
    respellKeys: (table, keys) => respellKeys(qualify(table), keys),
    bytesLiteral: (hex) => `x'${hex}'`,
    // MySQL has no regular expressions for binary strings.
    lacksPattern: (text, pattern) => `CONVERT(${text} USING latin1)\n      COLLATE latin1_bin NOT REGEXP '${pattern}'`,
    // On MariaDB, the tables that an upgrade moved rows to have an older constraint of the same name.
    selectCheck: (_table, name) => `(SELECT group_concat(check_clause) FROM information_schema.check_constraints
    WHERE constraint_schema = ${schemaName} AND constraint_name = '${name}')`,
    // The catalog calls a boolean tinyint.
    selectPrimaryKey: (table) => `(SELECT group_concat(column_name, ' ', replace(data_type, 'tinyint', 'boolean')
    ORDER BY column_name SEPARATOR ', ')
  FROM information_schema.columns WHERE table_schema = ${schemaName} AND table_name = '${table}' AND column_key = 'PRI')`,
    // binary(16) pads a shorter value with zero bytes. Without them, the nil UUID is empty.
    checkUuid: (column, _nilUuid, words) => `trim(TRAILING x'00' FROM ${column}) NOT IN ('', ${words.join(', ')})`,
    schemaName,

    types: {
      key: chooseKeyType,
      value: ({ type }) => columnTypes[type],
      name: (bytes) => `varbinary(${bytes})`,
      label: 'varchar(255) CHARACTER SET utf8mb4',
      sequence,
      integer: 'int',
      time: 'datetime(6)',
      slot: 'datetime',
      json: 'json',
      payload: 'mediumblob',
    },
    // Local time would expire keys early when sessions differ in time zone or daylight saving time begins.
    now: 'utc_timestamp(6)',
    progress: { utc: fromEpoch(progressEpoch), local: `from_unixtime(${progressEpoch})` },
    insertedAt: '(utc_timestamp(6))',
    endOfTable: ') ENGINE = InnoDB',
    vacuum: () => ({ setup: [], notes: [] }),
    cleanup: (cleanup) => printCleanup(cleanup, qualify),
    replaceCleanup: (cleanup) => dialect.replaceRoutine(dialect.cleanup(cleanup)),
    windowInRoutine,
    deleteBatch: printDeleteBatch,
    partitions: {
      clause: (column) => `PARTITION BY LIST COLUMNS (${column}) (PARTITION p_none VALUES IN (NULL))`,
      slot: ({ column, lengthSeconds }, time = ':event_time_epoch') => {
        const seconds = column === 'event_date' ? dayInSeconds : lengthSeconds;
        return fromEpoch(`(floor(${time}) DIV ${seconds}) * ${seconds}`);
      },
      routines: (inbox, by) => [
        printAdd(inbox, by, qualify),
        printEnsure(inbox, qualify),
        printMake(inbox, by, qualify),
        printDrop(inbox, by, qualify),
      ],
      initialWatermark: '1000-01-01',
      missingError: 'Error 1526',
      tableNotes: [
        'Do not change LIST to RANGE: the lowest range would accept a key again after its partition was dropped. p_none stays empty; a table needs at least one partition.',
      ],
      maintenanceNotes: [
        'Creating or dropping a partition briefly locks the whole table.',
        'Pause both jobs while mysqldump runs, because consumers queue behind a call that waits for it, and the dump can fail with error 1412.',
        'On MariaDB, a prepared insert can fail with error 1615 while partitions change. Roll back and retry it.',
      ],
    },
    skipDuplicate: () => '',
    batchKeys: (keys) => batchKeys(dialect, keys),
    duplicateResult: 'Error 1062',
    invalidKeyError: listInvalidKeyErrors,
    keepsRow: 'ON DUPLICATE KEY UPDATE topic = topic',
    keepsNewest: {
      sql: 'ON DUPLICATE KEY UPDATE state = if(version < values(version), values(state), state), version = greatest(version, values(version))',
      note: 'Keep state before version: assignments are evaluated from left to right.',
    },
    relay: createRelaySql(schemaName),
    health: createHealthSql(schemaName),
    notes: {
      routines: [],
      keys: ['Keep text keys varbinary, or "a" equals "A". Keep sql_mode strict, or a long key is silently truncated.'],
      insert: [
        'Do not use INSERT IGNORE, and catch 1062 around this statement only. Other errors would look like duplicates, and those messages would be lost.',
        'Do not use ON DUPLICATE KEY UPDATE for the key either. Many drivers then count 1 row for a duplicate, and it would be applied again.',
      ],
      queries: [],
      offsets: [],
      cleanup: [],
      relay: ['Keep FORCE INDEX: a table scan would lock every row.'],
    },
  };
  return dialect;
}

/** The design of a plan as SQL for MySQL 8.0.16, MariaDB 10.6 and later. */
export const mysqlScript = (plan: Plan, options: ScriptOptions = {}): DdlScript =>
  buildScript(plan, createDialect(quoteSchema(options, '`')), options);
