import type { Column } from '../inputs/input.ts';
import type { SqlType } from './sql-types.ts';

/**
 * How a column's values vary between inserts, which decides where they land in an index: taken from a database
 * sequence, otherwise ascending (a timestamp), random, or one of a few distinct values (a status).
 */
export const valuePatterns = ['sequence', 'ascending', 'random', 'few'] as const;
export type ValuePattern = (typeof valuePatterns)[number];
export const columnDefaults = ['generated', 'clock'] as const;
export const indexKinds = ['primary', 'unique', 'index', 'brin', 'hash'] as const;

export interface TableColumn extends Column {
  readonly name: string;
  readonly sqlType: SqlType;
  readonly isLengthAssumed: boolean;
  /** The fraction of NULLs; undefined for NOT NULL. */
  readonly nulls: number | undefined;
  readonly values: ValuePattern;
  /** Set if the column's default differs for every insert: a `generated` value, or the current time (`clock`). */
  readonly default: (typeof columnDefaults)[number] | undefined;
  /** `file:line` of the declaration. */
  readonly at: string | undefined;
}

export interface TableIndex {
  readonly kind: (typeof indexKinds)[number];
  readonly columns: readonly TableColumn[];
  readonly included: readonly TableColumn[];
  /** The fraction of rows that have an entry. */
  readonly rows: number;
  /** The predicate of a partial index, or a description of it. */
  readonly where: string | undefined;
  /** The columns in which two NULLs conflict. */
  readonly equalNulls: readonly TableColumn[];
  readonly at: string | undefined;
}

/** A table whose columns and indexes are all listed. The model adds nothing to it. */
export interface DeclaredTable {
  readonly columns: readonly TableColumn[];
  readonly indexes: readonly TableIndex[];
  /** The column that identifies a message. */
  readonly key: TableColumn | undefined;
  /** The unique index that contains the key. */
  readonly keyIndex: TableIndex | undefined;
  /** The nullable columns of `keyIndex` in which a NULL lets a duplicate row pass the unique check. */
  readonly nullableParts: readonly TableColumn[];
  /** The time column that is taken to record when a row was inserted. */
  readonly arrival: TableColumn | undefined;
}

export const isUnique = ({ kind }: TableIndex): boolean => kind === 'primary' || kind === 'unique';
