import type { DeletedBy, KeyTable, PartitionedBy } from './schedule.ts';
import type { LayoutColumn, Store, TableContext } from '../model/index.ts';
import type { ApplicationStatement, DdlPart, WrittenStatement } from './script.ts';

/** A procedure that deletes expired rows in batches. */
export interface Cleanup {
  readonly table: string;
  readonly timeColumn: string;
  readonly retentionSeconds: number;
  readonly by: DeletedBy;
  /** Row age is measured from the oldest `consumed_until` in consumer_position, not from the clock. */
  readonly followsOffsets: boolean;
  /** A row is retained while dead_record has one with the same values in these columns. */
  readonly deadLetterKey?: readonly string[];
}

/** A routine whose body is written in the syntax that all dialects share. */
export interface Routine {
  readonly name: string;
  /** Types by name. In the body, a parameter has the prefix `in_`. */
  readonly parameters: Readonly<Record<string, string>>;
  readonly variables?: Readonly<Record<string, string>>;
  readonly body: (sql: RoutineSql) => readonly string[];
  /** Set if the routine alters an existing table. It then waits at most `lockTimeoutSeconds` for a lock. */
  readonly hasLockTimeout?: true;
  /** The variable that the routine returns, and the name of the result column. */
  readonly result?: { readonly variable: string; readonly column: string };
}

export interface RoutineSql {
  /** Prefixes a name with the routine's own schema. */
  readonly qualify: (name: string) => string;
  /** Raises an error whose text joins these expressions. MySQL keeps its first 128 characters. */
  readonly failIf: (condition: string, ...message: readonly string[]) => string;
  /** Like `failIf`, but only shows the message in the client and continues. */
  readonly warnIf: (condition: string, ...message: readonly string[]) => string;
}

/** What differs between databases in an outbox that a relay polls. */
export interface RelaySql {
  /** What precedes each transaction of the relay. */
  readonly prepare: readonly WrittenStatement[];
  /**
   * The index hint for reading unpublished rows, or an empty string.
   * @param marksRows whether the relay sets `published_at` on a published row instead of deleting the row
   */
  readonly indexHint: (table: string, marksRows: boolean) => string;
  /** The time that is so many seconds from now. `seconds` is an expression. */
  readonly fromNow: (seconds: string) => string;
  /** True if this session now holds the lock on the outbox. */
  readonly tryLock: string;
}

/** The SQL of time partitions. */
export interface PartitionSql {
  /** Follows the column list of CREATE TABLE. */
  readonly clause: (column: string) => string;
  /** The value of the partition column for the event time `time`, which defaults to the event time parameter. */
  readonly slot: (by: PartitionedBy, time?: string) => string;
  /**
   * The statements that create the partition routines. Upgrades rely on the order: the first routine creates one
   * partition, and the last two are `make_<table>_partitions` and `drop_<table>_partitions`.
   */
  readonly routines: (inbox: KeyTable, by: PartitionedBy) => readonly string[];
  /** Like `rebuildCleanup`, for the drop routine. */
  readonly rebuildDrop?: (inbox: KeyTable, window: string, condition: string) => string;
  /** The watermark before any partition is dropped. */
  readonly initialWatermark: string;
  /** The error that an insert gets if the row's partition does not exist. */
  readonly missingError: string;
  readonly tableNotes: readonly string[];
  readonly maintenanceNotes: readonly string[];
}

/**
 * The statements that store the keys of a batch. One of them returns a row per message with `place`, the message's
 * position in the batch from 1, and `is_new`.
 */
export interface KeyBatch {
  /** Runs before the transaction, where the insert cannot return rows. */
  readonly lookup?: WrittenStatement;
  readonly insert: WrittenStatement;
}

/** What differs between databases in the health query. */
export interface HealthSql {
  /** A time in whole seconds since 1970. */
  readonly epoch: (time: string) => string;
  readonly forceIndex: (index: string) => string;
  /** A derived table with a row per partition: `child`, and `starts` in seconds since 1970. */
  readonly listPartitions: (table: string, by: PartitionedBy) => string;
  /** The size of a table with its indexes and partitions. */
  readonly measureBytes: (table: string, by: PartitionedBy | undefined) => string;
  /** The rows ever inserted into a relation, if the database counts them. */
  readonly countInserts?: (relation: string) => string;
  readonly notes: readonly string[];
}

/** Columns and an index to add to an existing table while applications keep writing to it. */
export interface LiveIndex {
  readonly table: string;
  readonly columns: readonly string[];
  /** Constraints that are added only where `checksOnline` is true. */
  readonly checks?: readonly string[];
  /** Such as `UNIQUE INDEX`. */
  readonly kind: string;
  readonly name: string;
  /** The indexed columns, as SQL. */
  readonly key: string;
}

/** A constraint that rejects keys that identify no message, such as an empty string. */
export interface KeyCheck {
  readonly name: string;
  readonly condition: string;
}

export const printKeyCheck = ({ name, condition }: KeyCheck): string => `CONSTRAINT ${name}\n    CHECK (${condition})`;

/** The body of a routine that changes a table. Its statements have no final semicolon. */
export type TableChange = Pick<Routine, 'body' | 'variables'>;

/** Changes to existing tables. Except in `addIndex`, table names are unqualified, and statements are for a routine. */
export interface MigrationSql {
  /** A change that touches only the catalog. */
  readonly alter: (table: string, clauses: string) => string;
  /** Existing rows get an empty string, and new rows must state a value. A primary key replaces the present one. */
  readonly addRequiredColumn: (table: string, column: string, type: string, primaryKey?: string) => readonly string[];
  /** Makes the statements that add a column safe to run again after an upgrade that failed partway. */
  readonly resumeColumn: (table: string, column: string, statements: readonly string[]) => readonly string[];
  /** Makes a CREATE INDEX statement safe to run again after an upgrade that failed partway. */
  readonly resumeIndex: (table: string, name: string, create: string) => string;
  /**
   * Numbers the rows of an outbox by creation time, and drops the indexes that the new indexes replace.
   * @param keys the primary key columns, separated by commas
   * @param marksRows as in `RelaySql.indexHint`
   */
  readonly addSequence: (keys: string, marksRows: boolean) => readonly string[];
  /** Adds or replaces a constraint on a table whose rows may violate it, without losing those rows. */
  readonly setCheck: (table: string, check: KeyCheck) => TableChange;
  /** A CHECK constraint can be added without blocking writes. */
  readonly checksOnline: boolean;
  /** Statements for a script, with their lock timeouts. */
  readonly addIndex: (index: LiveIndex) => readonly string[];
  /** The definition, without the name, of a new column that holds the insert time. */
  readonly insertTime: string;
  readonly notes: Readonly<Record<'addIndex' | 'setCheck', readonly string[]>>;
}

/** Everything that differs between databases. */
export interface Dialect {
  readonly name: string;
  readonly store: Store;
  /** Prefixes a table or routine with the requested schema, if any. */
  readonly qualify: (name: string) => string;
  /** Replaces `:names` with the driver's placeholders. */
  readonly bind: (statements: readonly WrittenStatement[]) => readonly ApplicationStatement[];
  /** Lets an UPDATE refer to its first parameter twice. Write `value` for each use, and `from` after the SET clause. */
  readonly reuseParameter: (name: string, type: string) => { readonly value: string; readonly from: string };
  /** Starts a consumer transaction that may be idle for at most so many seconds. */
  readonly begin: (idleSeconds: number) => readonly WrittenStatement[];
  readonly routine: (routine: Routine) => string;
  /** The steps of an upgrade that run the body of a routine without parameters, and leave no routine behind. */
  readonly runOnce: (routine: Routine) => readonly string[];
  /** Turns the printed steps of an upgrade into one statement. Absent where DDL cannot be rolled back. */
  readonly encloseUpgrade?: (steps: string) => string;
  /** Turns the statement that creates a routine into those that replace it. */
  readonly replaceRoutine: (create: string) => readonly string[];
  /** Calls a routine, with a name for its result where the caller reads one. */
  readonly call: (routine: string, result?: string) => string;
  /** A parameter that takes a point in time, whatever the time zone of the driver. */
  readonly timeParameter: (name: string) => string;
  /**
   * The parameter expression for a key column. If the table `keys` is also written in batches, the expression
   * normalizes the value as the batch statements do, so that both store the same key.
   */
  readonly keyParameter: (column: LayoutColumn, keys?: KeyTable) => string;
  /** A note on the format in which to bind a key column, if another format would store a different key. */
  readonly describeKeyForm: (column: LayoutColumn, keys: KeyTable) => string | undefined;
  /** Upgrade statements that normalize the stored keys as `keyParameter` does. */
  readonly respellKeys?: (table: string, keys: KeyTable) => readonly string[];
  /** The condition that a UUID column has neither the nil UUID nor one of the `words`, which are SQL literals. */
  readonly checkUuid: (column: string, nilUuid: string, words: readonly string[]) => string;
  readonly bytesLiteral: (hex: string) => string;
  /** The condition that text has no match for a case-sensitive regular expression. */
  readonly lacksPattern: (text: string, pattern: string) => string;
  /** An expression for the text of a CHECK constraint, which is NULL if the table has none of this name. */
  readonly selectCheck: (table: string, name: string) => string;
  /** The installed primary key as text, such as `key_1 uuid, key_2 bigint`: sorted by name, and without lengths. */
  readonly selectPrimaryKey: (table: string) => string;
  /** The name of the script's schema, as an expression. */
  readonly schemaName: string;
  readonly migration: MigrationSql;
  /** Quotes a name from the user's database. */
  readonly quote: (name: string) => string;
  readonly types: {
    readonly key: (column: LayoutColumn, key: readonly LayoutColumn[]) => string;
    readonly value: (column: LayoutColumn) => string;
    readonly name: (bytes: number) => string;
    /** Text that a driver or connector reads as a string. */
    readonly label: string;
    readonly sequence: string;
    readonly integer: string;
    readonly time: string;
    /** The type of a partition column that is not a `date`: a time in whole seconds. */
    readonly slot: string;
    readonly json: string;
    readonly payload: string;
  };
  readonly now: string;
  /**
   * The parameter with the consumer's progress, for a cleanup statement that has no routine. It is never later than
   * now, and no row is older than NULL. `local` is for a column in the time zone of the session.
   */
  readonly progress: { readonly utc: string; readonly local: string };
  /** The time of the insert, as a column default. */
  readonly insertedAt: string;
  readonly endOfTable: string;
  /** The vacuum settings that the planned size of a table with deletes assumes. */
  readonly vacuum: (table: string, context: TableContext) => Pick<DdlPart, 'setup' | 'notes'>;
  readonly cleanup: (cleanup: Cleanup) => string;
  /** Installs `cleanup` over an earlier version, so that every call that worked before still does. */
  readonly replaceCleanup: (cleanup: Cleanup) => readonly string[];
  /**
   * Changes an installed cleanup whose argument defaults to the current time, so that it defaults to `seconds` earlier.
   * Absent where an argument cannot have a default.
   */
  readonly backdateDefault?: (cleanup: Cleanup, seconds: number) => string;
  /** The window in seconds that `routine_definition` of a cleanup or drop routine holds, or NULL. */
  readonly windowInRoutine: string;
  /**
   * Replaces a cleanup procedure if a condition holds, with the window that an expression gives. Absent where a
   * routine cannot be created from computed text.
   */
  readonly rebuildCleanup?: (cleanup: Cleanup, window: string, condition: string) => string;
  /** Deletes one batch of the oldest rows that meet a condition. */
  readonly deleteBatch: (table: string, condition: string, timeColumn: string, batch: number) => string;
  readonly partitions: PartitionSql;
  /** Makes an INSERT skip an existing key; empty where the database raises an error instead. */
  readonly skipDuplicate: (columns: readonly string[]) => string;
  readonly batchKeys: (keys: KeyTable) => KeyBatch;
  /** What the consumer sees when the key exists. */
  readonly duplicateResult: string;
  /** The errors for a key that can never be stored, given the name of the constraint on it. */
  readonly invalidKeyError: (constraint: string | undefined, key: readonly LayoutColumn[]) => string;
  /** The clause that makes an INSERT do nothing if the row exists. The table must have a `topic` column. */
  readonly keepsRow: string;
  /** Makes an INSERT replace only an older version. */
  readonly keepsNewest: { readonly sql: string; readonly note: string };
  readonly relay: RelaySql;
  readonly health: HealthSql;
  readonly notes: Readonly<
    Record<'routines' | 'queries' | 'keys' | 'insert' | 'offsets' | 'relay' | 'cleanup', readonly string[]>
  >;
}

/** Consumers queue behind maintenance that waits for a table lock, so this is also their longest wait for it. */
export const lockTimeoutSeconds = 2;

/**
 * Selects the time up to which every handler has processed every partition: the oldest `consumed_until`. It is NULL
 * until every row of the offsets table has that time.
 */
export const selectProgress = (offsetsTable: string): string =>
  `(SELECT CASE WHEN count(consumed_until) = count(*) THEN min(consumed_until) END\n    FROM ${offsetsTable})`;

/** The condition for a row that cleanup may delete, given a variable `cutoff`. */
export function printExpired({ table, timeColumn, deadLetterKey }: Cleanup, deadLetters: string): string {
  const matches = deadLetterKey?.map((column) => `dead.${column} = ${table}.${column}`).join(' AND ');
  return `${timeColumn} < cutoff${matches === undefined ? '' : `\n        AND NOT EXISTS (SELECT 1 FROM ${deadLetters} dead WHERE ${matches})`}`;
}

export const printParameters = ({ parameters }: Routine): string =>
  Object.entries(parameters)
    .map(([name, type]) => `\n  in_${name} ${type}`)
    .join(',');

export const indentLines = (statements: readonly string[]): string => statements.join('\n').replaceAll(/^/gm, '  ');

/** Routine statements that run only if a condition holds. Like any other statement, it has no final semicolon. */
export const printIf = (condition: string, statements: readonly string[]): string =>
  `IF ${condition} THEN\n${indentLines(statements.map((statement) => `${statement};`))}\nEND IF`;

export const printUnless = (condition: string, statements: readonly string[]): string =>
  printIf(`NOT ${condition}`, statements);

/** The condition that a view of information_schema has a matching row for a table. */
export const printExists = (schemaName: string, view: string, table: string, match: string): string =>
  `EXISTS (SELECT 1 FROM information_schema.${view}
    WHERE table_schema = ${schemaName} AND table_name = '${table}' AND ${match})`;

/** The statement that calls a routine with one placeholder per parameter. */
export function callRoutine({ call }: Dialect, { name, parameters, result }: Routine): string {
  const placeholders = Object.keys(parameters).map((parameter) => `:${parameter}`);
  return call(`${name}(${placeholders.join(', ')})`, result?.column);
}
