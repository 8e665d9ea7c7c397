// Deterministic column values for the test rows that `measure` and `drill` write.
import { type Column, isVariable } from '../../model/inputs.ts';
import { StoreError } from './driver.ts';

/**
 * Maps an index to a pseudorandom integer of `bits` bits. Each step is a permutation of those integers, so distinct
 * indexes below 2^bits give distinct results, and even short keys are unique.
 */
function scatter(index: number, bits: number): bigint {
  const size = BigInt(bits);
  const mask = (1n << size) - 1n;
  const half = (size + 1n) / 2n;
  let value = BigInt(index) & mask;
  for (const multiplier of multipliers) {
    value = (value * multiplier + 0x632be59bd9b4e019n) & mask;
    value ^= value >> half;
  }
  return value;
}

/** Odd, hence invertible modulo any power of two (from the finalisers of splitmix64 and MurmurHash3). */
const multipliers = [0xbf58476d1ce4e5b9n, 0x94d049bb133111ebn, 0xff51afd7ed558ccdn, 0xc4ceb9fe1a85ec53n];

/** A seeded generator (mulberry32) of integers from 0 to 2³² − 1, for values that need not be unique. */
export function createRandom(seed: number): () => number {
  let state = Math.imul(seed + 1, 0x9e3779b1) >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let value = Math.imul(state ^ (state >>> 15), state | 1);
    value ^= value + Math.imul(value ^ (value >>> 7), value | 61);
    return (value ^ (value >>> 14)) >>> 0;
  };
}

/** Base-32 digits, which sort in this order in every collation. */
const alphabet = '0123456789abcdefghijklmnopqrstuv';
const bitsPerLetter = 5;

/** The timestamp of row 0, in milliseconds since 1970. It is fixed so that every run loads the same rows. */
export const firstTimestamp = Date.UTC(2026, 0, 1);

export const hexDigits = (column: Column): number => 2 * lengthOf(column);

/** The length of a text or binary value in bytes, without any header. The default is 30. */
export const lengthOf = ({ length }: Column): number => Math.max(1, Math.round(length ?? 30));

/** A pseudorandom key as text. It is unique for each index, except that `smallint` and `boolean` values wrap around. */
export function randomKey(column: Column, index: number): string {
  switch (column.type) {
    case 'text': {
      const letters = Math.min(lengthOf(column), 12);
      const bits = letters * bitsPerLetter;
      requireCapacity(column, index, 2 ** bits);
      return encodeBase32(scatter(index, bits), letters) + randomText(index, lengthOf(column) - letters);
    }
    case 'bytes': {
      const digits = Math.min(hexDigits(column), 16);
      requireCapacity(column, index, 2 ** (digits * 4));
      return encodeHex(scatter(index, digits * 4), digits) + randomHex(index, hexDigits(column) - digits);
    }
    case 'uuid':
      return uuid(encodeHex(scatter(index, 48), 12), '4', index);
    case 'bigint':
      return String(scatter(index, 63));
    case 'int':
      return String(scatter(index, 31));
    case 'smallint':
      return String(index % 2 ** 15);
    case 'boolean':
      return String(index % 2);
    default:
      return timestamp(Number(scatter(index, 40)));
  }
}

/** The SQL timestamp that is `position` milliseconds after that of row 0. */
export function timestamp(position: number): string {
  return new Date(firstTimestamp + position).toISOString().replace('T', ' ').replace('Z', '');
}

/** Pseudorandom text, which a database cannot compress. The same seed always gives the same text. */
export function randomText(seed: number, length: number): string {
  const next = createRandom(seed);
  let text = '';
  while (text.length < length) text += encodeBase32(BigInt(next()), 6);
  return text.slice(0, Math.max(0, length));
}

/** Pseudorandom bytes in hexadecimal, which a database cannot compress. */
export function randomHex(seed: number, digits: number): string {
  const next = createRandom(seed);
  let text = '';
  while (text.length < digits) text += next().toString(16).padStart(8, '0');
  return text.slice(0, Math.max(0, digits));
}

/** Encodes a value in base 32, with a fixed number of digits. */
export function encodeBase32(value: bigint, letters: number): string {
  let text = '';
  for (let letter = letters - 1; letter >= 0; letter -= 1) {
    text += alphabet[Number((value >> BigInt(letter * bitsPerLetter)) & 31n)] ?? '';
  }
  return text;
}

const encodeHex = (value: bigint, digits: number): string => value.toString(16).padStart(digits, '0');

/** A UUID of the given version that starts with the 12 hexadecimal digits in `first`. The rest is pseudorandom. */
export function uuid(first: string, version: string, seed: number): string {
  const rest = randomHex(seed, 18);
  return `${first.slice(0, 8)}-${first.slice(8)}-${version}${rest.slice(0, 3)}-a${rest.slice(3, 6)}-${rest.slice(6)}`;
}

/** @throws StoreError unless `value` is below `capacity`, the number of distinct values that the column can hold. */
export function requireCapacity(column: Column, value: number, capacity: number): void {
  if (value < capacity) return;
  const typeName = isVariable(column) ? `${column.type} of ${lengthOf(column)} B` : column.type;
  throw new StoreError(
    'shape',
    `a key of type ${typeName} has too few distinct values for this many rows`,
    'Reduce --rows or use a longer key.',
  );
}
