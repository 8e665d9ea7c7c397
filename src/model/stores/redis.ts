import type { FigureDeclaration } from '../formula/figure.ts';
import type { Column } from '../inputs/input.ts';
import { type DerivedInput, chosen, type Profile, quantity } from '../inputs/profile.ts';
import { isVariable } from '../schema/sql-types.ts';
import { allocation, allocatorInputs, memory, stepFor, steps, stringSize } from './redis-allocator.ts';
import { embeddedBytes } from './redis-embedded.ts';
import { groupBytes, groupInputs } from './redis-groups.ts';
import { layoutInputs } from './redis-layout.ts';
import { modelledBytes, rowBytes } from './row-bytes.ts';
import { contentLength, furtherColumns, keyColumns, type StoreModel, sumOf } from './store-model.ts';

/** Characters of a column in a key or a value: Redis knows text only. */
function characters(column: Column): number {
  if (isVariable(column)) return contentLength(column);
  return { uuid: 36, int: 10, bigint: 19, timestamp: 13, smallint: 5, boolean: 1, text: 0, bytes: 0, jsonb: 0 }[
    column.type
  ];
}

/** Columns joined by a separator of one character. */
const joined = (columns: readonly Column[]): number => sumOf(columns, characters) + Math.max(0, columns.length - 1);

/** One whole number is kept as such and not as text. */
const isOneNumber = (profile: Profile): boolean => {
  const columns = furtherColumns(profile);
  return (
    columns.length === 1 && columns.every(({ type }) => type === 'int' || type === 'bigint' || type === 'timestamp')
  );
};

const derived = {
  'redis.keyLength': {
    label: 'key length',
    unit: 'B/row',
    note: 'The columns of the key as text, joined by a separator.',
    from: ['inbox.key.type', 'inbox.key.length', 'inbox.key.columns'],
    value: (profile) => joined(keyColumns(profile)),
  },
  'redis.valueLength': {
    label: 'value length',
    unit: 'B/row',
    note: 'The extra columns as text, joined by a separator. 0 if the value is an integer.',
    from: ['inbox.columns'],
    value: (profile) => (isOneNumber(profile) ? 0 : joined(furtherColumns(profile))),
  },
  'redis.numberValue': {
    label: 'the value is a number',
    unit: '1',
    note: '1 if the only extra column is a number, otherwise 0.',
    from: ['inbox.columns'],
    value: (profile) => (isOneNumber(profile) ? 1 : 0),
  },
  'redis.ownNumbers': {
    label: 'small numbers are not shared',
    unit: '1',
    note: '1 if inbox.memory is set and inbox.eviction tracks recency or frequency, so that each value needs its own object.',
    from: ['inbox.eviction', 'inbox.memory'],
    value: (profile) =>
      /-(?:lru|lrm|lfu)$/.test(chosen(profile, 'inbox.eviction') ?? '') &&
      quantity(profile, 'inbox.memory') !== undefined
        ? 1
        : 0,
  },
  ...allocatorInputs,
  ...groupInputs,
  ...layoutInputs,
} as const satisfies Record<string, DerivedInput>;

const bytes = {
  ...groupBytes,
  ...allocation,
  ...embeddedBytes,
  'redis.tables': {
    label: 'hash tables per key',
    unit: '1',
    expression: '1 + inbox.expires',
    note: 'A key with a TTL is also in the expiry table.',
    source: 'the keyspace, and the table of expiry times',
  },
  'redis.keySize': {
    label: 'key string, before rounding',
    unit: 'B/row',
    expression: stringSize('redis.keyLength'),
    note: 'The characters, a header and a terminator.',
    source: memory,
  },
  'redis.keyStep': {
    label: 'allocation step of the key string',
    unit: 'B/row',
    expression: stepFor('redis.keySize'),
    note: 'Sizes are rounded up to a multiple of it.',
    source: steps,
  },
  'redis.keyString': {
    label: 'key string',
    unit: 'B/row',
    expression: 'ceil(redis.keySize / redis.keyStep) * redis.keyStep',
    note: 'Rounded up to an allocator size class.',
    source: memory,
  },
  'redis.valueSize': {
    label: 'value, before rounding',
    unit: 'B/row',
    expression:
      'redis.valueLength <= 44 * oneByte ? redisObjectBytes + redis.valueLength + 4 * oneByte : redis.valueLength + (redis.valueLength < 256 * oneByte ? 4 : 6) * oneByte',
    note: 'Without embedded keys, a string of up to 44 characters shares an allocation with its object.',
    source: 'the string formats of Redis',
  },
  'redis.valueStep': {
    label: 'allocation step of the value',
    unit: 'B/row',
    expression: stepFor('redis.valueSize'),
    note: 'Sizes are rounded up to a multiple of it.',
    source: steps,
  },
  'redis.value': {
    label: 'value',
    unit: 'B/row',
    expression:
      'redis.valueLength > 0 * oneByte ? ceil(redis.valueSize / redis.valueStep) * redis.valueStep + (redis.valueLength > 44 * oneByte ? redisObjectBytes : 0 * oneByte) : longest(redis.numberValue, redis.ownNumbers) * redisObjectBytes',
    note: 'Without embedded keys, small integers such as 1 are shared and free, unless the eviction policy tracks key usage.',
    source:
      'measured on Redis 7: a 13-digit number adds 16 B, as does the value 1 under volatile-lru with a memory limit',
  },
  'inbox.freshHeapBytesPerRow': {
    label: 'bytes per key: entries and strings',
    unit: 'B/row',
    expression:
      'inbox.key.groups > 0 * oneRow ? redis.groupBytes / redis.idsPerGroup + redis.memberBytes : redis.embedsKeys > 0 ? redis.embeddedBytes : redis.tables * redis.entry + redis.keyString + redis.value',
    note: 'Memory per key, excluding hash table buckets. For grouped ids, one member and its part of the group overhead.',
    source: 'measured on Redis 7.0, 7.4 and 8.8, and on Valkey 9.0 and 9.1',
  },
  'inbox.freshUniqueIndexBytesPerRow': {
    label: 'bytes per key: hash tables',
    unit: 'B/row',
    expression:
      'inbox.key.groups > 0 * oneRow ? 0 * oneByte : redis.embedsKeys > 0 ? redis.tables * (redis.usesBuckets > 0 ? redis.bucketTableBytes : redis.chainedTableBytes) : redis.tables * redisSlotBytes * powerOfTwoAbove(inbox.rows / oneRow) * oneRow / inbox.rows',
    note: 'Hash tables grow in powers of two. For grouped ids they are part of the group overhead.',
    source: 'measured on Redis 7.0, 7.4 and 8.8, and on Valkey 9.0 and 9.1',
  },
  'inbox.heapBytesPerRow': {
    label: 'bytes per key: entries and strings, steady state',
    unit: 'B/row',
    expression: 'inbox.freshHeapBytesPerRow',
    note: 'The memory of expired keys is reused.',
    source: memory,
  },
  'inbox.uniqueIndexBytesPerRow': {
    label: 'bytes per key: hash tables, steady state',
    unit: 'B/row',
    expression: 'inbox.freshUniqueIndexBytesPerRow',
    note: 'The tables keep their size.',
    source: memory,
  },
} as const satisfies Record<string, FigureDeclaration>;

const peak = {
  'inbox.peakBytes': {
    label: 'peak inbox size',
    unit: 'B',
    expression: 'inbox.bytes * redisGrowth',
    note: 'The old and new hash tables both exist during a resize. A snapshot can double memory use.',
    source: 'measured on Redis 7: 1.28 times',
  },
} as const satisfies Record<string, FigureDeclaration>;

/** Redis and Valkey: a key for each message, `SET key 1 NX EX seconds`. */
export const redis: StoreModel = {
  id: 'redis',
  name: 'Redis',
  aliases: ['valkey'],
  figures: { ...bytes, ...rowBytes(['UniqueIndex']) },
  replaces: { ...modelledBytes, ...peak },
  derived,
};
