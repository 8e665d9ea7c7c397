import {
  randomText,
  firstTimestamp,
  requireCapacity,
  hexDigits,
  randomHex,
  lengthOf,
  encodeBase32,
  createRandom,
  randomKey,
  timestamp,
  uuid,
} from '../connections/scratch-values.ts';
import { type Column, isVariable } from '../../model/inputs.ts';
import type { MeasuredColumn, RowShape } from './row-shape.ts';

/**
 * Generates the test rows of `measure`. A row is identified by `arrival`, its position in insert order from 0. The same
 * table definition (`shape`) always gives the same rows.
 */
export interface RowSource {
  readonly shape: RowShape;
  /** How many rows there are. */
  readonly count: number;
  /** The values of a row as text, in column order. Binary values are in hexadecimal. */
  readonly row: (arrival: number) => readonly Value[];
  /** The values of one column in rows `from` (inclusive) to `to` (exclusive). */
  readonly values: (column: MeasuredColumn, from: number, to: number) => readonly Value[];
}

export type Value = string | null;

/** Parses a generated timestamp into milliseconds since 1970. */
export const parseTimestamp = (text: string): number => Date.parse(`${text.replace(' ', 'T')}Z`);

/** Creates a generator of up to `count` rows. */
export function createRowSource(shape: RowShape, count: number): RowSource {
  const { columns, handlers, order, jitter } = shape;
  const positionOf = createArrivalOrder(Math.ceil(count / handlers), order === 'random' ? 0 : jitter / handlers);
  const valueOf = (column: MeasuredColumn, at: number, arrival: number): Value => {
    const seed = arrival * columns.length + at;
    const { nulls = 0, uniquePrefix } = column;
    if (nulls > 0 && createRandom(~seed)() < nulls * 2 ** 32) return null;
    const row = { arrival, message: positionOf(Math.floor(arrival / handlers)), seed, count };
    if (uniquePrefix === undefined) return generateValue(shape, column, row);
    const prefix = generateValue(shape, { ...column, length: uniquePrefix }, row);
    return prefix.padEnd(column.type === 'bytes' ? hexDigits(column) : lengthOf(column), '0');
  };
  return {
    shape,
    count,
    row: (arrival) => columns.map((column, at) => valueOf(column, at, arrival)),
    values: (column, from, to) => {
      const at = columns.findIndex(({ name }) => name === column.name);
      return Array.from({ length: to - from }, (_, index) => valueOf(column, at, from + index));
    },
  };
}

interface RowContext {
  readonly arrival: number;
  /** The rank of the row's message in key order. If several handlers each write a row for a message, they share it. */
  readonly message: number;
  /** A random seed that differs for every row and column. */
  readonly seed: number;
  readonly count: number;
}

/** The number of distinct values in a low-cardinality column, such as a status or an event type. */
const lowCardinality = 4;

function generateValue(
  shape: RowShape,
  declared: MeasuredColumn,
  { arrival, message, seed, count }: RowContext,
): string {
  // A JSON value is generated as plain text, which each store's adapter converts.
  const column: Column = declared.type === 'jsonb' ? { ...declared, type: 'text' } : declared;
  const nth = (position: number): string => ascendingKey(column, position, 0, 1);
  const isDistinct = declared.isDistinct === true;
  if (isDistinct) requireCapacity(column, arrival, countValues(column));
  switch (declared.values) {
    case 'key':
      return keyValue(shape, column, message, isDistinct);
    case 'partition':
      return timestamp(0).slice(0, 10);
    case 'constant':
      return nth(0);
    case 'handler':
      return nth(arrival % shape.handlers);
    case 'stream':
      return nth(message % shape.streams);
    case 'few':
      return nth(arrival % lowCardinality);
    case 'random':
      return isDistinct ? randomKey(column, arrival) : randomValue(column, seed);
    default:
      // If the column has fewer possible values than there are rows, each value repeats, so that the values still
      // ascend.
      return nth(isDistinct ? arrival : Math.floor(arrival * Math.min(1, countValues(column) / count)));
  }
}

/** How many distinct values the column can hold. */
function countValues(column: Column): number {
  if (isVariable(column)) return (column.type === 'bytes' ? 256 : 36) ** lengthOf(column);
  if (column.type === 'boolean') return 2;
  return column.type === 'smallint' ? 2 ** 15 : Infinity;
}

/**
 * The key of a message. Messages are assigned in turn to `streams` ascending sequences, as if from several producers.
 * The key includes the number of its stream, unless a separate column holds that.
 */
function keyValue({ order, streams, columns }: RowShape, column: Column, message: number, isDistinct: boolean): string {
  if (order === 'random') return randomKey(column, message);
  if (order === 'time-ordered' && streams === 1) return timeOrderedKey(column, message);
  const position = Math.floor(message / streams);
  return columns.some(({ values }) => values === 'stream')
    ? ascendingKey(column, isDistinct ? message : position, 0, 1)
    : ascendingKey(column, position, message % streams, streams);
}

/** Integer keys start high enough to need all their bytes, because some stores use fewer bytes for small integers. */
const firstBigint = 2n ** 56n;
const firstInt = 2 ** 24;

/** A key that ascends with `position`. With several streams, each has its own range of keys. */
function ascendingKey(column: Column, position: number, stream: number, streams: number): string {
  const hasStreams = streams > 1;
  switch (column.type) {
    case 'text': {
      const prefix = hasStreams ? `${encodeBase36(column, stream, String(streams - 1).length)}:` : '';
      return prefix + encodeBase36(column, position, lengthOf(column) - prefix.length);
    }
    case 'bytes': {
      const prefix = hasStreams ? stream.toString(16).padStart(streams > 256 ? 4 : 2, '0') : '';
      const digits = hexDigits(column) - prefix.length;
      requireCapacity(column, position, 2 ** (4 * Math.min(digits, 13)));
      return prefix + position.toString(16).padStart(digits, '0');
    }
    case 'uuid':
      return hasStreams
        ? uuid(stream.toString(16).padStart(4, '0') + (position >>> 8).toString(16).padStart(8, '0'), '8', position)
        : uuid((firstTimestamp + position).toString(16).padStart(12, '0'), '7', position);
    case 'bigint':
      return String(firstBigint + (BigInt(stream) << 40n) + BigInt(position));
    case 'int':
      requireCapacity(column, position, (2 ** 31 - firstInt) / streams);
      return String(firstInt + stream * Math.floor((2 ** 31 - firstInt) / streams) + position);
    case 'smallint':
    case 'boolean':
      return randomKey(column, position);
    default:
      return timestamp(position);
  }
}

/** A key that starts with a timestamp, like a ULID, a UUIDv7 or a Snowflake id. */
function timeOrderedKey(column: Column, position: number): string {
  if (column.type === 'bigint') return String(BigInt(position) << 22n);
  const letters = 9;
  if (column.type === 'text' && lengthOf(column) > letters) {
    return encodeBase32(BigInt(firstTimestamp + position), letters) + randomText(position, lengthOf(column) - letters);
  }
  return ascendingKey(column, position, 0, 1);
}

function encodeBase36(column: Column, value: number, digits: number): string {
  requireCapacity(column, value, digits < 1 ? 0 : 36 ** Math.min(digits, 10));
  return value.toString(36).padStart(digits, '0');
}

/** A pseudorandom value that need not be unique. */
function randomValue(column: Column, seed: number): string {
  switch (column.type) {
    case 'text':
      return randomText(seed, lengthOf(column));
    case 'bytes':
      return randomHex(seed, 2 * lengthOf(column));
    default:
      return randomKey(column, seed);
  }
}

/** Returns a function from arrival order to key order, in which each key arrives up to `jitter` rows late. */
function createArrivalOrder(count: number, jitter: number): (arrival: number) => number {
  if (jitter <= 0) return (arrival) => arrival;
  const next = createRandom(20_260_101);
  const arrivalTimes = Float64Array.from({ length: count }, (_, position) => position + (next() / 2 ** 32) * jitter);
  const order = Uint32Array.from({ length: count }, (_, position) => position).toSorted(
    (a, b) => (arrivalTimes[a] ?? 0) - (arrivalTimes[b] ?? 0),
  );
  return (arrival) => order[arrival] ?? arrival;
}
