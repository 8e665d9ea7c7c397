import { type Column, isVariable } from '../../model/inputs.ts';
import { StoreError } from './driver.ts';

/**
 * A number that looks random for each index, the same in every run, and never the same for two indexes: each step is a
 * permutation of the integers of `bits` bits, so keys made of it are unique however short they are.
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

/** A stream of numbers from 0 to 2³² − 1 that a seed decides (mulberry32): filler, where uniqueness does not matter. */
export function noise(seed: number): () => number {
  let state = Math.imul(seed + 1, 0x9e3779b1) >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let value = Math.imul(state ^ (state >>> 15), state | 1);
    value ^= value + Math.imul(value ^ (value >>> 7), value | 61);
    return (value ^ (value >>> 14)) >>> 0;
  };
}

/** Letters in the order in which every collation sorts them. */
const alphabet = '0123456789abcdefghijklmnopqrstuv';
const bitsPerLetter = 5;

/** The moment of row 0, in milliseconds; fixed, so that every run loads the same rows. */
export const firstMoment = Date.UTC(2026, 0, 1);

export const hexDigits = (column: Column): number => 2 * lengthOf(column);

/** Bytes of content of a text or bytes column. */
export const lengthOf = ({ length }: Column): number => Math.max(1, Math.round(length ?? 30));

/** The value of a key column that looks random; unique for each index. */
export function randomKey(column: Column, index: number): string {
  switch (column.type) {
    case 'text': {
      const letters = Math.min(lengthOf(column), 12);
      const bits = letters * bitsPerLetter;
      fitting(column, index, 2 ** bits);
      return lettersOf(scatter(index, bits), letters) + filler(index, lengthOf(column) - letters);
    }
    case 'bytes': {
      const digits = Math.min(hexDigits(column), 16);
      fitting(column, index, 2 ** (digits * 4));
      return hexOf(scatter(index, digits * 4), digits) + hexFiller(index, hexDigits(column) - digits);
    }
    case 'uuid':
      return uuid(hexOf(scatter(index, 48), 12), '4', index);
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

/** A moment as text, `position` milliseconds after the first one. */
export function timestamp(position: number): string {
  return new Date(firstMoment + position).toISOString().replace('T', ' ').replace('Z', '');
}

/** Text of a length that does not compress, the same for a seed in every run. */
export function filler(seed: number, length: number): string {
  const next = noise(seed);
  let text = '';
  while (text.length < length) text += lettersOf(BigInt(next()), 6);
  return text.slice(0, Math.max(0, length));
}

/** Bytes in hexadecimal that do not compress. */
export function hexFiller(seed: number, digits: number): string {
  const next = noise(seed);
  let text = '';
  while (text.length < digits) text += next().toString(16).padStart(8, '0');
  return text.slice(0, Math.max(0, digits));
}

export function lettersOf(value: bigint, letters: number): string {
  let text = '';
  for (let letter = letters - 1; letter >= 0; letter -= 1) {
    text += alphabet[Number((value >> BigInt(letter * bitsPerLetter)) & 31n)] ?? '';
  }
  return text;
}

const hexOf = (value: bigint, digits: number): string => value.toString(16).padStart(digits, '0');

/** A uuid of a version whose first six bytes are given. */
export function uuid(first: string, version: string, seed: number): string {
  const rest = hexFiller(seed, 18);
  return `${first.slice(0, 8)}-${first.slice(8)}-${version}${rest.slice(0, 3)}-a${rest.slice(3, 6)}-${rest.slice(6)}`;
}

export function fitting(column: Column, value: number, capacity: number): void {
  if (value < capacity) return;
  const words = isVariable(column) ? `${column.type} of ${lengthOf(column)} B` : column.type;
  throw new StoreError(
    'shape',
    `a key of type ${words} has too few distinct values for this many rows`,
    'Reduce --rows or use a longer key.',
  );
}
