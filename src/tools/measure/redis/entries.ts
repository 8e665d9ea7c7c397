import { randomUUID } from 'node:crypto';
import { StoreError } from '../../connections/driver.ts';
import { type Column, countCharacters } from '../../../model/inputs.ts';
import { listSecondary } from '../row-shape.ts';
import { moment, type RowSource } from '../row-source.ts';
import { randomPart, type SpaceName } from '../../connections/scratch-name.ts';

/** The prefix is short because it counts towards the measured key length. */
export const keyPrefix = (name: SpaceName): string => `dp${randomPart(name)}:`;

/** The rows of a run as Redis keys and values, by order of arrival. */
export interface Entries {
  readonly prefix: string;
  readonly key: (arrival: number) => string;
  readonly value: (arrival: number) => string;
  /** The value of a key until its claim is completed. */
  readonly claim: string | undefined;
  /** One sorted set per secondary index, with the fraction of the keys that are members. */
  readonly sets: readonly { readonly key: string; readonly rows: number }[];
}

/** @throws StoreError if Redis cannot store rows of this shape. */
export function describeEntries(name: SpaceName, source: RowSource): Entries {
  const { shape, count } = source;
  const keyLength = Math.round(countCharacters(shape.keyColumns));
  const prefix = keyPrefix(name);
  const digits = keyLength - prefix.length;
  const needed = count.toString(36).length;
  if (digits < needed) {
    throw new StoreError(
      'shape',
      `a key of ${keyLength} characters is too short for the prefix that separates test keys from existing keys`,
      `Use --key-length ${prefix.length + needed} or more.`,
    );
  }
  // In a hash table the order and the content of keys do not matter, only their length.
  const key = (arrival: number): string => prefix + arrival.toString(36).padStart(digits, '0');
  const stored = shape.columns.filter((column) => shape.valueColumns.some((each) => each.name === column.name));
  const value = (arrival: number): string => {
    if (stored.length === 0) return '1';
    return stored
      .map((column) => valueText(column.type, source.values(column, arrival, arrival + 1)[0] ?? ''))
      .join(':');
  };
  const sets = listSecondary(shape).map((index) => ({ key: prefix + index.name, rows: index.rows }));
  return { prefix, key, value, claim: shape.isClaimed ? `claim:${randomUUID()}` : undefined, sets };
}

/** A column as a client would write it into a value; bytes as half of their hexadecimal digits, which are as many. */
function valueText(type: Column['type'], text: string): string {
  if (type === 'timestamp') return String(moment(text));
  return type === 'bytes' ? text.slice(0, text.length / 2) : text;
}
