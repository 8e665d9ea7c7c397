import { StoreError } from '../../connections/driver.ts';
import type { Column } from '../../model/inputs.ts';
import { lengthOf, moment, type RowSource } from '../row-source.ts';
import { randomPart, type SpaceName } from '../store.ts';

/** The prefix is short because it counts towards the measured key length. */
export const keyPrefix = (name: SpaceName): string => `dp${randomPart(name)}:`;

/** The rows of a run as Redis keys and values, by order of arrival. */
export interface Entries {
  readonly prefix: string;
  readonly key: (arrival: number) => string;
  readonly value: (arrival: number) => string;
}

/** @throws StoreError if Redis cannot store rows of this shape. */
export function describeEntries(name: SpaceName, source: RowSource): Entries {
  const { shape, count } = source;
  if (shape.indexes.length > 0)
    throw new StoreError('shape', 'Redis has no secondary indexes', 'Remove inbox.indexes.');
  const prefix = keyPrefix(name);
  const digits = keyLength(shape.keyColumns) - prefix.length;
  const needed = count.toString(36).length;
  if (digits < needed) {
    throw new StoreError(
      'shape',
      `a key of ${keyLength(shape.keyColumns)} characters is too short for the prefix that separates test keys from existing keys`,
      `Use --key-length ${prefix.length + needed} or more.`,
    );
  }
  // In a hash table the order and the content of keys do not matter, only their length.
  const key = (arrival: number): string => prefix + arrival.toString(36).padStart(digits, '0');
  const value = (arrival: number): string => {
    if (shape.columns.length === 0) return '1';
    return source
      .row(arrival)
      .slice(shape.keyColumns.length + 1)
      .map((text, index) => valueText(shape.columns[index]?.type, text))
      .join(':');
  };
  return { prefix, key, value };
}

/** A column as a client would write it into a value; bytes as half of their hexadecimal digits, which are as many. */
function valueText(type: Column['type'] | undefined, text: string): string {
  if (type === 'timestamp') return String(moment(text));
  return type === 'bytes' ? text.slice(0, text.length / 2) : text;
}

/** Characters of a key: text as it is, the rest as it is written; the columns of a composite key with a colon between. */
function keyLength(columns: readonly Column[]): number {
  const written = { uuid: 36, bigint: 19, int: 10, smallint: 5, boolean: 1, timestamp: 13 } as const;
  const lengths = columns.map((column) =>
    column.type === 'text' || column.type === 'bytes' || column.type === 'jsonb'
      ? lengthOf(column)
      : written[column.type],
  );
  return lengths.reduce((sum, length) => sum + length, columns.length - 1);
}
