import type { TableColumn, TableIndex, ValuePattern } from '../../../model/index.ts';
import type { Place } from '../tree.ts';

export type SqlDialect = 'postgres' | 'mysql';

export interface ColumnDefinition {
  name: string;
  type: string;
  isNullable: boolean;
  /** How the values of successive rows relate: a sequence, ascending, random, or few distinct values. */
  values?: ValuePattern | undefined;
  default?: TableColumn['default'];
  /** The average length and the NULL fraction are known only from a database. */
  length?: number | undefined;
  nulls?: number | undefined;
  /** The sequence that fills it, and the highest value of that sequence if it is known. */
  sequence?: string | undefined;
  highestId?: number | undefined;
  place?: Place;
}

/** The condition of a partial index, without its constants. */
export interface Predicate {
  readonly columns: readonly ColumnDefinition[];
  /** Present if the condition is only this test, for each of the columns. */
  readonly test?: 'IS NULL' | 'IS NOT NULL' | undefined;
}

export interface IndexDefinition {
  name: string;
  kind: TableIndex['kind'];
  /** The table's own column objects, so that a rename reaches every index. */
  readonly parts: readonly { readonly column: ColumnDefinition; readonly prefix?: number | undefined }[];
  readonly included?: readonly ColumnDefinition[];
  /**
   * The fraction of the table's rows that have an index entry, as a database reports it. In migrations, it is assumed
   * to be 0 for a partial index of pending rows.
   */
  readonly rows?: number | undefined;
  readonly predicate?: Predicate | undefined;
  /** The columns in which two NULLs conflict. */
  readonly equalNulls?: readonly ColumnDefinition[];
  /** InnoDB creates an index for a foreign key, unless another index serves it. */
  readonly isImplicit?: boolean;
  /** What had to be assumed to size the index. */
  readonly assumption?: string | undefined;
  readonly place?: Place;
}

export interface TableName {
  schema: string | undefined;
  name: string;
}

/** A table as migrations or a catalog define it. Migrations change it in place. */
export interface TableDefinition extends TableName {
  readonly store: SqlDialect | 'mariadb';
  columns: ColumnDefinition[];
  indexes: IndexDefinition[];
  storage?: 'unlogged' | 'non-transactional' | undefined;
  /** The column of a range or list partitioning. */
  partitionColumn?: ColumnDefinition | undefined;
  readonly place: Place;
}

/**
 * What a database reports about a table. Sizes are in bytes and times in seconds.
 * - `deletedRows`: the rows deleted since the statistics were reset.
 * - `retention`: the time between the oldest and the newest row, without outliers.
 * - `idleTime`: the age of the newest row, if that is more than a day.
 * - `keyStreams`: the number of places in the key index at which ascending keys are inserted.
 * - `lastId`: how many values of the auto-increment column have been used.
 * - `partitionLength`: the time range of one partition.
 */
export type TableStatistics = Partial<
  Record<
    | 'rows'
    | 'bytes'
    | 'indexBytes'
    | 'deadRows'
    | 'deletedRows'
    | 'retention'
    | 'insertRate'
    | 'idleTime'
    | 'keyStreams'
    | 'lastId'
    | 'partitionLength',
    number | undefined
  >
>;

/** What was read about one table from migrations or from a live database. */
export interface TableReading {
  readonly table: TableDefinition;
  /** Equal definitions in other places, as in other services or a snapshot. */
  readonly copies?: readonly TableDefinition[];
  readonly statistics?: TableStatistics;
  readonly statisticsState?: 'stale' | 'missing' | undefined;
  /**
   * The design that the table belongs to, if it and a companion table have the names that the `ddl` command generates.
   * Absent for a plain inbox.
   */
  readonly design?: 'stored-position' | 'claim' | undefined;
  /** Missing privileges and statistics. */
  readonly notes?: readonly string[];
}

export const qualifyName = ({ schema, name }: TableName): string => (schema === undefined ? name : `${schema}.${name}`);

export const findNamed = <Item extends { readonly name: string }>(
  items: readonly Item[],
  name = '',
): Item | undefined =>
  items.find((item) => item.name === name) ?? items.find((item) => item.name.toLowerCase() === name.toLowerCase());
