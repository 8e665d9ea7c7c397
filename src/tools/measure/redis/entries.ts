import { randomUUID } from 'node:crypto';
import { StoreError } from '../../connections/driver.ts';
import { type Column, countCharacters } from '../../../model/inputs.ts';
import { listSecondary } from '../row-shape.ts';
import { parseTimestamp, type RowSource } from '../row-source.ts';
import { randomPart, type SpaceName } from '../../connections/scratch-name.ts';

/** The prefix is short because it counts towards the measured key length. */
export const keyPrefix = (name: SpaceName): string => `dp${randomPart(name)}:`;

/** The test rows of `measure` as Redis keys and values. `arrival` is a row's position in insert order. */
export interface Entries {
  readonly prefix: string;
  readonly key: (arrival: number) => string;
  readonly value: (arrival: number) => string;
  /** The value that a key has until its claim is completed. Undefined if the design has no claims. */
  readonly claim: string | undefined;
  /** One sorted set per secondary index. `rows` is the fraction of the keys that are its members. */
  readonly sets: readonly { readonly key: string; readonly rows: number }[];
}

/** @throws StoreError if Redis cannot store rows of this shape. */
export function describeEntries(name: SpaceName, source: RowSource): Entries {
  const { shape, count } = source;
  const keyLength = Math.round(countCharacters(shape.keyColumns));
  const prefix = keyPrefix(name);
  const digits = keyLength - prefix.length;
  const minDigits = count.toString(36).length;
  if (digits < minDigits) {
    throw new StoreError(
      'shape',
      `a key of ${keyLength} characters is too short for the prefix that separates test keys from existing keys`,
      `Use --key-length ${prefix.length + minDigits} or more.`,
    );
  }
  // Only the length of a key affects the size of Redis's hash table, so keys are simply numbered.
  const key = (arrival: number): string => prefix + arrival.toString(36).padStart(digits, '0');
  const valueColumns = shape.columns.filter((column) => shape.valueColumns.some((each) => each.name === column.name));
  const value = (arrival: number): string => {
    if (valueColumns.length === 0) return '1';
    return valueColumns
      .map((column) => valueText(column.type, source.values(column, arrival, arrival + 1)[0] ?? ''))
      .join(':');
  };
  const sets = listSecondary(shape).map((index) => ({ key: prefix + index.name, rows: index.rows }));
  return { prefix, key, value, claim: shape.isClaimed ? `claim:${randomUUID()}` : undefined, sets };
}

/**
 * A column's value as a client would store it. Binary values are generated in hexadecimal, so half of the digits give a
 * string with the right number of bytes.
 */
function valueText(type: Column['type'], text: string): string {
  if (type === 'timestamp') return String(parseTimestamp(text));
  return type === 'bytes' ? text.slice(0, text.length / 2) : text;
}
